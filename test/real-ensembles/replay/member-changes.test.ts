import { describe, expect, test } from "vitest";
import {
  asFollower,
  check,
  election,
  ofFive,
  S1,
  S2,
  S3,
  S4,
  type Script,
  second,
  trace,
  voters,
} from "./support/script.ts";

const four = { members: voters(1, 2, 3, 4) };
const unlisted = S3.logs({ kind: "learner", sid: 4, role: null, unlisted: 1n });

test("each reconfiguration is an event, which names observers only if there are some", () => {
  const { events, header, result } = trace(
    [S3.winsWith(1), S3.reconfigures([1, 2, 3], [4]), S3.reconfigures([1, 3, 4], [], true)],
    four,
  );
  expect(events("members").map((event) => [event.voters, event.observers, event.inferred])).toEqual([
    [[1, 2, 3], [4], undefined],
    [[1, 3, 4], undefined, true],
  ]);
  expect(header.cluster.servers.map(({ member }) => member)).toEqual([undefined, undefined, undefined, false]);
  expect(result.servers.map(({ member }) => member)).toEqual([undefined, false, undefined, undefined]);
});

test.each<[string, Script, string]>([
  ["a voter", [S3.accepts(4, "participant"), S3.accepts(4, "participant")], "FOLLOWING?"],
  [
    "an observer, and then as a voter",
    [S3.accepts(4, "observer"), S3.accepts(4, "participant")],
    "OBSERVING? FOLLOWING?",
  ],
  ["an unlisted server", unlisted, "FOLLOWING?"],
  ["an observer, and then in an unknown role", [S3.accepts(4, "observer"), S3.accepts(4)], "OBSERVING?"],
  ["a voter, and has its own log", [S4.looks(), S3.accepts(4, "participant")], "LOOKING"],
])("the states of a new server that connects as %s", (_, script, states) => {
  expect(trace([S3.winsWith(1), script, S3.reconfigures([1, 2, 3, 4])], four).statesOf(4)).toBe(states);
});

test("an election in progress keeps its member list and its votes", () => {
  const script = [S3.votes(), S2.reconfigures([1, 2, 3, 4]), S3.hears(1, 3), S3.is("LEADING")];
  expect(check(script, four)).toMatchObject({ decisions: 1, divergences: [], unknown: 0 });
});

test("a follower takes a new member for a voter at once", () => {
  const vote = S1.hears(4, 4, asFollower);
  const received = trace([S1.elects(3), vote, S1.reconfigures([1, 2, 3, 4]), vote], four).events("receive");
  expect(received.slice(-2).map(({ by }) => by)).toEqual(["observer", "looking"]);
});

test("a reconfiguration sets the election epoch back", () => {
  const script = [S1.elects(3, second), S1.reconfigures([1, 2, 3]), S1.looks()];
  expect(trace(script).events("vote", 1).at(-1)?.electionEpoch).toBe(1);
});

test("a server that is no member yet adds only itself to the voters", () => {
  const script = [
    S4.votes(),
    S4.hears(5, 4),
    S4.hears(1, 4),
    S4.hears(2, 4),
    S4.is("LEADING"),
    S4.reconfigures([1, 2, 3, 4]),
  ];
  expect(trace(script, ofFive).events("decide", 4)).toMatchObject([{ supporters: [1, 2, 4] }]);
});

test("an observer does not vote, even beside a server that is no member", () => {
  expect(trace([S1.reconfigures([1, 2, 3], [4]), S4.looks()], ofFive).events("vote")).toMatchObject([
    { vote: { leader: null } },
  ]);
});

test.each([{ ownLists: new Map([[3, voters(1, 2, 3)]]) }, { listAt: () => voters(1, 2, 3) }])(
  "a server counts its quorum by its own list (%#)",
  (lists) => {
    expect(check(S3.winsWith(1), { ...ofFive, ...lists })).toMatchObject({ decisions: 1, divergences: [] });
  },
);

describe("in a handover from S3 to S2", () => {
  const before = [S1.elects(3), S2.elects(3), 5000];

  test.each<[string, Script]>([
    ["logs nothing", S2.is("LEADING")],
    ["changes first", [S1.leaves(), S1.is("FOLLOWING"), S2.is("LEADING")]],
    ["changes last", [S2.is("LEADING"), S1.leaves(), S1.is("FOLLOWING")]],
  ])("a follower that %s gets the new leader, and keeps its state", (_, script) => {
    const { result, statesOf, finalStates } = trace([before, script]);
    expect(result).toMatchObject({ leader: 2, servers: [{ leader: 2 }, { leader: 2 }, {}] });
    expect(statesOf(1)).toBe("LOOKING FOLLOWING");
    expect(finalStates).toEqual(["FOLLOWING", "LEADING", "FOLLOWING?"]);
  });

  test.each([S1.leaves(), S1.is("LOOKING")])(
    "a follower goes through the phases again after a $entry.kind line",
    (leaves) => {
      const discovers = S1.enters("FOLLOWING", "discovery");
      const phases = trace([before, discovers, leaves, discovers, S2.is("LEADING")]).events("phase", 1);
      expect(phases.map(({ detail }) => detail.leader)).toEqual([3, 2]);
    },
  );

  test("a follower without a log keeps running", () => {
    const script = [S2.joins(3, 1), S2.is("LEADING")];
    expect(trace(script).finalStates).toEqual(["FOLLOWING?", "LEADING", "FOLLOWING?"]);
  });

  test("an old leader with a log changes only when that log says so", () => {
    const script = [election(3, 2), 5000, S2.is("LEADING")];
    expect(trace(script).result.servers[2]).toMatchObject({ state: "LEADING", leader: 3 });
    expect(trace([script, S3.is("FOLLOWING")]).result.servers[2]).toMatchObject({ state: "FOLLOWING", leader: 2 });
  });

  test.each([{ script: S1.exits() }, { script: S1.looks() }])(
    "a server that has left keeps its last leader ($script.entry.kind)",
    ({ script }) => {
      expect(trace([before, script, S2.is("LEADING"), S1.exits()]).result.servers[0]?.leader).toBe(3);
    },
  );
});

test("a follower that becomes an observer keeps its leader, and that is no handover", () => {
  const script = [S1.elects(3), 5000, S1.leaves(), S1.is("OBSERVING")];
  expect(trace(script).result.servers).toMatchObject([{ state: "OBSERVING", leader: 3 }, {}, { state: "LEADING" }]);
  expect(check(script).all).toBe(1);
});
