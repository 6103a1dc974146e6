import type { Explanation, Fact, Part } from "../facts/explanation.ts";

/** What of an explanation is asked for; all where it is not said. */
export interface FactFilter {
  /** The story as these servers saw it. */
  readonly server?: readonly number[] | undefined;
  /** Only these rounds, both included. */
  readonly round?: { readonly from: number; readonly to: number } | undefined;
  /** Only this step, and the elections up to the next one; the first is 1. */
  readonly step?: number | undefined;
}

/** The number of the step to which each part belongs; 0 before the first. */
export function stepNumbers(parts: readonly Pick<Part, "step">[]): number[] {
  let number = 0;
  return parts.map(({ step }) => {
    if (step) number = step.index + 1;
    return number;
  });
}

/** The facts of some servers, of some rounds, or both; what is not of any server or round is left out with them. */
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

/** Whether one of these servers is asked for. */
export function includesSelectedServer(sids: readonly number[], { server }: FactFilter): boolean {
  return server === undefined || server.some((sid) => sids.includes(sid));
}

export function isInRounds(round: number | undefined, { round: asked }: FactFilter): boolean {
  return asked === undefined || (round !== undefined && round >= asked.from && round <= asked.to);
}

/** Whether a fact is of a server that is asked for. */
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

/** The round of the story that a fact belongs to; a decision belongs to none, its round is that of the vote. */
export function roundOf(fact: Fact): number | undefined {
  return "round" in fact && fact.kind !== "decided" ? fact.round : undefined;
}
