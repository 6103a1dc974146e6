import { describe, expect, test } from "vitest";
import { matchPhrase, normalize } from "../../../src/core/importers/prose/match.ts";
import type { Meaning } from "../../../src/core/importers/prose/phrases.ts";
import { parseStepLine } from "../../../src/core/scenario/flags/step-line.ts";
import { listStepWords } from "../../../src/core/text/step-words.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { formatSteps, problemsOf, read } from "./helpers.ts";

/** Each step, with what must come before it, and its meaning in a sentence. */
const serverSteps: readonly (readonly [step: string, before: string, inSentence: Meaning])[] = [
  ["fail", "", "fail"],
  ["stop", "", "fail"],
  ["start", "fail 2", "start"],
  ["restart", "fail 2", "restart"],
  ["pause", "", "pause"],
  ["resume", "pause 2", "resume"],
];

const fileWith = (...steps: unknown[]) =>
  JSON.stringify({ servers: 3, leader: 3, steps: steps.filter((step) => step !== "") });
const stepsOf = async (...steps: unknown[]) => formatSteps(await read(fileWith(...steps)));

describe.each(serverSteps)("the words for %s", (step, before, inSentence) => {
  const words = listStepWords(step);

  test("mean it in a file, as a field and in a line", async () => {
    const expected = await stepsOf(before, { [step]: 2 });
    for (const word of words) {
      expect(await stepsOf(before, { [word]: 2 }), word).toBe(expected);
      expect(await stepsOf(before, `${word} 2`), word).toBe(expected);
    }
  });

  test("mean it at a prompt", () => {
    const asCrash = (flag: string) => flag.replace("stop", "fail");
    for (const word of words) {
      const typed = parseStepLine(`${word} 2,3`).map(({ flag, text }) => `${asCrash(flag)} ${text}`);
      expect(typed, word).toEqual([`${asCrash(step)} 2,3`]);
    }
  });

  test("mean no other step in a sentence", () => {
    const clauses = words.flatMap((word) => [`${word} S2`, `S2 ${word}`]);
    const meanings = clauses.flatMap((clause) => matchPhrase(normalize(clause))?.meaning ?? []);
    expect(new Set(meanings)).toEqual(new Set([inSentence]));
  });

  test("are no flags", async () => {
    const word = words.find((candidate) => candidate !== "stop");
    const { code, err } = await run(["simulate", "--servers", "3", `--${word}`, "2"]);
    expect([code, err]).toEqual([2, expect.stringContaining(`--${step}`)]);
  });
});

test.each([
  [{ crash: 3 }, { recover: 3 }, "fail 3; restart 3"],
  ["kill leader", "恢复 leader", "fail 3; restart 3"],
  [{ freeze: [1, 2] }, { continue: 1 }, "pause 1,2; resume 1"],
])("a file takes %j and %j", async (first, second, steps) => {
  expect(await stepsOf(first, second)).toBe(steps);
});

test.each([{ disconnect: [1, 2] }, { isolate: 1 }, { commit: 1 }, "split 1/2,3", { crash: 1, kill: 2 }])(
  "a file refuses the step %j",
  async (step) => {
    expect(await problemsOf(fileWith(step), "f.json")).toHaveLength(1);
  },
);

test("outside steps, crash is a step, but down and crashes are not", async () => {
  expect(formatSteps(await read("servers: 3\nleader: 3\ncrash: 3"))).toBe("fail 3");
  expect(formatSteps(await read("servers: 3\ndown: [3]"))).toBe("start 1,2");
  expect(await problemsOf("servers: 3\nleader: 3\ncrashes: 2", "f.yaml")).toEqual([expect.stringContaining("unknown")]);
});

test("an error names the word that the user wrote, at its place", async () => {
  expect(await problemsOf("servers: 3\nleader: 3\nsteps:\n  - crash: [1, 7]", "f.yaml")).toEqual([
    expect.stringMatching(/^f\.yaml:4:16: steps\[0\]\.crash\[1\]: /),
  ]);
});

test("an error quotes a line that only begins like a step as it was written", async () => {
  expect(await problemsOf(fileWith("down to two servers"), "f.json")).toEqual([
    expect.stringContaining('found "down to two servers"'),
  ]);
});

const everyStep =
  "--servers 7 --start 1+2,3+4+5+6,7 --write 1 --write 3 --fail 1 --wipe 1 --restart 1 --fail 2,3 --wipe 2,3 " +
  "--restart 2,3 --pause 2 --resume 2 --pause 1,2 --resume 1,2 --partition 1,2/3-7 --heal --fail 1-4,6";

sampleEach(["en", "zh-CN", "zh-TW"])("in %s, the prompt reads each step as the table prints it", async (language) => {
  const simulate = (flags: string[], ...more: string[]) => run(["simulate", ...flags, "--lang", language, ...more]);
  const { out } = await simulate(everyStep.split(" "), "--full", "--format", "markdown");
  const labels = [...out.matchAll(/^\| \**(\d+\\?\. .*?)\** \|/gm)].map(([, label = ""]) => label.replaceAll("\\", ""));
  const steps = labels.flatMap((label) => parseStepLine(label));
  const typed = steps.flatMap(({ flag, text }) => (text === "" ? [`--${flag}`] : [`--${flag}`, text]));
  const { out: trace, err } = await simulate(["--servers", "7", ...typed], "--json");
  const stepsIn = (text: string) => JSON.parse(text.split("\n", 1)[0] || "{}").cluster?.steps;
  expect(stepsIn(trace), `${labels.join("\n")}\n${err}`).toEqual(
    stepsIn((await simulate(everyStep.split(" "), "--json")).out),
  );
});
