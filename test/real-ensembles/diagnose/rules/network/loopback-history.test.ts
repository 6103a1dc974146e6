/** A server's election address is judged by its last start. */
import { describe, expect, test } from "vitest";
import { describeFinding } from "../../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../../src/real-ensembles/diagnose/report/translations.ts";
import { slowTest } from "../../../../support/tiers.ts";
import { follows, leads, looks, starts } from "../../support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { readSpecialLogs } from "../../support/special-logs.ts";
import { checkInvalid, diagnoseFiles, type Files } from "../../support/test-rule.ts";

const listens = (at: number, sid: number, host: string): LogEntry[] => [
  starts(at, sid),
  [at + 0.1, `My election bind port: ${host}:388${sid}`],
];
const refused = (at: number, to: number, host: string): LogEntry => [
  at,
  `Cannot open channel to ${to} at election address ${host}:388${to}`,
  "java.net.ConnectException: Connection refused",
];
const serves = (at: number, sid: number, host: string): LogEntry[] => [
  ...listens(at, sid, host),
  ...(sid === 3 ? leads(at + 1, 3) : follows(at + 1, sid, 3)),
];
const fails = (at: number, sid: number, host: string, peerHost: string): LogEntry[] => [
  ...listens(at, sid, host),
  ...looks(at + 1, sid),
  ...[2, 30].map((seconds) => refused(at + seconds, 2, peerHost)),
];
const ensemble = (at: number, hostOf: (sid: number) => string): Files =>
  Object.fromEntries([1, 2, 3].map((sid) => [`zk${sid}.log`, logOf(sid, ...serves(at, sid, hostOf(sid)))]));
const realHost = (sid: number) => `zk${sid}/10.0.0.${sid}`;
const localhost = "localhost/127.0.0.1";

async function listLoopbacks(files: Files): Promise<string[]> {
  const { findings, explained } = await diagnoseFiles(files);
  const found = [...findings, ...explained].filter(({ kind }) => kind === "loopback");
  return found.map(({ past, severity, sids }) => `${past ? "past" : severity} ${sids}`);
}

describe.each(["/0.0.0.0", realHost(2)])("earlier refusals at %s", (peerHost) => {
  const old = logOf(1, ...fails(0, 1, "/0.0.0.0", peerHost));

  test("say nothing about an ensemble that now works on one host", async () => {
    expect(await listLoopbacks({ ...ensemble(7200, () => localhost), "zk1-root.out": old })).toEqual([]);
  });

  test("say nothing about the next start of their server, in another file", async () => {
    const today = logOf(1, ...fails(7200, 1, localhost, localhost));
    expect(await listLoopbacks({ "zk1.log": today, "zk1-root.out": old })).toEqual([]);
  });
});

test("a refusal at 0.0.0.0 does not show another host", async () => {
  expect(await listLoopbacks({ "zk1.log": logOf(1, ...fails(0, 1, localhost, "/0.0.0.0")) })).toEqual([]);
});

test("a corrected address is not blamed for today's refusals", async () => {
  const log = logOf(1, ...fails(0, 1, "zk1/127.0.1.1", realHost(2)), ...fails(7200, 1, realHost(1), realHost(2)));
  expect(await listLoopbacks({ "zk1.log": log })).toEqual([]);
});

test("a server whose address was corrected is not named with one that still has the fault", async () => {
  const files = {
    "zk1-root.out": logOf(1, ...fails(0, 1, "zk1/127.0.1.1", realHost(2))),
    "zk1.log": logOf(1, ...serves(3600, 1, realHost(1))),
    "zk3.log": logOf(3, ...fails(7200, 3, "zk3/127.0.1.1", realHost(2))),
  };
  expect(await listLoopbacks(files)).toEqual(["error 3", "past 1"]);
});

test("refusals before a restart are not compared with the address that a host has today", async () => {
  const old = {
    "zk1-root.out": logOf(1, ...fails(0, 1, realHost(1), realHost(2))),
    "paste.txt": "[root@zk2 ~]# ip addr\n    inet 10.0.0.12/24 scope global eth0\n",
  };
  const listKinds = async (files: Files) => (await diagnoseFiles(files)).findings.map(({ kind }) => kind);
  expect(await listKinds(old)).toContain("other-address");
  const restarted = { ...old, "zk1.log": logOf(1, ...listens(7200, 1, realHost(1)), ...looks(7201, 1)) };
  expect(await listKinds(restarted)).not.toContain("other-address");
});

test("a server that hears only itself is reported, even if an earlier election took longer", async () => {
  const waits = (at: number): LogEntry => [at, "Notification time out: 25600 ms"];
  const slowElection = [
    ...listens(0, 1, realHost(1)),
    ...looks(1, 1),
    notificationEntry(2, 2),
    waits(300),
    ...follows(301, 1, 3),
  ];
  const alone = [...listens(7200, 1, "zk1/127.0.1.1"), ...looks(7201, 1), notificationEntry(7201, 1), waits(7260)];
  expect(await listLoopbacks({ "zk1.log": logOf(1, ...slowElection, ...alone) })).toEqual(["error 1"]);
});

test("a wait for its peers says nothing about the address of a server that has served since", async () => {
  const waits: LogEntry = [60, "Notification time out: 25600 ms"];
  const alone = [...listens(0, 1, localhost), ...looks(1, 1), notificationEntry(1, 1), waits];
  const restarted = (...entries: LogEntry[]) => ({ "zk1.log": logOf(1, ...alone, ...entries) });
  expect(await listLoopbacks(restarted(...listens(100, 1, localhost), ...looks(101, 1)))).toEqual(["error 1"]);
  expect(await listLoopbacks(restarted(...serves(100, 1, localhost)))).toEqual([]);
});

describe("a server that serves although it listens on a loopback address", () => {
  const withS3 = (host: string) => ensemble(0, (sid) => (sid === 3 ? host : realHost(sid)));

  slowTest("gets a warning after real restarts, which does not say that votes fail", async () => {
    const files = readSpecialLogs("loopback-restarted");
    const finding = { severity: "warning", sids: [3], addresses: ["zk3/127.0.1.1:3888"] } as const;
    await checkInvalid("loopback", { name: "recording", files, finding });
    const { findings } = await diagnoseFiles(files);
    const found = findings.filter(({ kind }) => kind === "loopback");
    const effects = found.map((one) => describeFinding(one, diagnoseMessagesOf("en")).effect);
    expect(effects).toEqual([expect.stringContaining("works for now")]);
  });

  test("gets a warning if its own name resolves to that address, and its peers' names do not", async () => {
    expect(await listLoopbacks(withS3("zk3/127.0.1.1"))).toEqual(["warning 3"]);
  });

  test("gets none once it has restarted with its real address", async () => {
    const log = logOf(3, ...serves(0, 3, "zk3/127.0.1.1"), ...serves(5, 3, realHost(3)));
    expect(await listLoopbacks({ ...withS3(""), "zk3.log": log })).toEqual([]);
  });

  test("gets none if it is listed as localhost, and may share a host with its peers", async () => {
    expect(await listLoopbacks(withS3(localhost))).toEqual([]);
  });

  test("gets none if higher ids connect to such an address, as through a sidecar", async () => {
    expect(await listLoopbacks(ensemble(0, (sid) => (sid === 2 ? realHost(2) : `zk${sid}/127.0.1.1`)))).toEqual([]);
  });
});
