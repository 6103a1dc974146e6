/** ZooKeeper's election as a film, made from the frames of its board. */

import type { BoardWords } from "../../../locales/en/board.ts";
import { inFull } from "../../../render/board/columns.ts";
import { unmetBlocks } from "../../../render/failed-expectation.ts";
import { captionsOf } from "../../../render/film/captions.ts";
import type { Film, Scene } from "../../../render/film/film.ts";
import { mostAbove } from "../../../render/film/film.ts";
import type { Signs } from "../../../render/style.ts";
import { ascending } from "../../../trace/cluster/sids.ts";
import type { TraceView } from "../../../trace/view/trace-view.ts";
import { counterOf } from "../../../zxid.ts";
import { lastWritesOf } from "../../explain/trackers/last-writes.ts";
import type { FilmWords } from "../../locales/en/animation.ts";
import { belowBlocks } from "../board/footer.ts";
import { type Chapter, chaptersOf, type Frame } from "../board/frames.ts";
import { legendText, outcomeText, subjectOf } from "../board/header.ts";
import { boardOf } from "../board/rows.ts";
import { notationOf, zxidText } from "../common/notation.ts";
import { electionScenes } from "./election-scenes.ts";
import { plainScene, type Stage } from "./scene.ts";

/** The last write of each server, by sid. */
type Writes = ReadonlyMap<number, { readonly zxid: bigint }>;

interface Options {
  readonly words: BoardWords;
  readonly film: FilmWords;
  readonly signs: Signs;
  readonly title: string | undefined;
}

/** @param view of a trace of ZooKeeper's; `send` and `receive` events may be left out */
export function filmOfElection(view: TraceView, { words, film, signs, title }: Options): Film {
  const chapters = chaptersOf(view);
  const frames = chapters.flatMap((chapter) => chapter.frames);
  const notation = notationOf(view, frames);
  const context = { words, signs, notation };
  const board = inFull(boardOf(frames, context));
  const writes = lastWritesOf(view);
  const scenes: Scene[] = [];
  let row = 0;
  for (const chapter of chapters) {
    const known = writes.at(chapter.segment.from);
    const written = [...known].sort(([a], [b]) => a - b);
    const stage: Stage = {
      ...{ view, context, film, board },
      writes: written.map(([, { zxid }]) => zxidText(zxid, notation)),
    };
    scenes.push(...chapterScenes(chapter, row, stage, known));
    row += chapter.frames.length;
  }
  const last = scenes.at(-1);
  const below = [...belowBlocks(view, chapters, context), ...unmetBlocks(view.trace, words.expected)];
  const ends = below.flatMap((block) => ("text" in block ? captionsOf(block.text) : []));
  const written = [...writes.at(view.trace.events.length)].sort(([a], [b]) => a - b);
  const rows: Scene["rows"] = [Math.max(0, board.rows.length - mostAbove - 1), board.rows.length];
  const subject = title ?? subjectOf(view, chapters, words);
  return {
    title: words.headline(subject, outcomeText(view, chapters, words)).replace(/[.。]$/, ""),
    rule: legendText(view, frames, context),
    columns: board.columns,
    rows: board.rows,
    scenes: [
      ...scenes,
      ...ends.map(
        (caption): Scene => ({
          ...{ caption, rows, cells: last?.cells ?? [] },
          writes: written.map(([, { zxid }]) => zxidText(zxid, notation)),
        }),
      ),
    ],
  };
}

function chapterScenes({ frames }: Chapter, from: number, stage: Stage, writes: Writes): Scene[] {
  return frames.flatMap((frame, at) => {
    const row = from + at;
    const before = frames[at - 1];
    const isElection = frame.counts.length > 0 || (frame.cause.kind === "elected" && (before?.counts.length ?? 0) > 0);
    return isElection ? electionScenes(frame, before, row, stage) : [firstScene(frame, row, stage, writes)];
  });
}

/** What all are before the first step says who lacks what the leader has. */
function firstScene(frame: Frame, row: number, stage: Stage, writes: Writes): Scene {
  const scene = plainScene(frame, row, stage);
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
    ascending([...writes].flatMap(([sid, { zxid }]) => (fits(zxid) ? [sid] : [])));
  return {
    behind: having((zxid) => zxid < own && counterOf(own) > 0),
    ahead: having((zxid) => zxid > own && counterOf(zxid) > 0),
    isSame: having((zxid) => zxid !== own).length === 0,
  };
}
