import { expect, test } from "vitest";
import { messages as en } from "../../../../src/teaching/rules-and-glossary/faq/messages.en.ts";
import { faqAnswers } from "../../../../src/teaching/rules-and-glossary/faq/patterns.ts";
import { terms } from "../../../../src/teaching/rules-and-glossary/glossary.ts";
import { messages as rules } from "../../../../src/teaching/rules-and-glossary/rules.en.ts";

test("the FAQ patterns use only meanings that the vocabulary defines", () => {
  const known = new Set([en, terms, rules.questions].flatMap(Object.keys));
  const named = faqAnswers.flatMap(({ patterns: asked, alsoAllowed: besides = "" }) =>
    [...asked, besides].flatMap((one) => one.split(/[ |]/)),
  );
  expect([...new Set(named)].filter((one) => one !== "" && !known.has(one))).toEqual([]);
});
