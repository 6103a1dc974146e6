/** The result of `status`. The comments here become the descriptions in `zk-elect schema status`. */
import type { RequestFailure } from "./network.ts";

/**
 * A server's state. NOT_SERVING: it runs but serves no clients, as during an election. NO_ANSWER: it accepted the
 * connection and sent nothing. UNREACHABLE: no connection was made.
 */
export type StatusState =
  ("LEADING" | "FOLLOWING" | "OBSERVING" | "STANDALONE" | "READ_ONLY") | ("NOT_SERVING" | "NO_ANSWER" | "UNREACHABLE");

/** The reason why a server's response could not be read. */
export interface ResponseError {
  /**
   * The kind of failure. "http": the AdminServer's HTTP status was not 200. "refused": the `srvr` command is not in the
   * server's whitelist.
   */
  readonly kind: RequestFailure | "http" | "refused";
  /**
   * Details of the failed status request: a system error code, an HTTP status, or the start of a malformed response.
   */
  readonly detail: string | null;
}

export interface ServerStatus {
  /** The address as host:port, or the URL of the AdminServer without credentials. */
  readonly address: string;
  readonly sid: number | null;
  /** The server's state. Null if the address answered, but the response could not be read. */
  readonly state: StatusState | null;
  /** The last zxid that the server has processed, as "0x…". Its transaction log may already have newer ones. */
  readonly zxid: string | null;
  readonly error: ResponseError | null;
}

export interface QuorumStatus {
  /** The number of voting members. */
  readonly voters: number;
  /**
   * The number of voters that serve clients, including the leader. Null if that is not known. For voters that were not
   * queried, it relies on the leader's count, which includes a follower that is paused or still synchronizing.
   */
  readonly serving: number | null;
  /**
   * How many more voters may fail without losing the quorum, in the worst case. Null if that is not known, or if no
   * quorum was seen.
   */
  readonly mayFail: number | null;
  /**
   * What zk-elect had to assume about the ensemble to count its quorum. Null if the configuration is known.
   * - "majority": a simple majority is a quorum (no groups or weights).
   * - "members": a simple majority is a quorum, and the queried servers are the whole ensemble.
   */
  readonly assumes: "majority" | "members" | null;
}

/**
 * A reason why the prediction of the next leader may be wrong.
 * - "writes": writes may be in progress, so the zxids may have changed.
 * - "sids": the server ids are unknown.
 * - "members": the member list is unknown.
 * - "not-asked": some voters were not queried.
 * - "not-serving": a voter that serves no clients is treated as down, but may be running and able to vote.
 * - "unsynced": the leader counts fewer synchronized followers than expected.
 * - "majority": groups and weights are not visible, so a simple majority is taken as a quorum.
 * - "silent-voter": a server that did not report its role is counted as a voter, but may be an observer.
 * - "aliases": two addresses may reach the same server.
 * - "lines-differ": the servers have different `server.N` lines, so they may not reach a new leader.
 * - "lists": some voters did not show their member list, which is taken to be that of the others.
 * - "zoo-cfg": the given zoo.cfg is taken to be that of every server that did not answer `conf`.
 * - "files-differ": a voter did not show its member list, and may use a given zoo.cfg that has another list.
 * - "non-voter-weight": a group gives weight to a server that does not vote, so quorums are not counted.
 */
export type Doubt =
  | ("writes" | "sids" | "members" | "not-asked" | "not-serving" | "unsynced")
  | ("majority" | "silent-voter" | "aliases" | "lines-differ" | "lists" | "zoo-cfg" | "files-differ")
  | "non-voter-weight";

/**
 * A reason why the answer to `--without` is unknown or may be wrong. It is a doubt of the prediction, or one of these:
 * - "no-leader": no queried server is the leader.
 * - "conflict": the responses contradict each other, as the notes say.
 * - "keeper": the servers are ClickHouse Keeper.
 */
export type StopDoubt = Doubt | "no-leader" | "conflict" | "keeper";

