/** Each test plants one bug in the explanation or the captions, which the checks in this folder must detect. */

import { expect, test } from "vitest";
import type { StepStatement } from "../../../src/core/explain/short/statements.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import { shortExplanationMessagesOf } from "../../../src/core/views/explain-short/opening.ts";
import { builtin } from "../../../src/wiring/protocols/parse-scenario.ts";
import { argumentsOf, run } from "../../cli/fake-io.ts";
import { configOf, logsOf, traceLogs } from "../../real-ensembles/replay/support/trace-logs.ts";
import { linesOf } from "../explain/build-trace.ts";
import { read } from "../trace/helpers.ts";
import { checkCaptions } from "./check-captions.ts";
import { findFalseElectionTableClaims } from "./check-election-table.ts";
import { claimsOf, toTrace } from "./election-table.ts";
import { captionsOf, type Explained, explainLines, findExplanationFaults } from "./explanation.ts";

async function simulate(flags: string): Promise<TraceLine[]> {
  return read((await run(argumentsOf(`zk-elect simulate ${flags} --json`))).out);
}

/**
 * Checks that the explanation is true as it is, then alters it with `change` and returns the false claims that the
 * checks find.
 */
function judge(lines: readonly TraceLine[], change: (explained: Explained) => Partial<Explained>): string {
  const explained = explainLines(lines);
  expect(findExplanationFaults(explained)).toEqual([]);
  return findExplanationFaults({ ...explained, ...change(explained) }).join("\n");
}

const withoutTwoLeaders = ({ answer, steps }: Explained) => ({
  answer: answer.filter(({ kind }) => kind !== "two-leaders"),
  steps: steps.filter(({ kind }) => kind !== "two-leaders"),
});

const slow = (seed: number) => simulate(`--servers 3 --latency 1-600 --seed ${seed}`);

