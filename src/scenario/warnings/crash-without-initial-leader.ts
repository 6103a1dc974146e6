import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

type FailNotice =
  /** The servers in `sids` count as failed before the first election. */
  | { readonly kind: "already-failed"; readonly sids: readonly number[]; readonly all: readonly number[] }
  /** All servers fail, so they elect a leader first. That election makes their different zxids equal. */
  | { readonly kind: "fail-without-leader" };

/** Returns a note on how `--fail` without `--leader` was read, if that matters for the result. */
export function findFailWithoutLeader(
  { describesFailure, place }: Description,
  { servers, steps, until, protocol }: Cluster,
): FailNotice | undefined {
  const [start, fail] = steps.map(({ action }) => action);
  if (!describesFailure || place(["steps", 0]).path !== "--fail" || start?.kind !== "start") return undefined;
  if (start.failed) return { kind: "already-failed", sids: start.failed, all: servers.map(({ sid }) => sid) };
  // With `until: elected`, followers never copy the leader's data.
  if (protocol || until === "elected" || fail?.kind !== "fail" || start.sids.length < servers.length) return undefined;
  return new Set(servers.map(({ zxid }) => zxid)).size > 1 ? { kind: "fail-without-leader" } : undefined;
}
