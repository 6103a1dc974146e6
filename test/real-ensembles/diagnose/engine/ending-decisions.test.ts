import { describe, expect, test } from "vitest";
import type { Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { problems } from "../support/ending-cases.ts";
import { looks, losesLeader, rejoins, starts, startsWith } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, notificationEntry, timedOutEntry } from "../support/log-builder.ts";
import { day, joins, logOf, runsAlone, slowWrite, startsAlone, withoutId, works } from "../support/long-logs.ts";
import { aborts, cannotLoad, ensembleOf, logsOf, notServing } from "../support/small-ensembles.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

/** Such as "error" or "past note", for each finding of that kind in `--json`. */
async function stateOf(kind: Kind, files: Files): Promise<string> {
  const { findings, explained } = await diagnoseFiles(files);
  const found = [...findings, ...explained].filter((finding) => finding.kind === kind);
  return found.map(({ past, severity }) => (past ? `past ${severity}` : severity)).join() || "gone";
}

/** The lines with which server `sid` logs a problem of that kind. */
function linesOf(kind: Kind, sid = 1): LogEntry[] {
  const entries = problems[kind]?.logs?.[1] ?? expect.fail(`${kind} has no log of S1`);
  return entries.map(([seconds, text, ...below]) => [
    seconds,
    text.replace(/(?<=myid=|My id = )1/, `${sid}`),
    ...below,
  ]);
}

const delayed = (by: number, entries: LogEntry[]) =>
  entries.map(([seconds, ...rest]): LogEntry => [seconds + by, ...rest]);
const restartsAt = (seconds: number, sid = 1) => startsWith(seconds, sid, { zxid: "0x0", epoch: 0, leader: 3 });
const foreignAddress = (seconds: number): LogEntry => [
  seconds,
  "Exception while listening",
  "java.net.BindException: Cannot assign requested address",
];
const refusedByLeader = [0, 5].map((seconds) => losesLeader(seconds, "java.net.ConnectException: Connection refused"));

