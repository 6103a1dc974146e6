import { sidsOf } from "../core/lists.ts";
import type { ElectionTableMessages } from "../core/messages/election-table.en.ts";
import type { Block } from "../core/render/document.ts";
import type { CellShape, ElectionTableCell, ElectionTableRow } from "../core/render/election-table/table.ts";
import type { StepAction } from "../core/trace/format/events.ts";
import type { AnyEvent, OwnEvent, ProtocolEvent } from "../core/trace/format/protocol-events.ts";
import { parseStep } from "../core/trace/parse-step.ts";
import type { Segment, TraceView } from "../core/trace/trace-view.ts";
import type { ServerStatus } from "../core/trace/trackers/server-status.ts";
import type { ProtocolElectionTableMessages } from "./election-table.en.ts";

/** What one protocol adds to the election table. All strings are already in the user's language. */
export interface ElectionTableExtension<E extends OwnEvent> {
  /** The number of committed writes that are lost, for the headline. */
  readonly lostWrites?: number;
  /** Such as "controller" or "master", without an article. */
  readonly leaderTitle: string;
  /** The lines that state the election rule. */
  readonly above: readonly string[];
  /** The heading of the column that shows each row's `count`. */
  readonly votesHeading?: string;
  /** A column after those of the servers, for example for the ZooKeeper service. */
  readonly extraColumn?: {
    readonly head: string;
    /** The state just before the event at `index`. */
    cell(index: number): ElectionTableCell;
  };
  /** A running server just before the event at `index`. Undefined selects the default cell. */
  cell?(sid: number, status: ServerStatus, index: number): ElectionTableCell | undefined;
  /** The label of a step such as Curator's `close`. Undefined selects the default label. */
  step?(action: StepAction): string | undefined;
  /** The label of the row in which `sids` become leader, such as "S2 leads". */
  elected?(sids: readonly number[]): string;
  /** The protocol's extra rows for one step. The caller sorts them by `index`. */
  rows?(segment: Segment<ProtocolEvent<E>>): readonly ProtocolRow[];
  /** The reasons for the result, and what happened to the writes. */
  below(segments: readonly Segment<ProtocolEvent<E>>[]): readonly Block[];
}

export interface ProtocolRow {
  /** The index of the first event that the row covers. */
  readonly index: number;
  readonly label: string;
  /** For the animation, if the explanation does not say what the cells show. */
  readonly caption?: string;
  /** The row shows the servers just before the event with this index. Defaults to `index`. */
  readonly at?: number;
  /** By sid. A server without an entry gets its default cell, such as "follows". */
  readonly cells: ReadonlyMap<number, ElectionTableCell>;
  readonly count?: string;
  /** Whether `count` is high enough to elect a leader. */
  readonly hasQuorum?: boolean;
}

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
  readonly messages: ElectionTableMessages;
  readonly protocolMessages: ProtocolElectionTableMessages;
}

type PlannedRow = { readonly index: number; readonly label: string } | ProtocolRow;

