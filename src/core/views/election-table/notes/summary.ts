import type { Proven } from "../../../explain/facts.ts";
import { findKeptQuorum } from "../../../explain/short/kept-quorum.ts";
import { type KeptQuorumClaim, type Placed, place, stepAt } from "../../../explain/short/statements.ts";
import { groupBy, sidsOf, sortUnique } from "../../../lists.ts";
import { type WrongTurn, wrongTurnBefore } from "../../../timeline/detours.ts";
import type { Repetition } from "../../../timeline/repetition.ts";
import { type EndedOutage, type Outcome, type Timeline, timelineOf } from "../../../timeline/timeline.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";
import type { Stuck } from "../../../trace/trackers/stuck-servers.ts";
import { findElectedLeader, isJoinOnly } from "../rows/elections.ts";
import { isBeforeFirstLeader, isLastStep } from "../rows/outcomes.ts";
import { findPassedOverServer, type PassedOver } from "../rows/passed-over.ts";
import type { StepRows } from "../rows/row.ts";
import { findOlderVotes, type OlderVote } from "./older-votes.ts";

export type OutcomeStatement = Proven &
  (
    | {
        readonly kind: "leader";
        readonly leader: number;
        /**
         * - "stays": has led since before the first row.
         * - "is": the logs do not show the election.
         * - "becomes": the only new leader.
         * - "becomes-again": stopped leading, and was elected again.
         * - "becomes-and-stays": still leads after later steps.
         * - "last": the last of several new leaders, if they are not named in turn.
         * - "last-known": the logs do not show that it still leads at their end.
         * - "without-majority": LEADING with too few followers.
         */
        readonly how:
          | "stays"
          | "is"
          | "becomes"
          | "becomes-again"
          | "becomes-and-stays"
          | "last"
          | "last-known"
          | "without-majority";
      }
    /** Each of `leaders` served, and the last one still does. */
    | { readonly kind: "in-turn"; readonly leaders: readonly number[] }
    | { readonly kind: "several-leaders"; readonly sids: readonly number[] }
    /** "deserted": a server is LEADING without a quorum. "open": the logs do not show how an election ended. */
    | { readonly kind: "none" | "deserted" | "open" | "unknown" }
  );

export type FooterStatement = Proven & {
  /** The step in which it happened. Undefined if it concerns the whole run, or several steps. */
  readonly step?: number | undefined;
} & (
    | { readonly kind: "idle"; readonly leader: number }
    /** Servers were LEADING together for `ms` in total. `isOver` is false if they still are. */
    | {
        readonly kind: "overlap";
        readonly sids: readonly number[];
        readonly ms: number;
        readonly isTimed: boolean;
        readonly isOver: boolean;
      }
    /** `leader` was already serving when `sids` voted, so they joined it. */
    | {
        readonly kind: "late-votes";
        readonly sids: readonly number[];
        readonly leader: number;
        /** True if that term of `leader` is over by the end. */
        readonly isPast: boolean;
        /** The step of the last of these votes. */
        readonly lastStep: number;
      }
    | KeptQuorumClaim
    | ({ readonly kind: "older-vote" } & OlderVote)
    | ({ readonly kind: "passed-over" } & PassedOver)
    | ({ readonly kind: "tried-first" } & WrongTurn)
    | ({ readonly kind: "repeats" } & Repetition & Placed)
    | { readonly kind: "outages"; readonly outages: readonly Outage[] }
    /** `canRead`: some server that is not paused still follows or leads, so it may answer reads. */
    | { readonly kind: "no-service"; readonly canRead: boolean }
    /** At the end of `step`. */
    | ({ readonly kind: "stuck" } & Stuck)
  );

/** With more outages, one note sums them up. */
const maxOutageNotes = 4;
const maxNamedLeaders = 3;

