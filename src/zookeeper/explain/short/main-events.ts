import { isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import { supportOf } from "../../../trace/cluster/quorum.ts";
import { condenseThreshold } from "../../../trace/cluster/servers.ts";
import type { DecideEvent, StateEvent, TallyEvent, TraceEvent, VoteEvent } from "../../../trace/format/events.ts";
import type { Occurrence } from "../../../trace/leaderships.ts";
import { sidsOf, sortUnique } from "../../../trace/lists.ts";
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/trace-view.ts";
import { wrongTurnBefore } from "../../timeline/detours.ts";
import { votersOf } from "../../timeline/history.ts";
import { hasEndedBy, type LeaderOverlap, type LeaderTerm, type Timeline } from "../../timeline/timeline.ts";
import { describeElection, findElectingDecision, findWait } from "./how-elected.ts";
import { type DraftItem, mergeInto, mergeWindowMs, StatementList, VoteChanges } from "./statement-list.ts";
import type { StepClaim, StepStatement, TwoLeadersClaim } from "./statements.ts";
import { findWriteStatements } from "./writes.ts";

export function describeWhatHappened(timeline: Timeline): StepStatement[] {
  const all = [...narrateSteps(timeline), ...findWriteStatements(timeline)];
  return addQuorumSize(dropRepetitions(all.sort((a, b) => a.step - b.step || a.t - b.t)), timeline);
}

/** A longer list has its earlier steps shortened. */
const maxDetailed = 24;

/** Drops details from the steps before the last one that elects a leader. Real logs have no steps, so they keep all. */
export function shortenEarlierSteps(statements: readonly StepStatement[]): readonly StepStatement[] {
  const last = statements.findLast(({ kind }) => kind === "elected")?.step ?? 0;
  if (statements.length <= maxDetailed) return statements;
  return statements.filter((one) => {
    if (one.step >= last) return true;
    if (one.kind === "looking") return one.from === "LEADING";
    return !detailKinds.has(one.kind);
  });
}

const detailKinds: ReadonlySet<StepStatement["kind"]> = new Set([
  "quorum-size",
  "vote-changed",
  "votes-changed",
  "wait-broken",
  "waited",
  "follows",
  "serves",
  "outage",
  "caught-up",
  "all-caught-up",
] as const);

/** In a step that loops forever, a server may keep joining and leaving a leader. */
function dropRepetitions(statements: readonly StepStatement[]): StepStatement[] {
  const isLoop = (one: StepStatement) =>
    one.kind === "repeats" || (one.kind === "looking" && one.reason === "leader-behind");
  const looping = new Set(statements.flatMap((one) => (one.step > 0 && isLoop(one) ? [one.step] : [])));
  const known = new Set<string>();
  return statements.filter((one) => {
    if (!looping.has(one.step) || one.kind === "two-leaders" || one.kind === "serves" || one.kind === "outage")
      return true;
    const key = JSON.stringify(
      {
        ...one,
        step: one.kind === "step" || one.kind === "repeats" ? one.step : 0,
        t: 0,
        until: 0,
        events: [],
        ms: 0,
      },
      (_, value) => (typeof value === "bigint" ? String(value) : value),
    );
    return !known.has(key) && known.add(key);
  });
}

function addQuorumSize(statements: StepStatement[], { view }: Timeline): StepStatement[] {
  const first = statements.findIndex((one) => one.kind === "looking" && one.votes.length > 0);
  const statement = statements[first];
  if (!statement) return statements;
  const { t, at, until, step } = statement;
  const changed = view.ofType("members").findLast(({ line }) => line < (statement.events[0] ?? 0));
  const support = supportOf(view.clusterAt(changed ? changed.index + 1 : 0), []);
  const events = changed ? [changed.line] : [];
  const size: StepStatement = { kind: "quorum-size", support, t, at, until, step, events };
  return [...statements.slice(0, first + 1), size, ...statements.slice(first + 1)];
}

function narrateSteps(timeline: Timeline): StepStatement[] {
  const narrator = new StepNarrator(timeline);
  return timeline.view.segments.flatMap((segment) => narrator.narrate(segment));
}

export function describeOverlap({ sids, ms, ended }: LeaderOverlap): TwoLeadersClaim {
  return { kind: "two-leaders", sids, ms, isOver: ended !== undefined };
}

class StepNarrator {
  readonly #timeline: Timeline;
  readonly #view: ZooKeeperView;
  readonly #changes: VoteChanges;
  /** By the index of the event at which the leader became LEADING or began to serve. */
  readonly #terms = new Map<number, LeaderTerm>();
  readonly #overlaps: ReadonlyMap<number, LeaderOverlap>;
  readonly #tallies = new Map<number, Occurrence<TallyEvent>>();
  readonly #quorums = new Map<number, Occurrence<TallyEvent>>();
  /** The "S1 is LOOKING" items that still wait for the server's first vote, by sid. */
  readonly #looking = new Map<number, DraftItem<"looking">>();
  readonly #sidsWithStateEvents: ReadonlySet<number>;
  #list = new StatementList(0);
  #outagesListed = 0;
  /** The index of the first event of the last listed outage. */
  #outageStart = 0;
  #hasListedBrokenWait = false;
  #hasServed: boolean;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#view = timeline.view;
    this.#sidsWithStateEvents = new Set(timeline.view.ofType("state").map(({ event }) => event.sid));
    this.#changes = new VoteChanges(timeline.view);
    for (const term of timeline.terms)
      for (const one of [term.began, term.serving]) if (one) this.#terms.set(one.index, term);
    this.#overlaps = new Map(timeline.overlaps.map((overlap) => [overlap.began?.index ?? 0, overlap]));
    // The startup time is reported only for an ensemble that has never served. One from real logs, or one that starts
    // with a leader, is assumed to have served.
    this.#hasServed = this.#view.trace.header.source === "log" || timeline.terms.some(({ began }) => !began);
  }

  narrate(segment: ZooKeeperSegment): StepStatement[] {
    this.#list = new StatementList(segment.number);
    this.#looking.clear();
    segment.events.forEach((event, at) => {
      const index = segment.from + at;
      this.#endOutages(index, segment, (ended) => ended < event.t);
      this.#add(event, index, segment);
      const overlap = this.#overlaps.get(index);
      if (overlap) this.#addItem(describeOverlap(overlap), this.#view.occurrence(index), overlap.events);
    });
    this.#finish(segment);
    return this.#list.statements.map(sortServers);
  }

  #add(event: TraceEvent, index: number, segment: ZooKeeperSegment): void {
    // Handle votes first, without allocating any objects here: a large election can have half a million votes.
    if (event.type === "vote") {
      this.#vote(event, index, segment.from);
      return;
    }
    const place = { index, line: this.#view.lineOf(index) };
    const occurrence = { event, ...place };
    if (event.type === "state") this.#changeState({ event, ...place }, segment);
    else if (event.type === "decide") this.#decide({ event, ...place }, segment);
    else if (event.type === "tally") this.#count({ event, ...place });
    else if (event.type === "phase" && this.#terms.has(index)) this.#serve(event.sid, occurrence, segment);
    else if (event.type === "members") {
      this.#addItem({ kind: "members", sids: sortUnique([...event.voters, ...(event.observers ?? [])]) }, occurrence);
    } else if (event.type === "step") {
      this.#addItem(
        { kind: "step", action: event.action, leader: this.#view.leadersAt(index).at(-1)?.sid },
        occurrence,
      );
    }
  }

  /** Buffered vote changes go first. */
  #addItem<Claim extends StepClaim>(claim: Claim, first: Occurrence, lines?: readonly number[]) {
    this.#changes.flush(this.#list);
    return this.#list.add(claim, first, lines);
  }

  /** "S1 is down" and "S2 is down" become one item. */
  #addOrMergeItem<Claim extends Extract<StepClaim, { sids: unknown }>>(
    claim: Claim,
    occurrence: Occurrence<StateEvent | DecideEvent>,
  ): DraftItem<Claim["kind"]> {
    this.#changes.flush(this.#list);
    const fields = Object.entries(claim).filter(([, value]) => !Array.isArray(value));
    const open = this.#list.findMergeTarget<Claim["kind"]>(claim.kind, occurrence.event, (other) =>
      fields.every(([name, value]) => (other as Record<string, unknown>)[name] === value),
    );
    if (!open) return this.#list.add(claim, occurrence);
    const item = open as DraftItem<"seen">;
    item.sids.push(occurrence.event.sid);
    mergeInto(item, occurrence);
    return open;
  }

  #changeState(occurrence: Occurrence<StateEvent>, segment: ZooKeeperSegment): void {
    const { sid, from, to, reason, inferred, t } = occurrence.event;
    const sids = [sid];
    if (to === "LOOKING") {
      const before = this.#timeline.leaderOf(sid, occurrence.index);
      const leader = from === "FOLLOWING" || from === "OBSERVING" ? before : undefined;
      const others = reason === "quorum-lost" ? sidsOf(this.#view.trace.header.cluster.servers) : [];
      const silent = others.filter((other) => this.#timeline.serverAt(other, occurrence.index + 1).kind === "silent");
      this.#looking.set(
        sid,
        this.#addOrMergeItem({ kind: "looking", sids, from, reason, leader, votes: [], silent }, occurrence),
      );
    } else if (to === "DOWN") {
      const isStep = t === segment.start && parseStep(segment.step?.action).fail?.includes(sid);
      if (!isStep) this.#addOrMergeItem({ kind: "down", sids, reason, wasLeading: from === "LEADING" }, occurrence);
    } else if (to === "LEADING") this.#lead(occurrence);
    else if (
      !inferred &&
      this.#view.trace.events[occurrence.index - 1]?.type !== "decide" &&
      reason !== "reconfigured"
    ) {
      this.#addOrMergeItem({ kind: "seen", sids, state: to }, occurrence);
    }
    if (to !== "LOOKING") this.#looking.delete(sid);
    this.#changes.reset(sid);
    this.#tallies.delete(sid);
    this.#quorums.delete(sid);
  }

  #vote(event: VoteEvent, index: number, stepStart: number): void {
    const { sid, vote, was, t } = event;
    if (vote.leader === null || !votersOf(this.#view.clusterAt(index)).has(sid)) return;
    const looking = this.#looking.get(sid);
    this.#looking.delete(sid);
    if (looking && was === null && vote.leader === sid) {
      looking.votes.push(vote);
      mergeInto(looking, this.#view.occurrence(index));
      this.#changes.reset(sid, vote);
      return;
    }
    const quorum = this.#quorums.get(sid);
    const isBroken =
      quorum && t > quorum.event.t && event.by !== "electionEpoch" && isBetterVote(vote, quorum.event.vote);
    if (isBroken && !this.#hasListedBrokenWait && quorum.event.vote.leader !== null) {
      this.#hasListedBrokenWait = true;
      const cast = this.#view.occurrence(index);
      const isOfEarlierStep = quorum.index < stepStart;
      const candidate = quorum.event.vote.leader;
      const claim = { kind: "wait-broken", sid, candidate, ms: t - quorum.event.t, isOfEarlierStep } as const;
      this.#addItem(claim, isOfEarlierStep ? cast : quorum, [quorum.line, cast.line]);
    }
    this.#quorums.delete(sid);
    this.#tallies.delete(sid);
    this.#changes.add(event, index);
  }

  #count(occurrence: Occurrence<TallyEvent>): void {
    const { sid, quorum } = occurrence.event;
    this.#tallies.set(sid, occurrence);
    if (!quorum) this.#quorums.delete(sid);
    else if (!this.#quorums.has(sid)) this.#quorums.set(sid, occurrence);
  }

  #lead(occurrence: Occurrence<StateEvent>): void {
    const { sid, reason } = occurrence.event;
    const term = this.#terms.get(occurrence.index);
    const decision = term && findElectingDecision(term, this.#timeline);
    if (!decision) {
      // A log with missing lines can look like a handover, so also require a membership change.
      const isHandover = reason === "reconfigured" && this.#view.ofType("members").length > 0;
      this.#addItem(
        isHandover ? { kind: "takes-over", leader: sid } : { kind: "seen", sids: [sid], state: "LEADING" },
        occurrence,
      );
      return;
    }
    const wait = findWait(decision, this.#timeline);
    if (wait) this.#addItem(wait, occurrence, wait.events);
    this.#addItem(describeElection(decision, occurrence.index + 1, this.#timeline), occurrence, [
      decision.line,
      occurrence.line,
    ]);
  }

  #decide(occurrence: Occurrence<DecideEvent>, segment: ZooKeeperSegment): void {
    const { sid, leader, via } = occurrence.event;
    if (sid === leader) return;
    // The state change is the event right after the decision.
    const observes = this.#timeline.stateAt(sid, occurrence.index + 2) === "OBSERVING";
    if (via === "joined") {
      const turn = wrongTurnBefore(occurrence.event);
      if (turn) this.#addItem({ kind: "tried-first", ...turn }, occurrence);
      this.#addOrMergeItem({ kind: "joins", sids: [sid], leader, observes }, occurrence);
      return;
    }
    if (!observes && (this.#isLeaderAboutToLead(occurrence, segment) || this.#addFollower(occurrence))) return;
    const isCounted = occurrence.event.supporters.length > 0;
    const isShown = this.#sidsWithStateEvents.has(leader);
    const leaderState = isShown ? this.#timeline.stateAt(leader, occurrence.index) : undefined;
    this.#addOrMergeItem({ kind: "follows", sids: [sid], leader, leaderState, observes, isCounted }, occurrence);
  }

  /** If so, the explanation names the leader and the follower in one sentence. */
  #isLeaderAboutToLead(
    { event: { sid, leader, t }, index }: Occurrence<DecideEvent>,
    { to }: ZooKeeperSegment,
  ): boolean {
    const term = this.#timeline.terms.find((one) => one.sid === leader && one.began && one.began.index > index);
    if (!term?.began || term.began.index >= to || term.began.event.t - t > mergeWindowMs) return false;
    const isFollowing = this.#timeline.leaderOf(sid, term.began.index) === leader;
    if (!isFollowing || !findElectingDecision(term, this.#timeline)) return false;
    // For a large ensemble, avoid two vote changes in a row, to keep the text short.
    if (!this.#isLarge || this.#list.statements.at(-1)?.kind !== "vote-changed") this.#changes.flush(this.#list);
    return true;
  }

  /** Succeeds only if the last item reports the election of the follower's leader. */
  #addFollower(decision: Occurrence<DecideEvent>): boolean {
    const { event } = decision;
    if (this.#isLarge) this.#changes.reset(event.sid);
    else this.#changes.flush(this.#list);
    const elected = this.#list.findMergeTarget("elected", event, ({ leader }) => leader === event.leader);
    if (!elected || elected !== this.#list.statements.at(-1)) return false;
    elected.followers.push(event.sid);
    mergeInto(elected, decision);
    return true;
  }

  get #isLarge(): boolean {
    return this.#view.trace.header.cluster.servers.length > condenseThreshold;
  }

  #serve(leader: number, occurrence: Occurrence, { from }: ZooKeeperSegment): void {
    const looking = this.#hasServed ? [] : this.#view.ofType("state", { from, to: occurrence.index });
    const first = looking.find(({ event }) => event.to === "LOOKING");
    const afterMs = first && occurrence.event.t - first.event.t;
    this.#addItem({ kind: "serves", leader, afterMs }, occurrence, [...(first ? [first.line] : []), occurrence.line]);
    this.#hasServed = true;
  }

  /** Lists an outage once it is over. `index` is that of the next event. */
  #endOutages(index: number, { step }: ZooKeeperSegment, hasEnded: (t: number) => boolean): void {
    const outage = this.#timeline.service.outages[this.#outagesListed];
    if (!outage || index === 0 || !hasEnded(outage.ended)) return;
    this.#outagesListed++;
    const isResumed = !outage.hasElection && parseStep(step?.action).resume?.includes(outage.leader) === true;
    const last = this.#view.occurrence(index - 1);
    const { events } = this.#view.trace;
    while ((events[this.#outageStart]?.t ?? outage.began) < outage.began) this.#outageStart++;
    const first = this.#view.lineOf(this.#outageStart);
    this.#addItem({ kind: "outage", outage, isResumed }, last, sortUnique([first, last.line]));
  }

  #finish(segment: ZooKeeperSegment): void {
    const { to, settled } = segment;
    const isLast = to === this.#timeline.end;
    this.#endOutages(to, segment, (ended) => isLast || hasEndedBy(segment, ended));
    this.#changes.flush(this.#list);
    const { statements } = this.#list;
    const hasVoted = statements.some(({ kind }) => kind === "looking" || kind === "vote-changed");
    if (settled?.event.repeats !== undefined) this.#addItem({ kind: "repeats", ms: settled.event.repeats }, settled);
    else if (hasVoted && this.#view.trace.result) this.#addNoQuorumItem(to);
  }

  #addNoQuorumItem(moment: number): void {
    if (moment === this.#timeline.end && this.#timeline.outcome.kind === "open") return;
    const stuck = this.#timeline.stuckAt(moment);
    for (const one of stuck) this.#addItem({ kind: "stuck", ...one }, this.#view.occurrence(moment - 1));
    const tallies = [...this.#tallies.values()].filter(({ event }) => {
      if (stuck.some(({ sids }) => sids.includes(event.sid))) return false;
      return this.#timeline.serverAt(event.sid, moment).kind === "vote";
    });
    if (tallies.length === 0 || tallies.some(({ event }) => event.quorum)) return;
    const cluster = this.#view.clusterAt(moment);
    const support = tallies
      .map(({ event }) => supportOf(cluster, event.supporters))
      .reduce((most, other) => (other.have > most.have ? other : most));
    const claim = { kind: "no-quorum", sids: sidsOf(tallies.map(({ event }) => event)), support } as const;
    this.#addItem(claim, this.#view.occurrence(moment - 1), [
      ...tallies.map(({ line }) => line),
      this.#view.lineBefore(moment),
    ]);
  }
}

function sortServers(statement: StepStatement): StepStatement {
  const sorted = { ...statement, events: sortUnique(statement.events) };
  if (sorted.kind === "elected") return { ...sorted, followers: sortUnique(sorted.followers) };
  if (sorted.kind !== "looking") return "sids" in sorted ? { ...sorted, sids: sortUnique(sorted.sids) } : sorted;
  const votes = [...sorted.votes].sort((a, b) => (a.leader ?? 0) - (b.leader ?? 0));
  return { ...sorted, sids: sortUnique(sorted.sids), votes };
}
