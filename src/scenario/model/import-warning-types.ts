/**
 * A note that tells the user how their input was interpreted, for example that a table column was skipped. It is only
 * printed and has no effect on the simulation.
 */
import type { NamedServer } from "./server-names.ts";

export type ImportNotice =
  /** The user described the scenario in plain sentences. `args` are the command-line arguments that mean the same. */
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

/**
 * Builds the note that tells the user which sid each named server got, such as A = 1 and B = 2. Returns `[]` if
 * `servers` is empty.
 */
export function renamedServerNotices(servers: readonly NamedServer[]): ImportNotice[] {
  return servers.length > 0 ? [{ kind: "renamed-servers", servers }] : [];
}
