import { expect, test } from "vitest";
import { pageMessagesOf } from "../../../src/teaching/html-export/translations.ts";
import { createSceneQuestion } from "../../../src/teaching/page/prediction.ts";
import { runOnPage } from "./engine.ts";

test("a vote from a newer election is compared with the receiver's initial vote", () => {
  const animation = runOnPage("higher-clock-loses").animation("en");
  const [scene, next] = animation.scenes.slice(3);
  expect(scene && createSceneQuestion(animation, scene, next, pageMessagesOf("en"))).toEqual({
    text: "S1 began with the vote (1, 8), and its vote is (2, 8). It receives (3, 7) from a newer election. What is its vote now?",
    choices: ["(1, 8)", "(2, 8)", "(3, 7)"],
    answer: "(1, 8)",
  });
});
