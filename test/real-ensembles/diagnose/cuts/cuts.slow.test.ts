/** Cuts every recording at random times. For a larger run, set CUTS to the number of cuts per recording, and SEED. */

import { describe, expect, test } from "vitest";
import { InputError } from "../../../../src/core/errors/input-error.ts";
import { createSeededRandom } from "../../../../src/core/simulation/seeded-random.ts";
import { diagnose } from "../../../../src/real-ensembles/diagnose/diagnose.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { readScenario } from "../../../../src/wiring/protocols/parse-scenario.ts";
import { seedOf } from "../../../support/property-runs.ts";
import { sample } from "../../../support/tiers.ts";
import { hasElectionLine } from "../../logs/support/election-line.ts";
import { findBadFixes } from "../support/check-fixes.ts";
import { cutLogs, type Recording, readRecording, recordingNames, timesOf } from "./recording.ts";
import { findFalseClaims, isHealthy } from "./referee.ts";

const cutsPerRecording = Number(process.env["CUTS"] ?? 3);

interface Cut {
  /** The indexes of the first and last log entry that the cut keeps, among the entries of all servers in time order. */
  readonly from: number;
  readonly to: number;
  readonly hasConfigs: boolean;
}

/** Cuts that once gave a false claim, by recording. */
const knownCuts: Readonly<Record<string, readonly (readonly [from: number, to: number, hasConfigs: boolean])[]>> = {
  "3.4.0-once5-leader-killed": [[48, 608, false]],
  "3.4.14-pause3-restart": [
    [0, 348, false],
    [249, 309, false],
    [288, 312, true],
  ],
  "accepted-epoch-behind": [[0, 219, true]],
  "cold-start-sequential": [[116, 228, true]],
  "damaged-log": [[223, 224, false]],
  "deposed-leader-late": [[309, 327, true]],
  "ensemble-restarts": [[0, 571, true]],
  "five-strimzi": [[570, 699, false]],
  hierarchical: [[809, 1031, false]],
  "joined-between-epochs": [[177, 232, true]],
  "leader-crash": [[212, 276, true]],
  "leader-port-blocked": [
    [49, 91, false],
    [74, 87, false],
  ],
  "left-behind": [
    [134, 502, false],
    [208, 562, true],
    [232, 538, false],
    [575, 601, false],
  ],
  "one-way": [
    [0, 225, true],
    [0, 248, true],
  ],
  "paused-leader": [
    [0, 534, false],
    [324, 537, false],
  ],
  "rejoin-established": [[174, 204, false]],
  "removed-member": [[0, 61, true]],
  "skewed-clocks": [
    [0, 83, true],
    [143, 243, false],
  ],
  "swapped-ids": [[163, 206, false]],
  "wiped-majority": [[0, 231, false]],
};

/**
 * Chooses cuts that remove the end, the start, or both, in turn. Positions are chosen by entry, so most fall within
 * elections.
 */
function chooseCuts(recording: Recording): Cut[] {
  const entries = timesOf(recording).length;
  const random = createSeededRandom(seedOf(recording.name));
  const below = (limit: number) => Math.floor(random() * limit);
  return Array.from({ length: cutsPerRecording }, (_, index) => {
    const [one, other] = [below(entries), below(entries)];
    const [from, to] = [
      [0, one],
      [one, entries - 1],
      [Math.min(one, other), Math.max(one, other)],
    ][index % 3] as [number, number];
    return { from, to, hasConfigs: below(2) === 0 };
  });
}

/** Diagnoses the files. Returns undefined if the program rejects them. */
async function diagnoseFiles(files: Readonly<Record<string, string>>): Promise<Diagnosis | undefined> {
  async function* chunksOf(file: string) {
    yield Buffer.from(files[file] ?? "");
  }
  try {
    const open = (file: string) => ({ file, chunks: chunksOf(file) });
    return (await diagnose(Object.keys(files).sort(), { open, zone: 0, readScenario })).diagnosis;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

async function falseClaimsOf(recording: Recording, { from, to, hasConfigs }: Cut): Promise<string[]> {
  const times = timesOf(recording);
  const [fromMs = 0, toMs = 0] = [times[from], times[to]];
  const files = { ...cutLogs(recording, fromMs, toMs), ...(hasConfigs && recording.configs) };
  const diagnosis = await diagnoseFiles(files);
  const claims: string[] = [];
  if (diagnosis) claims.push(...findFalseClaims(diagnosis, recording, toMs), ...findBadFixes(diagnosis, files));
  else if (hasElectionLine(files)) claims.push("the logs are rejected");
  return claims.map((claim) => `${recording.name} ${from} ${to} ${hasConfigs}: ${claim}`);
}

test.each(sample(recordingNames))("no cut of %s gives a claim that the whole logs disprove", async (name) => {
  const recording = readRecording(name);
  const whole = { from: 0, to: timesOf(recording).length - 1, hasConfigs: true };
  const known = (knownCuts[name] ?? []).map(([from, to, hasConfigs]) => ({ from, to, hasConfigs }));
  const claims: string[] = [];
  for (const cut of [whole, ...known, ...chooseCuts(recording)]) claims.push(...(await falseClaimsOf(recording, cut)));
  expect(claims, claims.join("\n")).toEqual([]);
});

describe("the referee", () => {
  const judge = async (name: string, change: (diagnosis: Diagnosis) => Partial<Diagnosis>, against = name) => {
    const diagnosis = (await diagnoseFiles(cutLogs(readRecording(name), 0, Number.POSITIVE_INFINITY))) as Diagnosis;
    const recording = readRecording(against);
    return findFalseClaims({ ...diagnosis, ...change(diagnosis) }, recording, timesOf(recording).at(-1) ?? 0);
  };

  test("rejects a wrong leader and a wrong follower", async () => {
    const swap = ({ service }: Diagnosis) => ({ service: { ...service, leader: 2, following: [1, 3] } });
    expect(await judge("three-confluent", swap)).toEqual(["S2 leads", "S3 follows"]);
  });

  test("rejects an error for a healthy recording", async () => {
    expect(isHealthy(readRecording("three-confluent"))).toBe(true);
    expect(await judge("no-quorum", () => ({}), "three-confluent")).toEqual(
      expect.arrayContaining(["error no-quorum of 1,2 is not the fault", "no-quorum: S1 is LOOKING"]),
    );
  });
});
