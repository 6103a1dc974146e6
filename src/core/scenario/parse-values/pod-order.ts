import { fieldsOf, listOf } from "../../formats/object-type-guards.ts";
import { type Description, sidsIn } from "../model/description.ts";
import { markDown, type PodOrder } from "../model/initial-states.ts";

/** These probes fail until a leader exists. A port check or `ruok` succeeds without one. */
const asksForLeader = /zkServer(?:\.sh)?\s+status|zkCli|grep\b[^|]*(?:Mode|leader|follower|not currently serving)/i;

/** Takes a StatefulSet's `spec`. Returns undefined if the pods all start together. */
export function podOrderOf(spec: unknown): PodOrder | undefined {
  const { podManagementPolicy = "OrderedReady", template } = fieldsOf(spec);
  if (podManagementPolicy !== "OrderedReady") return undefined;
  const { containers } = fieldsOf(fieldsOf(template)["spec"]);
  const probes = listOf(containers).map((container) => {
    const { readinessProbe, startupProbe } = fieldsOf(container);
    return JSON.stringify([readinessProbe, startupProbe]).replace(/",\s*"/g, " ");
  });
  return asksForLeader.test(probes.join("\n")) ? "firstAlone" : "inOrder";
}

/** @param off the servers that the file lists but does not start */
export function applyPodOrder(
  order: PodOrder | undefined,
  description: Description,
  off: readonly number[] = [],
): Description {
  const sids = sidsIn(fieldsOf(description.data));
  if (sids.length < 2 || sids.every((sid) => off.includes(sid))) return description;
  if (!order && off.length === 0) return { ...description, startsTogether: true };
  const states = { ...markDown(off, sids), containers: order ?? ("together" as const) };
  const data = { ...fieldsOf(description.data), ...(order === "joining" && { leader: findFirstPod(sids, off) }) };
  return { ...description, data, states, implied: [...(description.implied ?? []), "leader"] };
}

/** Null if no other pod could join it. */
export function findFirstPod(sids: readonly number[], off: readonly number[]): number | null {
  const started = sids.filter((sid) => !off.includes(sid));
  return started.length > 1 ? Math.min(...started) : null;
}
