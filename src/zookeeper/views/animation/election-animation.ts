/** Builds the animation of a ZooKeeper election from the frames of its board. */

import type { BoardMessages } from "../../../locales/en/board.ts";
import type { Animation, Scene } from "../../../render/animation/animation.ts";
import { maxRowsAbove } from "../../../render/animation/animation.ts";
import { splitIntoCaptions } from "../../../render/animation/captions.ts";
import { dropShortOnlyRows } from "../../../render/board/columns.ts";
import { buildFailedExpectationBlocks } from "../../../render/failed-expectation.ts";
import type { Symbols } from "../../../render/style.ts";
import { sortUnique } from "../../../trace/cluster/sids.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import { counterOf } from "../../../zxid.ts";
import { trackLastWrites } from "../../explain/trackers/last-writes.ts";
import type { AnimationMessages } from "../../locales/en/animation.ts";
import { renderFooter } from "../board/footer.ts";
import { describeOutcome, describeSubject, renderLegend } from "../board/header.ts";
import { buildChapters, type Chapter, type Frame, votesIn } from "../board/row-types.ts";
import { buildBoard, type RowContext } from "../board/rows.ts";
import { chooseBoardNotation, formatBoardZxid } from "../common/notation.ts";
import { renderCaption } from "./captions.ts";
import { buildElectionScenes } from "./election-scenes.ts";
import { buildLabelScene, type PlannedScene, type SceneContext } from "./scene.ts";

/** The last write of each server, by sid. */
type Writes = ReadonlyMap<number, { readonly zxid: bigint }>;

interface Options {
  readonly words: BoardMessages;
  readonly animation: AnimationMessages;
  readonly signs: Symbols;
  readonly title: string | undefined;
}

/** Plans the scenes for all rows of the board. Without `receive` events, the view gives no scenes of rejected votes. */
export function planScenes(
  view: ZooKeeperView,
  chapters: readonly Chapter[],
  context: RowContext,
  animation: AnimationMessages,
): PlannedScene[] {
  const writes = trackLastWrites(view);
  const frames = chapters.flatMap((chapter) => chapter.frames);
  let row = -1;
  return chapters.flatMap((chapter) => {
    const known = writes.at(chapter.segment.from);
    const stage: SceneContext = { view, context, animation, writes: formatWrites(known, context) };
    return chapter.frames.flatMap((frame) => {
      row++;
      if (frame.cause.kind === "first") return [buildInitialScene(frame, row, stage, known)];
      return buildElectionScenes(frame, frames[row - 1], row, stage);
    });
  });
}

/** @param view a ZooKeeper trace, which may lack `send` and `receive` events */
export function buildElectionAnimation(view: ZooKeeperView, { words, animation, signs, title }: Options): Animation {
  const chapters = buildChapters(view);
  const frames = chapters.flatMap((chapter) => chapter.frames);
  const notation = chooseBoardNotation(view, frames.map(votesIn));
  const context = { words, signs, notation };
  const board = dropShortOnlyRows(buildBoard(frames, context));
  const scenes = planScenes(view, chapters, context, animation).map((planned): Scene => {
    const { label: _, statement: __, ...scene } = planned;
    return { caption: renderCaption(planned, { words, animation, notation }), ...scene };
  });
  const last = scenes.at(-1);
  const below = [...renderFooter(view, chapters, context), ...buildFailedExpectationBlocks(view.trace, words.expected)];
  const ends = below.flatMap((block) => ("text" in block ? splitIntoCaptions(block.text) : []));
  const writes = formatWrites(trackLastWrites(view).at(view.trace.events.length), context);
  const rows: Scene["rows"] = [Math.max(0, board.rows.length - maxRowsAbove - 1), board.rows.length];
  const subject = title ?? describeSubject(view, chapters, words);
  return {
    title: words.headline(subject, describeOutcome(view, chapters, words)).replace(/[.。]$/, ""),
    rule: renderLegend(view, frames, context),
    columns: board.columns,
    rows: board.rows,
    scenes: [...scenes, ...ends.map((caption): Scene => ({ caption, rows, cells: last?.cells ?? [], writes }))],
  };
}

function formatWrites(writes: Writes, { notation }: RowContext): string[] {
  return [...writes].sort(([a], [b]) => a - b).map(([, { zxid }]) => formatBoardZxid(zxid, notation));
}

/** The scene before the first step says which servers lack the leader's data. */
function buildInitialScene(frame: Frame, row: number, stage: SceneContext, writes: Writes): PlannedScene {
  const scene = buildLabelScene(frame, row, stage);
  const [leader, rival] = [...frame.holdings].flatMap(([sid, { kind }]) => (kind === "leads" ? [sid] : []));
  // Logs show a server's data only when it votes.
  if (leader === undefined || rival !== undefined || stage.view.trace.header.source === "log") return scene;
  const { label: _, ...rest } = scene;
  return { ...rest, statement: { kind: "initial", leader, ...comparedWith(leader, writes), events: [1] } };
}

/**
 * Finds the servers that lack the leader's last write, and those that have later writes. A zxid with counter 0 marks
 * the start of an epoch, so it does not show which writes a server has.
 */
function comparedWith(leader: number, writes: Writes) {
  const own = writes.get(leader)?.zxid ?? 0n;
  const having = (fits: (zxid: bigint) => boolean) =>
    sortUnique([...writes].flatMap(([sid, { zxid }]) => (fits(zxid) ? [sid] : [])));
  return {
    zxid: own,
    behind: having((zxid) => zxid < own && counterOf(own) > 0),
    ahead: having((zxid) => zxid > own && counterOf(zxid) > 0),
    isSame: having((zxid) => zxid !== own).length === 0,
  };
}
