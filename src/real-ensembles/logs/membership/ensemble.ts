import { sidsOf, sortUnique } from "../../../core/lists.ts";
import { majorityOf } from "../../../core/trace/cluster/quorum.ts";
import type { LogRecord } from "../records.ts";
import { type OrderedRecord, sortByTime } from "../server-states/timed-record.ts";
import { findZeroWeightServers, type Member, Members } from "./members.ts";
import { buildMemberHistory, isReconfigured, type MemberHistory, type Membership } from "./reconfiguration-history.ts";
import { buildRestartHistory } from "./restart-history.ts";

export interface Ensemble {
  readonly members: readonly Member[];
  /** By sid: the members in each server's own configuration, if the configurations differ. */
  readonly ownLists?: ReadonlyMap<number, readonly ConfiguredMember[]> | undefined;
  /** From the configuration, if there is one and the members had been others. */
  readonly today?: readonly ConfiguredMember[];
  /** The list with which a record's server was running. Only the lab knows it, because logs do not show it. */
  readonly listAt?: (record: LogRecord) => readonly ConfiguredMember[] | undefined;
  /** Set if the membership changes. */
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
  const hasGroups = latest.some(({ group }) => group !== undefined) || members.some((one) => one.isWeightUnknown);
  if (hasGroups) return { members };
  const byReconfig = isReconfigured(records);
  if (!byReconfig && !hasSmallQuorum(records, seen.count)) return { members };
  const all = sortByTime(
    records.filter(({ sid }) => sid >= 0),
    (sid) => skew.get(sid) ?? 0,
  );
  const last = latest.length > 0 ? membershipOf(latest) : undefined;
  const history = byReconfig ? buildMemberHistory(all, last) : findRestartHistory(all, members, last);
  const departures = byReconfig ? findDepartures(all) : new Map();
  if (!history || configured.length === 0) return { members, history, departures };
  const others = new Members([]);
  for (const { record } of all) others.addRecord(record);
  const known = new Set(sidsOf(members));
  const former = others.list(new Set()).filter(({ sid }) => !known.has(sid));
  const both = [...members, ...former.map((one) => ({ ...one, inferred: false }))];
  return { members: both.sort((a, b) => a.sid - b.sid), history, departures, today: configured };
}

/** Whether a leader's quorum was no majority of all the servers that were ever members. */
function hasSmallQuorum(records: readonly LogRecord[], count: number): boolean {
  return records.some(
    ({ entry }) => entry.kind === "quorum" && entry.sids.length > 0 && entry.sids.length < majorityOf(count),
  );
}

/** Only if it ends with the `last` membership. Otherwise the logs do not fit the configuration. */
function findRestartHistory(
  records: readonly OrderedRecord[],
  members: readonly Member[],
  last: Membership | undefined,
): MemberHistory | undefined {
  const history = buildRestartHistory(records, membershipOf(members).observers);
  return !last || String(history?.changes.at(-1)?.voters) === String(last.voters) ? history : undefined;
}

function membershipOf(members: readonly ConfiguredMember[]): Membership {
  const of = (wanted: Member["role"]) => sortUnique(members.flatMap(({ sid, role }) => (role === wanted ? [sid] : [])));
  return { voters: of("participant"), observers: of("observer") };
}

/** If all logs end sooner than this after a disconnection, the whole ensemble may have been shut down. */
export const minSurvivalMs = 3000;

/** These messages matter only in a reconfigured ensemble. */
const reconfigurationSignatures: ReadonlySet<string> = new Set(["learner-closed", "smaller-id"]);

/** Drops the records that are not needed before the first reconfiguration. */
export async function* filterReconfigurationRecords(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  let hasReconfigured = false;
  for await (const records of batches) {
    yield records.filter(({ entry }) => {
      hasReconfigured ||= entry.kind === "reconfigured";
      return hasReconfigured || entry.kind !== "failure" || !reconfigurationSignatures.has(entry.signature);
    });
  }
}

/**
 * Normally, a broken election connection shows that a peer has stopped, but a reconfiguration closes all of them.
 * A learner has stopped if the leader disconnects it, and it shows no more activity until a restart. Returns each such
 * sid by the leader's record.
 */
function findDepartures(records: readonly OrderedRecord[]): Map<LogRecord, number> {
  const endMs = records.at(-1)?.ms ?? 0;
  const found = new Map<LogRecord, number>();
  /** Whether each server's process is still running after the current record. A restart does not count. */
  const isActiveLater = new Map<number, boolean>();
  for (const { record, ms } of records.toReversed()) {
    const { sid, entry } = record;
    const closedSid = closedLearnerOf(record);
    if (closedSid !== undefined && !isActiveLater.get(closedSid) && endMs - ms >= minSurvivalMs)
      found.set(record, closedSid);
    isActiveLater.set(sid, entry.kind !== "start");
    if (entry.kind === "notification") isActiveLater.set(entry.from, true);
    if (entry.kind === "learner") isActiveLater.set(entry.sid, true);
  }
  return found;
}

function closedLearnerOf({ entry }: LogRecord): number | undefined {
  return entry.kind === "failure" && entry.signature === "learner-closed" ? Number(entry.args["id"]) : undefined;
}
