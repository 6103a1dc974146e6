import { expect, test } from "vitest";
import { terms } from "../../../src/zookeeper/teaching/content/glossary-terms.ts";
import { texts as en } from "../../../src/zookeeper/teaching/faq/messages.en.ts";
import { faqAnswers } from "../../../src/zookeeper/teaching/faq/question-patterns.ts";
import { texts as rules } from "../../../src/zookeeper/teaching/reference-pages/rules.en.ts";

test("the FAQ patterns use only meanings that the vocabulary defines", () => {
  const known = new Set([en, terms, rules.questions].flatMap(Object.keys)).add("epoch");
  const named = faqAnswers.flatMap(({ patterns: asked, alsoAllowed: besides = "" }) =>
    [...asked, besides].flatMap((one) => one.split(/[ |]/)),
  );
  expect([...new Set(named)].filter((one) => one !== "" && !known.has(one))).toEqual([]);
});
