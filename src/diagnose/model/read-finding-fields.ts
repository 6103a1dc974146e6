import type { Finding } from "./finding.ts";

export type Kind = Finding["kind"];

export type FindingOf<K extends Kind> = Finding & { readonly kind: K };

export function ofKind<K extends Kind>(kind: K, findings: readonly Finding[]): FindingOf<K>[] {
  return findings.filter((finding): finding is FindingOf<K> => finding.kind === kind);
}

export function areAllNotes(findings: readonly Finding[]): boolean {
  return findings.every(({ severity }) => severity === "note");
}

export function durationMs({ first, last }: Finding): number {
  return (last?.ms ?? 0) - (first?.ms ?? 0);
}

export function peersOf({ peers }: { readonly peers: readonly number[] }): readonly number[] {
  return peers;
}

export function sidsAndPeers({
  sids,
  peers,
}: Pick<Finding, "sids"> & { readonly peers: readonly number[] }): readonly number[] {
  return [...sids, ...peers];
}

export function sidsAndLeader({
  sids,
  leader,
}: Pick<Finding, "sids"> & { readonly leader: number | null }): readonly number[] {
  return leader === null ? sids : [...sids, leader];
}

export function includesAll<T>(list: readonly T[], wanted: readonly T[]): boolean {
  return wanted.every((item) => list.includes(item));
}

export function includesAny<T>(list: readonly T[], wanted: readonly T[]): boolean {
  return wanted.some((item) => list.includes(item));
}
