/** The ZooKeeper servers that a Kubernetes manifest starts with an id in their environment. */

import { fieldsOf } from "../parsers/plain-data.ts";
import { type ComposeServer, parseImageVersion } from "./compose.ts";
import { buildContainerServer, serverIdVariables, serverListVariables } from "./image-entrypoints.ts";
import { variablesOfImage } from "./images.ts";
import {
  type Container,
  extractContainers,
  type KubernetesObject,
  parseKubernetesObjects,
} from "./kubernetes-objects.ts";

/** Those, and pods that know nothing of each other. */
export async function readManifest(text: string): Promise<ComposeServer[]> {
  const objects = await parseKubernetesObjects(text);
  return objects.flatMap((object) => serversOf(object, (one) => hasKnownId(one) || isBare(one)));
}

/** @returns none where a script of the manifest sets the id, as most do */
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
      const version = parseImageVersion(image, () => variables.top);
      return {
        ...buildContainerServer(name, image, variables),
        ...{ neighbours: undefined, published: undefined, copies, version },
        ...(as && copies > 1 && { scaled: { as, name } }),
        ...(as && copies > 1 && isBare(one) && { unlisted: object.lineOf(["spec"], "replicas") }),
      };
    });
}

/** Whether it runs ZooKeeper, and nothing can give it a list of servers. */
function isBare({ image, variables, isScripted, isOpen }: Container): boolean {
  return (
    !isScripted &&
    !isOpen &&
    variablesOfImage(image) !== undefined &&
    variables.get(...serverListVariables) === undefined
  );
}

/** Whether it is given, or nothing can give one beside the image. */
export function hasKnownId({ image, variables, isScripted, isOpen }: Container): boolean {
  const id = variables.get(...serverIdVariables);
  const isUsual = /zookeeper/i.test(image) && variables.get(...serverListVariables) !== undefined;
  return !isScripted && (id ? /^\d+$/.test(id.value) : isUsual && !isOpen);
}
