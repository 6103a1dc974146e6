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
       * Present if the ensemble split in two because its server lists differ.
       * - `files`: the configurations that differ from the rest
       * - `sids`: the leaders that use those configurations
       * - `ports`: whether only the ports differ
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
       * Present if servers try to join the ensemble with a reconfiguration at startup, and exit because it is refused.
       */
      readonly joins?: true;
      /**
       * The servers that are stuck in LOOKING, because their quorum needs the new servers that the refused
       * reconfiguration would have added.
       */
      readonly waiting?: readonly number[];
    }
  /** Followers lost their leader repeatedly, and the logs show no cause. */
  | {
      readonly kind: "leader-lost";
      readonly leader: number | null;
      readonly times: number;
      /**
       * Present if the followers lost the leader at the same moments. This rules out a network problem at a single
       * follower.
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
   * A server was stuck for `ms` milliseconds, including `dataMs` of reading or writing data. `left` is true if this
   * delayed its vote after it stopped leading or following.
   */
  | { readonly kind: "standstill"; readonly ms: number; readonly dataMs: number | null; readonly left: boolean }
  /** The JVM or its host paused. */
  | { readonly kind: "paused"; readonly longestMs: number };

/**
 * Reasons for refusing a reconfiguration, other than a missing quorum:
 * - `off`: reconfiguration is disabled
 * - `auth`: the client is not authorized
 * - `few`: too few voters would remain
 * - `groups`: the change is incremental, but the ensemble uses groups
 */
export const reconfigRefusals = ["off", "auth", "few", "groups"] as const;
