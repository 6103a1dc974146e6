import type { BoardMessages } from "../../../locales/en/board.ts";
import type { Block } from "../../../render/blocks.ts";
import { maxSlideRows } from "../../../render/board/fold.ts";
import { buildBoardHeading } from "../../../render/board-heading.ts";
import { buildFailedExpectationBlocks } from "../../../render/failed-expectation.ts";
import type { Symbols } from "../../../render/style.ts";
import { excerptStep } from "../../../trace/view/excerpt.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import { trackLastWrites } from "../../explain/trackers/last-writes.ts";
import { chooseBoardNotation } from "../common/notation.ts";
import { collapseChapters, maxScreenRows, splitFirstRounds } from "./collapse.ts";
import { describeOverlaps, renderFooter, renderVoteReasons } from "./footer.ts";
import { buildChapters, type Chapter, type Frame, votesIn } from "./frames.ts";
import { describeOutcome, describeSpecialCells, describeSubject, renderLegend } from "./header.ts";
import { buildBoard } from "./rows.ts";

export interface BoardOptions {
  readonly words: BoardMessages;
  readonly signs: Symbols;
  /** What the cluster description calls itself. */
  readonly title: string | undefined;
  /** Every step with all its rounds, however long that is. */
  readonly full?: boolean;
  /** Only this step; the first is 1. */
  readonly step?: number | undefined;
  /** Whether it becomes a slide: that has room for fewer rows, and none for the last writes. */
  readonly isSlide?: boolean;
}

/**
 * An election on one screen: what happened and who leads, the board, why votes changed, what became of the writes.
 *
 * @param whole of a trace of ZooKeeper's; `send`, `receive` events may be left out
 */
export function renderElectionBoard(whole: ZooKeeperView, options: BoardOptions): Block[] {
  const { words, signs, title, full = false, step, isSlide = false } = options;
  const { view, before } = step === undefined ? { view: whole } : excerptStep(whole, step);
  const told = buildChapters(view);
  const story = isSlide && step === undefined ? withoutWrites(told) : withLastWrites(told, view);
  const all = step === undefined ? story : selectStep(step, story);
  const limit = isSlide ? maxSlideRows : maxScreenRows;
  const maxRows = full || step !== undefined ? Number.POSITIVE_INFINITY : limit;
  const chapters = collapseChapters(all, maxRows);
  const frames = splitFirstRounds(chapters, maxRows);
  // A slide leaves rows out, and still writes votes as the whole board does.
  const notation = chooseBoardNotation(
    view,
    (isSlide ? buildChapters(whole).flatMap((chapter) => chapter.frames) : frames).map(votesIn),
  );
  const context = { words, signs, notation };
  // A title is about the whole story.
  const subject =
    (whole.steps.length > 1 && step !== undefined ? undefined : title) ?? describeSubject(view, all, words);
  const outcome = describeOutcome(view, all, words);
  const [needed, special] = [renderLegend(view, frames, context), describeSpecialCells(view, frames, words)];
  // A slide has one paragraph above the board and one below it, and no footer.
  const paragraphs = isSlide
    ? [words.sentences([needed, special]).trim(), words.rule, ...describeOverlaps(view, all, words)]
    : [needed, words.rule, special];
  const legend = paragraphs.filter((text) => text !== "");
  return [
    ...buildBoardHeading({ subject, outcome, legend }, view.trace.header, words),
    { kind: "board", board: buildBoard(frames, context), join: createHeaderJoiner(words) },
    ...renderVoteReasons(chapters, context),
    ...renderFooter(view, chapters, context, before),
    ...buildFailedExpectationBlocks(whole.trace, words.expected),
  ];
}

/** That step, and above it what all were before. */
export function selectStep(step: number, chapters: readonly Chapter[]): readonly Chapter[] {
  const at = chapters.findIndex(({ segment }) => segment.number === step);
  const chapter = chapters[at];
  const before = chapters[at - 1]?.frames.at(-1);
  if (!chapter) return [];
  if (!before) return [chapter];
  const { moment, holdings } = before;
  const first: Frame = { cause: { kind: "first" }, moment, holdings, counts: [], changes: [] };
  return [{ ...chapter, frames: [first, ...chapter.frames] }];
}

export function createHeaderJoiner(words: BoardMessages) {
  return (heads: readonly string[]) => words.columns(heads.map((head) => Number(head.replace(/\D+/g, ""))));
}

/** On a slide writes have no rows: what came of them stands in the votes. */
function withoutWrites(chapters: readonly Chapter[]): Chapter[] {
  const isWrite = ({ segment, elections }: Chapter) =>
    segment.step?.action["write"] !== undefined && elections.length === 0;
  const rest = chapters.filter((chapter, at) => at === 0 || !isWrite(chapter));
  return rest.length < 2 ? [...chapters] : rest;
}

/** Where last writes change and no vote shows them, they have a row of their own. */
function withLastWrites(chapters: readonly Chapter[], view: ZooKeeperView): Chapter[] {
  // Logs say what a server has only when it looks for a leader, or finds one: by then the others have written more.
  if (view.trace.header.source === "log") return [...chapters];
  const writes = trackLastWrites(view);
  const at = (index: number) =>
    new Map([...writes.at(index)].sort(([a], [b]) => a - b).map(([sid, { zxid }]) => [sid, zxid]));
  return chapters.map((chapter) => {
    const { segment, frames } = chapter;
    const last = frames.at(-1);
    const [before, after] = [at(segment.from), at(segment.to)];
    const hasChanged = [...after].some(([sid, zxid]) => before.get(sid) !== zxid);
    const isVoted = frames.some(({ counts }) => counts.length > 0);
    if (!last || !hasChanged || isVoted) return chapter;
    return { ...chapter, frames: [...frames.slice(0, -1), { ...last, lastWrites: after }] };
  });
}
