import type { BoardWords } from "../../../locales/en/board.ts";
import type { Block } from "../../../render/blocks.ts";
import { unmetBlocks } from "../../../render/failed-expectation.ts";
import type { Signs } from "../../../render/style.ts";
import { excerptOf } from "../../../trace/view/excerpt.ts";
import type { TraceView } from "../../../trace/view/trace-view.ts";
import { lastWritesOf } from "../../explain/trackers/last-writes.ts";
import { notationOf } from "../common/notation.ts";
import { folded, screenRows, slideRows } from "./collapse.ts";
import { belowBlocks, reasonBlocks } from "./footer.ts";
import { type Chapter, chaptersOf, type Frame } from "./frames.ts";
import { legendText, outcomeText, subjectOf } from "./header.ts";
import { boardOf } from "./rows.ts";

export interface BoardOptions {
  readonly words: BoardWords;
  readonly signs: Signs;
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
export function boardBlocks(whole: TraceView, options: BoardOptions): Block[] {
  const { words, signs, title, full = false, step, isSlide = false } = options;
  const { view, before } = step === undefined ? { view: whole } : excerptOf(whole, step);
  const told = chaptersOf(view);
  const story = isSlide && step === undefined ? withoutWrites(told) : withLastWrites(told, view);
  const all = step === undefined ? story : only(step, story);
  const chapters = full || step !== undefined ? all : folded(all, isSlide ? slideRows : screenRows);
  const frames = chapters.flatMap((chapter) => chapter.frames);
  // A slide leaves rows out, and still writes votes as the whole board does.
  const notation = notationOf(view, isSlide ? chaptersOf(whole).flatMap((chapter) => chapter.frames) : frames);
  const context = { words, signs, notation };
  // A title is about the whole story.
  const subject = (whole.steps.length > 1 && step !== undefined ? undefined : title) ?? subjectOf(view, all, words);
  const network = words.network(view.trace.header.cluster["network"]);
  return [
    { kind: "line", text: words.headline(subject, outcomeText(view, all, words)), tone: "strong" },
    { kind: "line", text: legendText(view, frames, context) },
    { kind: "line", text: words.rule(notation.withEpoch) },
    ...(network === "" ? [] : [{ kind: "line", text: network } as const]),
    { kind: "board", board: boardOf(frames, context), join: joinHeads(words) },
    ...reasonBlocks(chapters, context),
    ...belowBlocks(view, all, context, before),
    ...unmetBlocks(whole.trace, words.expected),
  ];
}

/** That step, and above it what all were before. */
export function only(step: number, chapters: readonly Chapter[]): readonly Chapter[] {
  const at = chapters.findIndex(({ segment }) => segment.number === step);
  const chapter = chapters[at];
  const before = chapters[at - 1]?.frames.at(-1);
  if (!chapter) return [];
  if (!before) return [chapter];
  const first: Frame = { cause: { kind: "first" }, holdings: before.holdings, counts: [], changes: [] };
  return [{ ...chapter, frames: [first, ...chapter.frames] }];
}

export function joinHeads(words: BoardWords) {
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
function withLastWrites(chapters: readonly Chapter[], view: TraceView): Chapter[] {
  // Logs say what a server has only when it looks for a leader, or finds one: by then the others have written more.
  if (view.trace.header.source === "log") return [...chapters];
  const writes = lastWritesOf(view);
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
