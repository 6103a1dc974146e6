import type { Fact } from "./sentence/parser-state.ts";

type Start = Extract<Fact, { readonly says: "start" }>;

/** A group is the servers that start together, written as in `--start`: "1+2". */
interface StartOrder {
  readonly all: readonly string[];
  /** The groups that start "later" or "last". */
  readonly late: readonly string[];
  readonly unclear: readonly Start[];
}

const isLate = ({ when }: Start) => when === "last" || when === "later";

/** Servers of `up` that no fact names start between the first and the late ones. */
export function orderStarts(starts: readonly Start[], up: readonly number[]): StartOrder {
  const named = new Set(starts.flatMap(({ who }) => who.sids));
  const rest = up.filter((sid) => !named.has(sid));
  const groupsOf = ({ who, inOrder }: Start) => toGroups(who.sids.length > 0 ? who.sids : rest, inOrder === true);
  const early = starts.filter((fact) => !isLate(fact)).flatMap(groupsOf);
  const late = starts.filter(isLate).flatMap(groupsOf);

  const isMarked = starts.some(({ when }) => when !== undefined);
  const isRestNamed = starts.some(({ who }) => who.sids.length === 0);
  const isRestBetween = isMarked && !isRestNamed && rest.length > 0;
  const isInTurn = starts.some(({ inOrder }) => inOrder);
  const between = isRestBetween ? toGroups(rest, isInTurn) : [];

  const unclear = starts.filter(({ when }, at) => {
    // With three servers, "S1 starts first, then S2" does not say whether S3 ever starts.
    const isRestUnclear = isRestBetween && starts.length > 1 && (when === undefined || when === "later");
    return isRestUnclear || isMisplaced(starts, at);
  });
  const all = [...new Set([...early, ...between, ...late])].filter((group) => group !== "");
  return { all, late, unclear };
}

function toGroups(sids: readonly number[], isInTurn: boolean): string[] {
  return isInTurn ? sids.map(String) : [sids.join("+")];
}

function isMisplaced(starts: readonly Start[], at: number): boolean {
  const when = starts[at]?.when;
  if (when === "first") return starts.slice(0, at).some((earlier) => earlier.when !== "first");
  return when === "later" && !starts.slice(at).every(isLate);
}
