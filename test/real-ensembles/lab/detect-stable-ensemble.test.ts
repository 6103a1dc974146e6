import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  findSettledLeaders,
  isBeforeBroadcast,
  type Partition,
  type PeerStatus,
  parsePeerStatus,
} from "../../../src/real-ensembles/lab/settled.ts";

const members = [1, 2, 3].map((sid) => ({ sid, role: "participant" as const }));
const leads = (sid: number, ...learners: number[]): PeerStatus => ({ sid, state: "LEADING", learners });
const follows = (sid: number): PeerStatus => ({ sid, state: "FOLLOWING", learners: [] });
const looks = (sid: number): PeerStatus => ({ sid, state: "LOOKING", learners: [] });
const split = [[1], [2, 3]];

test.each<[string, PeerStatus[], Partition, number[]]>([
  ["all follow the leader", [follows(1), follows(2), leads(3, 1, 2)], undefined, [3]],
  ["the minority is LOOKING", [looks(1), follows(2), leads(3, 2)], split, [3]],
  [
    "a LOOKING server reaches only the followers",
    [looks(1), follows(2), leads(3, 2)],
    [
      [1, 2],
      [2, 3],
    ],
    [3],
  ],
  ["the only running server is LOOKING", [looks(1)], undefined, []],
  ["no server runs", [], undefined, []],
])("an ensemble has settled if %s", (_, active, partition, leaders) => {
  expect(findSettledLeaders(members, active, partition)).toEqual(leaders);
});

test.each<[string, PeerStatus[], Partition]>([
  ["a quorum is still LOOKING", [looks(1), looks(2)], undefined],
  ["a server has not noticed that its leader is gone", [follows(1)], undefined],
  ["a server has not joined the leader", [looks(1), follows(2), leads(3, 2)], undefined],
  ["a server follows an old leader", [follows(1), follows(2), leads(3, 2)], undefined],
  ["the leader has not dropped a paused follower", [follows(2), leads(3, 1, 2)], undefined],
  ["an old leader has not stepped down", [leads(1), follows(2), leads(3, 2)], split],
  ["the leader has no quorum", [leads(3)], undefined],
  ["a server has not begun its election", [{ sid: 1, state: undefined, learners: [] }], undefined],
])("an ensemble has not settled while %s", (_, active, partition) => {
  expect(findSettledLeaders(members, active, partition)).toBeUndefined();
});

/** S1 and S2 list three servers, and the others five. */
const growing = [1, 2, 3, 4, 5].map((sid) => {
  return { sid, role: "participant" as const, members: sid < 3 ? [1, 2, 3] : [1, 2, 3, 4, 5] };
});
const newGroup = [leads(3, 4, 5), follows(4), follows(5)];

test.each<[string, PeerStatus[], number[] | undefined]>([
  ["two leaders have quorums", [follows(1), leads(2, 1), ...newGroup], [2, 3]],
  ["a server lists too few servers of a group to join it", [follows(1), leads(2, 1), looks(3)], [2]],
  ["a server does not list the leader", [looks(1), follows(2), follows(3), leads(5, 2, 3)], [5]],
  ["two LOOKING servers can elect a second leader", [looks(1), looks(2), ...newGroup], undefined],
  ["a server can join", [follows(1), leads(2, 1, 3), follows(3), looks(4)], undefined],
  ["a leader has only followers that it does not list", [leads(2, 4, 5), follows(4), follows(5)], undefined],
])("each server is judged by its own member list: %s", (_, active, leaders) => {
  expect(findSettledLeaders(growing, active, undefined)).toEqual(leaders);
});

const withLists = (...lists: number[][]) =>
  lists.map((list, index) => ({ sid: index + 1, role: "participant" as const, members: list }));
const votes = (sid: number, leader: number): PeerStatus => ({
  ...looks(sid),
  vote: { leader, zxid: 0n, peerEpoch: 1 },
});

test("two LOOKING servers are stuck if only one of them lists the other", () => {
  const replacing = withLists([1, 2, 3], [1, 2, 3], [1, 2, 3], [2, 3, 4]);
  expect(findSettledLeaders(replacing, [looks(3), looks(4)], undefined)).toEqual([]);
});

test("a quorum is stuck once some of it votes for a candidate that the rest does not list", () => {
  const adding = withLists([1, 2, 3], [1, 2, 3, 4], [1, 2, 3], [1, 2, 3, 4]);
  expect(findSettledLeaders(adding, [votes(1, 2), votes(2, 4), votes(4, 4)], undefined)).toEqual([]);
  expect(findSettledLeaders(adding, [votes(1, 1), votes(2, 2), looks(4)], undefined)).toBeUndefined();
});

test("a LOOKING server's log shows its latest vote in this election", () => {
  const vote = (from: number, leader: number) =>
    `[Worker@391] - Notification: my state:LOOKING; n.sid:${from}, n.state:LOOKING, n.leader:${leader}, n.round:0x2, n.peerEpoch:0xa, n.zxid:0xa00000003, message format version:0x2\n`;
  const looking = "[QuorumPeer@1455] - LOOKING\n";
  const log = looking + vote(2, 2) + vote(2, 4) + vote(1, 1);
  expect(parsePeerStatus(2, log).vote).toEqual({ leader: 4, peerEpoch: 10, zxid: 0xa00000003n });
  expect(parsePeerStatus(2, log + looking).vote).toBeUndefined();
});

test("a leader's log shows which learners are connected", () => {
  const log = readFileSync(join(import.meta.dirname, "../../../fixtures/logs/leader-crash/zookeeper-3.log"), "utf8");
  expect(parsePeerStatus(3, log)).toEqual(leads(3, 1, 2, 4, 5));
  const goodbye = "[LearnerHandler-/127.0.0.1:45492:LearnerHandler@737] - ******* GOODBYE /127.0.0.1:45492 ********\n";
  expect(parsePeerStatus(3, log + goodbye)).toEqual(leads(3, 1, 4, 5));
  expect(parsePeerStatus(3, `${log}[QuorumPeer@1455] - LOOKING\n`)).toEqual(looks(3));
});

test("a server is not ready until it has logged the broadcast phase, if it logs phases", () => {
  const logOf = (...phases: string[]) => phases.map((phase) => `[Peer@917] - Peer state changed: ${phase}\n`).join("");
  expect(isBeforeBroadcast(logOf("following - broadcast", "looking", "leading - synchronization"))).toBe(true);
  expect(isBeforeBroadcast(logOf("leading - synchronization", "leading - broadcast"))).toBe(false);
  expect(isBeforeBroadcast("[Peer@1549] - LEADING\n")).toBe(false);
});
