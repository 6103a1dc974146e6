export type StatusDetail =
  | ProbeFinding
  | { readonly kind: "commands-closed"; readonly allowed: readonly string[] }
  /**
   * The server refuses four-letter commands such as `ruok`. `probed` is true if a liveness probe therefore fails and
   * restarts the server. `variable` names the environment variable or Helm value that enables the commands.
   */
  | {
      readonly kind: "command-blocked";
      readonly commands: readonly string[];
      readonly probed: boolean;
      readonly variable?: string;
    }
  /**
   * A server does not serve clients, usually because it has no leader.
   * - `isUp`: whether the server is known to be running. `zkServer.sh status` prints the same error for a stopped
   *   server, so that error alone does not prove it.
   * - `hosts`: the host names of servers whose id is unknown
   */
  | {
      readonly kind: "not-serving";
      readonly isUp: boolean;
      readonly hosts: readonly string[];
      /**
       * The time at which the server restarted. Present if the server served clients before that restart but not after
       * it, and logged no fatal error.
       */
      readonly restartedAt?: string;
    }
  /** A server's pod or container is running, but is not ready. Servers whose id is unknown are named in `hosts`. */
  | { readonly kind: "not-ready"; readonly hosts: readonly string[] }
  /**
   * A leader reports that some followers are not synchronized. `synced` is the number of synchronized followers, and
   * `voters` is the number of voting servers. `host` is the host that was queried.
   */
  | {
      readonly kind: "followers-missing";
      readonly host: string;
      readonly synced: number;
      readonly voters: number;
      /** How many more voting servers may fail, whichever they are. */
      readonly mayFail: number;
      /** Present with groups or weights. The response names no follower, so `mayFail` assumes the worst choice. */
      readonly isLowerBound?: true;
    }
  /**
   * A server does not answer a status command such as `srvr`. `ports` lists the ports that were tried. If `ports` is
   * empty, the client port is meant.
   */
  | {
      readonly kind: "no-answer";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      /** Whether the connections are dropped by the network, rather than refused by the host. */
      readonly blocked: boolean;
      /**
       * Present if the voters that are left are too few for a quorum.
       * - `sids`: the voters that are left
       * - `need`: the votes needed for a quorum
       * - `of`: the total number of votes
       */
      readonly left?: { readonly sids: readonly number[]; readonly need: number; readonly of: number };
    }
  /**
   * The servers' responses to a status command such as `srvr`. An unknown `host` is "", and an unknown `sid` is null.
   */
  | {
      readonly kind: "answer";
      readonly answers: readonly {
        readonly sid: number | null;
        readonly host: string;
        readonly mode: string;
        /** The server's leader, if reported. */
        readonly leader: number | null;
        readonly zxid: string | null;
        /**
         * Present if the server is a leader that accepts no clients (leaderServes=no). Such a leader reports that it is
         * not serving.
         */
        readonly mute?: true;
      }[];
    };

interface ProbeFinding {
  readonly kind: "probed";
  readonly ports: readonly ProbedPort[];
}

/** A ZooKeeper port that receives connections without any data, typically from a health check. */
export type ProbedPort = "election" | "quorum" | "client";