describe("a declared ending", () => {
  sampleEach<Kind>(["cannot-follow", "fips-digest", "client-ahead", "command-blocked", "tls"])(
    "ends %s only if all its servers show it",
    async (kind) => {
      const repaired = [...linesOf(kind), ...restartsAt(300), works(5000)];
      expect(await stateOf(kind, ensembleOf({ 1: repaired }))).toBe("past note");
      expect(await stateOf(kind, ensembleOf({ 1: repaired, 2: linesOf(kind, 2) }))).toBe("error");
    },
  );

  sampleEach<[Kind, string, string, LogEntry[]]>([
    ["command-blocked", "less than an hour of service", "error", [...restartsAt(300), works(3000)]],
    ["fips-digest", "a start within seconds", "past note", restartsAt(5)],
    ["client-ahead", "a start within seconds", "error", restartsAt(5)],
    ["cannot-bind", "service without a start", "error", rejoins(100, 1, 3)],
    ["sasl-refused", "votes of all members", "past note", [notificationEntry(20, 2), notificationEntry(20, 3)]],
    ["follower-returns", "service of the follower alone", "past note", [...rejoins(100, 1, 3), works(1000)]],
  ])("leaves %s, after %s, as: %s", async (kind, _, state, later) => {
    expect(await stateOf(kind, ensembleOf({ 1: [...linesOf(kind), ...later] }))).toBe(state);
  });

  sampleEach<[Kind, string, string, LogEntry[]]>([
    ["digest", "a start without data", "past note", restartsAt(100)],
    ["aborted", "a start that reaches an election", "past note", [starts(100, 1), ...looks(100, 1)]],
    ["myid-missing", "a start that fails later", "past note", [starts(100, 1), ...cannotLoad(101)]],
    ["ended", "a new role", "past note", rejoins(20, 1, 3)],
    ["not-serving", "a minute without it", "gone", looks(110, 1)],
  ])("leaves %s, after %s, as: %s, but not on another server", async (kind, _, state, later) => {
    const repaired = [...linesOf(kind), ...later];
    expect(await stateOf(kind, ensembleOf({ 1: repaired }))).toBe(state);
    expect(await stateOf(kind, ensembleOf({ 1: repaired, 2: linesOf(kind, 2) }))).toMatch(/^error/);
  });

  sampleEach<[string, string, LogEntry[]]>([
    ["both servers stay up", "past note", [works(1000)]],
    ["one of them does not serve", "error", looks(200, 2)],
  ])("leaves a loop of restarts, if %s, as: %s", async (_, state, later) => {
    const kind = "stopped-outside";
    const files = ensembleOf({ 1: [...linesOf(kind), works(1000)], 2: [...linesOf(kind, 2), ...later] });
    expect(await stateOf(kind, files)).toBe(state);
  });

  test("lowers the rejections in two excerpts to a warning only if both go on without them", async () => {
    const rejections = linesOf("not-serving").slice(1);
    const goesOn: LogEntry[] = [...rejections, [110, "no news"]];
    const third = looks(0, 3);
    expect(await stateOf("not-serving", logsOf({ 1: goesOn, 2: goesOn, 3: third }))).toBe("warning");
    expect(await stateOf("not-serving", logsOf({ 1: goesOn, 2: rejections, 3: third }))).toBe("error");
  });

  test("ends damage to the data of two servers only if both start without data", async () => {
    const damage: LogEntry = [1, "Got zxid 0x100000007 expected 0x100000005"];
    const emptied = (sid: number) => [damage, ...restartsAt(100, sid)];
    expect(await stateOf("mishap", ensembleOf({ 1: emptied(1), 2: emptied(2) }))).toBe("past note");
    expect(await stateOf("mishap", ensembleOf({ 1: emptied(1), 2: [damage] }))).toBe("warning");
  });

  test("ends the warning of a rule that also has errors only if it renews the process or its threads", async () => {
    const slowSnapshot: LogEntry = [10, "Snapshot taken in 90000 ms"];
    const threadEnds: LogEntry = [
      10,
      "Severe unrecoverable error, from thread : FollowerRequestProcessor:1",
      "java.net.SocketException: Socket closed",
    ];
    expect(await stateOf("standstill", logsOf({ 1: [slowSnapshot, ...restartsAt(100)] }))).toBe("warning");
    expect(await stateOf("ended", logsOf({ 1: [threadEnds] }))).toBe("warning");
    expect(await stateOf("ended", logsOf({ 1: [threadEnds, ...rejoins(20, 1, 3)] }))).toBe("past note");
  });

  test("ends an error without an id only by a restart in the same log", async () => {
    const failure = withoutId(...linesOf("fips-digest"));
    const restart = withoutId(...runsAlone(100));
    expect(await stateOf("fips-digest", { "a.log": failure + restart })).toBe("past note");
    expect(await stateOf("fips-digest", { "a.log": failure, "b.log": restart })).toBe("error");
  });

  test("does not end an error that a file shows", async () => {
    const files = { ...ensembleOf({ 1: restartsAt(100) }), "zk1/myid": "one\n" };
    expect(await stateOf("myid-not-number", files)).toBe("error");
  });

  sampleEach<[string, string, LogEntry[]]>([
    ["shows no state", "past note", [slowWrite(101)]],
    ["only looks", "warning", looks(101, 2)],
  ])("service of S1, while S2 %s, leaves their malformed votes as: %s", async (_, state, later) => {
    const malformed = linesOf("mishap").slice(-1);
    const ofS2 = [...malformed, ...later];
    expect(await stateOf("mishap", logsOf({ 1: [...malformed, ...joins(100)], 2: ofS2 }))).toBe(state);
    expect(await stateOf("mishap", logsOf({ 1: joins(100), 2: ofS2 }))).toBe("warning");
  });

  const allJoin = ensembleOf(Object.fromEntries([1, 2, 3].map((sid) => [sid, restartsAt(100, sid)])));
  const failedStart = withoutId(...cannotLoad(10));
  sampleEach<[string, string, Kind, Files]>([
    [
      "a start that failed in two logs",
      "past note",
      "cannot-bind",
      { "a.out": withoutId(foreignAddress(10)), "b.out": withoutId(foreignAddress(5)) },
    ],
    [
      "a start that also failed in another folder",
      "error",
      "cannot-bind",
      { "a.out": withoutId(foreignAddress(10)), "other/b.out": withoutId(foreignAddress(5)) },
    ],
    ["a failed start without an id", "past note", "database", { "a.out": failedStart }],
    ["the failed start of an outsider", "error", "database", { "a.out": logOf(7, ...cannotLoad(10)) }],
    ["a failed start in another folder", "error", "database", { "other/a.out": failedStart }],
    ["a failure at run time", "error", "open-files", { "a.out": withoutId(...linesOf("open-files")) }],
  ])("a good start of all members leaves %s as: %s", async (_, state, kind, files) => {
    expect(await stateOf(kind, { ...allJoin, ...files })).toBe(state);
  });

  const unlisted = aborts(10, "java.lang.RuntimeException: My id 7 not in the peer list");
  const fips = (seconds: number, sid = 7) => logOf(sid, ...delayed(seconds, linesOf("fips-digest")));
  const inContainer = (name: string, log: string) => log.replace(/^(?=.)/gm, `${name} | `);
  const correctedAfter = (problem = "") =>
    logOf(7, starts(9, 7)) + problem + logOf(7, ...unlisted) + logOf(1, ...joins(100));
  sampleEach<[string, string, Files]>([
    ["in the first moment under the wrong id", "past note", { "a.log": correctedAfter(fips(9)) }],
    ["in the last moment under the wrong id", "past note", { "a.log": correctedAfter(fips(10)) }],
    ["that went on in another log", "error", { "a.log": correctedAfter(fips(9)), "b.log": fips(50) }],
    ["in another log", "error", { "a.log": correctedAfter(), "b.log": fips(9.5) }],
    [
      "of an earlier container",
      "error",
      { "a.log": inContainer("zoo7", fips(1)) + inContainer("zoo1", correctedAfter()) },
    ],
    ["of another id", "error", { "a.log": correctedAfter(fips(10, 8)) }],
  ])("a corrected id leaves a problem %s as: %s", async (_, state, files) => {
    expect(await stateOf("fips-digest", files)).toBe(state);
  });
});

