import { groupBy, minOf, sidsOf, sortUnique } from "../lists.ts";
import {
  findStuckAfter,
  type Proposal,
  type ReceivedVote,
  type Section,
  type ServerRound,
} from "../rounds/round-log.ts";
import type { ElectionTracker } from "../timeline/election-tracker.ts";
import { observersOf } from "../timeline/history.ts";
import { abandonsLeaderAfter } from "../timeline/repetition.ts";
import { isBetterVote } from "../trace/cluster/compare-votes.ts";
import { groupSupportOf, isQuorum, supportOf } from "../trace/cluster/quorum.ts";
import type {
  DecideEvent,
  Header,
  ServerState,
  TallyEvent,
  TraceCluster,
  TraceServer,
  VoteEvent,
} from "../trace/format/events.ts";
import { showsRefusal } from "../writes/refusals.ts";
import { countBeforeLine, type EventIndex, lastBeforeLine } from "./event-index.ts";
import type { Fact, JoinedFact, Part, ShortFact } from "./explanation.ts";
import type { TransactionReport } from "./transaction-tracker.ts";
import { comparisonOf } from "./vote-comparison.ts";
import { canWin } from "./why-leader-won.ts";
import { buildLoggedFacts, buildPhaseFacts } from "./zab-phases.ts";

export interface PartContext {
  readonly header: Header;
  readonly eventIndex: EventIndex;
  readonly transactions: TransactionReport;
  readonly sections: readonly Section[];
  readonly seen: ReadonlySet<number>;
  readonly elections: ElectionTracker;
}

export function buildPart(section: Section, index: number, traceContext: PartContext): Part {
  const header = { ...traceContext.header, cluster: section.cluster };
  const context = { ...traceContext, header };
  const { eventIndex, transactions, sections } = traceContext;
  const { step, start, end, at, repeats, rounds, states } = section;
  const next = sections[index + 1];
  const firstLine = firstLineOf(section, eventIndex);
  const endLine = next ? firstLineOf(next, eventIndex) : Number.POSITIVE_INFINITY;
  const facts: Fact[] = [
    ...startFacts(section, firstLine, eventIndex),
    ...rounds.flatMap((round) =>
      round.rows.flatMap((row) => buildRoundFacts(row, round.round, header.cluster, eventIndex)),
    ),
    ...waitFacts(firstLine, endLine, eventIndex),
    ...decisionFacts(section, context),
    ...buildPhaseFacts(section, header, eventIndex, transactions.resent),
    ...buildEpochAndCommitFacts(section, context),
    ...buildLoggedFacts(section, header, eventIndex),
    ...transactions.facts.filter(({ line }) => line >= firstLine && line < endLine).map(({ fact }) => fact),
    ...buildNoQuorumFacts(section, endLine, context),
  ];
  const down = [...states].flatMap(([sid, state]) =>
    state === "DOWN" && !traceContext.elections.isUnknownAt(sid, endLine - 1) ? [sid] : [],
  );
  const repeatsElection =
    repeats !== undefined && section.looking.some((event) => abandonsLeaderAfter(event, end - repeats));
  const isExplained = repeatsElection || facts.some(({ kind }) => kind === "too-few");
  const stuck = isExplained ? [] : findStuckAfter(section, sections, header);
  const isRefused = showsRefusal(step, {
    hasProposal: section.written.some(({ type }) => type === "propose"),
    isComplete: next !== undefined || traceContext.elections.result !== undefined,
  });
  const { servers } = section.cluster;
  const hasOtherMembers = !haveSameRoles(servers, traceContext.elections.header.cluster.servers);
  return {
    number: index + 1,
    step: step ? { index: step.index, action: step.action, events: [eventIndex.lineOf(step)] } : null,
    start,
    end,
    ...(at !== undefined && { at }),
    ...(repeats !== undefined && { repeats }),
    ...(isRefused && { refused: true }),
    ...(hasOtherMembers && { servers: servers.toSorted((a, b) => a.sid - b.sid) }),
    down: sortUnique(down),
    ...(stuck.length > 0 && { stuck }),
    facts,
  };
}

