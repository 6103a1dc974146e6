/** Findings from responses to four-letter words and from the AdminServer. */
export type StatusFinding =
  /**
   * A server reports that it is not serving, usually because it has no leader. If `isUp` is false, the server may not
   * be running at all. `hosts` lists the servers whose id is unknown.
   */
  | {
      readonly kind: "not-serving";
      readonly isUp: boolean;
      readonly hosts: readonly string[];
      /**
       * Present if the server served clients until it restarted, and logged no error. The value is the time of that
       * restart.
       */
      readonly restartedAt?: string;
    }
  /** A pod or container is running, but is not ready. `hosts` has the servers whose id is unknown. */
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
    }
  /**
   * Servers with the same `zxid` have different numbers of znodes. `nodes` is this server's count, and `usual` is the
   * count of the leader or of most servers. `hosts` lists the servers whose id is unknown.
   */
  | {
      readonly kind: "znodes-differ";
      readonly hosts: readonly string[];
      readonly nodes: number;
      readonly usual: number;
      readonly zxid: string;
    }
  /** There is no response on these ports. An empty `ports` means the client port. */
  | {
      readonly kind: "no-answer";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      /** Whether the connections are dropped by the network, rather than refused by the host. */
      readonly blocked: boolean;
      /**
       * Present if too few servers respond to form a quorum. `sids` lists the remaining voters. `need` is the quorum
       * size, and `of` is the total number of votes.
       */
      readonly left?: { readonly sids: readonly number[]; readonly need: number; readonly of: number };
    }
  /**
   * The status that servers report. `host` is the host that was queried, or "" if unknown; `sid` is null if unknown.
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
        /** Present if the server leads with leaderServes=no, and so reports that it is not serving. */
        readonly mute?: true;
      }[];
    };