describe("long service", () => {
  sampleEach<[string, string, LogEntry[]]>([
    ["of more than a day ago", "past note", [...joins(0), slowWrite(day - 1), works(2 * day)]],
    ["of just a day ago", "warning", [...joins(0), slowWrite(day), works(2 * day)]],
    [
      "that went on for longer",
      "warning",
      [...joins(0), ...[0.5, 1, 1.5, 2, 2.5, 3].map((days) => slowWrite(days * day)), works(5 * day)],
    ],
    ["of more than eight days ago", "past note", [slowWrite(9), ...joins(8 * day), works(8 * day + 10)]],
    ["of just eight days ago", "warning", [slowWrite(10), ...joins(8 * day), works(8 * day + 10)]],
  ])("leaves a slow disk %s as: %s", async (_, state, entries) => {
    expect(await stateOf("slow-disk", logsOf({ 1: entries }))).toBe(state);
  });

  sampleEach<[Kind, string, string]>([
    ["cannot-follow", "past note", "past note"],
    ["bad-greeting", "warning", "past note"],
    ["not-serving", "gone", "gone"],
    ["digest", "error", "error"],
    ["data-lost", "error", "error"],
  ])("after a restart leaves %s at first as: %s, and days later as: %s", async (kind, atFirst, later) => {
    const until = (seconds: number) => ensembleOf({ 1: [...linesOf(kind), ...joins(300), works(seconds)] });
    expect(await stateOf(kind, until(4000))).toBe(atFirst);
    expect(await stateOf(kind, until(2 * day))).toBe(later);
  });

  sampleEach<[Kind, string]>([
    ["leader-silent", "past note"],
    ["bad-greeting", "warning"],
    ["open-files", "error"],
  ])("without a restart leaves %s as: %s", async (kind, state) => {
    expect(await stateOf(kind, ensembleOf({ 1: [...linesOf(kind), ...rejoins(300, 1, 3), works(2 * day)] }))).toBe(
      state,
    );
  });

  const servesAfter = (entries: LogEntry[], sid = 1) => [...entries, ...rejoins(300, sid, 3), works(2 * day)];
  const timesOut = [...joins(0), ...delayed(60, linesOf("leader-silent"))];
  const voterLeaves: LogEntry[] = [
    [0, "LEADING"],
    [1, "Quit leading due to voter changed mind."],
  ];
  sampleEach<[Kind, string, string, Files]>([
    ["leader-silent", "its leader has no log", "warning", logsOf({ 1: servesAfter(timesOut) })],
    [
      "slow-disk",
      "its server is unknown",
      "warning",
      { ...logsOf({ 2: servesAfter([], 2) }), "a.log": withoutId(slowWrite(10)) },
    ],
    ["bad-greeting", "no server is known", "warning", { "a.log": withoutId([1, "Invalid server id: -65536"]) }],
    ["voter-left", "only time has passed", "warning", logsOf({ 1: servesAfter(voterLeaves) })],
    [
      "mishap",
      "the process that logged it still runs",
      "warning",
      logsOf({ 1: servesAfter([[1, "Error occurred while purging."]]) }),
    ],
    ["stand-alone", "it is only a note", "note", logsOf({ 1: [...startsAlone(0), works(2 * day)] })],
    ["tls", "its server was restarted", "past note", logsOf({ 1: servesAfter([...linesOf("tls"), starts(299, 1)]) })],
    [
      "tls",
      "one of its two servers was restarted",
      "error",
      logsOf({ 1: servesAfter([...linesOf("tls"), starts(299, 1)]), 2: servesAfter(linesOf("tls"), 2) }),
    ],
  ])("leaves %s, if %s, as: %s", async (kind, _, state, files) => {
    expect(await stateOf(kind, files)).toBe(state);
  });

  test("does not end a problem that a file shows too", async () => {
    const logs = logsOf({ 1: [...linesOf("open-files"), ...joins(300), works(2 * day)] });
    const unit = "[Service]\nExecStart=/opt/zookeeper/bin/zkServer.sh start-foreground\nLimitNOFILE=1024\n";
    expect(await stateOf("open-files", logs)).toBe("past note");
    expect(await stateOf("open-files", { ...logs, "zookeeper.service": unit })).toBe("warning");
  });
});