/** The predicted effect of stopping the servers of `--without` now. */
export interface StopAnswer {
  /** The servers that stop. */
  readonly sids: readonly number[];
  /** The servers that stop and whose sid is unknown. */
  readonly addresses: readonly string[];
  /** Whether the other servers keep serving, after an election if one is needed. The exit code is 0, 1, or 4 for null. */
  readonly keepsServing: boolean | null;
  /** Whether the other servers would start an election. Null if that is not known. */
  readonly election: boolean | null;
  /** The doubts that could change the answer. Each of them, except "zoo-cfg", makes `keepsServing` null. */
  readonly doubts: readonly StopDoubt[];
  /**
   * The other voters that did not answer as serving, each with the host of its `server.N` line. Absent if there are
   * none, or if the ensemble keeps serving without them.
   */
  readonly missing?: readonly { readonly sid: number; readonly host: string | null }[];
  /** With the doubt "files-differ": the given files under which the answer may be different. */
  readonly files?: readonly string[];
}

/** The simulated result of a crash of the leader. Timing can change the result of a real election. */
export interface Prediction {
  /**
   * The predicted result. "tie" means that several servers have the highest zxid. The highest sid would win, but the
   * sids are unknown.
   */
  readonly outcome: "elected" | "tie" | "no-quorum" | "unknown";
  /**
   * The address of the server that is predicted to become leader. Null if no winner is predicted, or if the winner was
   * not among the queried servers.
   */
  readonly address: string | null;
  readonly sid: number | null;
  /** The addresses of the followers that could win, because they have the highest zxid. Empty if the voters differ between lists. */
  readonly candidates: readonly string[];
  /** Whether the predicted leader beats the runner-up by a higher zxid or by a higher sid. Null if the voters differ between lists. */
  readonly decidedBy: "zxid" | "sid" | null;
  readonly doubts: readonly Doubt[];
}

/** An observation about the whole ensemble, such as several servers claiming to be the leader. */
export type StatusNote =
  /** More than one of the queried servers claims to be the leader. */
  | { readonly kind: "several-leaders"; readonly addresses: readonly string[] }
  /** These servers run standalone, although they were expected to be part of an ensemble. */
  | { readonly kind: "standalone"; readonly addresses: readonly string[] }
  /**
   * The servers at `addresses` seem to belong to a different leader. They report a later epoch than the current leader,
   * or a different leader id.
   */
  | { readonly kind: "other-leader"; readonly addresses: readonly string[] }
  /** The member lists of these two servers have no host in common, or only one of them is a ClickHouse Keeper. */
  | { readonly kind: "different-ensembles"; readonly addresses: readonly string[] }
  /**
   * The servers disagree about which members are voters, or about their groups or weights. `twoLeaders` says whether
   * the lists of two running voters have majorities that share no server. It is absent if that is not known.
   */
  | { readonly kind: "members-differ"; readonly twoLeaders?: boolean }
  /**
   * The first difference between the servers' `server.N` lines. `lines` has the value for `sid` on each of the two
   * servers at `addresses`, or null if that server has no such line.
   */
  | {
      readonly kind: "lines-differ";
      readonly sid: number;
      readonly addresses: readonly string[];
      readonly lines: readonly (string | null)[];
    }
  /** These given files have another member list than the one that was counted, and a voter did not show its list. */
  | { readonly kind: "files-differ"; readonly files: readonly string[] }
  /** Server `sid` was not queried, because its line in the given `file` has a host such as 0.0.0.0. */
  | { readonly kind: "skipped"; readonly sid: number; readonly file: string }
  /** These addresses reach the same server. It is listed and counted once, under the first address. */
  | { readonly kind: "same-server"; readonly addresses: readonly string[] }
  /** The servers are ClickHouse Keeper, which uses Raft. Nothing is predicted. */
  | { readonly kind: "keeper" }
  /** Some followers are not synchronized. `synced` is the leader's count, and `followers` is the expected count. */
  | { readonly kind: "followers-missing"; readonly synced: number; readonly followers: number }
  /**
   * The servers at `addresses` have `nodes` znodes at `zxid`. At the same zxid, the leader or else most servers have
   * `usual`. Two answers in a row showed the same difference.
   */
  | {
      readonly kind: "znodes-differ";
      readonly addresses: readonly string[];
      readonly nodes: number;
      readonly usual: number;
      readonly zxid: string;
    }
  /** A server's role, or the number of voters, differs from what the ensemble's member list says. */
  | { readonly kind: "members-mismatch" }
  /** Several addresses report the same sid, and may be different servers. */
  | { readonly kind: "duplicate-sid"; readonly addresses: readonly string[] }
  /**
   * The servers follow a leader that was not queried or did not answer. `sid` is that leader's sid, if they report it.
   */
  | { readonly kind: "leader-not-seen"; readonly sid: number | null }
  /** At least `count` ensemble members were not queried, because their addresses were not given. */
  | { readonly kind: "not-asked"; readonly count: number }
  /**
   * Some servers are serving but did not report their sid. `refused` is true if a server does not allow the `conf`
   * command.
   */
  | { readonly kind: "no-sids"; readonly refused: boolean }
  /**
   * The followers' zxids are lower than the leader's, but this is normal. A new leader reports the first zxid of its
   * epoch, while followers report their old zxid until the first write.
   */
  | { readonly kind: "new-epoch" }
  /** After a network partition, servers may report outdated roles for up to `ms` (syncLimit times tickTime). */
  | { readonly kind: "partition-delay"; readonly ms: number | null }
  /** Every server accepted the connection but sent nothing. The ports may expect TLS. */
  | { readonly kind: "maybe-tls" };

