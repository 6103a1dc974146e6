/**
 * An election as a table with one column per server and time running downwards. Each cell shows a server's state or
 * vote. Protocols build boards from traces; this folder only draws them.
 */
export interface Board {
  /** The column headings. */
  readonly columns: readonly string[];
  /** Heading of the count column. Absent if the board has no counts. */
  readonly counts?: string;
  readonly rows: readonly BoardRow[];
  /** Explains the cells in each of their shorter forms. */
  readonly legends?: Readonly<Record<CellForm, string | undefined>>;
}

/** The shorter forms of a cell, from the longest to the shortest. `narrow` is `tight` if a cell has that, else `short`. */
export type CellForm = "tight" | "narrow" | "short" | "shortest";

export interface BoardRow {
  readonly label: string;
  /** Whether the row is indented under a step's row, as a round of votes is. */
  readonly within?: boolean;
  /** One cell per column. Empty if the row has only a label, such as a network partition. */
  readonly cells: readonly BoardCell[];
  readonly count?: string;
  /** Replaces `count` if the cells are shortened. */
  readonly shortCount?: string;
  /** Whether to show this row only if the cells are abbreviated, to supply the values that they omit. */
  readonly onlyShort?: boolean;
  /** Whether `count` is enough to decide the election. */
  readonly decides?: boolean;
  /** The votes that were adopted since the row above. Pictures draw them as arrows. */
  readonly taken?: readonly AdoptedVote[];
  /** The votes in the row above that elected a leader. Pictures draw them as arrows. */
  readonly elected?: ElectedBy;
}

/** The server in column `to` adopted the vote of the server in column `from`. Columns are numbered from 0. */
export interface AdoptedVote {
  readonly from: number;
  readonly to: number;
  /** The comparison that decided between the two votes, such as `zxid 8 > 7`. */
  readonly why: string;
  /** Whether the losing vote was the closest among those that lost on the same field. */
  readonly closest: boolean;
}

export interface ElectedBy {
  readonly leader: number;
  /** The columns of the servers that voted for the leader, including its own. */
  readonly voters: readonly number[];
  /** The vote count as text, such as `3 of 5 votes`. */
  readonly count: string;
  /**
   * One or two lines that describe the leader's wait before it decided. `waitMs` is its length, or 0 if there was none.
   */
  readonly wait: readonly string[];
  readonly waitMs: number;
}

/** The shape of a cell in pictures. `elected` is a leader that does not serve yet. */
export type CellShape = "leads" | "elected" | "follows" | "vote" | "down" | "off";

export interface BoardCell {
  readonly text: string;
  /** The text without spaces, for narrow layouts. `short` and `shortest` are further abbreviations. */
  readonly tight?: string;
  readonly short?: string;
  readonly shortest?: string;
  /** The text to show if this column is merged with others. Defaults to `text`. */
  readonly shared?: string;
  /** Whether the server changed its vote since the row above. */
  readonly changed?: boolean;
  readonly tone?: "leads" | "gone" | "same";
  /** The shape in pictures. By default it follows from `tone`, or else is `vote`. */
  readonly shape?: CellShape;
  /** The trace line up to which this cell reflects the server's state. The header is line 1. */
  readonly line?: number;
}

/** Returns a row's label followed by its count, for formats that have no column for counts. */
export function labelWithCount({ label, count }: BoardRow): string {
  return count === undefined ? label : `${label} (${count})`;
}