export function findOutcomeStatement(view: ZooKeeperView, steps: readonly StepRows[]): OutcomeStatement {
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
  if (view.trace.header.source === "log" && !isLeadingAtEnd(leader, timeline)) {
    return { ...describeDoubtfulLeader(outcome, timeline), events: statement.events };
  }
  if (outcome.quorum === "missing") return { ...statement, how: "without-majority" };
  if (!term || term.ended) return { ...statement, how: "is" };
  const from = steps[0]?.segment.from ?? 0;
  const { began } = term;
  if (!began || began.index < from) return { ...statement, how: "stays" };
  if (terms.some((other) => other !== term && other.began && other.began.index >= from)) {
    const leaders = findLeadersInTurn(timeline, from);
    if (leaders?.at(-1) !== leader) return { ...statement, how: "last" };
    return { kind: "in-turn", leaders, events: statement.events };
  }
  const isElected = steps.some(({ elections }) => elections.some((one) => findElectedLeader(one) === leader));
  if (began.event.reason === "heard" && !isElected) return { ...statement, how: "is" };
  if (terms[terms.indexOf(term) - 1]?.sid === leader) return { ...statement, how: "becomes-again" };
  const isFollowedBySteps = began.index < (steps.at(-1)?.segment.from ?? 0);
  return { ...statement, how: terms.length === 1 && isFollowedBySteps ? "becomes-and-stays" : "becomes" };
}

function isLeadingAtEnd(sid: number, timeline: Timeline): boolean {
  const { kind } = timeline.serverAt(sid, timeline.end);
  return kind === "leads" || kind === "elected";
}

/** The last row shows the leader as silent or unknown. It may have crashed, so the headline must not say that it leads. */
function describeDoubtfulLeader({ leader, quorum }: Extract<Outcome, { kind: "leader" }>, timeline: Timeline) {
  const hasRival = timeline.terms.some(({ sid }) => isLeadingAtEnd(sid, timeline));
  if (hasRival) return { kind: "unknown" } as const;
  if (quorum === "missing") return { kind: "deserted" } as const;
  return { kind: "leader", leader, how: "last-known" } as const;
}

/** Undefined if they are too many for one line, or if a list would mislead. */
function findLeadersInTurn({ terms, view }: Timeline, from: number): number[] | undefined {
  // Logs may lack a leader.
  if (view.trace.header.source === "log") return undefined;
  const shown = terms.filter(({ ended }) => !ended || ended.index >= from);
  if (shown.some(({ began, serving }) => began && !serving)) return undefined;
  const leaders = shown.map(({ sid }) => sid).filter((sid, at, all) => sid !== all[at - 1]);
  return leaders.length > 1 && leaders.length <= maxNamedLeaders ? leaders : undefined;
}

export function findElectionStatements(view: ZooKeeperView, steps: readonly StepRows[]): FooterStatement[] {
  const timeline = timelineOf(view);
  return [
    ...findIdleCluster(view),
    ...findOverlaps(timeline, steps[0]?.segment.from ?? 0),
    ...findFirstKeptQuorum(timeline, steps),
    ...findOlderVotes(timeline, steps).map((found): FooterStatement => ({ kind: "older-vote", ...found })),
    ...findUnsuccessfulVotes(timeline, steps),
    ...findStuck(timeline, steps),
    ...findWrongTurns(view, steps),
    ...findRepetitions(view, steps),
  ];
}

/** `before` is the earlier part of the trace, whose outages are left out. */
export function findServiceStatements(view: ZooKeeperView, before?: ZooKeeperView): FooterStatement[] {
  const timeline = timelineOf(view);
  const { service, terms, end } = timeline;
  const changes = terms.flatMap(({ serving, ended }) => [serving?.line ?? [], ended?.line ?? []].flat());
  const events = sortUnique([...changes, view.lineBefore(end)]);
  if (service.isLost) {
    const isOut = (sid: number) =>
      view.servers.of(sid, end)?.presence === "paused" ||
      ["LOOKING", "DOWN"].includes(timeline.stateAt(sid, end) ?? "unknown");
    return [{ kind: "no-service", canRead: !sidsOf(view.trace.header.cluster.servers).every(isOut), events }];
  }
  const measured = service.outages.slice(before && timelineOf(before).service.outages.length);
  // The note stands for the whole table, so it must allow for the outages without a length.
  const outages = service.isComplete ? measured : measured.map((outage) => ({ ...outage, isLowerBound: true }));
  if (outages.length > maxOutageNotes) return [{ kind: "outages", outages, events }];
  const stepOf = ({ lastIndex }: EndedOutage) => stepAt(view, lastIndex) || undefined;
  return groupBy(outages, (outage) => String(stepOf(outage))).map((same) => {
    return { kind: "outages", outages: same, step: stepOf(same[0]), events };
  });
}

