/** The tail of a busy log covers seconds. Compares reports on such cuts with what the servers really did. */

import { describe, expect, test } from "vitest";
import { createSeededRandom } from "../../../../src/core/simulation/seeded-random.ts";
import { run } from "../../../cli/fake-io.ts";
import { runs, seedOf } from "../../../support/property-runs.ts";
import { isQuickTier, sample, slowTest } from "../../../support/tiers.ts";
import {
  busyRecordings,
  cutEach,
  filesOf,
  type Line,
  type Logs,
  logsAt,
  type Moment,
  msOf,
  only,
  readMoments,
  tails,
} from "./busy.ts";

async function ask(command: string, logs: Logs, ...options: string[]) {
  const files = filesOf(logs);
  const { out, err, code } = await run([command, ...Object.keys(files), ...options], { files });
  const [opening = ""] = out.split("\n\n");
  return { out, err, code, opening: opening.replace(/\s+/g, " ") };
}

const subsets = [[1, 2, 3], [1, 2, 3], [1, 2, 3], [1, 2], [1, 3], [2, 3], [1], [2], [3]];

/** Cuts by lines, by time, or by both: one log was copied 20 s before the others. */
function chooseCut({ at, logs }: Moment, random: () => number): { what: string; logs: Logs } {
  const pick = <T>(choices: readonly T[]) => choices[Math.floor(random() * choices.length)] as T;
  const sids = pick(subsets);
  const [count, seconds, early] = [pick([20, 50, 100, 200, 500]), pick([10, 30, 60, 120]), pick(sids)];
  const given = only(logs, sids);
  const before = (ms: number, agoSeconds: number) => ms < msOf(at) - agoSeconds * 1000;
  const recent = cutEach(given, (lines) => lines.filter(({ ms }) => !before(ms, seconds)));
  const apart = cutEach(given, (lines, sid) => lines.filter(({ ms }) => sid !== early || before(ms, 20)));
  return pick([
    { what: `the last ${count} lines of ${sids}`, logs: tails(given, count) },
    { what: `the last ${count} lines of ${sids}`, logs: tails(given, count) },
    { what: `the last ${seconds} s of ${sids}`, logs: recent },
    { what: `${count} lines of ${sids}, of ${early} earlier`, logs: tails(apart, count) },
  ]);
}

/** A report can know of a fault only if the log of a running server goes on after it. A hang shows after syncLimit. */
function showsFault({ states, outSince }: Moment, logs: Logs, since: string | undefined): boolean {
  const delayMs = Object.values(states).includes("hung") ? 12_000 : 2000;
  const running = [...logs].filter(([sid]) => outSince[sid] === undefined);
  return since !== undefined && running.some(([, lines]) => (lines.at(-1)?.ms ?? 0) > msOf(since) + delayMs);
}

async function findFalseClaims(moment: Moment, logs: Logs): Promise<string[]> {
  const { outSince, outageSince } = moment;
  const [report, explanation] = [await ask("diagnose", logs), await ask("explain", logs)];
  const claims: string[] = [];
  const isOutage = showsFault(moment, logs, outageSince);
  if (isOutage && report.code === 0) claims.push("exit code 0 in an outage");
  if (isOutage && report.opening.includes("The ensemble works")) claims.push("works in an outage");
  const dead = [1, 2, 3].filter((sid) => logs.has(sid) && showsFault(moment, logs, outSince[sid]));
  for (const [command, { opening }] of Object.entries({ diagnose: report, explain: explanation })) {
    const leader = /\bS(\d) leads\b/.exec(opening)?.[1];
    if (leader && (isOutage || dead.includes(Number(leader)))) claims.push(`${command} says that S${leader} leads`);
  }
  if (dead.length > 0 && report.out.includes("No problem found")) claims.push(`passes over the dead ${dead}`);
  if (Object.keys(outSince).length === 0 && report.code === 1) claims.push("a false alarm");
  return claims;
}

describe.each(busyRecordings)("%s", (recording) => {
  test("no cut gives an all-clear or a leader that the truth disproves", async () => {
    const claims: string[] = [];
    for (const moment of sample(readMoments(recording).reverse(), 1)) {
      const random = createSeededRandom(seedOf(`${recording} ${moment.name}`));
      const cuts = Array.from({ length: runs(isQuickTier ? 2 : 8).numRuns }, () => chooseCut(moment, random));
      for (const { what, logs } of cuts.filter((cut) => cut.logs.size > 0))
        claims.push(...(await findFalseClaims(moment, logs)).map((claim) => `${moment.name}, ${what}: ${claim}`));
    }
    expect(claims).toEqual([]);
  });

  slowTest("the whole logs name the true leader, and give the all-clear only if all servers serve", async () => {
    for (const moment of readMoments(recording)) {
      const { name, states, outSince, outageSince, logs } = moment;
      const { opening, out, code } = await ask("diagnose", logs);
      const leader = Object.keys(states).find((sid) => states[Number(sid)] === "leader");
      if (leader) expect(opening, name).toContain(`S${leader} leads`);
      if (showsFault(moment, logs, outageSince)) expect(code, name).toBe(1);
      if (Object.keys(outSince).length === 0) expect(out, name).toContain("No problem found");
    }
  });
});