/** How long the ensemble had no leader, as a minimum and a maximum. A shorter polling interval narrows the range. */
export interface LeaderGap {
  readonly minMs: number;
  /**
   * An upper bound on the time without a leader, in ms. Null if the leader was already missing when `--watch` started.
   */
  readonly maxMs: number | null;
}

export type StatusChange =
  | {
      readonly kind: "state";
      readonly address: string;
      readonly from: StatusState | null;
      readonly to: StatusState | null;
    }
  /**
   * The ensemble has a new leader. `gap` says how long there was no leader. It is null if the previous update showed
   * several leaders.
   */
  | { readonly kind: "leader"; readonly gap: LeaderGap | null }
  | { readonly kind: "no-leader" | "several-leaders" };

export interface StatusDocument {
  readonly type: "status";
  readonly version: 1;
  /**
   * The overall health of the ensemble. With --without, `without` decides the exit code instead.
   * - "healthy" (exit code 0): all queried servers serve under one leader, or a single server runs standalone.
   * - "problems" (exit code 1): something is wrong.
   * - "undecided" (exit code 4): the responses are not enough to tell.
   */
  readonly verdict: "healthy" | "problems" | "undecided";
  /** The address of the leader. Null unless exactly one address answers as the leader. */
  readonly leader: string | null;
  /** The leader's epoch. Null for ClickHouse Keeper. */
  readonly epoch: number | null;
  /** The servers in the order in which they were given. */
  readonly servers: readonly ServerStatus[];
  /**
   * How many voters are serving and how many may fail. Null if there is no leader, if the responses conflict, or if
   * only one voter was queried and the ensemble's size is unknown.
   */
  readonly quorum: QuorumStatus | null;
  /**
   * Predicts which server would be elected if the leader crashed now. Null if `quorum` is null, unless the servers list
   * different voters and every running voter's list is known.
   */
  readonly next: Prediction | null;
  readonly notes: readonly StatusNote[];
  /** Only with --without. */
  readonly without?: StopAnswer;
  /** With --watch: the local time of this update, such as 2026-11-22T09:54:13+08:00. */
  readonly at?: string;
  /** With --watch: the changes since the previous update. Empty in the first update. */
  readonly changes?: readonly StatusChange[];
}
