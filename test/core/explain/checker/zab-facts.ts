/** Checks the explanation's entries about Zab's discovery, synchronization and broadcast phases against the trace. */

import type {
  AcknowledgedFact,
  CommittedLostFact,
  DiscoveredFact,
  KeptFact,
  LoggedFact,
  LostFact,
  RefusedFact,
  SnapshotVoteFact,
  SurvivedFact,
  SynchronizedFact,
  UndoneFact,
} from "../../../../src/core/explain/explanation.ts";
import type { TraceEvent, TraceServer, ZxidRange } from "../../../../src/core/trace/format/events.ts";
import { assertEqual, assertTrue, findCitedEvents, findLastCitedEvent } from "./assertions.ts";
import type { SectionContext } from "./common-checks.ts";
import { isQuorum, participants, supportOf } from "./quorums.ts";
import type { ReferenceModel } from "./reference-model.ts";

export function checkDiscovered(fact: DiscoveredFact, { reading }: SectionContext): void {
  const { sid, t, epoch, heard, highest, accepted, answered, events } = fact;
  const writes = findCitedEvents(events, reading, "epoch", ({ file }) => file === "acceptedEpoch");
  const own = writes.filter(({ event }) => event.sid === sid);
  assertEqual(own.length, 1, "the leader writes it once");
  assertEqual(
    { t, epoch, heard },
    { t: own[0]?.event.t, epoch: own[0]?.event.epoch, heard: own[0]?.event.heard },
    "discovery",
  );
  const most = heard.reduce((max, one) => (one.epoch > max ? one.epoch : max), -1);
  // The new epoch is the highest accepted epoch plus one, unless that is already the largest possible epoch.
  assertTrue(epoch === most + 1 || epoch === most, `${epoch} follows the highest, ${most}`);
  for (const one of heard)
    assertEqual(highest.includes(one.sid), one.epoch === most, `${one.sid} had accepted the highest`);
  const others = writes.filter(({ event }) => event.sid !== sid);
  for (const { event } of others) assertEqual([event.leader, event.epoch], [sid, epoch], "whose epoch is accepted");
  assertEqual(accepted, sorted(others.map(({ event }) => event.sid)), "servers that accept the epoch");
  const entered = findCitedEvents(
    events,
    reading,
    "phase",
    (event) => event.sid === sid && event.phase === "synchronization",
  );
  assertEqual(answered, entered.length === 1, "a quorum has answered");
}

export function checkRefused(fact: RefusedFact, { reading }: SectionContext): void {
  const { sid, t, from, currentEpoch, zxid, own, events } = fact;
  const { event } = findLastCitedEvent(events, reading, "refuse", (refusal) => refusal.sid === sid);
  assertEqual(
    { t, from, currentEpoch, zxid },
    { t: event.t, from: event.from, currentEpoch: event.currentEpoch, zxid: event.zxid },
    "refusal",
  );
  if (!own) return;
  const { vote } = findLastCitedEvent(
    events,
    reading,
    "decide",
    (decide) => decide.sid === sid && decide.leader === sid,
  ).event;
  assertEqual(own, { currentEpoch: vote.peerEpoch, zxid: vote.zxid }, "what the leader has");
}

export function checkSynchronized(fact: SynchronizedFact, { reading }: SectionContext): void {
  const { sid, leader, events, written, ...said } = fact;
  const { event, line } = findLastCitedEvent(events, reading, "phase", (phase) => phase.sid === sid);
  assertEqual([event.phase, event.detail.leader], ["synchronization", leader], "synchronization");
  const { mode, why, from, zxid, discarded = [], inTree, received = [] } = event.detail;
  assertEqual({ ...said, kind: 0 }, { kind: 0, t: event.t, mode, why, from, zxid, discarded, inTree, received }, "how");
  const writes = findCitedEvents(events, reading, "epoch", ({ file }) => file === "currentEpoch");
  assertEqual(written, writes.length === 1, "whether the server has written currentEpoch");
  for (const { event: write, line: at } of writes) assertTrue(write.sid === sid && at > line, "written afterwards");
}

