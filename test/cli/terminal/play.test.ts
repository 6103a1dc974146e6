import { expect, test } from "vitest";
import { run } from "../fake-io.ts";

test("--play shows a row at a time, goes back to one, and stops", async () => {
  const typed = ["\n", "\n", "1\n", "q\n"];
  async function* keys() {
    yield* typed;
  }
  const { out } = await run(["simulate", "--play", "--no-color"], { columns: 80, stdin: keys(), isTyped: true });
  const rows = out
    .replace(/\p{Cc}\[\d[AK]/gu, "")
    .split("\n")
    .filter((line) => /FOLLOWING|fail |round/.test(line) && /^ \S|^ {3}\S/.test(line));
  expect(rows.map((line) => line.trim().split(/ {2,}/)[0])).toEqual(["at first", "S3 and S5 fail", "at first"]);
});

test("--play prints everything at once without an interactive terminal", async () => {
  expect((await run(["simulate", "--play"])).out).toBe((await run(["simulate"])).out);
});
