/** Who belongs to an ensemble, by its configurations and its logs. */
import { ascending, sidsOf } from "../../trace/cluster/sids.ts";
import type { LogRecord } from "../model/record.ts";
import { inOrder } from "../timeline/in-order.ts";
import { departuresIn } from "./departures.ts";
import { isReconfigured, type MemberHistory, type Membership, memberHistory } from "./history.ts";
import { type Member, Members } from "./members.ts";
import { weightlessIn } from "./zero-weight.ts";

export interface Ensemble {
  /** All that ever did. */
  readonly members: readonly Member[];
  /** Where they change: who does when. */
  readonly history?: MemberHistory | undefined;
  /** Servers that a line shows to be gone, beside those that others cannot reach. */
  readonly departures?: ReadonlyMap<LogRecord, number>;
}

/** A member as a configuration has it. */
export type Configured = Omit<Member, "inferred">;

/**
 * @param seen what the records say of members
 * @param skew by sid: how far its clock is ahead, in ms
 * @param configured the members of a configuration; empty without one
 * @param latest of configurations of several versions the last
 */
export function ensembleIn(
  records: readonly LogRecord[],
  seen: Members,
  skew: ReadonlyMap<number, number>,
  configured: readonly Configured[],
  latest: readonly Configured[] = configured,
): Ensemble {
  const members = seen.list(configured.length > 0 ? new Set() : weightlessIn(records));
  // Groups are nowhere but in a configuration, which has only those of its own members.
  if (!isReconfigured(records) || latest.some(({ group }) => group !== undefined)) return { members };
  const all = inOrder(records, (sid) => skew.get(sid) ?? 0);
  const history = memberHistory(all, latest.length > 0 ? membershipOf(latest) : undefined);
  const departures = departuresIn(all);
  if (!history || configured.length === 0) return { members, history, departures };
  const others = new Members([]);
  for (const { record } of all) others.note(record);
  const known = new Set(sidsOf(members));
  const former = others.list(new Set()).filter(({ sid }) => !known.has(sid));
  const both = [...members, ...former.map((one) => ({ ...one, inferred: false }))];
  return { members: both.sort((a, b) => a.sid - b.sid), history, departures };
}

function membershipOf(members: readonly Configured[]): Membership {
  const of = (wanted: Member["role"]) => ascending(members.flatMap(({ sid, role }) => (role === wanted ? [sid] : [])));
  return { voters: of("participant"), observers: of("observer") };
}
