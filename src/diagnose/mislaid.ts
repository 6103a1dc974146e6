/** Servers that are left out since they have another address in their own configuration than all others call. */

import { listenAtOtherAddress } from "./analysis/relations.ts";
import type { Facts } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";

/** @param explained what follows from other findings: whom nobody reaches, or who finds no leader */
export function withMislaid(
  findings: readonly Finding[],
  explained: readonly Finding[],
  { members }: Facts,
): Finding[] {
  const alone = explained.flatMap((one) => {
    if (one.kind === "unreachable") return one.peers;
    return one.kind === "left-out" || one.kind === "no-quorum" ? one.sids : [];
  });
  return findings.map((one) => {
    if (one.kind !== "members-differ") return one;
    const out = one.ids.filter((sid) => alone.includes(sid) && listenAtOtherAddress([sid], one));
    return out.length === 0 ? one : { ...one, standing: members.standing(out) };
  });
}
