import { expect, test } from "vitest";
import {
  type ClientLog,
  hasServerLines,
  isServerLog,
  keepClientLines,
  matchExpiredSession,
  readClientLog,
  readConnectStrings,
  readExpiredSessions,
} from "../../../../src/real-ensembles/diagnose/evidence/client-log.ts";
import { findReconnectedClients } from "../../../../src/real-ensembles/diagnose/evidence/client-sessions.ts";
import type { TailBuffer } from "../../../../src/real-ensembles/diagnose/evidence/server-log/tail-buffer.ts";
import { logLine, paste } from "./paste.ts";

const opening = "Opening socket connection to server zk1:2181";
const opened = "Socket connection established";
const session = "Session establishment complete on server zk1:2181, negotiated timeout = 6000";
const refused = "java.net.ConnectException: Connection refused";
const expired = "KeeperErrorCode = Session expired";
const silence = (ms: number, id = "0x0") => `have not heard from server in ${ms}ms for sessionid ${id}`;
const slept = (ms: number) => `We slept ${ms}ms instead of 3000ms`;
const onDay = (day: number, text: string) => `2026-11-0${day} 10:00:00,000 WARN ${text}`;
const read = (...lines: string[]) =>
  readClientLog("app.log.1", ["INFO ClientCnxn", ...lines].join("\n"), 1) as ClientLog;
const tailOf = (text: string, isWhole = true) => ({ text, isWhole }) as TailBuffer;

test.each<[string, string[], object]>([
  ["refused", [opening, opened, refused], { servers: ["zk1:2181"], wasAcceptedLast: false, hadSession: false }],
  ["refused", [refused, opened, opening], { wasAcceptedLast: true }],
  ["refused", ["10.0.0.9:5000 -> zk2:2181 connection refused"], { servers: ["zk2:2181"] }],
  ["refused", [session, ` ${refused}`, "lookup cache"], { servers: [], evidence: { line: 3, text: refused } }],
  ["none", [refused, session], {}],
  ["unresolved", ["UnknownHostException: zk9"], { servers: ["zk9"] }],
  ["unresolved", [opening, "UnknownHostException: zk1"], { servers: ["zk1:2181"] }],
  ["unreached", [opening, "waiting", silence(4000), opened], {}],
  ["silent", [opening, opened, silence(4000)], {}],
  ["silent", [opening, silence(4000, "0x1a")], { hadSession: true }],
  ["silent", [opening, "KeeperErrorCode = ConnectionLoss"], {}],
  ["silent", [silence(179_999)], { pausedMs: null }],
  ["silent", [slept(29_999), expired], { hadSession: true }],
  ["closed", ["Session 0x1a failed", "Connection reset by peer"], { hadSession: true }],
  ["closed", ["State change: SUSPENDED"], { hadSession: true }],
  ["too-long", ["Packet len 5000000 is out of range"], { speaks: null }],
  ["foreign", [`Packet len ${Buffer.from("HTTP").readInt32BE()} is out of range`], {}],
  ["paused", [opening, silence(180_000)], { pausedMs: 180_000 }],
  ["paused", [slept(30_000), expired], { pausedMs: 30_000 }],
  [
    "paused",
    [session, silence(6000), slept(9000), silence(9000), silence(7000)],
    { pausedMs: 9000, evidence: { line: 4 } },
  ],
  ["none", [slept(90_000)], {}],
])("a client's trouble is %s after %j", (trouble, lines, details) => {
  expect(read(...lines)).toMatchObject({ trouble, ...details });
});

test("an exception has the time of the message above it", () => {
  expect(
    read(onDay(1, opening), onDay(2, "idle since 2026-11-01 09:00:00"), refused, onDay(3, opening)).lastAt,
  ).toContain("11-02");
});

test("a mixed log keeps the client's messages, with their stack traces", () => {
  const client = ["WARN ClientCnxn failed", refused];
  const lines = [
    "text",
    "kazoo.client failed",
    logLine,
    "KeeperException$NoNodeException",
    ...client,
    "INFO other",
    refused,
  ];
  expect(keepClientLines(lines.join("\n")).split("\n")).toEqual(["", "kazoo.client failed", "", "", ...client, "", ""]);
});

test("an empty myid field shows a server only if no client is named", () => {
  const texts = [
    logLine,
    "[myid:] started",
    "[myid:] ClientCnxn",
    "[myid:] Initiating client connection",
    onDay(1, "other"),
  ];
  expect(texts.filter(isServerLog)).toEqual(texts.slice(0, 2));
  expect(texts.filter(hasServerLines)).toEqual([logLine]);
});

test("an expired session belongs to the client that lost it", () => {
  const log = [
    "other",
    ...["0xa", "0xb", "0xc"].map((id) => `Expiring session ${id}, timeout of 6000ms exceeded`),
  ].join("\n");
  const sessions = readExpiredSessions("zk.log", tailOf(log));
  expect(matchExpiredSession(read(silence(1, "0xc"), silence(1, "0xb")), sessions)?.evidence.line).toBe(4);
  expect(matchExpiredSession(read(refused, silence(1, "0xb")), sessions)?.session).toBe("0xb");
  expect(matchExpiredSession(read("sessionid = 0xa"), sessions)).toBeUndefined();
  expect(readExpiredSessions("zk.log", tailOf(log, false))).toEqual([]);
});

test("a connect string needs two different servers", () => {
  const text = paste("zk=a:2181,a:2181", "zookeeper.connect=a:2181, b:2181/kafka", "hbase.zookeeper.quorum=c,d");
  expect(readConnectStrings(text)).toMatchObject([
    { servers: ["a:2181", "b:2181"], evidence: { line: 2 } },
    { servers: ["c", "d"] },
  ]);
});

test.each([
  ["a later session", refused, "app.log", onDay(3, session), true],
  ["an earlier session", refused, "app.log", onDay(1, session), false],
  ["a session without a time", refused, "app.log", session, false],
  ["another program", refused, "other.log", onDay(3, session), false],
  ["the same file", refused, "app.log.1", onDay(3, session), false],
  ["a session a day after a pause", silence(200_000), "app.log", onDay(3, session), false],
  ["a session two days after a pause", silence(200_000), "app.log", onDay(4, session), true],
])("an error is over if another rotation shows a later session: %s", async (_, error, file, line, isOver) => {
  const client = read(onDay(2, error));
  const end = `\n${onDay(9, "end")}\n`;
  async function* reread() {
    for (const part of [line.slice(0, 40), line.slice(40), end, end]) yield Buffer.from(part);
  }
  const expected = isOver ? [client] : [];
  expect(await findReconnectedClients([client], [{ file, tail: tailOf(line + end) }], undefined)).toEqual(expected);
  expect(await findReconnectedClients([client], [{ file, tail: tailOf(end, false) }], reread)).toEqual(expected);
  expect(await findReconnectedClients([client], [{ file, tail: tailOf(end, false) }], undefined)).toEqual([]);
});
