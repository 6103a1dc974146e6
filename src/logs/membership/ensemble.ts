import { sidsOf, sortUnique } from "../../trace/lists.ts";
import type { LogRecord } from "../model/log-record-types.ts";
import { sortByTime } from "../timeline/sort-by-time.ts";
import { type Member, Members } from "./member-types.ts";
import { buildMemberHistory, isReconfigured, type MemberHistory, type Membership } from "./reconfiguration-history.ts";
import { findDepartures } from "./removed-servers.ts";
import { findZeroWeightServers } from "./zero-weights.ts";

export interface Ensemble {
  readonly members: readonly Member[];
  /** Set if reconfigurations change the membership. */
  readonly history?: MemberHistory | undefined;
  /** In a reconfigured ensemble: the sid of each server that stopped, by the leader's record of the disconnection. */
  readonly departures?: ReadonlyMap<LogRecord, number>;
}

export type ConfiguredMember = Omit<Member, "inferred">;

/**
 * @param skew how far each server's clock is ahead in ms, by sid
 * @param configured empty if there is no configuration
 * @param latest the members in the newest configuration, if there are several versions
 */
export function inferEnsemble(
  records: readonly LogRecord[],
  seen: Members,
  skew: ReadonlyMap<number, number>,
  configured: readonly ConfiguredMember[],
  latest: readonly ConfiguredMember[] = configured,
): Ensemble {
  const members = seen.list(configured.length > 0 ? new Set() : findZeroWeightServers(records));
  // Ensembles with `group.N` lines get no history, because logs do not show the groups.
  if (!isReconfigured(records) || latest.some(({ group }) => group !== undefined)) return { members };
  const all = sortByTime(records, (sid) => skew.get(sid) ?? 0);
  const history = buildMemberHistory(all, latest.length > 0 ? membershipOf(latest) : undefined);
  const departures = findDepartures(all);
  if (!history || configured.length === 0) return { members, history, departures };
  const others = new Members([]);
  for (const { record } of all) others.addRecord(record);
  const known = new Set(sidsOf(members));
  const former = others.list(new Set()).filter(({ sid }) => !known.has(sid));
  const both = [...members, ...former.map((one) => ({ ...one, inferred: false }))];
  return { members: both.sort((a, b) => a.sid - b.sid), history, departures };
}

function membershipOf(members: readonly ConfiguredMember[]): Membership {
  const of = (wanted: Member["role"]) => sortUnique(members.flatMap(({ sid, role }) => (role === wanted ? [sid] : [])));
  return { voters: of("participant"), observers: of("observer") };
}
