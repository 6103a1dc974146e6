/**
 * Tests that logs with timestamps in whole seconds give the same elections as with milliseconds. Within a second,
 * events are ordered by cause and effect.
 */
import { describe, expect, test } from "vitest";
import type { ElectionSummary } from "../../../src/real-ensembles/logs/election-summary.ts";
import { sample } from "../../support/tiers.ts";
import { configOf, type Logs, logsOf, recorded, traceLogs } from "./support/trace-logs.ts";

const inSeconds = (logs: Logs): Logs =>
  Object.fromEntries(
    Object.entries(logs).map(([file, text]) => [file, text.replace(/(\d\d:\d\d:\d\d)[.,]\d{3}/g, "$1")]),
  );

/**
 * Recordings in which servers join or leave within the same second as an election, so that only milliseconds could show
 * the order.
 */
const needMilliseconds: ReadonlySet<string> = new Set(["five-strimzi", "hierarchical", "restored-copy"]);

function describeElection({ outcome, looking }: ElectionSummary): string {
  const { kind } = outcome;
  return `${kind} ${"leader" in outcome ? outcome.leader : ""}, LOOKING: ${looking.map(({ sid }) => sid).sort()}`;
}

describe.each(sample(recorded))("%s", (name) => {
  test("whole-second timestamps give the same elections", async () => {
    const elections = async (logs: Logs) => (await traceLogs(logs, { config: configOf(name) })).elections;
    const [exact, coarse] = [await elections(logsOf(name)), await elections(inSeconds(logsOf(name)))];
    const leaders = (all: readonly ElectionSummary[]) =>
      all.flatMap(({ outcome }) => (outcome.kind === "elected" ? [outcome.leader] : []));
    expect(leaders(coarse)).toEqual(leaders(exact));
    if (!needMilliseconds.has(name)) expect(coarse.map(describeElection)).toEqual(exact.map(describeElection));
  });
});
