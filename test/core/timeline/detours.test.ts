import { describe, expect, test } from "vitest";
import { findLastShownLine, withoutDetours, wrongTurnBefore } from "../../../src/core/timeline/detours.ts";
import { TraceView } from "../../../src/core/trace/trace-view.ts";
import {
  crashes,
  decides,
  enters,
  follows,
  looks,
  type Setting,
  type Story,
  serves,
  settled,
  state,
  step,
  tell,
  votes,
  wins,
} from "../trace/story.ts";
import { counts } from "./helpers.ts";

const led = { servers: 5, leader: 5 };
/** Line 2. */
const begin = step({ wait: 1 });
const done = settled(5);

function listHiddenLines(setting: Setting, story: Story): number[] {
  const whole = tell({ ...led, ...setting }, story);
  const shown = withoutDetours(whole);
  const kept = shown.trace.events.map((_, index) => shown.lineOf(index));
  return whole.trace.events.map((_, index) => whole.lineOf(index)).filter((line) => !kept.includes(line));
}

const checkedFrom = (number: number) => ({ header: { check: { property: "", step: number, line: 1 } } });

describe("old votes on the way to a sitting leader", () => {
  /** Lines 3 to 5. */
  const adopts = [looks(1), votes(1, 1), votes(1, 4)];
  const joins = follows(1, 5);

  test.each<[string, Setting, Story, number[]]>([
    ["the leader keeps its quorum", {}, [begin, adopts, joins], [5]],
    ["the server looked before the step", {}, [looks(1), votes(1, 4), begin, votes(1, 3), joins], [5]],
    [
      "it has looked since the trace began",
      { servers: [{ state: "LOOKING" }, {}, {}, {}, {}] },
      [begin, votes(1, 4), joins],
      [3],
    ],
    ["another server votes too", {}, [begin, adopts, looks(2), votes(2, 4), joins], [5]],
    ["the leader does not serve yet", {}, [begin, looks(5), wins(5), adopts, joins], []],
    ["the leader began to serve meanwhile", {}, [begin, looks(5), wins(5), adopts, serves(5), joins], []],
    ["the leader has no quorum", {}, [begin, crashes(2, 3), adopts, joins], []],
    ["the leader loses its quorum meanwhile", {}, [begin, adopts, crashes(2, 3), joins], []],
    ["the leader loses it afterwards", {}, [begin, adopts, decides(1, 5), crashes(2, 3)], [5]],
    ["the leader had lost it earlier", {}, [begin, looks(2, 3, 4), follows(2, 5), follows(3, 5), adopts, joins], [12]],
    [
      "the leader is cut off from its followers",
      {},
      [
        step({
          partition: [
            [1, 4, 5],
            [2, 3],
          ],
        }),
        adopts,
        joins,
      ],
      [],
    ],
    ["check chose the delays of this step", checkedFrom(1), [begin, adopts, joins], []],
    ["check chose those of the next step", checkedFrom(2), [begin, adopts, joins, begin], [5]],
  ])("the hidden lines, if %s", (_, setting, story, lines) => {
    expect(listHiddenLines(setting, story)).toEqual(lines);
  });

  test("a quorum of old votes is shown as a join", () => {
    const [decision] = withoutDetours(tell(led, begin, adopts, joins, done)).ofType("decide");
    expect(decision).toMatchObject({ line: 6, event: { via: "joined" } });
    expect(decision && wrongTurnBefore(decision.event)).toBeUndefined();
  });

  test("a trace without detours is returned as it is", () => {
    const view = tell(led, begin, looks(1), votes(1, 1), decides(1, 5, { via: "joined" }));
    expect(withoutDetours(view)).toBe(view);
  });
});

