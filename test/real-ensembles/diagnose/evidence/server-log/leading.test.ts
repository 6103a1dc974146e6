import { expect, test } from "vitest";
import {
  acknowledged,
  broadcast,
  bug,
  type Case,
  cannotOpen,
  closes,
  election,
  eof,
  follower,
  handlerFails,
  type Line,
  quorum,
  readTimeout,
  refused,
  repeat,
  slowFollower,
  summarize,
  vote,
} from "./lines.ts";

const noQuorum = "Shutdown called. For the reason Waiting for a quorum of followers, only synced with sids: [ [2] ]";
const lostQuorum = "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [2] ]";
const epochTimeout = "java.lang.InterruptedException: Timeout while waiting for epoch from quorum";
const handedOver =
  "Committing a reconfiguration (reconfigEnabled=true); this leader is not the designated leader anymore";
const from = (host: number, text: string) => ({ text, handler: `10.0.0.${host}:5000` });
const goodbye = (host: number, sid = "") => `******* GOODBYE ${sid}/10.0.0.${host}:5000 ********`;
const followersOf = (...lines: Line[]) => summarize(lines).roles.followers;

test("a term lasts from the quorum to the first line of another state", () => {
  const { terms } = summarize(
    quorum(),
    1,
    "LEADING",
    follower(3),
    2,
    "LOOKING",
    3,
    election(),
    "Have quorum of supporters, sids: [[2, 3]",
  ).roles;
  expect(terms).toMatchObject([
    { sids: [1, 2], epoch: 1, to: 2000 },
    { sids: [2, 3], to: undefined },
  ]);
});

test.each<Case<object>>([
  ["two lines in one role", ["LEADING", noQuorum, 5, noQuorum], { failed: 1 }],
  [
    "an epoch timeout, in both forms",
    ["LEADING", epochTimeout, "LEADING", `Unexpected exception\n${epochTimeout}`],
    { failed: 2 },
  ],
  ["the timeout of one follower's thread", ["LEADING", handlerFails(epochTimeout)], {}],
  ["one failure, then a quorum", ["LEADING", noQuorum, "LEADING", quorum()], {}],
  ["two failures, then a quorum", [repeat(["LEADING", noQuorum], 0, 9), "LEADING", quorum()], { failed: 2 }],
  ["failures without state lines", repeat(noQuorum, 0, 0.5, 1), { failed: 2 }],
  ["losses without state lines", repeat(lostQuorum, 0, 0.5, 1), { lost: 2 }],
  ["another error", ["LEADING", `Unexpected exception\n${bug}`], {}],
  ["a planned change of leader", ["LEADING", handedOver, lostQuorum], {}],
])("each step-down for lack of followers counts once: %s", (_, lines, expected) => {
  const { neverSynchronised, quorumLost } = summarize(lines).roles.asLeader;
  expect({ failed: neverSynchronised?.count, lost: quorumLost?.count }).toEqual(expected);
});

test.each([
  [[29], true],
  [[30], false],
  [[29, 90], true],
  [[30, 90], false],
])("a slow follower is blamed for quorums lost %j s later: %s", (seconds, late) => {
  expect(summarize(slowFollower, repeat(lostQuorum, ...seconds)).roles.asLeader.quorumLost?.late).toBe(late);
});

test("a failed attempt to lead names only its own followers", () => {
  const { asLeader } = summarize("LEADING", follower(1), "LEADING", follower(4), follower(3), noQuorum).roles;
  expect(asLeader.neverSynchronised?.connectedFollowers).toEqual([3, 4]);
});

test("a vote has switched only if a supporter chose another server in the same round, after the election", () => {
  const switchesAfter = (supported: number, change = {}) => {
    const { roles } = summarize(
      vote(1, { leader: supported }),
      "LEADING",
      vote(1, { leader: 3, myState: "LEADING", ...change }),
      noQuorum,
    );
    return roles.asLeader.neverSynchronised?.switchedVotes;
  };
  expect(switchesAfter(2)).toEqual(new Map([[1, 3]]));
  expect(switchesAfter(1)).toEqual(new Map());
  for (const change of [{ leader: 2 }, { round: 2 }, { myState: "LOOKING" }, { state: "FOLLOWING" }])
    expect(switchesAfter(2, change), JSON.stringify(change)).toEqual(new Map());
});

