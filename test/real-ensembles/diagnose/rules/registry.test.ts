import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { findingKinds } from "../../../../src/real-ensembles/diagnose/model/finding-kinds.ts";
import { rules } from "../../../../src/real-ensembles/diagnose/rules/index.ts";
import { slowTest } from "../../../support/tiers.ts";
import { cfg } from "../support/log-builder.ts";
import { checkInvalid, checkValid, requireCases } from "../support/test-rule.ts";

test("every kind of finding has exactly one call of testRule", () => {
  const tested = readdirSync(import.meta.dirname, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".test.ts"))
    .flatMap((file) => [...readFileSync(join(import.meta.dirname, file), "utf8").matchAll(/^testRule\("([^"]+)"/gm)])
    .map(([, kind]) => kind);
  expect(tested.sort()).toEqual([...findingKinds].sort());
});

const source = join(import.meta.dirname, "../../../../src/real-ensembles/diagnose");
const readSource = (file: string) => readFileSync(join(source, file), "utf8");
const listFiles = (folder: string) => readdirSync(join(source, folder)).map((file) => `${folder}/${file}`);

test("the type of each kind is in the file of its rule's topic", () => {
  const listKinds = (file: string, declaration: RegExp) =>
    [...readSource(file).matchAll(declaration)].flatMap(([text]) => text.match(/(?<=")[\w-]+(?=")/g) ?? []);
  const topics = listFiles("rules").filter((path) => !path.endsWith(".ts"));
  const byRule = topics.flatMap((topic) =>
    listFiles(topic)
      .flatMap((file) => listKinds(file, /Rule<"[\w-]+"> =/g))
      .map((kind) => `${basename(topic)}: ${kind}`),
  );
  const byType = listFiles("model/finding-types").flatMap((file) =>
    listKinds(file, /readonly kind: [^;}]+/g).map((kind) => `${basename(file, ".ts")}: ${kind}`),
  );
  expect(byRule).toHaveLength(findingKinds.length);
  expect(byType.sort()).toEqual(byRule.sort());
});

test("the engine and the pipeline name no kind of finding", () => {
  const named = [...listFiles("engine"), "pipeline.ts"].flatMap((file) => {
    const text = readSource(file);
    const isNamed = (kind: string) => text.includes(`"${kind}"`) || text.includes(`\`${kind}\``);
    return findingKinds.filter(isNamed).map((kind) => `${file} names ${kind}`);
  });
  expect(named).toEqual([]);
});

test("server-down is the only note that reports a server as gone", () => {
  const notes = rules.all
    .filter(({ severities }) => severities.includes("note"))
    .map(({ kind }) => ({ kind, severity: "note", sids: [1], peers: [2], until: null }) as unknown as Finding);
  expect(notes.filter((note) => rules.absent(note).length > 0).map(({ kind }) => kind)).toEqual(["server-down"]);
});

describe("testRule fails", () => {
  const even = { name: "", files: { "zoo.cfg": cfg([1, 2, 3, 4]) }, finding: { severity: "warning" } } as const;
  const odd = { ...even, files: { "zoo.cfg": cfg([1, 2, 3]) } };

  test("if a kind has no valid case or no invalid case", () => {
    expect(() => requireCases("even-ensemble", { valid: [], invalid: [even] })).toThrow("no valid case");
    expect(() => requireCases("even-ensemble", { valid: [odd], invalid: [] })).toThrow("no invalid case");
  });

  test("if a valid case is reported", async () => {
    await checkValid("even-ensemble", odd);
    await expect(checkValid("even-ensemble", even)).rejects.toThrow();
  });

  test("if a case has a file that is not understood", async () => {
    const files = { ...odd.files, "notes.txt": "Nothing about the servers.\n" };
    await expect(checkValid("even-ensemble", { name: "", files })).rejects.toThrow("not used");
  });

  slowTest("if an invalid case is not reported as described", async () => {
    await checkInvalid("even-ensemble", even);
    await expect(checkInvalid("even-ensemble", odd)).rejects.toThrow();
    await expect(checkInvalid("even-ensemble", { ...even, finding: { severity: "error" } })).rejects.toThrow();
    await expect(checkInvalid("even-ensemble", { ...even, explains: ["no-quorum"] })).rejects.toThrow();
  });
});
