import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  findSettledLeader,
  isBeforeBroadcast,
  type Partition,
  type PeerStatus,
  parsePeerStatus,
} from "../../src/lab/settled.ts";

const members = [1, 2, 3].map((sid) => ({ sid, role: "participant" as const }));
const leads = (sid: number, ...learners: number[]): PeerStatus => ({ sid, state: "LEADING", learners });
const follows = (sid: number): PeerStatus => ({ sid, state: "FOLLOWING", learners: [] });
const looks = (sid: number): PeerStatus => ({ sid, state: "LOOKING", learners: [] });
const split = [[1], [2, 3]];

test.each<[string, PeerStatus[], Partition, number | null]>([
  ["all follow the leader", [follows(1), follows(2), leads(3, 1, 2)], undefined, 3],
  ["the minority is LOOKING", [looks(1), follows(2), leads(3, 2)], split, 3],
  ["the only running server is LOOKING", [looks(1)], undefined, null],
  ["no server runs", [], undefined, null],
])("an ensemble has settled if %s", (_, active, partition, leader) => {
  expect(findSettledLeader(members, active, partition)).toBe(leader);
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
  expect(findSettledLeader(members, active, partition)).toBeUndefined();
});

test("a leader's log shows which learners are connected", () => {
  const log = readFileSync(join(import.meta.dirname, "../../fixtures/logs/leader-crash/zookeeper-3.log"), "utf8");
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
