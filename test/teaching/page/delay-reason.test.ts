import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { slowTest } from "../../support/tiers.ts";
import { runOnPage, zooKeeperScenarios } from "./engine.ts";

const listDelays = (name: string, language = "en") =>
  runOnPage(name)
    .animation(language)
    .scenes.filter(({ delayReason }) => delayReason);

test("the scene of a delay gives its reason", () => {
  expect(listDelays("partition").map(({ caption, delayReason }) => [caption.split(". ")[0], delayReason])).toEqual([
    ["10 s later", "Why 10 s later? S3, S4 and S5 timed out waiting for S1 (syncLimit)."],
    ["1.8 s later", "Why 1.8 s later? S1 had lost its majority, but checked only every 2 s."],
  ]);
  expect(listDelays("partition", "zh-CN")[0]?.delayReason).toMatch(/10 秒.*syncLimit/);
});

slowTest("in all scenarios, each delay that simulate explains has that reason in its scene", async () => {
  for (const name of zooKeeperScenarios) {
    const printed = (await run(["simulate", name])).out.replace(/\s+/g, " ");
    for (const { 0: question, index } of printed.matchAll(/Why [\d.,]+ m?s later\?/g)) {
      const scene = listDelays(name).find(({ delayReason = "" }) => printed.startsWith(delayReason, index));
      expect(scene?.caption, `${name}: ${question}`).toContain(question.slice("Why ".length, -1));
    }
  }
});
