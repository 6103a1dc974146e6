import type { Block } from "../../render/document.ts";
import type { ElectionTableCell } from "../../render/election-table/table-types.ts";
import type { StepAction } from "../../trace/format/events.ts";
import type { OwnEvent, ProtocolEvent } from "../../trace/format/protocol-events.ts";
import type { Segment } from "../../trace/trace-view.ts";
import type { ServerStatus } from "../../trace/trackers/server-status.ts";

/** What one protocol adds to the election table. All strings are already in the user's language. */
export interface ElectionTableExtension<E extends OwnEvent> {
  /** Such as "controller" or "master", without an article. */
  readonly leaderTitle: string;
  /** The lines that state the election rule. */
  readonly above: readonly string[];
  /** The heading of the column that shows each row's `count`. */
  readonly counts?: string;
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
  /** The row shows the servers just before the event with this index. Defaults to `index`. */
  readonly at?: number;
  /** By sid. A server without an entry gets its default cell, such as "follows". */
  readonly cells: ReadonlyMap<number, ElectionTableCell>;
  readonly count?: string;
  /** Whether `count` is high enough to elect a leader. */
  readonly decides?: boolean;
}
