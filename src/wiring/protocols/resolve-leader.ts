/** Replaces `leader` in `fail` and `pause` steps with a sid, so that clusters, traces and views know only sids. */

import type { ErrorCode } from "../../core/errors/error-codes.ts";
import { InputError, type LocatedError } from "../../core/errors/input-error.ts";
import { isMapping, mappingsIn } from "../../core/formats/object-type-guards.ts";
import type { ProtocolService } from "../../core/protocol-service.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import type { Data, Description } from "../../core/scenario/model/description.ts";
import { findLeaderSteps, type LeaderStep, replaceLeader } from "../../core/scenario/model/leader-target.ts";
import { maxLeaderSteps } from "../../core/scenario/model/limits.ts";
import { hasDifferentData } from "../../core/scenario/normalize/initial-leader.ts";
import { checkProtocolSupport, normalizeBeforeLeaderStep } from "../../core/scenario/normalize/normalize.ts";
import { protocolExtensions } from "./registry.ts";

/**
 * Runs the scenario under its own protocol, once for each step that names `leader`.
 *
 * @param rerunBy the command or option that will run the scenario again in another way, such as `compare`
 */
export async function resolveLeaderSteps(description: Description, rerunBy?: string): Promise<Description> {
  if (findLeaderSteps(description).length === 0) return description;
  const { loadProtocol } = await import("./load-protocol.ts");
  const { findLeaderBefore } = await loadProtocol(normalizeBeforeLeaderStep(description, protocolExtensions).protocol);
  return resolveLeaderStepsWith(findLeaderBefore, description, rerunBy);
}

export function resolveLeaderStepsWith(
  findLeaderBefore: ProtocolService["findLeaderBefore"],
  written: Description,
  rerunBy?: string,
): Description {
  const steps = findLeaderSteps(written);
  const excess = steps[maxLeaderSteps];
  if (excess) throw new InputError([locate(written, excess, ["tooManyLeaderSteps", maxLeaderSteps, steps.length])]);

  let description = written;
  const rerunErrors: LocatedError[] = [];
  for (const step of steps) {
    const leader = findLeader(findLeaderBefore, description, step);
    description = withLeader(description, step, leader);
    if (rerunBy) rerunErrors.push(locate(description, step, ["leaderMayDiffer", rerunBy, leader]));
  }
  if (rerunBy && mayLeaderDiffer(written)) throw new InputError(rerunErrors);
  return description;
}

/** Whether `leader` may be another server under another protocol, with other data or on real servers. */
export function mayLeaderDiffer(description: Description): boolean {
  const hasInitialLeader = typeof fieldsOf(description)["leader"] === "number";
  return findLeaderSteps(description).some((step) => !hasInitialLeader || !isFirstOwnStep(description, step));
}

function findLeader(
  findLeaderBefore: ProtocolService["findLeaderBefore"],
  description: Description,
  step: LeaderStep,
): number {
  const refuse = (fault: ErrorCode) => new InputError([locate(description, step, fault)]);
  const cluster = normalizeBeforeLeaderStep(description, protocolExtensions);
  if (wouldEvenOutData(description, cluster, step)) {
    const isFlag = description.place(["steps", step.index, step.kind]).path?.startsWith("--");
    throw refuse(["leaderUnnamed", isFlag ? "--leader" : "leader:"]);
  }

  // The cluster may begin with a generated step.
  const stepIndex = step.index + cluster.steps.length - stepsOf(description).length;
  if (stepIndex > 0) checkProtocolSupport(cluster, description, protocolExtensions);
  const leader = stepIndex === 0 ? cluster.leader : findLeaderBefore(cluster, stepIndex);

  const failed = findFailedLeaderCandidates(description, cluster, step);
  if (failed.length > 0) throw refuse(["leaderFailsTwice", failed, leader]);
  if (leader === null) throw refuse(["noLeaderAtStep", stepIndex + 1]);
  return leader;
}

/** An election that the user did not ask for would give all servers the same zxid and epoch before the step. */
function wouldEvenOutData(description: Description, cluster: Cluster, { index }: LeaderStep): boolean {
  const earlier = stepsOf(description).slice(0, index);
  if (cluster.leader !== null || earlier.some((step) => "start" in step)) return false;
  // After `--fail 3,5`, the servers that are left elect a leader with their data as given.
  const first = cluster.steps[0]?.action;
  if (index > 0 && first?.kind === "start" && first.failed) return false;
  const down = listDown(description);
  return hasDifferentData(cluster.servers.filter(({ sid }) => !down.includes(sid)));
}

/** A first step that fails `leader` may only repeat the crash of one of these servers, which are marked as failed. */
function findFailedLeaderCandidates(description: Description, cluster: Cluster, step: LeaderStep): number[] {
  if (step.kind !== "fail" || !isFirstOwnStep(description, step)) return [];
  // A container that never starts has not crashed.
  const marksServers = description.beginsWithSetup && !description.pods && !description.off;
  const [setup = {}] = marksServers ? stepsOf(description) : [];
  const { leader, servers } = cluster;
  if (leader !== null) return [setup["fail"], listDown(description)].flat().includes(leader) ? [leader] : [];
  const started = setup["start"];
  return Array.isArray(started) ? servers.map(({ sid }) => sid).filter((sid) => !started.includes(sid)) : [];
}

/** From the servers' states, an importer generates a `fail` step, a `start` step, or both in that order. */
function isFirstOwnStep(description: Description, { index }: LeaderStep): boolean {
  if (!description.beginsWithSetup) return index === 0;
  const [first = {}, second = {}] = stepsOf(description);
  return index === 1 || (index === 2 && "fail" in first && "start" in second);
}

function withLeader(description: Description, { index, kind, targets }: LeaderStep, leader: number): Description {
  const steps = stepsOf(description);
  const resolved = { ...steps[index], [kind]: replaceLeader(targets, leader) };
  return { ...description, data: { ...fieldsOf(description), steps: steps.with(index, resolved) } };
}

function locate({ place }: Description, { index, kind }: LeaderStep, fault: ErrorCode): LocatedError {
  return { ...place(["steps", index, kind]), fault };
}

function fieldsOf({ data }: Description): Readonly<Data> {
  return isMapping(data) ? data : {};
}

function stepsOf(description: Description): readonly Data[] {
  return mappingsIn(fieldsOf(description)["steps"]);
}

function listDown(description: Description): unknown[] {
  return [fieldsOf(description)["down"]].flat();
}
