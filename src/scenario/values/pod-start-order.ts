/** The order in which Kubernetes starts the pods of an ensemble, and with them its servers. */

import { fieldsOf } from "../../parsers/plain-data.ts";
import type { Description, PodOrder } from "../model/description.ts";
import { maxServers } from "../model/limits.ts";

/** What succeeds only where somebody leads; a port, and `ruok`, answer without that. */
const asksForLeader = /zkServer(?:\.sh)?\s+status|zkCli|grep\b[^|]*(?:Mode|leader|follower|not currently serving)/i;

/**
 * Undefined where all start together.
 *
 * @param spec of a StatefulSet
 */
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

/** What a description has in which they start so. */
export function startStepsFor(
  order: PodOrder,
  sids: readonly unknown[],
): { readonly leader?: unknown; readonly steps?: readonly { readonly start: readonly unknown[] }[] } {
  const sorted = [...sids].sort((a, b) => Number(a) - Number(b));
  if (sorted.length < 2) return {};
  if (order === "joining") return { leader: sorted[0] };
  return { steps: (order === "inOrder" ? sorted : sorted.slice(0, 1)).map((sid) => ({ start: [sid] })) };
}

/** The same ensemble, started so; those that are off stay down. */
export function applyPodOrder(order: PodOrder | undefined, description: Description): Description {
  const data = fieldsOf(description.data);
  const { servers } = data;
  const { off = [], implied = [] } = description;
  const sids = Array.isArray(servers) ? servers.map((server) => fieldsOf(server)["sid"]) : sidsTo(servers);
  const up = sids.filter((sid) => !off.some((one) => one === sid));
  if (up.length === 0 || sids.length < 2 || (!order && off.length === 0)) return description;
  const start = order ? startStepsFor(order, up) : {};
  const steps = start.steps ?? (off.length > 0 && start.leader === undefined ? [{ start: up }] : undefined);
  return {
    ...description,
    data: { ...data, ...start, ...(steps && { steps }) },
    implied: [...implied, "leader", "steps"],
    ...(order && { pods: order }),
  };
}

function sidsTo(count: unknown): readonly number[] {
  return typeof count === "number" && count <= maxServers ? Array.from({ length: count }, (_, at) => at + 1) : [];
}
