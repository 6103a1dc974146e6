/**
 * A note for the user about how an input was interpreted, such as a column that was skipped. It never changes the
 * cluster.
 */
import type { NamedServer } from "./server-names.ts";

export type ImportNotice =
  /** Tells the user which command-line arguments the input's sentences were converted to. */
  | { readonly kind: "read-as"; readonly args: readonly string[] }
  /** Tells the user which order, such as (epoch, zxid, sid), was assumed for the three unlabelled numbers of a vote. */
  | { readonly kind: "assumed-vote-order"; readonly vote: string; readonly order: string }
  /** Lists the settings of a zoo.cfg that affect elections but are not simulated. */
  | { readonly kind: "unsimulated-settings"; readonly names: readonly string[] }
  /** Lists the table columns or server fields of the input that were skipped. */
  | { readonly kind: "unread-fields"; readonly names: readonly string[] }
  /** Lists the sids given to servers whose names do not contain one, such as A, B and C. */
  | { readonly kind: "renamed-servers"; readonly servers: readonly NamedServer[] }
  /** Lists the servers that a deployment file has a `server.N` line for, but no container. */
  | { readonly kind: "external-servers"; readonly sids: readonly number[] };

/**
 * Merges two lists of notes about how an input was interpreted. An added note replaces an earlier one of the same kind.
 */
export function mergeNotices(earlier: readonly ImportNotice[] = [], added: readonly ImportNotice[]): ImportNotice[] {
  return [...earlier.filter(({ kind }) => !added.some((notice) => notice.kind === kind)), ...added];
}

/** Returns the first item of `notices` that has the given `kind`, or undefined. */
export function findNotice<Kind extends ImportNotice["kind"]>(notices: readonly ImportNotice[] = [], kind: Kind) {
  return notices.find((notice): notice is Extract<ImportNotice, { kind: Kind }> => notice.kind === kind);
}

/** Returns a list with one note for the user about skipped columns or fields, or an empty list if `names` is empty. */
export function unreadFieldNotices(names: readonly string[]): ImportNotice[] {
  return names.length > 0 ? [{ kind: "unread-fields", names }] : [];
}

/**
 * Returns a list with one note for the user about the sids given to servers named A, B and so on, or an empty list if
 * there are no such servers.
 */
export function renamedServerNotices(servers: readonly NamedServer[]): ImportNotice[] {
  return servers.length > 0 ? [{ kind: "renamed-servers", servers }] : [];
}
