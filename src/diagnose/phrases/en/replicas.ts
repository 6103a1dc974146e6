/** Several containers that are started from one description. */
import type { Scaled } from "../../../deployment/compose.ts";
import type { Setup } from "../../../deployment/images.ts";
import { listFor } from "../shared/containers.ts";

export function copiesOf({ as, name }: Scaled): string {
  return `${as === "service" ? "containers" : "pods"} of ${name}`;
}

/** How each of several that are started from one description gets an id of its own, by the variables of its image. */
export function oneByOne({ as, name }: Scaled, { id, list: variable }: Pick<Setup, "id" | "list">): string {
  if (id === "")
    return `This image can only run a server alone: take one that can do more, such as zookeeper:3.9. ${oneByOne({ as, name }, { id: "ZOO_MY_ID", list: "ZOO_SERVERS" })}`;
  if (as === "service") {
    const names = [1, 2, 3].map((at) => `${name}${at}`);
    return `Make a service of each server, with its own ${id}, and give all the same ${variable}: ${listFor(id, names)}.`;
  }
  const set = as === "Deployment" ? "Make it a StatefulSet, which numbers its pods, with a headless Service. " : "";
  return `${set}Let the start command take the id from the name of the pod (export ${id}=$((\${HOSTNAME##*-}+1))), and list the pods by the names that the headless Service gives them in ${variable}: ${listFor(
    id,
    [0, 1, 2].map((at) => `${name}-${at}.SERVICE`),
  )}.`;
}
