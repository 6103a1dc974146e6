import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { cfg } from "../../support/log-builder.ts";
import {
  acknowledged,
  bug,
  type Case,
  cannotOpen,
  closes,
  commit,
  config,
  eof,
  failsBeforeId,
  findAll,
  findingsOf,
  findWith,
  follower,
  handlerFails,
  type Line,
  logText,
  quorum,
  readTimeout,
  refused,
  repeat,
  reportOn,
  slowFollower,
  snapshot,
  vote,
} from "./lines.ts";

const noQuorum = "Shutdown called. For the reason Waiting for a quorum of followers, only synced with sids: [ [2] ]";
const lostQuorum = "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [2] ]";
const epochTimeout = "java.lang.InterruptedException: Timeout while waiting for epoch from quorum";
const handedOver =
  "Committing a reconfiguration (reconfigEnabled=true); this leader is not the designated leader anymore";
const from = (host: number, text: string) => ({ text, thread: `LearnerHandler-/10.0.0.${host}:5000` });
const goodbye = (host: number, sid = "") => `******* GOODBYE ${sid}/10.0.0.${host}:5000 ********`;

sampleEach<Case<object[]>>([
  ["it goes on", [quorum(), 1, "LEADING", follower(1)], [{ leaders: [2, 3], both: [1] }]],
  ["its first line is cut off", "Have quorum of supporters, sids: [[1, 2]", [{ leaders: [2, 3], both: [1] }]],
  ["it has ended", [quorum(), 1, "FOLLOWING"], []],
])("a second leader is reported only during the term of the first: %s", async (_, lines, expected) => {
  const rival = logText(3, 5, "LEADING", quorum("0x200000000").replace("1, 2", "1, 3"), 90, snapshot("0x200000001"));
  expect(
    await findWith({ "zk3.log": rival }, "two-leaders", "LEADING", lines, 90, snapshot("0x100000001")),
  ).toMatchObject(expected);
});

test.each<Case<object>>([
  ["two lines in one role", ["LEADING", noQuorum, 5, noQuorum], { failed: 1 }],
  [
    "an epoch timeout, in both forms",
    ["LEADING", epochTimeout, "LEADING", `Unexpected exception\n${epochTimeout}`],
    { failed: 2 },
  ],
  ["one failure, then a quorum", ["LEADING", noQuorum, "LEADING", quorum()], {}],
  ["two failures, then a quorum", [repeat(["LEADING", noQuorum], 0, 9), "LEADING", quorum()], { failed: 2 }],
  ["failures without state lines", repeat(noQuorum, 0, 0.5, 1), { failed: 2 }],
  ["losses without state lines", repeat(lostQuorum, 0, 0.5, 1), { lost: 2 }],
  ["another error", ["LEADING", `Unexpected exception\n${bug}`], {}],
  ["a planned change of leader", ["LEADING", handedOver, lostQuorum], {}],
])("each step-down for lack of followers counts once: %s", async (_, lines, expected) => {
  const findings = await findingsOf(lines);
  const countOf = (kind: string) => findings.find((finding) => finding.kind === kind)?.count;
  expect({ failed: countOf("never-synchronised"), lost: countOf("quorum-lost") }).toEqual(expected);
});

sampleEach([
  [[29], true],
  [[30], false],
  [[29, 90], true],
  [[30, 90], false],
])("a slow follower is blamed for quorums lost %j s later: %s", async (seconds, late) => {
  expect(await findAll("quorum-lost", slowFollower, repeat(lostQuorum, ...seconds))).toMatchObject([{ late }]);
});

test("a failed attempt to lead names only its own followers", async () => {
  const lines = ["LEADING", follower(1), "LEADING", follower(4), follower(3), noQuorum];
  expect(await findAll("never-synchronised", lines)).toMatchObject([{ late: [3, 4] }]);
});

slowTest(
  "a vote has switched only if a supporter chose another server in the same round, after the election",
  async () => {
    const switchesAfter = async (supported: number, change = {}) => {
      const lines = [vote(1, { leader: supported }), "LEADING", vote(1, { leader: 3, myState: "LEADING", ...change })];
      return (await findAll("never-synchronised", lines, noQuorum)).map(({ deserted }) => deserted);
    };
    expect(await switchesAfter(2)).toEqual([{ by: [1], to: 3 }]);
    expect(await switchesAfter(1)).toEqual([undefined]);
    for (const change of [{ leader: 2 }, { round: 2 }, { myState: "LOOKING" }, { state: "FOLLOWING" }])
      expect(await switchesAfter(2, change), JSON.stringify(change)).toEqual([undefined]);
  },
);

sampleEach<Case<number[]>>([
  ["by its id", [follower(1), follower(3), closes(3)], [3]],
  ["by its connection", [from(1, follower(1)), from(3, follower(3)), goodbye(1)], [1]],
  ["by the id in GOODBYE", [follower(3), goodbye(9, "sid:3 ")], [3]],
  ["by its election address", [cannotOpen(3), cannotOpen(3), follower(3), goodbye(3)], [3]],
  [
    "not by a shared address",
    [cannotOpen(1, refused, "zk1/10.0.0.3"), cannotOpen(3), follower(1), follower(3), goodbye(3)],
    [],
  ],

  ["not after the role", [follower(3), closes(3), "LOOKING", "LEADING", quorum()], []],
])("a follower that has left is named %s", async (_, lines, sids) => {
  const findings = await findWith(
    { "zoo.cfg": cfg([1, 2, 3, 4, 5]) },
    "server-down",
    "LEADING",
    follower(4),
    follower(5),
    quorum(),
    lines,
    90,
    commit("Leader"),
  );
  expect(findings.flatMap((finding) => finding.sids)).toEqual(sids);
});

