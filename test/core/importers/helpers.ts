import { expect } from "vitest";
import { InputError } from "../../../src/core/errors/input-error.ts";
import { readDescription } from "../../../src/core/importers/read-scenario-text.ts";
import { applyFlags } from "../../../src/core/scenario/flags/apply-flags.ts";
import type { Description } from "../../../src/core/scenario/model/description.ts";
import { findNotice } from "../../../src/core/scenario/model/import-notice.ts";
import { serializeCluster } from "../../../src/core/scenario/normalize/to-json.ts";
import { normalize } from "../../../src/wiring/protocols/parse-scenario.ts";
import { planScenario } from "../../../src/wiring/protocols/plan-scenario.ts";
import { toFlags } from "../scenario/helpers.ts";

/**
 * The flags that a text in sentences is understood as, or undefined if it is refused. Also checks that the flags give the
 * same cluster as the text, and so the same trace.
 */
export async function flagsOf(text: string): Promise<string | undefined> {
  const description = await orUndefined(() => readDescription(text, "f"));
  const [command, ...args] = findNotice(description?.notices, "read-as")?.args ?? [];
  if (!description || !command) return undefined;
  expect(command, text).toBe("simulate");
  const flags = args.join(" ");
  const fromText = await orUndefined(() => toCluster(applyFlags(description, {})));
  const fromFlags = await orUndefined(() => toCluster(applyFlags(undefined, toFlags(flags))));
  expect(fromFlags, `${text} as ${flags}`).toEqual(fromText);
  return flags;
}

async function toCluster(description: Description) {
  return serializeCluster(normalize(await planScenario(description)));
}

async function orUndefined<Result>(action: () => Promise<Result>): Promise<Result | undefined> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
