import { expect, test } from "vitest";
import { languages } from "../../../src/core/messages/languages.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { run } from "../fake-io.ts";

sampleEach(languages)("the example scenario in the help runs and meets its expectation, in %s", async (language) => {
  const { out } = await run(["help", "scenario", "--lang", language]);
  const yaml = out.slice(out.indexOf("servers:"), out.indexOf("\n\n  zk-elect"));
  const { code, err } = await run(["simulate", "help.yaml", "--lang", language], { files: { "help.yaml": yaml } });
  expect([code, err]).toEqual([0, ""]);
});

test("every help topic fits a terminal's width", async () => {
  for (const language of languages) {
    for (const topic of ["scenario", "json", "exit-codes"]) {
      const { out } = await run(["help", topic, "--lang", language]);
      expect(out.split("\n").length).toBeLessThanOrEqual(24);
      for (const line of out.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
    }
  }
});

slowTest("an unknown command is an error, even with --help", async () => {
  expect(await run(["nonsense", "--help"])).toMatchObject({ code: 2, out: "" });
  expect((await run(["version"])).out).toBe((await run(["--version"])).out);
});

test("the scenario topic is also found under the name cluster", async () => {
  expect(await run(["help", "cluster"])).toEqual(await run(["help", "scenario"]));
});
