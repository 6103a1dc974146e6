/**
 * An election as a table with one column per server and time running downwards. Each cell shows a server's state or
 * vote. Protocols build these tables from traces; this folder only draws them.
 */
export interface ElectionTable {
  readonly columns: readonly string[];
  /** The heading of the column with the vote counts. Absent if the table has no such column. */
  readonly counts?: string;
  readonly rows: readonly ElectionTableRow[];
  /** The texts that explain abbreviated cells to the user, one per level of abbreviation. */
  readonly legends?: Readonly<Record<CellForm, string | undefined>>;
}

/**
 * How strongly a cell of the election table is abbreviated, from least to most:
 * - `tight`: no spaces, such as `(1,8)`
 * - `narrow`: the cell's `tight` text if it has one, otherwise its `short` text
 * - `short`: for a vote, only the candidate, such as `S1`
 * - `shortest`: the cell's shortest text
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
  /** True if this row appears only in an abbreviated election table, to show values that the short votes omit. */
  readonly onlyShort?: boolean;
  /** Whether the row's vote count is enough to decide the election. */
  readonly decides?: boolean;
  /** The votes that were adopted since the row above. Pictures draw them as arrows. */
  readonly taken?: readonly AdoptedVote[];
  /** Set if a leader was elected between the row above and this row. Pictures draw the deciding votes as arrows. */
  readonly elected?: ElectedBy;
  /** The number of the last trace line that this row shows. The trace's header is line 1. */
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
  /** True if a `heal` step would repair something. Links that are cut for the whole run cannot be healed. */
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
   * True if this vote comparison has the smallest margin in its row, such as `zxid 8 > 7`, so pictures highlight it.
   */
  readonly closest: boolean;
}

export interface ElectedBy {
  readonly leader: number;
  /** The column indexes of the servers that voted for the leader, including the leader itself. */
  readonly voters: readonly number[];
  /** The vote count as text, such as `3 of 5 votes`. */
  readonly count: string;
  /** One or two lines of text that say how long the leader waited for a better vote. */
  readonly wait: readonly string[];
  /** How long the leader waited for a better vote, in ms, or 0. */
  readonly waitMs: number;
}

/** How a cell of the election table is drawn in an SVG picture. `elected` is a leader that does not serve yet. */
export type CellShape = "leads" | "elected" | "follows" | "vote" | "down" | "off";

export interface ElectionTableCell {
  readonly text: string;
  /** The table cell's text without spaces, such as `(1,8)`, for narrow terminals. */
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
  /** How the cell is drawn in an SVG picture. If absent, `shapeOf` chooses a shape from `tone`. */
  readonly shape?: CellShape;
  /** The cell shows the server's state as of this trace line. The trace's header is line 1. */
  readonly line?: number;
}

/** Returns a row's label followed by its vote count, for formats that have no column for vote counts. */
export function labelWithCount({ label, count }: ElectionTableRow): string {
  return count === undefined ? label : `${label} (${count})`;
}
