import { isQuorum } from "../../core/trace/cluster/quorum.ts";
import type { PingRoundEvent, RetryEvent } from "./events.ts";
import {
  answersBySid,
  chainSteps,
  countEligible,
  isEligible,
  isRepeatingRounds,
  members,
  type Node,
  type PingAnswer,
  withoutEffects,
  type ZenStep,
} from "./model.ts";
import { joinAttempts, joinRetryDelayMs } from "./options.ts";
import { startPingRound } from "./pings.ts";
import { abandonElection, publish, refuseJoins, startFaultDetection } from "./publish.ts";

/** Ends a ping round: joins a master that other nodes reported, or elects one (ZenDiscovery.findMaster). */
export function findMaster(node: Node): ZenStep {
  if (node.role.kind !== "pinging") return withoutEffects(node);
  const pingAnswers = [...answersBySid(node.role.answers).values()];
  const { minimumMasterNodes: need, order } = node.options;
  const seen = [...pingAnswers, ...(isEligible(node) ? [{ sid: node.sid, version: node.version }] : [])];
  const candidates = rankCandidates(
    seen.filter(({ sid }) => isEligible(node, sid)),
    order,
  );
  // Replies that name this node are out of date, because it is searching for a master itself.
  const reportedMasters = pingAnswers.flatMap(({ master }) => (master === null || master === node.sid ? [] : [master]));
  const masters = [...new Set(reportedMasters)].sort((a, b) => a - b);
  const choice = chooseMaster(masters, pingAnswers, candidates, need);
  const sees = candidates.map(({ sid }) => sid);
  const versions = candidates.map(({ version }) => version);
  const event: PingRoundEvent = { type: "pinged", sid: node.sid, sees, versions, masters, need, ...choice };
  const state = recordRoundResult(node, event);
  return chainSteps(
    { state, effects: [{ kind: "event", event, ...(isRepeatingRounds(state) && { redundant: true as const }) }] },
    (next) => actOnChoice(next, choice),
  );
}

function actOnChoice(node: Node, { why, chosen }: ReturnType<typeof chooseMaster>): ZenStep {
  if (chosen === null || why === "unreachable") return startPingRound(node);
  if (chosen === node.sid) return electSelf(node);
  return chainSteps(refuseJoins(node), (state) => requestJoin(state, chosen));
}

/** Counts the rounds in a row with the same result, to detect a node that is stuck. */
function recordRoundResult(node: Node, { sees, versions, masters, chosen }: PingRoundEvent): Node {
  const result = JSON.stringify([sees, node.options.order === "version" && versions, masters, chosen]);
  const times = node.lastRound.result === result ? node.lastRound.times + 1 : 1;
  return { ...node, lastRound: { result, times } };
}

interface Candidate {
  readonly sid: number;
  readonly version: number;
}

/** Best first: ElectMasterService.MasterCandidate.compare (5.0 to 6.8), or for `id` electMaster (up to 1.3). */
export function rankCandidates(candidates: readonly Candidate[], order: "id" | "version"): Candidate[] {
  const byId = (a: Candidate, b: Candidate) => a.sid - b.sid;
  return [...candidates].sort(order === "id" ? byId : (a, b) => b.version - a.version || byId(a, b));
}

type Choice =
  | { readonly why: "named" | "unreachable" | "first"; readonly chosen: number }
  | { readonly why: "too-few"; readonly chosen: null };

/**
 * A master that the replies name wins, and of several the lowest id (ElectMasterService.tieBreakActiveMasters).
 * Otherwise the best candidate does, if there are enough (hasEnoughCandidates, electMaster). `masters` must be sorted
 * by id, and exclude this node.
 */
export function chooseMaster(
  masters: readonly number[],
  answers: readonly PingAnswer[],
  candidates: readonly Candidate[],
  need: number,
): Choice {
  const [reportedMaster] = masters;
  if (reportedMaster !== undefined) {
    return { why: answers.some(({ sid }) => sid === reportedMaster) ? "named" : "unreachable", chosen: reportedMaster };
  }
  const [first] = candidates;
  if (first === undefined || candidates.length < need) return { why: "too-few", chosen: null };
  return { why: "first", chosen: first.sid };
}

