import { expect } from "vitest";
import { type Kind, ofKind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { repeatedRefusals, threeServers } from "../support/case-inputs.ts";
import { badDigest } from "../support/data-inputs.ts";
import { problems } from "../support/ending-cases.ts";
import { looks, startsWith } from "../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry } from "../support/log-builder.ts";
import { day, joins, logOf, slowWrite, withoutId, works } from "../support/long-logs.ts";
import { aborts, cannotLoad, ensembleOf, logsOf, serves } from "../support/small-ensembles.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

const status = (host: string, mode: string) => `[root@${host} ~]# zkServer.sh status\nMode: ${mode}\n`;
const twoServe = status("zk2", "follower") + status("zk3", "leader");
const pasted = (...parts: string[]) => ({ "zoo.cfg": threeServers, "paste.txt": parts.join("") });
const failedStart = (sid: number, seconds = 0) => logOf(sid, ...cannotLoad(seconds));
const prompt = "[root@zk1 ~]# cat zookeeper.out\n";
const killed = (pod: string) =>
  `$ kubectl describe pod ${pod}\nName: ${pod}\n    Last State: Terminated\n      Reason: OOMKilled\n      Exit Code: 137\n`;
const runs = (pod: string) => `$ kubectl get pods\n${pod}  1/1  Running  1 (2m ago)  1d\n`;
const faultOf = (kind: Kind) => problems[kind]?.logs?.[1] ?? [];
const hears = (kind: Kind, ...peers: number[]) =>
  ensembleOf({ 1: [...faultOf(kind), ...peers.map((peer) => notificationEntry(100, peer))] });
const wrongId = logOf(7, ...aborts(0, "java.lang.RuntimeException: My id 7 not in the peer list"));
const warns = (seconds: number): LogEntry[] => [...faultOf("cannot-bind"), [seconds, "Too busy to snap, skipping"]];

sampleEach<[Kind, string, string, Files]>([
  ["database", "past", "its server is among those that answer", pasted(failedStart(2), twoServe)],
  ["database", "error", "only the other servers answer", pasted(failedStart(1), twoServe)],
  ["database", "error", "it names no server, and two answer", pasted(withoutId(...cannotLoad(0)), twoServe)],
  [
    "database",
    "past",
    "it names no server, and all answer",
    pasted(withoutId(...cannotLoad(0)), status("zk1", "follower"), twoServe),
  ],
  [
    "database",
    "error",
    "it is back after a good status",
    pasted(prompt, failedStart(1), status("zk1", "follower"), prompt, failedStart(1, 50)),
  ],
  ["database", "error", "an unknown host follows", pasted(failedStart(1), "Mode: follower\n")],
  ["digest", "error", "its server answers", pasted(logOf(2, badDigest), twoServe)],
  ["killed", "warning", "its pod runs", pasted(killed("zk-0"), runs("zk-0"))],
  ["killed", "error", "another pod runs", pasted(killed("zk-0"), runs("zk-1"))],
  ["killed", "error, warning", "one of two pods runs", pasted(killed("zk-0"), killed("zk-1"), runs("zk-1"))],
  ["tls", "past", "both peers vote", hears("tls", 2, 3)],
  ["tls", "error", "one of two peers votes", hears("tls", 2)],
  ["sasl-failed", "past", "its peer votes", hears("sasl-failed", 2)],
  ["sasl-failed", "error", "another peer votes", hears("sasl-failed", 3)],
  ["sasl-refused", "error", "its peers are unknown", logsOf({ 1: faultOf("sasl-refused") })],
  ["cannot-bind", "warning", "a log at level WARN goes on", logsOf({ 1: warns(11) })],
  ["cannot-bind", "error", "that log ends after ten seconds", logsOf({ 1: warns(10) })],
  ["cannot-bind", "error", "another log shows states", logsOf({ 1: warns(60), 2: looks(0, 2) })],
  [
    "overwritten",
    "error",
    "its server serves for a month",
    logsOf({ 1: [...faultOf("overwritten"), ...joins(100), works(30 * day)] }),
  ],
  [
    "overwritten",
    "past",
    "its server starts with the lost writes",
    ensembleOf({ 1: [...faultOf("overwritten"), ...startsWith(1000, 1, { zxid: "0x5", epoch: 7, leader: 3 })] }),
  ],
  [
    "slow-disk",
    "warning",
    "the days of service came before it",
    logsOf({ 1: [...joins(0), slowWrite(5 * day), works(5 * day + 60)] }),
  ],
  [
    "unreachable",
    "warning",
    "only the server that logged it recovers",
    logsOf({ 1: [...serves(1, ...repeatedRefusals(2)), works(30 * day)] }),
  ],
  ["not-in-list", "past", "its server joins with the right id", { "a.log": wrongId + logOf(1, ...joins(100)) }],
  ["not-in-list", "error", "another server joins", { "a.log": wrongId, "b.log": logOf(1, ...joins(100)) }],
  [
    "client-ahead",
    "error",
    "one of its two servers restarts",
    logsOf({ 1: [...faultOf("client-ahead"), ...joins(100)], 2: faultOf("client-ahead") }),
  ],
  [
    "slow-disk",
    "warning",
    "one of its two servers serves for days",
    logsOf({ 1: [...serves(1, slowWrite(5)), works(3 * day)], 2: [slowWrite(5)] }),
  ],
])("%s is %s if %s", async (kind, state, _, files) => {
  const { findings, explained } = await diagnoseFiles(files);
  const states = ofKind(kind, [...findings, ...explained]).map(({ past, severity }) => (past ? "past" : severity));
  expect(states.join(", ")).toBe(state);
});
