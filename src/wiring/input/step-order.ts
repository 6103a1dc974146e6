/** Decides whether a single `--start` after a `--fail` runs where it was typed. `moveLateStart` is the alternative. */

import { InputError } from "../../core/errors/input-error.ts";
import type { ScenarioFlags } from "../../core/scenario/flags/apply-flags.ts";
import type { Description } from "../../core/scenario/model/description.ts";
import { findNotice } from "../../core/scenario/model/import-notice.ts";
import { findLateStart, startsOnlyCrashed } from "../../core/scenario/plan/released.ts";
import { toScenario } from "../../core/scenario/plan/scenario.ts";
import { applyProtocolOptions, type ProtocolOptions } from "../protocols/parse-scenario.ts";
import { isPossible, planScenario } from "../protocols/plan-scenario.ts";

type ApplyFlags = (flags: ScenarioFlags, options: { keepsOrder: boolean }) => Description;

export async function applyInOrder(
  flags: ScenarioFlags,
  apply: ApplyFlags,
  options: ProtocolOptions,
): Promise<Description> {
  return apply(flags, { keepsOrder: await mustKeepOrder(flags, apply, options) });
}

/** The steps after `--then` do not count, because they must not change what comes before. */
async function mustKeepOrder(
  { laterSteps, ...flags }: ScenarioFlags,
  apply: ApplyFlags,
  options: ProtocolOptions,
): Promise<boolean> {
  if (!findLateStart(flags.steps ?? [])) return false;
  const asTyped = apply(flags, { keepsOrder: true });
  if (await bringsServersBack(asTyped, options)) return true;
  // Scripts rely on these two trials, which ignore `--protocol`.
  const moved = apply(flags, { keepsOrder: false });
  if (await isPossible(moved)) return false;
  if (await isPossible(asTyped)) return true;
  // No script relies on a refusal. If both orders are impossible, the error is about the one that the user meant.
  const meansRestart = findNotice(moved.notices, "late-start")?.withRestart !== undefined;
  return meansRestart && !(await isPossible(withProtocol(moved, options)));
}

/** The protocol decides which server `leader` is. Its settings are left out, because `compare` takes those of several. */
function withProtocol(description: Description, { protocol }: ProtocolOptions): Description {
  return protocol === undefined ? description : applyProtocolOptions(description, { protocol });
}

/** Only planning tells which server `--fail leader` crashes. It stops at the `--start`, because a later step may be wrong. */
export async function bringsServersBack(asTyped: Description, options: ProtocolOptions): Promise<boolean> {
  const { flagSteps = [] } = asTyped;
  const untilStart = flagSteps.slice(0, flagSteps.findLastIndex(({ flag }) => flag === "start") + 1);
  try {
    const { plan } = await planScenario(withProtocol({ ...asTyped, flagSteps: untilStart }, options));
    return startsOnlyCrashed(plan?.steps ?? [], toScenario(asTyped));
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
