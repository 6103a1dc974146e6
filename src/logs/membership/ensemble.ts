/** Who belongs to an ensemble, by its configurations and its logs. */
import { sidsOf, sortUnique } from "../../trace/cluster/sids.ts";
import type { LogRecord } from "../model/record.ts";
import { sortByTime } from "../timeline/in-order.ts";
import { findDepartures } from "./departures.ts";
import { buildMemberHistory, isReconfigured, type MemberHistory, type Membership } from "./history.ts";
import { type Member, Members } from "./members.ts";
import { findZeroWeightServers } from "./zero-weight.ts";

export interface Ensemble {
  /** All that ever did. */
  readonly members: readonly Member[];
  /** Where they change: who does when. */
  readonly history?: MemberHistory | undefined;
  /** Servers that a line shows to be gone, beside those that others cannot reach. */
  readonly departures?: ReadonlyMap<LogRecord, number>;
}

/** A member as a configuration has it. */
export type ConfiguredMember = Omit<Member, "inferred">;

/**
 * @param seen what the records say of members
 * @param skew by sid: how far its clock is ahead, in ms
 * @param configured the members of a configuration; empty without one
 * @param latest of configurations of several versions the last
 */
export function inferEnsemble(
  records: readonly LogRecord[],
  seen: Members,
  skew: ReadonlyMap<number, number>,
  configured: readonly ConfiguredMember[],
  latest: readonly ConfiguredMember[] = configured,
): Ensemble {
  const members = seen.list(configured.length > 0 ? new Set() : findZeroWeightServers(records));
  // Groups are nowhere but in a configuration, which has only those of its own members.
  if (!isReconfigured(records) || latest.some(({ group }) => group !== undefined)) return { members };
  const all = sortByTime(records, (sid) => skew.get(sid) ?? 0);
  const history = buildMemberHistory(all, latest.length > 0 ? membershipOf(latest) : undefined);
  const departures = findDepartures(all);
  if (!history || configured.length === 0) return { members, history, departures };
  const others = new Members([]);
  for (const { record } of all) others.note(record);
  const known = new Set(sidsOf(members));
  const former = others.list(new Set()).filter(({ sid }) => !known.has(sid));
  const both = [...members, ...former.map((one) => ({ ...one, inferred: false }))];
  return { members: both.sort((a, b) => a.sid - b.sid), history, departures };
}

function membershipOf(members: readonly ConfiguredMember[]): Membership {
  const of = (wanted: Member["role"]) => sortUnique(members.flatMap(({ sid, role }) => (role === wanted ? [sid] : [])));
  return { voters: of("participant"), observers: of("observer") };
}