sampleEach<Case<number[]>>([
  ["it returns", [follower(1), closes(1), follower(1)], [1]],
  ["the closed connection is from an earlier term", ["Peer state changed: leading - broadcast", closes(1)], [1]],
  ["not if it stays away", [follower(1), closes(1)], []],
])("a server of the quorum still follows after a closed connection: %s", async (_, lines, following) => {
  expect((await reportOn(["LEADING", quorum(), lines], config)).service.following).toEqual(following);
});

test.each([
  [3, false],
  [0, true],
])("a leader can lose a follower that connected before the log began: id %i", async (sid, isSeen) => {
  const { service } = await reportOn([commit("Leader"), 1, closes(sid)], config);
  expect(service).toMatchObject({ leader: 2, isSeen });
});

sampleEach([
  [[0, 1, 2, 3], undefined],
  [[0, 1, 2, 3, 3.5], undefined],
  [[0, 1, 2, 3, 3600], undefined],
  [[0, 1, 2, 3, 3599], 5],
  [[0, 4000, 4001, 4002, 4003, 4004, 4005], 6],
])("a follower keeps reconnecting after five connections in an hour: %j", async (seconds, count) => {
  const findings = await findAll("follower-returns", follower(1), repeat(follower(3), ...seconds));
  expect(findings).toMatchObject(count ? [{ follower: 3, count }] : []);
});

const timesOut = handlerFails(readTimeout);

sampleEach<Case<object>>([
  ["the next closed connection", [timesOut, closes(3), closes(1)], { followers: [3], isLimitUnknown: true }],
  ["its thread", [from(1, timesOut), closes(3)], { followers: [1], isLimitUnknown: true }],
  ["a follower in sync", [acknowledged(3), timesOut, closes(3)], { followers: [3] }],
  ["a follower of ten minutes", [600, timesOut, closes(3)], { followers: [3] }],
  ["a slow follower", [slowFollower, closes(3)], { followers: [3], late: true }],
  ["a slow follower that then times out", [slowFollower, timesOut, closes(3)], { followers: [3], late: true }],
  ["nobody after another error", [timesOut, handlerFails(eof), closes(3)], { followers: [] }],
])("a timeout is assigned to %s", async (_, lines, expected) => {
  const findings = await findAll("follower-silent", from(1, follower(1)), follower(3), 20, lines);
  const details = findings.map(({ followers, late, isLimitUnknown }) => ({ followers, late, isLimitUnknown }));
  expect(details).toEqual([{ late: false, ...expected }]);
});

const beforeId = failsBeforeId(eof);
const unknownAddress = [from(9, closes(0)), from(9, handlerFails(eof))];

sampleEach<[string, Line, atInfo: number, atWarn: number]>([
  ["surely, by the stack trace", beforeId, 1, 1],
  ["possibly, by an unknown address", unknownAddress, 1, 0],
  ["possibly, by one of each", [unknownAddress, beforeId], 1, 0],
  ["not by a known address", [from(1, closes(1)), from(1, handlerFails(eof))], 0, 0],
  ["not without either", handlerFails(eof), 0, 0],
  ["not by another error", from(9, handlerFails(bug)), 0, 0],
])("a health check on the quorum port is shown %s", async (_, lines, atInfo, atWarn) => {
  const checks = repeat(lines, 10, 1000, 2000);
  expect(await findAll("probed", "LEADING", quorum(), checks)).toHaveLength(atInfo);
  expect(await findAll("probed", checks)).toHaveLength(atWarn);
});

const drops = (host: number, cause = eof) => [handlerFails(cause), closes(0), goodbye(host)];

sampleEach<Case<string[]>>([
  ["within 5 s", [1, drops(1), drops(1), 6, from(3, handlerFails(eof)), 12, drops(4)], ["10.0.0.1", "10.0.0.3"]],
  ["despite repeated timeouts", [repeat(drops(1, readTimeout), 0, 1, 2), drops(3)], ["10.0.0.1", "10.0.0.3"]],
  ["unless one may be a health check", [repeat(drops(1), 0, 1, 2), drops(3)], []],
  ["unless the connections did not fail", [drops(1), goodbye(3), drops(4, bug)], []],
])("followers are lost together %s", async (_, lines, hosts) => {
  expect(await findAll("follower-silent", lines)).toMatchObject(hosts.length > 0 ? [{ hosts, ended: true }] : []);
});

test("a host that has ever timed out is listed, and leads to its server", async () => {
  const lines = [
    from(1, follower(4)),
    timesOut,
    goodbye(1),
    drops(1),
    20,
    timesOut,
    goodbye(5),
    drops(5),
    40,
    drops(3),
    drops(3),
  ];
  expect(await findAll("follower-silent", lines)).toMatchObject([{ followers: [4], hosts: ["10.0.0.5"] }]);
});

slowTest.each([noQuorum, quorum()])("the report stops growing with the followers in a damaged log: %s", async (end) => {
  const sizeWith = async (length: number) => {
    const followers = Array.from({ length }, (_, index) => follower(index + 3));
    return JSON.stringify(await reportOn(["LEADING", followers, end])).length;
  };
  expect(await sizeWith(1200)).toBe(await sizeWith(1100));
});
