/**
 * An election as a table with one column per server and time running downwards. Each cell shows a server's state or
 * vote. Each protocol builds its own table from a trace.
 */
export interface ElectionTable {
  readonly columns: readonly string[];
  /** The heading of the column with the vote counts. Absent if the table has no such column. */
  readonly counts?: string;
  readonly rows: readonly ElectionTableRow[];
  /**
   * In a narrow terminal, the table's cells are abbreviated. For each style of abbreviation, this holds a note that
   * tells the user how to read the cells.
   */
  readonly legends?: Readonly<Record<CellForm, string | undefined>>;
}

/**
 * The styles for abbreviating the cells of an election table, from longest to shortest:
 * - `tight`: votes lose their spaces, so `(1, 8)` becomes `(1,8)`
 * - `narrow`: votes look like `(1,8)`, and the other cells are abbreviated too
 * - `short`: votes show only the candidate, such as `S1`
 * - `shortest`: every cell is as short as possible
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
   * True for an extra row that is meant for narrow terminals. There, a vote `(1, 8)` may be shortened to `S1`. An extra
   * row then shows the zxid 8.
   */
  readonly onlyShort?: boolean;
  /** Whether the row's vote count is enough to decide the election. */
  readonly decides?: boolean;
  /**
   * The votes that servers adopted from other servers since the previous table row. SVG output draws each one as an
   * arrow.
   */
  readonly taken?: readonly AdoptedVote[];
  /**
   * Set if a leader was elected since the previous table row. SVG output then draws an arrow from each supporter to the
   * leader.
   */
  readonly elected?: ElectedBy;
  /** The number of the last trace line that this row shows. The trace's header is line 1. */
  readonly line?: number;
  /**
   * The network partitions and cut links at the moment that this table row shows. It is filled in only for pictures,
   * such as SVG output.
   */
  readonly network?: NetworkState;
}

/** The partitions and cut links of the network. Servers are identified by their column index in the election table. */
export interface NetworkState {
  /** The groups of servers into which the network is partitioned. Empty if there is no partition. */
  readonly sides: readonly (readonly number[])[];
  /** The broken links between pairs of servers, other than those that a network partition already breaks. */
  readonly cuts: readonly CutLink[];
  /**
   * True if a scenario's `heal` step would repair any of these network faults. `heal` undoes only faults caused by
   * earlier steps, not links that the scenario's network settings cut permanently.
   */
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
   * True if this comparison has the smallest margin. For example, one vote beats two others with `zxid 8 > 7` and `zxid
   * 8 > 5`. Only `zxid 8 > 7` gets `closest`, and SVG output highlights it.
   */
  readonly closest: boolean;
}

export interface ElectedBy {
  readonly leader: number;
  /**
   * The servers that voted for the leader, including the leader itself. Each is given as the index of its column in the
   * election table.
   */
  readonly voters: readonly number[];
  /** The vote count as text, such as `3 of 5 votes`. */
  readonly count: string;
  /** Lines of text that say how long the leader waited for a better vote. Empty if there is no wait to show. */
  readonly wait: readonly string[];
  /** How long the leader waited for a better vote, in ms. It is 0 if there is no wait to show. */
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
   * Replaces `text` when the columns of several servers are merged into one. For example, S1's vote for S1 and S2's
   * vote for S2 both become "itself".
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
