/**
 * Tests that Raft's guarantees (figure 3 of the Raft paper) hold in every run, and that the checker detects violations.
 */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { defaultNetwork, defaultTiming } from "../../../src/core/scenario/model/defaults.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { protocol } from "../../../src/other-systems/raft/protocol.ts";
import { property } from "../../support/property-runs.ts";
import { isQuickTier, sampleEach, sampleRuns, slowTest } from "../../support/tiers.ts";
import { type Run, randomRun } from "./arbitrary.ts";
import { NaiveRaft, type TraceLine } from "./reference-model.ts";

function simulateRun({ cluster, options }: Run) {
  const lines: TraceLine[] = [];
  const result = runProtocol(protocol, cluster, options, (event) => lines.push(event as unknown as TraceLine));
  return { lines, result };
}

slowTest("each term has at most one leader, logs match, and no committed entry is lost", property, async () => {
  const seen = { leaders: 0, ballots: 0, commits: 0, discards: 0 };
  await fc.assert(
    fc.property(randomRun(), (run) => {
      const naive = new NaiveRaft(run.cluster);
      const { lines, result } = simulateRun(run);
      for (const line of lines) naive.add(line);
      naive.finish(result);
      for (const what of ["leaders", "ballots", "commits", "discards"] as const) seen[what] += naive.seen[what];
    }),
    sampleRuns(400),
  );
  // Make sure that the random runs included enough elections and discarded entries for the check to mean something.
  expect(seen.leaders).toBeGreaterThan(isQuickTier ? 0 : 150);
  expect(seen.discards).toBeGreaterThan(isQuickTier ? 0 : 20);
});

slowTest("after all failures end, a leader is elected and commits new writes", property, async () => {
  await fc.assert(
    fc.property(randomRun({ calm: true }), (run) => {
      const { result } = simulateRun(run);
      const voters = run.cluster.servers.filter(({ role }) => role === "participant");
      expect(result.leader).not.toBeNull();
      expect(voters.map(({ sid }) => sid)).toContain(result.leader);
      const ends = new Set(result.servers.map((one) => `${one["lastTerm"]} ${one["lastIndex"]} ${one["committed"]}`));
      expect([...ends]).toHaveLength(1);
    }),
    sampleRuns(150),
  );
});

test("the same cluster gives the same trace", async () => {
  await fc.assert(
    fc.property(randomRun(), (run) => {
      expect(simulateRun(run)).toEqual(simulateRun(run));
    }),
    sampleRuns(30),
  );
});

/** A run that covers all cases: a replaced leader's entries are discarded, and other entries are committed. */
const eventful: Run = {
  cluster: {
    servers: [1, 2, 3, 4, 5].map((sid) => ({
      sid,
      zxid: (1n << 32n) + 3n,
      epoch: 1,
      acceptedEpoch: 1,
      electionEpoch: 0,
      role: "participant",
    })),
    leader: 3,
    commitLogCount: 500,
    until: "established",
    steps: [
      {
        action: {
          kind: "partition",
          groups: [
            [3, 5],
            [1, 2, 4],
          ],
        },
      },
      { action: { kind: "write", count: 2 } },
      { action: { kind: "heal" } },
    ],
    network: defaultNetwork,
    timing: defaultTiming,
  },
  options: { electionTimeout: [150, 300], heartbeat: 50, preVote: false, checkQuorum: false },
};

describe("the checker detects a mutated trace:", () => {
  const mutations: [string, (line: TraceLine) => TraceLine | undefined | TraceLine[]][] = [
    [
      "a second vote in the same term",
      (line) => (line.type === "ballot" && line["granted"] ? [line, { ...line, candidate: 99 }] : line),
    ],
    ["a second winner", (line) => (line.type === "won" ? [line, { ...line, sid: 5 }] : line)],
    ["too few votes", (line) => (line.type === "won" ? { ...line, votes: [1, 2] } : line)],
    ["a term that decreases", (line) => (line.type === "term" ? { ...line, term: 0 } : line)],
    [
      "a term that is skipped",
      (line) => (line.type === "candidate" ? { ...line, term: Number(line["term"]) + 1 } : line),
    ],
    ["conflicting entries that are not discarded", (line) => (line.type === "discard" ? undefined : line)],
    ["too many discarded entries", (line) => (line.type === "discard" ? { ...line, first: 1 } : line)],
    [
      "entries that followers never append",
      (line) => (line.type === "append" && line["sid"] !== line["leader"] ? undefined : line),
    ],
    [
      "entries of another term",
      (line) => (line.type === "append" ? { ...line, entries: [{ term: 9, count: 1 }] } : line),
    ],
    [
      "a commit index that is too high",
      (line) => (line.type === "commit" ? { ...line, index: Number(line["index"]) + 1 } : line),
    ],
    [
      "a vote for a log that is behind",
      (line) => (line.type === "ballot" && line["granted"] ? { ...line, candidateLogIndex: 1 } : line),
    ],
  ];
  sampleEach(mutations)("%s", (_, mutate) => {
    const { lines, result } = simulateRun(eventful);
    const check = (told: readonly TraceLine[]) => {
      const naive = new NaiveRaft(eventful.cluster);
      for (const line of told) naive.add(line);
      naive.finish(result);
    };
    check(lines);
    expect(() => check(lines.flatMap((line) => mutate(line) ?? []))).toThrow();
  });
});
