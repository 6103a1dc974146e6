/** Tables of findings that differ in one field. The other fields come from the first sample of their kind. */
import { expect, test } from "vitest";
import type { Finding, FindingOf, Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { findMessageFaults } from "./message-laws.ts";
import { samples } from "./samples.ts";
import { diagnoseFiles, type Files } from "./test-rule.ts";

type Fields<K extends Kind> = Partial<FindingOf<K>>;

function lineAt(seconds: number, file = "zk1.log") {
  return { file, line: 1, at: "", ms: seconds * 1000, text: "" };
}

/** By default, the finding is an error that S1 logged once. */
export function finding<K extends Kind>(kind: K, fields: Fields<K> = {}): FindingOf<K> {
  const line = lineAt(0, `zk${fields.sids ?? 1}.log`);
  const common = { kind, severity: "error", sids: [1], count: 1, evidence: [line], first: line, last: line };
  return { ...samples.find((sample) => sample.kind === kind), ...common, ...fields } as FindingOf<K>;
}

/** The messages of `base`, in either language, have all `phrases`. After any one of the changes, they have none. */
export function testWording<F extends Finding>(base: F, phrases: readonly string[], ...unless: Partial<F>[]): void {
  const phrasesAfter = (change = {}) => {
    const texts = (["en", "zh-CN"] as const).flatMap((language) => {
      const { what, effect, fix } = describeFinding({ ...base, ...change }, diagnoseMessagesOf(language));
      return [what, effect, fix];
    });
    return phrases.filter((phrase) => texts.some((text) => text.includes(phrase)));
  };
  test(`${base.kind} says "${phrases[0]}" only where that applies`, () => {
    expect(phrasesAfter()).toEqual(phrases);
    for (const change of unless) expect(phrasesAfter(change), JSON.stringify(change)).toEqual([]);
  });
}

/** Returns the findings of one kind that `diagnose --json` lists, including the explained ones. */
export async function listed<K extends Kind>(kind: K, files: Files): Promise<FindingOf<K>[]> {
  const { findings, explained } = await diagnoseFiles(files);
  return [...findings, ...explained].filter((found): found is FindingOf<K> => found.kind === kind);
}

type InputCase = readonly [name: string, files: Files, ...findings: object[]];

/** Each input has exactly the given findings of `kind`. A field that is given as undefined must be absent. */
export function testInputs(kind: Kind, cases: readonly InputCase[]): void {
  for (const [name, files, ...expected] of cases)
    test(`${kind}: ${name}`, async () => {
      const found = await listed(kind, files);
      const fields = found.map((actual, index) => {
        const all: Record<string, unknown> = {
          ...actual,
          evidence: actual.evidence.map(({ file, line }) => `${file}:${line}`),
        };
        return Object.fromEntries(Object.keys(expected[index] ?? { kind }).map((key) => [key, all[key]]));
      });
      expect(fields).toEqual(expected);
    });
}

/** Each change makes a difference to the reader, in the same parts of the English and the Chinese report. */
export function testVariants<F extends Finding>(base: F, ...changes: Partial<F>[]): void {
  test(`${base.kind} words ${[...new Set(changes.flatMap(Object.keys))].join(", ")} in both languages`, () => {
    const variants = [{}, ...changes].map((change) => ({ ...base, count: 2, ...change }));
    const texts = variants.map((variant) => JSON.stringify(describeFinding(variant, diagnoseMessagesOf("en"))));
    expect(
      changes.filter((_, index) => texts[index + 1] === texts[0]),
      "changes without effect",
    ).toEqual([]);
    expect(findMessageFaults(variants)).toEqual([]);
  });
}
