import { describe, expect, test } from "vitest";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { Header, ServerState } from "../../../src/core/trace/format/events.ts";
import type { AnyEvent, RoleEvent } from "../../../src/core/trace/format/protocol-events.ts";
import type { Span } from "../../../src/core/trace/leaderships.ts";
import { TraceView, viewOf, type WholeTrace } from "../../../src/core/trace/trace-view.ts";
import { simulateProtocol } from "../../../src/library/simulate.ts";
import { sampleEach } from "../../support/tiers.ts";
import { read } from "../scenario/helpers.ts";
import { inLogs, members, type Setting, tell } from "./story.ts";

/** Builds a trace of five servers from handwritten events. */
function buildTrace(leader: number | null, events: readonly AnyEvent[], end?: number): WholeTrace {
  const servers = [1, 2, 3, 4, 5].map((sid) => {
    return { sid, zxid: 0n, epoch: 0, electionEpoch: 0, role: "participant" } as const;
  });
  const header: Header = {
    ...{ type: "trace", version: 1, source: "simulation", protocol: "any" },
    cluster: { servers, leader },
  };
  return { header, events, result: end === undefined ? undefined : { type: "result", leader: null, t: end } };
}

const step = (t: number, action: object): AnyEvent => ({ type: "step", t, index: 0, action }) as AnyEvent;
const state = (t: number, sid: number, to: ServerState, more: Partial<RoleEvent> = {}): AnyEvent =>
  ({ type: "state", t, sid, from: "FOLLOWING", to, reason: "elected", ...more }) as AnyEvent;
const settled = (t: number): AnyEvent => ({ type: "settled", t, leader: null }) as AnyEvent;

/**
 * Returns the first and last trace line of a period. Null means that it began before the first event, or lasts to the
 * end.
 */
const linesOf = ({ began, ended }: Span) => [began?.line ?? null, ended?.line ?? null];

describe("steps", () => {
  const events = [
    step(0, { fail: [5] }),
    state(3, 5, "DOWN"),
    settled(40),
    step(40, { wait: 9 }),
    state(45, 1, "LOOKING"),
  ];

  test("each step has its events, lines, times and settled event", () => {
    const [first, second] = new TraceView(buildTrace(1, events, 49)).steps;
    expect(first).toMatchObject({ number: 1, from: 0, to: 3, start: 0, end: 40, settled: { line: 4 } });
    expect(first?.step?.action).toEqual({ fail: [5] });
    expect(first?.events).toEqual(events.slice(0, 3));
    expect([first?.lineOf(0), first?.lineOf(2), second?.lineOf(0), second?.lineOf(1)]).toEqual([2, 4, 5, 6]);
    expect(second).toMatchObject({ number: 2, from: 3, to: 5, start: 40, end: 49, settled: undefined });
  });

  test("a truncated trace ends with its last event", () => {
    expect(new TraceView(buildTrace(1, events)).steps.at(-1)).toMatchObject({ end: 45, settled: undefined });
  });

  test("events before the first step, or in a trace without steps, form their own segment", () => {
    const { segments, steps } = new TraceView(buildTrace(1, [state(0, 5, "DOWN"), ...events]));
    expect(segments.map(({ number, from, to }) => [number, from, to])).toEqual([
      [0, 0, 1],
      [1, 1, 4],
      [2, 4, 6],
    ]);
    expect(steps).toEqual(segments.slice(1));
    expect(segments[0]?.step).toBeUndefined();
    expect(new TraceView(buildTrace(1, [])).segments).toEqual([]);
  });
});

test("ofType returns the events of one type in the whole trace or in a range", () => {
  const events = [
    step(0, { wait: 1 }),
    state(1, 1, "LOOKING"),
    settled(2),
    step(2, { wait: 1 }),
    state(3, 2, "LOOKING"),
  ];
  const view = new TraceView(buildTrace(null, events));
  expect(view.ofType("state").map(({ index, line }) => [index, line])).toEqual([
    [1, 3],
    [4, 6],
  ]);
  const [, second] = view.steps;
  expect(view.ofType("state", second).map(({ event }) => event)).toEqual([events[4]]);
  expect(view.ofType("state", { from: 2, to: 4 })).toEqual([]);
  expect(view.ofType("message")).toEqual([]);
});

