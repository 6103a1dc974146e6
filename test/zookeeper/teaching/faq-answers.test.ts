import { expect, test } from "vitest";
import { en as rules } from "../../../src/zookeeper/locales/en/election-rules.ts";
import { en } from "../../../src/zookeeper/locales/en/faq.ts";
import { terms } from "../../../src/zookeeper/teaching/content/glossary-terms.ts";
import { faqAnswers } from "../../../src/zookeeper/teaching/faq/question-patterns.ts";

test("the FAQ patterns use only meanings that the vocabulary defines", () => {
  const known = new Set([en, terms, rules.questions].flatMap(Object.keys)).add("epoch");
  const named = faqAnswers.flatMap(({ patterns: asked, alsoAllowed: besides = "" }) =>
    [...asked, besides].flatMap((one) => one.split(/[ |]/)),
  );
  expect([...new Set(named)].filter((one) => one !== "" && !known.has(one))).toEqual([]);
});
