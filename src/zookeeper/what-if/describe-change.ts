import type { Cluster } from "../../scenario/model/cluster.ts";
import { type Change, formatChange } from "../../scenario/model/what-if-change.ts";
import type { ChangeFact, StartOrder } from "./result-types.ts";

export function toChangeFact(change: Change, cluster: Cluster): ChangeFact {
  const text = formatChange(change);
  if (change.field === "start") return { text, field: "start", value: change.order, was: startOrder(cluster) };
  const { sid } = change;
  const server = cluster.servers.find((other) => other.sid === sid);
  switch (change.field) {
    case "zxid":
      return { text, field: change.field, sid, value: change.value, was: server?.zxid ?? 0n };
    case "role":
      return { text, field: change.field, sid, value: change.value, was: server?.role ?? "participant" };
    case "up":
    case "down":
      return { text, field: change.field, sid };
    default:
      return { text, field: change.field, sid, value: change.value, was: server?.[change.field] ?? null };
  }
}

export function startOrder({ steps }: Cluster): StartOrder {
  return steps.flatMap(({ action }) => (action.kind === "start" ? [action.sids] : []));
}