describe("leaderships", () => {
  test("leaderships have their start, end and term, including one from before the first event", () => {
    const events = [step(0, { fail: [1] }), state(0, 1, "DOWN"), state(90, 3, "LEADING", { term: 7 })];
    const view = new TraceView(buildTrace(1, events, 100));
    expect(view.leaderships.map((one) => [one.sid, one.term, ...linesOf(one)])).toEqual([
      [1, undefined, null, 3],
      [3, 7, 4, null],
    ]);
    expect(view.vacancies.map(linesOf)).toEqual([[3, 4]]);
    expect(view.overlaps).toEqual([]);
    expect([0, 1, 2, 3].map((index) => view.leadersAt(index).map(({ sid }) => sid))).toEqual([[1], [1], [], [3]]);
  });

  test("a paused server does not lead, and leads again after resuming until it learns of its successor", () => {
    const events = [
      step(0, { pause: [1] }),
      state(50, 2, "LEADING"),
      step(100, { resume: [1] }),
      state(130, 1, "FOLLOWING"),
    ];
    const view = new TraceView(buildTrace(1, events, 200));
    expect(view.leaderships.map((one) => [one.sid, ...linesOf(one)])).toEqual([
      [1, null, 2],
      [2, 3, null],
      [1, 4, 5],
    ]);
    expect(view.vacancies.map(linesOf)).toEqual([[2, 3]]);
    expect(view.overlaps.map((one) => [one.leaderships.map(({ sid }) => sid), ...linesOf(one)])).toEqual([
      [[2, 1], 4, 5],
    ]);
  });

  test("a leader keeps its term after a pause, whatever fields a later version adds to the step", () => {
    const resume = { ...step(9, { resume: [1] }), sid: 1, to: "LEADING", term: 8 };
    const events = [state(0, 1, "LEADING", { term: 7 }), step(5, { pause: [1] }), resume];
    expect(new TraceView(buildTrace(null, events)).leaderships.map(({ term }) => term)).toEqual([7, 7]);
  });

  test("a leader that crashes while paused does not lead after it restarts", () => {
    const events = [step(0, { pause: [1] }), state(5, 1, "DOWN"), state(9, 1, "LOOKING"), step(10, { resume: [1] })];
    expect(new TraceView(buildTrace(1, events, 20)).leaderships.map(linesOf)).toEqual([[null, 2]]);
  });

  test("with three leaders at once, each set of leaders is a separate overlap, and zero-length ones are omitted", () => {
    const events = [
      state(10, 2, "LEADING"),
      state(20, 3, "LEADING"),
      state(30, 1, "FOLLOWING"),
      state(30, 2, "FOLLOWING"),
      state(40, 4, "LEADING"),
      state(40, 3, "FOLLOWING"),
      state(50, 4, "FOLLOWING"),
      state(50, 5, "LEADING"),
    ];
    const view = new TraceView(buildTrace(1, events, 60));
    expect(view.overlaps.map(({ leaderships }) => leaderships.map(({ sid }) => sid))).toEqual([
      [1, 2],
      [1, 2, 3],
    ]);
    expect(view.vacancies).toEqual([]);
  });

  test("a leadership has only a term that was stated when it began, and a leader that crashes at 0 ms overlaps nobody", () => {
    const events = [state(0, 2, "LOOKING", { term: 4 }), state(0, 2, "LEADING"), state(0, 1, "DOWN")];
    const { leaderships, overlaps } = new TraceView(buildTrace(1, events, 9));
    expect([leaderships.map(({ term }) => term), overlaps]).toEqual([[undefined, undefined], []]);
  });

  test("there is no vacancy before any server has started", () => {
    const events = [step(0, { wait: 10 }), step(10, { start: [1] }), state(10, 1, "LOOKING", { from: "DOWN" })];
    expect(new TraceView(buildTrace(null, events, 99)).vacancies.map(linesOf)).toEqual([[3, null]]);
  });
});

