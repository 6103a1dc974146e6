import type { Fact } from "./sentence/parser-state.ts";

/** Finds the server that "the first one", "the last one", "the other one" or "that one" means in `fact`, if that is clear. */
export function findByPosition(fact: Fact, facts: readonly Fact[], sids: readonly number[]): number | undefined {
  if (fact.position === "that") return findLastNamed(facts.slice(0, facts.indexOf(fact)));
  const earlier = facts.slice(0, facts.indexOf(fact)).filter(({ position }) => position === undefined);
  if (fact.position === "first") {
    const [firstStarted] = earlier.filter(({ says }) => says === "start").flatMap(listNamedSids);
    return fact.says === "start" ? sids[0] : (firstStarted ?? sids[0]);
  }
  const named = [...new Set(earlier.flatMap(listNamedSids))];
  const unnamed = sids.filter((sid) => !named.includes(sid));
  if (unnamed.length === 1) return unnamed[0];
  if (fact.position === "other") return undefined;
  if (named.length === 0) return sids.at(-1);
  return unnamed.length === 0 ? named.at(-1) : undefined;
}

/** Only an event is sure to be what was said last, because "S4 is a follower" leaves no fact. */
function findLastNamed(earlier: readonly Fact[]): number | undefined {
  const last = earlier.at(-1);
  if (last?.says !== "event" || last.position || last.who.roleOrPronoun) return undefined;
  return last.who.sids.length === 1 ? last.who.sids[0] : undefined;
}

export function listNamedSids(fact: Fact): readonly number[] {
  if (fact.says === "leader") return [fact.sid];
  if (fact.says === "observers") return fact.sids;
  if ("of" in fact) return fact.of;
  return "who" in fact ? (fact.who?.sids ?? []) : [];
}
