import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { listMutants, sampleMutants } from "./mutants.mjs";

const instrument = vi.hoisted(() => vi.fn());

// The real module would install Stryker.
vi.mock("./stryker.mjs", () => ({
  silentLogger: {},
  importStryker: async () => ({
    Instrumenter: class {
      instrument = instrument;
    },
  }),
}));

const folder = mkdtempSync(join(tmpdir(), "zk-elect-mutants-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("conditions, comparisons and calls are mutated, and strings and blocks are not", async () => {
  const file = join(folder, "source.ts");
  writeFileSync(file, "// A comment.\nif (a <\n  b) run();\n");
  const location = { start: { line: 1, column: 4 }, end: { line: 2, column: 3 } };
  const kept = ["ConditionalExpression", "LogicalOperator", "EqualityOperator", "BooleanLiteral", "MethodExpression"];
  const names = ["StringLiteral", ...kept, "BlockStatement"];
  instrument.mockResolvedValue({ mutants: names.map((name) => ({ mutatorName: name, location, replacement: name })) });

  expect(await listMutants(file)).toEqual(
    kept.map((newText) => ({ file, location, line: 2, oldText: "a < b", newText })),
  );
});

const mutants = Array.from({ length: 200 }, (_, at) => ({
  file: "src/a.ts",
  line: at + 1,
  oldText: `a < ${at}`,
  newText: "true",
}));

function sampleLines(all: typeof mutants, size: number, seed: string): number[] {
  return sampleMutants(all, size, seed).map(({ line }: { line: number }) => line);
}

test("a sample has the size that was asked for, in the order of the source", () => {
  const lines = sampleLines(mutants, 20, "1");
  expect(new Set(lines).size).toBe(20);
  expect(lines).toEqual(lines.toSorted((a, b) => a - b));
  expect(sampleMutants(mutants, 500, "1")).toEqual(mutants);
});

test("another seed takes mostly other mutants", () => {
  const first = sampleLines(mutants, 20, "1");
  const shared = sampleLines(mutants, 20, "2").filter((line) => first.includes(line));
  expect(shared.length).toBeLessThan(10);
});

test("a seed keeps its sample when the lines move", () => {
  const moved = mutants.map((mutant) => ({ ...mutant, line: mutant.line + 7 }));
  expect(sampleLines(moved, 20, "1")).toEqual(sampleLines(mutants, 20, "1").map((line) => line + 7));
});

test("mutants with the same text are sampled from the whole file", () => {
  const alike = mutants.map((mutant) => ({ ...mutant, oldText: "a < b" }));
  expect(sampleLines(alike, 20, "1").at(-1)).toBeGreaterThan(100);
});
