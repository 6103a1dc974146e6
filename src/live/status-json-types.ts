/** The result of `status`. The comments here become the descriptions in `zk-elect schema status`. */
import type { RequestFailure } from "./network.ts";

/**
 * NOT_SERVING: the server runs but serves no clients, as during an election. NO_ANSWER: it accepted the connection and
 * sent nothing. UNREACHABLE: no connection was made.
 */
export type ServerState =
  | ("LEADING" | "FOLLOWING" | "OBSERVING" | "STANDALONE" | "READ_ONLY")
  | ("NOT_SERVING" | "NO_ANSWER" | "UNREACHABLE");

/** The reason why a server's response could not be read. */
export interface ResponseError {
  /**
   * The kind of failure. "http": the AdminServer's HTTP status was not 200. "refused": the `srvr` command is not in the
   * server's whitelist.
   */
  readonly kind: RequestFailure | "http" | "refused";
  /** A system error code, an HTTP status, or the start of a malformed response. */
  readonly detail: string | null;
}

export interface ServerStatus {
  /** The address as host:port, or the URL of the AdminServer without credentials. */
  readonly address: string;
  readonly sid: number | null;
  /** The server's state. Null if the address answered, but the response could not be read. */
  readonly state: ServerState | null;
  /** The last zxid that the server has processed, as "0x…". It may have logged later ones. */
  readonly zxid: string | null;
  readonly error: ResponseError | null;
}

export interface QuorumStatus {
  /** The number of voting members. */
  readonly voters: number;
  /** The number of voters that serve clients, including the leader. Null if that is not known. */
  readonly serving: number | null;
  /**
   * How many more voters may fail without losing the quorum, in the worst case. Null if that is not known, or if no
   * quorum was seen.
   */
  readonly mayFail: number | null;
  /**
   * The assumptions behind the quorum figures. "majority": the quorum is assumed to be a simple majority. "members": in
   * addition, the queried addresses are assumed to be the whole ensemble. Null if a configuration was read, so nothing
   * was assumed.
   */
  readonly assumes: "majority" | "members" | null;
}

/**
 * A reason to doubt a prediction. "writes": writes may be in progress. "sids": sids are not known. "members": the
 * members are not known. "not-asked": some voters were not given. "not-serving": a voter that was assumed to be down
 * may still vote. "unsynced": the leader does not count every follower as synchronized.
 */
export type Doubt = "writes" | "sids" | "members" | "not-asked" | "not-serving" | "unsynced";

/** The simulated result of a crash of the leader. Timing can change the result of a real election. */
export interface Prediction {
  /**
   * The predicted result of the election. "tie" means that the candidate with the highest sid wins, but the sids are
   * not known.
   */
  readonly outcome: "elected" | "tie" | "no-quorum" | "unknown";
  /** The address of the next leader. Null unless a server is elected and its address was given. */
  readonly address: string | null;
  readonly sid: number | null;
  /** The addresses of the eligible followers with the highest zxid. */
  readonly candidates: readonly string[];
  /** Whether the predicted leader beats the runner-up by a higher zxid or by a higher sid. */
  readonly decidedBy: "zxid" | "sid" | null;
  readonly doubts: readonly Doubt[];
}

/** An observation about the whole ensemble, such as several servers claiming to be the leader. */
export type StatusNote =
  /** Several addresses answer as the leader. */
  | { readonly kind: "several-leaders"; readonly addresses: readonly string[] }
  /** These servers run standalone, although several addresses or members were given. */
  | { readonly kind: "standalone"; readonly addresses: readonly string[] }
  /** These servers have a later epoch than the leader, or name another leader. */
  | { readonly kind: "other-leader"; readonly addresses: readonly string[] }
  /** The servers report different members. */
  | { readonly kind: "members-differ" }
  /**
   * Some followers are not synchronized. The leader reports `synced` synchronized followers, but `followers` were
   * expected.
   */
  | { readonly kind: "followers-missing"; readonly synced: number; readonly followers: number }
  /** The servers that answered do not match the ensemble's member list, in their roles or in the number of voters. */
  | { readonly kind: "members-mismatch" }
  /** Several addresses report the same sid. */
  | { readonly kind: "duplicate-sid"; readonly addresses: readonly string[] }
  /** The followers' leader was not queried or did not answer. `sid` is the leader's sid according to the followers. */
  | { readonly kind: "leader-not-seen"; readonly sid: number | null }
  /** At least `count` ensemble members were not queried, because their addresses were not given. */
  | { readonly kind: "not-asked"; readonly count: number }
  /** Some serving servers did not report their sid. `refused` is true if conf is not in the whitelist. */
  | { readonly kind: "no-sids"; readonly refused: boolean }
  /**
   * Nothing has been written since the election. A follower can therefore be up to date although its zxid is lower than
   * the leader's.
   */
  | { readonly kind: "new-epoch" }
  /** Servers report their old roles for this long after a network partition: syncLimit times tickTime. */
  | { readonly kind: "partition-delay"; readonly ms: number | null }
  /** Every server accepted the connection and sent nothing, which is also how a TLS port treats a plain request. */
  | { readonly kind: "maybe-tls" };

/**
 * Lower and upper bounds on the time during which no server answered as the leader. The precision depends on the
 * polling interval.
 */
export interface LeaderGap {
  readonly minMs: number;
  /** The upper bound on the time without a leader, in ms. Null if there was already no leader when watching began. */
  readonly maxMs: number | null;
}

export type StatusChange =
  | {
      readonly kind: "state";
      readonly address: string;
      readonly from: ServerState | null;
      readonly to: ServerState | null;
    }
  /**
   * A leader was elected: either another server, or the same server with a new epoch. `gap` is the time without a
   * leader. It is null if several leaders were seen just before.
   */
  | { readonly kind: "leader"; readonly gap: LeaderGap | null }
  | { readonly kind: "no-leader" | "several-leaders" };

export interface StatusDocument {
  readonly type: "status";
  readonly version: 1;
  /**
   * The overall health of the ensemble. "healthy" (exit code 0): all queried servers serve under one leader, or a
   * single server runs standalone. "problems" gives exit code 1, and "undecided" gives exit code 4.
   */
  readonly verdict: "healthy" | "problems" | "undecided";
  /** The address of the leader. Null unless exactly one address answers as the leader. */
  readonly leader: string | null;
  /** The leader's epoch. */
  readonly epoch: number | null;
  /** The servers in the order in which they were given. */
  readonly servers: readonly ServerStatus[];
  /**
   * How many voters are serving and how many may fail. Null if there is no leader, if the responses conflict, or if
   * only one server is known.
   */
  readonly quorum: QuorumStatus | null;
  /** The server that would be elected if the leader crashed now. Null whenever `quorum` is null. */
  readonly next: Prediction | null;
  readonly notes: readonly StatusNote[];
  /** With --watch: the local time of this line, such as 2026-11-22T09:54:13+08:00. */
  readonly at?: string;
  /** With --watch: the changes since the previous line. Empty on the first line. */
  readonly changes?: readonly StatusChange[];
}
