/** Simulates a scenario before any server starts, to reject it early if real servers cannot reproduce it. */
import type { Cluster, Server } from "../scenario/model/cluster.ts";
import type { ResultEvent } from "../trace/format/events.ts";
import { Simulation } from "../zookeeper/simulation/simulation-loop.ts";
import { findSettledLeader, type Partition } from "./detect-stable-ensemble.ts";
import type { LabProblem } from "./error-types.ts";

export function simulateEachStep(cluster: Cluster): ResultEvent[] {
  const simulation = new Simulation(cluster);
  return cluster.steps.map((step, index) => {
    simulation.run(step, index);
    return simulation.result();
  });
}

/**
 * A real run differs in two ways: its steps have no fixed duration, and its servers may start with other zxids.
 * Simulates both changes, and returns the first problem. `servers` have the zxids of the real run, and `expected` is
 * the state after each step of the unchanged scenario.
 */
export function checkLabRun(
  cluster: Cluster,
  servers: Server[],
  expected: readonly ResultEvent[],
): LabProblem | undefined {
  const untimed = { ...cluster, steps: cluster.steps.map(({ action }) => ({ action })) };
  const settled = simulateEachStep(untimed);
  const withLabZxids = simulateEachStep({ ...untimed, servers });
  const paused = new Set<number>();
  let partition: Partition;
  let lastTimed: LabProblem | undefined;
  for (const [index, { action, forMs }] of cluster.steps.entries()) {
    const step = index + 1;
    if (action.kind === "partition" || action.kind === "heal")
      partition = "groups" in action ? action.groups : undefined;
    for (const sid of "sids" in action ? action.sids : []) {
      if (action.kind === "pause") paused.add(sid);
      else paused.delete(sid);
    }
    if (forMs !== undefined) {
      lastTimed = { step, kind: "exact-time", ms: forMs };
      if (forMs < (settled[index]?.t ?? 0) - (settled[index - 1]?.t ?? 0)) return lastTimed;
    }
    if (rolesOf(settled[index]) !== rolesOf(expected[index])) return lastTimed;
    if (rolesOf(withLabZxids[index]) !== rolesOf(expected[index])) return { step, kind: "zxids-change-result" };
    const started = cluster.servers.filter(({ sid }) => shouldBeRunning(cluster, sid, index) && !paused.has(sid));
    if (!isSettled(cluster, started, withLabZxids[index], partition)) return { step, kind: "never-settles" };
  }
  return undefined;
}

function rolesOf(result: ResultEvent | undefined): string {
  const roles = result?.servers.map(({ state, leader }) => [state, state !== "LOOKING" && state !== "DOWN" && leader]);
  return JSON.stringify(roles);
}

function shouldBeRunning({ leader, steps }: Cluster, sid: number, index: number): boolean {
  const kinds = steps.map(({ action }) => ("sids" in action && action.sids.includes(sid) ? action.kind : undefined));
  const last = kinds.slice(0, index + 1).findLast((kind) => kind !== undefined);
  return last === undefined ? leader !== null && !kinds.includes("start") : last !== "fail" && last !== "wipe";
}

/** `active` lists the servers that should be running. If one of them is down, the result is false. */
function isSettled(cluster: Cluster, active: readonly Server[], result: ResultEvent | undefined, partition: Partition) {
  const servers = (result?.servers ?? []).filter(({ sid }) => active.some((server) => server.sid === sid));
  const learners = servers.filter(({ state }) => state === "FOLLOWING" || state === "OBSERVING");
  const statuses = servers.map(({ sid, state }) => ({
    sid,
    state: state === "DOWN" ? undefined : state,
    learners: learners.filter(({ leader }) => leader === sid).map((learner) => learner.sid),
  }));
  return findSettledLeader(cluster.servers, statuses, partition) !== undefined;
}
