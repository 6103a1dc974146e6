/** Runs the referee on the boards of random simulations and of real logs. FC_RUNS=17 tries over 5,000 simulations. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { en } from "../../../src/locales/en/board.ts";
import type { BoardCell } from "../../../src/render/board/board.ts";
import { symbolsFor } from "../../../src/render/style.ts";
import { defaultTiming } from "../../../src/scenario/model/defaults.ts";
import type { Header, ResultEvent, TraceEvent, TraceLine } from "../../../src/trace/format/events.ts";
import { TraceView } from "../../../src/trace/view/trace-view.ts";
import { buildChapters } from "../../../src/zookeeper/views/board/frames.ts";
import { renderElectionBoard } from "../../../src/zookeeper/views/board/index.ts";
import { findVoteChangeReasons } from "../../../src/zookeeper/views/board/reasons.ts";
import {
  findElectionStatements,
  findOutcomeStatement,
  findServiceStatements,
} from "../../../src/zookeeper/views/board/statements.ts";
import { run } from "../../cli/fake-io.ts";
import { property, runs } from "../../property-runs.ts";
import { linesOf } from "../explain/build-trace.ts";
import { configOf, type Logs, logsOf, recorded, traced } from "../replay/support/trace-logs.ts";
import { runOf } from "../simulation/arbitrary.ts";
import { type BoardClaims, findFalseBoardClaims, type RawTrace } from "./board-checks.ts";

/** Leaves out the notifications, which the board does not read, so that the referee's replays stay quick. */
function toTrace(lines: readonly TraceLine[]): RawTrace {
  const events = (lines.slice(1, -1) as TraceEvent[]).filter(({ type }) => type !== "send" && type !== "receive");
  return { header: lines[0] as Header, events, result: lines.at(-1) as ResultEvent };
}

function claimsOf(trace: RawTrace): BoardClaims {
  const view = new TraceView(trace);
  const blocks = renderElectionBoard(view, { words: en, signs: symbolsFor(false), title: undefined, full: true });
  const chapters = buildChapters(view);
  return {
    rows: blocks.flatMap((block) => (block.kind === "board" ? block.board.rows : [])),
    outcome: findOutcomeStatement(view, chapters),
    statements: [...findElectionStatements(view, chapters), ...findServiceStatements(view)],
    reasons: findVoteChangeReasons(chapters),
  };
}

function faultsIn(lines: readonly TraceLine[]): string[] {
  const trace = toTrace(lines);
  return findFalseBoardClaims(trace, claimsOf(trace));
}

/** Returns the logs without the first part of every second file. */
function cutStart(logs: Logs, parity: number, part: number): Logs {
  const cut = Object.entries(logs).map(([name, text], at) => {
    const lines = text.split("\n");
    return [name, at % 2 === parity ? lines.slice(Math.floor(lines.length * part)).join("\n") : text];
  });
  return Object.fromEntries(cut);
}

async function traceLogs(name: string, logs: Logs): Promise<readonly TraceLine[]> {
  const config = configOf(name);
  return (await traced(logs, config === undefined ? {} : { config })).lines;
}

test("the board of a random scenario is true", property, () => {
  fc.assert(
    fc.property(runOf(), ({ cluster }) => {
      expect(faultsIn(linesOf(cluster))).toEqual([]);
    }),
    { ...runs(150), seed: 1 },
  );
});

test("the board of a random scenario on a slow and lossy network is true", property, () => {
  const network = fc.record({ max: fc.constantFrom(20, 300, 600), loss: fc.constantFrom(0, 0.2), seed: fc.nat(9999) });
  fc.assert(
    fc.property(runOf({ maxSteps: 3 }), network, ({ cluster }, { max, ...others }) => {
      const lines = linesOf({ ...cluster, network: { ...cluster.network, ...others, latency: { min: 1, max } }, timing: defaultTiming });
      expect(faultsIn(lines)).toEqual([]);
    }),
    { ...runs(150), seed: 2 },
  );
});

test.each(recorded)("the board of the recording %s is true, also if some logs start late", async (name) => {
  const logs = logsOf(name);
  for (const variant of [logs, cutStart(logs, 0, 0.5), cutStart(logs, 1, 0.8)]) {
    const lines = await traceLogs(name, variant);
    if (lines.length > 0) expect(faultsIn(lines)).toEqual([]);
  }
});

describe("the referee finds a fault that is put into a true board", async () => {
  const simulate = async (flags: string) => {
    const { out } = await run(["simulate", ...flags.split(" "), "--json"]);
    const revive = (_: string, value: unknown) =>
      /^0x[\da-f]+$/.test(String(value)) && typeof value === "string" ? BigInt(value) : value;
    return toTrace(
      out
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line, revive)),
    );
  };
  const twoLeaders = await simulate("--servers 3 --latency 1-600 --seed 53");
  const twoChanges = await simulate(
    "--servers 5 --zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 3 --latency 1-20 --seed 2",
  );
  const lateLog = toTrace(await traceLogs("leader-crash", cutStart(logsOf("leader-crash"), 1, 0.8)));
  const replaceCells = (from: string, to: string) => (claims: BoardClaims) => {
    const replace = (cell: BoardCell) => (cell.text === from ? { ...cell, text: to } : cell);
    return { ...claims, rows: claims.rows.map((row) => ({ ...row, cells: row.cells.map(replace) })) };
  };
  const faults: [string, RawTrace, (claims: BoardClaims) => BoardClaims, RegExp][] = [
    [
      "a LEADING server shown as voting",
      twoLeaders,
      replaceCells("(LEADING)", "(3, 0)"),
      /S3 is LEADING, not \(3, 0\)/,
    ],
    ["an elected server shown as serving", twoLeaders, replaceCells("(LEADING)", "LEADING"), /not LEADING/],
    ["two leaders not reported", twoLeaders, (claims) => ({ ...claims, statements: [] }), /overlap of 2,3 is not/],
    [
      "a row that names the wrong leader",
      twoLeaders,
      (claims) => ({
        ...claims,
        rows: claims.rows.map((row) => ({ ...row, label: row.label.replace("S2 is", "S3 is") })),
      }),
      /"S3 is elected": that server is not LEADING/,
    ],
    [
      "vote changes in the wrong order",
      twoChanges,
      (claims) => ({ ...claims, reasons: claims.reasons.toReversed() }),
      /out of order/,
    ],
    ["a server whose log starts later shown as off", lateLog, replaceCells("unknown", "off"), /not off/],
    [
      "no leader although the logs show one",
      lateLog,
      (claims) => ({ ...claims, outcome: { kind: "none", events: [1] } }),
      /the headline says/,
    ],
  ];

  test.each(faults)("%s", (_, trace, corrupt, fault) => {
    const claims = claimsOf(trace);
    expect(findFalseBoardClaims(trace, claims)).toEqual([]);
    expect(findFalseBoardClaims(trace, corrupt(claims)).join("\n")).toMatch(fault);
  });
});
