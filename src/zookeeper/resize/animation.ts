import { type Animation, type Scene, splitIntoCaptions } from "../../render/animation.ts";
import { addNetwork, trackNetwork } from "../../render/election-table/network-faults.ts";
import { labelWithCount } from "../../render/election-table/table.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { describeStepResult } from "./explanation.ts";
import { findOutcome } from "./outcome.ts";
import { buildResizeTable, type ResizeTableOptions } from "./table.ts";
import { describeOutcome, describeStep, explainOutcome } from "./verdict.ts";

/** Each step gets a scene for each thing that follows from it. */
export function buildResizeAnimation(view: ZooKeeperView, options: ResizeTableOptions): Animation {
  const { words, texts, title } = options;
  const outcome = findOutcome(view);
  const { table, rows } = buildResizeTable(view, outcome, options);
  const networkAt = trackNetwork(view);
  let rowCount = 0;
  const scenes = rows.flatMap(({ row, extras, frame: { cellStates, moment }, segment }): Scene[] => {
    rowCount += 1 + extras.length;
    const sids = [...cellStates.keys()];
    const scene = {
      ...{ cells: row.cells, rowCount, network: networkAt(row.cells) },
      follows: [...cellStates.values()].flatMap((cell, column) =>
        "leader" in cell && cell.leader !== null ? [[column, sids.indexOf(cell.leader)] as const] : [],
      ),
      presence: sids.map((sid) => view.servers.of(sid, moment)?.presence ?? "off"),
      moment: { steps: segment?.number ?? 0 },
    };
    const story = segment
      ? words.sentences(describeStepResult(segment, view, outcome, options).map(texts.sentence))
      : "";
    const label = segment?.step ? describeStep(segment.step.action, options) : row.label;
    return [
      { ...scene, caption: texts.sentence(labelWithCount({ ...row, label })), begins: label },
      ...splitIntoCaptions(story).map((caption) => ({ ...scene, caption })),
    ];
  });
  const headline = describeOutcome(outcome, options);
  const { begins: _, ...last }: Scene = scenes.at(-1) ?? { caption: "", cells: [], rowCount };
  const notes = [texts.sentence(headline), ...explainOutcome(outcome, options)].flatMap(splitIntoCaptions);
  return {
    subject: title,
    title: words.headline(title, headline).replace(/[.。]$/, ""),
    rule: texts.legend,
    columns: table.columns,
    rows: addNetwork(table, networkAt).rows,
    scenes: [...scenes, ...notes.map((caption): Scene => ({ ...last, caption, isOver: true }))],
  };
}
