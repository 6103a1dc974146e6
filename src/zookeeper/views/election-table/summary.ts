/**
 * Decides which facts to state above and below the election table, such as who leads. The results are plain data.
 * `header.ts` and `footer.ts` turn them into sentences.
 */
import { sidsOf, sortUnique } from "../../../trace/cluster/sort-server-ids.ts";
import { groupBy } from "../../../trace/query/group-by.ts";
import type { ZooKeeperView } from "../../../trace/query/zookeeper-trace-type.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";
import { type Timeline, timelineOf } from "../../timeline/timeline.ts";
import type { Chapter } from "./build-rows.ts";
import { findElectedLeader, isJoinOnly } from "./find-elections.ts";
import type { Repetition } from "./repeated-elections.ts";
import { findPassedOverServer, type PassedOver } from "./why-expected-server-lost.ts";

interface Proof {
  /** The trace lines that prove this sentence of the output. Line 1 is the trace's header. */
  readonly events: readonly number[];
}

/** What the election table's headline says: which server leads at the end, or that none does. */
export type OutcomeStatement = Proof &
  (
    | {
        readonly kind: "leader";
        readonly leader: number;
        /**
         * Selects the sentence above the election table that names the leader:
         * - "stays": the server has led since before the table's first row.
         * - "is": the logs do not show the server's election.
         * - "becomes": the server is the only new leader.
         * - "becomes-again": the server stopped leading, and was then elected again.
         * - "becomes-and-stays": the server was elected, and still leads after later scenario steps.
         * - "last": the server is the last of several new leaders.
         * - "without-majority": the server is LEADING, but has too few followers.
         */
        readonly how: "stays" | "is" | "becomes" | "becomes-again" | "becomes-and-stays" | "last" | "without-majority";
      }
    /** Several servers are LEADING at the end. */
    | { readonly kind: "several-leaders"; readonly sids: readonly number[] }
    /**
     * No working leader is known:
     * - "none": no server leads.
     * - "deserted": a server is LEADING without a quorum.
     * - "open": the logs end during an election.
     * - "unknown": the logs do not show who leads.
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
    /** A note that the servers in `sids` voted too late: `leader` was already serving, so they joined it. */
    | {
        readonly kind: "late-votes";
        readonly sids: readonly number[];
        readonly leader: number;
        /**
         * True if `leader` has stopped leading by the end of the trace. The note about late votes then uses the past
         * tense.
         */
        readonly isPast: boolean;
      }
    | ({ readonly kind: "passed-over" } & PassedOver)
    /**
     * A note that the servers in `sids` raised their electionEpoch to `epoch`. `alreadyInElection` is the sid of the
     * server that had this electionEpoch first, if known.
     */
    | {
        readonly kind: "newer-election";
        readonly sids: readonly number[];
        readonly epoch: number;
        readonly alreadyInElection: number | undefined;
      }
    | ({ readonly kind: "repeats" } & Repetition)
    | { readonly kind: "outages"; readonly outages: readonly Outage[] }
    /** A note that the ensemble stopped serving clients, and had not recovered when the trace ended. */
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
    // True if the leader has gone silent in the logs. It may have crashed, so the headline must not call it LEADING.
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

/** Collects the notes below the election table about unusual events, such as two leaders at once or late votes. */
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
 * Returns a note about outages, which are periods in which clients could not write. The list is empty if there were
 * none.
 *
 * @param before the earlier part of the trace, if the output shows only one scenario step. Outages that ended in this
 *   earlier part are left out.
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
 * Returns notes about periods in which several servers were LEADING at once. Periods with the same servers share one
 * note.
 *
 * @param from the index of the first trace event that the output shows; periods that ended earlier are left out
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
 * Returns up to two notes about servers that did not win. One is about servers that voted after a leader was already
 * serving. The other is about a surprising loser, such as a server with newer data than the winner.
 */
function findUnsuccessfulVotes(timeline: Timeline, chapters: readonly Chapter[]): FooterStatement[] {
  const found = findPassedOverServer(timeline);
  const passedOver: FooterStatement[] = found ? [{ kind: "passed-over", ...found }] : [];
  const late = findLateVotes(timeline, chapters);
  if (!late) return passedOver;
  // The table's footer has two possible notes here: "these servers voted too late" and "Why not S5?". Show only one if
  // both explain why the same server lost to the same leader.
  if (!found || !late.sids.includes(found.sid) || found.leader !== late.leader) return [late, ...passedOver];
  return found.why.kind === "late" && found.by === "sid" && late.sids.length > 1 ? [late] : passedOver;
}

/**
 * Finds servers that started voting when a leader was already serving, and therefore joined that leader. If this
 * happened under several leaders, only the servers that joined the last of those leaders are returned.
 */
function findLateVotes(
  timeline: Timeline,
  chapters: readonly Chapter[],
): Extract<FooterStatement, { kind: "late-votes" }> | undefined {
  // The election table's rows in which servers choose a leader. That leader may be new or already serving.
  const frames = chapters.flatMap((chapter) => chapter.frames).filter(({ cause }) => cause.kind === "joined");
  const elections = [...new Set(frames.flatMap(({ election }) => election ?? []))].filter(isJoinOnly);
  const joins = elections.flatMap(({ votes, decisions, decidedIndex }) =>
    decisions.flatMap(({ sid, leader }) => {
      const own = votes.find(({ event }) => event.sid === sid && event.by === "initial" && event.vote.leader === sid);
      const isLate = own && timeline.serverAt(leader, own.index).kind === "leads";
      return isLate ? [{ sid, leader, events: [own.line, timeline.view.lineBefore(decidedIndex)] }] : [];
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
 * Returns a note for each election in which servers adopted a higher electionEpoch. Users often assume that the highest
 * electionEpoch wins, but it does not.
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
    const alreadyInElection =
      opener?.event.sid ?? (others.length === 1 && stillLooking.size === 1 ? others[0] : undefined);
    return [{ kind: "newer-election", sids, epoch, alreadyInElection, events: moved.map(({ line }) => line) }];
  });
}

/** Returns the note "This scenario has no election" for a simulation that has a leader and no steps. */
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
