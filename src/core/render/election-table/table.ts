import type { Party } from "../../trace/format/protocol-events.ts";
import type { CellMeaning, CountSymbol } from "./symbols.ts";

/** An election with one column per server and time running downwards. Servers are identified by column index. */
export interface ElectionTable {
  readonly columns: readonly string[];
  /** Whom each column shows. Undefined for a merged column, or one that shows something else. */
  readonly parties: readonly (Party | undefined)[];
  /** The heading of the column with the vote counts, if there is one. */
  readonly votesHeading?: string;
  readonly rows: readonly ElectionTableRow[];
  /** How to read the cells in each abbreviated form. */
  readonly legends?: Readonly<Record<CellForm, string | undefined>>;
  /** How to read the cells' `withoutEpoch`. Absent if the counters alone would mislead. */
  readonly epochLegend?: string;
  /** Only if the user chooses the next step. Item N applies after step N, and item 0 before the first step. */
  readonly current?: readonly CurrentValues[];
}

/** What each server would vote with at the end of a step. */
export interface CurrentValues {
  /** A row gets its `pastLabel` if it stays in the table after the next step. */
  readonly rows: readonly (ElectionTableRow & { readonly pastLabel: string })[];
  /** Says who began an epoch in this step. */
  readonly epochNote: string | undefined;
  /** Explains a zxid such as 1:0 that first appears in this step. */
  readonly zxidNote: string | undefined;
  /** That zxid puts a follower ahead of its leader. */
  readonly putsFollowerAhead: boolean;
  readonly hasEpochStart: boolean;
}

/**
 * From longest to shortest:
 * - `tight`: `(1, 8)` becomes `(1,8)`
 * - `narrow`: the other cells are abbreviated too
 * - `short`: votes show only the candidate, such as `S1`
 * - `shortest`: every cell is as short as possible
 */
export type CellForm = "tight" | "narrow" | "short" | "shortest";

export interface ElectionTableRow {
  readonly label: string;
  /** What the cells show, as sentences. The animation says it before the reasons. */
  readonly caption?: string;
  /** The row shows the servers before the first step that the table has. */
  readonly isInitialState?: boolean;
  /** An indented detail of a scenario step, such as one round of votes. */
  readonly isIndented?: boolean;
  /** The label starts with the number of a step, so a second line beside the cells would look like another step. */
  readonly isNumbered?: boolean;
  /** Empty if the row has only a label. */
  readonly cells: readonly ElectionTableCell[];
  /** A narrow table continues it on the next line, after a comma. */
  readonly count?: string;
  /** The parts of `count`. Only for the key of `simulate --play`, as are `field` and a cell's `meaning`. */
  readonly countSymbols?: readonly CountSymbol[];
  /** Set for a row of zxids or epochs. */
  readonly field?: "zxid" | "peerEpoch";
  /** A row that is needed only if votes are shortened, such as the zxids when `(1, 8)` becomes `S1`. */
  readonly onlyShort?: boolean;
  /** For a row of `CurrentValues`: the number of its step. */
  readonly afterStep?: number;
  /** For a row such as "S1 starts, round 1": its two rows. A terminal shows them if they take no more lines. */
  readonly unfolded?: readonly ElectionTableRow[];
  /** The count is enough to decide the election. */
  readonly hasQuorum?: boolean;
  /** The votes adopted since the previous row. Pictures draw them as arrows. */
  readonly taken?: readonly AdoptedVote[];
  /** Set if a leader was elected since the previous row. */
  readonly elected?: ElectedBy;
  /** The last trace line that this row shows. The header is line 1. */
  readonly line?: number;
  /** Filled in only for pictures. */
  readonly network?: NetworkState;
}

export interface NetworkState {
  /** Empty if there is no partition. */
  readonly sides: readonly (readonly number[])[];
  /** Other than the links that the partition already breaks. */
  readonly cuts: readonly CutLink[];
  /** `heal` undoes only the faults of earlier steps, not links that the scenario's `network` cuts. */
  readonly canHeal: boolean;
}

export interface CutLink {
  readonly from: number;
  readonly to: number;
  readonly isOneWay: boolean;
}

/** The server in column `to` adopted the vote of the server in column `from`. */
export interface AdoptedVote {
  readonly from: number;
  readonly to: number;
  /** Such as `zxid 8 > 7`. */
  readonly why: string;
  /** The comparison with the smallest margin, such as `zxid 8 > 7` beside `zxid 8 > 5`. Pictures highlight it. */
  readonly closest: boolean;
}

export interface ElectedBy {
  readonly leader: number;
  /** Includes the leader. */
  readonly voters: readonly number[];
  /** Such as `3 of 5 votes`. */
  readonly count: string;
  /** Lines about the wait for a better vote. Empty if there is no wait to show. */
  readonly wait: readonly string[];
}

/** `elected` is a leader that does not serve yet. */
export type CellShape = "leads" | "elected" | "follows" | "vote" | "down" | "off";

export interface ElectionTableCell {
  readonly text: string;
  /** Without spaces, such as `(1,8)`. */
  readonly tight?: string;
  /** `(1, 2000)` for `(1, 1:2000)`. */
  readonly withoutEpoch?: Pick<ElectionTableCell, "text" | "tight">;
  readonly short?: string;
  readonly shortest?: string;
  /** Replaces `text` in a merged column: S1's vote for S1 and S2's vote for S2 both become "itself". */
  readonly shared?: string;
  /** Set if `text` names the leader: `FOLLOWING` for `FOLLOWING S5`. */
  readonly withoutLeader?: string;
  /** The server changed its vote since the row above. */
  readonly changed?: boolean;
  readonly tone?: "leads" | "gone" | "same";
  /** If absent, `shapeOf` chooses a shape from `tone`. */
  readonly shape?: CellShape;
  readonly meaning?: CellMeaning | undefined;
  /** The cell shows the state as of this trace line. */
  readonly line?: number;
}

/** False for a row with only a label, and for a row of other values such as zxids. */
export function showsStates({ cells, line }: ElectionTableRow): boolean {
  return cells.length > 0 && line !== undefined;
}

/** True for a row such as `zxid`, which adds values to the row above. */
export function showsData(row: ElectionTableRow): boolean {
  return row.cells.length > 0 && !showsStates(row);
}

export function labelWithCount({ label, count }: ElectionTableRow): string {
  return count === undefined ? label : `${label} (${count})`;
}

export function sidsOfColumns({ parties }: ElectionTable): (number | null)[] {
  return parties.map((party) => (typeof party === "number" ? party : null));
}
