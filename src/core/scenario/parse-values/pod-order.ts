import { fieldsOf } from "../../formats/object-type-guards.ts";
import type { Description, PodOrder } from "../model/description.ts";
import { maxServers } from "../model/limits.ts";

/** These probes fail until a leader exists. A port check or `ruok` succeeds without one. */
const asksForLeader = /zkServer(?:\.sh)?\s+status|zkCli|grep\b[^|]*(?:Mode|leader|follower|not currently serving)/i;

/** Takes a StatefulSet's `spec`. Returns undefined if the pods all start together. */
export function podOrderOf(spec: unknown): PodOrder | undefined {
  const { podManagementPolicy = "OrderedReady", template } = fieldsOf(spec);
  if (podManagementPolicy !== "OrderedReady") return undefined;
  const { containers } = fieldsOf(fieldsOf(template)["spec"]);
  const probes = (Array.isArray(containers) ? containers : []).map((container) => {
    const { readinessProbe, startupProbe } = fieldsOf(container);
    return JSON.stringify([readinessProbe, startupProbe]).replace(/",\s*"/g, " ");
  });
  return asksForLeader.test(probes.join("\n")) ? "firstAlone" : "inOrder";
}

export function startStepsFor(
  order: PodOrder,
  sids: readonly unknown[],
): { readonly leader?: unknown; readonly steps?: readonly { readonly start: readonly unknown[] }[] } {
  const sorted = [...sids].sort((a, b) => Number(a) - Number(b));
  if (sorted.length < 2) return {};
  if (order === "joining") return { leader: sorted[0] };
  return { steps: (order === "inOrder" ? sorted : sorted.slice(0, 1)).map((sid) => ({ start: [sid] })) };
}

export function applyPodOrder(order: PodOrder | undefined, description: Description): Description {
  const data = fieldsOf(description.data);
  const { servers } = data;
  const { off = [], implied = [] } = description;
  const sids = Array.isArray(servers) ? servers.map((server) => fieldsOf(server)["sid"]) : sidsFromCount(servers);
  const up = sids.filter((sid) => !off.some((one) => one === sid));
  if (up.length === 0 || sids.length < 2) return description;
  if (!order && off.length === 0) return { ...description, startsTogether: true };
  const start = order ? startStepsFor(order, up) : {};
  const steps = start.steps ?? (off.length > 0 && start.leader === undefined ? [{ start: up }] : undefined);
  return {
    ...description,
    data: { ...data, ...start, ...(steps && { steps }) },
    implied: [...implied, "leader", "steps"],
    ...(order && { pods: order }),
  };
}

function sidsFromCount(count: unknown): readonly number[] {
  return typeof count === "number" && count <= maxServers ? Array.from({ length: count }, (_, at) => at + 1) : [];
}
