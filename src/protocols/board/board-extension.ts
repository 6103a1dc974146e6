import type { Block } from "../../render/blocks.ts";
import type { BoardCell } from "../../render/board/board.ts";
import type { StepAction } from "../../trace/format/events.ts";
import type { OwnEvent, ProtocolEvent } from "../../trace/format/protocol-events.ts";
import type { ServerStatus } from "../../trace/trackers/server-status.ts";
import type { Segment } from "../../trace/view/trace-view.ts";

/** The protocol-specific content of a board. All strings are already in the user's language. */
export interface BoardExtension<E extends OwnEvent> {
  /** The protocol's term for the elected server, without an article. */
  readonly leaderTitle: string;
  /** Lines between the headline and the board, which state the election rule. */
  readonly above: readonly string[];
  /** Heading of the column that shows each row's `count`. */
  readonly counts?: string;
  /** An extra column after the servers' columns, for example for the ZooKeeper service. */
  readonly extraColumn?: {
    readonly head: string;
    /** Returns the column's cell just before the event at `index`. */
    cell(index: number): BoardCell;
  };
  /**
   * Returns the cell of a running server just before the event at `index`, or undefined to use the default cell. It is
   * never called for a server that is not running.
   */
  cell?(sid: number, status: ServerStatus, index: number): BoardCell | undefined;
  /** Returns the label of a protocol-specific step (a `command`), or undefined to use the default label. */
  step?(action: StepAction): string | undefined;
  /** Returns the label of a row in which `sids` become leader. Used by protocols that have no voting. */
  elected?(sids: readonly number[]): string;
  /** Returns a step's protocol-specific rows, such as terms or attempts, in order and with repeats already merged. */
  rows?(segment: Segment<ProtocolEvent<E>>): readonly ProtocolRow[];
  /** Returns the text below the board for the given steps: the reasons for the result, and the outcome of writes. */
  below(segments: readonly Segment<ProtocolEvent<E>>[]): readonly Block[];
}

/** A protocol-specific board row for something that happens within a step. */
export interface ProtocolRow {
  /** Index of the event at which the row begins. */
  readonly index: number;
  readonly label: string;
  /** The row shows the state just before the event at this index. Defaults to `index`. */
  readonly at?: number;
  /** Cells by sid. Servers that are not in the map show their normal state. */
  readonly cells: ReadonlyMap<number, BoardCell>;
  readonly count?: string;
  /** Whether `count` is enough to decide the election. */
  readonly decides?: boolean;
}