describe("a log at level WARN", () => {
  const goesOn = (entries: LogEntry[]) => [...entries, slowWrite(60)];
  const exits = [...refusedByLeader, ...cannotLoad(10)];
  sampleEach<[Kind, string, string, Files]>([
    ["cannot-follow", "one of its servers logs on", "warning", logsOf({ 1: goesOn(refusedByLeader), 2: exits })],
    ["cannot-follow", "its only server has exited", "error", logsOf({ 1: goesOn([]), 2: exits })],
    ["not-serving", "a status shows it", "error", { ...logsOf({ 1: goesOn([]) }), ...notServing(1) }],
    [
      "cannot-bind",
      "one of its servers logs on",
      "error",
      logsOf({ 1: goesOn([foreignAddress(0)]), 2: [foreignAddress(0)] }),
    ],
    [
      "other-epoch",
      "it is only a note",
      "note",
      logsOf({
        3: goesOn([
          [1, "NEWLEADER ACK from sid: 2 is from a different epoch - current 0x500000000 received 0x400000000"],
        ]),
      }),
    ],
    ["fips-digest", "its server logs on without a restart", "error", logsOf({ 1: goesOn(linesOf("fips-digest")) })],
  ])("leaves %s, if %s, as: %s", async (kind, _, state, files) => {
    expect(await stateOf(kind, files)).toBe(state);
  });
});

describe("a status", () => {
  const status = (host: string, mode: string) => `[root@${host} ~]# zkServer.sh status\nMode: ${mode}\n`;
  const goodStatus = status("zk1", "follower");
  const badConfig = (host: string) => `[root@${host} ~]# cat zoo.cfg\n${cfg([1, 2, 3], "syncLimit=0")}`;
  const shownLog = (entries: LogEntry[]) => `[root@zk1 ~]# cat zookeeper.out\n${logOf(1, ...entries)}`;

  sampleEach<[Kind, string, string, Files]>([
    ["refused-setting", "above it on its host", "past note", { "a.txt": badConfig("zk1") + goodStatus }],
    ["refused-setting", "above it on another host", "error", { "a.txt": badConfig("zk2") + goodStatus }],
    ["refused-setting", "below it", "error", { "a.txt": goodStatus + badConfig("zk1") }],
    [
      "database",
      "in another file",
      "error",
      { "a.txt": shownLog(looks(0, 1)) + goodStatus, "b.txt": shownLog(cannotLoad(50)) },
    ],
    ["digest", "above it on its host", "error", { "a.txt": shownLog(linesOf("digest")) + goodStatus }],
    ["stand-alone", "in its own line", "error", { "a.txt": status("zk2", "leader") + status("zk1", "standalone") }],
    ["stand-alone", "that is only a note", "note", { "a.txt": shownLog(startsAlone(0)) + status("zk1", "standalone") }],
  ])("leaves %s %s as: %s", async (kind, _, state, files) => {
    expect(await stateOf(kind, files)).toBe(state);
  });

  test.each([
    ["standalone", "past note"],
    ["follower", "error"],
  ])("of an unnamed %s leaves a failed start above it as: %s", async (mode, state) => {
    const text = `$ cat zookeeper.out\n${withoutId(...cannotLoad(0))}$ zkServer.sh status\nMode: ${mode}\n`;
    expect(await stateOf("database", { "a.txt": text })).toBe(state);
  });

  const calls = (...peers: number[]) =>
    [1, 20, 40].flatMap((seconds) => peers.map((peer) => timedOutEntry(seconds, peer)));
  test.each<[string, string, LogEntry[]]>([
    ["failed calls between two servers", "past note", calls(2)],
    ["failed calls between three servers", "warning", calls(2, 3)],
  ])("of two unknown hosts below the log leaves %s as: %s", async (_, state, entries) => {
    const text = logOf(1, ...entries) + status("alpha", "leader") + status("beta", "follower");
    expect(await stateOf("unreachable", { "a.txt": text })).toBe(state);
  });

  test("below the log leaves the note about a brief failure as it is", async () => {
    const failure = logOf(1, ...looks(0, 1), [
      1,
      "Cannot open channel to 2 at election address zk2:3888",
      "java.net.UnknownHostException: zk2",
    ]);
    expect(await stateOf("unresolved", { "a.txt": failure + goodStatus + status("zk2", "leader") })).toBe("note");
  });
});
