export type DataDetail =
  | {
      readonly kind: "ahead-of-leader";
      readonly reason: string;
      /** Present if the follower has a later version of the member list. Its data was not compared. */
      readonly membership?: true;
    }
  | { readonly kind: "zxid-rollover" }
  | { readonly kind: "other-epoch"; readonly from: number }
  /**
   * The leader told a server to truncate its log, but the server kept a newer snapshot. The server therefore has data
   * that the other servers lack (ZOOKEEPER-1549).
   */
  | { readonly kind: "diverged"; readonly snapshot: string; readonly truncated: string }
  /** A server's data digest differs from the leader's after the same transactions. */
  | { readonly kind: "digest" }
  /**
   * A server restarted with a lower zxid than it had before. `holder` is a server with newer data, or null if none is
   * known.
   */
  | {
      readonly kind: "data-lost";
      readonly lost: readonly { readonly sid: number; readonly had: string; readonly now: string }[];
      readonly holder: { readonly sid: number; readonly zxid: string } | null;
      /** Present if a later repair kept data that lacks the lost writes. The finding is then a warning. */
      readonly abandoned?: true;
    }
  /** A server replaced its own data (zxid `had`) with the leader's data (zxid `taken`, 0x0 if empty). */
  | {
      readonly kind: "overwritten";
      readonly had: string;
      readonly leader: number;
      readonly taken: string;
      /** Whether the server's transaction log was truncated. */
      readonly isCut: boolean;
      /** Present if the leader needed the votes of these servers, which had no data at all. */
      readonly emptyVoters?: readonly number[];
      /** Present if these servers, which are a quorum, had newer data than the leader, and still lost the election. */
      readonly heldBy?: readonly number[];
      /** Present if `leader` or an earlier one began this epoch from `taken`, after the ensemble had reached it. */
      readonly reusedEpoch?: number;
      /** Present if a later repair kept data that lacks the lost writes. The finding is then a warning. */
      readonly abandoned?: true;
    }
  /**
   * A server has a different number of znodes than other servers with the same `zxid`.
   * - `nodes`: this server's znode count
   * - `usual`: the count of most servers, or in a tie the leader's
   * - `hosts`: the host names of servers whose id is unknown
   */
  | {
      readonly kind: "znodes-differ";
      readonly hosts: readonly string[];
      readonly nodes: number;
      readonly usual: number;
      readonly zxid: string;
    };
