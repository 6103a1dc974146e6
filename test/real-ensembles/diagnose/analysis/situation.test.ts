import { expect } from "vitest";
import type { Situation } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { myidFiles, repeatedRefusals, srvr } from "../support/case-inputs.ts";
import { follows, looks, losesLeader } from "../support/ensemble-logs.ts";
import type { LogEntry } from "../support/log-builder.ts";
import { withoutId } from "../support/long-logs.ts";
import { cannotLoad, ensembleOf, logsOf, notServing, serves } from "../support/small-ensembles.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

const waits = (sid: number): LogEntry[] => [...looks(0, sid), [60, "Notification time out: 25600 ms"]];
const readOnly: LogEntry = [61, "Read-only server started"];
const allServe = { 1: serves(1), 2: serves(2), 3: serves(3) };
const afterVotes = (sid: number) => serves(sid).filter(([seconds]) => seconds > 0);
const rejects = (exception: string) => [...follows(0, 2, 3).slice(0, -1), losesLeader(59, exception), ...looks(60, 2)];
const status = (...modes: string[]) => ({
  "status.txt": modes.map((mode, index) => `${srvr(`zk${index + 1}`, mode)}\n`).join(""),
});

// The report's cautions follow from these values. report/advice.test.ts checks their wording.
async function situationOf(files: Files): Promise<Situation | undefined> {
  // Only a report with a finding has a situation. This one says nothing about the servers.
  const unrelated = "$ echo mntr | nc monitor 2181\nmntr is not executed because it is not in the whitelist.\n";
  return (await diagnoseFiles({ ...files, "monitor.txt": unrelated })).situation;
}

sampleEach<[string, Files, Partial<Situation>]>([
  ["all three serve", ensembleOf(allServe), { running: [1, 2, 3], needed: [], spare: [1, 2, 3], isCertain: true }],
  ["S2 is still looking", ensembleOf({ ...allServe, 2: waits(2) }), { running: [1, 2, 3], needed: [1, 3], spare: [2] }],
  [
    "S2 failed to start",
    ensembleOf({ ...allServe, 2: cannotLoad(59) }),
    { running: [1, 3], needed: [1, 3], spare: [2] },
  ],
  [
    "S2 refuses connections",
    ensembleOf({ 1: serves(1, ...repeatedRefusals(2)), 3: serves(3) }),
    { running: [1, 3], needed: [1, 3], spare: [2] },
  ],
  [
    "only a failed start is known",
    ensembleOf({ 2: cannotLoad(0) }),
    { running: [], needed: [1, 3], spare: [2], isCertain: false },
  ],
  [
    "S1 is looking and S2 failed",
    ensembleOf({ 1: waits(1), 2: cannotLoad(59) }),
    { running: [1], needed: [], spare: [1, 2] },
  ],
  [
    "both peers refuse the connections of S1",
    ensembleOf({ 1: [...looks(0, 1), ...repeatedRefusals(2, 3)] }),
    { running: [1], needed: [], spare: [1] },
  ],
  ["the log of S2 ends early", ensembleOf({ 1: waits(1), 2: looks(0, 2) }), { running: [1] }],
  [
    "S2 says that it does not serve",
    { ...ensembleOf({}), ...notServing(2) },
    { running: [2], needed: [1, 3], spare: [] },
  ],
  [
    "S2 does not answer",
    { ...ensembleOf({}), ...status("follower"), "a.txt": "$ echo srvr | nc zk2 2181\nNcat: Connection refused.\n" },
    { running: [1] },
  ],
  [
    "zkServer.sh cannot contact S2",
    {
      ...ensembleOf({}),
      "a.txt": "[root@zk2 ~]# zkServer.sh status\nError contacting service. It is probably not running.\n",
    },
    { running: [] },
  ],
  ["the log of S2 contradicts its status", { ...ensembleOf({ 2: cannotLoad(0) }), ...notServing(2) }, { running: [] }],
  [
    "S2 has exited without an error, despite its status",
    { ...ensembleOf({ 2: [...looks(0, 2), [5, "Exiting JVM with code 0"]] }), ...notServing(2) },
    { running: [] },
  ],
  [
    "the logs begin too late to show all members",
    logsOf({ 1: afterVotes(1), 2: afterVotes(2), 3: afterVotes(3) }),
    { needed: [], spare: [], isCertain: false },
  ],
  [
    "S1 and S3 both lead",
    { ...ensembleOf({}), ...status("leader", "follower", "leader") },
    { spare: [], isCertain: false },
  ],
  ["S1 is the only member", ensembleOf({}, [1]), { needed: [] }],
  ["there are two members", ensembleOf({}, [1, 2]), { needed: [1, 2] }],
  ["a myid file is not given", myidFiles(1, 2), { needed: [] }],
  ["S3 has the id of S1", myidFiles(1, 2, 1), { needed: [1, 2] }],
  ["S3 has an unlisted id", myidFiles(1, 2, 4), { needed: [1, 2] }],
  ["S2 serves despite its myid file", { ...myidFiles(1, 4, 3), ...status("follower", "follower") }, { needed: [] }],
  ["two share an id, and the third is unknown", { ...myidFiles(2, 2), ...notServing(3) }, { needed: [] }],
  [
    "S2 rejects the leader's epoch",
    ensembleOf({ ...allServe, 2: rejects("java.io.IOException: Leaders epoch, 1 is less than accepted epoch, 5") }),
    { higherEpoch: [2] },
  ],
  [
    "S2 cannot connect to the leader",
    ensembleOf({ ...allServe, 2: rejects("java.net.ConnectException: Connection refused") }),
    { higherEpoch: [] },
  ],
])("the fixes know which servers may be stopped if %s", async (_, files, expected) => {
  const situation = await situationOf(files);
  expect(situation).toMatchObject(expected);
  expect(situation).not.toHaveProperty("maySplit");
});

sampleEach<[string, Files, number[] | undefined]>([
  ["holds only for the server that logs it", logsOf({ 1: waits(1), 2: [...waits(2), readOnly] }), [2]],
  ["can hold for two servers", logsOf({ 1: [...waits(1), readOnly], 2: [...waits(2), readOnly] }), [1, 2]],
  ["ends with its election", logsOf({ 1: [...waits(1), readOnly, ...follows(70, 1, 3), ...looks(90, 1)] }), undefined],
  ["ends with its process", logsOf({ 1: [...waits(1), readOnly, [70, "Exiting JVM with code 1"]] }), undefined],
  ["names no server without an id", { "a.log": withoutId([0, "LOOKING"], readOnly) }, undefined],
])("read-only mode %s", async (_, files, sids) => {
  const situation = await situationOf(files);
  expect(situation).toBeDefined();
  expect(situation?.readOnly).toEqual(sids);
});
