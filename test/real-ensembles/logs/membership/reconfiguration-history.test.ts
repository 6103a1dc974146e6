import { describe, expect, test } from "vitest";
import {
  buildMemberHistory,
  type Membership,
} from "../../../../src/real-ensembles/logs/membership/reconfiguration-history.ts";
import type { Entry, LogRecord } from "../../../../src/real-ensembles/logs/records.ts";
import { sortByTime } from "../../../../src/real-ensembles/logs/server-states/timed-record.ts";

type TimedEntry = readonly [ms: number, sid: number, entry: Entry];

const record = ([ms, sid, entry]: TimedEntry): LogRecord => ({
  ...{ file: `${sid}.log`, line: ms, stream: sid, sid, at: String(ms), ms, entry },
});
const historyOf = (entries: readonly TimedEntry[], last?: Membership) =>
  buildMemberHistory(
    entries.map((one) => ({ record: record(one), ms: one[0] })),
    last,
  );

const voter = (sid: number): Entry => ({ kind: "learner", sid, role: "participant" });
const unlisted = (sid: number): Entry => ({ kind: "learner", sid, role: null, unlisted: 1n });
const reconfigured: Entry = { kind: "reconfigured" };

/** Log entries of S1, which leads S2 and S3. They cover the time from the start of its process. */
const leaderEntries: readonly TimedEntry[] = [
  [0, 1, { kind: "start" }],
  [10, 1, { kind: "state", state: "LEADING" }],
  [20, 1, voter(2)],
  [30, 1, voter(3)],
  [9_000, 1, { kind: "loaded", zxid: 0n }],
];

/** Returns the log entries for S4 following S1 at `ms`, although S1's member list does not contain S4. */
const joinEntries = (ms: number): readonly TimedEntry[] => [
  [ms, 4, { kind: "state", state: "FOLLOWING" }],
  [ms, 1, unlisted(4)],
];

describe("the members of a reconfigured ensemble", () => {
  test("a server that followed without a vote becomes a voter at the next change", () => {
    const history = historyOf([...leaderEntries, ...joinEntries(10_000), [20_000, 1, reconfigured]]);
    expect(history?.first.voters).toEqual([1, 2, 3]);
    expect(history?.changes).toMatchObject([{ voters: [1, 2, 3, 4], record: { line: 20_000 } }]);
  });

  test("a server that is added while it is down counts as a voter once an election calls it", () => {
    const call: Entry = { kind: "unreachable", to: 4, address: "zk4:3888" };
    const added: readonly TimedEntry[] = [...leaderEntries, [19_900, 1, call], [20_000, 1, reconfigured]];
    expect(historyOf(added)?.changes).toMatchObject([{ voters: [1, 2, 3], isGuess: true }]);
    const looks: TimedEntry = [30_000, 1, { kind: "state", state: "LOOKING" }];
    expect(historyOf([...added, looks, [30_100, 1, call]])?.changes).toMatchObject([{ voters: [1, 2, 3, 4] }]);
  });

  test("a removed server stays removed when others are added", () => {
    const removed: readonly TimedEntry[] = [...leaderEntries, [20_000, 1, reconfigured], [21_000, 1, unlisted(3)]];
    const more: readonly TimedEntry[] = [...removed, ...joinEntries(25_000), [30_000, 1, reconfigured]];
    expect(historyOf(more)?.changes.map(({ voters }) => voters)).toEqual([
      [1, 2],
      [1, 2, 4],
    ]);
    const back: readonly TimedEntry[] = [...more, [31_000, 1, voter(3)]];
    expect(historyOf(back)?.changes.at(-1)?.voters).toEqual([1, 2, 3, 4]);
  });

  test("a configuration determines the final members", () => {
    const history = historyOf([...leaderEntries, [20_000, 1, reconfigured]], { voters: [1], observers: [2] });
    expect(history?.changes).toMatchObject([{ voters: [1], observers: [2] }]);
  });

  test("several lines about one change count as one change", () => {
    const changes = [20_000, 20_100, 21_500].map((ms): TimedEntry => [ms, 1, reconfigured]);
    const history = historyOf([...leaderEntries, ...changes, [22_000, 1, unlisted(3)]]);
    expect(history?.changes).toMatchObject([{ voters: [1, 2], record: { line: 20_000 } }]);
  });

  test("a reconfiguration without a visible effect leaves the members open, until each shows that it votes", () => {
    const entries: readonly TimedEntry[] = [...leaderEntries, [20_000, 1, reconfigured], [21_000, 1, voter(2)]];
    expect(historyOf(entries)?.changes).toMatchObject([{ voters: [1, 2, 3], isGuess: true }]);
    expect(historyOf([...entries, [22_000, 1, voter(3)]])).toBeUndefined();
  });

  test("there is no history if the logs show no change", () => {
    // A new ensemble assigns a version to its first configuration before it serves. That is not a reconfiguration.
    const joining: Entry = { kind: "phase", state: "LEADING", phase: "synchronization", mode: null };
    expect(
      historyOf([...leaderEntries, [9_500, 1, joining], [20_000, 1, reconfigured]], { voters: [1], observers: [] }),
    ).toBe(undefined);
  });
});

test("a clock that is set back does not reorder lines", () => {
  const said: readonly TimedEntry[] = [
    [10_000, 1, reconfigured],
    [2_000, 1, voter(2)],
    [11_000, 2, reconfigured],
  ];
  const lines = sortByTime(said.map(record), (sid) => (sid === 2 ? 3_000 : 0));
  expect(lines.map(({ record: { line }, ms }) => [line, ms])).toEqual([
    [11_000, 8_000],
    [10_000, 10_000],
    [2_000, 10_000],
  ]);
});
