/**
 * Computes the facts for the text above and below the election table, each with the trace lines that prove it.
 * `header.ts` and `footer.ts` turn them into sentences. Facts about writes are in `describe-write-outcomes.ts`.
 */
import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { ZooKeeperView } from "../../../trace/view/typed-zookeeper-trace.ts";
import { type Timeline, timelineOf } from "../../timeline/timeline.ts";
import type { Chapter } from "./build-rows.ts";
import { findPassedOverServer, type PassedOver } from "./expected-winner.ts";
import { findElectedLeader, isJoinOnly } from "./find-elections.ts";
import type { Repetition } from "./repeated-elections.ts";

interface Proof {
  /** The trace lines that prove this sentence of the output. Line 1 is the header. */
  readonly events: readonly number[];
}

/** The result that the headline of the election table reports: which server leads at the end, or that none does. */
export type OutcomeStatement = Proof &
  (
    | {
        readonly kind: "leader";
        readonly leader: number;
        /**
         * Selects the headline's wording for the leader:
         * - "stays": it was already the leader.
         * - "is": the logs do not show its election.
         * - "becomes": it is the only new leader.
         * - "becomes-again": it was also the previous leader.
         * - "becomes-and-stays": it still leads after later scenario steps.
         * - "last": it is the last of several new leaders.
         * - "without-majority": it has too few followers.
         */
        readonly how: "stays" | "is" | "becomes" | "becomes-again" | "becomes-and-stays" | "last" | "without-majority";
      }
    /** Several servers are LEADING at the end. */
    | { readonly kind: "several-leaders"; readonly sids: readonly number[] }
    /**
     * There is no working leader, or none is known. "none": no server leads. "deserted": a server is LEADING without a
     * quorum. "open": the logs end during an election. "unknown": the logs do not show who leads.
     */
    | { readonly kind: "none" | "deserted" | "open" | "unknown" }
  );

export type FooterStatement = Proof &
  (
    | { readonly kind: "idle"; readonly leader: number }
    /**
     * These servers were LEADING at the same time, for `ms` milliseconds in total. `isOver` is false if they still are.
     */
    | { readonly kind: "overlap"; readonly sids: readonly number[]; readonly ms: number; readonly isOver: boolean }
    /** These servers voted for themselves while `leader` was serving, and then joined it. */
    | {
        readonly kind: "late-votes";
        readonly sids: readonly number[];
        readonly leader: number;
        /** True if the leader that the late servers joined is no longer leading at the end of the trace. */
        readonly isPast: boolean;
      }
    | ({ readonly kind: "passed-over" } & PassedOver)
    /**
     * The servers in `sids` switched to a newer election, whose electionEpoch is `epoch`. `there` is the sid of a
     * server that was already in that election.
     */
    | {
        readonly kind: "newer-election";
        readonly sids: readonly number[];
        readonly epoch: number;
        readonly there: number | undefined;
      }
    | ({ readonly kind: "repeats" } & Repetition)
    | { readonly kind: "outages"; readonly outages: readonly Outage[] }
    /** No server can commit writes at the end, although one could before. */
    | { readonly kind: "no-service" }
  );

export function findOutcomeStatement(view: ZooKeeperView, chapters: readonly Chapter[]): OutcomeStatement {
  const timeline = timelineOf(view);
  const { outcome, terms, overlaps, end } = timeline;
  const lastLine = view.lineBefore(end);
  const together = overlaps.find(({ ended }) => !ended);
  if (together) return { kind: "several-leaders", sids: together.sids, events: together.events };
  if (outcome.kind !== "leader") {
    const isDeserted = outcome.kind === "none" && view.leadersAt(end).length > 0;
    return { kind: isDeserted ? "deserted" : outcome.kind, events: [lastLine] };
  }
  const { leader } = outcome;
  const term = terms.findLast(({ sid }) => sid === leader);
  const statement = { kind: "leader", leader, events: sortUnique([term?.began?.line ?? 1, lastLine]) } as const;
  if (outcome.quorum === "missing") {
    // Check whether the leader has gone silent. It may then have crashed, so do not claim that it is still LEADING.
    const isSilent = timeline.serverAt(leader, end).kind === "silent";
    return isSilent ? { kind: "deserted", events: statement.events } : { ...statement, how: "without-majority" };
  }
  if (!term || term.ended) return { ...statement, how: "is" };
  const from = chapters[0]?.segment.from ?? 0;
  const { began } = term;
  if (!began || began.index < from) return { ...statement, how: "stays" };
  if (terms.some((other) => other !== term && other.began && other.began.index >= from))
    return { ...statement, how: "last" };
  const isElected = chapters.some(({ elections }) => elections.some((one) => findElectedLeader(one) === leader));
  if (began.event.reason === "heard" && !isElected) return { ...statement, how: "is" };
  if (terms[terms.indexOf(term) - 1]?.sid === leader) return { ...statement, how: "becomes-again" };
  const isFollowedBySteps = began.index < (chapters.at(-1)?.segment.from ?? 0);
  return { ...statement, how: terms.length === 1 && isFollowedBySteps ? "becomes-and-stays" : "becomes" };
}

/** Collects the notes about elections that are shown below the table, such as simultaneous leaders or late votes. */
export function findElectionStatements(view: ZooKeeperView, chapters: readonly Chapter[]): FooterStatement[] {
  const timeline = timelineOf(view);
  return [
    ...findIdleCluster(view),
    ...findOverlaps(timeline, chapters[0]?.segment.from ?? 0),
    ...findUnsuccessfulVotes(timeline, chapters),
    ...findNewerElections(chapters),
    ...findRepetitions(chapters),
  ];
}

