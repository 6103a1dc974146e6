import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readYaml } from "../../../src/core/formats/yaml.ts";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { sampleEach, sampleRuns, slowTest } from "../../support/tiers.ts";
import { problemsOf } from "../scenario/helpers.ts";

/** Common YAML mistakes, each with its expected error. */
sampleEach([
  ["servers: 5\nleader 3\n", '2:1: expected a field and its value, such as leader: 3, found "leader 3"'],
  [
    "servers: 5\n// who leads\nleader: 3\n",
    '2:1: expected a field and its value, such as leader: 3, found "// who leads"',
  ],
  ["servers:\n- { sid: 1 zxid: 8 }\n", "2:12: a comma is missing before this position"],
  ["{\nservers: 5\nleader: 3\n}\n", "3:1: a comma is missing before this position"],
  ["servers:\n- { sid: 1, zxid: 8\n- { sid: 2 }\n", "3:1: a closing } is missing before this position"],
  [
    "servers:\n- sid: 1, zxid: 8\n",
    "2:8: several fields on one line; expected one field per line, or { sid: 1, zxid: 8 }",
  ],
  [
    "servers: 5\ntitle: Why: the votes\n",
    "2:8: the line has a second colon; put quotes around a value that contains a colon",
  ],
  ["servers:\n- sid: 1\n zxid: 8\n", "3:1: this line is not indented like the lines around it"],
  ["servers:\n-{ sid: 1 }\n-{ sid: 2 }\n", '2:1: no space after the dash; expected "- "'],
  ["servers: 5\nleader: {{ leader }}\n", '2:10: not valid YAML: "{" is not expected here'],
  ["servers: 5\nsteps: [{ fail: [3] }]]\n", '2:23: not valid YAML: "]" is not expected here'],
  ["servers: 5\nleader: *3\n", "2:9: a value that begins with * must be quoted"],
])("%j gets a clear error", async (text, problem) => {
  expect(await problemsOf(text, "f")).toEqual([`f:${problem}`]);
});

const specialCharacters = `{}[],:- \n\t"'#*&!|>%@\`?=;`.split("");

slowTest("no random edit of a scenario produces an error in the parser's jargon", async () => {
  const edit = fc.record({
    text: fc.constantFrom(...builtinScenarios().map(({ text }) => text)),
    at: fc.nat(),
    without: fc.nat(3),
    sign: fc.constantFrom("", ...specialCharacters),
  });
  await fc.assert(
    fc.property(edit, async ({ text, at, without, sign }) => {
      const begin = at % text.length;
      const problems = await problemsOf(text.slice(0, begin) + sign + text.slice(begin + without), "f");
      for (const problem of problems) {
        expect(problem).toMatch(/^f:\d+:\d+: /);
        expect(problem).not.toMatch(/\b(?:token|scalar|node|implicit|flow|block|collections?|anchor|alias)\b/i);
      }
    }),
    sampleRuns(150),
  );
});

test("an anchor may have 1,000 aliases, and no more", async () => {
  const withAliases = (count: number) => readYaml(`zxid: &same 8\nothers: [${Array(count).fill("*same")}]\n`);
  expect((await withAliases(1000)).errors).toEqual([]);
  expect((await withAliases(1001)).errors).toMatchObject([{ fault: ["aliasesForTooMuch"] }]);
});
