import { expect, test } from "vitest";
import { runAndJoinLines } from "./helpers.ts";

test("Chinese text never pairs 只记入了 (only logged) with a majority, or mentions memory for a snapshot", async () => {
  const logged = await runAndJoinLines(["explain", "leader-fails-while-committing", "--full", "--lang", "zh-CN"]);
  expect(logged).toMatch(/记入了[^。]*已过半/);
  expect(logged).not.toMatch(/只记入了[^。]*已过半/);
  expect(await runAndJoinLines(["explain", "far-behind", "--full", "--lang", "zh-CN"])).not.toContain("内存");
});
