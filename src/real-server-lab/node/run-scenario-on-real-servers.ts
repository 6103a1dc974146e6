/** Runs the steps of a scenario on real servers. */
import { relative } from "node:path";
import type { Action } from "../../scenario/model/cluster.ts";
import { LabTimeout } from "../error-types.ts";
import type { LabRun } from "../real-server-run-result.ts";
import type { Plan } from "../scenario-to-server-actions.ts";
import type { Prelude } from "../set-up-initial-leader.ts";
import { Ensemble, type EnsembleOptions } from "./local-zookeeper-ensemble.ts";

/** Creates the servers for a plan without starting them. The caller must call `dispose` on the result. */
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
      // Inject a fault before releasing the delayed writes, so that the real servers can lose them as in the
      // simulation.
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
 * Brings real servers into the scenario's initial state: elects the planned leader, then writes until each server has
 * its planned zxid.
 *
 * @returns a function that releases the writes held back from followers that need an older zxid
 */
async function runPrelude(ensemble: Ensemble, { leader, disks, writes }: Prelude): Promise<() => void> {
  // Let the servers talk only to the planned leader until it has won. If it starts slowly, they might elect another.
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
 * Sends writes that reach only the leader and the servers in `reach`. They stay uncommitted until the returned function
 * is called.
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
