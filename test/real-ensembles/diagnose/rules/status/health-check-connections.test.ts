import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { type LogEntry, logOf, refusedEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const hangsUp = (message: string, thrown = "java.io.EOFException"): LogEntry[] =>
  [20, 30, 40].map((at) => [at, message, thrown]);
const follows: LogEntry[] = [
  [0, "LOOKING"],
  [1, "FOLLOWING"],
];

test("health checks on the election port are a note, which is omitted next to a real problem", async () => {
  const probes = hangsUp("Exception reading or writing challenge");
  const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, ...follows, ...probes) });
  expect(findings).toMatchObject([{ kind: "probed", severity: "note", ports: ["election"], sids: [1], count: 3 }]);
  const looks = logOf(1, [0, "LOOKING"], ...probes, refusedEntry(41, 2), refusedEntry(55, 2));
  expect((await diagnoseTexts({ "zk1.log": looks })).findings.map(({ kind }) => kind)).not.toContain("probed");
});

test("health checks on the quorum port differ from followers by sending no id", async () => {
  const handler = (address: string, text: string) =>
    text.replaceAll("main:Some", `LearnerHandler-${address}:LearnerHandler`);
  const leads = logOf(3, [0, "LOOKING"], [1, "LEADING"]);
  const broken = logOf(3, ...hangsUp("Unexpected exception in LearnerHandler: "));
  const { findings } = await diagnoseTexts({ "zk3.log": leads + handler("/10.0.0.9:40000", broken) });
  expect(findings).toMatchObject([{ kind: "probed", ports: ["quorum"], sids: [3] }]);
  const learner = logOf(3, [2, "Follower sid: 1 : info : zk1:2888:3888:participant"]);
  const known = await diagnoseTexts({ "zk3.log": leads + handler("/10.0.0.1:40000", learner + broken) });
  expect(known.findings.map(({ kind }) => kind)).not.toContain("probed");
});

test("in a log with only warnings, the stack trace distinguishes health checks from followers", async () => {
  const logged = async (line: number) => {
    const stack = `\tat org.apache.zookeeper.server.quorum.LearnerHandler.run(LearnerHandler.java:${line})`;
    const said = hangsUp("Unexpected exception causing shutdown while sock still open");
    const broken = logOf(2, ...said.map(([at, message, ...below]): LogEntry => [at, message, ...below, stack]));
    return (await diagnoseTexts({ "zk2.log": broken })).findings.map(({ kind }) => kind);
  };
  // Source lines that read the first packet (3.5.5, 3.7.2, 3.9.4), then lines that read later ones (3.5.5, 3.9.4).
  for (const line of [379, 471, 473]) expect(await logged(line)).toEqual(["probed"]);
  for (const line of [539, 657]) expect(await logged(line)).not.toContain("probed");
});

test("Netty's NullPointerException without a leader is recognized", async () => {
  const log = logOf(1, ...hangsUp("Exception caught", "java.lang.NullPointerException: null"), ...follows);
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toMatchObject([{ kind: "probed", ports: ["client"] }]);
});

describe.each([
  "Unexpected exception in LearnerHandler: ",
  "Unexpected exception causing shutdown while sock still open",
])("a timeout logged as %j", (message) => {
  const inThreadOf = (host: string, ...entries: LogEntry[]) =>
    logOf(2, ...entries).replaceAll("main:Some", `LearnerHandler-/${host}:40000:LearnerHandler`);
  const readIn = (line: number) =>
    `\tat org.apache.zookeeper.server.quorum.LearnerHandler.run(LearnerHandler.java:${line})`;
  const leadsWith = (follower: number) =>
    logOf(2, [0, "LOOKING"], [1, "LEADING"]) +
    inThreadOf("10.0.0.1", [2, `Follower sid: ${follower} : info : zk:2888:3888:participant`]) +
    logOf(2, [
      3,
      `Have quorum of supporters, sids: [[${follower}, 2]]; starting up and setting last processed zxid: 0x100000000`,
    ]);
  const timesOut = (host: string, ...stack: string[]) =>
    inThreadOf(
      host,
      [900, message, "java.net.SocketTimeoutException: Read timed out", ...stack],
      [900, "Synchronously closing socket to learner 0."],
      [900, `******* GOODBYE /${host}:40000 ********`],
    );

  sampleEach([0, 1])("changes nothing for follower S%i if the connection never sent an id", async (follower) => {
    const { service } = await diagnoseTexts({ "zk2.log": leadsWith(follower) });
    const diagnosis = await diagnoseTexts({ "zk2.log": leadsWith(follower) + timesOut("10.0.0.9", readIn(472)) });
    expect(diagnosis).toMatchObject({ verdict: { kind: "healthy" }, findings: [], service });
  });

  test("names only the host if the log has no stack trace", async () => {
    const { findings } = await diagnoseTexts({ "zk2.log": leadsWith(1) + timesOut("10.0.0.9") });
    expect(findings).toMatchObject([{ kind: "follower-silent", followers: [], hosts: ["10.0.0.9"] }]);
  });

  test("names a follower whose id really is 0", async () => {
    const { findings } = await diagnoseTexts({ "zk2.log": leadsWith(0) + timesOut("10.0.0.1", readIn(657)) });
    expect(findings).toMatchObject([{ kind: "follower-silent", followers: [0], hosts: [] }]);
  });
});
