/** What a protocol gives to its board. */

import type { Block } from "../../render/blocks.ts";
import type { BoardCell } from "../../render/board/board.ts";
import type { StepAction } from "../../trace/format/events.ts";
import type { OwnEvent, ProtocolEvent } from "../../trace/format/protocol-events.ts";
import type { ServerStatus } from "../../trace/trackers/server-status.ts";
import type { Segment } from "../../trace/view/trace-view.ts";

/** What a protocol says on its board, beside what is the same for all. Its texts are in one language. */
export interface BoardExtension<E extends OwnEvent> {
  /** What it calls the one whom it elects, without an article. */
  readonly leaderTitle: string;
  /** Lines between the headline and the board: what it takes to be elected, and by which rule. */
  readonly above: readonly string[];
  /** Above the counts of its rows, if they have any. */
  readonly counts?: string;
  /** A column behind the servers', such as that of the ZooKeeper service which they ask. */
  readonly beside?: {
    readonly head: string;
    /** @param index into the events: just before that one */
    cell(index: number): BoardCell;
  };
  /**
   * What a server is that runs, in the protocol's own words; undefined: as all boards say it. Servers that do not run
   * are never asked for.
   *
   * @param index into the events: just before that one
   */
  cell?(sid: number, status: ServerStatus, index: number): BoardCell | undefined;
  /** The label of a step that only this protocol has: a `command`. */
  step?(action: StepAction): string | undefined;
  /** The label of a row in which they come to lead, where nobody elects them. */
  elected?(sids: readonly number[]): string;
  /** Rows that only this protocol has, such as its terms or attempts, in their order. Alike ones are folded already. */
  rows?(segment: Segment<ProtocolEvent<E>>): readonly ProtocolRow[];
  /** Below the board: why it came so, and what became of the writes, of the steps that are shown. */
  below(segments: readonly Segment<ProtocolEvent<E>>[]): readonly Block[];
}

/** Something that happens between two steps, or after the last one. */
export interface ProtocolRow {
  /** Of the event with which it begins. */
  readonly index: number;
  readonly label: string;
  /** The moment that the row shows, where it is another than that just before `index`. */
  readonly at?: number;
  /** By sid. Who is not in it shows what it was at that moment. */
  readonly cells: ReadonlyMap<number, BoardCell>;
  readonly count?: string;
  /** Whether the count is enough. */
  readonly decides?: boolean;
}
