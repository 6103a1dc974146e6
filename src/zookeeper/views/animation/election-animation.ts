/** ZooKeeper's election as a film, made from the frames of its board. */

import type { BoardMessages } from "../../../locales/en/board.ts";
import { dropShortOnlyRows } from "../../../render/board/columns.ts";
import { buildFailedExpectationBlocks } from "../../../render/failed-expectation.ts";
import { splitIntoCaptions } from "../../../render/film/captions.ts";
import type { Film, Scene } from "../../../render/film/film.ts";
import { maxRowsAbove } from "../../../render/film/film.ts";
import type { Symbols } from "../../../render/style.ts";
import { sortUnique } from "../../../trace/cluster/sids.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import { counterOf } from "../../../zxid.ts";
import { trackLastWrites } from "../../explain/trackers/last-writes.ts";
import type { AnimationMessages } from "../../locales/en/animation.ts";
import { renderFooter } from "../board/footer.ts";
import { buildChapters, type Chapter, type Frame, votesIn } from "../board/frames.ts";
import { describeOutcome, describeSubject, renderLegend } from "../board/header.ts";
import { buildBoard } from "../board/rows.ts";
import { chooseBoardNotation, formatBoardZxid } from "../common/notation.ts";
import { buildElectionScenes } from "./election-scenes.ts";
import { buildLabelScene, type SceneContext } from "./scene.ts";

/** The last write of each server, by sid. */
type Writes = ReadonlyMap<number, { readonly zxid: bigint }>;

interface Options {
  readonly words: BoardMessages;
  readonly film: AnimationMessages;
  readonly signs: Symbols;
  readonly title: string | undefined;
}

/** @param view of a trace of ZooKeeper's; `send` and `receive` events may be left out */
export function buildElectionAnimation(view: ZooKeeperView, { words, film, signs, title }: Options): Film {
  const chapters = buildChapters(view);
  const frames = chapters.flatMap((chapter) => chapter.frames);
  const notation = chooseBoardNotation(view, frames.map(votesIn));
  const context = { words, signs, notation };
  const board = dropShortOnlyRows(buildBoard(frames, context));
  const writes = trackLastWrites(view);
  const scenes: Scene[] = [];
  let row = 0;
  for (const chapter of chapters) {
    const known = writes.at(chapter.segment.from);
    const written = [...known].sort(([a], [b]) => a - b);
    const stage: SceneContext = {
      ...{ view, context, film, board },
      writes: written.map(([, { zxid }]) => formatBoardZxid(zxid, notation)),
    };
    scenes.push(...chapterScenes(chapter, row, stage, known));
    row += chapter.frames.length;
  }
  const last = scenes.at(-1);
  const below = [...renderFooter(view, chapters, context), ...buildFailedExpectationBlocks(view.trace, words.expected)];
  const ends = below.flatMap((block) => ("text" in block ? splitIntoCaptions(block.text) : []));
  const written = [...writes.at(view.trace.events.length)].sort(([a], [b]) => a - b);
  const rows: Scene["rows"] = [Math.max(0, board.rows.length - maxRowsAbove - 1), board.rows.length];
  const subject = title ?? describeSubject(view, chapters, words);
  return {
    title: words.headline(subject, describeOutcome(view, chapters, words)).replace(/[.。]$/, ""),
    rule: renderLegend(view, frames, context),
    columns: board.columns,
    rows: board.rows,
    scenes: [
      ...scenes,
      ...ends.map(
        (caption): Scene => ({
          ...{ caption, rows, cells: last?.cells ?? [] },
          writes: written.map(([, { zxid }]) => formatBoardZxid(zxid, notation)),
        }),
      ),
    ],
  };
}

function chapterScenes({ frames }: Chapter, from: number, stage: SceneContext, writes: Writes): Scene[] {
  return frames.flatMap((frame, at) => {
    const row = from + at;
    const before = frames[at - 1];
    const isElection = frame.counts.length > 0 || (frame.cause.kind === "elected" && (before?.counts.length ?? 0) > 0);
    return isElection ? buildElectionScenes(frame, before, row, stage) : [firstScene(frame, row, stage, writes)];
  });
}

/** What all are before the first step says who lacks what the leader has. */
function firstScene(frame: Frame, row: number, stage: SceneContext, writes: Writes): Scene {
  const scene = buildLabelScene(frame, row, stage);
  const leader = [...frame.holdings].find(([, { kind }]) => kind === "leads")?.[0];
  if (frame.cause.kind !== "first" || leader === undefined) return scene;
  const sids = [...frame.holdings.keys()];
  const write = stage.writes[sids.indexOf(leader)] ?? "";
  return { ...scene, caption: stage.film.first(leader, { ...comparedWith(leader, writes), write }) };
}

/**
 * Who lacks the last write that the leader has, and who has later ones. A zxid with counter 0 begins an epoch and is no
 * write: what else such a server has is not known.
 */
function comparedWith(leader: number, writes: Writes) {
  const own = writes.get(leader)?.zxid ?? 0n;
  const having = (fits: (zxid: bigint) => boolean) =>
    sortUnique([...writes].flatMap(([sid, { zxid }]) => (fits(zxid) ? [sid] : [])));
  return {
    behind: having((zxid) => zxid < own && counterOf(own) > 0),
    ahead: having((zxid) => zxid > own && counterOf(zxid) > 0),
    isSame: having((zxid) => zxid !== own).length === 0,
  };
}
