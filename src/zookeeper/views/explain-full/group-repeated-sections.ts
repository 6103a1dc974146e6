import type { Fact, Part } from "../../facts/explanation.ts";

/**
 * Groups consecutive parts of a log that have the same content. A server can find and abandon a leader for hours. Parts
 * of a simulation are never grouped.
 */
export function groupRepeatedParts(parts: readonly Part[]): (readonly [Part, ...Part[]])[] {
  const runs: { readonly key: string; readonly parts: [Part, ...Part[]] }[] = [];
  for (const part of parts) {
    const key = keyOf(part);
    const last = runs.at(-1);
    if (key !== "" && last?.key === key) last.parts.push(part);
    else runs.push({ key, parts: [part] });
  }
  return runs.map((run) => run.parts);
}

/**
 * Returns a key for a part's content that ignores times, counters and the order of facts. It is empty for a part of a
 * simulation.
 */
function keyOf({ step, at, facts, down }: Part): string {
  if (step || at === undefined) return "";
  return JSON.stringify([down, facts.map(withoutTimes).sort()]);
}

const timed: readonly string[] = ["t", "events", "ms", "waits", "waited", "electionEpoch", "round"];

function withoutTimes(fact: Fact): string {
  // The order of the reports does not affect the result, so ignore which one completed the quorum.
  if (fact.kind === "reported") return `${fact.sid} hears ${fact.from}: ${fact.state} ${fact.leader}`;
  return JSON.stringify(fact, (key, value) => {
    if (timed.includes(key)) return undefined;
    return typeof value === "bigint" ? String(value) : value;
  });
}
