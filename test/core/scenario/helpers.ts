import { InputError } from "../../../src/core/errors/input-error.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";

/** Reads a scenario and returns its error messages, one per problem. */
export async function problemsOf(text: string, file: string): Promise<string[]> {
  return failure(() => readScenario(text, file));
}

/** Returns the lines of the InputError that `action` throws, or an empty list. */
export async function failure(action: () => unknown): Promise<string[]> {
  return (await refusal(action))?.message.split("\n") ?? [];
}

/** Returns the InputError that `action` throws, if any. Other errors are rethrown. */
export async function refusal(action: () => unknown): Promise<InputError | undefined> {
  try {
    await action();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
  return undefined;
}

export function read(text: string, file = "cluster.yaml"): Promise<Cluster> {
  return readScenario(text, file);
}
