/** The analyses that several rules use run once per diagnosis. */

import type { Finding } from "../model/finding.ts";
import { type FindingOf, type Kind, ofKind } from "../model/read-finding-fields.ts";
import type { Facts } from "./facts.ts";

const results = new WeakMap<Facts, Map<unknown, unknown>>();

export function cached<T>(analyze: (facts: Facts) => T, facts: Facts): T {
  const known = results.get(facts) ?? new Map<unknown, unknown>();
  results.set(facts, known);
  if (!known.has(analyze)) known.set(analyze, analyze(facts));
  return known.get(analyze) as T;
}

export function findingsOf<K extends Kind>(
  kind: K,
  analyze: (facts: Facts) => readonly Finding[],
  facts: Facts,
): FindingOf<K>[] {
  return ofKind(kind, cached(analyze, facts));
}
