/** An election as an animation. Each scene makes one point, and shows the cluster and the board up to that moment. */
import type { Presence } from "../../trace/trackers/server-status.ts";
import type { BoardCell, BoardRow, NetworkState } from "../board/board.ts";

export interface Animation {
  /** The heading without the result. Absent if the scenario has no title and no single cause. */
  readonly subject?: string | undefined;
  /** The subject and the result. */
  readonly title: string;
  /** The election rule: what a vote is, and how many votes are needed. It does not reveal the result. */
  readonly rule: string;
  /** The column headings: the servers, followed by any extra column. */
  readonly columns: readonly string[];
  readonly rows: readonly BoardRow[];
  readonly scenes: readonly Scene[];
}

export interface Scene {
  readonly caption: string;
  /** The current state of each column. */
  readonly cells: readonly BoardCell[];
  /** The number of board rows that are visible. */
  readonly rowCount: number;
  /** The step's label, if this scene starts a step. The page lets the user jump to such scenes. */
  readonly begins?: string;
  /** Set if nothing more happens after this scene, so the heading may name the result. */
  readonly isOver?: true;
  readonly network?: NetworkState | undefined;
  readonly flights?: readonly Flight[];
  /** Pairs of columns: a server, and the leader that it follows. */
  readonly follows?: readonly (readonly [follower: number, leader: number])[];
  readonly tallies?: readonly Tally[];
  /** The server in this column waits for a better vote. `text` is the length of the wait, such as "200 ms". */
  readonly wait?: { readonly column: number; readonly text: string };
  readonly focus?: Focus;
  /** A comparison of two votes, with the fields in the order in which they are compared. */
  readonly compared?: readonly ComparedField[];
  /** The votes that each server has received, by column. */
  readonly known?: readonly (readonly KnownVote[])[];
  /** The place in the real system's source code that this scene corresponds to. */
  readonly source?: string;
  /** Each server's last write, or "" to show none. Only simulations of ZooKeeper have this field and the next two. */
  readonly writes?: readonly string[];
  readonly presence?: readonly Presence[];
  readonly moment?: Moment;
}

/** A point in a simulated run, between two milliseconds, at which another step can be inserted. */
export interface Moment {
  /** The number of steps that have begun. */
  readonly steps: number;
  /** How long the last of these steps has run, in ms. Absent if it has settled, or if there is none. */
  readonly ms?: number | undefined;
}

/** The vote that a scene is about. `taken`: it is adopted. `refused`: it is not. `counted`: it elects a leader. */
export interface Focus {
  readonly kind: "taken" | "refused" | "counted";
  /** The columns of the servers that handle the vote. */
  readonly columns: readonly number[];
  readonly vote: string;
}

/**
 * The outcome of a message. `sent`: it is still on its way. `counted`: it agrees with the receiver's vote. `reply`: it
 * names an existing leader. `lost`: it does not arrive.
 */
export type Fate = "sent" | "adopted" | "rejected" | "counted" | "reply" | "lost";

/** A message that travels from one column to another. */
export interface Flight {
  readonly from: number;
  readonly to: number;
  readonly fate: Fate;
  readonly text: string;
  /** Replaces `text` if there is too little room. */
  readonly short?: string;
}

/** The number of servers or groups that hold the same vote. */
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