test("the referee catches this fault: a server's vote changes are given in the wrong order", async () => {
  const lines = await simulate("--servers 5 --zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 3 --latency 1-20 --seed 2");
  const faults = judge(lines, ({ steps, raw }) => {
    const at = steps.findLastIndex((one) => one.kind === "vote-changed" && one.sids.includes(4));
    const [last, earlier] = [steps[at], raw.all("vote", 4).find(({ vote }) => vote.leader === 1)];
    if (last?.kind !== "vote-changed" || !earlier?.was) throw new Error("S4 no longer votes for S1 first");
    const late: StepStatement = { ...last, sids: [4], vote: earlier.vote, was: [earlier.was], events: [earlier.line] };
    return { steps: steps.toSpliced(at + 1, 0, late) };
  });
  expect(faults).toMatch(/^vote-changed .*each server's changes are in order$/m);
});

test("the referee catches this fault: two LEADING servers are not reported", async () => {
  const faults = judge(await slow(53), withoutTwoLeaders);
  expect(faults).toContain("omitted from the answer: two servers were LEADING together");
  expect(faults).toContain("omitted: 2,3 are LEADING together");
});

test("the answer gives the total time with two leaders, and the referee rejects a single period", async () => {
  const { out } = await run(argumentsOf("zk-elect explain --servers 3 --latency 1-600 --seed 53"));
  expect(out.replace(/\s+/g, " ")).toContain("For 19.6 s in total, S2 and S3 were LEADING at the same time.");
  const faults = judge(await slow(53), ({ answer, raw }) => ({
    answer: answer.map((one) => (one.kind === "two-leaders" ? { ...one, ms: raw.overlaps()[0]?.ms ?? 0 } : one)),
  }));
  expect(faults).toContain("not true that they were LEADING together for this long in total");
});

test("the referee catches this fault: an elected server is said to wait for itself", async () => {
  const faults = judge(await slow(53), ({ steps }) => ({
    steps: steps.map((one) => {
      if (one.kind !== "elected" || one.leader !== 3) return one;
      return { ...one, kind: "follows", sids: [3], leaderState: "LOOKING", observes: false, isCounted: true };
    }),
  }));
  expect(faults).toContain("not true that they chose this other server");
});

test("the referee catches this fault: the time without a serving leader is not summed up", async () => {
  const faults = judge(await slow(53), ({ steps }) => ({
    steps: steps.map((one) => (one.kind === "serves" ? { ...one, afterMs: undefined } : one)),
  }));
  expect(faults).toContain("not true that the time until the first leader serves is given");
});

test("the referee catches this fault: the winner of an election is confused with the final leader", async () => {
  const lines = await slow(1);
  const answerNamesS3 = ({ answer }: Explained) => ({
    answer: answer.map((one) => (one.kind === "answer" ? { ...one, answer: { ...one.answer, leader: 3 } } : one)),
  });
  expect(judge(lines, answerNamesS3)).toContain("not true that it is the leader at the end");
  const stepsEndWithS3 = ({ steps }: Explained) => ({
    steps: steps.filter((one) => one.kind !== "elected" || one.leader === 3),
  });
  expect(judge(lines, stepsEndWithS3)).toContain("omitted: S2 becomes LEADING");
});

test("the referee catches this fault: a wait that restarted is given as one long wait", async () => {
  // The fault uses the program's own sentence, so this test fails if the referee no longer recognizes that sentence.
  const en = shortExplanationMessagesOf("en");
  const longWait = { kind: "waited", sid: 5, ms: 541 } as Parameters<typeof en.waited>[0];
  const faults = judge(await slow(1), ({ text }) => ({
    text: text.replace(/S\d has a quorum and gets no better vote\. .*? so it waits 541 ms\./, en.waited(longWait)),
  }));
  expect(faults).toContain("not true that a wait is about as long as finalizeWait");
});

test("the referee catches this fault: a crash is reported that is not in the input", async () => {
  const lines = await simulate("--servers 5 --zxid 8,8,8,7,7 --epoch 1,1,1,2,1 --leader 3 --fail 3,5");
  const faults = judge(lines, ({ text }) => ({ text: `${text} A server had written that epoch and crashed.` }));
  expect(faults).toContain("not true that a crash during synchronization is in the trace");
});

test("the referee catches this fault: a caption counts the follower of another leader, or lists the wrong servers as LOOKING", () => {
  const lines = linesOf(builtin("partition") as Cluster);
  const captions = captionsOf(lines);
  expect(checkCaptions(captions, lines)).toEqual([]);
  const withS2 = captions.map((one) => (one.kind === "leading" ? { ...one, followers: [2, 3, 4] } : one));
  expect(checkCaptions(withS2, lines).join()).toContain("not true that the followers follow it");
  const miscounted = captions.map((one) => (one.kind === "looking" ? { ...one, sids: [1, 2, 3, 4, 5] } : one));
  expect(checkCaptions(miscounted, lines).join()).toContain("not true that exactly these are LOOKING");
});

test("the referee catches this fault: a server whose log starts later is called down, or said not to lead", async () => {
  const logs = logsOf("leader-crash");
  const tail = (file: string) => {
    const text = logs[file] ?? "";
    return text.slice(text.lastIndexOf("\n", text.lastIndexOf("Peer state changed: leading")) + 1);
  };
  const cut = { ...logs, "zookeeper-5.log": tail("zookeeper-5.log") };
  const { lines } = await traceLogs(cut, { config: configOf("leader-crash") });
  const notLeading = ({ steps }: Explained) => ({
    steps: steps.map((one) =>
      one.kind === "follows" && one.leader === 5 ? { ...one, leaderState: "DOWN" as const } : one,
    ),
  });
  expect(judge(lines, notLeading)).toContain("not true that the chosen server was in this state");
  const nobodyLeads = ({ answer }: Explained) => ({
    answer: [{ kind: "no-leader", events: answer[0]?.events ?? [] } as const],
  });
  expect(judge(lines, nobodyLeads)).toContain("not true that the trace names no leader");
});

test("the referee catches this fault: logs with two leaders are explained with one", async () => {
  const { lines } = await traceLogs(logsOf("deposed-leader"), { config: configOf("deposed-leader") });
  expect(judge(lines, withoutTwoLeaders)).toContain("omitted from the answer: two servers were LEADING together");
});

test("the referee catches this fault: in logs, a certain period with two leaders is left out of the total", async () => {
  const { lines } = await traceLogs(logsOf("paused-leader"), { config: configOf("paused-leader") });
  const faults = judge(lines, ({ answer }) => ({
    answer: answer.map((one) => (one.kind === "two-leaders" ? { ...one, ms: 0, events: [1] } : one)),
  }));
  expect(faults).toContain("not true that they were LEADING together for this long in total");
});

test("two leaders get no total time if the end of an earlier period is only heard of", async () => {
  const lines = await slow(53);
  const end = lines.findIndex((line) => line.type === "state" && line.from === "LEADING");
  const heard = lines.map((line, at) => (at === end ? { ...line, reason: "heard" } : line));
  const { answer } = explainLines(heard as TraceLine[]);
  expect(answer).toContainEqual(expect.objectContaining({ kind: "two-leaders", isTotal: true, isTimed: false }));
});

test("merged vote changes are given a range of time, and the referee rejects the time of the first", async () => {
  const lines = await simulate("--servers 7 --leader 7 --zxid 5 --fail 7 --latency 1-50 --seed 4");
  const changes = explainLines(lines).printed.find(({ text }) => text.startsWith("S1-S5 change their votes"));
  expect(changes?.ms).toEqual([1, 38]);
  const inStatement = judge(lines, ({ steps }) => ({ steps: steps.map((one) => ({ ...one, until: { t: one.t } })) }));
  expect(inStatement).toMatch(/vote-changed .* not true that it happens at this time/);
  const inText = judge(lines, ({ printed }) => ({ printed: printed.map((one) => ({ ...one, ms: [1, 1] })) }));
  expect(inText).toContain("printed at the wrong step or time: S1-S5 change their votes");
});

test("a note on writes is printed at its own step, and the referee rejects the last step", async () => {
  const lines = await simulate("--servers 5 --zxid 8,8,8,7,7 --leader 3 --fail 3,5 --restart 3");
  const text = "S4 lacked the write with zxid 8 and got it from S2.";
  // In the explanation, under the table and on the page.
  expect(explainLines(lines).printed.filter((one) => one.text === text)).toEqual([
    { text, step: 1, ms: [206, 206] },
    { text, step: 1 },
    { text, step: 1 },
  ]);
  const inStatement = judge(lines, ({ steps }) => ({
    steps: steps.map((one) => (one.kind === "caught-up" ? { ...one, step: 2 } : one)),
  }));
  expect(inStatement).toMatch(/caught-up .* not true that it happens in this step/);
  expect(judge(lines, () => ({ printed: [{ text, step: 2 }] }))).toBe(`printed at the wrong step or time: ${text}`);
});

test("the referee catches this fault: a deleted write is not reported", async () => {
  const lines = await simulate("--zxid 1:15,0,0 --start 2+3,1");
  const faults = judge(lines, ({ steps, views }) => ({
    steps: steps.filter(({ kind }) => kind !== "copy-deleted"),
    fates: [],
    views: { ...views, "the table": ["S3 becomes and stays the leader."] },
  }));
  expect(faults).toContain("S1 silently deletes write");
  expect(faults).toContain("the JSON omits the lost write");
  expect(faults).toContain("the headline of the table does not count 15 lost writes");
});

test("the referee catches this fault: no client is said to have been told, although a disk is empty", async () => {
  const faults = judge(await simulate("--zxid 1:15,0,1:7 --start 2+3,1"), ({ steps }) => ({
    steps: steps.map((one) => (one.kind === "lost" ? { ...one, doubt: undefined } : one)),
  }));
  expect(faults).toMatch(/^lost .* not true that the run proves it$/m);
});

test("a quorum has the time at which it was seen, and the referee rejects the time at which it was lost", async () => {
  const { lines } = await traceLogs(logsOf("leader-crash"), { config: configOf("leader-crash") });
  const faults = judge(lines, ({ steps }) => ({
    steps: steps.map((one) => (one.kind === "wait-broken" ? { ...one, t: one.t + one.ms } : one)),
  }));
  expect(faults).toMatch(/^wait-broken .* not true that it happens at this time/m);
});

test("the referee catches this fault: the votes column leaves out a leader and its followers", async () => {
  const trace = toTrace(await simulate("--servers 3 --leader 3 --fail 3 --restart 3"));
  const claims = claimsOf(trace, true);
  expect(findFalseElectionTableClaims(trace, claims)).toEqual([]);
  const rows = claims.rows.map((row) => (row.count === "S2: 2, S3: 1" ? { ...row, count: "S3: 1" } : row));
  expect(findFalseElectionTableClaims(trace, { ...claims, rows }).join()).toContain("the count S3: 1 does not fit");
});

test("the referee catches this fault: a returning server is shown with the old votes that it adopts", async () => {
  const trace = toTrace(await simulate("--servers 3 --leader 3 --write 3 --fail 3 --wipe 3 --restart 3"));
  expect(findFalseElectionTableClaims(trace, { ...claimsOf(trace), hidesDetours: true })).toEqual([
    "S3 takes a detour",
  ]);
});

test("the referee catches this fault: a dead server counts as up, because its old vote remains", async () => {
  const lines = await simulate("--zxid 7,7,7,8,8 --leader 5 --fail 1,2,3 --fail 4 --restart 1,2");
  const faults = judge(lines, ({ views, steps }) => ({
    views: { ...views, explain: views.explain.map((text) => text.replace("that voted for S5", "that were up")) },
    steps: steps.map((statement) => (statement.kind === "elected" ? { ...statement, down: [] } : statement)),
  }));
  expect(faults).toContain("no server that was down counts as up");
  expect(faults).toContain("the voters that are down are named");
});

test("the referee catches this fault: a write has no fate", async () => {
  const faults = judge(await simulate("--servers 3 --leader 3 --write 1 --fail 1,2 --write 1"), ({ steps }) => ({
    steps: steps.flatMap((statement): StepStatement[] => {
      if (statement.kind === "commits") return [];
      if (statement.kind !== "step") return [statement];
      const { refusal: _, ...withoutRefusal } = statement;
      return [withoutRefusal];
    }),
  }));
  expect(faults).toContain("omitted: the fate of the writes");
  expect(faults).toContain("the writes that no leader proposed are refused");
});
