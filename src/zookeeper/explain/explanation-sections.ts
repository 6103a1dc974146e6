import { minOf } from "../../trace/cluster/min-max.ts";
import { groupSupportOf, supportOf } from "../../trace/cluster/quorum.ts";
import { sidsOf, sortUnique } from "../../trace/cluster/sids.ts";
import { isBetterVote } from "../../trace/cluster/vote-order.ts";
import type { DecideEvent, Header, ServerState } from "../../trace/format/events.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import type { Fact, JoinedFact, Part, ShortFact } from "../explanation-types/explanation.ts";
import type { Proposal, Section } from "../rounds/round-log-types.ts";
import type { ElectionTracker } from "../timeline/election-tracker.ts";
import { buildRoundFacts } from "./explain-election-round.ts";
import { buildLoggedFacts, buildPhaseFacts } from "./explain-zab-phases.ts";
import type { EventIndex } from "./trackers/event-index.ts";
import { countBeforeLine, lastBeforeLine } from "./trackers/search-by-trace-line.ts";
import type { TransactionTracker } from "./trackers/transaction-tracker.ts";
import { canWin } from "./why-leader-won.ts";

/** Trace-wide data that is needed to build each section of an explanation. */
export interface PartContext {
  readonly header: Header;
  readonly notes: EventIndex;
  readonly account: TransactionTracker;
  readonly sections: readonly Section[];
  /** The servers that have at least one event in the trace. */
  readonly seen: ReadonlySet<number>;
  readonly elections: ElectionTracker;
}

/** Builds the explanation of one scenario step or election: its cause, voting rounds, decisions and results. */
export function buildPart(section: Section, index: number, whole: PartContext): Part {
  const header = { ...whole.header, cluster: section.cluster };
  const context = { ...whole, header };
  const { notes, account, sections } = whole;
  const { step, start, end, at, repeats, rounds, states } = section;
  const next = sections[index + 1];
  const begins = beginOf(section, notes);
  const ends = next ? beginOf(next, notes) : Number.POSITIVE_INFINITY;
  const facts: Fact[] = [
    ...startFacts(section, begins, notes),
    ...rounds.flatMap((round) => round.rows.flatMap((row) => buildRoundFacts(row, round.round, header.cluster, notes))),
    ...waitFacts(begins, ends, notes),
    ...decisionFacts(section, context),
    ...buildPhaseFacts(section, header, notes),
    ...afterFacts(section, context),
    ...buildLoggedFacts(section, header, notes),
    ...account.facts.filter(({ line }) => line >= begins && line < ends).map(({ fact }) => fact),
    ...shortFacts(section, ends, context),
  ];
  const down = [...states].flatMap(([sid, state]) =>
    state === "DOWN" && !whole.elections.isUnknownAt(sid, ends - 1) ? [sid] : [],
  );
  return {
    number: index + 1,
    step: step ? { index: step.index, action: step.action, events: [notes.lineOf(step)] } : null,
    start,
    end,
    ...(at !== undefined && { at }),
    ...(repeats !== undefined && { repeats }),
    down: sortUnique(down),
    facts,
  };
}

/** Returns the trace line on which a scenario step or election begins. */
function beginOf({ step, looking }: Section, notes: EventIndex): number {
  const first = step ?? looking[0];
  return first ? notes.lineOf(first) : 0;
}

function startFacts(section: Section, begins: number, notes: EventIndex): Fact[] {
  const crashed = section.crashed.map((event): Fact => {
    const { sid, t, from } = event;
    return { kind: "crashed", sid, t, from, events: [notes.lineOf(event)] };
  });
  // Do not list a server as still LOOKING if the scenario step itself crashes it.
  const gone = new Set(section.crashed.filter(({ t }) => t === section.start).map(({ sid }) => sid));
  const still = section.stillLooking.filter(({ sid }) => !gone.has(sid));
  const stillLooking = still.map(({ sid, electionEpoch, vote }): Fact => {
    const looked = lastBeforeLine(notes.looked.get(sid), begins)?.line ?? 0;
    const last = Math.max(looked, lastBeforeLine(notes.votes.get(sid), begins)?.line ?? 0);
    return { kind: "still-looking", sid, electionEpoch, vote, events: last === 0 ? [] : [last] };
  });
  const looking = section.looking.map((event): Fact => {
    const { sid, t, from, reason, electionEpoch, detail } = event;
    const lost = notes.lostLeader(event) ?? null;
    const said = reason === "left" && detail !== undefined ? { detail } : {};
    return { kind: "looking", sid, t, from, reason, lost, electionEpoch, ...said, events: [notes.lineOf(event)] };
  });
  return [...crashed, ...stillLooking, ...looking];
}

function waitFacts(begins: number, ends: number, notes: EventIndex): Fact[] {
  const here = notes.waits.slice(countBeforeLine(notes.waits, begins), countBeforeLine(notes.waits, ends));
  const sids = sidsOf(here);
  return sids.map((sid): Fact => {
    const waits = here.filter((wait) => wait.sid === sid);
    return { kind: "waited", sid, waits: waits.map(({ ms }) => ms), events: waits.map(({ line }) => line) };
  });
}