/** Periods that ended before the event at index `from` are left out. */
export function findOverlaps({ overlaps, view }: Timeline, from: number): FooterStatement[] {
  const shown = overlaps.filter(({ ended }) => !ended || ended.index >= from);
  return groupBy(shown, ({ sids }) => String(sids)).map((same) => ({
    kind: "overlap",
    step: findCommonStep(same.map(({ began }) => stepAt(view, began?.index ?? 0))),
    sids: same[0].sids,
    ms: same.reduce((sum, { ms }) => sum + ms, 0),
    isTimed: same.every(({ isTimed }) => isTimed),
    isOver: same.every(({ ended }) => ended),
    events: sortUnique(same.flatMap(({ events }) => events)),
  }));
}

export function findCommonStep(steps: readonly (number | undefined)[]): number | undefined {
  return new Set(steps).size === 1 ? steps[0] : undefined;
}

/** Only for the first step in which a follower fails and the leader stays. */
function findFirstKeptQuorum(timeline: Timeline, steps: readonly StepRows[]): FooterStatement[] {
  for (const { segment, rows } of steps) {
    const kept = findKeptQuorum(timeline, segment);
    if (kept && rows[0]?.cause.kind !== "left-out") return [kept];
  }
  return [];
}

/** Each reason appears in the first step that ends with it. */
function findStuck(timeline: Timeline, steps: readonly StepRows[]): FooterStatement[] {
  const { view } = timeline;
  const statements: FooterStatement[] = [];
  let before: readonly Stuck[] = [];
  for (const step of steps.filter((one) => needsStuckNotes(one, view))) {
    const { number, to } = step.segment;
    const stuck = timeline.stuckAt(to);
    for (const one of stuck) {
      if (before.some((earlier) => isSameReason(one, earlier)) || isInNoLeaderRow(one, step)) continue;
      statements.push({ kind: "stuck", ...one, step: number, events: [view.lineBefore(to)] });
    }
    before = stuck;
  }
  return statements;
}

function needsStuckNotes({ segment, rows, repetition }: StepRows, view: ZooKeeperView): boolean {
  // The note on repeated elections gives its own reason.
  if (repetition && !repetition.undecided) return false;
  if (rows[0]?.cause.kind === "left-out") return false;
  if (isLastStep(segment, view)) return true;
  // Nobody expects a leader while the first servers are starting, or in a step that is cut short.
  return segment.settled !== undefined && !isBeforeFirstLeader(segment, view);
}

function isSameReason({ sids, obstacle }: Stuck, earlier: Stuck): boolean {
  if (obstacle.kind !== earlier.obstacle.kind) return false;
  // If too few voters run, it does not matter who is LOOKING.
  if (obstacle.kind === "too-few") return true;
  return sids.every((sid) => earlier.sids.includes(sid));
}

/** The row "no leader" does not say which of several groups lack a majority. */
function isInNoLeaderRow({ obstacle }: Stuck, { rows }: StepRows): boolean {
  const cause = rows.at(-1)?.cause;
  if (cause?.kind !== "no-leader" || cause.why === undefined) return false;
  return "support" in obstacle && (obstacle.groups?.length ?? 1) === 1;
}

