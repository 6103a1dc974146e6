import type { ErrorCode, MessagePart } from "../core/errors/error-codes.ts";
import { InputError, type LocatedError } from "../core/errors/input-error.ts";
import { quote } from "../core/errors/quote-value.ts";
import { isMapping } from "../core/formats/object-type-guards.ts";
import { renderBlocks } from "../core/render/print.ts";
import type { Style } from "../core/render/style.ts";
import type { Cluster } from "../core/scenario/model/cluster.ts";
import type { CheckResult, CheckSettings } from "../teaching/check/check-election.ts";
import { hasOwnConditions } from "../teaching/check/find-election.ts";
import { renderCheckReport } from "../teaching/check/report.ts";
import { type CheckDocument, faultKinds, propertyNames, waitRules } from "../teaching/check/result-types.ts";

export const maxFaults = 9;
const limits = { slow: [0, 210], states: [1, 200_000_000], walks: [1, 1_000_000_000], seed: [0, 2 ** 32 - 1] } as const;

/** @param prefix the text before an option's name in errors: "--" on the command line */
export function validateCheckSettings(given: { readonly [Name in keyof CheckSettings]?: unknown }, prefix: string) {
  const errors: LocatedError[] = [];
  const report = (name: string, fault: ErrorCode) => errors.push({ path: `${prefix}${name}`, fault });
  const expect = (name: string, expected: MessagePart, found: unknown) =>
    report(name, ["expected", expected, ["written", quote(String(found))]]);
  const checkInteger = (name: string, value: unknown, [min, max]: readonly [number, number]) => {
    const isValid = typeof value === "number" && Number.isInteger(value) && value >= min && value <= max;
    if (!isValid && value !== undefined) expect(name, ["integer", min, max], value);
  };
  const checkWord = (name: string, value: unknown, words: readonly string[]) => {
    if (!words.some((word) => word === value)) expect(name, ["oneOf", words], value);
  };

  const { wait, slow, faults = {}, property, states, walks } = given;
  for (const name of ["slow", "states", "walks", "seed"] as const) checkInteger(name, given[name], limits[name]);
  if (wait !== undefined) checkWord("wait", wait, waitRules);
  if (Array.isArray(property) && property.length > 0)
    for (const name of property) checkWord("property", name, propertyNames);
  else if (property !== undefined) expect("property", ["list"], property);
  if (!isMapping(faults)) expect("faults", ["objectSuchAs", "{ loss: 1 }"], faults);
  for (const [kind, limit] of isMapping(faults) ? Object.entries(faults) : []) {
    checkWord("faults", kind, faultKinds);
    checkInteger("faults", limit, [0, maxFaults]);
  }
  if (slow !== undefined && wait !== undefined) report("slow", ["goesNotWith", `${prefix}wait`]);
  if (states !== undefined && walks !== undefined) report("states", ["goesNotWith", `${prefix}walks`]);
  if (errors.length > 0) throw new InputError(errors);
  return given as CheckSettings;
}

export function formatCheck(result: CheckResult, cluster: Cluster, format: string, style: () => Style): string {
  if (format === "json" || format === "ndjson") {
    const document: CheckDocument = { ...result, violations: result.violations.map(({ trace, ...rest }) => rest) };
    return `${JSON.stringify(document, undefined, format === "json" ? 2 : 0)}\n`;
  }
  const resolvedStyle = style();
  const scenario = {
    hasSeveralSteps: cluster.steps.length > 1,
    hasNetworkSettings: hasOwnConditions(cluster.network),
    wipesDisk: cluster.steps.some(({ action }) => action.kind === "wipe"),
  };
  return renderBlocks(renderCheckReport(result, scenario, resolvedStyle, format === "markdown"), format, resolvedStyle);
}