function decisionFacts(section: Section, context: PartContext): Fact[] {
  const { header, notes } = context;
  return section.decisions.map((event): Fact => {
    if (event.via === "joined") return joinedFact(event, context);
    const { sid, t, electionEpoch, round, leader, vote, supporters } = event;
    return {
      kind: "decided",
      ...{ sid, t, electionEpoch, round, leader, vote, supporters },
      support: supportOf(header.cluster, supporters),
      waited: notes.quietBefore(event),
      leaderState: leaderState(event, section, context),
      events: [notes.lineOf(event)],
    };
  });
}

/** Returns the state of the leader that a server chose. That leader may have crashed before it could lead. */
function leaderState(event: DecideEvent, section: Section, { notes, seen, elections }: PartContext): ServerState {
  const { leader, electionEpoch } = event;
  const decides = section.decisions.some(
    (other) => other.sid === leader && other.leader === leader && other.electionEpoch === electionEpoch,
  );
  // If the trace does not show the chosen leader's state, assume that it is LEADING.
  const isUnknown = !seen.has(leader) || elections.isUnknownAt(leader, notes.lineOf(event));
  return decides || isUnknown ? "LEADING" : notes.leaderStateAt(event);
}

function joinedFact(event: DecideEvent, { header, notes }: PartContext): JoinedFact {
  const { sid, t, electionEpoch, leader, supporters } = event;
  const line = notes.lineOf(event);
  const initial = notes.ownAt(event);
  const own = initial && initial.vote.leader !== null ? initial.vote : null;
  const elected = notes.electedVote(event);
  const able = header.cluster.servers.some((server) => server.sid === sid && canWin(server));
  return {
    kind: "joined",
    ...{ sid, t, electionEpoch, leader, told: supporters, own, elected: elected ?? null },
    wouldHaveWon: own && elected ? able && isBetterVote(own, elected) : undefined,
    events: [...(initial ? [notes.lineOf(initial)] : []), line],
  };
}

/** Lists the new epochs and the committed writes of one scenario step or election. */
function afterFacts(section: Section, { notes, seen }: PartContext): Fact[] {
  const begun = section.phases.filter(({ phase }) => phase === "broadcast");
  const established = groupBy(begun, ({ detail }) => `${detail.leader} ${detail.epoch}`).flatMap((phases): Fact[] => {
    const [{ t, detail }] = phases;
    const { leader, epoch } = detail;
    if (epoch === undefined) return [];
    const sids = sidsOf(phases);
    // Skip servers that only joined an existing epoch: the trace has events of their leader, but it is not in `sids`.
    if (!sids.includes(leader) && seen.has(leader)) return [];
    return [{ kind: "established", sid: leader, t, epoch, sids, events: phases.map((phase) => notes.lineOf(phase)) }];
  });
  const committed = section.commits.map((event): Fact => {
    const { sid, t, count, zxid, servers } = event;
    return { kind: "committed", sid, t, count, zxid, sids: servers, events: [notes.lineOf(event)] };
  });
  return [...established, ...committed];
}

/**
 * Explains why some servers still have no leader when a scenario step or election ends. Reports the support for each
 * vote, and whether enough servers are up.
 */
function shortFacts(
  { proposals, end, states }: Section,
  ends: number,
  { header, notes, elections }: PartContext,
): Fact[] {
  const observers = new Set(header.cluster.servers.filter(({ role }) => role === "observer").map(({ sid }) => sid));
  const groups = groupBy(
    proposals.filter(({ sid, vote }) => vote?.leader != null && !observers.has(sid)),
    ({ vote }) => `${vote?.leader} ${vote?.zxid} ${vote?.peerEpoch}`,
  );
  const short = groups.flatMap((group) => shortFact(group, end, ends, header, notes));
  const hasUnknown = header.cluster.servers.some(({ sid }) => elections.isUnknownAt(sid, ends - 1));
  return short.some(({ pending }) => !pending) && !hasUnknown ? [...short, ...tooFew(states, header)] : short;
}

function shortFact(
  group: readonly [Proposal, ...Proposal[]],
  end: number,
  ends: number,
  { cluster }: Header,
  notes: EventIndex,
): ShortFact[] {
  const size = ({ tally }: Proposal) => tally?.supporters.length ?? 0;
  const { vote, tally } = group.reduce((most, other) => (size(other) > size(most) ? other : most));
  if (!tally || !vote) return [];
  const { supporters, quorum } = tally;
  const sids = sidsOf(group);
  const began = sids.flatMap((sid) => lastBeforeLine(notes.looked.get(sid), ends)?.ms ?? []);
  const groups = groupSupportOf(cluster, supporters);
  return [
    {
      kind: "short",
      ...{ sids, vote, supporters, support: supportOf(cluster, supporters), pending: quorum },
      ...(groups && { groups }),
      ms: end - Math.min(end, minOf(began)),
      events: sortUnique(group.flatMap((proposal) => (proposal.tally ? [notes.lineOf(proposal.tally)] : []))),
    },
  ];
}

/** Returns an explanation entry if too few voters are running to form a quorum. */
function tooFew(states: ReadonlyMap<number, ServerState>, { cluster }: Header): Fact[] {
  const voters = cluster.servers.filter(({ role }) => role === "participant").map(({ sid }) => sid);
  const up = voters.filter((sid) => states.get(sid) !== "DOWN");
  const support = supportOf(cluster, up);
  if (support.have >= support.need) return [];
  const groups = groupSupportOf(cluster, up);
  return [{ kind: "too-few", up, support, ...(groups && { groups }), events: [] }];
}
