/** A server's clock does not change the diagnosis. If the logs cannot tell, the report is inconclusive. */

import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sample, sampleEach } from "../../../support/tiers.ts";
import { readSpecialLogs } from "../support/special-logs.ts";
import { busyRecordings, filesOf, msOf, readMoments } from "./busy.ts";

type Files = Record<string, string>;

const timestamps = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/gm;
const formatTime = (ms: number) => new Date(ms).toISOString().slice(0, 23).replace("T", " ").replace(".", ",");

function shiftClock(files: Files, name: string, ms: number): Files {
  return { ...files, [name]: (files[name] ?? "").replace(timestamps, (at) => formatTime(msOf(at) + ms)) };
}

async function diagnose(files: Files) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { leader, following } = JSON.parse(out).service;
  return { code, leader, following };
}

const shiftsMs = [100, -100, 2000, 30_000];

test.each(sample(busyRecordings))("the exit code for %s holds with any one clock shifted", async (recording) => {
  const files = filesOf(readMoments(recording).at(-1)?.logs ?? new Map());
  const { code } = await diagnose(files);
  for (const [at, ms] of shiftsMs.entries()) {
    const name = `zk${(at % 3) + 1}.log`;
    expect([code, 4], `${name} by ${ms} ms`).toContain((await diagnose(shiftClock(files, name, ms))).code);
  }
});

describe("S2 is killed while it commits sessions", () => {
  const killed = readSpecialLogs("killed-ahead");
  const log = killed["zk2.log"] ?? "";
  const lastCommit = log.split(/(?<=\n)/).findLast((line) => line.includes("Committing global session")) ?? "";

  test("the report names S2, whose clock is really 80 ms ahead", async () => {
    const { code, out } = await run(["diagnose", ...Object.keys(killed)], { files: killed });
    expect(code).toBe(1);
    expect(out).toContain("S3 leads, and S1 follows. S2 has been");
    expect(out).toContain("S2 stops.");
  });

  sampleEach([[5000], [300], [10]])("S2 is down, even with %i lines in its last millisecond", async (count) => {
    const files = { ...killed, "zk2.log": log + lastCommit.repeat(count) };
    expect(await diagnose(files)).toEqual({ code: 1, leader: 3, following: [1] });
  });

  // No vote and no session is in two logs, so nothing shows how far the clocks differ.
  const ownSessions = log.slice(log.indexOf("\n", log.length - 20_000) + 1).replaceAll("session 0x", "session 0xf");
  const unrelated = { ...killed, "zk2.log": ownSessions.replace(/0xf(\w{15})\w/g, "0xf$1") };

  test.each([
    [500, 1],
    [10_000, 1],
    [40_000, 4],
    [8 * 3_600_000, 4],
  ])("with a clock that is %i ms ahead, and nothing to compare it by, the exit code is %i", async (ms, code) => {
    const report = await diagnose(shiftClock(unrelated, "zk2.log", ms));
    expect(report.code).toBe(code);
    expect(report.following).not.toContain(2);
  });
});

test("a follower that restarts after the end of its leader's log is not in doubt", async () => {
  const { "zk2.log": follower = "", "zk3.log": leader = "" } = readSpecialLogs("followers-reboot");
  const lines = (text: string) => text.split(/(?<=\n)(?=20)/);
  const early = lines(leader).filter((line) => line.slice(11, 19) < "19:16:30");
  const files = { "zk1.log": readSpecialLogs("followers-reboot")["zk1.log"] ?? "", "zk2.log": follower };
  const { out } = await run(["diagnose", "zk1.log", "zk2.log", "zk3.log"], {
    files: { ...files, "zk3.log": early.join("") },
  });
  expect(out).not.toMatch(/S1 (?:may be|has probably been) down/);
});
