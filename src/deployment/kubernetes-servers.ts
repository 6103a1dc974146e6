/** The ZooKeeper servers that a Kubernetes manifest starts with an id in their environment. */

import { fieldsOf } from "../parsers/plain-data.ts";
import { type ComposeServer, versionOf } from "./compose.ts";
import { ids, lists, serverOf } from "./image-entrypoints.ts";
import { variablesOfImage } from "./images.ts";
import { type Container, containersIn, type KubernetesObject, objectsIn } from "./kubernetes-objects.ts";

/** Those, and pods that know nothing of each other. */
export async function readManifest(text: string): Promise<ComposeServer[]> {
  const objects = await objectsIn(text);
  return objects.flatMap((object) => serversOf(object, (one) => hasKnownId(one) || isBare(one)));
}

/** @returns none where a script of the manifest sets the id, as most do */
export function serversIn(objects: readonly KubernetesObject[]): ComposeServer[] {
  return objects.flatMap((object) => serversOf(object, hasKnownId));
}

function serversOf(object: KubernetesObject, isWanted: (one: Container) => boolean): ComposeServer[] {
  const { kind, metadata, spec } = object.fields;
  const { replicas } = fieldsOf(spec);
  const name = String(fieldsOf(metadata)["name"] ?? "");
  const copies = typeof replicas === "number" ? replicas : 1;
  const as = kind === "Deployment" || kind === "StatefulSet" ? kind : undefined;
  return containersIn(object)
    .filter(isWanted)
    .map((one): ComposeServer => {
      const { image, variables } = one;
      const version = versionOf(image, () => variables.top);
      return {
        ...serverOf(name, image, variables),
        ...{ neighbours: undefined, published: undefined, copies, version },
        ...(as && copies > 1 && { scaled: { as, name } }),
        ...(as && copies > 1 && isBare(one) && { unlisted: object.lineOf(["spec"], "replicas") }),
      };
    });
}

/** Whether it runs ZooKeeper, and nothing can give it a list of servers. */
function isBare({ image, variables, isScripted, isOpen }: Container): boolean {
  return !isScripted && !isOpen && variablesOfImage(image) !== undefined && variables.get(...lists) === undefined;
}

/** Whether it is given, or nothing can give one beside the image. */
export function hasKnownId({ image, variables, isScripted, isOpen }: Container): boolean {
  const id = variables.get(...ids);
  const isUsual = /zookeeper/i.test(image) && variables.get(...lists) !== undefined;
  return !isScripted && (id ? /^\d+$/.test(id.value) : isUsual && !isOpen);
}
