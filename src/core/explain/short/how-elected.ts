import type { LeaderTerm, Timeline } from "../../timeline/timeline.ts";
import { supportOf } from "../../trace/cluster/quorum.ts";
import type { DecideEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import { findDecidingValues } from "./deciding-values.ts";
import type { StepClaim } from "./statements.ts";

/** Servers that elect the same leader decide within this many ms of each other, unless messages are very slow. */
const sameElectionMs = 1000;

/**
 * If the leader's own log is missing, a follower's decision is used. Undefined if the trace shows no votes for the
 * leader.
 */
export function findElectingDecision(term: LeaderTerm, { view }: Timeline): Occurrence<DecideEvent> | undefined {
  const { sid, began, decision } = term;
  if (decision) return decision.event.supporters.length > 0 ? decision : undefined;
  if (began?.event.reason !== "heard") return undefined;
  return view.ofType("decide").find(({ event: { leader, via, supporters, t } }) => {
    return leader === sid && via === "quorum" && supporters.length > 0 && Math.abs(t - began.event.t) <= sameElectionMs;
  });
}

export function findLastWonElection({ outcome, terms }: Timeline): Occurrence<DecideEvent> | undefined {
  if (outcome.kind !== "leader") return undefined;
  const decision = terms.findLast(({ sid }) => sid === outcome.leader)?.decision;
  return decision?.event.via === "quorum" ? decision : undefined;
}

/** The followers are listed as they were just before the event at index `moment`. */
export function describeElection(
  decision: Occurrence<DecideEvent>,
  moment: number,
  timeline: Timeline,
): Extract<StepClaim, { kind: "elected" }> {
  const { leader, via, supporters } = decision.event;
  const voters = timeline.votersFor(decision);
  const outdated = supporters.filter((sid) => {
    const now = timeline.serverAt(sid, decision.index);
    if (sid === leader) return false;
    if (now.kind === "vote") return now.vote.leader !== leader;
    return now.kind === "follows" && now.leader !== null && now.leader !== leader;
  });
  const down = supporters.filter((sid) => timeline.stateAt(sid, decision.index) === "DOWN");
  const support = supportOf(timeline.view.clusterAt(decision.index), voters);
  // Only a simulation shows the exact order of events. In real logs, the servers' clocks differ.
  const isOrdered = timeline.view.trace.header.source === "simulation";
  const followers = timeline.followersAt(leader, moment);
  const oldVotes = isOrdered ? { outdated, down } : { outdated: [], down: [] };
  const decidedBy = findDecidingValues(decision, timeline);
  return { kind: "elected", leader, via, voters, support, ...oldVotes, followers, decidedBy };
}

/** The wait between reaching a quorum and deciding. Undefined if unknown, or if a scenario step came in between. */
export function findWait({ event, index, line }: Occurrence<DecideEvent>, timeline: Timeline) {
  const { sid, leader, via, t } = event;
  const from = timeline.voteAt(sid, index)?.index;
  if (sid !== leader || via !== "quorum" || from === undefined) return undefined;
  const tallies = timeline.view.ofType("tally", { from, to: index }).filter((tally) => tally.event.sid === sid);
  const quorum = tallies[tallies.findLastIndex((tally) => !tally.event.quorum) + 1];
  if (!quorum || timeline.view.ofType("step", { from: quorum.index, to: index }).length > 0) return undefined;
  return { kind: "waited", sid, ms: t - quorum.event.t, events: [quorum.line, line] } as const;
}
