/**
 * The one normalised cluster that every way of describing an ensemble (YAML, JSON, zoo.cfg, flags, a built-in
 * name) is turned into, and the only form the simulation accepts.
 */

/** A text in one language, or in several with English always among them. */
export type LocalizedText = string | { en: string; "zh-CN"?: string; "zh-TW"?: string };

/** One configured server. */
export interface Server {
  /** Server id (myid), 0 to 2^53-1. */
  sid: number;
  /** Last logged zxid: 64 bits, unsigned. */
  zxid: bigint;
  /** currentEpoch: the peerEpoch of the vote it casts for itself. */
  epoch: number;
  /** The highest epoch that it has promised a leader to accept; never below `epoch`. */
  acceptedEpoch: number;
  /**
   * zxids of the transactions on its disk since its last snapshot, ascending, the last of them being `zxid`. Absent:
   * it has what the others have, up to its zxid.
   */
  log?: bigint[];
  /** Up to which zxid its last snapshot holds everything. Absent: what it logged is all it has. */
  snapshot?: bigint;
  /** Logical clock before it first looks for a leader; that election uses one more. */
  electionEpoch: number;
  role: "participant" | "observer";
  /** Hierarchical quorums only: 0 never counts and never wins. Absent with majority quorums. */
  weight?: number;
  /** Hierarchical quorums only; named by every participant or by none. */
  group?: number;
}

/**
 * How a learner comes to serve, by the first release that does it so: up to 3.8.4 and 3.9.1 it writes its currentEpoch
 * before the transactions that it got; up to 3.8.6 and 3.9.2 it logs at NEWLEADER what is not committed, too.
 */
export const releases = ["3.8.0", "3.8.5", "3.9.3"] as const;
export type Release = (typeof releases)[number];

/**
 * What a server has just done on its way to serve under a leader: written the epoch that it accepts, the transactions that it
 * got, or its currentEpoch, or acknowledged NEWLEADER.
 */
export const crashPoints = ["epoch-accepted", "transactions-written", "epoch-written", "acknowledged"] as const;
export type CrashPoint = (typeof crashPoints)[number];

/** What a step does. */
export type Action =
  | { kind: "start" | "restart" | "wipe" | "pause" | "resume"; sids: number[] }
  /** `at`: the step before lasts until they have come that far, if they do. */
  | { kind: "fail"; sids: number[]; at?: CrashPoint }
  | { kind: "partition"; groups: number[][] }
  | { kind: "heal" }
  /** Nothing gets over these links until the next `heal`. */
  | { kind: "cut"; links: LinkEnds[] }
  /** `reach`: those who get the proposals before the next step, beside the leader; nothing of it commits before that. */
  | { kind: "write"; count: number; reach?: number[] }
  | { kind: "wait"; ms: number }
  /** What only some protocols know. */
  | { kind: "command"; name: string; argument: unknown };

/** A step of the scenario: what it does, and how long it may run (without `forMs`, until the cluster settles). */
export interface Step {
  action: Action;
  forMs?: number;
}

/** Network conditions; a one-way latency is drawn from [min, max] ms, each notification is lost with probability `loss`. */
export interface Network {
  latency: { min: number; max: number };
  loss: number;
  seed: number;
  /** Links on which it is otherwise; of several that name a link the last holds. */
  slow?: SlowLink[];
  /** Over these nothing ever gets. */
  cut?: LinkEnds[];
}

/** One direction of one link, or of several: what is left out stands for all servers. Never both. */
export interface LinkEnds {
  from?: number;
  to?: number;
}

/** What it leaves out is as everywhere. */
export interface SlowLink extends LinkEnds {
  latency?: Network["latency"];
  loss?: number;
}

/** ZooKeeper's own names; `initLimit` and `syncLimit` in ticks, the rest in ms. */
export interface Timing {
  tickTime: number;
  initLimit: number;
  syncLimit: number;
  finalizeWait: number;
  minNotificationInterval: number;
  maxNotificationInterval: number;
}

export interface Cluster {
  title?: LocalizedText;
  /** The protocol that it is run with, if that is not ZooKeeper's own. */
  protocol?: string;
  /** What the description says to single protocols, as written there: `{ raft: { preVote: true } }`. */
  parts?: Readonly<Record<string, unknown>>;
  source?: string;
  /** In sid order, at least one participant. */
  servers: Server[];
  /** Leads before the first step, every server up but those that a `start` step names; null: all are down at first. */
  leader: number | null;
  /** The last zxid that is committed before the first step. Absent: with a leader at the start, what a quorum has logged. */
  committed?: bigint;
  /** How many committed proposals a leader keeps in memory for followers that lack them (zookeeper.commitLogCount). */
  commitLogCount: number;
  /** Which servers these are, where releases differ. Absent: 3.8.0. */
  release?: Release;
  until: "elected" | "established";
  /** Never empty unless there is a leader: a description that starts nobody starts everybody. */
  steps: Step[];
  network: Network;
  timing: Timing;
  expect?: { leader: number | null };
}
