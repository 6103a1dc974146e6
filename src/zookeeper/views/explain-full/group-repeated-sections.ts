import type { Fact, Part } from "../../explanation-types/explanation.ts";

/**
 * Groups consecutive elections that have the same course. In real logs, a server can find and abandon a leader for
 * hours. Simulated elections are never grouped.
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
 * Returns a key for detecting repeated elections in real logs. The key ignores times, counters and the order of events.
 * Returns "" for a simulation.
 */
function keyOf({ step, at, facts, down }: Part): string {
  if (step || at === undefined) return "";
  return JSON.stringify([down, facts.map(withoutTimes).sort()]);
}

const timed: readonly string[] = ["t", "events", "ms", "waits", "waited", "electionEpoch", "round"];

function withoutTimes(fact: Fact): string {
  // For a notification that reports an existing leader, leave the `joined` flag out of the key. That flag depends only
  // on the order of arrival.
  if (fact.kind === "reported") return `${fact.sid} hears ${fact.from}: ${fact.state} ${fact.leader}`;
  return JSON.stringify(fact, (key, value) => {
    if (timed.includes(key)) return undefined;
    return typeof value === "bigint" ? String(value) : value;
  });
}
