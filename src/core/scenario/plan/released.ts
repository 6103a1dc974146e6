/**
 * Oddities that only released commands need. Scripts rely on their results, so they stay. None of them applies after
 * `--then`. Each comment begins with a command that needs it.
 */

import type { StepValue } from "../flags/parse-flags.ts";
import { type Description, fieldsOf } from "../model/description.ts";
import { mergeNotices } from "../model/import-notice.ts";
import { podOrderIn } from "../model/initial-states.ts";
import { isRole, type Target } from "../model/roles.ts";
import { createFirstStart, namesRole, targetsOf, type WrittenStep } from "../model/written-step.ts";
import { type Scenario, withoutListedDown } from "./scenario.ts";

type Steps = readonly WrittenStep[];

/**
 * `simulate --fail 3 --start 1,2,3`: a single `--start` that says which servers run comes before the first `--fail`.
 * A command with a word that those releases did not know runs as typed. `wiring/input/step-order.ts` finds the others that do.
 */
export function moveLateStart(values: readonly StepValue[]): readonly StepValue[] {
  const late = findLateStart(values);
  if (!late) return values;
  return values.toSpliced(late.start, 1).toSpliced(late.fail, 0, ...values.slice(late.start, late.start + 1));
}

export function findLateStart(
  values: readonly (Pick<StepValue, "flag"> & Partial<StepValue>)[],
): { start: number; fail: number } | undefined {
  const flags = values.map(({ flag }) => flag);
  const start = flags.indexOf("start");
  const fail = flags.indexOf("fail");
  if (fail === -1 || start < fail || start !== flags.lastIndexOf("start")) return undefined;
  return values.some(({ flag, stepArguments = [] }) => hasNewerWord(flag, stepArguments)) ? undefined : { start, fail };
}

function hasNewerWord(flag: StepValue["flag"], stepArguments: readonly unknown[]): boolean {
  if (flag === "members" || flag === "stop") return true;
  const roles = stepArguments.flat(2).filter(isRole);
  return flag === "fail" || flag === "pause" ? roles.some((role) => role !== "leader") : roles.length > 0;
}

/**
 * `simulate --servers 3 --fail 1,2,3 --start 1,2,3`: a `--start` that names every server gives their order, even if they
 * have all crashed. The `steps` are planned, and end with those of the `--start`.
 */
export function startsOnlyCrashed(steps: Steps, { sids, listedDown }: Scenario): boolean {
  const crashed = new Set<Target>();
  for (const { flag, targets } of steps) {
    if (flag === "fail") for (const target of targets) crashed.add(target);
    if (flag === "restart") for (const target of targets) crashed.delete(target);
  }
  // `--fail` cannot crash a server that is already down.
  for (const sid of listedDown) crashed.delete(sid);
  const started = targetsOf(steps.filter(({ flag }) => flag === "start"));
  const namesEveryServer = sids.every((sid) => started.includes(sid));
  return started.length > 0 && !namesEveryServer && started.every((target) => crashed.has(target));
}

/**
 * `simulate --servers 5 --leader 3 --fail leader --start 4 --start 5`: S4 and S5 start late. `leader` counts as S3, so
 * S4 is not treated as the server that crashed. Steps with `stop` are newer, and leave the sid open.
 */
export function findKnownLeader({ leader, saysStop }: Scenario): number | undefined {
  return leader === null || saysStop ? undefined : leader;
}

/**
 * `simulate --partition 1,2/3,4,5`: if no server runs yet, they start after a first `--partition`, in the split network.
 * Returns all the steps in that order, or undefined if no partition comes first.
 */
export function startAfterPartition(
  setup: Steps,
  history: Steps,
  own: Steps,
  scenario: Scenario,
): WrittenStep[] | undefined {
  const inSentences = movePartition(setup, history, scenario);
  const inFlags = movePartition(inSentences ?? [...setup, ...history], own, scenario);
  return inFlags ?? (inSentences && [...inSentences, ...own]);
}

function movePartition(earlier: Steps, steps: Steps, scenario: Scenario): WrittenStep[] | undefined {
  const [first, ...others] = steps;
  const isSplit = first?.flag === "partition" && !namesRole(first);
  if (!isSplit || scenario.leader !== null || steps.some((step) => step.isFirstStart)) return undefined;
  const starts = earlier.length > 0 ? earlier : [createFirstStart(withoutListedDown(scenario.sids, scenario))];
  return [first, ...starts.map((step) => ({ ...step, flag: "partition" })), ...others];
}

/**
 * `simulate --servers 5 --start 1,2,3 --stop 1 --start all`: if servers have crashed, `all` means only those.
 * `simulate --servers 3 --down 3 --start all`: as a first start, it leaves out the servers in `down`, unless only they are off.
 */
export function narrowStartAll(crashed: number[], off: number[], isFirstStart: boolean, scenario: Scenario): number[] {
  if (crashed.length > 0) return crashed;
  const unlisted = withoutListedDown(off, scenario);
  return isFirstStart && unlisted.length > 0 ? unlisted : off;
}

/**
 * `simulate table.csv --start 4 --stop 1,2 --stop leader`, where S3 leads and S4 and S5 are down: until 1.4.0, `--start`
 * discarded the servers' states. Steps that are possible only without them still do.
 */
export function ignoreStates({ states, ...description }: Description): Description {
  const data = { ...fieldsOf(description) };
  if (podOrderIn(states)) delete data.leader;
  const notices = description.notices?.filter(({ kind }) => kind !== "servers-not-started");
  return { ...description, data, notices: mergeNotices(notices, [{ kind: "ignored-states" }]) };
}
