import { validateCheckSettings } from "../app/run/run-model-checker.ts";
import { type CheckResult, type CheckSettings, checkElection } from "../zookeeper/model-checking/check-election.ts";
import { resolveCluster, type Scenario, type ScenarioOptions } from "./scenario-argument-types.ts";

/** The options of `zk-elect check`, under the same names. */
export interface CheckOptions extends CheckSettings, Pick<ScenarioOptions, "set"> {}

/**
 * Tries every order of messages in a scenario's last election and reports safety violations, like `zk-elect check`. The
 * search is exhaustive only if the result is `complete`, and only within the result's `bounds`.
 *
 * @returns the document of `zk-elect check --json`; each violation also has a `trace` for `table` and `explain`
 * @throws InputError for an invalid scenario or option, or a scenario without an election
 */
export function check(scenario: Scenario, options: CheckOptions = {}): CheckResult {
  const settings = validateCheckSettings(options, "");
  return checkElection(resolveCluster(scenario, options), settings);
}
