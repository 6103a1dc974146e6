/** Tests that a protocol's CSV columns are the same for every run, because scripts rely on their positions. */
import { describe, expect } from "vitest";
import { builtinScenarios } from "../../src/core/importers/builtin-scenarios.ts";
import { protocols } from "../../src/wiring/protocols/registry.ts";
import { run } from "../cli/fake-io.ts";
import { sample, sampleEach, slowTest } from "../support/tiers.ts";

async function headerOf(argv: readonly string[], files: Record<string, string> = {}): Promise<string[]> {
  const { code, out, err } = await run(["simulate", ...argv, "--format", "csv"], { files });
  if (code > 1) throw new Error(err);
  return out.slice(0, out.indexOf("\r\n")).split(",");
}

/** One scenario step of every kind. */
const steps = [
  { write: 2 },
  { fail: [1], for: 300 },
  { write: 1 },
  { wipe: [1] },
  { restart: [1] },
  { pause: [2] },
  { resume: [2] },
  { write: { n: 1, reach: [1, 2, 3, 4, 5] }, for: 50 },
  { partition: [[1, 2]], for: 100 },
  { cut: [{ from: 1, to: 2 }], for: 100 },
  { heal: true },
  { wait: 10 },
];

describe.each(Object.entries(protocols))("%s", (name, { load }) => {
  const own = builtinScenarios().filter(({ protocol }) => protocol === name);

  slowTest.each(
    sample(
      own.map((one) => one.name),
      1,
    ),
  )("the CSV columns cover every event field in %s", async (scenario) => {
    const { columns } = (await load()).presenter;
    const header = await headerOf([scenario]);
    expect(header.slice(0, columns.length)).toEqual(columns);
    // Only columns named after a partition of the scenario may follow the fixed ones, because they cannot be known in
    // advance.
    expect(header.slice(columns.length).filter((column) => !column.startsWith("action.command.reassign."))).toEqual([]);
  });

  sampleEach([1, 5])("the CSV columns cover every event field for any step while %s leads", async (leader) => {
    const files = { "c.json": JSON.stringify({ servers: 5, leader, steps }) };
    expect(await headerOf(["c.json", "--protocol", name], files)).toEqual((await load()).presenter.columns);
  });
});