export function checkAcknowledged(fact: AcknowledgedFact, { reading }: SectionContext): void {
  const { sid, epoch, sids, support, established, events } = fact;
  const writes = findCitedEvents(
    events,
    reading,
    "epoch",
    ({ file, leader }) => file === "currentEpoch" && leader === sid,
  );
  assertEqual(sids, sorted(writes.map(({ event }) => event.sid)), "servers that have written currentEpoch");
  for (const { event } of writes) assertEqual(event.epoch, epoch, "epoch");
  assertEqual(support, supportOf(reading.cluster, sids), "support");
  const serves = findCitedEvents(events, reading, "phase", (phase) => phase.sid === sid && phase.phase === "broadcast");
  assertEqual(established, serves.length === 1, "established");
  if (established) assertTrue(isQuorum(reading.cluster, sids), "a quorum has acknowledged an established epoch");
}

export function checkLogged(fact: LoggedFact, { reading, end }: SectionContext): void {
  const { sid, t, range, sids, support, events } = fact;
  const { event } = findLastCitedEvent(events, reading, "propose", (propose) => propose.sid === sid);
  assertEqual(t, event.t, "time");
  assertTrue(
    within(range, [event.zxid - BigInt(event.count) + 1n, event.zxid]),
    "the transactions are within the proposed range",
  );
  assertTrue(!committedBy(reading, range[1], end), "they are not committed");
  assertEqual(support, supportOf(reading.cluster, sids), "support");
  // Skip the remaining check if a server's initial zxid is at or beyond these transactions, because it is then unclear
  // which of them it has.
  if (reading.cluster.servers.some(({ zxid }) => zxid >= range[0])) return;
  const loggers = findCitedEvents(events, reading, "logged").map((logged) => logged.event.sid);
  for (const one of sids) assertTrue(one === sid || loggers.includes(one), `${one} has logged them`);
}

export function checkSurvived(fact: SurvivedFact, place: SectionContext): void {
  checkElectors(fact, place.reading);
  assertTrue(fact.both.length > 0, "a server that elected the leader had the transactions");
  const { event } = findLastCitedEvent(fact.events, place.reading, "phase", ({ sid }) => sid === fact.sid);
  assertTrue((event.detail.zxid ?? 0n) >= fact.range[1], "the leader begins with it");
  assertTrue(!committedBy(place.reading, fact.range[1], fact.events.at(-1) ?? 0), "nobody had committed it");
}

export function checkLost(fact: LostFact, { reading }: SectionContext): void {
  checkElectors(fact, reading);
  const [first, last] = fact.range;
  // A leader with an empty disk can use an epoch again. Once it proposes this zxid, commits are about the new write.
  const lostAt = fact.events.at(-1) ?? 0;
  const reuse = reading.events.find(({ line, event }) => line > lostAt && proposes(event, last));
  assertTrue(!committedBy(reading, last, reuse?.line ?? reading.lastLine), "nobody ever commits it");
  const ends = endsOf(reading);
  assertTrue(
    ends.has(last) && (ends.has(first - 1n) || (first & 0xffff_ffffn) === 1n),
    "it begins and ends where writes do",
  );
  const { vote } = findLastCitedEvent(fact.events, reading, "decide", ({ sid }) => sid === fact.sid).event;
  assertTrue(!fact.sids.includes(fact.sid), "the leader did not have it");
  // A server with a higher zxid can have voted for this leader only if the leader had a higher epoch.
  assertTrue(fact.both.length === 0 || vote.peerEpoch > 0, "an epoch decided");
  checkPossibleConfirmation(fact, reading);
}

