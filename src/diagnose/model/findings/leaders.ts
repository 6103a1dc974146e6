/** Findings about leaders. */
export type LeaderFinding =
  /**
   * Several servers lead at the same time. `hosts` has the leaders whose id is unknown, and `both` has the servers that
   * each leader counts as its follower.
   */
  | {
      readonly kind: "two-leaders";
      readonly leaders: readonly number[];
      readonly hosts: readonly string[];
      readonly both: readonly number[];
      /**
       * The configuration `files` that split the servers into two ensembles, the leaders that use them (if known), and
       * whether only the ports differ.
       */
      readonly lists?: {
        readonly files: readonly string[];
        readonly sids: readonly number[];
        readonly ports: boolean;
      };
    }
  /** The leader may not commit (allowedToCommit=false), because the configuration designates another leader. */
  | { readonly kind: "cannot-commit" }
  /** A reconfiguration was refused. */
  | {
      readonly kind: "reconfig-refused";
      readonly why: (typeof reconfigRefusals)[number] | "quorum";
      /** Present if servers request the reconfiguration at startup, and exit when it is refused. */
      readonly joins?: true;
      /** Servers that are stuck LOOKING, because they need the votes of the servers that cannot join. */
      readonly waiting?: readonly number[];
    }
  /** Followers lost their leader repeatedly, and the logs show no cause. */
  | {
      readonly kind: "leader-lost";
      readonly leader: number | null;
      readonly times: number;
      /** Present if the followers lost the leader at the same moments, so that their own network is not the cause. */
      readonly together?: true;
    }
  | { readonly kind: "other-epoch"; readonly from: number }
  /**
   * A server's snapshot is newer than the zxid that the leader truncated it to, so it has data that the others lack
   * (ZOOKEEPER-1549).
   */
  | { readonly kind: "diverged"; readonly snapshot: string; readonly truncated: string }
  /** A server's data digest differs from the leader's after the same transactions. */
  | { readonly kind: "digest" }
  /**
   * A server stalled for `ms`. `dataMs` is the part spent reading or writing data, if logged. `left`: this happened
   * after the server stopped following or leading, so the other servers lacked its vote.
   */
  | { readonly kind: "standstill"; readonly ms: number; readonly dataMs: number | null; readonly left: boolean }
  /** The JVM or its host paused. */
  | { readonly kind: "paused"; readonly longestMs: number };

/**
 * Reasons for refusing a reconfiguration that do not depend on which servers are up: it is disabled (`off`), not
 * authorized (`auth`), would leave too `few` voters, or is incremental although there are `groups`.
 */
export const reconfigRefusals = ["off", "auth", "few", "groups"] as const;
