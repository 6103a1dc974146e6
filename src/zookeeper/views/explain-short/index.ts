import type { BoardMessages } from "../../../locales/en/board.ts";
import type { Block } from "../../../render/blocks.ts";
import { supportOf } from "../../../trace/cluster/quorum.ts";
import { sidsOf } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import type { Explanation } from "../../facts/explanation.ts";
import type { LossReason, ShortExplanationMessages } from "../../locales/en/explain-short.ts";
import { buildChapters, type Chapter, votesIn } from "../board/frames.ts";
import { timeOfDay } from "../board/rows.ts";
import { describeWrites } from "../board/write-notes.ts";
import { type BoardNotation, chooseBoardNotation } from "../common/notation.ts";
import { describeShortAnswer, findDecisionIndex, toLossReason } from "./answer.ts";
import { describeChapter } from "./chapter.ts";

export interface ShortExplanationOptions {
  readonly words: ShortExplanationMessages;
  readonly board: BoardMessages;
  /** Only this step; the first is 1. */
  readonly step: number | undefined;
  /** What the trace does not show, in words. */
  readonly unknown: readonly string[];
}

/** A longer story leaves out its middle: so many steps are told at its beginning and at its end. */
const atFirst = 3;
const atLast = 8;

/**
 * Why an election ended as it did: first the answer, then what happened, step by step, and why not the others. Each rule
 * is told once, with its numbers.
 */
export function renderShortExplanation(
  view: ZooKeeperView,
  explanation: Explanation,
  options: ShortExplanationOptions,
): Block[] {
  const { words, board, step, unknown } = options;
  const chapters = buildChapters(view);
  const notation = chooseBoardNotation(
    view,
    chapters.flatMap(({ frames }) => frames.map(votesIn)),
  );
  const isCut =
    view.trace.result === undefined || (explanation.answer.kind === "none" && explanation.answer.open === true);
  if (step === undefined && hasNoVotes(view, explanation)) return withoutVotes(view, words);
  const context = { words, board, notation, view, isCut, known: new Set<string>() };
  const told = chapters.map((chapter) => ({ chapter, text: words.sentences(describeChapter(chapter, context)) }));
  const shown = told.filter(
    ({ chapter, text }) => text !== "" && (step === undefined || chapter.segment.number === step),
  );
  const isOne = told.length === 1;
  const entryOf = ({ chapter, text }: (typeof told)[number]): Block => {
    return { kind: "entry", ...(!isOne && { label: labelOf(chapter) }), text };
  };
  const isLong = shown.length > atFirst + atLast + 1;
  const left = isLong ? shown.slice(atFirst, -atLast) : [];
  const entries = isLong
    ? [
        ...shown.slice(0, atFirst).map(entryOf),
        { kind: "entry", label: "", text: words.leftOut(left.length) } as const,
        ...shown.slice(-atLast).map(entryOf),
      ]
    : shown.map(entryOf);
  const writes = step === undefined ? describeWrites(view, { words: board, notation }) : [];
  return [
    ...(step === undefined
      ? [
          {
            kind: "line",
            text: words.sentences(describeShortAnswer(explanation, chapters, view, context)),
            tone: "strong",
          } as const,
        ]
      : []),
    ...(explanation.expect?.met === false
      ? [{ kind: "line", text: board.expected(explanation.expect.leader), tone: "bad" } as const]
      : []),
    ...(entries.length + writes.length > 0 ? [{ kind: "subheading", text: words.happened } as const] : []),
    ...entries,
    ...writes.map((text): Block => ({ kind: "entry", ...(!isOne && { label: "" }), text })),
    // Where the trace breaks off, nobody has lost yet.
    ...(step === undefined && !(isCut && explanation.answer.kind === "none")
      ? otherBlocks(explanation, view, context)
      : []),
    ...(unknown.length > 0 ? [{ kind: "subheading", text: words.unknown } as const] : []),
    ...unknown.map((text): Block => ({ kind: "entry", text })),
  ];
}

/** Whether these are logs in which nobody votes and nobody leads: not seen is not down. */
function hasNoVotes(view: ZooKeeperView, { answer }: Explanation): boolean {
  const { header, result } = view.trace;
  if (header.source !== "log" || result === undefined || answer.kind !== "none") return false;
  // An observer's vote is for nobody.
  return view.ofType("vote").every(({ event }) => event.vote.leader === null);
}

/** What logs without a vote show of each server, as they end. */
function withoutVotes(view: ZooKeeperView, words: ShortExplanationMessages): Block[] {
  const last = new Map(view.ofType("state").map(({ event }) => [event.sid, event]));
  const texts = groupBy([...last.values()], ({ to }) => to).map((same) => words.seen(sidsOf(same), same[0].to));
  return [
    { kind: "line", text: words.noVotes, tone: "strong" },
    ...texts.map((text): Block => ({ kind: "entry", text })),
    { kind: "line", text: words.diagnose },
  ];
}

/** The number of a step; in a real log, which has none, the time of day. */
function labelOf({ segment: { step, number }, frames }: Chapter): string {
  const logged = frames.map(({ cause }) => (cause.kind === "looking" ? timeOfDay(cause.at) : undefined));
  return (step ? undefined : logged.find((time) => time !== undefined)) ?? String(number);
}

/** Why a server could not have led on any side. */
const unable: ReadonlySet<LossReason["criterion"]> = new Set(["observer", "member", "weight", "down"]);

function otherBlocks(
  { answer, others }: Explanation,
  view: ZooKeeperView,
  { words, notation }: { readonly words: ShortExplanationMessages; readonly notation: BoardNotation },
): Block[] {
  const at = findDecisionIndex(answer, view);
  const best = answer.kind === "none" ? answer.best?.support : undefined;
  const isAgreed = best !== undefined && best.have >= best.need;
  const isSplit = answer.kind === "none" && others.some(({ how }) => how === "partition");
  const cluster = view.clusterAt(at);
  const reasons = others.map((loss): { sid: number; why: LossReason; reaches?: readonly number[] } => {
    const why = toLossReason(loss, view, at, notation);
    // What its vote lacks against one on another side says nothing: no side has enough.
    const { presence, reaches } = view.servers.of(loss.sid, at) ?? {};
    const side = isSplit && presence === "up" && reaches ? supportOf(cluster, reaches) : undefined;
    if (reaches && side && side.have < side.need && !unable.has(why.criterion))
      return { sid: loss.sid, why: { ...why, criterion: "side", side, ahead: undefined }, reaches };
    // With enough votes it lacks nothing but the decision.
    return { sid: loss.sid, why: isAgreed && why.criterion === "short" ? { ...why, criterion: "looking" } : why };
  });
  const saidOf = ({ criterion, ahead, better, latency, isEarly }: LossReason) =>
    [criterion, ahead, better, latency, isEarly].join(" ");
  const entries = groupBy(reasons, ({ why, reaches }) => `${saidOf(why)} ${reaches}`).map((same): Block => {
    const [{ why }] = same;
    // Of several, numbers are told where all have the same.
    const isOne = same.every((other) => other.why.own === why.own);
    const text = words.why(isOne ? why : { ...why, own: undefined }, same.length);
    return { kind: "entry", label: words.servers(same.map(({ sid }) => sid)), text };
  });
  if (entries.length === 0) return [];
  return [{ kind: "subheading", text: answer.kind === "none" ? words.whyNobody : words.whyNot }, ...entries];
}
