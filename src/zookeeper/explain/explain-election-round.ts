import { supportOf } from "../../trace/cluster/quorum.ts";
import type { TallyEvent, TraceCluster, VoteEvent } from "../../trace/format/events.ts";
import type { ReceivedVote, Row } from "../rounds/voting-round-types.ts";
import type { Fact } from "./explanation.ts";
import type { EventIndex } from "./trackers/events-by-server.ts";
import { comparisonOf } from "./trackers/vote-comparison.ts";

export function buildRoundFacts(row: Row, round: number, cluster: TraceCluster, eventIndex: EventIndex): Fact[] {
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
  const { sid, t, vote, was, electionEpoch, by } = cast;
  const common = { sid, t, round, events: [eventIndex.lineOf(cast)] };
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
