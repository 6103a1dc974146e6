import { expect, test } from "vitest";
import { readPage } from "../support/manual.ts";
import { run } from "./fake-io.ts";

test("the steps whose order stays, according to docs/flags.md, bring S3 back", async () => {
  const table = readPage("docs/flags.md").match(/Why the order stays.*?\n\n/s)?.[0] ?? "";
  const rows = [...table.matchAll(/^\| `(.*?)`/gm)];
  expect(rows).not.toEqual([]);
  for (const [, steps = ""] of rows) {
    const { out } = await run(["simulate", "--servers", "3", ...steps.split(" ")]);
    expect(out, steps).toMatch(/S3 fails.*S3 is back/s);
  }
});