/**
 * Returns a note about the periods in which clients could not write, or no note if there were none.
 *
 * @param before the trace up to the shown scenario step, if only one step is shown
 */
export function findServiceStatements(view: ZooKeeperView, before?: ZooKeeperView): FooterStatement[] {
  const { service, terms, end } = timelineOf(view);
  const changes = terms.flatMap(({ serving, ended }) => [serving?.line ?? [], ended?.line ?? []].flat());
  const events = sortUnique([...changes, view.lineBefore(end)]);
  if (service.isLost) return [{ kind: "no-service", events }];
  const outages = service.outages.slice(before && timelineOf(before).service.outages.length);
  return outages.length === 0 ? [] : [{ kind: "outages", outages, events }];
}

/**
 * Returns one note for each set of servers that were LEADING at the same time, from the trace event at index `from` on.
 */
export function findOverlaps({ overlaps }: Timeline, from: number): FooterStatement[] {
  const shown = overlaps.filter(({ ended }) => !ended || ended.index >= from);
  return groupBy(shown, ({ sids }) => String(sids)).map((same) => ({
    kind: "overlap",
    sids: same[0].sids,
    ms: same.reduce((sum, { ms }) => sum + ms, 0),
    isOver: same.every(({ ended }) => ended),
    events: sortUnique(same.flatMap(({ events }) => events)),
  }));
}

/**
 * Returns the notes about votes that had no effect: votes of servers that started late, and a better vote that lost.
 */
function findUnsuccessfulVotes(timeline: Timeline, chapters: readonly Chapter[]): FooterStatement[] {
  const found = findPassedOverServer(timeline);
  const passedOver: FooterStatement[] = found ? [{ kind: "passed-over", ...found }] : [];
  const late = findLateVotes(timeline, chapters);
  if (!late) return passedOver;
  // Show both notes only if they are about different servers or leaders. Otherwise they would repeat each other.
  if (!found || !late.sids.includes(found.sid) || found.leader !== late.leader) return [late, ...passedOver];
  return found.why.kind === "late" && found.by === "sid" && late.sids.length > 1 ? [late] : passedOver;
}

/**
 * Finds the servers that started an election while a leader was already serving, and then joined that leader. Only the
 * most recently joined leader is reported.
 */
function findLateVotes(
  timeline: Timeline,
  chapters: readonly Chapter[],
): Extract<FooterStatement, { kind: "late-votes" }> | undefined {
  // Consider only joins that have their own table row, because a collapsed row does not show the late server's vote.
  const frames = chapters.flatMap((chapter) => chapter.frames).filter(({ cause }) => cause.kind === "joined");
  const elections = [...new Set(frames.flatMap(({ election }) => election ?? []))].filter(isJoinOnly);
  const joins = elections.flatMap(({ votes, decisions, decided }) =>
    decisions.flatMap(({ sid, leader }) => {
      const own = votes.find(({ event }) => event.sid === sid && event.by === "initial" && event.vote.leader === sid);
      const isLate = own && timeline.serverAt(leader, own.index).kind === "leads";
      return isLate ? [{ sid, leader, events: [own.line, timeline.view.lineBefore(decided)] }] : [];
    }),
  );
  const leader = joins.at(-1)?.leader;
  if (leader === undefined) return undefined;
  const last = joins.filter((join) => join.leader === leader);
  const isPast = timeline.serverAt(leader, timeline.end).kind !== "leads";
  return {
    kind: "late-votes",
    sids: sidsOf(last),
    leader,
    isPast,
    events: sortUnique(last.flatMap(({ events }) => events)),
  };
}

/**
 * Returns a note for each election in which servers switched to another server's higher electionEpoch. Readers may
 * wrongly think that the higher electionEpoch wins.
 */
function findNewerElections(chapters: readonly Chapter[]): FooterStatement[] {
  const elections = chapters.flatMap((chapter) => chapter.elections).filter((election) => !isJoinOnly(election));
  return elections.flatMap(({ votes, looking, stillLooking }): FooterStatement[] => {
    const all = votes.filter(({ event }) => event.by === "electionEpoch");
    const [first] = all;
    if (!first) return [];
    const epoch = first.event.electionEpoch;
    const moved = all.filter(({ event }) => event.electionEpoch === epoch);
    const sids = sidsOf(moved.map(({ event }) => event));
    const opener = [...looking.values()].find(
      ({ event, index }) => event.electionEpoch === epoch && index < first.index,
    );
    const others = [...stillLooking].filter((sid) => !all.some(({ event }) => event.sid === sid));
    const there = opener?.event.sid ?? (others.length === 1 && stillLooking.size === 1 ? others[0] : undefined);
    return [{ kind: "newer-election", sids, epoch, there, events: moved.map(({ line }) => line) }];
  });
}

/** Detects a simulation that has a leader and no steps. */
export function findIdleCluster({ trace: { header, events } }: ZooKeeperView): FooterStatement[] {
  const { leader } = header.cluster;
  return header.source !== "log" && events.length === 0 && leader != null
    ? [{ kind: "idle", leader, events: [1] }]
    : [];
}

/** Returns a note for each scenario step that never ends because the same events keep repeating. */
function findRepetitions(chapters: readonly Chapter[]): FooterStatement[] {
  return chapters.flatMap(({ repetition, segment: { settled } }): FooterStatement[] =>
    repetition && settled ? [{ kind: "repeats", ...repetition, events: [settled.line] }] : [],
  );
}