/** The evidence that the claim names must exist. If it names none, the trace must have none. */
function checkPossibleConfirmation({ range: [, last], mayBeConfirmed }: LostFact, reading: ReferenceModel): void {
  const { cluster, events } = reading;
  const mayHave = cluster.servers.filter(({ zxid }) => zxid >= last);
  if (mayBeConfirmed !== undefined) {
    assertTrue(cluster.committed === undefined && mayHave.length > 0, "it may have been committed before the trace");
    assertTrue(findEvidence(mayHave, reading).includes(mayBeConfirmed), `the evidence "${mayBeConfirmed}" exists`);
    return;
  }
  const isProposed = events.some(({ event }) => proposes(event, last));
  if (isProposed || cluster.committed !== undefined) return;
  // A last zxid proves nothing about earlier epochs, or about a log that is listed and so may have gaps.
  const mustHave = mayHave.filter(({ zxid, log, history }) => zxid >> 32n === last >> 32n && !log && !history);
  assertEqual([], findEvidence(mustHave, reading), "evidence that clients may have been told");
}

/** Lists the reasons why a write that `holders` had at first may have been acknowledged. */
function findEvidence(holders: readonly TraceServer[], { cluster, events }: ReferenceModel): string[] {
  const sids = holders.map(({ sid }) => sid);
  const withData = { ...cluster, servers: cluster.servers.filter(({ zxid }) => zxid > 0n) };
  const hasWipe = events.some(({ event }) => event.type === "step" && event.action["wipe"] !== undefined);
  const evidence = {
    observer: holders.some(({ role }) => role === "observer"),
    quorum: isQuorum(cluster, sids),
    members: cluster.leader == null && isQuorum(withData, sids),
    "empty-disk": hasWipe || participants(cluster).some(({ zxid, damaged }) => zxid === 0n || damaged),
  };
  return Object.entries(evidence).flatMap(([name, exists]) => (exists ? [name] : []));
}

/**
 * Returns the zxids at which a range of transactions may end: each server's initial zxid, and the zxids at the end of,
 * and just before, each proposal.
 */
function endsOf({ cluster, events }: ReferenceModel): Set<bigint> {
  const ends = cluster.servers.map(({ zxid }) => zxid);
  for (const { event } of events) if (event.type === "propose") ends.push(event.zxid, event.zxid - BigInt(event.count));
  return new Set(ends);
}

export function checkUndone(fact: UndoneFact, { reading }: SectionContext): void {
  checkElectors(fact, reading);
  const [first, last] = fact.range;
  const had = reading.cluster.servers.flatMap(({ sid, zxid }) => (zxid >= last ? [sid] : []));
  const wasThere = reading.cluster.leader != null && isQuorum(reading.cluster, had);
  assertTrue(wasThere || committedBy(reading, last, fact.events.at(-1) ?? 0), "it had been committed");
  assertTrue(isQuorum(reading.cluster, fact.sids), "a quorum had it");
  const { vote } = findLastCitedEvent(fact.events, reading, "decide", ({ sid }) => sid === fact.sid).event;
  assertTrue(vote.zxid < first, "the leader did not have it");
  const own = reading.events.filter(({ event }) => event.type === "vote" && fact.both.includes(event.sid));
  const epochs = own.flatMap(({ event }) => (event.type === "vote" && event.by === "initial" ? [event.vote] : []));
  const beaten = epochs.filter(({ zxid }) => zxid >= last);
  assertTrue(beaten.length > 0 && beaten.some(({ peerEpoch }) => peerEpoch < vote.peerEpoch), "an epoch decided");
}

