/** Checks the explanation's entries about the outcome of an election or scenario step against the trace. */
import type {
  CommittedFact,
  EstablishedFact,
  ShortFact,
  TooFewFact,
  WaitedFact,
} from "../../../../src/core/explain/explanation.ts";
import { assertEqual, assertTrue, findLastCitedEvent } from "./assertions.ts";
import { checkSupport, type SectionContext } from "./common-checks.ts";
import { groupsOf, isQuorum, participants, sameVote, supportOf } from "./quorums.ts";

export function checkWaited(fact: WaitedFact, { reading, begin, end }: SectionContext): void {
  const waits = reading.events.filter(
    ({ line, event }) => line >= begin && line <= end && event.type === "timeout" && event.sid === fact.sid,
  );
  assertEqual(
    fact.events,
    waits.map(({ line }) => line),
    "all the waits of this part",
  );
  const times = waits.map(({ event }) => (event as { wait: number }).wait);
  assertEqual(fact.waits, times, "waits");
}

export function checkEstablished(fact: EstablishedFact, { reading, begin, end }: SectionContext): void {
  const serving = reading.events.filter(
    ({ line, event }) =>
      (line <= end || fact.events.includes(line)) &&
      event.type === "phase" &&
      event.phase === "broadcast" &&
      event.detail.leader === fact.sid &&
      event.detail.epoch === fact.epoch,
  );
  // Find the servers that begin to serve in this section. The leader may begin after the section's end, while others
  // are LOOKING again. Servers that begin later than the named ones have joined it.
  const here = serving.filter(({ line }) => line >= begin && (line <= end || fact.events.includes(line)));
  assertTrue(here.length > 0, "a server begins to serve");
  assertTrue(here[0]?.event.t === fact.t, "time");
  const sidsOf = (list: typeof here) => list.flatMap(({ event }) => ("sid" in event ? [event.sid] : []));
  const known = [...sidsOf(serving), fact.sid];
  for (const sid of sidsOf(here)) assertTrue(fact.sids.includes(sid), `${sid} serves in that epoch`);
  for (const sid of fact.sids) assertTrue(known.includes(sid), `${sid} is said to serve in that epoch`);
  assertTrue(fact.sids.includes(fact.sid), "the leader serves too");
  for (const { line } of here) assertTrue(fact.events.includes(line), `line ${line} proves it`);
}

export function checkCommitted(fact: CommittedFact, { reading }: SectionContext): void {
  const { event } = findLastCitedEvent(fact.events, reading, "commit", ({ sid }) => sid === fact.sid);
  const { t, count, zxid, servers } = event;
  const claimed = { t: fact.t, count: fact.count, zxid: fact.zxid, sids: fact.sids };
  assertEqual(claimed, { t, count, zxid, sids: servers }, "commit");
}

export function checkShort(fact: ShortFact, { reading, end, endsAt }: SectionContext): void {
  const looking = [...reading.after(end).values()].filter(({ state }) => state === "LOOKING");
  const voters = participants(reading.cluster).map(({ sid }) => sid);
  const proposers = looking.filter(({ vote }) => sameVote(vote, fact.vote));
  for (const sid of fact.sids)
    assertTrue(
      proposers.some((known) => known.sid === sid),
      `${sid} proposes it`,
    );
  for (const { sid } of proposers)
    assertTrue(fact.sids.includes(sid) || !voters.includes(sid), `${sid} proposes it too`);
  const tallies = proposers.filter(({ sid }) => voters.includes(sid)).map(({ tally }) => tally?.supporters ?? []);
  const most = Math.max(0, ...tallies.map(({ length }) => length));
  assertTrue(
    tallies.some((tally) => tally.join() === fact.supporters.join()),
    `a server counted ${fact.supporters}`,
  );
  assertEqual(fact.supporters.length, most, "the highest supporter count of any server");
  checkSupport(fact, reading);
  assertEqual(fact.groups, groupsOf(reading.cluster, fact.supporters), "groups");
  assertEqual(fact.pending, isQuorum(reading.cluster, fact.supporters), "pending");
  const since = Math.min(...proposers.filter(({ sid }) => fact.sids.includes(sid)).map(({ began }) => began?.t ?? 0));
  assertEqual(fact.ms, endsAt - since, "how long the servers have been LOOKING");
}

export function checkTooFew(fact: TooFewFact, { reading, end }: SectionContext): void {
  const up = participants(reading.cluster)
    .filter(({ sid }) => reading.server(sid, end).state !== "DOWN")
    .map(({ sid }) => sid);
  assertEqual(fact.up, up, "participants that are up");
  assertEqual(fact.support, supportOf(reading.cluster, up), "support");
  assertEqual(fact.groups, groupsOf(reading.cluster, up), "groups");
  assertTrue(!isQuorum(reading.cluster, up), "the participants that are up are not a quorum");
}
