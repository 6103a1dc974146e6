/**
 * An election as a table with one column per server and time running downwards. Each cell shows a server's state or
 * vote. Protocols build these tables from traces; this folder only draws them.
 */
export interface ElectionTable {
  readonly columns: readonly string[];
  /** The heading of the column with the vote counts. Absent if the table has no such column. */
  readonly counts?: string;
  readonly rows: readonly ElectionTableRow[];
  /** A legend for each way of abbreviating the cells. */
  readonly legends?: Readonly<Record<CellForm, string | undefined>>;
}

/**
 * The ways to abbreviate a table cell, from longest to shortest (see `ElectionTableCell`). `narrow` means `tight` if the cell
 * has that form, and otherwise `short`.
 */
export type CellForm = "tight" | "narrow" | "short" | "shortest";

export interface ElectionTableRow {
  readonly label: string;
  /** Whether the row is an indented detail of a scenario step, such as one round of votes. */
  readonly within?: boolean;
  /** The row's cells, one per server column. Empty if the row has only a label, such as a network partition. */
  readonly cells: readonly ElectionTableCell[];
  readonly count?: string;
  /** A shorter text for the row's vote count, used if the table's cells are abbreviated. */
  readonly shortCount?: string;
  /**
   * Marks an extra row that is shown only with abbreviated cells. It lists the values that those cells omit, such as
   * the zxids.
   */
  readonly onlyShort?: boolean;
  /** Whether the row's vote count is enough to decide the election. */
  readonly decides?: boolean;
  /** The votes that were adopted since the row above. Pictures draw them as arrows. */
  readonly taken?: readonly AdoptedVote[];
  /** Set if a leader was elected between the row above and this row. Pictures draw the deciding votes as arrows. */
  readonly elected?: ElectedBy;
  /** The last trace line that belongs to this row. The header is line 1. */
  readonly line?: number;
  /** The network partitions and cut links at the time of this row. Set only for pictures. */
  readonly network?: NetworkState;
}

/** The partitions and cut links of the network. Servers are identified by their column index in the election table. */
export interface NetworkState {
  /** The groups of servers into which the network is partitioned. Empty if there is no partition. */
  readonly sides: readonly (readonly number[])[];
  /** The links that are cut between servers on the same side of the partition. */
  readonly cuts: readonly CutLink[];
  /** Whether a `heal` step would change anything. It repairs only the network faults that a scenario step caused. */
  readonly canHeal: boolean;
}

export interface CutLink {
  readonly from: number;
  readonly to: number;
  /** True if only the direction `from` to `to` is cut. */
  readonly isOneWay: boolean;
}

/** The server in column `to` adopted the vote of the server in column `from`. Columns are numbered from 0. */
export interface AdoptedVote {
  readonly from: number;
  readonly to: number;
  /** The comparison that decided between the two votes, such as `zxid 8 > 7`. */
  readonly why: string;
  /**
   * Marks the narrowest win among the servers that adopted this vote for the same reason. For example, `zxid 8 > 7` is
   * closer than `zxid 8 > 5`.
   */
  readonly closest: boolean;
}

export interface ElectedBy {
  readonly leader: number;
  /** The column indexes of the servers that voted for the leader, including the leader itself. */
  readonly voters: readonly number[];
  /** The vote count as text, such as `3 of 5 votes`. */
  readonly count: string;
  /**
   * A note of one or two lines on how long the leader waited for a better vote. `waitMs` is that time, or 0 if it did
   * not wait.
   */
  readonly wait: readonly string[];
  readonly waitMs: number;
}

/** How a cell of the election table is drawn in an SVG picture. `elected` is a leader that does not serve yet. */
export type CellShape = "leads" | "elected" | "follows" | "vote" | "down" | "off";

export interface ElectionTableCell {
  readonly text: string;
  /** The cell's text without spaces, for narrow layouts. `short` and `shortest` are further abbreviations. */
  readonly tight?: string;
  readonly short?: string;
  readonly shortest?: string;
  /**
   * The text to show if several servers share this column, such as "itself" for servers that vote for themselves.
   * Defaults to `text`.
   */
  readonly shared?: string;
  /** Whether the server changed its vote since the row above. */
  readonly changed?: boolean;
  readonly tone?: "leads" | "gone" | "same";
  /** How the cell is drawn in an SVG picture. If absent, the shape is derived from `tone`, and defaults to `vote`. */
  readonly shape?: CellShape;
  /** The cell shows the server's state as of this trace line. The trace's header is line 1. */
  readonly line?: number;
}

/** Returns a row's label followed by its vote count, for formats that have no column for vote counts. */
export function labelWithCount({ label, count }: ElectionTableRow): string {
  return count === undefined ? label : `${label} (${count})`;
}
