import type { Fact, Part } from "../../explain/explanation.ts";

/** In real logs, a server may join and leave the same leader for hours. */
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

/** Equal for logged elections that differ only in their times and election numbers. It is "" for a simulation. */
function keyOf({ step, at, facts, down }: Part): string {
  if (step || at === undefined) return "";
  return JSON.stringify([down, facts.map(withoutTimes).sort()]);
}

const ignoredFields: readonly string[] = ["t", "events", "ms", "waits", "waited", "electionEpoch", "round"];

function withoutTimes(fact: Fact): string {
  // Leave out `fact.joined`, which depends only on the order in which replies arrive.
  if (fact.kind === "reported") return `${fact.sid} hears ${fact.from}: ${fact.state} ${fact.leader}`;
  return JSON.stringify(fact, (key, value) => {
    if (ignoredFields.includes(key)) return undefined;
    return typeof value === "bigint" ? String(value) : value;
  });
}
