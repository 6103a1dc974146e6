import { expect, test } from "vitest";
import { pageMessagesOf } from "../../../src/teaching/html-export/translations.ts";
import { createSceneQuestion } from "../../../src/teaching/page/prediction.ts";
import { run } from "../../cli/fake-io.ts";
import { oneListScenarios } from "../../core/scenario/zookeeper-scenarios.ts";
import { readPageData } from "./page-data.ts";

test("each quiz question is answered by the next scene, and offers a wrong choice", async () => {
  let count = 0;
  const messages = pageMessagesOf("en");
  for (const { name } of oneListScenarios.filter(({ protocol }) => protocol === "zookeeper")) {
    const { out } = await run(["simulate", name, "-f", "html"]);
    const animation = readPageData(out).animations["en"];
    animation?.scenes.forEach((scene, at) => {
      const next = animation.scenes[at + 1];
      const question = createSceneQuestion(animation, scene, next, messages);
      if (!question || !next) return;
      count++;
      const about = next.focus?.columns[0] ?? -1;
      expect([animation.columns[about], next.cells[about]?.text]).toContain(question.answer);
      expect(question.choices).toContain(question.answer);
      expect(new Set(question.choices).size).toBeGreaterThan(1);
      expect(question.text).not.toMatch(/[{}]|undefined/);
    });
  }
  expect(count).toBeGreaterThan(50);
});
