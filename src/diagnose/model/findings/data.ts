/** Data, and the logs themselves. */
export type DataFinding =
  /** It started with a lower zxid than it had; `holder` has newer data, or null where nobody is known to. */
  | {
      readonly kind: "data-lost";
      readonly lost: readonly { readonly sid: number; readonly had: string; readonly now: string }[];
      readonly holder: { readonly sid: number; readonly zxid: string } | null;
    }
  /** It had data up to this zxid, and took those of a leader that was elected without them, with `taken`; 0x0: without any. */
  | {
      readonly kind: "overwritten";
      readonly had: string;
      readonly leader: number;
      readonly taken: string;
      /** Whether its log was cut back for that. */
      readonly isCut: boolean;
    }
  /** Logs of servers that have no time in common: the last of each, from its first line to its last. */
  | {
      readonly kind: "other-times";
      readonly spans: readonly { readonly sid: number; readonly from: string; readonly to: string }[];
    }
  /** Logs that say the same as others, and were left out. */
  | { readonly kind: "log-copy"; readonly files: readonly { readonly file: string; readonly of: string }[] };
