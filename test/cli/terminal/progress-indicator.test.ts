import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { ProgressLine } from "../../../src/cli/terminal/progress-indicator.ts";
import { Output } from "../../../src/cli/terminal/write-output.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { fakeIo, run } from "../fake-io.ts";

test("the first output erases the progress line, and later updates do not bring it back", () => {
  const ran = { code: -1, out: "", err: "", files: {} };
  const plain = fakeIo({}, ran);
  const io = { ...plain, notes: { ...plain.stderr, isTTY: true }, elapsedMs: () => 5000 };
  const progress = new ProgressLine(io);
  progress.update(() => "reading: 1 MB");
  const output = new Output(io, { format: "text" }, () => progress.end());
  output.write("a short line\n");
  expect(ran.err).toBe("\rzk-elect: reading: 1 MB\u001b[K");
  output.flush();
  progress.update(() => "reading: 2 MB");
  expect(ran).toMatchObject({ out: "a short line\n", err: "\rzk-elect: reading: 1 MB\u001b[K\r\u001b[K" });
});

/** Runs a command with a clock that advances at each reading. `screen` has both streams, in the order of writing. */
async function runWithClock(command: string, { stepMs = 1000, isTTY = true, stdin = "", code = 0 } = {}) {
  const ran = { code: -1, out: "", err: "", files: {} };
  const io = fakeIo(stdin === "" ? {} : { stdin }, ran);
  let screen = "";
  const write = (text: string) => {
    screen += text;
  };
  let nowMs = 0;
  const streams = { stdout: { ...io.stdout, write }, stderr: { ...io.stderr, write, isTTY } };
  expect(await main(command.split(" "), { ...io, ...streams, elapsedMs: () => (nowMs += stepMs) })).toBe(code);
  return { screen, files: ran.files };
}

const eraseToEnd = "\u001b[K";

function progressLinesOf(screen: string): string[] {
  return screen
    .split(eraseToEnd)
    .filter((part) => part.startsWith("\rzk-elect: "))
    .map((part) => part.slice("\rzk-elect: ".length));
}

sampleEach([
  "explain five-server-restart --why-not 4",
  "explain five-server-restart --why-not 4 --json",
  "simulate three-server-first-pair -f html",
  "simulate three-server-first-pair --protocol raft -f html",
  "explain three-server-first-pair -f html -o page.html",
])("a slow %s shows its progress, and erases it before any other output", async (command) => {
  const slow = await runWithClock(command);
  const quick = await runWithClock(command, { stepMs: 0 });
  expect(progressLinesOf(slow.screen)).not.toEqual([]);
  expect(quick.screen).not.toContain("\r");
  const erased = slow.screen.lastIndexOf(`\r${eraseToEnd}`);
  expect(slow.screen.slice(0, erased)).not.toContain("\n");
  expect({ ...slow, screen: slow.screen.slice(erased + `\r${eraseToEnd}`.length) }).toEqual(quick);
});

sampleEach([
  ["en", "searching for a change that makes S4 win: simulation 2"],
  ["zh-CN", "正在寻找能让 S4 当选的改动：第 2 次模拟"],
])("--why-not counts its simulations in %s", async (language, second) => {
  const { screen } = await runWithClock(`explain five-server-restart --why-not 4 --lang ${language}`);
  expect(progressLinesOf(screen)[1]).toBe(second);
});

slowTest("the progress of a page rises from 0% to 100% in small steps", async () => {
  const { screen } = await runWithClock("simulate five-server-restart -f html -o page.html");
  const lines = progressLinesOf(screen);
  expect(lines[0]).toBe("preparing the page");
  const percents = lines.flatMap((line) => /^drawing the page: (\d+)%$/.exec(line)?.[1] ?? []).map(Number);
  expect([percents[0], percents.at(-1)]).toEqual([0, 100]);
  const rises = percents.slice(1).map((percent, at) => percent - (percents[at] ?? 0));
  expect(rises.filter((rise) => rise < 0 || rise > 10)).toEqual([]);
});

sampleEach(["explain five-server-restart --why-not 4", "simulate three-server-first-pair -f html -o page.html"])(
  "%s shows no progress without a terminal, or with --quiet",
  async (command) => {
    expect((await runWithClock(command, { isTTY: false })).screen).not.toContain("\r");
    expect((await runWithClock(`${command} --quiet`)).screen).not.toContain("\r");
  },
);

test("an error while a page is prepared replaces the progress line", async () => {
  const trace = await run(["simulate", "five-server-restart", "--json"]);
  const stdin = trace.out.replace(/.*\n$/, "{ damaged }\n");
  const slow = await runWithClock("table -f html", { stdin, code: 2 });
  const quick = await runWithClock("table -f html", { stdin, code: 2, stepMs: 0 });
  expect(slow.screen.split(`\r${eraseToEnd}`)).toEqual([expect.stringContaining("preparing the page"), quick.screen]);
});
