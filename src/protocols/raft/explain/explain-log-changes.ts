import { sortUnique } from "../../../trace/lists.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";
import type { Statement } from "../../presenter.ts";
import {
  commonPrefixLength,
  type End,
  endOf,
  entriesAfter,
  isUpToDate,
  type Log,
  lengthOf,
  termAt,
} from "../algorithm/log.ts";
import type { RaftFact } from "./explanation-types.ts";
import { eventsOfType, type RaftRun, type Step } from "./reconstruct-run-from-trace.ts";

type RaftStatement = Statement<RaftFact>;

export function buildLogFacts(step: Step, run: RaftRun): RaftStatement[] {
  return [
    ...rejectedWriteFacts(step),
    ...appendFacts(step, run),
    ...discardFacts(step, run),
    ...catchUpFacts(step, run),
  ];
}

function rejectedWriteFacts(step: Step): RaftStatement[] {
  const [begin] = step.events;
  if (begin?.event.type !== "step" || begin.event.action.write === undefined) return [];
  const isAccepted = eventsOfType(step, "append").some(({ event }) => event.sid === event.leader && !event.noop);
  return isAccepted ? [] : [{ fact: { kind: "not-written" }, lines: [begin.line] }];
}

function appendFacts(step: Step, run: RaftRun): RaftStatement[] {
  const of = run.voters.length;
  const need = run.majority;
  return eventsOfType(step, "append").flatMap(({ event, line }): RaftStatement[] => {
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

function discardFacts(step: Step, run: RaftRun): RaftStatement[] {
  const wiped = wipedBefore(step, run);
  const groups = new Map<string, { sids: number[]; lines: number[]; event: (typeof all)[number]["event"] }>();
  const all = eventsOfType(step, "discard");
  for (const { event, line } of all) {
    const key = `${event.leader} ${event.first} ${event.last} ${event.entries[0]?.term}`;
    const group = groups.get(key) ?? { sids: [], lines: [], event };
    group.sids.push(event.sid);
    group.lines.push(line);
    groups.set(key, group);
  }
  return [...groups.values()].map(({ sids, lines, event }): RaftStatement => {
    const { first, last, leader, entries } = event;
    return {
      fact: {
        kind: "discards",
        sids: sids.sort((a, b) => a - b),
        entries: { first, last, term: entries[0]?.term ?? 0 },
        leader,
        ...(wiped.length > 0 && { wiped }),
      },
      lines,
    };
  });
}

function wipedBefore(step: Step, { steps }: RaftRun): number[] {
  const earlier = steps.slice(0, steps.indexOf(step)).flatMap(({ events }) => events);
  const wiped = earlier.flatMap(({ event }) => (event.type === "step" ? parseSidList(event.action["wipe"]) : []));
  return sortUnique(wiped);
}

/** The servers that lacked entries before this step, and caught up with the leader during it. */
function catchUpFacts(step: Step, { voters, learners }: RaftRun): RaftStatement[] {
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
