import type { Scaled } from "../../formats/containers/compose-servers.ts";
import type { Setup } from "../../formats/containers/find-image.ts";
import { formatImageServerList } from "./format-container-settings.ts";

export function copiesOf({ as, name }: Scaled): string {
  return `${as === "service" ? "containers" : "pods"} of ${name}`;
}

export function uniqueReplicaIdsFix({ as, name }: Scaled, { id, list: variable }: Pick<Setup, "id" | "list">): string {
  if (id === "")
    return `This image can only run a standalone server. Use an image that supports ensembles, such as zookeeper:3.9. ${uniqueReplicaIdsFix({ as, name }, { id: "ZOO_MY_ID", list: "ZOO_SERVERS" })}`;
  if (as === "service") {
    const names = [1, 2, 3].map((at) => `${name}${at}`);
    return `Define one service per server, each with its own ${id}. Give all services the same ${variable}: ${formatImageServerList(id, names)}.`;
  }
  const set =
    as === "Deployment"
      ? "Replace the Deployment with a StatefulSet, because a StatefulSet numbers its pods. Also add a headless Service. "
      : "";
  return `${set}In the start command, derive the id from the pod name (export ${id}=$((\${HOSTNAME##*-}+1))). In ${variable}, list each pod by the DNS name that the headless Service gives it: ${formatImageServerList(
    id,
    [0, 1, 2].map((at) => `${name}-${at}.SERVICE`),
  )}.`;
}