test.each<Case<number[]>>([
  ["by its id", [follower(1), follower(3), closes(3)], [3]],
  ["by its connection", [from(1, follower(1)), from(3, follower(3)), goodbye(1)], [1]],
  ["by the id in GOODBYE", [follower(3), goodbye(9, "sid:3 ")], [3]],
  ["by its election address", [cannotOpen(3), cannotOpen(3), follower(3), goodbye(3)], [3]],
  [
    "not by a shared address",
    [cannotOpen(1, refused, "zk1/10.0.0.3"), cannotOpen(3), follower(1), follower(3), goodbye(3)],
    [],
  ],
  ["not after its return", [follower(3), closes(3), follower(3)], []],
  ["not after the role", [follower(3), closes(3), "LOOKING"], []],
  ["not if it never connected", [closes(1), broadcast, closes(3)], []],
  [
    "if it connected before the log began",
    [{ text: "Peer state changed: leading - broadcast", session: "0x1" }, closes(0), closes(3)],
    [3],
  ],
])("a follower that has left is named %s", (_, lines, sids) => {
  expect([...followersOf(lines).departed.keys()]).toEqual(sids);
});

test.each([
  [[0, 1, 2, 3], undefined],
  [[0, 1, 2, 3, 3.5], undefined],
  [[0, 1, 2, 3, 3600], undefined],
  [[0, 1, 2, 3, 3599], 5],
  [[0, 4000, 4001, 4002, 4003, 4004, 4005], 6],
])("a follower keeps reconnecting after five connections in an hour: %j", (seconds, count) => {
  expect(followersOf(follower(1), repeat(follower(3), ...seconds)).reconnecting.get(3)?.count).toBe(count);
});

test.each<[string, Line, followers: number[], loading: number[], late: boolean]>([
  ["the next closed connection", [handlerFails(readTimeout), closes(3), closes(1)], [3], [3], false],
  ["its thread", [from(1, handlerFails(readTimeout)), closes(3)], [1], [1], false],
  ["a follower in sync", [acknowledged(3), slowFollower, closes(3)], [3], [], true],
  ["a follower of ten minutes", [600, slowFollower, handlerFails(readTimeout), closes(3)], [3], [], true],
  ["nobody after another error", [handlerFails(readTimeout), handlerFails(eof), closes(3)], [], [], false],
])("a timeout is assigned to %s", (_, lines, followers, loading, late) => {
  const { timeouts } = followersOf(from(1, follower(1)), follower(3), lines);
  expect(timeouts).toMatchObject({ followers: new Set(followers), loading: new Set(loading), late });
});

const beforeId = { text: handlerFails(eof), args: { unnamed: "yes" } };

test.each<Case<boolean | undefined>>([
  ["surely, by the stack trace", [beforeId, beforeId], true],
  ["possibly, by an unknown address", [from(9, closes(0)), from(9, handlerFails(eof)), beforeId], false],
  ["not by a known address", [from(1, closes(1)), from(1, handlerFails(eof))], undefined],
  ["not without either", handlerFails(eof), undefined],
  ["not by a timeout", from(9, handlerFails(readTimeout)), undefined],
])("a stranger on the quorum port is shown %s", (_, lines, areSure) => {
  expect(followersOf(lines).unidentifiedConnections?.areSure).toBe(areSure);
});

const drops = (host: number, cause = eof) => [handlerFails(cause), closes(0), goodbye(host)];

test.each<Case<string[]>>([
  ["within 5 s", [1, drops(1), drops(1), 6, from(3, handlerFails(eof)), 12, drops(4)], ["10.0.0.1", "10.0.0.3"]],
  ["despite repeated timeouts", [repeat(drops(1, readTimeout), 0, 1, 2), drops(3)], ["10.0.0.1", "10.0.0.3"]],
  ["unless one may be a health check", [repeat(drops(1), 0, 1, 2), drops(3)], []],
  ["unless the connections did not fail", [drops(1), goodbye(3), drops(4, bug)], []],
])("followers are lost together %s", (_, lines, hosts) => {
  expect([...followersOf(lines).dropped.lostTogether.keys()]).toEqual(hosts);
});

test("a host that has ever timed out is listed, and leads to its server", () => {
  const followers = followersOf(from(1, follower(4)), drops(1, readTimeout), drops(1), drops(3), drops(3));
  expect(followers.dropped.timedOutHosts).toEqual(["10.0.0.1"]);
  expect(followers.sidAt("10.0.0.1")).toBe(4);
});

test("a damaged log gives a leader at most 1000 followers", () => {
  const { roles, peers } = summarize(
    Array.from({ length: 1001 }, (_, index) => follower(index + 3)),
    noQuorum,
  );
  expect(roles.asLeader.neverSynchronised?.connectedFollowers).toHaveLength(1000);
  expect([roles.followers.connected.size, peers.known.size]).toEqual([1000, 1000]);
});