describe("server status", () => {
  const events = [
    step(0, { start: [5] }),
    state(0, 5, "LOOKING", { from: "DOWN", reason: "start" }),
    step(10, { pause: [2] }),
    step(20, {
      partition: [
        [1, 2],
        [3, 4, 5],
      ],
    }),
    step(30, { resume: [2] }),
    step(40, { heal: true }),
    step(50, { fail: [3] }),
    state(50, 3, "DOWN", { reason: "crash" }),
    state(60, 4, "DOWN", { reason: "shut-down" }),
    state(70, 4, "LOOKING", { from: "DOWN", reason: "restart", term: 3 }),
  ];
  const { servers } = new TraceView(buildTrace(1, events, 99));
  const presences = (index: number) => [...servers.at(index).values()].map(({ presence }) => presence);

  test("a server's presence is off, up, paused, failed or stopped", () => {
    expect(presences(0)).toEqual(["up", "up", "up", "up", "off"]);
    expect(presences(2)).toEqual(["up", "up", "up", "up", "up"]);
    expect(presences(3)).toEqual(["up", "paused", "up", "up", "up"]);
    expect(presences(5)).toEqual(["up", "up", "up", "up", "up"]);
    expect(presences(9)).toEqual(["up", "up", "failed", "stopped", "up"]);
    expect(presences(10)).toEqual(["up", "up", "failed", "up", "up"]);
  });

  test("a server's status has its state, the reason and its term", () => {
    expect(servers.of(1, 0)).toMatchObject({ state: "LEADING" });
    expect(servers.of(2, 3)).toMatchObject({ state: "FOLLOWING", presence: "paused" });
    expect(servers.of(4, 10)).toMatchObject({ state: "LOOKING", reason: "restart", term: 3 });
    expect(servers.of(9, 10)).toBeUndefined();
  });

  test("a server that failed before the first step has crashed, and a term outlasts a crash", () => {
    const story = [step(0, { start: [1], failed: [2] }), state(1, 1, "LEADING", { term: 3 }), state(2, 1, "DOWN")];
    const ended = new TraceView(buildTrace(null, story)).servers;
    expect([ended.of(2, 3)?.presence, ended.of(3, 3)?.presence, ended.of(1, 3)?.term]).toEqual(["failed", "off", 3]);
  });

  test("a status has a term and a side only if the trace shows them, and a pause outlasts a change of state", () => {
    const story = [
      step(0, { pause: [2] }),
      step(0, { cut: [{ from: 2, to: 3 }] }),
      state(1, 2, "LOOKING"),
      state(1, 6, "LOOKING"),
    ];
    const ended = new TraceView(buildTrace(1, story)).servers;
    const looking = { state: "LOOKING", reason: "elected", isCutOff: false };
    expect([ended.of(2, 4), ended.of(6, 4)]).toStrictEqual([
      { ...looking, presence: "paused" },
      { ...looking, presence: "up" },
    ]);
  });

  test("a step that affects no server leaves their statuses as they are", () => {
    const waited = new TraceView(buildTrace(1, [step(0, { wait: 1 })])).servers;
    expect(waited.of(1, 1)).toBe(waited.of(1, 0));
  });

  test("only a server's first change of state shows that it was down at first", () => {
    const story = [state(0, 2, "DOWN"), state(1, 2, "LOOKING", { from: "DOWN" })];
    expect(new TraceView(buildTrace(1, story)).servers.of(2, 0)?.state).toBe("FOLLOWING");
  });

  test("a server that only a later event names is not listed before it", () => {
    const added = new TraceView(buildTrace(1, [step(0, { wait: 1 }), state(1, 6, "LOOKING")])).servers;
    expect([1, 2].map((index) => added.at(index).has(6))).toEqual([false, true]);
  });

  test.each<[Setting, number[]]>([
    [{ ...inLogs, leader: 3 }, [2]],
    [inLogs, []],
    [{ leader: 3 }, []],
  ])("of two initial leaders with %j, these are out of date: %j", (setting, outdated) => {
    const first = tell({ ...setting, servers: [{}, { state: "LEADING" }, { state: "LEADING" }] }).servers;
    expect([1, 2, 3].filter((sid) => first.of(sid, 0)?.silence)).toEqual(outdated);
  });

  test("cut links can keep a server from a quorum without a partition", () => {
    const cut = new TraceView(buildTrace(1, [step(0, { cut: [{ from: 2 }] })])).servers;
    expect([...cut.at(1).values()].map(({ isCutOff }) => isCutOff)).toEqual([false, true, false, false, false]);
  });

  test("cut links can keep a server from a quorum on the larger side of a partition", () => {
    const steps = [step(0, { partition: [[1, 2, 3, 4], [5]] }), step(1, { cut: [{ from: 2 }] })];
    const cut = new TraceView(buildTrace(1, steps)).servers;
    expect([...cut.at(2).values()].map(({ isCutOff }) => isCutOff)).toEqual([false, true, false, false, true]);
  });

  test("during a partition, the status lists the reachable servers and shows whether they are too few", () => {
    expect(servers.of(1, 3)).toMatchObject({ isCutOff: false });
    expect(servers.of(1, 4)).toMatchObject({ reaches: [1, 2], isCutOff: true });
    expect(servers.of(4, 5)).toMatchObject({ reaches: [3, 4, 5], isCutOff: false });
    expect(servers.of(1, 6)).toMatchObject({ isCutOff: false });
    expect(servers.of(1, 6)).not.toHaveProperty("reaches");
  });

  test("a server on no side of a partition reaches only itself, and a server on two sides reaches both", () => {
    const split = new TraceView(
      buildTrace(1, [
        step(0, {
          partition: [
            [1, 2],
            [2, 3],
          ],
        }),
      ]),
    ).servers;
    expect(split.of(4, 1)?.reaches).toEqual([4]);
    expect(split.of(5, 1)?.reaches).toEqual([5]);
    expect(split.of(2, 1)).toMatchObject({ reaches: [1, 2, 3], isCutOff: false });
  });
});

