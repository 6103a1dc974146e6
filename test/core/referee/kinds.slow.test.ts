/** Tests that the referee has a check for every kind of statement that the program declares. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import { builtin } from "../../../src/wiring/protocols/parse-scenario.ts";
import {
  cfg,
  type LogEntry,
  logOf,
  notificationEntry,
  refusedEntry,
} from "../../real-ensembles/diagnose/support/log-builder.ts";
import { traceLogs } from "../../real-ensembles/replay/support/trace-logs.ts";
import { linesOf } from "../explain/build-trace.ts";
import { checkAnswerClaim } from "./check-answer.ts";
import { checkCaptionClaim } from "./check-captions.ts";
import { checkOutcome, checkStatement } from "./check-election-table.ts";
import { checkStepClaim } from "./check-steps.ts";
import type { Conditions } from "./conditions.ts";
import { claimsOf, findElectionTableFaults, toTrace } from "./election-table.ts";
import { captionsOf, explainLines, findExplanationFaults } from "./explanation.ts";
import { RawTrace } from "./raw-trace.ts";
import { type LogSet, listShortenedVersions, simulateScenario } from "./runs.ts";

interface Run {
  readonly lines: readonly TraceLine[];
  readonly raw: RawTrace;
}

interface Statement {
  readonly kind: string;
  /** Undefined if the referee has no check for the kind. */
  readonly isTrueOf: (run: Run) => boolean | undefined;
}

const holds = (conditions: Conditions | undefined) => conditions && Object.values(conditions).every(Boolean);

/** By the files in src/core that declare the kinds. */
const statementsIn: Record<string, (run: Run) => Statement[]> = {
  "explain/short/statements.ts": ({ lines }) =>
    explainLines(lines).steps.map((one, at, all) => ({
      kind: one.kind,
      isTrueOf: ({ raw }) => holds(checkStepClaim(one, all.slice(0, at), raw)),
    })),
  "explain/short/who-leads.ts": ({ lines }) =>
    explainLines(lines).answer.map((one) => ({
      kind: one.kind,
      isTrueOf: ({ raw }) => holds(checkAnswerClaim(one, raw)),
    })),
  "views/animation/messages.en.ts": ({ lines }) =>
    captionsOf(lines).map((one) => ({
      kind: one.kind,
      isTrueOf: (run) => holds(checkCaptionClaim(one, run.raw, run.lines)),
    })),
  "views/election-table/notes/{outcome,statements,late-votes,older-votes,stuck}.ts": ({ lines }) => {
    const { outcome, statements } = claimsOf(toTrace(lines), true);
    return [
      { kind: outcome.kind, isTrueOf: (run) => checkOutcome(toTrace(run.lines), outcome).length === 0 },
      ...statements.map((one) => ({
        kind: one.kind,
        isTrueOf: (run: Run) => checkStatement(toTrace(run.lines), one).length === 0,
      })),
    ];
  },
};

