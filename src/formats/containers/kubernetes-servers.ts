import { fieldsOf } from "../object-type-guards.ts";
import type { ComposeServer } from "./compose-servers.ts";
import { buildContainerServer, serverIdVariables, serverListVariables } from "./docker-entrypoint-config.ts";
import { parseImageVersion, variablesOfImage } from "./find-image.ts";
import {
  type Container,
  extractContainers,
  findOutsideSources,
  type KubernetesObject,
  parseKubernetesObjects,
} from "./kubernetes-objects.ts";

/** Returns only the servers whose id is known, and those that definitely have no server list. */
export async function readManifest(text: string): Promise<ComposeServer[]> {
  const objects = await parseKubernetesObjects(text);
  return objects.flatMap((object) => serversOf(object, (one) => hasKnownId(one) || cannotGetServerList(one)));
}

/** Most manifests have no server with a known id, because a script computes it. */
export function findKubernetesServers(objects: readonly KubernetesObject[]): ComposeServer[] {
  return objects.flatMap((object) => serversOf(object, hasKnownId));
}

function serversOf(object: KubernetesObject, isWanted: (one: Container) => boolean): ComposeServer[] {
  const { kind, metadata, spec } = object.fields;
  const { replicas } = fieldsOf(spec);
  const name = String(fieldsOf(metadata)["name"] ?? "");
  const copies = typeof replicas === "number" ? replicas : 1;
  const as = kind === "Deployment" || kind === "StatefulSet" ? kind : undefined;
  return extractContainers(object)
    .filter(isWanted)
    .map((one): ComposeServer => {
      const { image, variables } = one;
      const version = parseImageVersion(image, () => variables.definitionLine);
      return {
        ...buildContainerServer(name, image, variables, findOutsideSources(name, one)),
        ...{ neighbours: undefined, published: undefined, copies, version },
        ...(as && copies > 1 && { scaled: { as, name } }),
        ...(as && copies > 1 && cannotGetServerList(one) && { unlisted: object.lineOf(["spec"], "replicas") }),
      };
    });
}

/** True only if it is certain: the image is known, and no variable, script or other source gives a list. */
function cannotGetServerList({ image, variables, isScripted, mayHaveMoreSettings }: Container): boolean {
  return (
    !isScripted &&
    !mayHaveMoreSettings &&
    variablesOfImage(image) !== undefined &&
    variables.get(...serverListVariables) === undefined
  );
}

export function hasKnownId({ image, variables, isScripted, mayHaveMoreSettings }: Container): boolean {
  const id = variables.get(...serverIdVariables);
  const hasImageAndList = /zookeeper/i.test(image) && variables.get(...serverListVariables) !== undefined;
  return !isScripted && (id ? /^\d+$/.test(id.value) : hasImageAndList && !mayHaveMoreSettings);
}
