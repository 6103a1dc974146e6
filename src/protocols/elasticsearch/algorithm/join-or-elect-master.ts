import { startPingRound } from "./discover-nodes-by-ping.ts";
import type { PingRoundEvent } from "./events.ts";
import { electSelf, requestJoin } from "./join-master.ts";
import { chainSteps, isEligible, isRepeatingRounds, type Node, withoutEffects, type ZenStep } from "./node-state.ts";
import { answersBySid } from "./ping-responses.ts";
import { refuseJoins } from "./publish-cluster-state.ts";
import { chooseMaster, rankCandidates } from "./rank-master-candidates.ts";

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