export function findRowsOfAllSteps<E extends OwnEvent>(
  segment: Segment<ProtocolEvent<E>>,
  context: ElectionTableContext<E>,
): StepRows<E> {
  const { view, extension, protocolMessages } = context;
  const changes = findLeaderChanges(view, segment);
  const label = stepLabel(segment, context);
  const protocolRows = extension.rows?.(segment) ?? [];
  const drafts: PlannedRow[] = [
    ...protocolRows,
    ...changes.flatMap(({ index: began, electedAt, elected, formerLeaders }) => {
      const stepDown = { index: began, label: protocolMessages.stepsDown(formerLeaders) };
      if (elected.length === 0) return [stepDown];
      const label = (extension.elected ?? protocolMessages.elected)(elected);
      // If other rows, such as Raft's votes, fall between the step-down and the win, each of the two needs its own row.
      const isBetween = protocolRows.some((row) => row.index >= began && row.index < electedAt);
      return isBetween ? [stepDown, { index: electedAt, label }] : [{ index: began, label }];
    }),
  ].sort((a, b) => a.index - b.index);
  const last = drafts.at(-1);
  if (last && "cells" in last) drafts.push({ index: segment.to, label: endLabel(segment.to, context) });
  const all: PlannedRow[] = segment.step ? [{ index: segment.from, label }, ...drafts] : drafts;
  const rows = all.map((draft, at): ElectionTableRow => {
    const isIndented = segment.step !== undefined && at > 0;
    const until = all[at + 1]?.index ?? segment.to;
    return { ...rowOf(draft, until, context), ...(isIndented && { isIndented }), line: view.lineBefore(until) };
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
  const { label, caption, cells, index, at = index, count, hasQuorum } = draft;
  return {
    label,
    cells: cellsAt(at, context, cells),
    ...(caption !== undefined && { caption }),
    ...(count !== undefined && { count }),
    ...(hasQuorum !== undefined && { hasQuorum }),
  };
}

function endLabel<E extends OwnEvent>(
  index: number,
  { view, messages, protocolMessages }: ElectionTableContext<E>,
): string {
  const leaders = view.leadersAt(index).map(({ sid }) => sid);
  return leaders.length === 0 ? messages.nobody : protocolMessages.stillLeads(leaders);
}

function stepLabel<E extends OwnEvent>(
  { step, from }: Segment<ProtocolEvent<E>>,
  { view, extension, messages, protocolMessages }: ElectionTableContext<E>,
): string {
  if (!step) return messages.first;
  const text = extension.step?.(step.action);
  if (text !== undefined) return text;
  const { partition } = parseStep(step.action);
  return partition ? protocolMessages.split(partition) : messages.step(step.action, view.leadersAt(from)[0]?.sid);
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
  if (!status || status.presence === "off") return { text: context.messages.holding.off, shape: "off" };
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
  { extension, messages, protocolMessages }: ElectionTableContext<E>,
): ElectionTableCell {
  const { presence, state, isCutOff } = status;
  if (presence === "stopped" || presence === "paused") return { text: messages.holding[presence], tone: "gone" };
  if (presence === "failed") return { text: messages.holding.down, tone: "gone" };
  const protocolCell = extension.cell?.(sid, status, index);
  if (protocolCell) return protocolCell;
  if (state === "LEADING") return { text: messages.holding.leads, tone: "leads" };
  if (isCutOff) return { text: protocolMessages.cutOff, tone: "gone" };
  if (state === "FOLLOWING") return { text: messages.holding.follows };
  return { text: state === "OBSERVING" ? messages.holding.observes : protocolMessages.waits };
}

export interface LeaderChange {
  /** The index of the change's first event. */
  readonly index: number;
  /** The index of the event at which the new leader takes over. */
  readonly electedAt: number;
  readonly elected: readonly number[];
  readonly formerLeaders: readonly number[];
}

/** A new leader that is elected this soon after the old one steps down shares its row. */
export const takeoverWindowMs = 100;

/**
 * Ignores a leadership of less than 1 ms, and a change that the step causes directly, which the step's own row shows.
 */
function findLeaderChanges<E extends AnyEvent>(view: TraceView<E>, segment: Segment<E>): LeaderChange[] {
  const changes: (LeaderChange & { readonly t: number })[] = [];
  for (const { t, first, last } of findLeadershipBoundaries(view, segment)) {
    const before = leadersAt(view, first);
    const after = leadersAt(view, last + 1);
    const elected = after.filter((sid) => !before.includes(sid));
    const formerLeaders = before.filter((sid) => !after.includes(sid));
    const isStopped = formerLeaders.every((sid) => view.servers.of(sid, last + 1)?.presence !== "up");
    const isCausedByStep = segment.step !== undefined && t === segment.start && isStopped;
    if (elected.length === 0 && (isCausedByStep || formerLeaders.length === 0)) continue;
    const previous = changes.at(-1);
    const takesOver = previous?.elected.length === 0 && elected.length > 0 && t - previous.t <= takeoverWindowMs;
    if (takesOver) changes.pop();
    changes.push({
      t,
      index: first,
      electedAt: first,
      elected,
      formerLeaders,
      ...(takesOver && { index: previous.index, formerLeaders: previous.formerLeaders }),
    });
  }
  return changes;
}

/** Changes in the same millisecond count as one moment. */
function findLeadershipBoundaries<E extends AnyEvent>(view: TraceView<E>, { from, to }: Segment<E>) {
  const moments = new Map<number, { readonly t: number; readonly first: number; last: number }>();
  const ends = view.leaderships.flatMap(({ began, ended }) => [began, ended].filter((at) => at !== undefined));
  const within = ends.filter(({ index, event }) => index >= from && index < to && event.type !== "step");
  for (const { event, index } of within.sort((a, b) => a.index - b.index)) {
    const known = moments.get(event.t);
    if (known) known.last = index;
    else moments.set(event.t, { t: event.t, first: index, last: index });
  }
  return moments.values();
}

function leadersAt<E extends AnyEvent>(view: TraceView<E>, index: number): number[] {
  return view
    .leadersAt(index)
    .map(({ sid }) => sid)
    .sort((a, b) => a - b);
}
