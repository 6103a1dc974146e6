/**
 * The board: an election as a table with a column a server, time running down, and in each cell what that server then is
 * or votes. Protocols make it from a trace; here it is only drawn.
 */
export interface Board {
  /** What stands above each column. */
  readonly columns: readonly string[];
  /** Above the counts; absent where nothing is counted. */
  readonly counts?: string;
  readonly rows: readonly BoardRow[];
  /** Explains the cells in each of their shorter forms. */
  readonly legends?: Readonly<Record<CellForm, string | undefined>>;
}

/** The shorter forms of a cell, from the longest to the shortest. `narrow` is `tight` if a cell has that, else `short`. */
export type CellForm = "tight" | "narrow" | "short" | "shortest";

export interface BoardRow {
  readonly label: string;
  /** What belongs to the row of a step, such as a round of votes, is indented below it. */
  readonly within?: boolean;
  /** One a column; none where the label says all, such as who reaches whom. */
  readonly cells: readonly BoardCell[];
  readonly count?: string;
  /** Replaces `count` if the cells are shortened. */
  readonly shortCount?: string;
  /** Shown only where the cells above are written short, and no longer say it. */
  readonly onlyShort?: boolean;
  /** Whether the count is enough. */
  readonly decides?: boolean;
  /** For pictures: votes that were taken over since the row above. */
  readonly taken?: readonly AdoptedVote[];
  /** For pictures: whose votes of the row above made somebody the leader. */
  readonly elected?: ElectedBy;
}

/** A server took over another one's vote. Columns count from 0. */
export interface AdoptedVote {
  readonly from: number;
  readonly to: number;
  /** What decided between the votes in the two cells: `zxid 8 > 7`. */
  readonly why: string;
  /** Whether no other vote that lost by the same field came closer. */
  readonly closest: boolean;
}

export interface ElectedBy {
  readonly leader: number;
  /** Columns of the servers that voted for it, its own among them. */
  readonly voters: readonly number[];
  /** `3 of 5 votes` */
  readonly count: string;
  /** What passed before the leader was sure, in a line or two, and how long, in ms; 0 where it did not wait. */
  readonly wait: readonly string[];
  readonly waitMs: number;
}

/** What a cell shows, for pictures. `elected` is a leader that does not serve yet. */
export type CellShape = "leads" | "elected" | "follows" | "vote" | "down" | "off";

export interface BoardCell {
  readonly text: string;
  /** Where there is no room for the text: the same without blanks, a part of it, and the least that tells something. */
  readonly tight?: string;
  readonly short?: string;
  readonly shortest?: string;
  /** What neighbours with the same story show in the column that they share, where it differs from the text. */
  readonly shared?: string;
  /** It differs from the cell above: a changed vote. */
  readonly changed?: boolean;
  readonly tone?: "leads" | "gone" | "same";
  /** Without it: as its tone says, else a vote. */
  readonly shape?: CellShape;
  /** It is what the trace tells of its server up to this line; the header is line 1. */
  readonly line?: number;
}

/** Returns a row's label followed by its count, for formats that have no column for counts. */
export function labelWithCount({ label, count }: BoardRow): string {
  return count === undefined ? label : `${label} (${count})`;
}