export function checkKept(fact: KeptFact, { reading }: SectionContext): void {
  const { zxid, sids, both, events } = fact;
  checkElectors(fact, reading);
  assertTrue(both.length > 0, "two quorums share a server");
  assertTrue(isQuorum(reading.cluster, sids), "a quorum had it");
  const { vote } = findLastCitedEvent(events, reading, "decide", ({ sid }) => sid === fact.sid).event;
  const commits = findCitedEvents(events, reading, "commit");
  for (const { event } of commits) assertEqual({ zxid, sids }, { zxid: event.zxid, sids: event.servers }, "commit");
  const writes = findCitedEvents(events, reading, "epoch", ({ file }) => file === "currentEpoch");
  if (commits.length === 0)
    assertEqual(sids, sorted(writes.map(({ event }) => event.sid)), "servers that have written currentEpoch");
  assertTrue(vote.zxid >= zxid, "the leader has everything that was committed");
}

export function checkCommittedLost(
  { sid, t, range, wiped, events }: CommittedLostFact,
  { reading }: SectionContext,
): void {
  const { event, line } = findLastCitedEvent(events, reading, "phase", (phase) => phase.sid === sid);
  assertEqual([event.phase, event.t], ["broadcast", t], "when it began to serve");
  const { vote } = findLastCitedEvent(
    events,
    reading,
    "decide",
    (decide) => decide.sid === sid && decide.leader === sid,
  ).event;
  assertTrue(vote.zxid < range[1], "the leader does not have it");
  const had = reading.cluster.servers.filter(({ zxid }) => zxid >= range[1]).map((server) => server.sid);
  assertTrue(committedBy(reading, range[1], line) || isQuorum(reading.cluster, had), "it was committed");
  const emptied = reading.events.flatMap(({ line: at, event: step }) =>
    at < line && step.type === "step" ? ((step.action["wipe"] ?? []) as number[]) : [],
  );
  for (const one of wiped) assertTrue(emptied.includes(one), `the disk of ${one} was wiped`);
}

function checkElectors(fact: SurvivedFact | LostFact | UndoneFact | KeptFact, reading: ReferenceModel): void {
  const { sid, t, sids, voters, both, events } = fact;
  const { event } = findLastCitedEvent(
    events,
    reading,
    "decide",
    (decide) => decide.sid === sid && decide.leader === sid,
  );
  assertEqual(voters, event.supporters, "servers that elected the leader");
  assertEqual(
    both,
    sids.filter((one) => voters.includes(one)),
    "servers that had the transactions and elected the leader",
  );
  const { event: serves } = findLastCitedEvent(events, reading, "phase", (phase) => phase.sid === sid);
  assertEqual([serves.phase, serves.t], ["broadcast", t], "when it began to serve");
}

export function checkSnapshotVote(fact: SnapshotVoteFact, { reading }: SectionContext): void {
  const { sid, leader, zxid, events } = fact;
  const { vote, by } = findLastCitedEvent(events, reading, "vote", (cast) => cast.sid === sid).event;
  assertEqual([by, vote.leader, vote.zxid], ["initial", sid, zxid], "its vote for itself");
  assertTrue(zxid > 0n && zxid % 2n ** 32n === 0n, "no transaction has that zxid");
  const { detail } = findLastCitedEvent(events, reading, "phase", (phase) => phase.sid === sid).event;
  assertEqual([detail.mode, detail.leader, detail.zxid], ["SNAP", leader, zxid], "its snapshot");
}

function proposes(event: TraceEvent, zxid: bigint): boolean {
  return event.type === "propose" && event.zxid - BigInt(event.count) < zxid && zxid <= event.zxid;
}

/** Whether a leader has committed the given zxid by the given trace line. */
function committedBy(reading: ReferenceModel, zxid: bigint, line: number): boolean {
  return reading.events.some(
    ({ line: at, event }) =>
      at <= line &&
      event.type === "commit" &&
      within([zxid, zxid], [event.zxid - BigInt(event.count) + 1n, event.zxid]),
  );
}

function within([first, last]: ZxidRange, [start, end]: ZxidRange): boolean {
  return first >= start && last <= end;
}

function sorted(sids: readonly number[]): number[] {
  return [...new Set(sids)].sort((a, b) => a - b);
}