/** A change of members keeps the servers in their order. */
function haveSameRoles(earlier: readonly TraceServer[], later: readonly TraceServer[]): boolean {
  return earlier.every(({ role, member }, index) => role === later[index]?.role && member === later[index]?.member);
}

function firstLineOf({ step, looking }: Section, eventIndex: EventIndex): number {
  const first = step ?? looking[0];
  return first ? eventIndex.lineOf(first) : 0;
}

function startFacts(section: Section, firstLine: number, eventIndex: EventIndex): Fact[] {
  const crashed = section.crashed.map((event): Fact => {
    const { sid, t, from, bound } = event;
    return { kind: "crashed", sid, t, from, ...(bound && { bound }), events: [eventIndex.lineOf(event)] };
  });
  // Do not list a server as still LOOKING if the scenario step itself crashes it.
  const crashedByStep = new Set(section.crashed.filter(({ t }) => t === section.start).map(({ sid }) => sid));
  const still = section.stillLooking.filter(({ sid }) => !crashedByStep.has(sid));
  const stillLooking = still.map(({ sid, electionEpoch, vote }): Fact => {
    const looked = lastBeforeLine(eventIndex.looked.get(sid), firstLine)?.line ?? 0;
    const last = Math.max(looked, lastBeforeLine(eventIndex.votes.get(sid), firstLine)?.line ?? 0);
    return { kind: "still-looking", sid, electionEpoch, vote, events: last === 0 ? [] : [last] };
  });
  const looking = section.looking.map((event): Fact => {
    const { sid, t, from, reason, electionEpoch, detail, inferred } = event;
    const lost = eventIndex.lostLeader(event) ?? null;
    const loggedReason = reason === "left" && detail !== undefined ? { detail } : {};
    return {
      kind: "looking",
      sid,
      t,
      from,
      reason,
      lost,
      electionEpoch,
      ...loggedReason,
      ...(inferred && { inferred }),
      events: [eventIndex.lineOf(event)],
    };
  });
  return [...crashed, ...stillLooking, ...looking];
}

function waitFacts(firstLine: number, endLine: number, eventIndex: EventIndex): Fact[] {
  const here = eventIndex.waits.slice(
    countBeforeLine(eventIndex.waits, firstLine),
    countBeforeLine(eventIndex.waits, endLine),
  );
  const sids = sidsOf(here);
  return sids.map((sid): Fact => {
    const waits = here.filter((wait) => wait.sid === sid);
    return { kind: "waited", sid, waits: waits.map(({ ms }) => ms), events: waits.map(({ line }) => line) };
  });
}

function decisionFacts(section: Section, context: PartContext): Fact[] {
  const { header, eventIndex } = context;
  return section.decisions.map((event): Fact => {
    if (event.via === "joined") return joinedFact(event, context);
    const { sid, t, electionEpoch, round, leader, vote, supporters } = event;
    return {
      kind: "decided",
      sid,
      t,
      electionEpoch,
      round,
      leader,
      vote,
      supporters,
      support: supportOf(header.cluster, supporters),
      waited: eventIndex.quietBefore(event),
      leaderState: leaderState(event, section, context),
      events: [eventIndex.lineOf(event)],
    };
  });
}

/** Not always LEADING: a server can choose a leader that has just crashed. */
function leaderState(event: DecideEvent, section: Section, { eventIndex, seen, elections }: PartContext): ServerState {
  const { leader, electionEpoch } = event;
  const decides = section.decisions.some(
    (other) => other.sid === leader && other.leader === leader && other.electionEpoch === electionEpoch,
  );
  // If the trace does not show the leader's state, assume LEADING.
  const isUnknown = !seen.has(leader) || elections.isUnknownAt(leader, eventIndex.lineOf(event));
  return decides || isUnknown ? "LEADING" : eventIndex.leaderStateAt(event);
}

