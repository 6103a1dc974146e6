/** If `diagnose` finds no leader at the end of the logs, `explain` begins with that too. */
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { broken, follows, leads, looks, starts } from "../diagnose/support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../diagnose/support/log-builder.ts";
import { readSpecialLogs } from "../diagnose/support/special-logs.ts";
import { readLogs } from "../logs/support/all-recordings.ts";
import { type Logs, traceLogs } from "./support/trace-logs.ts";

async function openingOf(command: string, files: Logs, ...options: string[]): Promise<string> {
  const { out } = await run([command, ...Object.keys(files), ...options], { files });
  return (out.split("\n\n")[0] ?? "").replace(/\s+/g, " ");
}

async function expectNoLeader(files: Logs): Promise<void> {
  expect(await openingOf("diagnose", files)).toMatch(/^(The ensemble does not work|These logs do not show a leader)/);
  expect(await openingOf("explain", files)).toMatch(/^There is no leader/);
}

describe("in real logs", () => {
  test.each(["new-machine-of-five", "older-copy"])("%s ends without a leader, and its clocks agree", async (name) => {
    const files = readSpecialLogs(name);
    await expectNoLeader(files);
    expect((await traceLogs(files)).header.logs?.skew).toBeUndefined();
  });

  test("a restored server that repeats a vote with data causes no skew", async () => {
    const logs = Object.entries(readSpecialLogs("new-machine-of-five"));
    const withData = logs.map(([file, text]) => [file, text.replace(/(zxid[:=])0x0\b/g, "$10x7")]);
    expect((await traceLogs(Object.fromEntries(withData))).header.logs?.skew).toBeUndefined();
  });

  test("a server with wrong ports does not end the term of the others' leader", async () => {
    const files = readLogs("fixtures/episodes/today/wrong-peer-ports");
    expect(await openingOf("explain", files)).toMatch(/^S3 leads/);
    const ofFollowers = Object.entries(files).filter(([file]) => !file.includes("zk3"));
    expect(await openingOf("explain", Object.fromEntries(ofFollowers))).toContain("S3 is elected");
  });

  test("the end comes before the election of a leader whose voters have left", async () => {
    const files = readSpecialLogs("two-full");
    const { "zk2.log": _, ...ofFollowers } = files;
    const opening = /^At the end, the trace shows no leader with a quorum\. S2 is elected/;
    expect(await openingOf("explain", ofFollowers)).toMatch(opening);
    expect(await openingOf("explain", files, "--full")).toMatch(opening);
    expect(await openingOf("explain", ofFollowers, "--lang", "zh")).toMatch(/^trace 结束时，看不出有/);
  });
});

interface Outage {
  /** These stop one after another. All other logs just end. */
  readonly stopped: readonly number[];
  /** Its peers refuse it on port 3888. */
  readonly restarted: number;
  readonly electionPort?: number;
  /** This server logs a line between the refusals. */
  readonly busy?: number;
}

const sids = [1, 2, 3];

/** S3 leads at first. */
function writeLogs({ stopped, restarted, electionPort = 3888, busy }: Outage): Logs {
  const logs = sids.map((sid) => {
    const entries: LogEntry[] = [starts(0, sid), [0, `My election bind port: zk${sid}/10.0.0.${sid}:${electionPort}`]];
    entries.push(...(sid === 3 ? leads(0, 3) : follows(0, sid, 3)));
    for (const [turn, peer] of stopped.entries()) {
      if (peer === sid) break;
      entries.push(broken(30 + 10 * turn, peer, sid));
    }
    if (sid === busy) entries.push([105, "Expiring session 0x1000038f6cb0000, timeout of 8000ms exceeded"]);
    if (sid === restarted) entries.push(...startsAlone(sid));
    return [`zk${sid}.log`, logOf(sid, ...entries)];
  });
  return Object.fromEntries(logs);
}

function startsAlone(sid: number): LogEntry[] {
  const peers = sids.filter((peer) => peer !== sid);
  const attempts = [101, 110, 120, 130].flatMap((seconds): LogEntry[] => [
    ...peers.map((peer) => refusedEntry(seconds, peer)),
    [seconds, "Notification time out: 12800 ms"],
  ]);
  return [starts(100, sid), ...looks(100, sid), notificationEntry(100, sid), ...attempts];
}

describe("if a server restarts and all its peers refuse it", () => {
  const outages = [[], [1], [2], [1, 2], [2, 1]].flatMap((stopped) =>
    sids.map((restarted) => ({ stopped, restarted })),
  );

  test.each(outages)("there is no leader after %j", (outage) => expectNoLeader(writeLogs(outage)));

  test.each([
    ["the leader still logs", { busy: 3 }],
    ["its follower still logs", { busy: 2 }],
    ["the peers listen on another port", { electionPort: 3999 }],
  ])("the leader stays if %s", async (_, difference) => {
    expect(await openingOf("explain", writeLogs({ stopped: [1], restarted: 1, ...difference }))).toMatch(/^S3 leads/);
  });
});
