/**
 * A note for the user about how an input was interpreted, such as a column that was skipped. It never changes the
 * cluster.
 */
import type { NamedServer } from "./server-names.ts";

export type ImportNotice =
  /**
   * Tells the user how a scenario written in sentences was understood, by showing the equivalent command-line
   * arguments.
   */
  | { readonly kind: "read-as"; readonly args: readonly string[] }
  /** Tells the user how a vote with three unlabelled numbers was read, for example as (epoch, zxid, sid). */
  | { readonly kind: "assumed-vote-order"; readonly vote: string; readonly order: string }
  /** Lists the settings of a zoo.cfg that affect elections but are not simulated. */
  | { readonly kind: "unsimulated-settings"; readonly names: readonly string[] }
  /** Lists the table columns or server fields of the input that were skipped. */
  | { readonly kind: "unread-fields"; readonly names: readonly string[] }
  /** Tells the user which sids were assigned to servers with names such as A, B and C. */
  | { readonly kind: "renamed-servers"; readonly servers: readonly NamedServer[] }
  /** Lists the servers that have a `server.N` line in a deployment file but no container there. */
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

/**
 * Creates the note that tells the user which columns or fields were skipped. Returns it in a list, which is empty if
 * `names` is empty.
 */
export function unreadFieldNotices(names: readonly string[]): ImportNotice[] {
  return names.length > 0 ? [{ kind: "unread-fields", names }] : [];
}

/**
 * Creates the note that tells the user which sids were assigned to servers named A, B and so on. Returns it in a list,
 * which is empty if `servers` is empty.
 */
export function renamedServerNotices(servers: readonly NamedServer[]): ImportNotice[] {
  return servers.length > 0 ? [{ kind: "renamed-servers", servers }] : [];
}