describe("two of three servers are killed while clients reconnect", () => {
  const logs = logsAt("two-killed", "t45");

  test("the report on the tails begins with the rejections, and dates the last service", async () => {
    const { opening, code } = await ask("diagnose", tails(logs, 100));
    expect(opening).toMatch(/^Inconclusive: S1 rejects clients at the end of the logs\. /);
    expect(opening).toContain(
      "The last sign of service is from 02:00:54, 48 s before the logs end. S3 led at that time.",
    );
    expect(code).toBe(4);
  });

  test("the JSON names no leader and no follower", async () => {
    expect(JSON.parse((await ask("diagnose", tails(logs, 100), "--json")).out)).toMatchObject({
      verdict: { kind: "undecided", doubt: { why: "outdated" } },
      service: { leader: null, isSeen: false, following: [], rejecting: [1], lastProof: { leader: 3 } },
    });
  });

  test("explain names no leader, although the logs of the dead servers have their election", async () => {
    const cut = cutEach(logs, (lines, sid) => (sid === 1 ? lines.slice(-100) : lines));
    const { opening, err } = await ask("explain", cut);
    expect(opening).toMatch(/^These logs do not show which server leads at the end/);
    expect(err).toMatch(/S3 led at .*02:00:54/);
    expect((await ask("explain", cut, "--election", "1")).opening).toContain("S3");
  });

  slowTest("a status response that shows a leader outweighs the old lines", async () => {
    const files = {
      ...filesOf(tails(logs, 100)),
      "srvr.txt": "$ echo srvr | nc zk2 2181\nZxid: 0x200000000\nMode: leader\n",
    };
    const { out } = await run(["diagnose", ...Object.keys(files)], { files });
    expect(out).not.toContain("S3 leads");
  });
});

test("a follower whose log ends before the others begin is named, and the exit code stays 0", async () => {
  const { opening, out, code } = await ask("diagnose", tails(logsAt("followers-killed", "follower-dead-75s"), 50));
  expect(opening).toContain("S3 leads, and S2 follows or observes. The log of S1 ends at 02:10:18.");
  expect(out).not.toContain("No problem found");
  expect(code).toBe(0);
});

test("a follower whose log ends early does not follow, even if no leader is named", async () => {
  const { opening } = await ask("diagnose", tails(only(logsAt("followers-killed", "follower-dead-75s"), [1, 2]), 50));
  expect(opening).toMatch(/^Inconclusive: S2 follows a leader/);
});

test("a leader whose log ends early is in the past, if another server shows service", async () => {
  const logs = tails(only(logsAt("leaders-hung", "replaced-65s"), [1, 3]), 50);
  expect((await ask("diagnose", logs)).opening).toContain("The log of S3 ends at 02:10:17, when it led.");
  expect(JSON.parse((await ask("diagnose", logs, "--json")).out).service).toMatchObject({ leader: null, isSeen: true });
});

test("the tails of an idle ensemble keep the all-clear if only probes fill one log", async () => {
  const logs = tails(logsAt("idle", "follower-probed-120s"), 100);
  expect((await ask("diagnose", logs)).opening).toMatch(/S3 leads, and S1 and S2 follow\. No problem found/);
  expect((await ask("explain", logs)).opening).toMatch(/^S3 leads/);
});

test("probes that cover less than a minute prove no service", async () => {
  const { opening, code } = await ask("diagnose", tails(logsAt("only-probes", "two-dead-100s"), 50));
  expect(opening).toContain("The last sign of service is from 02:11:02");
  expect(code).toBe(4);
});

test.each([
  [5, "No problem found"],
  [20, "The log of S1 ends at 02:09:57."],
])("if one healthy log was copied %i s before the others, the report says: %s", async (seconds, sentence) => {
  const logs = logsAt("followers-killed", "healthy-100s");
  const copiedMs = (logs.get(3)?.at(-1)?.ms ?? 0) - seconds * 1000;
  const apart = cutEach(logs, (lines, sid) => lines.filter(({ ms }) => sid !== 1 || ms < copiedMs));
  expect((await ask("diagnose", tails(apart, 20))).opening).toContain(sentence);
});

test("a leader whose log ends long before the last service did not lead at that time", async () => {
  const logs = only(logsAt("leaders-hung", "second-hung-25s"), [1, 3]);
  const sinceMs = (logs.get(3)?.at(-1)?.ms ?? 0) + 70_000;
  const isLateClientLine = ({ text, ms }: Line) => ms > sinceMs && /session|not running/.test(text);
  const cut = cutEach(logs, (lines, sid) => (sid === 1 ? lines.filter(isLateClientLine) : lines.slice(-50)));
  const { opening } = await ask("diagnose", cut);
  expect(opening).toContain("The last sign of service is from 02:11:");
  expect(opening).not.toContain("S3 led");
});

test("explain names no dead leader whose clock was ahead", async () => {
  const logs = cutEach(logsAt("two-killed", "t45"), (lines, sid) => {
    if (sid === 3) return lines.map(({ text, ms }) => ({ text: text.replace(/^(\S+) 02:/, "$1 10:"), ms }));
    return sid === 1 ? lines.slice(-100) : lines;
  });
  expect((await ask("explain", logs)).opening).toMatch(/^These logs do not show which server leads at the end/);
});
