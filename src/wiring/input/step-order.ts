/** Decides whether a single `--start` after a `--fail` runs where it was typed. `moveLateStart` is the alternative. */

import { InputError } from "../../core/errors/input-error.ts";
import type { LateStart, ScenarioFlags } from "../../core/scenario/flags/apply-flags.ts";
import type { Description } from "../../core/scenario/model/description.ts";
import { findNotice } from "../../core/scenario/model/import-notice.ts";
import { findLateStart, startsOnlyCrashed } from "../../core/scenario/plan/released.ts";
import { toScenario } from "../../core/scenario/plan/scenario.ts";
import { applyProtocolOptions, type ProtocolOptions } from "../protocols/parse-scenario.ts";
import { isPossible, planScenario } from "../protocols/plan-scenario.ts";

type ApplyFlags = (flags: ScenarioFlags, lateStart: LateStart) => Description;

export async function applyInOrder(
  flags: ScenarioFlags,
  apply: ApplyFlags,
  options: ProtocolOptions,
): Promise<Description> {
  return apply(flags, await chooseLateStart(flags, apply, options));
}

/** The steps after `--then` do not count, because they must not change what comes before. */
async function chooseLateStart(
  { laterSteps, ...flags }: ScenarioFlags,
  apply: ApplyFlags,
  options: ProtocolOptions,
): Promise<LateStart> {
  if (!findLateStart(flags.steps ?? [])) return "moved";
  if (await bringsServersBack(apply(flags, "restart"), options)) return "restart";
  // Scripts rely on these two trials, which ignore `--protocol`.
  const moved = apply(flags, "moved");
  if (await isPossible(moved)) return "moved";
  if (await isPossible(apply(flags, "typed"))) return "typed";
  if (await isPossible(withProtocol(moved, options))) return "moved";
  // No script relies on a refusal. If both orders are impossible, the error is about the one that the user meant.
  const meansRestart = findNotice(moved.notices, "late-start")?.withRestart !== undefined;
  return meansRestart ? "typed" : "moved";
}

/** The protocol decides which server `leader` is. Its settings are left out, because `compare` takes those of several. */
function withProtocol(description: Description, { protocol }: ProtocolOptions): Description {
  return protocol === undefined ? description : applyProtocolOptions(description, { protocol });
}

/** Only planning tells which server `--fail leader` crashes. It stops at the `--start`, because a later step may be wrong. */
export async function bringsServersBack(asRestart: Description, options: ProtocolOptions): Promise<boolean> {
  const { flagSteps = [] } = asRestart;
  const untilStart = flagSteps.slice(0, flagSteps.findLastIndex(({ flag }) => flag === "start") + 1);
  try {
    const { plan } = await planScenario(withProtocol({ ...asRestart, flagSteps: untilStart }, options));
    return startsOnlyCrashed(plan?.steps ?? [], toScenario(asRestart));
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
