/**
 * The types of an election's animation on the HTML page. An animation is a list of scenes. Each scene has a caption,
 * and shows the servers and the election table at one moment.
 */
import type { Presence } from "../../trace/trackers/server-status.ts";
import type { BoardCell, BoardRow, NetworkState } from "../election-table/table-types.ts";

export interface Animation {
  /**
   * The animation's heading without the election result, such as the scenario's title. Absent if the scenario has no
   * title and the election has no single cause.
   */
  readonly subject?: string | undefined;
  /** The animation's full heading: `subject`, followed by the election result. */
  readonly title: string;
  /** The election rule: what a vote is, and how many votes are needed. It does not reveal the result. */
  readonly rule: string;
  /** The column headings of the election table: one per server, and possibly one for the ZooKeeper service. */
  readonly columns: readonly string[];
  readonly rows: readonly BoardRow[];
  readonly scenes: readonly Scene[];
}

export interface Scene {
  readonly caption: string;
  /** The state or vote of each server in this scene, with one cell per column of the election table. */
  readonly cells: readonly BoardCell[];
  /** The number of visible rows of the election table. */
  readonly rowCount: number;
  /** The step's label, if this scene starts a step. The page lets the user jump to such scenes. */
  readonly begins?: string;
  /** Set if nothing more happens after this scene. The page's heading may then reveal the election result. */
  readonly isOver?: true;
  readonly network?: NetworkState | undefined;
  readonly flights?: readonly Flight[];
  /** Which server follows which leader. Both are given as column indexes of the election table. */
  readonly follows?: readonly (readonly [follower: number, leader: number])[];
  readonly tallies?: readonly Tally[];
  /**
   * Set while a server waits for a better vote. `column` identifies the server. `text` is the length of the wait, such
   * as "200 ms".
   */
  readonly wait?: { readonly column: number; readonly text: string };
  readonly focus?: Focus;
  /** A comparison of two votes, with the fields in the order in which they are compared. */
  readonly compared?: readonly ComparedField[];
  /** For each server, in column order, the votes that it has received. */
  readonly known?: readonly (readonly KnownVote[])[];
  /** The place in the protocol's real source code that implements what this scene shows. */
  readonly source?: string;
  /**
   * The label of each server's last write, or "" to show no label. `writes`, `presence` and `moment` are set only for
   * simulations of ZooKeeper.
   */
  readonly writes?: readonly string[];
  readonly presence?: readonly Presence[];
  readonly moment?: Moment;
}

/** A point in time in a simulated run at which the user can insert another scenario step. */
export interface Moment {
  /** The number of scenario steps that have started by this moment. */
  readonly steps: number;
  /**
   * How long the current scenario step has been running, in ms. Absent if the cluster has settled since that step, or
   * if no step has started.
   */
  readonly ms?: number | undefined;
}

/**
 * The vote that a scene highlights. `kind` says whether the servers adopt the vote (`taken`), reject it (`refused`), or
 * elect a leader with it (`counted`).
 */
export interface Focus {
  readonly kind: "taken" | "refused" | "counted";
  /** The servers that handle the vote, given by their column indexes in the election table. */
  readonly columns: readonly number[];
  readonly vote: string;
}

/**
 * What happens to a message in an animation. A `sent` message is still on its way, and a `lost` message never arrives.
 * A `counted` message agrees with the receiver's vote. A `reply` names an existing leader.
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

/** The vote count of one candidate. It counts servers or, with hierarchical quorums, groups of servers. */
export interface Tally {
  /** The name of the candidate. Absent if several candidates have one vote each. */
  readonly candidate?: string;
  /** The count as text, such as "3 of 5 votes". */
  readonly text: string;
  readonly have: number;
  readonly need: number;
  readonly of: number;
  readonly isEnough: boolean;
}

/** A vote that a server has received. `agrees` is true if it matches the server's own vote. */
export interface KnownVote {
  readonly from: string;
  readonly text: string;
  readonly agrees?: boolean;
}

export interface ComparedField {
  readonly field: string;
  /** The comparison, such as `8 > 7`, or a note that the field is not compared. */
  readonly text: string;
  /** `decides`: this field decides the comparison. `equal`: it is a tie. `idle`: an earlier field already decided. */
  readonly kind: "equal" | "decides" | "idle";
}

/** The largest cluster that is drawn with its links and messages. With more servers, they are unreadable. */
export const maxLinkedServers = 12;
