/** The sides of `--partition`. Two servers reach each other if they share a side. */
export type Sides = readonly (readonly number[])[];

/** The servers that `sides` does not name form one more side. */
export function completeSides(sides: Sides, sids: readonly number[]): Sides {
  const rest = sids.filter((sid) => !sides.flat().includes(sid));
  return rest.length > 0 || sides.length < 2 ? [...sides, rest] : sides;
}

/** The other servers are on both sides, because they still reach both ends. */
export function sidesOfLink([first = [], second = []]: Sides, sids: readonly number[]): Sides | undefined {
  if (first.length === 0 || second.length === 0 || first.some((sid) => second.includes(sid))) return undefined;
  const rest = sids.filter((sid) => !first.includes(sid) && !second.includes(sid));
  return [first, second].map((end) => [...end, ...rest]);
}

/** A partition replaces the one before it, so a second broken link would repair the first. */
export function repairsLink(earlier: Sides, later: Sides): boolean {
  const wereConnected = (a: number, b: number) => earlier.some((side) => side.includes(a) && side.includes(b));
  return later.some((side) => side.some((a) => side.some((b) => !wereConnected(a, b))));
}
