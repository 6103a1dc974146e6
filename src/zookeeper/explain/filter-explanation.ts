import type { Explanation, Fact, Part } from "../facts/explanation.ts";

/** Selects facts from an explanation. A field that is not set selects everything. */
export interface FactFilter {
  /** Only the facts about these servers. */
  readonly server?: readonly number[] | undefined;
  /** Only the rounds in this inclusive range. */
  readonly round?: { readonly from: number; readonly to: number } | undefined;
  /** Only this step, with the elections before the next step. The first step is 1. */
  readonly step?: number | undefined;
}

/** Returns the number of the step that each part belongs to, or 0 for a part before the first step. */
export function stepNumbers(parts: readonly Pick<Part, "step">[]): number[] {
  let number = 0;
  return parts.map(({ step }) => {
    if (step) number = step.index + 1;
    return number;
  });
}

/**
 * Returns an explanation with only the selected facts. A server or round filter also drops facts that have no server or
 * round.
 */
export function filterExplanation(whole: Explanation, choice: FactFilter): Explanation {
  const { server, round, step } = choice;
  const numbers = stepNumbers(whole.parts);
  const explanation =
    step === undefined ? whole : { ...whole, parts: whole.parts.filter((_, at) => numbers[at] === step) };
  if (server === undefined && round === undefined) return explanation;
  const isAsked = (fact: Fact) =>
    isAboutSelectedServer(fact, choice) && (round === undefined || isInRounds(roundOf(fact), choice));
  return {
    ...explanation,
    parts: explanation.parts.map((part) => ({ ...part, facts: part.facts.filter(isAsked) })),
    others: explanation.others.filter(({ sid }) => includesSelectedServer([sid], choice)),
  };
}

/** Checks whether the filter selects at least one of these servers. */
export function includesSelectedServer(sids: readonly number[], { server }: FactFilter): boolean {
  return server === undefined || server.some((sid) => sids.includes(sid));
}

export function isInRounds(round: number | undefined, { round: asked }: FactFilter): boolean {
  return asked === undefined || (round !== undefined && round >= asked.from && round <= asked.to);
}

/** Checks whether a fact is about a server that the filter selects. */
export function isAboutSelectedServer(fact: Fact, { server }: FactFilter): boolean {
  return server === undefined || server.some((sid) => isOf(fact, sid));
}

function isOf(fact: Fact, server: number): boolean {
  if ("sid" in fact && fact.sid === server) return true;
  if (fact.kind === "committed-lost") return fact.wiped.includes(server);
  if (fact.kind === "refused") return fact.from === server;
  const concerns = ["short", "logged", "survived", "lost", "undone", "kept"];
  return concerns.includes(fact.kind) && "sids" in fact && fact.sids.includes(server);
}

/**
 * Returns the round that a fact belongs to. A decision belongs to no round: its `round` field is the round of its vote.
 */
export function roundOf(fact: Fact): number | undefined {
  return "round" in fact && fact.kind !== "decided" ? fact.round : undefined;
}
