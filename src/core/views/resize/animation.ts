import { type Animation, holdPicture, type Scene } from "../../render/animation.ts";
import { addNetwork, trackNetwork } from "../../render/election-table/network-faults.ts";
import { labelWithCount, sidsOfColumns } from "../../render/election-table/table.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import type { AnimationMessages } from "../animation/messages.en.ts";
import { WriteNarrator } from "../animation/writes/narrator.ts";
import { describeStepResult } from "./explanation.ts";
import { findOutcome } from "./outcome.ts";
import { buildResizeTable, type ResizeTableOptions } from "./table.ts";
import { describeOutcome, describeStep, explainOutcome } from "./verdict.ts";

type Options = ResizeTableOptions & { readonly animationMessages: AnimationMessages };

/** Each step gets a scene for each thing that follows from it. */
export function buildResizeAnimation(view: ZooKeeperView, options: Options): Animation {
  const { messages, resizeMessages, animationMessages, title } = options;
  const narrator = WriteNarrator.create({
    view,
    messages,
    animationMessages,
    notation: { withColon: true, withEpoch: false },
  });
  const wording = { ...options, drawsWrites: narrator !== undefined };
  const outcome = findOutcome(view);
  const { table, rows } = buildResizeTable(view, outcome, options);
  const networkAt = trackNetwork(view);
  let rowCount = 0;
  const scenes = rows.flatMap(({ tableRow, extras, row: { cellStates, moment }, segment }): Scene[] => {
    rowCount += 1 + extras.length;
    const sids = [...cellStates.keys()];
    const scene = {
      cells: tableRow.cells,
      rowCount,
      network: networkAt(tableRow.cells),
      follows: [...cellStates.values()].flatMap((cell, column) =>
        "leader" in cell && cell.leader !== null ? [[column, sids.indexOf(cell.leader)] as const] : [],
      ),
      presence: sids.map((sid) => view.servers.of(sid, moment)?.presence ?? "off"),
      moment: { steps: segment?.number ?? 0 },
    };
    const story = segment ? describeStepResult(segment, view, outcome, wording) : [];
    const label = segment?.step ? describeStep(segment.step.action, options) : tableRow.label;
    const plain = [
      { ...scene, caption: resizeMessages.sentence(labelWithCount({ ...tableRow, label })), begins: label },
      ...story.map((text) => ({ ...scene, caption: resizeMessages.sentence(text) })),
    ];
    if (!narrator) return plain;
    // A write or a wipe is drawn at once. Synchronization comes after the election that the story tells.
    const { write, wipe } = parseStep(segment?.step?.action);
    const isDataStep = write !== undefined || wipe !== undefined;
    const drawnAt = isDataStep ? 0 : plain.length - 1;
    return plain.flatMap((one, at) => narrator.narrate(one, at === drawnAt ? (segment?.to ?? 0) : 0, at === 0));
  });
  const headline = describeOutcome(outcome, options);
  const end: Scene = scenes.at(-1) ?? { caption: "", cells: [], rowCount };
  const last = narrator?.withStrips(end) ?? end;
  const notes = [resizeMessages.sentence(headline), ...explainOutcome(outcome, options)];
  return {
    subject: title,
    title: messages.headline(title, headline).text,
    rule: resizeMessages.legend,
    columns: table.columns,
    sids: sidsOfColumns(table),
    rows: addNetwork(table, networkAt).rows,
    scenes: [...scenes, ...notes.map((caption): Scene => ({ ...holdPicture(last, caption), isOver: true }))],
  };
}