/** Join requests are the votes (ZenDiscovery.joinElectedMaster, NodeJoinController). */
function requestJoin(node: Node, master: number, refusals = 0): ZenStep {
  return {
    state: { ...node, role: { kind: "joining", master, refusals } },
    effects: [
      {
        kind: "send",
        to: master,
        message: { kind: "join" },
        ...(isRepeatingRounds(node) && { heartbeat: true as const }),
      },
      { kind: "timer", name: "join", ms: node.options.joinTimeout, awaited: true },
    ],
  };
}

/** Retries a few times, because the other node may be about to become master (NotMasterException). */
export function onJoinRefused(node: Node, from: number): ZenStep {
  if (node.role.kind !== "joining" || node.role.master !== from) return withoutEffects(node);
  const refusals = node.role.refusals + 1;
  if (refusals >= joinAttempts) return restartPinging(node, "refused");
  return {
    state: { ...node, role: { ...node.role, refusals } },
    effects: [{ kind: "timer", name: "join-again", ms: joinRetryDelayMs, awaited: true }],
  };
}

export function retryJoin(node: Node): ZenStep {
  return node.role.kind === "joining" ? requestJoin(node, node.role.master, node.role.refusals) : withoutEffects(node);
}

export function restartPinging(node: Node, why: RetryEvent["why"]): ZenStep {
  if (node.role.kind !== "joining") return withoutEffects(node);
  const event = { type: "again", sid: node.sid, chosen: node.role.master, why } as const;
  return chainSteps(
    { state: node, effects: [{ kind: "event", event, ...(isRepeatingRounds(node) && { redundant: true as const }) }] },
    startPingRound,
  );
}

/** The node waits for join requests. Those that have already arrived count too. */
function electSelf(node: Node): ZenStep {
  const ms = Math.floor(node.options.joinTimeout / 2);
  const waiting: Node = { ...node, role: { kind: "elected" } };
  return chainSteps({ state: waiting, effects: [{ kind: "timer", name: "joins", ms, awaited: true }] }, (state) =>
    countJoins(state, state.joins),
  );
}

export function onJoinRequest(node: Node, from: number): ZenStep {
  const joins = node.joins.includes(from) ? node.joins : [...node.joins, from];
  switch (node.role.kind) {
    case "pinging":
      return withoutEffects({ ...node, joins });
    case "elected":
      return countJoins({ ...node, joins }, [from]);
    case "master": {
      const nodes = [...members(node).filter((sid) => sid !== from), from].sort((a, b) => a - b);
      return chainSteps({ state: node, effects: startFaultDetection(node, from) }, (state) => publish(state, nodes));
    }
    default:
      return { state: node, effects: [{ kind: "send", to: from, message: { kind: "join-refused" } }] };
  }
}

/** With a quorum, the node publishes a cluster state (NodeJoinController.checkPendingJoinsAndElectIfNeeded). */
function countJoins(node: Node, from: readonly number[]): ZenStep {
  const nodes = [node.sid, ...node.joins].sort((a, b) => a - b);
  const have = countEligible(node, nodes);
  const need = node.options.minimumMasterNodes;
  const event = { type: "joins", sid: node.sid, from, have, need } as const;
  const counted: ZenStep = {
    state: node,
    effects: [{ kind: "event", event, ...(isRepeatingRounds(node) && { redundant: true as const }) }],
  };
  return isQuorum(event) ? chainSteps(counted, (state) => publish(state, nodes)) : counted;
}

export function onJoinTimeout(node: Node): ZenStep {
  return node.role.kind === "elected" && node.publication === null
    ? abandonElection(node, "too-few-joins")
    : withoutEffects(node);
}

export function onJoinerGone(node: Node, gone: number): ZenStep {
  const joins = node.joins.filter((sid) => sid !== gone);
  const next = { ...node, joins };
  if (node.publication === null) return withoutEffects(next);
  const nodes = [node.sid, ...joins].sort((a, b) => a - b);
  if (countEligible(node, nodes) < node.options.minimumMasterNodes) return abandonElection(next, "too-few-joins");
  return members(node).includes(gone) ? publish(next, nodes) : withoutEffects(next);
}
