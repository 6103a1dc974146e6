import { Chalk } from "chalk";
import { describe, expect, test } from "vitest";
import type { Language } from "../../../src/core/messages/languages.ts";
import { tableMessagesOf } from "../../../src/core/messages/translations.ts";
import { blocksToText } from "../../../src/core/render/terminal-text.ts";
import type { ServerState } from "../../../src/core/trace/format/events.ts";
import type { OwnEvent, ProtocolTrace } from "../../../src/core/trace/format/protocol-events.ts";
import { renderProtocolElectionTable } from "../../../src/other-systems/election-table.ts";
import type { ElectionTableExtension } from "../../../src/other-systems/step-rows.ts";

type Event = OwnEvent & Record<string, unknown>;

const step = (t: number, action: object): Event => ({ type: "step", t, index: 0, action });
const state = (t: number, sid: number, to: ServerState, reason = "any"): Event => {
  return { type: "state", t, sid, from: "FOLLOWING", to, reason };
};

/** Builds a trace of three servers from handwritten events. */
function buildTrace(leader: number | null, events: readonly Event[], end: number): ProtocolTrace {
  const servers = [1, 2, 3].map((sid) => {
    return { sid, zxid: 0n, epoch: 0, electionEpoch: 0, role: "participant" } as const;
  });
  const result = { type: "result", leader: null, t: end, eligible: [], messages: 0, servers: [] } as const;
  return {
    header: { type: "trace", version: 1, source: "simulation", protocol: "any", cluster: { servers, leader } },
    events: events as unknown as ProtocolTrace["events"],
    result,
  };
}

const minimalExtension: ElectionTableExtension<OwnEvent> = {
  leaderTitle: "leader",
  above: ["The rule."],
  below: () => [],
};

function renderLines(
  trace: ProtocolTrace,
  { language = "en", full = false, step: only }: { language?: Language; full?: boolean; step?: number } = {},
  extension = minimalExtension,
): string[] {
  const blocks = renderProtocolElectionTable(trace, { language, full, step: only }, extension);
  const style = { messages: tableMessagesOf(language), width: 80, ascii: false, chalk: new Chalk({ level: 0 }) };
  return blocksToText(blocks, style).trimEnd().split("\n");
}

const pausedLeaderTrace = buildTrace(
  1,
  [step(0, { pause: [1] }), state(500, 2, "LEADING"), step(600, { resume: [1] }), state(640, 1, "FOLLOWING")],
  700,
);

test("the election table shows the leader, paused servers and two simultaneous leaders", () => {
  expect(renderLines(pausedLeaderTrace)).toEqual([
    "S2 becomes the leader.",
    "The rule.",
    "",
    "                  S1       S2       S3",
    " at first         LEADS    follows  follows",
    " S1 pauses        paused   follows  follows",
    "   S2 is elected  paused   LEADS    follows",
    " S1 continues     LEADS    LEADS    follows",
    "   S1 steps down  follows  LEADS    follows",
    "",
    "S1 and S2 were leaders at the same time for 40 ms.",
    'No leader for 500 ms after "S1 pauses".',
  ]);
});

test("the election table of a single step starts with the servers' states before that step", () => {
  expect(renderLines(pausedLeaderTrace, { step: 2 }).slice(3, 7)).toEqual([
    "                  S1       S2     S3",
    " before           paused   LEADS  follows",
    " S1 continues     LEADS    LEADS  follows",
    "   S1 steps down  follows  LEADS  follows",
  ]);
});

test("the election table is rendered in simplified and traditional Chinese", () => {
  expect(renderLines(pausedLeaderTrace, { language: "zh-CN" })).toContain("同时有 2 个 leader：S1、S2，持续 40 ms。");
  expect(renderLines(pausedLeaderTrace, { language: "zh-TW" })).toContain("同時有 2 個 leader：S1、S2，持續 40 ms。");
});

test("the election table distinguishes servers that are off, down, stopped, cut off or waiting", () => {
  const trace = buildTrace(
    null,
    [
      step(0, { start: [1, 2] }),
      { ...state(0, 1, "LOOKING"), from: "DOWN" },
      { ...state(0, 2, "LOOKING"), from: "DOWN" },
      step(5, { partition: [[1], [2, 3]] }),
      step(9, { fail: [2] }),
      state(9, 2, "DOWN", "crash"),
      step(12, { wait: 1 }),
      state(13, 1, "DOWN", "shutdown"),
    ],
    20,
  );
  expect(renderLines(trace).slice(3, 8)).toEqual([
    "                   S1       S2     S3",
    " S1 and S2 start   waits    waits  off",
    " split S1 | S2 S3  cut off  waits  off",
    " S2 fails          cut off  down   off",
    " 1 ms pass         stopped  down   off",
  ]);
});

describe("the election table of a long run", () => {
  const changes = Array.from({ length: 12 }, (_, at) => {
    const [old, next] = [(at % 3) + 1, ((at + 1) % 3) + 1];
    return [
      step(at * 1000, { wait: 1000 }),
      state(at * 1000 + 300, old, "FOLLOWING"),
      state(at * 1000 + 500, next, "LEADING"),
    ];
  }).flat();
  const trace = buildTrace(1, changes, 12_000);
  const rowsOf = (lines: readonly string[]) => lines.slice(lines.indexOf("") + 2, lines.lastIndexOf(""));

  test("shows each step before the last election in one row", () => {
    const rows = rowsOf(renderLines(trace));
    expect(rows).toHaveLength(15);
    expect(rows[1]).toMatch(/^ 1000 ms pass: S2 wins +follows +LEADS/);
    expect(rows.at(-1)).toMatch(/^ {3}S1 is elected +LEADS +follows +follows$/);
  });

  test("shows every step with --full", () => {
    expect(rowsOf(renderLines(trace, { full: true }))).toHaveLength(1 + 12 * 3);
  });
});

test("a protocol can add its own rows, cell text, column and footer to the election table", () => {
  const part: ElectionTableExtension<OwnEvent> = {
    ...minimalExtension,
    leaderTitle: "master",
    votesHeading: "votes",
    extraColumn: { head: "service", cell: (index) => ({ text: index < 2 ? "waits" : "knows S2" }) },
    cell: (_, { state: its }) => (its === "LEADING" ? { text: "MASTER", tone: "leads" } : undefined),
    rows: ({ number, from }) => {
      const row = { index: from + 1, label: "attempt 1", cells: new Map([[2, { text: "asks" }]]) };
      return number === 1 ? [{ ...row, count: "2 of 3", hasQuorum: true }] : [];
    },
    below: (segments) => [{ kind: "line", text: `Because of ${segments.length} steps.` }],
  };
  expect(renderLines(pausedLeaderTrace, { step: 1 }, part)).toEqual([
    "S1 pauses: S2 becomes the master.",
    "The rule.",
    "",
    "                  S1      S2       S3       service   votes",
    " at first         MASTER  follows  follows  waits",
    " S1 pauses        paused  follows  follows  waits",
    "   attempt 1      paused  asks     follows  waits     2 of 3",
    "   S2 is elected  paused  MASTER   follows  knows S2",
    "",
    "Because of 1 steps.",
    "No master for 500 ms.",
  ]);
});
