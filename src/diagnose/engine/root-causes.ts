/**
 * Chooses which findings to report: the root causes. Every omitted finding is a direct or indirect result of a reported
 * one.
 */

/** Returns whether one of the `candidates` causes `finding`. A finding never counts as its own cause. */
type FollowsFrom<T> = (finding: T, candidates: readonly T[]) => boolean;

/**
 * Returns the root causes: the findings that no other finding causes. If findings cause each other in a cycle, one of
 * them is chosen.
 *
 * @param compare the sort order that decides which finding of a cycle is chosen
 */
export function findRootCauses<T>(
  findings: readonly T[],
  followsFrom: FollowsFrom<T>,
  compare: (a: T, b: T) => number,
): ReadonlySet<T> {
  const withConsequences = (causes: Iterable<T>): Set<T> => {
    const reached = new Set(causes);
    for (;;) {
      const candidates = findings.filter((one) => reached.has(one));
      const next = findings.filter((one) => !reached.has(one) && followsFrom(one, candidates));
      if (next.length === 0) return reached;
      for (const one of next) reached.add(one);
    }
  };
  const roots = new Set(findings.filter((one) => !followsFrom(one, findings)));
  const added: T[] = [];
  let covered = withConsequences(roots);
  for (const one of findings.toSorted(compare)) {
    if (covered.has(one)) continue;
    added.push(one);
    roots.add(one);
    covered = withConsequences([...covered, one]);
  }
  // If findings cause each other (A causes B, and B causes A), none of them is a natural root cause. `added` holds the
  // findings that were chosen as root causes anyway. Remove each one that the remaining root causes explain.
  for (const one of added.slice(0, -1)) {
    roots.delete(one);
    if (withConsequences(roots).size < covered.size) roots.add(one);
  }
  return roots;
}
