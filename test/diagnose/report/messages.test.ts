import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { findingKinds } from "../../../src/diagnose/model/kinds.ts";
import { diagnoseMessagesOf } from "../../../src/diagnose/report/messages.ts";
import { buildDiagnosisBlocks, describeFinding } from "../../../src/diagnose/report/render.ts";
import { languages } from "../../../src/locales/languages.ts";
import { diagnosedFolder } from "../support/rule-tester.ts";
import { samples } from "../support/samples.ts";

const folder = join(import.meta.dirname, "../../../fixtures/logs");
const diagnosed = await Promise.all(
  readdirSync(folder).map(async (name) => ({ name, diagnosis: await diagnosedFolder(join(folder, name)) })),
);

test("the list of kinds names every finding that has messages, once", () => {
  expect(findingKinds.toSorted()).toEqual(Object.keys(diagnoseMessagesOf("en").findings).sort());
});

describe.each(languages)("%s", (language) => {
  const words = diagnoseMessagesOf(language);
  const isChinese = language.startsWith("zh");

  test.each(samples.map((finding) => ({ kind: finding.kind, finding })))("says what $kind is", ({ kind, finding }) => {
    const told = words.findings[kind] as Record<string, (one: typeof finding) => string>;
    for (const part of ["what", "effect", "cure"]) {
      const text = told[part]?.(finding) ?? "";
      // Only a fix may have several lines: the steps of a procedure.
      if (part !== "cure") expect(text).not.toContain("\n");
      expect(text.trimStart()).toMatch(isChinese ? /。$/ : /^[\p{L}\p{N}(].*[.]$/su);
      expect(text).not.toMatch(/undefined|NaN|\[object|null| {2}/);
      if (isChinese) expect(text).toMatch(/\p{Script=Han}/u);
      // Marks are full-width, and nothing stands between one and what follows.
      if (isChinese) expect(text).not.toMatch(/\p{Script=Han}[,;:!?()]|[，；：、。（）] | {2}| [，；：、。（）]/u);
      // A blank stands between Chinese and Latin letters, and nowhere else.
      if (isChinese) expect(text).not.toMatch(/\p{Script=Han}(?:\w| \p{Script=Han})|\w\p{Script=Han}/u);
    }
  });

  test("says the same of a server that no line names", () => {
    for (const finding of samples) {
      const seen = { file: "a.log", line: 1, at: null, ms: null, text: "" };
      const nameless = { ...finding, sids: [], first: seen, last: seen };
      const { what, effect, cure } = describeFinding(nameless, words);
      expect(what).toMatch(isChinese ? /。$/ : /^[\p{L}\p{N}(].*[.]$/u);
      expect([what, effect, cure].join("")).not.toMatch(/undefined|S-\d|\.-\d| {2}|Server the|\p{Script=Han} 这台/u);
    }
  });

  test("has samples of every kind", () => {
    expect(new Set(samples.map(({ kind }) => kind))).toEqual(new Set(Object.keys(words.findings)));
  });

  test.each(diagnosed)("tells $name in lines that are fit for a terminal", ({ diagnosis }) => {
    const blocks = buildDiagnosisBlocks(diagnosis, words);
    for (const block of blocks) expect("text" in block ? block.text : "").toMatch(/^[^\p{Cc}]+$/u);
  });
});
