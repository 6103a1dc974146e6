import { shortZxid } from "../../zxid.ts";
import type { Server } from "./cluster.ts";

/** The integer fields of a server that `--what-if` can change. */
export const numberFields = ["epoch", "electionEpoch", "weight", "group"] as const;

/** One change to a scenario, requested with `--what-if`. */
export type Change =
  /** Sets a server's zxid, as in `--what-if 4.zxid=9`. The server's epoch does not change. */
  | { readonly field: "zxid"; readonly sid: number; readonly value: bigint }
  /** Sets an integer field of a server, as in `--what-if 4.epoch=2`. */
  | { readonly field: (typeof numberFields)[number]; readonly sid: number; readonly value: number }
  /** Sets a server's role, as in `--what-if 4.role=observer`. */
  | { readonly field: "role"; readonly sid: number; readonly value: Server["role"] }
  /**
   * Forces a server to be up or down. With `--what-if 5.up`, S5 runs and never crashes. With `--what-if 4.down`, S4 is
   * down for the whole scenario.
   */
  | { readonly field: "up" | "down"; readonly sid: number }
  /** Sets the start order. Example: `--what-if start=1,2+3` starts S1, then S2 and S3 together: `[[1], [2, 3]]`. */
  | { readonly field: "start"; readonly order: readonly (readonly number[])[] };

/** The result is in `--what-if` syntax, and needs no shell quoting. */
export function formatChange(change: Change): string {
  switch (change.field) {
    case "start":
      return `start=${change.order.map((sids) => sids.join("+")).join(",")}`;
    case "up":
    case "down":
      return `${change.sid}.${change.field}`;
    case "zxid":
      return `${change.sid}.zxid=${shortZxid(change.value)}`;
    default:
      return `${change.sid}.${change.field}=${change.value}`;
  }
}

export function formatChanges(changes: readonly Change[]): string {
  return changes.map(formatChange).join(" ");
}

/** Returns "4.zxid" for `4.zxid=9`. `4.up` and `4.down` change the same setting, so both give "4.up/.down". */
export function targetOf(change: Change): string {
  if (change.field === "start") return "start";
  if (change.field === "up" || change.field === "down") return `${change.sid}.up/.down`;
  return `${change.sid}.${change.field}`;
}

/** If both set the same field of a server, `others` takes precedence. */
export function mergeChanges(changes: readonly Change[], others: readonly Change[]): Change[] {
  const replaced = new Set(others.map(targetOf));
  return [...changes.filter((change) => !replaced.has(targetOf(change))), ...others];
}
