import { groupBy, sortUnique } from "../../core/lists.ts";
import { parseStep } from "../../core/trace/parse-step.ts";
import type { Statement } from "../presenter.ts";
import { commonPrefixLength, type End, endOf, entriesAfter, isUpToDate, type Log, lengthOf, termAt } from "./log.ts";
import { isWrite } from "./lost-writes.ts";
import { eventsOfType, type RaftRun, type Step } from "./run.ts";

/** A range of log entries: the first and last index, and the term of the first entry. */
export interface Entries {
  readonly first: number;
  readonly last: number;
  readonly term: number;
}

export type LogFact =
  | {
      readonly kind: "no-op";
      readonly leader: number;
      readonly term: number;
      readonly index: number;
      readonly commits: number | undefined;
      /**
       * The scenario step (counted from 1) in which a new Raft leader commits its first, empty log entry. Set only if
       * the commit happens in a later step than the election.
       */
      readonly later?: number;
      readonly on: readonly number[];
      readonly of: number;
    }
  | {
      readonly kind: "written";
      readonly leader: number;
      readonly term: number;
      readonly entries: Entries;
      readonly on: readonly number[];
      readonly of: number;
      readonly need: number;
      /** Whether the entries were written and committed in the same scenario step. */
      readonly committed: boolean;
      /**
       * The scenario step (counted from 1) that commits these Raft log entries. Set only if the commit happens in a
       * later step than the write.
       */
      readonly later?: number;
    }
  /** Clients wrote while there was no leader to accept the write. */
  | { readonly kind: "not-written" }
  | { readonly kind: "caught-up"; readonly sids: readonly number[]; readonly last: End }
  | {
      readonly kind: "discards";
      readonly sids: readonly number[];
      readonly entries: Entries;
      readonly leader: number;
      /** The servers whose disks were wiped earlier. After a wipe, even committed entries can be lost. */
      readonly wiped?: readonly number[];
    };

export function buildLogFacts(step: Step, run: RaftRun): Statement<LogFact>[] {
  return [
    ...rejectedWriteFacts(step),
    ...appendFacts(step, run),
    ...discardFacts(step, run),
    ...catchUpFacts(step, run),
  ];
}

function rejectedWriteFacts(step: Step): Statement<LogFact>[] {
  const [begin] = step.events;
  if (begin?.event.type !== "step" || parseStep(begin.event.action).write === undefined) return [];
  const isAccepted = step.events.some(({ event }) => isWrite(event));
  return isAccepted ? [] : [{ fact: { kind: "not-written" }, lines: [begin.line] }];
}

function appendFacts(step: Step, run: RaftRun): Statement<LogFact>[] {
  const of = run.voters.length;
  const need = run.majority;
  return eventsOfType(step, "append").flatMap(({ event, line }): Statement<LogFact>[] => {
    const { sid: leader, first, last, term, noop } = event;
    if (event.leader !== leader) return [];
    const copies = eventsOfType(step, "append").filter(
      ({ event: copy }) => copy.leader === leader && copy.term === term && copy.last >= last && copy.first <= last,
    );
    const replicatedSids = new Set([leader, ...copies.map(({ event: copy }) => copy.sid)]);
    const on = run.voters.filter((sid) => replicatedSids.has(sid));
    const commit = eventsOfType(step, "commit").find(
      ({ event: one }) => one.sid === leader && one.term === term && one.index >= last,
    );
    const lines = [
      line,
      ...copies.filter((copy) => copy.line !== line).map((copy) => copy.line),
      ...(commit ? [commit.line] : []),
    ];
    const later = commit ? undefined : findLaterCommitStep(step, { index: last, term }, run);
    const laterField = later !== undefined && { later };
    if (noop) {
      const commits = commit?.event.index;
      return [{ fact: { kind: "no-op", leader, term, index: last, commits, ...laterField, on, of }, lines }];
    }
    return [
      {
        fact: {
          kind: "written",
          leader,
          term,
          entries: { first, last, term },
          on,
          of,
          need,
          committed: commit !== undefined,
          ...laterField,
        },
        lines,
      },
    ];
  });
}

/** Counted from 1. */
function findLaterCommitStep(step: Step, { index, term }: End, { steps }: RaftRun): number | undefined {
  const later = steps.slice(steps.indexOf(step) + 1);
  const found = later.find((one) =>
    eventsOfType(one, "commit").some(
      ({ event }) => event.index >= index && termAt(one.after.get(event.sid)?.log ?? [], index) === term,
    ),
  );
  const begin = found?.events[0]?.event;
  return begin?.type === "step" ? begin.index + 1 : undefined;
}

function discardFacts(step: Step, run: RaftRun): Statement<LogFact>[] {
  const wiped = wipedBefore(step, run);
  const groups = groupBy(
    eventsOfType(step, "discard"),
    ({ event }) => `${event.leader} ${event.first} ${event.last} ${event.entries[0]?.term}`,
  );
  return groups.map((same) => {
    const { first, last, leader, entries } = same[0].event;
    return {
      fact: {
        kind: "discards",
        sids: same.map(({ event }) => event.sid).sort((a, b) => a - b),
        entries: { first, last, term: entries[0]?.term ?? 0 },
        leader,
        ...(wiped.length > 0 && { wiped }),
      },
      lines: same.map(({ line }) => line),
    };
  });
}

function wipedBefore(step: Step, { steps }: RaftRun): number[] {
  const earlier = steps.slice(0, steps.indexOf(step)).flatMap(({ events }) => events);
  const wiped = earlier.flatMap(({ event }) => (event.type === "step" ? (parseStep(event.action).wipe ?? []) : []));
  return sortUnique(wiped);
}

/** The servers that lacked entries before this step, and caught up with the leader during it. */
function catchUpFacts(step: Step, { voters, learners }: RaftRun): Statement<LogFact>[] {
  const [leader] = step.leaders;
  const log = leader && step.after.get(leader.sid)?.log;
  if (!leader || !log) return [];
  const leaderLogBefore = step.before.get(leader.sid)?.log ?? [];
  const behind = [...voters, ...learners].filter((sid) => {
    const member = step.after.get(sid);
    const logBefore = step.before.get(sid)?.log ?? [];
    return (
      sid !== leader.sid &&
      member &&
      isSameLog(member.log, log) &&
      commonPrefixLength(logBefore, log) < Math.min(lengthOf(leaderLogBefore), commonPrefixLength(leaderLogBefore, log))
    );
  });
  if (behind.length === 0) return [];
  const lines = eventsOfType(step, "append")
    .filter(({ event }) => behind.includes(event.sid))
    .map(({ line }) => line);
  return [{ fact: { kind: "caught-up", sids: behind, last: endOf(log) }, lines }];
}

function isSameLog(one: Log, other: Log): boolean {
  return (
    commonPrefixLength(one, other) === lengthOf(one) &&
    entriesAfter(other, lengthOf(one)).length === 0 &&
    isUpToDate(endOf(one), endOf(other))
  );
}
