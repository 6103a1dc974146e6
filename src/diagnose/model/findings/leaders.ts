/** Leaders. */
export type LeaderFinding =
  /**
   * They lead at the same time; `hosts`: those of whom only the host is known; `both`: servers that each of them counts
   * as its own.
   */
  | {
      readonly kind: "two-leaders";
      readonly leaders: readonly number[];
      readonly hosts: readonly string[];
      readonly both: readonly number[];
      /** Configurations that make them two ensembles, the leaders that have them where that is clear, and whether only ports differ. */
      readonly lists?: {
        readonly files: readonly string[];
        readonly sids: readonly number[];
        readonly ports: boolean;
      };
    }
  /** It leads, but takes another for the leader that the configuration wants: allowedToCommit=false. */
  | { readonly kind: "cannot-commit" }
  /** A change of members that was asked for, and refused. */
  | {
      readonly kind: "reconfig-refused";
      readonly why: (typeof reconfigRefusals)[number] | "quorum";
      /** Present where servers ask for it as they start, and end when it is refused. */
      readonly joins?: true;
      /** Those that look for a leader meanwhile, and lack them. */
      readonly waiting?: readonly number[];
    }
  /** Followers that lost it again and again, where nothing else is logged. */
  | {
      readonly kind: "leader-lost";
      readonly leader: number | null;
      readonly times: number;
      /** Present where they lost it at the same moments, so that it is not their own network. */
      readonly together?: true;
    }
  | { readonly kind: "other-epoch"; readonly from: number }
  /** A snapshot that is newer than what the leader had it cut back to: it holds what the others do not (ZOOKEEPER-1549). */
  | { readonly kind: "diverged"; readonly snapshot: string; readonly truncated: string }
  /** After the same transactions its data are not those of the leader, by their digests. */
  | { readonly kind: "digest" }
  /**
   * For so long it did nothing but read or write its data, `dataMs` where lines say so; `left`: after it had left its leader, or
   * its office, so that the others had to do without it.
   */
  | { readonly kind: "standstill"; readonly ms: number; readonly dataMs: number | null; readonly left: boolean }
  /** The JVM or its machine stood still. */
  | { readonly kind: "paused"; readonly longestMs: number };

/** Why members may not be changed, whoever is up: `few` voting members would be left; with `groups` not one by one. */
export const reconfigRefusals = ["off", "auth", "few", "groups"] as const;
