import { expect, test } from "vitest";
import { run } from "../fake-io.ts";
import { expectToFit, screensOf } from "./screens.ts";

test("--play shows a row at a time above its prompt, jumps to a row, and stops", async () => {
  const typed = ["", "", "5", "1", "q"];
  const screens = await screensOf(["simulate", "--play"], () => typed.shift() ?? "q");
  const lastRows = screens
    .slice(0, 5)
    .map((screen) => screen.match(/(?<=^ +)(?!(?:zxid|epoch) now)\S.*?(?= {2})/gm)?.at(-1));
  expect(lastRows).toEqual(["S1", "at first", "S3 and S5 fail", "S2 is elected", "at first"]);
  expect(screens[2]).toMatch(/\nRow 2 of 5 \(.*\) $/);
  expect(screens.slice(5)).toEqual([""]);
});

test("--play names the winner only after the last row", async () => {
  const screens = await screensOf(["simulate", "--play"], () => "");
  expect(screens.map((screen) => screen.includes("S2 becomes the leader"))).toEqual([
    ...Array(6).fill(false),
    true,
    false,
  ]);
});

test.each([
  "five-server-cold-start",
  "partition --full",
  "rolling-restart --full",
  "repeated-failures --full",
  "hierarchical-groups",
  "kafka-controller-fails",
  "raft-disruption",
  "five-server-restart --messages",
  "--servers 40 --latency 1-90",
])("every screen of --play fits 80x24 for %s, and together they show every line", async (scenario) => {
  for (const lang of ["en", "zh-CN"]) {
    const argv = ["simulate", ...scenario.split(" "), "--lang", lang];
    const screens = await screensOf([...argv, "--play"], () => "");
    for (const screen of screens) expectToFit(screen);
    // The first note on a screen repeats the label of its step.
    const linesOf = (text: string) => text.replace(/^ {2}(?:Step \d+|第 \d+ 步)? */gm, "").split("\n");
    const seen = new Set(screens.flatMap(linesOf));
    const whole = linesOf((await run(argv)).out);
    expect(whole.filter((line) => !seen.has(line))).toEqual([]);
  }
});

test("--play keeps the column headings in view when the election table is taller than the screen", async () => {
  const steps = "--leader 5 --fail 5 --restart 5 --fail 4 --restart 4 --fail 5 --restart 5 --fail 4 --restart 4".split(
    " ",
  );
  const screens = await screensOf(["simulate", "--servers", "5", ...steps, "--full", "--play"], () => "");
  const frames = screens.filter((screen) => screen.includes("\nRow "));
  expect(frames.at(-1)).not.toContain("at first");
  for (const frame of frames) expect(frame).toMatch(/^ +S1 +S2/m);
});

test("--play prints everything at once without an interactive terminal", async () => {
  expect((await run(["simulate", "--play"])).out).toBe((await run(["simulate"])).out);
});

test("--play shows all lines of a row together", async () => {
  const argv = "simulate --servers 7 --leader 7 --fail 1,3,7 --restart 1,3,7 --play".split(" ");
  const frame = (await screensOf(argv, () => "")).find((screen) => screen.includes("\n 2. "));
  for (const part of ["are back", "(7,0)", "rest 1 each"]) expect(frame).toContain(part);
});
