/** Notices about how an input was read. They are only reported to the user and never change the cluster. */
import type { NamedServer } from "./server-names.ts";

export type ImportNotice =
  /** Sentences were read as these command-line arguments. */
  | { readonly kind: "read-as"; readonly args: readonly string[] }
  /** The input does not label the three numbers of a vote, so this order was assumed. */
  | { readonly kind: "assumed-vote-order"; readonly vote: string; readonly order: string }
  /** Settings of a zoo.cfg that affect elections but are not simulated. */
  | { readonly kind: "unsimulated-settings"; readonly names: readonly string[] }
  /** Table columns or server fields that were skipped. */
  | { readonly kind: "unread-fields"; readonly names: readonly string[] }
  /** Servers whose names do not contain their sids, such as A, B and C. */
  | { readonly kind: "renamed-servers"; readonly servers: readonly NamedServer[] }
  /** Servers that a deployment file lists but has no container for. */
  | { readonly kind: "external-servers"; readonly sids: readonly number[] };

/** Adds notices to a list. A new notice replaces an earlier one of the same kind. */
export function mergeNotices(earlier: readonly ImportNotice[] = [], added: readonly ImportNotice[]): ImportNotice[] {
  return [...earlier.filter(({ kind }) => !added.some((notice) => notice.kind === kind)), ...added];
}

/** Returns the notice of the given kind, if the list has one. */
export function findNotice<Kind extends ImportNotice["kind"]>(notices: readonly ImportNotice[] = [], kind: Kind) {
  return notices.find((notice): notice is Extract<ImportNotice, { kind: Kind }> => notice.kind === kind);
}

/** Returns a notice about skipped columns or fields, or no notice if there are none. */
export function unreadFieldNotices(names: readonly string[]): ImportNotice[] {
  return names.length > 0 ? [{ kind: "unread-fields", names }] : [];
}

/** Returns a notice about renamed servers, or no notice if there are none. */
export function renamedServerNotices(servers: readonly NamedServer[]): ImportNotice[] {
  return servers.length > 0 ? [{ kind: "renamed-servers", servers }] : [];
}
