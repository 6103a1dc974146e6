import { expect, test } from "vitest";
import { languages } from "../../../src/locales/languages.ts";
import { run } from "../fake-io.ts";

test.each(languages)("the scenario that the help shows runs as it says, in %s", async (language) => {
  const { out } = await run(["help", "scenario", "--lang", language]);
  const yaml = out.slice(out.indexOf("servers:"), out.indexOf("\n\n  zk-elect"));
  const { code, err } = await run(["simulate", "help.yaml", "--lang", language], { files: { "help.yaml": yaml } });
  expect([code, err]).toEqual([0, ""]);
});

test("a topic is no wider than a terminal", async () => {
  for (const language of languages) {
    for (const topic of ["scenario", "json", "exit-codes"]) {
      const { out } = await run(["help", topic, "--lang", language]);
      expect(out.split("\n").length).toBeLessThanOrEqual(24);
      for (const line of out.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
    }
  }
});

test("an unknown command is an error, also where it asks for help", async () => {
  expect(await run(["nonsense", "--help"])).toMatchObject({ code: 2, out: "" });
  expect((await run(["version"])).out).toBe((await run(["--version"])).out);
});

test("a cluster description is found by either name", async () => {
  expect(await run(["help", "cluster"])).toEqual(await run(["help", "scenario"]));
});
