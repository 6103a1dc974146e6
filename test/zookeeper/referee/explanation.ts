/**
 * Builds the short explanation and the web page's captions for a trace, and passes them to the checks in this folder.
 */
import { electionTableMessagesOf } from "../../../src/messages/translations.ts";
import { symbolsFor } from "../../../src/render/style.ts";
import type { TraceEvent, TraceLine } from "../../../src/trace/format/events.ts";
import { ConclusionTracker } from "../../../src/zookeeper/explain/conclusion.ts";
import { describeWhatHappened } from "../../../src/zookeeper/explain/short/main-events.ts";
import { describeAnswer } from "../../../src/zookeeper/explain/short/who-leads.ts";
import { describeLosses } from "../../../src/zookeeper/explain/short/why-others-lost.ts";
import { timelineOf } from "../../../src/zookeeper/timeline/timeline.ts";
import { planScenes } from "../../../src/zookeeper/views/animation/animation.ts";
import type { CaptionStatement } from "../../../src/zookeeper/views/animation/messages.en.ts";
import { animationMessagesOf } from "../../../src/zookeeper/views/animation/print.ts";
import { buildChapters } from "../../../src/zookeeper/views/election-table/build-rows.ts";
import {
  renderShortExplanation,
  shortExplanationMessagesOf,
} from "../../../src/zookeeper/views/explain-short/render.ts";
import { checkAnswer, checkLosses, checkText } from "./check-answer.ts";
import { checkSteps } from "./check-steps.ts";
import { RawTrace } from "./raw-trace.ts";
import { viewOfLines } from "./runs.ts";

export type Explained = ReturnType<typeof explainLines>;

export function explainLines(lines: readonly TraceLine[]) {
  const raw = new RawTrace(lines);
  const view = viewOfLines(lines);
  const tracker = new ConclusionTracker(raw.header);
  for (const [at, event] of lines.slice(1, -1).entries()) tracker.add(event as TraceEvent, at + 2);
  const conclusion = tracker.finish(raw.result, raw.lastLine);
  const timeline = timelineOf(view);
  const words = { words: shortExplanationMessagesOf("en"), electionTable: electionTableMessagesOf("en") };
  const blocks = renderShortExplanation(view, conclusion, { ...words, step: undefined, unknown: [] });
  return {
    raw,
    answer: describeAnswer(conclusion.answer, timeline),
    steps: describeWhatHappened(timeline),
    losses: describeLosses(conclusion, timeline),
    text: blocks.map((block) => ("text" in block ? block.text : "")).join(" "),
  };
}

export function captionsOf(lines: readonly TraceLine[]): CaptionStatement[] {
  const view = viewOfLines(lines, true);
  const context = {
    words: electionTableMessagesOf("en"),
    signs: symbolsFor(false),
    notation: { split: true, withEpoch: true },
  };
  return planScenes(view, buildChapters(view), context, animationMessagesOf("en")).flatMap(
    ({ statement }) => statement ?? [],
  );
}

export function findExplanationFaults({ raw, answer, steps, losses, text }: Explained): string[] {
  const decided = raw.on("decide", answer.find(({ kind }) => kind.startsWith("leads"))?.events ?? [])[0]?.line;
  return [
    ...checkAnswer(answer, raw),
    ...checkSteps(steps, raw),
    ...checkLosses(losses, decided ?? raw.lastLine, raw),
    ...checkText(text, raw),
  ];
}
