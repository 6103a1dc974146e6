import { InputError } from "../../../src/core/errors/input-error.ts";
import {
  applyFlags,
  type ScenarioFlags,
  type StepFlag,
  stepFlags,
} from "../../../src/core/scenario/flags/apply-flags.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { serializeStep } from "../../../src/core/scenario/normalize/to-json.ts";
import { normalize, readDescription, readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";
import { planScenario } from "../../../src/wiring/protocols/plan-scenario.ts";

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

/** Leaves out `renamed`, so that inputs which differ only in their names are equal. */
export async function read(text: string, file = "cluster.yaml"): Promise<Cluster> {
  const { renamed, ...cluster } = await readScenario(text, file);
  return cluster;
}

/** Splits a command line such as `--servers 3 --fail 3 --then --heal`. */
export function toFlags(line: string): ScenarioFlags {
  const flags: Record<string, string> = {};
  const steps: StepFlag[] = [];
  let laterSteps: StepFlag[] | undefined;
  for (const [, name = "", text = ""] of line.matchAll(/--(\w+)(?: (?!--)(.*?))?(?= --|$)/g)) {
    const flag = stepFlags.find((one) => one === name);
    if (name === "then") laterSteps = [];
    else if (flag) (laterSteps ?? steps).push({ flag, text });
    else flags[name] = text;
  }
  return { ...flags, ...(steps.length > 0 && { steps }), ...(laterSteps && { laterSteps }) };
}

/** Reads a scenario as a command does. An empty `file` stands for flags alone. */
export async function load(file: string, line = "") {
  const written = file === "" ? undefined : await readDescription(file, "f");
  const description = await planScenario(applyFlags(written, toFlags(line)));
  return { description, cluster: normalize(description) };
}

/** Such as `start 1,2; partition 1/2`. */
export function formatSteps({ steps }: Cluster): string {
  const formatValue = (value: unknown) =>
    Array.isArray(value) && Array.isArray(value[0]) ? value.join("/") : String(value);
  const formatFields = (step: object) => Object.entries(step).map(([name, value]) => `${name} ${formatValue(value)}`);
  return steps.map((step) => formatFields(serializeStep(step)).join(" ")).join("; ");
}

/** Returns `path code` for each problem. */
export async function faultsOf(action: () => unknown): Promise<string[]> {
  const faults = (await refusal(action))?.faults ?? [];
  return faults.map(({ path = "", fault }) => `${path} ${fault[0]}`.trim());
}
