import type { Block } from "../../render/document.ts";
import type { ElectionTableCell } from "../../render/election-table/table-types.ts";
import type { StepAction } from "../../trace/format/events.ts";
import type { OwnEvent, ProtocolEvent } from "../../trace/format/protocol-events.ts";
import type { Segment } from "../../trace/trace-view.ts";
import type { ServerStatus } from "../../trace/trackers/server-status.ts";

/** The content that one protocol adds to the election table. All strings are already in the user's language. */
export interface ElectionTableExtension<E extends OwnEvent> {
  /** The protocol's word for the elected server, such as "controller" or "master", without an article. */
  readonly leaderTitle: string;
  /** Lines of text above the election table that state the protocol's election rule. */
  readonly above: readonly string[];
  /** Heading of the column that shows each row's `count`, such as the number of votes. */
  readonly counts?: string;
  /** An extra column after the servers' columns, for example for the ZooKeeper service. */
  readonly extraColumn?: {
    readonly head: string;
    /** Returns this column's cell, showing the state just before the trace event at `index`. */
    cell(index: number): ElectionTableCell;
  };
  /**
   * Lets a protocol customize how a running server is shown in the election table. The cell should show the server's
   * state just before the trace event at `index`. A result of undefined selects the default cell.
   */
  cell?(sid: number, status: ServerStatus, index: number): ElectionTableCell | undefined;
  /**
   * Lets a protocol name its own kinds of scenario step in the election table, such as Curator's `close`. A result of
   * undefined selects the default label.
   */
  step?(action: StepAction): string | undefined;
  /** Returns the label of the row in which the servers `sids` become leader, such as "S2 leads". */
  elected?(sids: readonly number[]): string;
  /** Returns this protocol's extra election table rows for one scenario step. The caller sorts them by `index`. */
  rows?(segment: Segment<ProtocolEvent<E>>): readonly ProtocolRow[];
  /** Returns the text below the election table: the reasons for the result, and what happened to the writes. */
  below(segments: readonly Segment<ProtocolEvent<E>>[]): readonly Block[];
}

/** An election table row that only one protocol has, such as a row for a Raft term. */
export interface ProtocolRow {
  /** The index of the first trace event that this election table row covers. */
  readonly index: number;
  readonly label: string;
  /**
   * The point in the trace that this table row shows, as an event index. The servers' states are taken from just before
   * that event. Defaults to `index`.
   */
  readonly at?: number;
  /** The row's cells, by sid. A server without an entry gets its default cell, such as "follows". */
  readonly cells: ReadonlyMap<number, ElectionTableCell>;
  readonly count?: string;
  /** True if this row's `count`, such as the number of votes, is high enough to elect a leader. */
  readonly decides?: boolean;
}
