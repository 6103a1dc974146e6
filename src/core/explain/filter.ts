import type { Explanation, Fact, Part } from "./explanation.ts";

/** `--server`, `--round` and `--step`. An unset field selects everything. */
export interface FactFilter {
  readonly server?: readonly number[] | undefined;
  readonly round?: { readonly from: number; readonly to: number } | undefined;
  /** From 1. Includes any elections before the next step. */
  readonly step?: number | undefined;
}

/** Each part's scenario step, from 1. It is 0 before the first step. */
export function stepNumbers(parts: readonly Pick<Part, "step">[]): number[] {
  let number = 0;
  return parts.map(({ step }) => {
    if (step) number = step.index + 1;
    return number;
  });
}

export function filterExplanation(whole: Explanation, filter: FactFilter): Explanation {
  const { server, round, step } = filter;
  const numbers = stepNumbers(whole.parts);
  const explanation =
    step === undefined ? whole : { ...whole, parts: whole.parts.filter((_, at) => numbers[at] === step) };
  if (server === undefined && round === undefined) return explanation;
  const isSelected = (fact: Fact) =>
    isAboutSelectedServer(fact, filter) && (round === undefined || isInRounds(roundOf(fact), filter));
  return {
    ...explanation,
    parts: explanation.parts.map((part) => ({ ...part, facts: part.facts.filter(isSelected) })),
    others: explanation.others.filter(({ sid }) => includesSelectedServer([sid], filter)),
  };
}

export function includesSelectedServer(sids: readonly number[], { server }: FactFilter): boolean {
  return server === undefined || server.some((sid) => sids.includes(sid));
}

export function isInRounds(round: number | undefined, { round: asked }: FactFilter): boolean {
  return asked === undefined || (round !== undefined && round >= asked.from && round <= asked.to);
}

export function isAboutSelectedServer(fact: Fact, { server }: FactFilter): boolean {
  return server === undefined || server.some((sid) => isAboutServer(fact, sid));
}

function isAboutServer(fact: Fact, server: number): boolean {
  if ("sid" in fact && fact.sid === server) return true;
  if (fact.kind === "committed-lost") return fact.wiped.includes(server);
  if (fact.kind === "refused") return fact.from === server;
  const concerns = ["short", "logged", "survived", "lost", "undone", "kept"];
  return concerns.includes(fact.kind) && "sids" in fact && fact.sids.includes(server);
}

export function roundOf(fact: Fact): number | undefined {
  return "round" in fact && fact.kind !== "decided" ? fact.round : undefined;
}
