import type { Board } from "../../../render/board/board.ts";
import { mostAbove, type Scene } from "../../../render/film/film.ts";
import type { TraceView } from "../../../trace/view/trace-view.ts";
import type { FilmWords } from "../../locales/en/animation.ts";
import type { Holding } from "../board/cell-state.ts";
import type { Frame } from "../board/frames.ts";
import { type Context, cellOf, labelOf, leadersIn } from "../board/rows.ts";

/** What the scenes of a step have in common. */
export interface Stage {
  readonly view: TraceView;
  readonly context: Context;
  readonly film: FilmWords;
  readonly board: Board;
  /** The last write of each server, by column. */
  readonly writes: readonly string[];
}

/** A row of the board, told by its label. */
export function plainScene(frame: Frame, row: number, stage: Stage): Scene {
  const { words } = stage.context;
  const label = labelOf(frame.cause, words);
  const isStep = frame.cause.kind === "step" || frame.cause.kind === "first" || "at" in frame.cause;
  return {
    caption: words.ends(label),
    ...sceneOf(frame.holdings, row, stage),
    ...(isStep && { begins: label }),
  };
}

/** Everything of a scene but its caption: what all are, and the rows up to this one. */
export function sceneOf(
  holdings: ReadonlyMap<number, Holding>,
  row: number,
  { context, writes }: Stage,
  changed: ReadonlySet<number> = new Set(),
): Omit<Scene, "caption"> {
  const leaders = leadersIn(holdings);
  const cells = [...holdings].map(([sid, holding]) =>
    cellOf(sid, holding, { ...context, leaders, isChanged: changed.has(sid), same: false }),
  );
  return { cells, rows: [Math.max(0, row - mostAbove), row + 1], writes };
}
