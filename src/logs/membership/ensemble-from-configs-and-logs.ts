/** The membership of an ensemble, according to its configuration files and logs. */
import { sidsOf, sortUnique } from "../../trace/cluster/sort-server-ids.ts";
import type { LogRecord } from "../model/log-record-types.ts";
import { sortByTime } from "../timeline/sort-by-time.ts";
import { findZeroWeightServers } from "./infer-zero-weight-servers.ts";
import { type Member, Members } from "./member-types.ts";
import { buildMemberHistory, isReconfigured, type MemberHistory, type Membership } from "./reconfiguration-history.ts";
import { findDepartures } from "./servers-removed-by-reconfiguration.ts";

export interface Ensemble {
  /** Every server that was a member of the ensemble at any time. */
  readonly members: readonly Member[];
  /** The ensemble's membership over time, if reconfigurations change it. */
  readonly history?: MemberHistory | undefined;
  /**
   * The sid of each server that stopped after a reconfiguration, keyed by the leader's log record of the disconnection.
   */
  readonly departures?: ReadonlyMap<LogRecord, number>;
}

export type ConfiguredMember = Omit<Member, "inferred">;

/**
 * Determines the membership of an ensemble from its logs and configuration.
 *
 * @param seen the members found in the records
 * @param skew how far each server's clock is ahead in ms, by sid
 * @param configured the members in the configuration, or an empty list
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
  // Membership changes are tracked only after a reconfiguration, and not for quorum groups, which logs do not show.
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
