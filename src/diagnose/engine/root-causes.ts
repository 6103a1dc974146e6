/**
 * Chooses which findings to report. A finding is omitted from the report only if a reported finding explains it,
 * directly or indirectly.
 */

/**
 * Returns whether any of the candidates causes `finding`. If `finding` is itself a candidate, the function must ignore
 * it.
 */
type FollowsFrom<T> = (finding: T, candidates: readonly T[]) => boolean;

/**
 * Returns the findings that are not symptoms of others. If findings explain each other in a cycle, it returns one of
 * them.
 *
 * @param compare the order of the report, which decides which finding of a cycle is chosen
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
  // Remove each root cause that turned out to be a symptom of a root cause chosen later.
  for (const one of added.slice(0, -1)) {
    roots.delete(one);
    if (withConsequences(roots).size < covered.size) roots.add(one);
  }
  return roots;
}