/** Only one note says that a late vote changes nothing. */
function findUnsuccessfulVotes(timeline: Timeline, steps: readonly StepRows[]): FooterStatement[] {
  const found = findPassedOverServer(timeline);
  const late = findLateVotes(timeline, steps);
  if (!found) return mergeLateVotes(late, timeline);
  const passedOver: FooterStatement = { kind: "passed-over", ...found };
  const others = late.filter(({ sid, leader }) => sid !== found.sid || leader !== found.leader);
  // "Why not S5, whose sid is higher?" would single out one of several servers that were simply late.
  const isOneOfSeveral = others.length > 0 && others.length < late.length;
  if (isOneOfSeveral && found.why.kind === "late" && found.by === "sid") return mergeLateVotes(late, timeline);
  if (found.why.kind === "late" || found.why.kind === "back") return [passedOver];
  return [...mergeLateVotes(others, timeline), passedOver];
}

interface LateVote extends Proven {
  readonly sid: number;
  readonly leader: number;
  readonly step: number;
  /** The leader's term in which the vote came. */
  readonly term: Timeline["terms"][number] | undefined;
}

function mergeLateVotes(votes: readonly LateVote[], timeline: Timeline): FooterStatement[] {
  const last = votes.at(-1);
  if (!last) return [];
  const { leader, term } = last;
  const isPast = term?.ended !== undefined || timeline.serverAt(leader, timeline.end).kind !== "leads";
  // A note without a step comes last, where it would seem to be about a later election.
  const step = isPast ? last.step : findCommonStep(votes.map((vote) => vote.step));
  const events = sortUnique(votes.flatMap((vote) => vote.events));
  return [{ kind: "late-votes", sids: sortUnique(sidsOf(votes)), leader, isPast, step, lastStep: last.step, events }];
}

/** Servers that began voting when a leader was already serving. Only those of the last such term are returned. */
function findLateVotes(timeline: Timeline, steps: readonly StepRows[]): LateVote[] {
  const { view } = timeline;
  const rows = steps.flatMap((stepRows) => stepRows.rows).filter(({ cause }) => cause.kind === "joined");
  const elections = [...new Set(rows.flatMap(({ election }) => election ?? []))].filter(isJoinOnly);
  const joins = elections.flatMap(({ votes, decisions, decidedIndex }) =>
    // A join after a wrong turn has a note of its own.
    decisions
      .filter((decision) => !wrongTurnBefore(decision))
      .flatMap(({ sid, leader }) => {
        const own = votes.find(({ event }) => event.sid === sid && event.by === "initial" && event.vote.leader === sid);
        if (!own || timeline.serverAt(leader, own.index).kind !== "leads") return [];
        const term = timeline.terms.findLast((one) => one.sid === leader && (one.began?.index ?? 0) <= own.index);
        const events = [own.line, view.lineBefore(decidedIndex)];
        return [{ sid, leader, term, step: stepAt(view, own.index), events }];
      }),
  );
  return joins.filter(({ term }) => term === joins.at(-1)?.term);
}

function findWrongTurns(view: ZooKeeperView, steps: readonly StepRows[]): FooterStatement[] {
  return view
    .ofType("decide", { from: steps[0]?.segment.from ?? 0, to: view.trace.events.length })
    .flatMap(({ event, index, line }) => {
      const turn = wrongTurnBefore(event);
      return turn ? [{ kind: "tried-first", ...turn, step: stepAt(view, index), events: [line] }] : [];
    });
}

export function findIdleCluster({ trace: { header, events } }: ZooKeeperView): FooterStatement[] {
  const { leader } = header.cluster;
  return header.source !== "log" && events.length === 0 && leader != null
    ? [{ kind: "idle", leader, events: [1] }]
    : [];
}

function findRepetitions(view: ZooKeeperView, steps: readonly StepRows[]): FooterStatement[] {
  return steps.flatMap(({ repetition, segment: { settled } }): FooterStatement[] =>
    repetition && settled ? [{ kind: "repeats", ...repetition, ...place(view, [settled.index]) }] : [],
  );
}
