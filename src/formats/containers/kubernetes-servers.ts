/** Finds ZooKeeper servers in Kubernetes manifests. */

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

/**
 * Returns the ZooKeeper servers defined in Kubernetes manifests. It includes only two kinds: servers whose id is known,
 * and servers that definitely have no server list.
 */
export async function readManifest(text: string): Promise<ComposeServer[]> {
  const objects = await parseKubernetesObjects(text);
  return objects.flatMap((object) => serversOf(object, (one) => hasKnownId(one) || cannotGetServerList(one)));
}

/** Returns the ZooKeeper servers with a known id. Most manifests have none, because a script computes the id. */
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

/**
 * Returns true if a Kubernetes container will definitely start without a list of ZooKeeper servers. It uses a known
 * image, sets no variable such as `ZOO_SERVERS`, and has no script or other source of settings.
 */
function cannotGetServerList({ image, variables, isScripted, mayHaveMoreSettings }: Container): boolean {
  return (
    !isScripted &&
    !mayHaveMoreSettings &&
    variablesOfImage(image) !== undefined &&
    variables.get(...serverListVariables) === undefined
  );
}

/** Returns whether a container's server id is known, from a numeric variable or from the image's default. */
export function hasKnownId({ image, variables, isScripted, mayHaveMoreSettings }: Container): boolean {
  const id = variables.get(...serverIdVariables);
  const hasImageAndList = /zookeeper/i.test(image) && variables.get(...serverListVariables) !== undefined;
  return !isScripted && (id ? /^\d+$/.test(id.value) : hasImageAndList && !mayHaveMoreSettings);
}
