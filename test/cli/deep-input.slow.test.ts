/** Deeply nested input is refused with exit code 2. It must never overflow the stack. */
import { expect, test } from "vitest";
import { isJsonTooDeep, isValueTooDeep } from "../../src/core/text/limit-json-nesting.ts";
import { InputError, simulate } from "../../src/index.ts";
import { run } from "./fake-io.ts";

const lists = (depth: number) => "[".repeat(depth) + "]".repeat(depth);
const objects = `${'{"a":'.repeat(20_000)}1${"}".repeat(20_000)}`;
const inputs = {
  "JSON lists": `{"a":${lists(20_000)}}\n`,
  "JSON objects": `${objects}\n`,
  "JSON in a CSV cell": `time,message,labels\n2026-01-01,x,"${objects.replaceAll('"', '""')}"\n`,
  YAML: `servers: 3\nsteps: ${lists(20_000)}\n`,
};

test.each(Object.entries(inputs))("every command refuses deep %s", async (_, stdin) => {
  for (const command of ["simulate", "explain", "compare", "table", "trace", "diagnose"]) {
    const { code, err } = await run([command, "-"], { stdin });
    expect(code, command).toBe(2);
    expect(err, command).not.toContain("is empty");
  }
});

test("YAML that hides its depth behind quoted brackets or aliases is refused as too deep", async () => {
  const quoted = (depth: number) => `steps: ${'["]",'.repeat(depth)}1${"]".repeat(depth)}`;
  const aliased = `a: &a ${lists(40)}\nsteps: ${"[".repeat(40)}*a${"]".repeat(40)}`;
  for (const steps of [quoted(100), quoted(5000), aliased]) {
    const { code, err } = await run(["simulate", "-"], { stdin: `servers: 3\n${steps}\n` });
    expect([code, err]).toEqual([2, expect.stringContaining("more than 64 levels deep")]);
  }
});

test("a trace with a deep field is refused at its line", async () => {
  const { out } = await run(["simulate", "--servers", "3", "--json"]);
  const stdin = out.replace("}\n", `,"x":${lists(20_000)}}\n`);
  const { code, err } = await run(["table", "-", "--json"], { stdin });
  expect([code, err]).toEqual([2, expect.stringMatching(/:1: .*more than 64 levels deep/)]);
});

test("a deep value of --set is refused", async () => {
  expect((await run(["simulate", "--servers", "3", "--set", `timing.tickTime=${lists(20_000)}`])).code).toBe(2);
});

test("the library refuses a deep or circular scenario with an InputError", () => {
  const circular: Record<string, unknown> = {};
  circular["fail"] = circular;
  for (const step of [JSON.parse(objects), circular]) {
    expect(() => simulate({ servers: 3, steps: [step] })).toThrow(InputError);
  }
});

test("64 levels are accepted, 65 are not, and brackets in strings do not count", () => {
  const texts = [lists(64), lists(65), `["\\"${"[".repeat(99)}"]`];
  expect(texts.map(isJsonTooDeep)).toEqual([false, true, false]);
  expect(texts.map((text) => isValueTooDeep(JSON.parse(text)))).toEqual([false, true, false]);
});
