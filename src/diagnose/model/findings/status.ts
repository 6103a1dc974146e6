/** Answers to four-letter words, and of the AdminServer. */
export type StatusFinding =
  /**
   * It says that it does not serve: it has no leader, or leads where leaders do not serve; unless `isUp` it may not run
   * either. `hosts`: those of whom only the host is known.
   */
  | {
      readonly kind: "not-serving";
      readonly isUp: boolean;
      readonly hosts: readonly string[];
      /** Present if the log shows that the server served a client, and then started again at this time with no error before. */
      readonly restartedAt?: string;
    }
  /** Its process runs, and whoever watches it says that it is not ready; `hosts` as above. */
  | { readonly kind: "not-ready"; readonly hosts: readonly string[] }
  /** A leader says that it has so many followers in step, and how many servers vote; `host` is where it was asked. */
  | {
      readonly kind: "followers-missing";
      readonly host: string;
      readonly synced: number;
      readonly voters: number;
    }
  /** After the write `zxid` it holds `nodes` znodes, and the leader, or most of the others, `usual`; `hosts` as above. */
  | {
      readonly kind: "znodes-differ";
      readonly hosts: readonly string[];
      readonly nodes: number;
      readonly usual: number;
      readonly zxid: string;
    }
  /** Nobody answers at these ports of these; without any it is that for clients. */
  | {
      readonly kind: "no-answer";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      /** Whether connections are lost on their way there, and not refused. */
      readonly blocked: boolean;
      /** Present where one that runs says that it does not serve, and those that answer are no quorum. */
      readonly left?: { readonly sids: readonly number[]; readonly need: number; readonly of: number };
    }
  /** What servers say of themselves; `host` is where one was asked, "" where that is not known, as `sid` may be. */
  | {
      readonly kind: "answer";
      readonly answers: readonly {
        readonly sid: number | null;
        readonly host: string;
        readonly mode: string;
        /** Whom it follows, where it says so. */
        readonly leader: number | null;
        readonly zxid: string | null;
        /** Present where it leads with leaderServes=no, and so says that it does not serve. */
        readonly mute?: true;
      }[];
    };
