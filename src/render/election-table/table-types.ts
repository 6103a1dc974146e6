/**
 * An election as a table with one column per server and time running downwards. Each cell shows a server's state or
 * vote. Protocols build these tables from traces; this folder only draws them.
 */
export interface Board {
  /** The headings of the election table's server columns. */
  readonly columns: readonly string[];
  /** The heading of the column with the vote counts. Absent if the table has no such column. */
  readonly counts?: string;
  readonly rows: readonly BoardRow[];
  /** For each level of cell abbreviation, a legend that explains how to read the abbreviated cells. */
  readonly legends?: Readonly<Record<CellForm, string | undefined>>;
}

/**
 * The levels of abbreviation for a cell of the election table, from the longest to the shortest. `narrow` uses a cell's
 * `tight` text if it has one, and otherwise its `short` text.
 */
export type CellForm = "tight" | "narrow" | "short" | "shortest";

export interface BoardRow {
  readonly label: string;
  /** Whether the row is indented below the row of its scenario step. For example, each round of votes is indented. */
  readonly within?: boolean;
  /** The row's cells, one per server column. Empty if the row has only a label, such as a network partition. */
  readonly cells: readonly BoardCell[];
  readonly count?: string;
  /** A shorter text for the row's vote count, used if the table's cells are abbreviated. */
  readonly shortCount?: string;
  /**
   * If true, the row is shown only when the cells are abbreviated. It lists the values that the abbreviated cells omit.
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
  /**
   * The network partitions and cut links at the time of this row, if there are any. Set only if the table is drawn as a
   * picture.
   */
  readonly network?: NetworkState;
}

/** The partitions and cut links of the network. Servers are identified by their column index in the election table. */
export interface NetworkState {
  /** The groups of servers into which the network is partitioned. Empty if there is no partition. */
  readonly sides: readonly (readonly number[])[];
  /** The links that are cut between servers on the same side of the partition. */
  readonly cuts: readonly CutLink[];
  /**
   * Whether a `heal` step would repair any of these network faults. It repairs only faults that a scenario step caused.
   */
  readonly canHeal: boolean;
}

export interface CutLink {
  readonly from: number;
  readonly to: number;
  /** Whether messages still travel from `to` to `from`. */
  readonly isOneWay: boolean;
}

/** The server in column `to` adopted the vote of the server in column `from`. Columns are numbered from 0. */
export interface AdoptedVote {
  readonly from: number;
  readonly to: number;
  /** The comparison that decided between the two votes, such as `zxid 8 > 7`. */
  readonly why: string;
  /**
   * Whether this was the closest comparison. Several servers may adopt the same vote because of the same field, such as
   * the zxid. The closest is the server whose old vote had the highest value in that field.
   */
  readonly closest: boolean;
}

export interface ElectedBy {
  readonly leader: number;
  /**
   * The servers that voted for the leader, including the leader. Each is given by its column index in the election
   * table.
   */
  readonly voters: readonly number[];
  /** The vote count as text, such as `3 of 5 votes`. */
  readonly count: string;
  /**
   * One or two lines of text about the leader's final wait for a better vote. `waitMs` is the length of that wait, or 0
   * if the leader did not wait.
   */
  readonly wait: readonly string[];
  readonly waitMs: number;
}

/** How a cell of the election table is drawn in an SVG picture. `elected` is a leader that does not serve yet. */
export type CellShape = "leads" | "elected" | "follows" | "vote" | "down" | "off";

export interface BoardCell {
  readonly text: string;
  /** The cell's text without spaces, for narrow layouts. `short` and `shortest` are further abbreviations. */
  readonly tight?: string;
  readonly short?: string;
  readonly shortest?: string;
  /** The cell's text if its column is merged with those of other servers. Defaults to `text`. */
  readonly shared?: string;
  /** Whether the server changed its vote since the row above. */
  readonly changed?: boolean;
  readonly tone?: "leads" | "gone" | "same";
  /** How the cell is drawn in an SVG picture. If absent, the shape is derived from `tone`, and defaults to `vote`. */
  readonly shape?: CellShape;
  /** The number of the last trace line that this cell takes into account. The trace's header is line 1. */
  readonly line?: number;
}

/** Returns a row's label followed by its count, for formats that have no column for counts. */
export function labelWithCount({ label, count }: BoardRow): string {
  return count === undefined ? label : `${label} (${count})`;
}