function joinedFact(event: DecideEvent, { header, eventIndex }: PartContext): JoinedFact {
  const { sid, t, electionEpoch, leader, supporters, inferred } = event;
  const line = eventIndex.lineOf(event);
  const initial = eventIndex.ownAt(event);
  const own = initial && initial.vote.leader !== null ? initial.vote : null;
  const elected = eventIndex.electedVote(event);
  const isEligible = header.cluster.servers.some((server) => server.sid === sid && canWin(server));
  return {
    kind: "joined",
    sid,
    t,
    electionEpoch,
    leader,
    told: supporters,
    own,
    elected: elected ?? null,
    wouldHaveWon: own && elected ? isEligible && isBetterVote(own, elected) : undefined,
    ...(inferred && { inferred }),
    events: [...(initial ? [eventIndex.lineOf(initial)] : []), line],
  };
}

function buildEpochAndCommitFacts(section: Section, { eventIndex, seen }: PartContext): Fact[] {
  const broadcastEvents = section.phases.filter(({ phase }) => phase === "broadcast");
  const established = groupBy(broadcastEvents, ({ detail }) => `${detail.leader} ${detail.epoch}`).flatMap(
    (phases): Fact[] => {
      const [{ t, detail }] = phases;
      const { leader, epoch } = detail;
      if (epoch === undefined) return [];
      const sids = sidsOf(phases);
      // If the leader is not among these servers, they only joined it, and its epoch is not new.
      if (!sids.includes(leader) && seen.has(leader)) return [];
      return [
        { kind: "established", sid: leader, t, epoch, sids, events: phases.map((phase) => eventIndex.lineOf(phase)) },
      ];
    },
  );
  const committed = section.commits.map((event): Fact => {
    const { sid, t, count, zxid, servers } = event;
    return { kind: "committed", sid, t, count, zxid, sids: servers, events: [eventIndex.lineOf(event)] };
  });
  return [...established, ...committed];
}

function buildNoQuorumFacts(
  { proposals, end, states }: Section,
  endLine: number,
  { header, eventIndex, elections }: PartContext,
): Fact[] {
  const observers = observersOf(header.cluster);
  const groups = groupBy(
    proposals.filter(({ sid, vote }) => vote?.leader != null && !observers.has(sid)),
    ({ vote }) => `${vote?.leader} ${vote?.zxid} ${vote?.peerEpoch}`,
  );
  const supportFacts = groups.flatMap((group) => buildVoteSupportFact(group, end, endLine, header, eventIndex));
  const hasUnknown = header.cluster.servers.some(({ sid }) => elections.isUnknownAt(sid, endLine - 1));
  return supportFacts.some(({ pending }) => !pending) && !hasUnknown
    ? [...supportFacts, ...buildTooFewFacts(states, header)]
    : supportFacts;
}

function buildVoteSupportFact(
  group: readonly [Proposal, ...Proposal[]],
  end: number,
  endLine: number,
  { cluster }: Header,
  eventIndex: EventIndex,
): ShortFact[] {
  const size = ({ tally }: Proposal) => tally?.supporters.length ?? 0;
  const { vote, tally } = group.reduce((largest, other) => (size(other) > size(largest) ? other : largest));
  if (!tally || !vote) return [];
  const { supporters, quorum } = tally;
  const sids = sidsOf(group);
  const began = sids.flatMap((sid) => lastBeforeLine(eventIndex.looked.get(sid), endLine)?.ms ?? []);
  const groups = groupSupportOf(cluster, supporters);
  return [
    {
      kind: "short",
      sids,
      vote,
      supporters,
      support: supportOf(cluster, supporters),
      pending: quorum,
      ...(groups && { groups }),
      ms: end - Math.min(end, minOf(began)),
      events: sortUnique(group.flatMap((proposal) => (proposal.tally ? [eventIndex.lineOf(proposal.tally)] : []))),
    },
  ];
}

function buildTooFewFacts(states: ReadonlyMap<number, ServerState>, { cluster }: Header): Fact[] {
  const voters = cluster.servers.filter(({ role }) => role === "participant").map(({ sid }) => sid);
  const up = voters.filter((sid) => states.get(sid) !== "DOWN");
  const support = supportOf(cluster, up);
  if (isQuorum(support)) return [];
  const groups = groupSupportOf(cluster, up);
  return [{ kind: "too-few", up, support, ...(groups && { groups }), events: [] }];
}

