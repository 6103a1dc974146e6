import { relative } from "node:path";
import type { Action } from "../../../core/scenario/model/cluster.ts";
import { LabError, LabTimeout } from "../errors.ts";
import type { Plan } from "../plan.ts";
import type { Prelude } from "../prelude.ts";
import type { LabRun } from "../verdict.ts";
import { type Write, type WriteReport, znodeOf } from "../writes.ts";
import { Ensemble, type EnsembleOptions } from "./ensemble.ts";

/** Starts no server. The caller must call `dispose` on the result. */
export async function createEnsembleFor(
  plan: Plan,
  options: Pick<EnsembleOptions, "keep" | "zookeeper" | "env" | "onWait"> = {},
): Promise<Ensemble> {
  const { members, ticks, settings } = plan;
  return Ensemble.create({ ...options, members, ticks, proxied: true, settings: () => settings });
}

/** The servers keep running afterwards. After a timeout, returns the results so far. `onStep` counts from 0. */
export async function runPlan(
  ensemble: Ensemble,
  plan: Plan,
  onStep: (index: number, action: Plan["actions"][number]) => void,
): Promise<LabRun> {
  const leaders: number[][] = [];
  const acknowledged: Write[] = [];
  const listChanges: LabRun["listChanges"][number][] = [];
  let writes: WriteReport | undefined;
  let preludeLines = new Map<number, number>();
  for (const [sid, disk] of plan.disks) ensemble.server(sid).writeDisk(disk);
  try {
    let release = () => {};
    if (plan.prelude) {
      const isTracked = plan.simulatedWrites?.acknowledged.some(({ step }) => step === 0) ?? false;
      const prelude = await runPrelude(ensemble, plan.prelude, isTracked);
      acknowledged.push(...prelude.acknowledged);
      release = prelude.release;
    }
    leaders.push(plan.prelude ? [plan.prelude.leader] : []);
    preludeLines = new Map(ensemble.servers.map((server) => [server.sid, server.countLogLines()]));
    for (const [index, action] of plan.actions.entries()) {
      onStep(index, action);
      if ("members" in action && action.members) {
        const { sids, members } = action;
        ensemble.setMembers(sids, members);
        listChanges.push(...sids.map((sid) => ({ sid, afterLine: ensemble.server(sid).countLogLines(), members })));
      }
      if (action.kind === "write" && action.reach) {
        release();
        const before = await ensemble.settleLeaders();
        release = await writeWithoutCommit(ensemble, action.count, action.reach, action.via);
        leaders.push(before);
        continue;
      }
      // Apply a fault before delivering held-back writes, so that it can destroy them, as in the simulation.
      const isFault = action.kind === "fail" || action.kind === "pause" || action.kind === "partition";
      if (!isFault) release();
      if (action.kind === "write" && plan.simulatedWrites) {
        acknowledged.push(...(await writeZnodes(ensemble, index + 1, action.count, action.via)));
      } else await perform(ensemble, action);
      release();
      leaders.push(await ensemble.settleLeaders());
    }
    release();
    if (plan.simulatedWrites) writes = { acknowledged, znodes: await ensemble.readZnodes() };
  } catch (error) {
    if (!(error instanceof LabTimeout)) throw error;
  }
  const logs = ensemble.servers.map((server) => ({
    file: relative(ensemble.folder, server.logFile),
    // Drop an incomplete last line, which a running server may still be writing.
    text: server.readLog().replace(/(?<=^|\n)[^\n]+$/, ""),
    preludeLines: preludeLines.get(server.sid) ?? 0,
  }));
  return { leaders, writes, listChanges, logs: logs.filter(({ text }) => text !== "") };
}

const maxElectionAttempts = 5;

/**
 * A rival elects itself unless the leader's vote reaches it within finalizeWait, which is fixed at 200 ms. So rivals
 * start last, with the leader already waiting. If a busy machine still delays the vote, everything starts afresh.
 */
async function electInitialLeader(ensemble: Ensemble, { leader, disks, rivals }: Prelude): Promise<void> {
  const sids = [...disks.keys()];
  const findWinner = () => [...rivals, leader].find((sid) => ensemble.server(sid).readStatus().state === "LEADING");
  for (let attempt = 1; ; attempt++) {
    await ensemble.start(sids.filter((sid) => !rivals.includes(sid)));
    await ensemble.launch(rivals);
    const { winner } = await ensemble.waitWhileAllRun("the first election", () => {
      const winner = findWinner();
      return winner !== undefined && { winner };
    });
    if (winner === leader) return;
    if (attempt === maxElectionAttempts)
      throw new LabError({ path: "leader", kind: "other-initial-leader", leader, winner });
    await ensemble.kill(sids);
    for (const [sid, disk] of disks) {
      ensemble.server(sid).writeDisk(disk);
      ensemble.server(sid).clearLog();
    }
  }
}

/** `release` delivers the writes that are held back from lagging followers. With `isTracked`, the others create znodes. */
async function runPrelude(ensemble: Ensemble, prelude: Prelude, isTracked: boolean) {
  const { leader, disks, writes } = prelude;
  // Keep the other servers apart, or they might elect one of themselves while `leader` is still starting.
  const openAllLinks = ensemble.hold((_, from, to) => from !== leader && to !== leader);
  await electInitialLeader(ensemble, prelude);
  openAllLinks();
  if ((await ensemble.settle()) !== leader) throw new LabTimeout("the initial leader lost its quorum");
  const releases: (() => void)[] = [];
  const acknowledged: Write[] = [];
  for (const { count, reach } of writes) {
    const reachesAll = reach.length === disks.size;
    releases.push(ensemble.hold((channel, from, to) => channel === "quorum" && from === leader && !reach.includes(to)));
    if (!reachesAll) await ensemble.write(count, { reach });
    else if (isTracked) acknowledged.push(...(await writeZnodes(ensemble, 0, count, undefined)));
    else await ensemble.write(count);
  }
  const release = () => {
    for (const each of releases) each();
  };
  return { acknowledged, release };
}

/** Only the leader and `reach` receive the writes, which stay uncommitted until the returned function is called. */
async function writeWithoutCommit(
  ensemble: Ensemble,
  count: number,
  reach: readonly number[],
  via: number | undefined,
) {
  const leader = ensemble.findLeader(via);
  const release = ensemble.hold(
    (channel, from, to) => channel === "quorum" && (from !== leader || !reach.includes(to)),
  );
  await ensemble.write(count, { via, reach });
  return release;
}

/** Returns the writes that were acknowledged. */
async function writeZnodes(ensemble: Ensemble, step: number, count: number, via: number | undefined): Promise<Write[]> {
  const leader = ensemble.findLeader(via);
  if (leader === undefined) return [];
  const replies = await ensemble.write(count, { via, znodeOf: (index) => znodeOf({ step, index }) });
  return replies.flatMap(({ isOk, zxid }, index) => (isOk ? [{ step, index, leader, zxid }] : []));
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
      await ensemble.write(action.count, { via: action.via });
      return;
    case "wait":
      return ensemble.sleep(action.ms);
    case "cut":
    case "command":
      throw new Error(`a plan cannot contain a ${action.kind} step`);
    default:
      action satisfies never;
  }
}
