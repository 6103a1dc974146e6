/** The terminal and the page share this judge, so it must run in a browser. */
import { conclusionOf } from "../../../core/explain/conclusion.ts";
import type { Loss } from "../../../core/explain/explanation.ts";
import { sidsOf } from "../../../core/lists.ts";
import { timelineOf } from "../../../core/timeline/timeline.ts";
import { isQuorum } from "../../../core/trace/cluster/quorum.ts";
import { parseStep, serversOf } from "../../../core/trace/parse-step.ts";
import type { Step, ZooKeeperView } from "../../../core/trace/trace-view.ts";
import { shortZxid } from "../../../core/zxid.ts";
import { type AllowedStep, countSetupSteps, type Exercise } from "./exercises.ts";

/** A rule of the exercise that a step breaks. */
export type Refusal =
  | { readonly kind: "not-allowed"; readonly allowed: readonly AllowedStep[] }
  | { readonly kind: "spared"; readonly sid: number }
  | { readonly kind: "already-split" | "not-two-sides" | "write-without-leader" }
  | { readonly kind: "too-many-steps"; readonly limit: number };

interface Rivals {
  readonly leader: number;
  readonly wanted: number;
}

/** Why the goal is not reached. */
export type Miss =
  | { readonly kind: "still-serving" | "no-election"; readonly leader: number }
  | { readonly kind: "too-few-voters"; readonly running: number; readonly voters: number }
  | { readonly kind: "no-majority-side" }
  | { readonly kind: "too-few-leaders"; readonly leader: number | undefined }
  | (Rivals & { readonly kind: "absent" | "cut-off" | "sid" })
  | (Rivals & { readonly kind: "epoch" | "zxid"; readonly higher: string; readonly lower: string });

/** An exercise is `open` while steps are left. */
export type Verdict = { readonly stepsUsed: number; readonly leaders: readonly number[] } & (
  | { readonly state: "open" | "solved" }
  | { readonly state: "missed"; readonly miss: Miss }
  | { readonly state: "refused"; readonly refusal: Refusal }
);

/** `view` is the trace of the setup and the learner's steps. A step that names several servers counts once for each. */
export function judge(exercise: Exercise, view: ZooKeeperView): Verdict {
  const steps = view.steps.slice(countSetupSteps(exercise));
  const stepsUsed = steps.reduce((sum, { step }) => sum + (serversOf(parseStep(step.action))?.length ?? 1), 0);
  const leaders = sidsOf(view.leadersAt(view.trace.events.length));
  const progress = { stepsUsed, leaders };
  const limit = exercise.solution.length;

  for (const step of steps) {
    const refusal = findRefusal(exercise, step, view);
    if (refusal) return { ...progress, state: "refused", refusal };
  }
  if (stepsUsed > limit) return { ...progress, state: "refused", refusal: { kind: "too-many-steps", limit } };
  if (stepsUsed < limit) return { ...progress, state: "open" };

  const miss = findMiss(exercise, leaders, view);
  return miss ? { ...progress, state: "missed", miss } : { ...progress, state: "solved" };
}

/** `kind` is the kind of a step, or the name of a step flag. */
export function isAllowed({ allowed }: Exercise, kind: string): boolean {
  const sameKinds: Readonly<Record<string, AllowedStep>> = { restart: "start", stop: "fail" };
  return allowed.some((allowedKind) => allowedKind === (sameKinds[kind] ?? kind));
}

function findRefusal(exercise: Exercise, { step, from, to }: Step, view: ZooKeeperView): Refusal | undefined {
  const { allowed, spared } = exercise;
  const { kind, fail, write, partition } = parseStep(step.action);
  if (!isAllowed(exercise, kind) || write?.reach) return { kind: "not-allowed", allowed };
  if (spared !== undefined && fail?.includes(spared)) return { kind: "spared", sid: spared };
  if (write && view.leadersAt(from).length === 0) return { kind: "write-without-leader" };
  if (partition && countSides(view, from) > 1) return { kind: "already-split" };
  if (partition && countSides(view, to) !== 2) return { kind: "not-two-sides" };
  return undefined;
}

/** A side on which no server runs does not count, so a split need not name the servers that are down. */
function countSides(view: ZooKeeperView, moment: number): number {
  const running = [...view.servers.at(moment).values()].filter(({ presence }) => presence === "up");
  return new Set(running.map(({ reaches }) => reaches?.join())).size;
}

function findMiss({ goal }: Exercise, leaders: readonly number[], view: ZooKeeperView): Miss | undefined {
  if (goal === "two-leaders") return leaders.length === 2 ? undefined : { kind: "too-few-leaders", leader: leaders[0] };
  const { answer, others } = conclusionOf(view);
  if (answer.kind !== "none" && answer.leader !== goal.leader) {
    const loss = others.find(({ sid }) => sid === goal.leader);
    if (!loss) return { kind: "still-serving", leader: answer.leader };
    if (answer.kind === "in-office") return { kind: "no-election", leader: answer.leader };
    return toMiss(loss, answer.leader, view);
  }
  if (answer.kind === "none" && goal.leader !== null) {
    if (isQuorum(answer.support)) return { kind: "no-majority-side" };
    return { kind: "too-few-voters", running: answer.support.have, voters: answer.support.of };
  }
  return undefined;
}

function toMiss({ sid, criterion, own, winner }: Loss, leader: number, view: ZooKeeperView): Miss {
  const rivals = { leader, wanted: sid };
  // A `Loss` also compares the vote of a server that started after the election, to show that it would have lost.
  const decision = timelineOf(view).terms.findLast((term) => term.sid === leader)?.decision;
  if (decision && view.servers.of(sid, decision.index)?.presence !== "up") return { ...rivals, kind: "absent" };
  if (criterion === "peerEpoch" && own && winner) {
    return { ...rivals, kind: "epoch", higher: String(winner.peerEpoch), lower: String(own.peerEpoch) };
  }
  if (criterion === "zxid" && own && winner) {
    return { ...rivals, kind: "zxid", higher: shortZxid(winner.zxid), lower: shortZxid(own.zxid) };
  }
  if (criterion === "sid" || criterion === "cut-off") return { ...rivals, kind: criterion };
  return { ...rivals, kind: "absent" };
}