describe("a wrong turn on the way to a sitting leader", () => {
  const givesUp = state(1, "LOOKING", "leader-unreachable");
  /** Lines 3 to 6. */
  const tries = [looks(1), votes(1, 1), follows(1, 4)];
  const joins = [votes(1, 1), follows(1, 5)];
  const leadsBriefly = (sid: number) => [state(sid, "LEADING", "elected"), state(sid, "FOLLOWING", "joined")];

  test.each<[string, Story, number[]]>([
    ["the server that it tried never led", [begin, tries, givesUp, joins, done], [5, 6, 7, 8]],
    ["another server decides meanwhile", [begin, tries, decides(2, 3), givesUp, joins, done], [5, 6, 8, 9]],
    ["it looked before the step", [looks(1), begin, votes(1, 1), follows(1, 4), givesUp, joins, done], [4, 5, 6, 7, 8]],
    ["that server led only earlier", [begin, leadsBriefly(4), tries, givesUp, joins, done], [7, 8, 9, 10]],
    ["that server led only later", [begin, tries, givesUp, joins, leadsBriefly(4), done], [5, 6, 7, 8]],
    [
      "that server led until this step paused it",
      [state(4, "LEADING", "elected"), looks(1), step({ pause: [4] }), follows(1, 4), givesUp, joins, done],
      [5, 6, 7, 8],
    ],
    ["another server led meanwhile", [begin, tries, leadsBriefly(3), givesUp, joins, done], [5, 6, 9, 10]],
    ["that server led meanwhile", [begin, tries, leadsBriefly(4), givesUp, joins, done], []],
    ["it left that server for another reason", [begin, tries, looks(1), joins, done], []],
    ["it tried to lead", [begin, looks(1), state(1, "LEADING", "elected"), givesUp, joins, done], []],
    ["the leader had no quorum at first", [begin, looks(2, 3), tries, follows(2, 5), givesUp, joins, done], []],
    ["the step does not settle", [begin, tries, givesUp, joins], []],
    ["the step repeats forever", [begin, tries, givesUp, joins, settled(5, { repeats: 9 })], []],
  ])("the hidden lines, if %s", (_, story, lines) => {
    expect(listHiddenLines({}, story)).toEqual(lines);
  });

  test("the join says whom the server tried, and how long it took", () => {
    const view = tell(
      led,
      begin,
      looks(1),
      votes(2, 2),
      votes(1, 1),
      follows(1, 4),
      decides(2, 3),
      givesUp,
      joins,
      done,
    );
    const shown = withoutDetours(view);
    expect(shown.ofType("decide").map(({ event }) => wrongTurnBefore(event))).toEqual([
      undefined,
      { sid: 1, tried: [4], ms: 80 },
    ]);
    expect(shown.ofType("vote").map(({ line }) => line)).toEqual([4, 5]);
  });
});

describe("an observer that tries its dead leader", () => {
  const observed = { servers: [{ role: "observer" }, {}, {}, {}, {}] } as const;
  /** Lines 3 to 8. */
  const tries = (role: "OBSERVING" | "FOLLOWING") => [
    crashes(5),
    looks(1),
    decides(1, 5),
    state(1, role, "joined"),
    enters(1, "discovery", 5),
    votes(1, null),
  ];
  const givesUp = state(1, "LOOKING", "leader-unreachable");

  test.each<[string, Story, number[]]>([
    ["it gives up", [begin, tries("OBSERVING"), givesUp], [5, 6, 7, 9]],
    [
      "another server decides meanwhile",
      [begin, tries("OBSERVING"), decides(2, 4), givesUp, settled(null)],
      [5, 6, 7, 10],
    ],
    ["it is a follower", [begin, tries("FOLLOWING"), givesUp], []],
    ["it leaves for another reason", [begin, tries("OBSERVING"), looks(1)], []],
    ["it decided in an earlier step", [begin, tries("OBSERVING"), begin, givesUp], []],
    ["the step repeats forever", [begin, tries("OBSERVING"), givesUp, settled(null, { repeats: 9 })], []],
  ])("the hidden lines, if %s", (_, story, lines) => {
    expect(listHiddenLines(observed, story)).toEqual(lines);
  });
});

test.each([
  [[2, 3, 4], 4],
  [[3, 4, 5], 5],
  [[2, 3, 5], 3],
  [[2, 4, 6], 2],
])("with a vote and two counts on the lines %j, a picture shows the trace up to line %i", (lines, last) => {
  const { trace } = tell({}, votes(1, 1), counts(1), counts(1));
  expect(findLastShownLine(new TraceView(trace, lines), 3)).toBe(last);
});

test("a picture after nothing but omitted events and a count shows only the header", () => {
  expect(findLastShownLine(new TraceView(tell({}, counts(1)).trace, [3]), 1)).toBe(1);
});
