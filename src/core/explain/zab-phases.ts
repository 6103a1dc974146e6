import { sidsOf, sortUnique } from "../lists.ts";
import type { Section } from "../rounds/round-log.ts";
import { supportOf } from "../trace/cluster/quorum.ts";
import type { EpochEvent, Header, PhaseEvent } from "../trace/format/events.ts";
import { type Removal, toZxidRange } from "../writes/ledger.ts";
import { rangeOf } from "../writes/zxid-set.ts";
import type { EventIndex } from "./event-index.ts";
import type { LoggedFact } from "./write-facts.ts";
import type { AcknowledgedFact, DiscoveredFact, SynchronizedFact } from "./zab-facts.ts";

export function buildPhaseFacts(
  section: Section,
  header: Header,
  eventIndex: EventIndex,
  resent: readonly Removal[],
): (DiscoveredFact | SynchronizedFact | AcknowledgedFact)[] {
  return [
    ...section.epochs.flatMap((event) => buildDiscoveredFact(event, section, eventIndex)),
    ...section.phases.flatMap((event) => buildSynchronizedFact(event, section, eventIndex, resent)),
    ...section.phases.flatMap((event) => buildAcknowledgedFact(event, section, header, eventIndex)),
  ];
}

function buildDiscoveredFact(event: EpochEvent, { epochs, phases }: Section, eventIndex: EventIndex): DiscoveredFact[] {
  const { sid, t, leader, file, epoch, heard } = event;
  if (file !== "acceptedEpoch" || sid !== leader || !heard) return [];
  const highestEpoch = Math.max(...heard.map((one) => one.epoch));
  const accepted = epochs.filter(
    (other) => other.file === "acceptedEpoch" && other.leader === sid && other.sid !== sid && other.epoch === epoch,
  );
  const answered = phases.find(
    ({ sid: other, phase, detail }) => other === sid && phase === "synchronization" && detail.epoch === epoch,
  );
  return [
    {
      kind: "discovered",
      sid,
      t,
      epoch,
      heard,
      highest: heard.filter((one) => one.epoch === highestEpoch).map((one) => one.sid),
      accepted: sidsOf(accepted),
      answered: answered !== undefined,
      events: linesOf([event, ...accepted, ...(answered ? [answered] : [])], eventIndex),
    },
  ];
}

function buildSynchronizedFact(
  event: PhaseEvent,
  { epochs, phases }: Section,
  eventIndex: EventIndex,
  allResent: readonly Removal[],
): SynchronizedFact[] {
  const { sid, t, phase, detail } = event;
  const { leader, mode, why, from, zxid, discarded = [], received = [] } = detail;
  if (phase !== "synchronization" || sid === leader || mode === undefined) return [];
  const line = eventIndex.lineOf(event);
  const epochWrite = epochs.find(
    (other) => isCurrentEpochOf(other, leader) && other.sid === sid && eventIndex.lineOf(other) > line,
  );
  // After a TRUNC, a learner can reload the dropped transactions from its snapshot (`inTree`). Real logs show that only
  // in the learner's later `broadcast` event.
  const broadcastEvent = phases.find(
    (other) =>
      other.sid === sid && other.phase === "broadcast" && eventIndex.lineOf(other) > line && other.detail.inTree,
  );
  const { inTree } = mode === "TRUNC" ? (broadcastEvent?.detail ?? detail) : detail;
  const resent = allResent.filter((one) => one.line === line).flatMap(({ ids }) => ids.ranges.map(toZxidRange));
  return [
    {
      kind: "synchronized",
      sid,
      t,
      leader,
      mode,
      why,
      from,
      zxid,
      discarded,
      received,
      ...(inTree && { inTree }),
      ...(resent.length > 0 && { resent }),
      written: epochWrite !== undefined,
      events: linesOf([event, ...(epochWrite ? [epochWrite] : [])], eventIndex),
    },
  ];
}

function buildAcknowledgedFact(
  event: PhaseEvent,
  section: Section,
  header: Header,
  eventIndex: EventIndex,
): AcknowledgedFact[] {
  const { sid, phase, detail } = event;
  const { leader, epoch } = detail;
  if (phase !== "synchronization" || sid !== leader || epoch === undefined) return [];
  const broadcastEvent = section.phases.find(
    (other) => other.sid === sid && other.phase === "broadcast" && other.detail.epoch === epoch,
  );
  const until = broadcastEvent ? eventIndex.lineOf(broadcastEvent) : Number.POSITIVE_INFINITY;
  const written = section.epochs.filter(
    (other) => isCurrentEpochOf(other, leader) && other.epoch === epoch && eventIndex.lineOf(other) < until,
  );
  if (written.length === 0) return [];
  const sids = sidsOf(written);
  return [
    {
      kind: "acknowledged",
      sid,
      epoch,
      sids,
      support: supportOf(header.cluster, sids),
      established: broadcastEvent !== undefined,
      events: linesOf([...written, ...(broadcastEvent ? [broadcastEvent] : [])], eventIndex),
    },
  ];
}

function isCurrentEpochOf({ leader, file }: EpochEvent, of: number): boolean {
  return leader === of && file === "currentEpoch";
}

export function buildLoggedFacts({ batches, written }: Section, header: Header, eventIndex: EventIndex): LoggedFact[] {
  return batches.flatMap(({ range, proposed, servers, committed }): LoggedFact[] => {
    if (!proposed || committed || !written.includes(proposed)) return [];
    const relatedEvents = written.filter((event) => {
      const [first, last] = rangeOf(event.zxid, event.count);
      return first <= range[1] && range[0] <= last;
    });
    const { sid, t } = proposed;
    const support = supportOf(header.cluster, servers);
    return [{ kind: "logged", sid, t, range, sids: servers, support, events: linesOf(relatedEvents, eventIndex) }];
  });
}

function linesOf(events: readonly object[], eventIndex: EventIndex): number[] {
  return sortUnique(events.map((event) => eventIndex.lineOf(event)));
}
