import { maxRowsAbove, type Scene } from "../../../render/animation/animation.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import type { AnimationMessages } from "../../locales/en/animation.ts";
import type { CaptionStatement } from "../../statements/caption-statement.ts";
import type { CellState } from "../board/cell-state.ts";
import type { Frame } from "../board/row-types.ts";
import { buildCell, countLeaders, formatRowLabel, type RowContext } from "../board/rows.ts";

/** The context shared by all scenes of a step. */
export interface SceneContext {
  readonly view: ZooKeeperView;
  readonly context: RowContext;
  readonly animation: AnimationMessages;
  /** The last write of each server, by column. */
  readonly writes: readonly string[];
}

/** A scene whose caption is not rendered yet. */
export interface PlannedScene extends Omit<Scene, "caption"> {
  /** The label of its row on the board, if the caption starts with it. */
  readonly label?: string;
  readonly statement?: CaptionStatement;
}

/** Returns a scene that shows one row of the board, with the row's label as its caption. */
export function buildLabelScene(frame: Frame, row: number, stage: SceneContext): PlannedScene {
  const label = formatRowLabel(frame.cause, stage.context.words);
  const isStep = frame.cause.kind === "step" || frame.cause.kind === "first" || "at" in frame.cause;
  return { label, ...buildScene(frame.holdings, row, stage), ...(isStep && { begins: label }) };
}

/** Builds a scene without its caption: each server's cell, and the board's rows up to `row`. */
export function buildScene(
  holdings: ReadonlyMap<number, CellState>,
  row: number,
  { context, writes }: SceneContext,
  changed: ReadonlySet<number> = new Set(),
): Omit<Scene, "caption"> {
  const leaders = countLeaders(holdings);
  const cells = [...holdings].map(([sid, holding]) =>
    buildCell(sid, holding, { ...context, leaders, isChanged: changed.has(sid), same: false }),
  );
  return { cells, rows: [Math.max(0, row - maxRowsAbove), row + 1], writes };
}
