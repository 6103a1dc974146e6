import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { languages } from "../../../../src/core/messages/languages.ts";
import { findingKinds } from "../../../../src/real-ensembles/diagnose/model/finding-kinds.ts";
import { buildDiagnosisBlocks } from "../../../../src/real-ensembles/diagnose/report/render-report.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { sample } from "../../../support/tiers.ts";
import { checkMessages, withEachDataAdvice } from "../support/check-finding.ts";
import { diagnoseFolder } from "../support/rule-tester.ts";
import { samples } from "../support/samples.ts";

const folder = join(import.meta.dirname, "../../../../fixtures/logs");
const diagnosed = await Promise.all(
  sample(readdirSync(folder), 5).map(async (name) => ({ name, diagnosis: await diagnoseFolder(join(folder, name)) })),
);

test("the list of kinds names every finding that has messages, once", () => {
  expect(findingKinds.toSorted()).toEqual(Object.keys(diagnoseMessagesOf("en").findings).sort());
});

test.each(sample(samples.flatMap(withEachDataAdvice), 300))(
  "the messages of a $kind sample are well formed in every language",
  checkMessages,
);

describe.each(languages)("messages in %s", (language) => {
  test.each(diagnosed)("the report on $name has no empty line or control character", ({ diagnosis }) => {
    const blocks = buildDiagnosisBlocks(diagnosis, diagnoseMessagesOf(language));
    for (const block of blocks) expect("text" in block ? block.text : "").toMatch(/^[^\p{Cc}]+$/u);
  });
});
