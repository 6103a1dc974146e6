import type { BetterBy, PassedOverReason } from "../../../messages/election-table.en.ts";
import { firstDifference, isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import { isQuorum, supportOf } from "../../../trace/cluster/quorum.ts";
import type { DecideEvent, TraceServer, VoteEvent } from "../../../trace/format/events.ts";
import type { Occurrence } from "../../../trace/leaderships.ts";
import { groupBy, sortUnique } from "../../../trace/lists.ts";
import { linkLatency } from "../../../trace/trackers/reachability.ts";
import { findLastWonElection } from "../../explain/short/how-elected.ts";
import type { Timeline } from "../../timeline/timeline.ts";

export interface PassedOver {
  readonly sid: number;
  readonly leader: number;
  /** The field in which the loser's vote was better, if it was. */
  readonly by: BetterBy | undefined;
  readonly why: PassedOverReason;
  /** The trace lines of the loser's vote for itself and of the winner's decision. */
  readonly events: readonly number[];
}

type VoteOccurrence = Occurrence<VoteEvent>;

/** Finds a surprising loser: a server with a better vote than the winner, or a former leader that has come back. */
export function findPassedOverServer(timeline: Timeline): PassedOver | undefined {
  const won = findLastWonElection(timeline);
  if (!won) return undefined;
  const { view } = timeline;
  const { leader, vote } = won.event;
  const ownVotes = view.ofType("vote").filter(({ event }) => event.by === "initial" && event.vote.leader === event.sid);
  const bySid = new Map(groupBy(ownVotes, ({ event }) => String(event.sid)).map((own) => [own[0].event.sid, own]));
  const winnerVote = bySid.get(leader)?.findLast(({ index }) => index < won.index);
  let best: { readonly own: VoteOccurrence; readonly why: PassedOverReason } | undefined;
  for (const server of view.clusterAt(won.index).servers) {
    const { sid, role } = server;
    const own = role === "participant" && sid !== leader && findOwnVote(bySid.get(sid) ?? [], won, timeline);
    if (!own || (best && !isBetterVote(own.event.vote, best.own.event.vote))) continue;
    const why = findReason(server, own, winnerVote, won, timeline);
    if (why) best = { own, why };
  }
  if (!best) return undefined;
  const { event, line } = best.own;
  const field = firstDifference(event.vote, vote);
  const by = field !== "equal" && isBetterVote(event.vote, vote) ? field : undefined;
  return { sid: event.sid, leader, by, why: best.why, events: sortUnique([line, won.line]) };
}

/** If the server missed the election, its first vote after the election is used. */
function findOwnVote(
  votes: readonly VoteOccurrence[],
  won: Occurrence<DecideEvent>,
  timeline: Timeline,
): VoteOccurrence | undefined {
  const sid = votes[0]?.event.sid;
  if (sid === undefined) return undefined;
  const { kind } = timeline.serverAt(sid, won.index);
  if (kind === "vote" || kind === "elected") return votes.findLast(({ index }) => index < won.index);
  const next = votes.find(({ index }) => index > won.index);
  const phases = next ? timeline.view.ofType("phase", { from: won.index, to: next.index }) : [];
  return phases.some(({ event }) => event.sid === sid) ? undefined : next;
}

/** Undefined if the server's loss is no surprise, or if the reason is unknown. */
function findReason(
  { sid, weight }: TraceServer,
  own: VoteOccurrence,
  winnerVote: VoteOccurrence | undefined,
  won: Occurrence<DecideEvent>,
  timeline: Timeline,
): PassedOverReason | undefined {
  const { view, terms } = timeline;
  const { leader, vote } = won.event;
  const { kind } = timeline.serverAt(sid, won.index);
  const wasDown = kind === "down" || kind === "stopped";
  // Users expect a former leader to lead again after a restart.
  if (wasDown && terms.some((term) => term.sid === sid && (term.began?.index ?? -1) < won.index))
    return { kind: "led" };
  if (!isBetterVote(own.event.vote, vote)) return undefined;
  if (weight === 0) return { kind: "weightless" };
  if (wasDown) return { kind: "back" };
  if (kind === "off") return { kind: "late" };
  const reaches = view.servers.of(sid, won.index)?.reaches;
  const side = reaches && !reaches.includes(leader) && supportOf(view.clusterAt(won.index), reaches);
  if (side && !isQuorum(side)) return { kind: "cut-off", side };
  if (own.index > won.index) return undefined;
  if (kind === "elected") return { kind: "leading" };
  const latency = linkLatency(view.trace.header.cluster, sid, leader);
  if (latency) return { kind: "slow", latency };
  const isEarly =
    winnerVote && own.event.t < winnerVote.event.t && timeline.serverAt(leader, own.index).kind === "follows";
  if (isEarly) return { kind: "early" };
  // Real logs may hide the true cause, such as different server lists.
  return view.trace.header.source === "log" ? undefined : { kind: "uncounted" };
}
