import { readdirSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { run, runIn } from "../../../cli/fake-io.ts";
import { broken, follows, leads, looks, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf } from "../support/log-builder.ts";

const squeeze = (text: string) => text.replace(/\s+/g, " ").trim();
const firstParagraph = (text: string) => squeeze(text.split("\n\n")[0] ?? "");

async function reportOn(name: string, ...options: string[]): Promise<string> {
  const folder = `fixtures/incidents/${name}`;
  const servers = readdirSync(folder).filter((file) => file.startsWith("zk"));
  return (await runIn(folder, ["diagnose", ...servers, ...options])).out;
}

async function reportOnFiles(files: Readonly<Record<string, string>>, ...options: string[]): Promise<string> {
  return (await run(["diagnose", ...Object.keys(files), ...options], { files })).out;
}

/** S3 leads S1 and S2. Each log then goes on with its `later` entries. */
function ensemble(later: Readonly<Record<number, readonly LogEntry[]>>): Record<string, string> {
  const log = (sid: number) =>
    logOf(sid, starts(0, sid), ...(sid === 3 ? leads(0, 3) : follows(0, sid, 3)), ...(later[sid] ?? []));
  return { "zk1.log": log(1), "zk2.log": log(2), "zk3.log": log(3), "zoo.cfg": cfg([1, 2, 3]) };
}

describe("the first paragraph", () => {
  test.each([
    ["03-slow-snapshot", "The ensemble works at the end of the logs: S2 leads, and S1 follows. S3 is missing."],
    ["31-majority-down", "The ensemble does not work at the end of the logs: no leader has a quorum."],
    ["17-blocked-election-port", "The ensemble does not work at the end of the logs: no leader has a quorum."],
    ["280-full-disk", "The ensemble works at the end of the logs"],
    ["517-blocked-restart", "The ensemble works at the end of the logs: S2 leads, and S3 follows. S1 is missing."],
    ["13-wipe-with-loss", "Some writes after zxid 0x100000078 were lost."],
  ])("of %s says: %s", async (name, sentence) => {
    expect(firstParagraph(await reportOn(name))).toContain(sentence);
  });

  test("says that two servers lead, and not that the ensemble works", async () => {
    const text = await reportOnFiles({ "a.txt": "=== 10.0.0.1 ===\nMode: leader\n=== 10.0.0.2 ===\nMode: leader\n" });
    expect(firstParagraph(text)).toBe(
      "Writes may be lost, because the ensemble is split: it has more than one leader.",
    );
  });

  test("names lost data in Chinese", async () => {
    const text = firstParagraph(await reportOn("13-wipe-with-loss", "--lang", "zh-CN"));
    expect(text.replaceAll(" ", "")).toContain("zxid0x100000078之后的部分写入已经丢失。");
  });

  test("names no loss if the other servers still have the data of an emptied server", async () => {
    const emptied = [...looks(30, 1, "0x100000005"), starts(60, 1), ...looks(60, 1, "0x0"), ...follows(61, 1, 3)];
    const text = await reportOnFiles(ensemble({ 1: emptied }));
    expect(text).toContain("restarted with less data");
    expect(firstParagraph(text)).not.toContain("lost");
  });

  test("does not call the ensemble broken if the servers without a log may have a leader", async () => {
    const { out } = await runIn("fixtures/incidents/31-majority-down", ["diagnose", "zk3"]);
    expect(squeeze(out)).toContain("S1 and S2 may have a leader without S3.");
    expect(squeeze(out)).not.toMatch(/ensemble (?:works|does not work)/);
  });

  test("does not say that the ensemble works on the word of a leader that names no follower", async () => {
    const text = await reportOnFiles({
      "zk3.log": logOf(3, [0, "LEADING"], [1, "Peer state changed: leading - broadcast"]),
    });
    expect(firstParagraph(text)).toMatch(/^At the end of the logs, S3 leads\./);
  });

  test.each([
    [[1], true],
    [[3], false],
    [[1, 2], false],
  ])("with full disks on %j, says that the ensemble works: %s", async (sids, works) => {
    const fails = (sid: number): LogEntry[] => [
      [
        60,
        `Severe unrecoverable error, from thread : SyncThread:${sid}`,
        "java.io.IOException: No space left on device",
      ],
    ];
    const text = await reportOnFiles(ensemble(Object.fromEntries(sids.map((sid) => [sid, fails(sid)]))));
    expect(text).toContain("disk");
    expect(text.startsWith("The ensemble works")).toBe(works);
  });
});

describe("the report says each thing once", () => {
  test("a resolved problem has its evidence, but no effect or fix", async () => {
    const text = await reportOn("07-term-follower");
    expect(squeeze(text)).toMatch(
      /Resolved \[cannot-follow\]: Server S3 cannot follow leader S4: .* \(2 times at 19:04:41\) zk3\S+:176 /,
    );
    expect(text).not.toMatch(/Effect:|Fix:/);
  });

  test.each([
    ["01-majority-down", "quorum-lost", "lost its quorum"],
    ["23-pause-leader", "leader-silent", "received nothing"],
    ["09-pause-follower", "follower-silent", "received nothing"],
    ["63-slow-snapshot", "follower-silent", "did not finish"],
  ])("in %s, only the JSON has the finding %s, which restates an incident", async (name, kind, words) => {
    expect(squeeze(await reportOn(name))).not.toContain(words);
    expect(await reportOn(name, "--json")).toContain(`"kind": "${kind}"`);
  });

  test("an outage tells its own cause, although the absence above it begins with the same stop", async () => {
    const returns = (sid: number) => [starts(200, sid), ...follows(200, sid, 3)];
    const leader = [broken(60, 1, 3), broken(120, 2, 3), ...looks(121, 3), ...leads(200, 3)];
    const text = await reportOnFiles(ensemble({ 1: returns(1), 2: [broken(60, 1, 2), ...returns(2)], 3: leader }));
    expect(squeeze(text)).toMatch(/S1 served no clients .* No client could write for [^:]* Cause: S1 and S2 stopped\./);
  });

  test("two problems in a row with the same fix print it once", async () => {
    const fails = (path: string, sid: number) =>
      logOf(sid, [0, "Unexpected exception, exiting abnormally", `java.lang.IllegalStateException: ${path}`]);
    const text = await reportOnFiles({ "zk1.log": fails("one", 1), "zk2.log": fails("other", 2) });
    const fixes = text.match(/Fix: .*/g);
    expect(fixes).toEqual([expect.not.stringContaining("The same"), "Fix: The same as the previous fix."]);
  });

  test("the fix of such a finding stays", async () => {
    expect(await reportOn("63-slow-snapshot")).toContain("Fix: Raise initLimit");
  });

  test("a stop that begins an outage and an absence is told once, and so is the advice for all stops", async () => {
    const text = squeeze(await reportOn("05-term-leader"));
    expect(text.match(/Leader S\d stops/g)).toEqual(["Leader S2 stops", "Leader S3 stops"]);
    expect(text.match(/Check systemd/g)).toHaveLength(1);
    expect(text).toContain("for why S2 and S3 stopped");
  });

  test("a server that exits because its election port is in use has a known error", async () => {
    const fails: LogEntry[] = [
      starts(60, 2),
      [61, "Exception while listening to address /10.0.0.2:3888", "java.net.BindException: Address already in use"],
      [64, "Exiting JVM with code 14"],
    ];
    const returns = [starts(600, 2), ...follows(601, 2, 3)];
    const text = squeeze(await reportOnFiles(ensemble({ 2: [...fails, ...returns], 3: [broken(59, 2, 3)] })));
    expect(text).toMatch(/S2 stops\..*S2 cannot listen on its election port/);
    expect(text).not.toContain("Check systemd");
  });
});

describe("dates", () => {
  const outageAt = (seconds: number) =>
    ensemble({
      1: [...looks(seconds, 1), ...follows(seconds + 20, 1, 3)],
      2: [...looks(seconds, 2), ...follows(seconds + 20, 2, 3)],
      3: [...looks(seconds, 3), ...leads(seconds + 20, 3)],
    });

  test("an incident has no date if the logs cover one day", async () => {
    expect(await reportOnFiles(outageAt(600))).toMatch(/^10:10:00 to 10:10:20: /m);
  });

  test("an incident has its date if the logs begin on an earlier day", async () => {
    const nextDay = Object.entries(outageAt(600)).map(([file, text]) => [
      file,
      text.replaceAll("-22 10:10", "-23 10:10"),
    ]);
    expect(await reportOnFiles(Object.fromEntries(nextDay))).toMatch(/^2026-11-23 10:10:00 to 10:10:20: /m);
  });

  test.each([
    ["en", /^2026-12-26 19:03:03 to 19:03:43: [\s\S]*2026-12-26\s+19:03:43\)/m],
    ["zh-CN", /^2026-12-26 19:03:03 至 19:03:43：/m],
  ])("an incident and a finding have their date if routine lines follow days later: %s", async (language, dated) => {
    const later =
      "2027-01-05 19:03:53,254 [myid:] - INFO  [CommitProcessor:1:LearnerSessionTracker@116] - Committing global session 0x1\n";
    const logs = [1, 2, 3].map((sid) => {
      const log = gunzipSync(readFileSync(`fixtures/incidents/01-majority-down/zk${sid}/zookeeper.log.gz`));
      return [`zk${sid}.log`, log.toString() + later];
    });
    expect(await reportOnFiles(Object.fromEntries(logs), "--lang", language)).toMatch(dated);
  });
});
