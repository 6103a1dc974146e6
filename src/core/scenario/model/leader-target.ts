/** In a `fail` or `pause` step, `leader` stands for the server that leads when the step begins. */

import { isMapping } from "../../formats/object-type-guards.ts";
import type { Description } from "./description.ts";

export const leaderTarget = "leader";

export type Target = number | typeof leaderTarget;

const stepsWithLeader = ["fail", "pause"] as const;

export function acceptsLeader(stepKind: unknown): boolean {
  return stepsWithLeader.some((kind) => kind === stepKind);
}

export function isLeaderWord(word: unknown): boolean {
  return typeof word === "string" && /^(?:(?:the )?leader|领导者|領導者|主节点|主節點)$/i.test(word.trim());
}

export interface LeaderStep {
  /** In the description's steps. */
  readonly index: number;
  readonly kind: (typeof stepsWithLeader)[number];
  readonly targets: readonly unknown[];
}

export function findLeaderSteps({ data }: Pick<Description, "data">): LeaderStep[] {
  const steps: readonly unknown[] = isMapping(data) && Array.isArray(data["steps"]) ? data["steps"] : [];
  return steps.flatMap((step, index) =>
    stepsWithLeader.flatMap((kind) => {
      const targets = isMapping(step) && step[kind];
      return Array.isArray(targets) && targets.includes(leaderTarget) ? [{ index, kind, targets }] : [];
    }),
  );
}

/** `leader,1` names S1 once if S1 leads. A sid that the user wrote twice stays, so that validation reports it. */
export function replaceLeader(targets: readonly unknown[], leader: number): unknown[] {
  const at = targets.includes(leader) ? -1 : targets.indexOf(leaderTarget);
  return targets.flatMap((target, index) => {
    if (target !== leaderTarget) return [target];
    return index === at ? [leader] : [];
  });
}
