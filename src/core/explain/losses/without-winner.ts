import type { ElectionTracker } from "../../timeline/election-tracker.ts";
import type { ServerStanding } from "../../timeline/standing.ts";
import { isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { TraceServer } from "../../trace/format/events.ts";
import type { Answer, Loss } from "../explanation.ts";
import { findBestSupportedVote } from "../why-no-leader.ts";
import { compareWithWinner, findDisqualification, findLosingField, findObstacle, toCutOffLoss } from "./criteria.ts";

/** For a trace that ends without a leader, or does not show how the final leader was elected. */
export function explainLossWithoutWinner(server: TraceServer, answer: Answer, elections: ElectionTracker): Loss {
  if (answer.kind === "none") return explainLossWithoutLeader(server, elections);
  return explainLossWithoutElection(server, answer, elections);
}

/** The vote with the most supporters takes the place of the winner's. */
function explainLossWithoutLeader(server: TraceServer, elections: ElectionTracker): Loss {
  const { sid } = server;
  const standing = elections.standings.get(sid);
  const best = findBestSupportedVote(elections);
  const { own, line } = findCurrentOwnVote(standing, elections);
  const votes = compareWithWinner(sid, own, best?.vote ?? null, [line, best?.line]);

  const disqualification = findDisqualification(server, standing, standing?.state === "DOWN", votes);
  if (disqualification) return disqualification;
  if (!best || own?.leader === best.vote.leader) return { ...votes, criterion: "short" };

  const obstacle = standing && findObstacle(standing, best.vote.leader ?? sid, best.supporters, elections);
  // A partition or a cut link is reported in preference to a worse vote.
  if (obstacle?.how === "partition" || obstacle?.how === "link") return toCutOffLoss(votes, obstacle);
  if (own && !isBetterVote(own, best.vote)) return { ...votes, criterion: findLosingField(own, best.vote) };
  if (obstacle) return toCutOffLoss(votes, obstacle);
  return { ...votes, criterion: own ? "short" : "unknown" };
}

/** The leader led from the start, took over in a reconfiguration, or was elected where the logs do not show it. */
function explainLossWithoutElection(
  server: TraceServer,
  answer: Exclude<Answer, { kind: "none" }>,
  elections: ElectionTracker,
): Loss {
  const isLog = elections.header.source === "log";
  const standing = elections.standings.get(server.sid);
  const { own, line } = findCurrentOwnVote(standing, elections);
  const votes = compareWithWinner(server.sid, own, null, [line]);

  const isDown = standing?.state === "DOWN" && !(isLog && changedAfterLastElection(standing, elections));
  const disqualification = findDisqualification(server, standing, isDown, votes);
  if (disqualification) return disqualification;

  const lateJoin = isLog && standing ? explainLateJoin(standing, answer.leader) : undefined;
  if (lateJoin) return lateJoin;

  const sawHandover = answer.kind === "unseen" && answer.tookOver && standing?.state !== "LOOKING";
  return { ...votes, criterion: answer.kind === "in-office" || sawHandover ? "no-election" : "unknown" };
}

/** In real logs, a follower's last vote may be from an old election, so it does not count. */
function findCurrentOwnVote(standing: ServerStanding | undefined, { header }: ElectionTracker) {
  const isCurrent = header.source !== "log" || standing?.state === "LOOKING";
  if (!isCurrent || !standing?.own) return { own: null, line: undefined };
  return { own: standing.own, line: standing.initial?.line };
}

/** A server that stopped after the last election did not lose because it was down. */
function changedAfterLastElection({ changed }: ServerStanding, { lastDecisionLine }: ElectionTracker): boolean {
  return changed !== undefined && lastDecisionLine > 0 && changed.line > lastDecisionLine;
}

/** Undefined unless the server voted for itself, and then learned that `leader` already leads. */
function explainLateJoin({ sid, own, initial, decision }: ServerStanding, leader: number): Loss | undefined {
  if (!own || !initial || decision?.event.via !== "joined" || decision.event.leader !== leader) return undefined;
  const votes = compareWithWinner(sid, own, decision.event.vote, [initial.line, decision.line]);
  return { ...votes, criterion: "late", began: initial.event.t };
}
