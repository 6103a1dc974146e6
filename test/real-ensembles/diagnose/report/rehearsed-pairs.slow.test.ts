// A procedure that is safe after one fault can lose data after another. `findBadFixes` checks the action of each pair.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import * as procedures from "../../../../src/real-ensembles/diagnose/messages/procedures.en.ts";
import { unknownSituation } from "../../../../src/real-ensembles/diagnose/report/check-fix.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { withEachDataAdvice } from "../support/check-finding.ts";
import { listedPairs } from "../support/listed-pairs.ts";
import { samples } from "../support/samples.ts";

/** `caller` is a frame of the stack, with its file, line and column. */
const calls = vi.hoisted((): { procedure: string; caller: string }[] => []);

vi.mock("../../../../src/real-ensembles/diagnose/messages/procedures.en.ts", async (importOriginal) => {
  const originals = await importOriginal<Record<string, (...args: unknown[]) => unknown>>();
  const recording = Object.entries(originals).map(([procedure, original]) => [
    procedure,
    (...args: unknown[]) => {
      calls.push({ procedure, caller: new Error().stack?.split("\n")[2]?.replaceAll("\\", "/") ?? "" });
      return original(...args);
    },
  ]);
  return Object.fromEntries(recording);
});

const uses = samples.flatMap(withEachDataAdvice).flatMap((finding) => {
  calls.length = 0;
  for (const situation of [unknownSituation, { ...unknownSituation, maySplit: true, releases: ["3.9.4"] } as const])
    describeFinding(finding, diagnoseMessagesOf("en"), { situation });
  return calls.map((call) => ({ ...call, kind: finding.kind }));
});

function namePairs(pairs: readonly { kind: string; procedure: string }[]): string[] {
  return [...new Set(pairs.map(({ kind, procedure }) => `${kind}: ${procedure}`))].sort();
}

test("the README of the rehearsals lists exactly the pairs of a finding and a procedure that the fixes use", () => {
  expect(namePairs(uses)).toContain("two-leaders: repairData");
  expect(namePairs(uses)).toEqual(namePairs(listedPairs));
});

test("the samples reach every line that calls a procedure, so that no pair is missed", () => {
  const root = join(import.meta.dirname, "../../../../src/real-ensembles/diagnose");
  const files = readdirSync(root, { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => file.endsWith(".en.ts") && file !== "messages/procedures.en.ts");
  const call = new RegExp(`\\b(?:${Object.keys(procedures).join("|")})\\(`);
  const places = files.flatMap((file) => {
    const lines = readFileSync(join(root, file), "utf8").split("\n");
    return lines.flatMap((line, index) => (call.test(line) ? `${file}:${index + 1}:` : []));
  });
  expect(places).not.toEqual([]);
  expect(places.filter((place) => !uses.some(({ caller }) => caller.includes(place)))).toEqual([]);
});
