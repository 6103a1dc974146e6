/** Checks that every finding must pass. `testRule` applies them to its invalid cases, and messages.test.ts to the samples. */

import * as fc from "fast-check";
import { expect } from "vitest";
import { languages } from "../../../../src/core/messages/languages.ts";
import { separateCausesFromEffects } from "../../../../src/real-ensembles/diagnose/engine/causes.ts";
import type { Advice } from "../../../../src/real-ensembles/diagnose/messages/advice.ts";
import type { FindingMessages } from "../../../../src/real-ensembles/diagnose/messages/catalog.ts";
import type { DataAdvice } from "../../../../src/real-ensembles/diagnose/model/data-advice.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { rules } from "../../../../src/real-ensembles/diagnose/rules/index.ts";
import { Servers } from "../../../../src/real-ensembles/logs/servers/servers.ts";
import "../../../support/seed.ts";

const names = Array.from({ length: 20 }, (_, sid) => ({ sid, name: `pod-${sid}` }));

const everyDataAdvice: readonly DataAdvice[] = [
  { action: "replace" },
  ...[1, null].map((source) => ({ action: "rebuild", source }) as const),
  ...(["ensemble", "server", "log"] as const).map((lost) => ({ action: "restore", lost }) as const),
  ...(["unproven", "alone", "leads", "needed", "others-unsound", "has-more", "maybe-rebuilt"] as const).map(
    (why) => ({ action: "compare", why }) as const,
  ),
  { action: "compare", why: "others-unsound", newest: { sid: 3, zxid: "0x100000005" } },
];

/** Returns the finding with each possible advice about data, or only itself if its fix does not depend on that. */
export function withEachDataAdvice(finding: Finding): Finding[] {
  const wordFix = (one: Finding) => describeFinding(one, diagnoseMessagesOf("en")).fix;
  const variants = everyDataAdvice.map((dataAdvice) => ({ ...finding, dataAdvice }));
  return wordFix(variants[0] ?? finding) === wordFix(finding) ? [finding] : variants;
}

/** Checks the messages of a finding in every language, also for a server whose id is unknown or only guessed. */
export function checkMessages(finding: Finding): void {
  const seen = { file: "a.log", line: 1, at: null, ms: null, text: "" };
  const unidentified = { ...finding, sids: [], first: seen, last: seen };
  expect(findPlainSteps(fixOf(finding)), "steps that the start order and the cautions do not see").toEqual([]);
  for (const language of languages) {
    const messages = diagnoseMessagesOf(language);
    const isChinese = language.startsWith("zh");
    const { what, effect, fix } = describeFinding(finding, messages);
    // Only a fix may have several lines: the steps of a procedure.
    expect(what + effect).not.toContain("\n");
    for (const text of finding.past ? [what] : [what, effect, fix]) checkSentences(text, isChinese);
    expect(fix, "a fix must name the server").not.toMatch(/\b(?:stop|restart|empty) (?:it|them)\b/i);

    const described = describeFinding(unidentified, messages);
    expect(described.what).toMatch(isChinese ? /。$/ : /^[\p{L}\p{N}(].*[.]$/u);
    const nameless = [described.what, described.effect, described.fix].join("\n");
    expect(nameless).not.toMatch(/undefined|S-\d|\.-\d| {2}|Server the|[a-z,] (?:A|The) server|(?:^|\. )the server/m);
    expect(nameless).not.toMatch(/\p{Script=Han} \p{Script=Han}/u);

    const named = describeFinding(finding, messages, { names });
    expect([named.what, named.effect, named.fix].join("\n")).not.toMatch(/\bS\d+\b|Pod-\d/);
  }
}

function fixOf(finding: Finding): Advice {
  const { findings, createNames } = diagnoseMessagesOf("en");
  const known = { running: [], joined: [], mayHave: () => true, mayBeAtLeast: () => true };
  return (findings[finding.kind] as FindingMessages<Finding>).fix(finding, createNames([]), known);
}

const stopsServer =
  /(?<!not |future, )\b(?:restart|reboot|stop|recreate|upgrade) (?:only |leader )?(?:S\d|(?:the|all|each|every) (?:\w+ )?(?:servers?|pods|containers|leader)\b)/gi;

/** Any imperative counts, unless its object is known to be no server. */
const startsServer =
  /(?:^|[.,:;…] |\b(?:and|or|then|also|first) )(?:start|restart|reboot|recreate|scale|bring) (?!the clients?\b|that program|script|only as the numbered)[^.]*/gim;

/** Returns the instructions to start or stop a server that are plain text, instead of a step from `messages/steps.en.ts`. */
export function findPlainSteps(fix: Advice): string[] {
  const plainText = (part: Advice): string => {
    if (typeof part === "string") return part;
    return "parts" in part ? part.parts.map(plainText).join("") : " … ";
  };
  const text = plainText(fix).replace(/In future, [^.]*/g, "");
  return text.match(stopsServer) ?? text.match(startsServer) ?? [];
}

function checkSentences(text: string, isChinese: boolean): void {
  // A command on a line of its own may end the text.
  const sentences = text.trimStart().replace(/[:：]\nzk-elect .*$/, isChinese ? "。" : ".");
  expect(sentences).toMatch(isChinese ? /。$/ : /^[\p{L}\p{N}(].*[.]$/su);
  expect(text).not.toMatch(/undefined|NaN|\[object|(?<!rollingUpdate: )null| {2}/);
  if (!isChinese) return;
  expect(text).toMatch(/\p{Script=Han}/u);
  // Punctuation is full-width, with no space around it.
  expect(text).not.toMatch(/\p{Script=Han}[,;:!?()]|[，；：、。（）] | [，；：、。（）]/u);
  // A space separates Chinese characters from Latin letters, but not from each other.
  expect(text).not.toMatch(/\p{Script=Han}(?:\w| \p{Script=Han})|\w\p{Script=Han}/u);
}

/** Checks that linking causes never hides every problem, for mixtures of one of `errors` with some of `others`. */
export async function checkProblemIsReported(
  errors: readonly Finding[],
  others: readonly Finding[],
  numRuns: number,
): Promise<void> {
  const some = fc.array(fc.constantFrom(...others), { minLength: 1, maxLength: 4 });
  const property = fc.property(fc.constantFrom(...errors), some, fc.constantFrom(null, 1, 3), (first, rest, leader) => {
    const findings = [first, ...rest].map((one) => ({ ...one }));
    const { causes, explained } = separateCausesFromEffects(
      findings,
      { leader, servers: new Servers(), states: { stateAt: () => "unknown" } },
      rules,
    );
    return causes.some(({ severity }) => severity !== "note") && causes.length + explained.length === findings.length;
  });
  await fc.assert(property, { numRuns });
}
