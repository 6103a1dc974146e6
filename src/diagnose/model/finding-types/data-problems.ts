export type DataFinding =
  /**
   * A server restarted with a lower zxid than it had before. `holder` is a server with newer data, or null if none is
   * known.
   */
  | {
      readonly kind: "data-lost";
      readonly lost: readonly { readonly sid: number; readonly had: string; readonly now: string }[];
      readonly holder: { readonly sid: number; readonly zxid: string } | null;
    }
  /** A server replaced its own data (zxid `had`) with the leader's data (zxid `taken`, 0x0 if empty). */
  | {
      readonly kind: "overwritten";
      readonly had: string;
      readonly leader: number;
      readonly taken: string;
      /** Whether the server's transaction log was truncated. */
      readonly isCut: boolean;
    }
  /** The servers' logs do not overlap in time. `spans` has the start and end time of each server's last log. */
  | {
      readonly kind: "other-times";
      readonly spans: readonly { readonly sid: number; readonly from: string; readonly to: string }[];
    }
  /** Logs that duplicate other logs, and were ignored. */
  | { readonly kind: "log-copy"; readonly files: readonly { readonly file: string; readonly of: string }[] };
