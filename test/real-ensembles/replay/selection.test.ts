import { describe, expect, test } from "vitest";
import type { Header, TraceLine } from "../../../src/core/trace/format/events.ts";
import { ReplayCounters } from "../../../src/real-ensembles/replay/counters.ts";
import {
  AllElections,
  type ElectionFilter,
  LiveElections,
  SelectedElections,
} from "../../../src/real-ensembles/replay/select-elections.ts";
import { check, ofFive, openScript, S1, S2, S3, S4, type Script, second, trace } from "./support/script.ts";

const ignore = () => {};
const first = [1000, S3.winsWith(1)];
const again = [3000, S3.winsWith(1, second)];
const joinAt = (ms: number) => [ms, S2.joins(3, 1), S2.exits()];
const exit = [9000, S3.exits()];

/** Each part of a script has its own second. */
function secondsIn(lines: readonly TraceLine[]): number[] {
  return [...new Set(lines.flatMap((line) => ("at" in line ? [Math.floor(Number(line.at) / 1000)] : [])))];
}

function select(script: Script, filter: ElectionFilter = null, known = {}): TraceLine[] {
  const { ensemble, read } = openScript(script, known);
  const selected = new SelectedElections(filter, ignore);
  read(selected);
  return [...selected.lines(ensemble)];
}

test.each<[string, Script, number[]]>([
  ["the last election that chose a leader", [first, again], [3]],
  ["the joins and the crash after it", [first, joinAt(5000), exit], [1, 5, 9]],
  ["everything if there is no election", [S3.is("LEADING"), exit], [0, 9]],
  ["the first lines if they show who leads", [S3.is("LEADING"), joinAt(5000)], [0, 5]],
  ["the first lines if one of two leaders stays", [S3.is("LEADING"), S1.is("LEADING"), 5000, S1.looks()], [0, 5]],
  ["no lines about a leader that then steps down", [S3.is("LEADING"), 5000, S3.looks()], [5]],
])("by default, a trace shows %s", (_, script, seconds) => {
  expect(secondsIn(select(script))).toEqual(seconds);
});

test("of many joins, the oldest are dropped, so that 50 elections remain", () => {
  const seconds = Array.from({ length: 50 }, (_, index) => index + 2);
  expect(secondsIn(select([first, seconds.map((s) => joinAt(s * 1000))]))).toEqual([1, ...seconds.slice(1)]);
});

test.each([
  [1, 1],
  [2, 3],
])("election %i alone has nothing from before or after it", (wanted, itsSecond) => {
  const lines = select([first, again, exit], ({ number }) => number === wanted);
  expect(secondsIn(lines)).toEqual([itsSecond]);
  expect(lines.at(-1)).toMatchObject({ leader: 3, electionEpoch: wanted, notifications: 2, t: 3 });
});

test("the default trace of one election is the same as that of all elections", () => {
  const { header, result } = trace([first, exit]);
  const lines = select([first, exit]);
  expect([lines[0], lines.at(-1)]).toEqual([header, result]);
  expect(result.t).toBe(8000);
});

test.each<[string, Script, number[]]>([
  ["does nothing", first, [1, 2, 3]],
  ["votes", [first, S4.looks()], [1, 2, 3, 4]],
  ["was running before", [S4.is("FOLLOWING"), first], [1, 2, 3, 4]],
  ["is added", [first, S3.reconfigures([1, 2, 3, 4])], [1, 2, 3, 4]],
])("the servers of a trace if a server that is no member %s", (_, script, sids) => {
  const lines = select([S3.reconfigures([1, 2, 3]), script], null, ofFive);
  const servers = sids.map((sid) => ({ sid }));
  expect([lines[0], lines.at(-1)]).toMatchObject([{ cluster: { servers } }, { servers }]);
});

