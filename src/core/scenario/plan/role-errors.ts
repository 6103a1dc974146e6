/** Refuses a role that means no server, or that probably does not mean what the user expects. */

import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError } from "../../errors/input-error.ts";
import { compareZxids } from "../../zxid.ts";
import { hasDifferentData } from "../different-data.ts";
import { explainFlagErrors } from "../flags/flag-errors.ts";
import type { Cluster } from "../model/cluster.ts";
import type { PlannedDescription } from "../model/description.ts";
import { maxRoleSteps } from "../model/limits.ts";
import { isAboutStopped, type Role } from "../model/roles.ts";
import { namesRole, targetsOf, type WrittenStep } from "../model/written-step.ts";
import { describePlan, type Plan } from "./plan.ts";

/** The scenario, ready to run until a step that names a role. That step is `index` in the plan, and `clusterIndex` in the cluster. */
export interface Run {
  readonly plan: Plan;
  readonly description: PlannedDescription;
  readonly index: number;
  readonly cluster: Cluster;
  readonly clusterIndex: number;
  leaderBefore(clusterIndex: number): number | null;
}

export function refuseTooManyRoles(plan: Plan): void {
  const paths = plan.steps.flatMap((step, index) => (namesRole(step) ? [["steps", index, step.kind]] : []));
  const excess = paths[maxRoleSteps];
  if (!excess) return;
  const place = describePlan(plan).place(excess);
  throw new InputError([{ ...place, fault: ["tooManyLeaderSteps", maxRoleSteps, paths.length] }]);
}

export function refuseUnclearLeader(step: WrittenStep, run: Run): void {
  const targets = [...step.targets, ...step.sides.flat()];
  if (isAboutStopped(step.kind) || !(targets.includes("leader") || targets.includes("follower"))) return;
  // After `--then`, the user has seen the run so far, so these two mistakes are impossible.
  if (!step.continues && wouldEvenOutData(run)) {
    refuse(["leaderUnnamed", step.flag ? "--leader" : "leader:", findBestVoter(run)], step, run);
  }
  const failed = !step.continues && step.kind === "fail" && targets.includes("leader") ? findFailedLeaders(run) : [];
  const leader = run.leaderBefore(run.clusterIndex);
  if (failed.length > 0) refuse(["leaderFailsTwice", failed, leader], step, run);
  if (leader === null) refuse(["noLeaderAtStep", run.clusterIndex + 1], step, run);
}

/** Whether the step could have a leader only after an election that the user did not ask for. */
function wouldEvenOutData({ plan, index, cluster }: Run): boolean {
  if (cluster.leader !== null || plan.steps.slice(0, index).some(({ kind }) => kind === "start")) return false;
  const first = cluster.steps[0]?.action;
  if (first?.kind === "start" && first.failed !== undefined) return false;
  return hasDifferentData(cluster.servers.filter(({ sid }) => !plan.scenario.listedDown.includes(sid)));
}

/** A real leader has the newest data, so only such a server makes a good example. */
function findBestVoter({ plan, cluster }: Run): number {
  const voters = cluster.servers.filter(
    ({ sid, role, weight }) => role === "participant" && weight !== 0 && !plan.scenario.listedDown.includes(sid),
  );
  const ranked = voters.toSorted((a, b) => a.epoch - b.epoch || compareZxids(a.zxid, b.zxid) || a.sid - b.sid);
  return ranked.at(-1)?.sid ?? 1;
}

/** The servers that the input describes as down, and that may have led. A first `fail leader` may only repeat their crash. */
function findFailedLeaders({ plan, index, cluster }: Run): number[] {
  const { setup, scenario } = plan;
  if (index !== setup.length) return [];
  const [first] = setup;
  const { leader, servers } = cluster;
  if (leader !== null) {
    const crashed = first?.kind === "fail" ? first.targets : [];
    return crashed.includes(leader) || scenario.listedDown.includes(leader) ? [leader] : [];
  }
  // A container that never starts has not crashed.
  if (scenario.states.containers || first?.kind !== "start") return [];
  return servers.map(({ sid }) => sid).filter((sid) => !targetsOf(setup).includes(sid));
}

export function refuseNoMatch(role: Role, step: WrittenStep, run: Run): never {
  const { kind, flag } = step;
  const number = run.clusterIndex + 1;
  if (kind === "start" || !isAboutStopped(kind)) {
    return refuse(role === "all" ? ["noServerAtStep", number] : ["noFollowerAtStep", number], step, run);
  }
  const isPause = kind === "resume";
  const crash = flag === "start" ? "stop" : "fail";
  const earlier = `${isPause ? "pause" : crash} ${role}`;
  const example = flag ? `--${earlier} --${flag} ${role}` : `[${earlier}, ${kind} ${role}]`;
  return refuse(["noneStopped", number, role, isPause ? "paused" : "down", example], step, run);
}

function refuse(fault: ErrorCode, { kind }: WrittenStep, { description, index }: Run): never {
  throw new InputError(explainFlagErrors([{ ...description.place(["steps", index, kind]), fault }], description));
}
