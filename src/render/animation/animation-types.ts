/**
 * The types of an election's animation on the HTML page. An animation is a list of scenes. Each scene has a caption,
 * and shows the servers and the election table at one moment.
 */
import type { Presence } from "../../trace/trackers/server-status.ts";
import type { ElectionTableCell, ElectionTableRow, NetworkState } from "../election-table/table-types.ts";

export interface Animation {
  /** The heading to show before the result is revealed: the scenario's title, or what caused the election. */
  readonly subject?: string | undefined;
  /** The animation's full heading, including the election result. */
  readonly title: string;
  /**
   * A short explanation of the election rule for the animation: what a vote is and how many are needed. It does not
   * name the winner.
   */
  readonly rule: string;
  /** The column headings of the election table: one per server, plus one for ZooKeeper if the protocol uses it. */
  readonly columns: readonly string[];
  readonly rows: readonly ElectionTableRow[];
  readonly scenes: readonly Scene[];
}

export interface Scene {
  readonly caption: string;
  /** The state or vote of each server in this scene, with one cell per column of the election table. */
  readonly cells: readonly ElectionTableCell[];
  /** The number of visible rows of the election table. */
  readonly rowCount: number;
  /** The label of the scenario step that this scene starts, if any. The user can jump to such scenes. */
  readonly begins?: string;
  /** Set if nothing more happens in the animation after this scene, so the page's heading may reveal the winner. */
  readonly isOver?: true;
  readonly network?: NetworkState | undefined;
  readonly flights?: readonly Flight[];
  /** Pairs of a follower and its leader, as column indexes of the election table. */
  readonly follows?: readonly (readonly [follower: number, leader: number])[];
  readonly tallies?: readonly Tally[];
  /**
   * Set while a server waits for a better vote. `column` identifies the server. `text` is the length of the wait, such
   * as "200 ms".
   */
  readonly wait?: { readonly column: number; readonly text: string };
  readonly focus?: Focus;
  /** How two votes compare, with one entry per field (such as zxid), in the order that the election checks them. */
  readonly compared?: readonly ComparedField[];
  /** For each server, in column order, the votes that it has counted, including its own. */
  readonly known?: readonly (readonly KnownVote[])[];
  /** The place in ZooKeeper's source code that implements what this scene shows. */
  readonly source?: string;
  /** Each server's last zxid as text, or "" to hide it. Set only for simulations of ZooKeeper's own election. */
  readonly writes?: readonly string[];
  readonly presence?: readonly Presence[];
  readonly moment?: Moment;
}

/** A point in time in a simulated run at which the user can insert another scenario step. */
export interface Moment {
  /** The number of scenario steps that have started by this point in the simulated run. */
  readonly steps: number;
  /** How long the current scenario step has been running, in ms. Absent if no step is in progress. */
  readonly ms?: number | undefined;
}

/**
 * The vote to highlight at one moment of the animated election. `kind` says what the servers do with the vote:
 * - `taken`: they adopt it
 * - `refused`: they reject it
 * - `counted`: they elect a leader with it
 */
export interface Focus {
  readonly kind: "taken" | "refused" | "counted";
  /** The servers that react to the highlighted vote. Each is given as the index of its column in the election table. */
  readonly columns: readonly number[];
  readonly vote: string;
}

/**
 * What happens to a message in the animation.
 * - `sent`: it is still travelling
 * - `counted`: the receiver has the same vote, and counts it
 * - `reply`: it tells the receiver who already leads
 */
export type Fate = "sent" | "adopted" | "rejected" | "counted" | "reply" | "lost";

/** A message that is animated from one server to another. `from` and `to` are column indexes of the election table. */
export interface Flight {
  readonly from: number;
  readonly to: number;
  readonly fate: Fate;
  readonly text: string;
  /** A shorter label for the message, used if `text` does not fit. */
  readonly short?: string;
}

/** How many votes one candidate has. With hierarchical quorums, it counts groups of servers instead. */
export interface Tally {
  /**
   * The name of the candidate whose votes are counted. Several candidates with one vote each can share an entry, which
   * then has no name.
   */
  readonly candidate?: string;
  /** The count as text, such as "3 of 5 votes". */
  readonly text: string;
  readonly have: number;
  readonly need: number;
  readonly of: number;
  readonly isEnough: boolean;
}

/** A vote that a server has counted. `agrees` is true if it matches the server's own vote. */
export interface KnownVote {
  readonly from: string;
  readonly text: string;
  readonly agrees?: boolean;
}

export interface ComparedField {
  readonly field: string;
  /**
   * Shows how two votes compare in one field, such as `8 > 7` for the zxid. If an earlier field has already decided,
   * the text says that this field is not compared.
   */
  readonly text: string;
  /**
   * The part that this field plays in comparing two votes: it `decides` the winner, it is `equal` in both votes, or it
   * is not checked (`idle`).
   */
  readonly kind: "equal" | "decides" | "idle";
}

/**
 * The maximum number of servers for which links and messages are drawn. With more servers, the picture is unreadable.
 */
export const maxLinkedServers = 12;
