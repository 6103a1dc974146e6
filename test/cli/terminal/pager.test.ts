import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { slowTest } from "../../support/tiers.ts";
import { fakeIo } from "../fake-io.ts";

/** Runs a command on a fake 24-line terminal, and returns the text written directly and the text sent to the pager. */
async function runOnTerminal(words: string[], hasPager = true): Promise<{ direct: string; paged: string }> {
  const seen = { direct: "", paged: "" };
  const stdout = {
    ...{ isTTY: true, columns: 80, rows: 24 },
    write: (text: string) => {
      seen.direct += text;
    },
    page: async (text: string) => {
      if (hasPager) seen.paged += text;
      return hasPager;
    },
  };
  await main(words, { ...fakeIo(), stdout });
  return seen;
}

test("output taller than the screen goes to the pager in full", async () => {
  expect(await runOnTerminal(["simulate"])).toMatchObject({
    paged: "",
    direct: expect.stringContaining("S2 is elected"),
  });
  const { direct, paged } = await runOnTerminal(["scenarios"]);
  expect([direct, paged.split("\n").length > 24]).toEqual(["", true]);
  expect(await runOnTerminal(["scenarios"], false)).toEqual({ direct: paged, paged: "" });
});

slowTest("file output and very long output bypass the pager", async () => {
  expect((await runOnTerminal(["simulate", "--servers", "60", "--json"])).paged).toBe("");
  expect((await runOnTerminal(["scenarios", "-o", "names"])).paged).toBe("");
});

test("output that a pipe gets in several chunks still goes to the pager", async () => {
  const { direct, paged } = await runOnTerminal(["simulate", "--servers", "9", "--fail", "leader", "--json"]);
  expect(direct).toBe("");
  expect(paged.length).toBeGreaterThan(65_536);
});
