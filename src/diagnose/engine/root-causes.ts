/** A finding never counts as its own cause. */
type FollowsFrom<T> = (finding: T, candidates: readonly T[]) => boolean;

/** Returns the findings that no other causes. Of findings that cause each other in a cycle, `compare` chooses one. */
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
  // Drop each finding that was added for a cycle, but that the other roots explain.
  for (const one of added.slice(0, -1)) {
    roots.delete(one);
    if (withConsequences(roots).size < covered.size) roots.add(one);
  }
  return roots;
}
