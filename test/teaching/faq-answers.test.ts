import { expect, test } from "vitest";
import { messages as en } from "../../src/teaching/rules/faq/messages.en.ts";
import { faqAnswers } from "../../src/teaching/rules/faq/patterns.ts";
import { terms } from "../../src/teaching/rules/glossary.ts";
import { messages as rules } from "../../src/teaching/rules/rules.en.ts";

test("the FAQ patterns use only meanings that the vocabulary defines", () => {
  const known = new Set([en, terms, rules.questions].flatMap(Object.keys)).add("epoch");
  const named = faqAnswers.flatMap(({ patterns: asked, alsoAllowed: besides = "" }) =>
    [...asked, besides].flatMap((one) => one.split(/[ |]/)),
  );
  expect([...new Set(named)].filter((one) => one !== "" && !known.has(one))).toEqual([]);
});
