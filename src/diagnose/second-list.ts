/** Two leaders at once, with the configuration that makes two ensembles of one. */

import { hasSecondMemberList } from "./analysis/relations.ts";
import type { Facts } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";

/** @param explained what follows from other findings, configurations that differ among them */
export function withSecondList(
  findings: readonly Finding[],
  explained: readonly Finding[],
  { configs }: Facts,
): Finding[] {
  return findings.map((one) => {
    if (one.kind !== "two-leaders") return one;
    const odd = explained.flatMap((other) =>
      other.kind === "members-differ" && hasSecondMemberList(other, one) ? [other] : [],
    );
    if (odd.length === 0) return one;
    const files = [...new Set(odd.flatMap((other) => other.files))];
    // Of two lists that as many have, either may be the right one.
    const isClear = files.length * 2 < configs.length;
    const sids = isClear ? one.leaders.filter((sid) => odd.some((other) => other.sids.includes(sid))) : [];
    const evidence = [...one.evidence.slice(0, 2), ...odd.flatMap((other) => other.evidence)].slice(0, 4);
    return { ...one, evidence, lists: { files, sids, ports: odd.every(({ ports }) => ports === true) } };
  });
}
