/**
 * `--blank`: the election table as a task. It has the rows of the solved table, which is its key. A row keeps only what
 * the scenario gives: its step, its round, and which servers are down.
 */
import { InputError } from "../../../errors/input-error.ts";
import { sidsOf } from "../../../lists.ts";
import { createMessageLookup } from "../../../messages/languages.ts";
import type { Block } from "../../../render/document.ts";
import { addNetwork, trackNetwork } from "../../../render/election-table/network-faults.ts";
import type { ElectionTableCell, ElectionTableRow } from "../../../render/election-table/table.ts";
import { buildElectionTableHeading } from "../../../render/headings.ts";
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { describeQuorum } from "../notes/header.ts";
import { ZxidKey } from "../notes/zxid-key.ts";
import { type CellState, isUnresponsive } from "../rows/cells.ts";
import { findData, isLabelOnly, type Row, type StepCause } from "../rows/row.ts";
import { buildCell } from "../wording/render-cells.ts";
import {
  buildElectionTable,
  createHeaderJoiner,
  isConsequence,
  type RowContext,
  renderDataRow,
  traceLineOf,
  withStepNumber,
} from "../wording/render-rows.ts";
import { formatLabelWithoutCells } from "../wording/row-labels.ts";
import { addGivenValues } from "./given-values.ts";
import type { BlankMessages } from "./messages.en.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";

export const blankMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });

interface BlankContext extends RowContext {
  readonly blank: BlankMessages;
}

export function renderBlankTable(keyRows: readonly Row[], view: ZooKeeperView, context: BlankContext): Block[] {
  if (view.trace.header.source === "log") throw new InputError([{ path: "--blank", fault: ["blankOfLogs"] }]);
  if (keyRows.some(({ cause }) => cause.kind === "left-out")) {
    throw new InputError([{ path: "--blank", fault: ["blankHidesSteps"] }]);
  }
  const { messages } = context;
  const [start, ...laterRows] = addGivenValues(keyRows, view, context.notation);
  const given = buildElectionTable([start], { ...context, firstZxids: findData(start, "zxid") });
  const { votesHeading } = buildElectionTable(keyRows, context);
  const table = {
    ...given,
    ...(votesHeading && { votesHeading }),
    rows: [...given.rows, ...laterRows.flatMap((row) => renderBlankRows(row, context))],
  };
  // The scenario's title is left out, because it often tells the result.
  const heading = {
    subject: undefined,
    outcome: context.blank.task,
    legend: describeSetting([start, ...laterRows], view, context),
  };
  return [
    ...buildElectionTableHeading(heading, view.trace.header, messages),
    {
      kind: "election-table",
      electionTable: addNetwork(table, trackNetwork(view)),
      join: createHeaderJoiner(messages),
    },
  ];
}

/** Says who may vote, unless each server has one vote, and how to read the zxids. */
function describeSetting(rows: readonly Row[], view: ZooKeeperView, context: BlankContext): string[] {
  const { messages } = context;
  const { servers } = view.trace.header.cluster;
  const sentences: string[] = [];
  if (servers.some(({ weight = 1, group }) => weight !== 1 || group !== undefined)) {
    sentences.push(...describeQuorum(view, messages));
  }
  const observers = sidsOf(servers.filter(({ role }) => role === "observer"));
  if (observers.length > 0) sentences.push(context.blank.observers(observers));

  const key = new ZxidKey(view, context);
  const zxids = rows.flatMap((row) => findData(row, "zxid")?.values ?? []).filter((zxid) => zxid !== undefined);
  sentences.push(...key.describeGiven(), ...key.describeNew(zxids, "nobody"));
  return sentences.length === 0 ? [] : [messages.sentences(sentences)];
}

const gap = "______";

function renderBlankRows(row: Row, context: BlankContext): ElectionTableRow[] {
  const { cause } = row;
  const label = withStepNumber(formatBlankLabel(row, context), cause, context.messages);
  // A row without cells would give away that a write is refused, or that nobody leads.
  const isOnlySplit = isLabelOnly(row) && cause.kind === "step" && !cause.refusal;
  const blankRow: ElectionTableRow = {
    label: row.isFirstRound ? context.messages.withFirstRound(label) : label,
    isIndented: isConsequence(cause),
    isNumbered: cause.kind === "step" && cause.number !== undefined,
    cells: isOnlySplit ? [] : [...row.cellStates].map(([sid, state]) => renderBlankCell(sid, state, context)),
    ...(row.support && { count: gap }),
    line: traceLineOf(row),
  };
  return [blankRow, ...(row.data ?? []).map((data) => renderDataRow(data, context))];
}

function renderBlankCell(sid: number, state: CellState, context: BlankContext): ElectionTableCell {
  if (isUnresponsive(state)) return buildCell(sid, state, { ...context, leaders: 0, isChanged: false, isSame: false });
  // On a slide, the cell's box is the gap. `shared` differs by server, so that columns with equal gaps do not merge.
  return { text: context.isSlide ? "" : gap, shared: String(sid), line: state.line ?? 1 };
}

function formatBlankLabel({ cause }: Row, context: BlankContext): string {
  const { messages } = context;
  switch (cause.kind) {
    case "step":
      return formatBlankStep(cause, context);
    case "looking":
    case "states":
      return messages.looking(cause.afterMs, undefined);
    case "first-votes":
      return messages.nextRound();
    case "elected":
    case "joined":
    case "no-leader":
    case "repeats":
      return context.blank.result;
    default:
      return formatLabelWithoutCells(cause, messages, context);
  }
}

/** The key's label may also name the leader, the winner, or the servers that join. */
function formatBlankStep({ action }: StepCause, { messages, blank }: BlankContext): string {
  const { partition, write } = parseStep(action);
  if (partition) return messages.sides(partition);
  if (write?.reach) return blank.unfinishedWrite(write.count, write.reach);
  return messages.step(action, undefined);
}