function readDeclaredKinds(pattern: string): string[] {
  const cwd = join(import.meta.dirname, "../../../src/core");
  const source = globSync(pattern, { cwd })
    .map((file) => readFileSync(join(cwd, file), "utf8"))
    .join("\n");
  const unions = [...source.matchAll(/readonly kind: ("[^;}]+)/g)].map(([, union]) => union).join();
  return [...new Set(unions.match(/[\w-]+/g))];
}

const builtins = [
  "better-vote-in-time",
  "deposed-leader-late",
  "empty-disks",
  "epoch-beats-zxid",
  "five-server-cold-start",
  "late-joiners-win",
  "leader-dies-in-synchronization",
  "leader-fails-after-commit",
  "leader-fails-before-commit",
  "promised-too-early",
  "split-in-half",
  "truncated-but-not-gone",
];

const pairs = [1, 3, 5, 7, 9, 11].map((sid) => [sid, sid + 1]);

const scenarios = [
  { servers: 3, leader: 3 },
  { servers: 3, steps: [{ fail: [1] }, { fail: [3] }, { restart: [1, 3] }] },
  { servers: 3, leader: 1, steps: [{ fail: [3] }, { restart: [3] }, { fail: [2] }, { restart: [2] }] },
  { servers: { 1: "1:2", 2: 0, 3: 0 }, steps: [{ start: [2, 3] }, { write: 5 }, { start: [1] }] },
  { servers: { 1: { zxid: "2:1", epoch: 1 }, 2: 0, 3: 0 } },
  { servers: { 1: "1:900", 2: "2:1", 3: "1:950" } },
  { servers: { 1: 5, 2: 6, 3: 7, 4: 8, 5: 9 } },
  { servers: 3, leader: 3, steps: [{ write: { n: 1, reach: [] } }, { partition: [[1], [2], [3]], for: 100 }] },
  { servers: 3, network: { latency: [1, 600], seed: 53 }, steps: [{ start: [1, 2, 3], for: 3000 }] },
  { servers: 12, steps: [{ partition: pairs }, { start: pairs.flat() }] },
  { servers: 4, steps: [{ start: [1, 2, 3, 4] }, { partition: [[1, 2], [2, 3], [4]] }] },
  {
    servers: { 1: "1:8", 2: "1:8", 3: "1:8" },
    leader: 3,
    steps: [
      { write: { n: 1, reach: [] } },
      { fail: [1, 2, 3] },
      { restart: [1, 3], for: 203 },
      { fail: [3] },
      { restart: [2] },
      { restart: [3] },
      { fail: [2] },
      { wipe: [2] },
      { restart: [2] },
    ],
  },
];

function listLogSets(): Pick<LogSet, "logs" | "config">[] {
  const start: LogEntry[] = [[0, "New election. My id = 3, proposed zxid=0x0"], notificationEntry(0.1, 3)];
  const logs = [
    logOf(3, [0, "LOOKING"]),
    logOf(3, ...start),
    logOf(3, ...start, notificationEntry(0.2, 1, "LOOKING", 3), [9, "Notification time out: 6400"]),
  ];
  const refusals = (seconds: number) => [1, 2, 5].map((sid) => refusedEntry(seconds, sid));
  const waitsAlone = (sid: number) =>
    logOf(
      sid,
      [0, "Starting quorum peer"],
      [0, `New election. My id = ${sid}, proposed zxid=0x0`],
      notificationEntry(0.1, sid),
      [3, "Notification time out: 3200"],
    );
  const withoutFollowers = {
    "1.log": logOf(1, [0, "LOOKING"]),
    "2.log": logOf(2, [0, "LOOKING"]),
    "3.log": logOf(3, ...start, [1, "LEADING"]),
  };
  return [
    ...logs.map((log) => ({ logs: { "a.log": log }, config: cfg([1, 2, 3]) })),
    // Three servers refuse connections, and nothing shows whether S4 runs.
    {
      logs: { "a.log": logOf(3, ...start, ...refusals(1), [9, "Notification time out: 6400"], ...refusals(9)) },
      config: cfg([1, 2, 3, 4, 5]),
    },
    // These logs are too short to name all members, so the size of a quorum is a guess.
    { logs: { "1.log": waitsAlone(1), "2.log": waitsAlone(2) }, config: undefined },
    { logs: withoutFollowers, config: cfg([1, 2, 3]) },
    ...["3.8.0-reconfig-add-server", "left-behind", "removed-member"].flatMap(listShortenedVersions),
  ];
}

/** Together, these runs have every kind. Add a run for a new kind. */
async function collectRuns(): Promise<Run[]> {
  const traces = [
    ...builtins.map((name) => linesOf(builtin(name) as Cluster)),
    ...(await Promise.all(scenarios.map(simulateScenario))),
    ...(await Promise.all(listLogSets().map(async ({ logs, config }) => (await traceLogs(logs, { config })).lines))),
  ];
  return traces.map((lines) => ({ lines, raw: new RawTrace(lines) }));
}

const runs = await collectRuns();

test("the statements of rare kinds are true", () => {
  const faults = runs.flatMap(({ lines }) => [
    ...findExplanationFaults(explainLines(lines)),
    ...findElectionTableFaults(lines),
  ]);
  expect(faults).toEqual([]);
});

test.each(Object.entries(statementsIn))(
  "the referee accepts each kind of statement in %s for its own run, and rejects it for another",
  (file, statementsOf) => {
    const checked = new Set<string>();
    for (const run of runs) {
      for (const { kind, isTrueOf } of statementsOf(run)) {
        if (!checked.has(kind) && isTrueOf(run) && runs.some((other) => isTrueOf(other) === false)) checked.add(kind);
      }
    }
    const declared = readDeclaredKinds(file);
    expect(declared.length).toBeGreaterThan(5);
    expect(declared.filter((kind) => !checked.has(kind))).toEqual([]);
  },
);
