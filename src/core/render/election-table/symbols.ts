/** What the parts of an election table mean, for the key of `simulate --play`. */

/** A cell with a server's state. */
export type StateMeaning =
  | { readonly kind: "vote"; readonly sid: number; readonly zxid: bigint }
  | { readonly kind: "follows"; readonly leader: number | null }
  | { readonly kind: "looking" | "leads" | "elected" | "observes" | "off" | "stopped" | "down" | "paused" };

/** `no-vote` is the `-` in a row of zxids or epochs. */
export type CellMeaning =
  StateMeaning | { readonly kind: "zxid"; readonly zxid: bigint } | { readonly kind: "no-vote" };

/** A part of the votes column: `S2: 3`, `1 each`, `rest 1 each`, `…`, `✔`, or the servers in `S1 S4 S5 ✔`. */
export type CountSymbol =
  | {
      readonly kind: "count";
      readonly text: string;
      readonly sid: number;
      readonly unit: "votes" | "weight" | "groups";
    }
  | { readonly kind: "one-each" | "rest" | "cut" | "quorum" | "voters"; readonly text: string };
