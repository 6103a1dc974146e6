/** With what it is decided whether a finding only follows from another one. */
import type { Finding } from "./model/finding.ts";
import { involvedServers } from "./whom.ts";

export type Kind = Finding["kind"];
export type Of<K extends Kind> = Finding & { readonly kind: K };

/** What else was found, without notes. */
export interface Others {
  readonly others: readonly Finding[];
  readonly errors: readonly Finding[];
  /** Servers that errors say to be gone or cut off, but for an election that finds no leader. */
  readonly away: ReadonlySet<number>;
  readonly leader: number | null;
  readonly of: (kinds: ReadonlySet<Kind>) => readonly Finding[];
  /** Whether one of the others follows from the rest. */
  readonly isExplained: (other: Finding) => boolean;
}

/** By kind, whether a finding follows from another one; of kinds that are missing none does. */
export type Follows = { readonly [K in Kind]?: (one: Of<K>, about: Others) => boolean };

/** Whether one of these findings is about one of these servers. */
export function touches(all: readonly Finding[], sids: readonly number[]): boolean {
  return all.some((other) => involvedServers(other).some((sid) => sids.includes(sid)));
}

/** Lines of a zoo.cfg with which no server starts. */
export const misread: ReadonlySet<Kind> = new Set<Kind>([
  ...(["bad-server-line", "misread-value", "misread-key", "misplaced-line", "setting-missing"] as const),
]);

/** Servers that others cannot reach, or hear. */
export const apart: ReadonlySet<Kind> = new Set<Kind>([
  ...(["unreachable", "unresolved", "tls", "one-way", "wildcard-address", "loopback", "sasl-refused"] as const),
  ...(["ends-at-once", "members-differ", "members-disagree", "tls-differs", "bad-greeting", "sasl-failed"] as const),
]);

/** What keeps a leader from its followers, or them from it. */
export const unled: ReadonlySet<Kind> = new Set<Kind>([
  ...([
    "cannot-bind",
    "cannot-follow",
    "never-synchronised",
    "stopped-outside",
    "disk-failed",
    "out-of-memory",
  ] as const),
  ...(["ended", "too-long", "slow-disk", "paused", "standstill", "cannot-commit", "two-leaders"] as const),
]);

/** What is seen of servers that are gone, whatever the reason. */
export const blamesNobody: ReadonlySet<Kind> = new Set<Kind>([
  ...(["unreachable", "no-quorum", "left-out", "server-down", "not-serving", "no-answer", "leader-lost"] as const),
  ...(["leader-silent", "quorum-lost", "repeated-elections", "stopped-outside", "unresolved"] as const),
  ...(["not-ready", "followers-missing"] as const),
]);
