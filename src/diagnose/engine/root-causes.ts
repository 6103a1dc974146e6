/** Chooses the findings to report, so that every hidden finding has a chain of causes that ends in a reported one. */

/** Returns whether a finding follows from the candidates. It may need several of them, and must ignore itself among them. */
type FollowsFrom<T> = (finding: T, candidates: readonly T[]) => boolean;

/**
 * Returns the findings that nothing else explains, and one finding of each cycle that nothing outside the cycle explains.
 *
 * @param compare the report order; the first finding of a cycle in this order is chosen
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
  // A consequence of a cycle can sort before the cycle. It was added above, but the cycle's own root now explains it.
  for (const one of added.slice(0, -1)) {
    roots.delete(one);
    if (withConsequences(roots).size < covered.size) roots.add(one);
  }
  return roots;
}
