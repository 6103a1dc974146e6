import { expect, test } from "vitest";
import type { Member } from "../../../src/real-ensembles/logs/membership/members.ts";
import type { EnsembleInfo } from "../../../src/real-ensembles/replay/log-trace.ts";
import { asFollower, S1, S2, type Script, trace, twinOf, voters } from "./support/script.ts";

const data = ["zxid", "epoch", "electionEpoch"];
const refused = { wasRefused: () => true };
const withS2 = (fields: Partial<Member>) => ({
  members: voters(1, 2, 3).map((member) => (member.sid === 2 ? { ...member, ...fields } : member)),
});
const atFirst = (sids: number[], unmentioned: number[]) => ({
  history: { first: { voters: sids, observers: [] }, changes: [], unmentioned },
});

test("a plain header has each server's initial vote, and no optional fields", () => {
  const { header } = trace([S1.votes({ zxid: 7n, peerEpoch: 3, electionEpoch: 5 }), S2.votes({ peerEpoch: -1 })], {
    members: voters(1, 2),
  });
  const plain = { role: "participant", state: "DOWN", inferred: [] };
  expect(header.logs).toStrictEqual({ files: [] });
  expect(header.cluster).toStrictEqual({
    until: "established",
    servers: [
      { sid: 1, zxid: 7n, epoch: 3, electionEpoch: 4, ...plain },
      { sid: 2, zxid: 0n, epoch: 0, electionEpoch: 0, ...plain },
    ],
  });
});

test("the header keeps what is known about the ensemble and its logs", () => {
  const known = {
    ...withS2({ weight: 2, group: 1 }),
    timing: { tickTime: 500 },
    skew: new Map([[2, 40]]),
    lacksRoles: () => true,
  };
  expect(trace(S1.votes(), known).header).toMatchObject({
    cluster: { timing: { tickTime: 500 }, servers: [{}, { weight: 2, group: 1 }, {}] },
    logs: { skew: { 2: 40 }, lacksRoles: true },
  });
});

test.each<[string, Script, Partial<EnsembleInfo>, string[]]>([
  ["votes for itself", S1.hears(2, 2), {}, []],
  ["votes only for another server", S1.hears(2, 3), {}, data],
  ["observes", S2.looks(), withS2({ role: "observer" }), data],
  ["is never seen", [], {}, [...data, "state"]],
  ["refuses connections", [], refused, data],
  ["refuses connections, but logs a vote", S2.hears(1, 1, asFollower), refused, [...data, "state"]],
  ["refuses connections, but its vote arrives", twinOf(1).hears(2, 2), refused, [...data, "state"]],
  ["has an unknown state", S2.votes(), { isKnown: (sid) => sid !== 2 }, ["state"]],
  ["is in no configuration", S2.votes(), withS2({ inferred: true }), ["role"]],
  ["has a weight without a group", S2.votes(), withS2({ weight: 0 }), ["weight"]],
  ["has a weight in a group", S2.votes(), withS2({ weight: 0, group: 1 }), []],
  ["is mentioned only later", S2.votes(), atFirst([1, 3], [2]), ["member"]],
  ["is known to be no member", S2.votes(), atFirst([1, 3], []), []],
  ["has become a member", S2.votes(), atFirst([1, 2, 3], [2]), []],
])("the guessed fields of a server that %s", (_, script, known, fields) => {
  expect(trace([S1.votes(), script], known).header.cluster.servers[1]?.inferred).toEqual(fields);
});
