import { expect, test } from "vitest";
import type { RenderedChoice } from "../../../src/teaching/quiz/question-text.ts";
import { findTypedChoice } from "../../../src/teaching/quiz/typed-answer.ts";

test.each([
  { texts: ["2", "3"], second: ["b)", "I think b", "选ｂ。", "three", "3 votes", "epoch 3"], neither: ["", "not 3"] },
  { texts: ["S1", "nobody"], second: ["no one"], neither: ["1", "no"] },
  { texts: ["(1, 123)", "(2, 123)"], second: ["S2", "2,123"], neither: ["2", "2,12"] },
  { texts: ["(2, 8)", "(2, 9)"], second: ["(2,9)"], neither: ["S2"] },
  { texts: ["1:8", "1:9"], second: ["1：9"], neither: ["19"] },
  { texts: ["at once", "200 ms later"], second: ["200ms"], neither: ["2", "20 ms"] },
])("of $texts, $second name the second choice, and $neither none", ({ texts, second, neither }) => {
  const choices = texts.map((text, index) => ({ key: "ab"[index], text }) as RenderedChoice);
  for (const line of second) expect(findTypedChoice(line, choices)?.key, line).toBe("b");
  for (const line of neither) expect(findTypedChoice(line, choices), line).toBeUndefined();
});
