import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import type { ProtocolElectionTableMessages } from "../../messages/protocol-table.en.ts";
import type { CellShape, ElectionTableCell, ElectionTableRow } from "../../render/election-table/table-types.ts";
import { sidsOf } from "../../trace/cluster/sort-server-ids.ts";
import type { OwnEvent, ProtocolEvent } from "../../trace/format/protocol-events.ts";
import type { Segment, TraceView } from "../../trace/trace-view.ts";
import { parseSidList } from "../../trace/trackers/leadership-tracker.ts";
import type { ServerStatus } from "../../trace/trackers/server-status.ts";
import { findLeaderChanges } from "./leader-changes.ts";
import type { ElectionTableExtension, ProtocolRow } from "./protocol-specific-rows-interface.ts";

export interface StepRows<E extends OwnEvent> {
  readonly segment: Segment<ProtocolEvent<E>>;
  readonly label: string;
  readonly rows: readonly ElectionTableRow[];
  /** Most recent first. */
  readonly elected: readonly number[];
}

export interface ElectionTableContext<E extends OwnEvent> {
  readonly view: TraceView<ProtocolEvent<E>>;
  readonly extension: ElectionTableExtension<E>;
  readonly words: ElectionTableMessages;
  readonly protocolWords: ProtocolElectionTableMessages;
}

type PlannedRow = { readonly index: number; readonly label: string } | ProtocolRow;

export function buildStepRows<E extends OwnEvent>(
  segment: Segment<ProtocolEvent<E>>,
  context: ElectionTableContext<E>,
): StepRows<E> {
  const { view, extension, protocolWords } = context;
  const changes = findLeaderChanges(view, segment);
  const label = stepLabel(segment, context);
  const protocolRows = extension.rows?.(segment) ?? [];
  const drafts: PlannedRow[] = [
    ...protocolRows,
    ...changes.map(({ index: began, electedAt, elected, formerLeaders }) => {
      // If other rows, such as Raft's votes, fall between the start of the change and the win, put this row at the win,
      // so that the votes come before their result.
      const isBetween = protocolRows.some((row) => row.index >= began && row.index < electedAt);
      const index = isBetween ? electedAt : began;
      return {
        index,
        label:
          elected.length > 0
            ? (extension.elected ?? protocolWords.elected)(elected)
            : protocolWords.stepsDown(formerLeaders),
      };
    }),
  ].sort((a, b) => a.index - b.index);
  const last = drafts.at(-1);
  if (last && "cells" in last) drafts.push({ index: segment.to, label: endLabel(segment.to, context) });
  const all: PlannedRow[] = segment.step ? [{ index: segment.from, label }, ...drafts] : drafts;
  const rows = all.map((draft, at): ElectionTableRow => {
    const within = segment.step !== undefined && at > 0;
    const until = all[at + 1]?.index ?? segment.to;
    return { ...rowOf(draft, until, context), ...(within && { within }), line: view.lineBefore(until) };
  });
  if (last && "cells" in last && view.leadersAt(segment.to).length > 0 && isRepeated(rows)) rows.pop();
  return { segment, label, rows, elected: changes.flatMap(({ elected }) => elected).reverse() };
}

function isRepeated(rows: readonly ElectionTableRow[]): boolean {
  const [before, end] = rows.slice(-2).map(({ cells }) => cells.map(({ text }) => text).join("\n"));
  return before === end;
}

function rowOf<E extends OwnEvent>(
  draft: PlannedRow,
  until: number,
  context: ElectionTableContext<E>,
): ElectionTableRow {
  if (!("cells" in draft)) return { label: draft.label, cells: cellsAt(until, context) };
  const { label, cells, index, at = index, count, decides } = draft;
  return {
    label,
    cells: cellsAt(at, context, cells),
    ...(count !== undefined && { count }),
    ...(decides !== undefined && { decides }),
  };
}

function endLabel<E extends OwnEvent>(index: number, { view, words, protocolWords }: ElectionTableContext<E>): string {
  const leaders = view.leadersAt(index).map(({ sid }) => sid);
  return leaders.length === 0 ? words.nobody : protocolWords.stillLeads(leaders);
}

function stepLabel<E extends OwnEvent>(
  { step, from }: Segment<ProtocolEvent<E>>,
  { view, extension, words, protocolWords }: ElectionTableContext<E>,
): string {
  if (!step) return words.first;
  const text = extension.step?.(step.action);
  if (text !== undefined) return text;
  const { partition } = step.action;
  return Array.isArray(partition)
    ? protocolWords.split(partition.map(parseSidList))
    : words.step(step.action, view.leadersAt(from)[0]?.sid);
}

/** Shows the state just before the event at `index`. */
export function cellsAt<E extends OwnEvent>(
  index: number,
  context: ElectionTableContext<E>,
  overrides?: ReadonlyMap<number, ElectionTableCell>,
): ElectionTableCell[] {
  const { view, extension } = context;
  const sids = sidsOf(view.trace.header.cluster.servers);
  const cells = sids.map((sid) => overrides?.get(sid) ?? cellOf(sid, index, context));
  return extension.extraColumn ? [...cells, extension.extraColumn.cell(index)] : cells;
}

function cellOf<E extends OwnEvent>(sid: number, index: number, context: ElectionTableContext<E>): ElectionTableCell {
  const status = context.view.servers.of(sid, index);
  if (!status || status.presence === "off") return { text: context.words.holding.off, shape: "off" };
  const line = context.view.lineBefore(index);
  return { shape: shapeOf(status), line, ...describeCell(sid, index, status, context) };
}

function shapeOf({ presence, state }: ServerStatus): CellShape {
  if (presence !== "up") return "down";
  if (state === "LEADING") return "leads";
  return state === "FOLLOWING" || state === "OBSERVING" ? "follows" : "vote";
}

function describeCell<E extends OwnEvent>(
  sid: number,
  index: number,
  status: ServerStatus,
  { extension, words, protocolWords }: ElectionTableContext<E>,
): ElectionTableCell {
  const { presence, state, isCutOff } = status;
  if (presence === "stopped" || presence === "paused") return { text: words.holding[presence], tone: "gone" };
  if (presence === "failed") return { text: words.holding.down, tone: "gone" };
  const protocolCell = extension.cell?.(sid, status, index);
  if (protocolCell) return protocolCell;
  if (state === "LEADING") return { text: words.holding.leads, tone: "leads" };
  if (isCutOff) return { text: protocolWords.cutOff, tone: "gone" };
  if (state === "FOLLOWING") return { text: words.holding.follows };
  return { text: state === "OBSERVING" ? words.holding.observes : protocolWords.waits };
}
