export type ReplicationDetail =
  /**
   * A leader was elected, but too few followers synchronized with it. `synced` lists the servers that did synchronize,
   * if logged.
   */
  | {
      readonly kind: "never-synchronised";
      readonly synced: readonly number[] | null;
      /** The servers that a quorum needs, or 0 with groups or weights. */
      readonly need: number;
      /** Servers whose messages do not reach the leader. */
      readonly deaf: readonly number[];
      /** Followers that connected to the leader, but were still not synchronized when the leader last gave up. */
      readonly late: readonly number[];
      /** Present if voters switched to another candidate just as this leader was elected. */
      readonly deserted?: { readonly by: readonly number[]; readonly to: number };
    }
  /** A leader that lost its quorum of followers. */
  | {
      readonly kind: "quorum-lost";
      readonly synced: readonly number[] | null;
      /** The servers that a quorum needs, or 0 with groups or weights. */
      readonly need: number;
      /** Whether the leader dropped followers that did not acknowledge a write in time. */
      readonly late: boolean;
      /** Present if these followers had just stopped. */
      readonly stopped?: readonly number[];
    }
  | {
      readonly kind: "cannot-follow";
      readonly leader: number | null;
      /**
       * The leader's address that a follower failed to reach: `host:port` after a failed connection, or only the host
       * after a failed DNS lookup. Empty if the follower failed in another way, or if the log does not show the
       * address.
       */
      readonly address: string;
      /** Present if the leader's host name resolves to different IP addresses on different servers. */
      readonly elsewhere?: { readonly name: string; readonly address: string };
      readonly cause: FollowCause;
      /** Present if stack traces show that one server's synchronization broke off several times in a row. */
      readonly repeats?: true;
      /**
       * Whether one of these followers logged a higher zxid than the leader had at its election. That does not show whose
       * data is newer, because the leader may have accepted writes since.
       */
      readonly newer: boolean;
      /** Whether any server's configuration has the wildcard address 0.0.0.0 in that server's own `server.N` line. */
      readonly wildcard: boolean;
      /**
       * Whether all servers that cannot follow the leader are observers. If so, the ensemble may still have a quorum.
       */
      readonly observes: boolean;
      readonly reason: string;
      /**
       * Present if several servers won an election in turn, and the followers could not connect to any of them. Lists
       * the ids of these winners.
       */
      readonly elected?: readonly number[];
      readonly ports?: readonly number[];
      /**
       * Present if the leader's quorum port may have refused the connections. According to the leader's log, the leader
       * was "leading" then, so the port is closed, or it was "not-leading". If the input shows neither, it is "unknown".
       */
      readonly refused?: "leading" | "not-leading" | "unknown";
    }
  /** A follower received nothing from its leader for syncLimit ticks. */
  | {
      readonly kind: "leader-silent";
      readonly leader: number | null;
      /** Present if only observers lost contact with the leader. Observers do not vote, so no election follows. */
      readonly observed?: true;
      /** Present if the leader's own log shows that it lost all its followers. */
      readonly alone?: true;
      /** The configured syncLimit, in ticks. Present only if it is very low. */
      readonly ticks?: number;
    }
  /**
   * A leader received nothing from followers for syncLimit ticks. `followers` is empty if the log does not name them.
   */
  | {
      readonly kind: "follower-silent";
      readonly followers: readonly number[];
      /** The addresses of the timed-out followers whose server id is not in the leader's log. */
      readonly hosts: readonly string[];
      /**
       * Whether the leader's connections to several followers closed at about the same time. This is checked only if
       * the input has just one server log, which is a short excerpt.
       */
      readonly ended: boolean;
      /** Whether the leader dropped the followers because they were too late in acknowledging writes. */
      readonly late: boolean;
      /**
       * Present if the followers timed out while they were still copying the leader's data. The timeout for that phase
       * is initLimit, not syncLimit.
       */
      readonly loading?: true;
      /** Present if the logs do not show whether the timeout was initLimit or syncLimit, or if both occurred. */
      readonly isLimitUnknown?: true;
      /** Whether the leader and the followers each stopped hearing from the other. That suggests a network problem. */
      readonly mutual: boolean;
    }
  /** A follower reconnects to the same leader repeatedly. */
  | {
      readonly kind: "follower-returns";
      readonly follower: number;
      /**
       * The error that the follower logged when it last disconnected from the leader, or "" if it logged none. Absent
       * if the reconnections appear only in the leader's log.
       */
      readonly reason?: string;
    }
  /**
   * The leader is not allowed to commit (allowedToCommit=false), because the configuration designates another leader.
   */
  | { readonly kind: "cannot-commit" }
  /** Followers lost their leader repeatedly, and the logs show no cause. */
  | {
      readonly kind: "leader-lost";
      readonly leader: number | null;
      readonly times: number;
      /**
       * Present if several followers lost the leader simultaneously. The cause is then not the network of one follower.
       */
      readonly together?: true;
    };

/**
 * Why a follower gave up before it was synchronized.
 * - `no-address`: the follower has no address for the leader
 * - `closed`: the leader, or something in between, closed the connection
 * - `gap`: transactions are missing from the data that the leader sent
 */
export type FollowCause =
  | "read-timeout"
  | "unreachable"
  | "leader-older"
  | "no-address"
  | "unresolved"
  | "closed"
  | "too-long"
  | "tls"
  | "gap"
  | "other";