test("trackPerServer tracks per-server data from protocol-specific events", () => {
  const events = [state(0, 1, "LOOKING"), { type: "log", t: 1, sid: 1, end: 5 }, { type: "log", t: 2, sid: 2, end: 3 }];
  const ofNobody = [
    { type: "log", t: 3, end: 9 },
    { type: "log", t: 3, sid: 7, end: 9 },
  ];
  const ends = new TraceView(buildTrace(1, [...events, ...ofNobody])).trackPerServer(
    new Map([
      [1, { end: 0 }],
      [2, { end: 1 }],
    ]),
    (event) => ("end" in event ? { end: event.end as number } : undefined),
  );
  expect([0, 1, 2, 5].map((index) => [...ends.at(index).values()].map(({ end }) => end))).toEqual([
    [0, 1],
    [0, 1],
    [5, 1],
    [5, 3],
  ]);
  expect(ends.of(1, 1)).toBe(ends.of(1, 0));
});

test("a reconfiguration applies from the moment after its event", () => {
  const view = tell({}, members(1, 2), members(1));
  const countVoters = (index: number) =>
    view.clusterAt(index).servers.filter(({ role }) => role === "participant").length;
  expect([0, 1, 2].map(countVoters)).toEqual([3, 2, 1]);
});

test("with omitted events, the others keep their line numbers", () => {
  const view = new TraceView(buildTrace(1, [settled(1), settled(2)]), [4, 9]);
  expect([0, 1, 2].map((index) => view.lineBefore(index))).toEqual([1, 4, 9]);
  expect(view.occurrence(1).line).toBe(9);
  expect(() => view.occurrence(2)).toThrow("no event 2 of 2");
});

test("a view builds each lookup once", () => {
  const view = tell({ leader: 3 }, members(1, 2));
  const lookUp = () => [view.segments, view.ofType("members"), view.leaderships, view.servers, view.clusterAt(1)];
  const first = lookUp();
  for (const [at, again] of lookUp().entries()) expect(again).toBe(first[at]);
});

test("viewOf returns the same view for the same trace", () => {
  const trace = buildTrace(1, []);
  expect(viewOf(trace)).toBe(viewOf(trace));
  expect(viewOf(trace)).not.toBe(viewOf({ ...trace }));
});

describe("simulated traces", () => {
  const steps = "steps: [{ pause: [3] }, { resume: [3] }, { fail: [1] }, { restart: [1] }]";
  const text = `{ servers: 5, leader: 3, ${steps} }`;

  sampleEach(["zookeeper", "raft", "elasticsearch", "curator", "znode-race", "kafka-controller"])(
    "%s: every server's final status matches the result",
    async (protocol) => {
      const cluster = await read(text);
      const events: AnyEvent[] = [];
      const emit = (event: AnyEvent) => events.push(event);
      const result =
        protocol === "zookeeper" ? simulate(cluster, emit) : await simulateProtocol(protocol, cluster, emit);
      const { servers, steps } = new TraceView({ header: traceHeader(cluster), events, result });
      expect([...servers.at(events.length)].map(([sid, { state }]) => [sid, state])).toEqual(
        result.servers.map(({ sid, state }) => [sid, state]),
      );
      expect(steps.map(({ step, settled }) => [step?.index, settled !== undefined])).toEqual(
        [0, 1, 2, 3].map((index) => [index, true]),
      );
    },
  );
});
