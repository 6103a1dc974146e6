/**
 * A note for the user about how an input was interpreted, such as a column that was skipped. It never changes the
 * cluster.
 */
import type { NamedServer } from "./server-names.ts";

export type ImportNotice =
  /** Shows a scenario that the user wrote in sentences as the equivalent command-line arguments. */
  | { readonly kind: "read-as"; readonly args: readonly string[] }
  /** Tells the user how a vote with three unlabelled numbers was read, for example as (epoch, zxid, sid). */
  | { readonly kind: "assumed-vote-order"; readonly vote: string; readonly order: string }
  /** Lists the settings of a zoo.cfg that affect elections but are not simulated. */
  | { readonly kind: "unsimulated-settings"; readonly names: readonly string[] }
  /** Lists the table columns or server fields of the input that were skipped. */
  | { readonly kind: "unread-fields"; readonly names: readonly string[] }
  /** Tells the user which sids were assigned to servers with names such as A, B and C. */
  | { readonly kind: "renamed-servers"; readonly servers: readonly NamedServer[] }
  /** Lists the servers that a deployment file configures (`server.N`) but has no container for. */
  | { readonly kind: "external-servers"; readonly sids: readonly number[] };

/** Merges two lists of notes for the user. A note in `added` replaces an earlier note of the same kind. */
export function mergeNotices(earlier: readonly ImportNotice[] = [], added: readonly ImportNotice[]): ImportNotice[] {
  return [...earlier.filter(({ kind }) => !added.some((notice) => notice.kind === kind)), ...added];
}

export function findNotice<Kind extends ImportNotice["kind"]>(notices: readonly ImportNotice[] = [], kind: Kind) {
  return notices.find((notice): notice is Extract<ImportNotice, { kind: Kind }> => notice.kind === kind);
}

export function unreadFieldNotices(names: readonly string[]): ImportNotice[] {
  return names.length > 0 ? [{ kind: "unread-fields", names }] : [];
}

/** Returns a note that lists the sids given to servers named A, B, …, or `[]` if there are no such servers. */
export function renamedServerNotices(servers: readonly NamedServer[]): ImportNotice[] {
  return servers.length > 0 ? [{ kind: "renamed-servers", servers }] : [];
}
