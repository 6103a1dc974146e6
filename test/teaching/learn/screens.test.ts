import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { toArguments } from "../../../src/teaching/learn/build-lesson.ts";
import { getScreenPlan, type ScreenId } from "../../../src/teaching/learn/screens.ts";
import { run } from "../../cli/fake-io.ts";
import { fakeNetwork, readRecording, threeVoters } from "../../real-ensembles/status/recorded-servers.ts";
import { sampleEach } from "../../support/tiers.ts";
import { claims } from "./claims.ts";
import { lessonNumbers, readHandout, readScreen, screenIds, withoutSpaces } from "./handout.ts";
import { tellStory } from "./story.ts";

async function storyOf(screen: ScreenId) {
  const scenario = getScreenPlan(screen).run?.scenario ?? "none";
  const isFile = typeof scenario !== "string" && "data" in scenario;
  const { out } = isFile
    ? await run(["simulate", "run.json", "--json"], { files: { "run.json": JSON.stringify(scenario.data) } })
    : await run(["simulate", ...toArguments(scenario), "--json"]);
  return tellStory(out);
}

describe("what a screen says about its run is in that run's trace", () => {
  test("every run has a claim", () => {
    const withRun = screenIds.filter((screen) => getScreenPlan(screen).run);
    expect([...new Set(claims.map(({ screen }) => screen))]).toEqual(withRun);
  });

  sampleEach(claims)("$screen: $says.0", async ({ screen, says: [english, chinese], happens, never, seconds }) => {
    expect(withoutSpaces(await readScreen(screen))).toContain(withoutSpaces(english));
    expect(withoutSpaces(await readScreen(screen, "zh-CN"))).toContain(withoutSpaces(chinese));

    const story = await storyOf(screen);
    const times: number[] = [];
    for (const { t, text } of story) {
      const awaited = happens[times.length];
      if (awaited !== undefined && text.startsWith(awaited)) times.push(t);
    }
    expect(happens.slice(times.length), story.map(({ text }) => text).join("; ")).toEqual([]);
    if (never) expect(story.filter(({ text }) => never.test(text))).toEqual([]);
    if (seconds) expect((Math.max(...times) - Math.min(...times)) / 1000).toBeCloseTo(seconds, 1);
  });
});

test("the wait stands between the majority and the start that interrupts it", async () => {
  expect(await readScreen("inTime")).toMatch(/S2: 2 \S+\n +S1 and S2 wait.*\n 2\. S3 starts/);
});

test("a screen's table has only the step and the details that its text is about", async () => {
  expect((await readScreen("leaderReturns")).match(/^ \d\. S\d \w+/gm)).toEqual([" 3. S3 is"]);
  expect(await readScreen("electionNumber")).toContain("round, election 5");
});

test("a Markdown handout sets a command in a sentence as code", async () => {
  expect((await run(["learn", "14", "-f", "markdown"])).out).toContain("\n`zk-elect status` asks all servers");
  expect(await readHandout(14)).toContain("\nzk-elect --lang en status asks all servers");
});

describe("an excerpt is real output", () => {
  /** Each indented line, as the pieces between its "...". */
  async function readExcerpt(screen: ScreenId, language = "en"): Promise<string[][]> {
    const lines = (await readScreen(screen, language)).replace(/\n {6}/g, " ").match(/^ {2}(?!\$).+/gm) ?? [];
    expect(lines).not.toEqual([]);
    return lines.map((line) => line.split("...").map((piece) => piece.trim()));
  }
  const findInvented = (excerpt: string[][], real = "") =>
    excerpt.filter((pieces) => !real.split("\n").some((line) => pieces.every((piece) => line.includes(piece))));

  test.each(["loggedStart", "loggedVote", "loggedEnd"] as const)("%s quotes a recorded log", async (screen) => {
    const path = join(import.meta.dirname, "../../../fixtures/logs/article-8-8-8-7-7/zookeeper-4.log");
    expect(findInvented(await readExcerpt(screen), readFileSync(path, "utf8"))).toEqual([]);
  });

  test("the answer to srvr is a recorded leader's", async () => {
    expect(findInvented(await readExcerpt("askOne"), readRecording("leader", "srvr.txt"))).toEqual([]);
  });

  test.each(["en", "zh-CN", "zh-TW"])("in %s, the report is what status prints", async (language) => {
    const { out } = await run(["status", "zk1,zk2,zk3", "--lang", language], { network: fakeNetwork(threeVoters) });
    expect(findInvented(await readExcerpt("askAll", language), out), out).toEqual([]);
  });

  test.each(["loop", "otherElections", "noAnnouncement"] as const)("%s quotes the source tour", async (screen) => {
    const [, stops = "none"] = (await readScreen(screen)).split("FastLeaderElection.java\n");
    const tour = withoutSpaces((await run(["rules", "lookForLeader"])).out);
    for (const stop of stops.split(/\n(?= {2}\d)/)) expect(tour).toContain(withoutSpaces(stop));
  });
});

test("in lesson 8, a follower sends an ACK, and only the reply to a client is called acknowledged", async () => {
  const handout = await readHandout(8);
  expect(handout).toMatch(/called\s+ACK.*acknowledged\s+to\s+the\s+client/s);
  expect(handout).not.toMatch(/acknowledges?\b|(?:has|have)\s+acknowledged/i);
});

test.each<[RegExp, ScreenId]>([
  [/ensemble|majority|quorum|acknowledged/, "majority"],
  [/\bsid\b|LOOKING|\bround|vote|candidate/, "noMajority"],
  [/epoch/, "newerData"],
  [/session/, "failover"],
  [/observ/i, "observers"],
  [/election number|n\.round/, "electionNumber"],
  [/\bms\b/, "inTime"],
  [/synchroniz/, "followerReturns"],
  [/Zab|snapshot|broadcast/, "recovery"],
  [/ACK|propose|appl[yi]/, "broadcast"],
  [/syncLimit|tick/, "silence"],
  [/znode/, "znodes"],
  [/initLimit/, "oneCommits"],
])("no text, table or question uses %s before the screen %s", async (term, screen) => {
  const handouts = await Promise.all(lessonNumbers.map((lesson) => readHandout(lesson)));
  const course = handouts.join("").replace(/^Lesson \d+ of .*/gm, "");
  const explaining = await readScreen(screen);
  expect(explaining).toMatch(term);
  expect(course.slice(0, course.indexOf(explaining))).not.toMatch(term);
});