test("the header has each server's state and data from before the selected election", () => {
  const script = [S3.winsWith(1, { ...second, zxid: 7n }), joinAt(5000)];
  const { cluster } = select(script, ({ number }) => number === 2)[0] as Header;
  expect(cluster.leader).toBe(3);
  expect(cluster.servers[2]).toEqual({
    sid: 3,
    role: "participant",
    state: "LEADING",
    zxid: 7n,
    epoch: 1,
    electionEpoch: 2,
    inferred: [],
  });
});

test.each<[string, Script, number]>([
  ["the certain one of two leaders", [S1.is("LEADING"), S3.is("LEADING")], 3],
  ["a doubtful leader if there is no other", [S1.is("LEADING"), 2000, S3.is("LOOKING")], 1],
])("the header names %s", (_, before, leader) => {
  expect(select([before, 5000, S2.looks()], () => true)[0]).toMatchObject({ cluster: { leader } });
});

describe("with live logs", () => {
  test.each<[string, Script, number[], number, number]>([
    ["begins with the latest election", [first, again, "idle", joinAt(5000)], [3, 5], 3, 3],
    ["begins with the election before a join", [first, joinAt(2000), "idle", again], [1, 2, 3], 3, 3],
    ["writes no event twice", [first, "idle", again, "idle", exit], [1, 3, 9], 2, 2],
    [
      "begins after a line that is no election",
      [first, 2000, S1.leaves(), S3.hasQuorum([1, 3]), "idle", again],
      [1, 3],
      2,
      2,
    ],
    ["waits for a first election", ["idle", S3.is("LEADING"), "idle", first, again], [3], 1, 2],
    ["waits for the end of an election", [1000, S3.votes(), "idle", S3.is("LEADING"), again], [3], 1, 2],
  ])("the trace %s", (_, script, seconds, shown, elections) => {
    const { ensemble, read } = openScript(script);
    const lines: TraceLine[] = [];
    const live = new LiveElections(ensemble, (line) => lines.push(line), ignore);
    read(live);
    live.finish();
    expect([secondsIn(lines), live.shown, live.elections]).toEqual([seconds, shown, elections]);
    expect(lines.filter((line) => !("at" in line))).toMatchObject([
      { type: "trace", cluster: { servers: [{}, {}, { state: seconds[0] === 1 ? "DOWN" : "LEADING" }] } },
      { type: "result" },
    ]);
  });

  test("the header of all elections waits for the first votes, and has the states from the beginning", () => {
    const { header } = trace([S3.is("LEADING"), "idle", S3.winsWith(1, { zxid: 7n }), "idle", "idle"]);
    expect(header.cluster.servers[2]).toMatchObject({ state: "DOWN", zxid: 7n });
  });

  test.each<[string, Script, number[]]>([
    ["when the logs are idle", [first, "idle"], [1]],
    ["when the next election begins", [first, again], [1, 3]],
  ])("an election is written %s", (_, script, seconds) => {
    const { ensemble, read } = openScript(script);
    const lines: TraceLine[] = [];
    const all = new AllElections(ensemble, (line) => lines.push(line), ignore);
    let beforeLastEnd: number[] = [];
    read({
      begin: (before) => all.begin(before),
      event: (event, record) => all.event(event, record),
      pause: (summary) => all.pause(summary),
      divergence: ignore,
      end: (summary, after) => {
        beforeLastEnd = secondsIn(lines);
        all.end(summary, after);
      },
    });
    expect(beforeLastEnd).toEqual(seconds);
  });

  test.each<[string, Script, number[]]>([
    [
      "each selected election once",
      ["idle", first, again, "idle", joinAt(5000), "idle", joinAt(6000), exit],
      [1, 3, 4],
    ],
    ["nothing early if the logs never wait", [first, again], []],
  ])("the list prints %s", (_, script, numbers) => {
    const printed: number[] = [];
    check(
      script,
      {},
      new ReplayCounters(
        ({ number }) => number !== 2,
        ({ number }) => printed.push(number),
      ),
    );
    expect(printed).toEqual(numbers);
  });
});
