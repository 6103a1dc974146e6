/** What `--full` and `--step N` mean for the election table. */
import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import { maxScreenRows } from "../../../render/election-table/collapse-rows.ts";
import type { Symbols } from "../../../render/style.ts";
import { withoutDetours } from "../../../timeline/detours.ts";
import { excerptStep } from "../../../trace/excerpt.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { findRowsOfAllSteps } from "./build-rows.ts";
import { mergeFutileVoting } from "./futile-voting.ts";
import { addNoLeaderRows } from "./outcomes.ts";
import { plainRow, type StepRows } from "./row.ts";

interface Selection {
  /** Shows every round, and every detour, such as a server that first tries to follow the wrong leader. */
  readonly full?: boolean;
  /** Shows only this step, counted from 1. */
  readonly step?: number | undefined;
  /** Shows every round, but no detour. */
  readonly keepsRows?: boolean;
}

export interface ElectionTableOptions extends Selection {
  readonly messages: ElectionTableMessages;
  readonly signs: Symbols;
  /** The scenario's title. */
  readonly title: string | undefined;
  /** The user chooses each step at a prompt, as in `simulate --play` and the exercises of `learn`. */
  readonly isLive?: boolean;
}

export type TracePart = {
  /** All steps. */
  readonly whole: ZooKeeperView;
  /** Up to the end of the last step that is shown. */
  readonly view: ZooKeeperView;
} & (
  | { readonly kind: "run" }
  /** With `--step`. `before` ends at the start of that step. */
  | { readonly kind: "step"; readonly before: ZooKeeperView }
);

export function selectPart(trace: ZooKeeperView, { full, step }: Selection): TracePart {
  const whole = full ? trace : withoutDetours(trace);
  return step === undefined
    ? { kind: "run", whole, view: whole }
    : { kind: "step", whole, ...excerptStep(whole, step) };
}

/** The rows of all steps in `view`, each ending with its outcome. */
export function findSteps(
  view: ZooKeeperView,
  selection: Selection = {},
  maxRows = maxScreenRows(view.trace.header.cluster.servers.length),
): StepRows[] {
  const steps = addNoLeaderRows(findRowsOfAllSteps(view), view);
  return isShortened(selection) ? mergeFutileVoting(steps, maxRows, view) : steps;
}

export function isShortened({ full, step, keepsRows }: Selection): boolean {
  return !full && !keepsRows && step === undefined;
}

/** Keeps only step `number`, if one is given. The end of the step before it becomes the row "before". */
export function selectStep(number: number | undefined, steps: readonly StepRows[]): readonly StepRows[] {
  if (number === undefined) return steps;
  const at = steps.findIndex(({ segment }) => segment.number === number);
  const step = steps[at];
  const before = steps[at - 1]?.rows.at(-1);
  if (!step) return [];
  if (!before) return [step];
  return [{ ...step, rows: [plainRow({ kind: "first", isLater: true }, before), ...step.rows] }];
}
