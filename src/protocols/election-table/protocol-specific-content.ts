import type { BoardCell } from "../../render/election-table/table-types.ts";
import type { Block } from "../../render/output-block-types.ts";
import type { StepAction } from "../../trace/format/events.ts";
import type { OwnEvent, ProtocolEvent } from "../../trace/format/protocol-events.ts";
import type { ServerStatus } from "../../trace/trackers/server-status.ts";
import type { Segment } from "../../trace/view/indexed-trace.ts";

/** The content that one protocol adds to the election table. All strings are already in the user's language. */
export interface BoardExtension<E extends OwnEvent> {
  /** The protocol's word for the elected server, such as "controller" or "master", without an article. */
  readonly leaderTitle: string;
  /** The lines of text between the headline and the election table, which state the protocol's election rule. */
  readonly above: readonly string[];
  /** Heading of the election table's column that shows each row's `count`, such as the number of votes. */
  readonly counts?: string;
  /**
   * An extra column of the election table, after the servers' columns. It shows, for example, the state of the
   * ZooKeeper service.
   */
  readonly extraColumn?: {
    readonly head: string;
    /** Returns the content of the extra column, as of just before the trace event at `index`. */
    cell(index: number): BoardCell;
  };
  /**
   * Returns the election table's cell for a running server, as of just before the trace event at `index`, or undefined
   * to use the default cell. It is never called for a server that is not running.
   */
  cell?(sid: number, status: ServerStatus, index: number): BoardCell | undefined;
  /**
   * Returns the row label for a scenario step that only this protocol has (a `command`), or undefined to use the
   * default label.
   */
  step?(action: StepAction): string | undefined;
  /**
   * Returns the label of the election table's row in which the servers `sids` become leader. Protocols without voting
   * use it to replace the default label.
   */
  elected?(sids: readonly number[]): string;
  /**
   * Returns the rows that the protocol adds to the election table for one scenario step, such as Raft terms or election
   * attempts. The rows are in order, and identical consecutive ones are already merged.
   */
  rows?(segment: Segment<ProtocolEvent<E>>): readonly ProtocolRow[];
  /**
   * Returns the text below the election table for the given scenario steps: the reasons for the result, and what
   * happened to the writes.
   */
  below(segments: readonly Segment<ProtocolEvent<E>>[]): readonly Block[];
}

/**
 * A row that a protocol adds to the election table for something that happens during a scenario step, such as a Raft
 * term.
 */
export interface ProtocolRow {
  /** Index of the first trace event that this row of the election table covers. */
  readonly index: number;
  readonly label: string;
  /**
   * This row of the election table shows the servers' states just before the trace event at this index. Defaults to
   * `index`.
   */
  readonly at?: number;
  /**
   * The cells of this row of the election table, by sid. A server that is not in the map gets its default cell, such as
   * "follows".
   */
  readonly cells: ReadonlyMap<number, BoardCell>;
  readonly count?: string;
  /** Whether the row's `count`, such as its number of votes, is enough to decide the election. */
  readonly decides?: boolean;
}