function buildRoundFacts(row: ServerRound, round: number, cluster: TraceCluster, eventIndex: EventIndex): Fact[] {
  const explainedVotes = new Set<VoteEvent>();
  const facts: Fact[] = [];
  for (const heard of row.heard) {
    const cast = eventIndex.castOn(heard.event);
    if (cast) explainedVotes.add(cast);
    facts.push(buildReceivedVoteFact(heard, round, cast, eventIndex));
  }
  const casts = row.cast ? [...row.castBefore, row.cast] : row.castBefore;
  for (const cast of casts) if (!explainedVotes.has(cast)) facts.push(buildVoteFact(cast, round, eventIndex));
  for (const tally of row.reached) facts.push(buildQuorumReachedFact(tally, round, cluster, eventIndex));
  for (const cast of casts) {
    const broken = eventIndex.brokenBy(cast);
    if (!broken) continue;
    const { tally, by } = broken;
    const { sid, t } = cast;
    const events = [tally, ...(by ? [by] : []), cast].map((event) => eventIndex.lineOf(event));
    const votes = { vote: tally.vote, better: cast.vote };
    facts.push({ kind: "wait-broken", sid, t, round, from: by?.from ?? null, ...votes, waited: t - tally.t, events });
  }
  return facts.sort((a, b) => (a.events.at(-1) ?? 0) - (b.events.at(-1) ?? 0));
}

/** An initial vote, or a vote change whose cause is not in the trace. */
function buildVoteFact(cast: VoteEvent, round: number, eventIndex: EventIndex): Fact {
  const { sid, t, vote, was, electionEpoch, by, inferred } = cast;
  const common = { sid, t, round, ...(inferred && { inferred }), events: [eventIndex.lineOf(cast)] };
  if (by === "initial" || was === null) return { kind: "initial-vote", ...common, electionEpoch, vote };
  const comparison = comparisonOf(vote, was, by === "electionEpoch" ? undefined : by);
  return { kind: "vote-changed", ...common, from: null, vote, was, comparison };
}

function buildQuorumReachedFact(tally: TallyEvent, round: number, cluster: TraceCluster, eventIndex: EventIndex): Fact {
  const { sid, t, vote, supporters } = tally;
  const support = supportOf(cluster, supporters);
  return { kind: "quorum-reached", sid, t, round, vote, supporters, support, events: [eventIndex.lineOf(tally)] };
}

function buildReceivedVoteFact(
  { event, against }: ReceivedVote,
  round: number,
  cast: VoteEvent | undefined,
  eventIndex: EventIndex,
): Fact {
  const { sid, t, from, vote, state, outcome, by, electionEpoch } = event;
  const common = { sid, t, round, from };
  const events = [eventIndex.lineOf(event)];
  const eventsWithVote = cast ? [...events, eventIndex.lineOf(cast)] : events;
  if (by === "observer" || by === "member" || by === "zxid-unknown") {
    return { kind: "not-counted", ...common, reason: by, answered: outcome === "replied", events };
  }
  if (state !== "LOOKING") {
    const { leader, peerEpoch } = vote;
    const joined = outcome === "joined";
    return { kind: "reported", ...common, state, leader, peerEpoch, joined, reason: by, events };
  }
  if (by === "electionEpoch" && event.rule === undefined) {
    return { kind: "older-election", ...common, vote, electionEpoch, answered: outcome === "replied", events };
  }
  if (by === "electionEpoch") {
    const comparison = comparisonOf(vote, against, event.rule);
    return {
      kind: "election-joined",
      ...common,
      electionEpoch,
      received: vote,
      vote: cast?.vote ?? null,
      comparison,
      events: eventsWithVote,
    };
  }
  if (by === "equal") return { kind: "agreed", ...common, vote, events };
  const rule = by === "peerEpoch" || by === "zxid" || by === "sid" || by === "weight" ? by : undefined;
  const comparison = comparisonOf(vote, against, rule);
  if (outcome === "adopted")
    return { kind: "vote-changed", ...common, vote, was: against, comparison, events: eventsWithVote };
  return { kind: "vote-lost", ...common, vote, against, comparison, events };
}
