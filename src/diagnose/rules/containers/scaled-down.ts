/** Servers that do not run since nobody asks for them: their StatefulSet has fewer pods than the configuration has servers. */
import { sortUnique } from "../../../trace/cluster/sids.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";

/** @param found what servers say of hosts that have no address: where no configuration is given, these name the others */
export function scaledDownFindings(about: Facts, found: readonly Finding[]): Finding[] {
  const listed = about.configs.flatMap(({ servers }) =>
    [...servers.values()].flatMap(({ id, endpoints }) => endpoints.map(({ host }) => ({ id, host }))),
  );
  const nameless = found.flatMap((one) =>
    one.kind === "unresolved" && one.peers.length === one.hosts.length
      ? one.peers.map((id, at) => ({ id, host: one.hosts[at] ?? "" }))
      : [],
  );
  const hosts = [...listed, ...nameless];
  // Of several texts the last holds.
  const sets = [...new Map(about.replicas.map((one) => [`${one.namespace}/${one.set}`, one])).values()];
  return sets.flatMap(({ set, namespace, count, evidence }): Finding[] => {
    // In which namespace the servers are their hosts may say.
    const isOther = sets.some((other) => other.set === set && other.namespace !== namespace);
    if (isOther && !hosts.some(({ host }) => host.split(".").slice(1).includes(namespace))) return [];
    const pods = hosts.flatMap(({ id, host }) => {
      const [, name, ordinal] = /^(.+)-(\d{1,4})(?:\.|$)/.exec(host) ?? [];
      return name === set ? [{ id, ordinal: Number(ordinal) }] : [];
    });
    const missing = sortUnique(new Set(pods.flatMap(({ id, ordinal }) => (ordinal >= count ? [id] : []))));
    if (missing.length === 0) return [];
    const wanted = Math.max(...pods.map(({ ordinal }) => ordinal)) + 1;
    const standing = about.members.standing(missing);
    const severity = standing.support.have < standing.support.need ? "error" : "warning";
    const detail = { kind: "scaled-down", set, namespace, count, wanted, missing, standing } as const;
    return [findingFromFiles(severity, [], [evidence], detail)];
  });
}

/** What others say of servers that are not there, and what these do who find no quorum. */
const consequences: ReadonlySet<Finding["kind"]> = new Set([
  ...(["not-serving", "not-ready", "no-answer", "no-quorum", "left-out", "unreachable", "unresolved"] as const),
  ...(["server-down", "repeated-elections", "stopped-outside"] as const),
]);

export function isCausedByScaleDown(one: Finding, other: Finding): boolean {
  if (other.kind !== "scaled-down" || !consequences.has(one.kind)) return false;
  const isMissing = (sid: number) => other.missing.includes(sid);
  if ("peers" in one) return one.peers.every(isMissing);
  if (one.kind === "no-quorum") return one.missing.every(({ sid }) => isMissing(sid));
  const { have, need } = other.standing.support;
  return have < need || (one.sids.length > 0 && one.sids.every(isMissing));
}
