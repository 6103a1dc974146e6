/** Runs the steps of a scenario on real servers. */
import { relative } from "node:path";
import type { Action } from "../../scenario/model/cluster.ts";
import type { Plan } from "../actions.ts";
import { LabTimeout } from "../error-types.ts";
import type { Prelude } from "../initial-leader.ts";
import type { LabRun } from "../result.ts";
import { Ensemble, type EnsembleOptions } from "./ensemble.ts";

/**
 * Prepares the real ZooKeeper servers on which a scenario will run, without starting them. The caller must call
 * `dispose` on the result.
 */
export async function createEnsembleFor(
  plan: Plan,
  options: Pick<EnsembleOptions, "keep" | "zookeeper" | "env" | "onWait"> = {},
): Promise<Ensemble> {
  const { members, ticks, settings } = plan;
  return Ensemble.create({ ...options, members, ticks, proxied: true, settings: () => settings });
}

/**
 * Sets up the initial leader, if any, and runs the scenario steps. The servers keep running afterwards. After a
 * timeout, returns the results so far.
 *
 * @param onStep called with the 0-based index of each step when it begins
 */
export async function runPlan(ensemble: Ensemble, plan: Plan, onStep: (index: number) => void): Promise<LabRun> {
  const leaders: (number | null)[] = [];
  let preludeLines = new Map<number, number>();
  for (const [sid, disk] of plan.disks) ensemble.server(sid).writeDisk(disk);
  try {
    let release = plan.prelude ? await runPrelude(ensemble, plan.prelude) : () => {};
    leaders.push(plan.prelude?.leader ?? null);
    preludeLines = new Map(ensemble.servers.map((server) => [server.sid, server.readLog().split("\n").length - 1]));
    for (const [index, action] of plan.actions.entries()) {
      onStep(index);
      if (action.kind === "write" && action.reach) {
        release();
        const leader = await ensemble.settle();
        release = await writeWithoutCommit(ensemble, leader, action.count, action.reach);
        leaders.push(leader);
        continue;
      }
      // Writes from before this step may still be held back on their way to some followers. If this step is a fault,
      // apply it before delivering those writes. The fault can then destroy them, as it does in the simulation.
      const isFault = action.kind === "fail" || action.kind === "pause" || action.kind === "partition";
      if (!isFault) release();
      await perform(ensemble, action);
      release();
      leaders.push(await ensemble.settle());
    }
    release();
  } catch (error) {
    if (!(error instanceof LabTimeout)) throw error;
  }
  const logs = ensemble.servers.map((server) => ({
    file: relative(ensemble.folder, server.logFile),
    // Drop an incomplete last line, which a running server may still be writing.
    text: server.readLog().replace(/(?<=^|\n)[^\n]+$/, ""),
    preludeLines: preludeLines.get(server.sid) ?? 0,
  }));
  return { leaders, logs: logs.filter(({ text }) => text !== "") };
}

/**
 * Brings real ZooKeeper servers into a scenario's initial state. First gets `leader` elected, then sends writes until
 * each server has the wanted zxid.
 *
 * If a follower must lag behind, the last writes to it are held back.
 *
 * @returns a function that delivers those writes
 */
async function runPrelude(ensemble: Ensemble, { leader, disks, writes }: Prelude): Promise<() => void> {
  // Make sure that `leader` wins: block all traffic between the other servers during the election. Otherwise they might
  // elect one of themselves while `leader` is still starting.
  const openAllLinks = ensemble.hold((_, from, to) => from !== leader && to !== leader);
  await ensemble.start([...disks.keys()]);
  await ensemble.waitFor("the first election", () => ensemble.server(leader).readStatus().state === "LEADING");
  openAllLinks();
  if ((await ensemble.settle()) !== leader) throw new LabTimeout("the initial leader lost its quorum");
  const releases: (() => void)[] = [];
  for (const { count, reach } of writes) {
    const reachesAll = reach.length === disks.size;
    releases.push(ensemble.hold((channel, from, to) => channel === "quorum" && from === leader && !reach.includes(to)));
    await ensemble.write(count, reachesAll ? undefined : reach);
  }
  return () => {
    for (const release of releases) release();
  };
}

/**
 * Sends writes to real servers, but lets only the leader and the servers in `reach` receive them. The writes stay
 * uncommitted until you call the returned function.
 */
async function writeWithoutCommit(ensemble: Ensemble, leader: number | null, count: number, reach: readonly number[]) {
  const release = ensemble.hold(
    (channel, from, to) => channel === "quorum" && (from !== leader || !reach.includes(to)),
  );
  await ensemble.write(count, reach);
  return release;
}

async function perform(ensemble: Ensemble, action: Action): Promise<void> {
  switch (action.kind) {
    case "start":
    case "restart":
      return ensemble.start(action.sids);
    case "fail":
      return ensemble.kill(action.sids);
    case "pause":
      return ensemble.pause(action.sids);
    case "resume":
      return ensemble.resume(action.sids);
    case "wipe":
      for (const sid of action.sids) ensemble.server(sid).wipe();
      return;
    case "partition":
      return ensemble.partition(action.groups);
    case "heal":
      return ensemble.heal();
    case "write":
      return ensemble.write(action.count);
    case "wait":
      return ensemble.sleep(action.ms);
    case "cut":
    case "command":
      throw new Error(`a plan cannot contain a ${action.kind} step`);
  }
}
