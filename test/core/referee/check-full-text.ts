/** Checks the English text of each part of `explain --full` against the raw trace events. */

import type { Explanation, Part } from "../../../src/core/explain/explanation.ts";
import { tableMessagesOf } from "../../../src/core/messages/translations.ts";
import { symbolsFor } from "../../../src/core/render/style.ts";
import { renderPart } from "../../../src/core/views/explain-full/part.ts";
import { explainMessagesOf } from "../../../src/core/views/explain-full/render.ts";
import { type Conditions, listFaults } from "./conditions.ts";
import type { RawTrace } from "./raw-trace.ts";

export function checkFullText(explanation: Explanation, raw: RawTrace): string[] {
  const context = {
    explanation,
    selection: { source: false },
    messages: tableMessagesOf("en"),
    explainMessages: explainMessagesOf("en"),
    signs: symbolsFor(false),
  };
  return explanation.parts.flatMap((part, index) => {
    const blocks = renderPart(part, explanation.parts.slice(0, index), context);
    const text = blocks
      .map((block) => ("text" in block ? block.text : ""))
      .join(" ")
      .replace(/\s+/g, " ");
    const conditions = raw.isLog ? checkMembers(text, part, raw) : checkRefusal(text, part, raw);
    return listFaults({ kind: `part ${part.number} of --full`, events: [] }, conditions);
  });
}

function checkRefusal(text: string, { step }: Part, raw: RawTrace): Conditions {
  if (!step || !("write" in step.action)) return {};
  const isCalledRefused = /via S\d+ (is|are) refused|nothing is written/.test(text);
  const isProposed = raw.all("propose").some(({ line }) => raw.stepAt(line) === step.index + 1);
  return { "the writes are called refused exactly if no leader proposed them": isCalledRefused !== isProposed };
}

function checkMembers(text: string, { facts }: Part, raw: RawTrace): Conditions {
  const decisions = raw.on(
    "decide",
    facts.flatMap(({ kind, events }) => (kind === "decided" ? events : [])),
  );
  const [, total] = /A quorum \(more than half\) is \d+ of (\d+)/.exec(text) ?? [];
  const [, observer] = /is LEADING;[^.]* S(\d+) (?:is|are) OBSERVING/.exec(text) ?? [];
  const voterLists = decisions.map(({ line }) => raw.votersAt(line));
  return {
    "the running servers are not counted": !/\d (of \d+ voting servers? )?(is|are) up/.test(text),
    "the quorum is that of its time": !total || voterLists.every(({ length }) => length === Number(total)),
    "the observer was no voter": !observer || voterLists.some((voters) => !voters.includes(Number(observer))),
  };
}
