import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { recordings } from "../support/recordings.ts";

test("a log copied without its first characters is read like the original", async () => {
  const logs = recordings.find(({ name }) => name === "no-quorum")?.logs ?? [];
  const outputOf = async (length: number) => {
    const files = Object.fromEntries(logs.map(({ file, text }) => [file, text.slice(length)]));
    return (await run(["diagnose", ...Object.keys(files), "--json"], { files })).out;
  };
  const whole = await outputOf(0);
  expect(whole).toContain('"file"');
  const dateLength = "2026-11-22 ".length;
  for (const length of [1, 5, 8, dateLength]) expect(await outputOf(length)).toBe(whole);
});
