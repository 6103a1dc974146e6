export type LeaderFinding =
  /**
   * Several servers lead at the same time. `hosts` lists the leaders whose id is unknown. `both` lists the servers that
   * both leaders count as followers.
   */
  | {
      readonly kind: "two-leaders";
      readonly leaders: readonly number[];
      readonly hosts: readonly string[];
      readonly both: readonly number[];
      /**
       * Present if there are two leaders because the servers have different server lists in their configurations.
       * - `files`: the configuration files whose list differs from that in the other files
       * - `sids`: the leaders that use these files
       * - `ports`: true if the lists have the same hosts, but different ports
       */
      readonly lists?: {
        readonly files: readonly string[];
        readonly sids: readonly number[];
        readonly ports: boolean;
      };
    }
  /**
   * The leader is not allowed to commit (allowedToCommit=false), because the configuration designates another leader.
   */
  | { readonly kind: "cannot-commit" }
  /** ZooKeeper refused a request to change the ensemble's members (`reconfig`). */
  | {
      readonly kind: "reconfig-refused";
      readonly why: (typeof reconfigRefusals)[number] | "quorum";
      /**
       * Present if the refused `reconfig` request came from a starting server that tried to add itself to the ensemble.
       * That server then exits.
       */
      readonly joins?: true;
      /**
       * The servers that are stuck in LOOKING because the `reconfig` request was refused. They cannot reach a quorum
       * without the new members.
       */
      readonly waiting?: readonly number[];
    }
  /** Followers lost their leader repeatedly, and the logs show no cause. */
  | {
      readonly kind: "leader-lost";
      readonly leader: number | null;
      readonly times: number;
      /**
       * Present if several followers lost the leader simultaneously. The cause is then not the network of one follower.
       */
      readonly together?: true;
    }
  | { readonly kind: "other-epoch"; readonly from: number }
  /**
   * The leader told a server to truncate its log, but the server kept a newer snapshot. The server therefore has data
   * that the other servers lack (ZOOKEEPER-1549).
   */
  | { readonly kind: "diverged"; readonly snapshot: string; readonly truncated: string }
  /** A server's data digest differs from the leader's after the same transactions. */
  | { readonly kind: "digest" }
  /**
   * A server was busy for a long time, and could not take part in the ensemble.
   * - `ms`: how long the server was busy
   * - `dataMs`: its longest load or save of data, in ms, or null if none was logged
   * - `left`: true if the delay came between the end of its leader or follower role and the next election
   */
  | { readonly kind: "standstill"; readonly ms: number; readonly dataMs: number | null; readonly left: boolean }
  /** The JVM or its host paused. */
  | { readonly kind: "paused"; readonly longestMs: number };

/**
 * The reasons why ZooKeeper refuses a `reconfig` request, apart from a missing quorum:
 * - `off`: reconfiguration is disabled
 * - `auth`: the client is not authorized
 * - `few`: too few voters would remain
 * - `groups`: the request adds or removes single servers, but an ensemble with `group.N` lines needs a full new list
 */
export const reconfigRefusals = ["off", "auth", "few", "groups"] as const;
