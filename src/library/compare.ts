import { comparableProtocolNames } from "../app/protocols/protocol-names.ts";
import {
  type ComparedProtocol,
  compareProtocols as compareSystems,
  formatComparison,
  loadComparedProtocols,
  maxRuns,
} from "../app/run/compare.ts";
import { unknownNameErrorCode } from "../errors/did-you-mean.ts";
import { InputError } from "../errors/input-error.ts";
import { pathToLocation } from "../errors/path.ts";
import { serializeCluster } from "../scenario/normalize/serialize.ts";
import { type TextOptions, validateFormat } from "./options.ts";
import { resolveCluster, type Scenario, type ScenarioOptions } from "./scenario.ts";
import { createStyle } from "./style.ts";

const formats = ["text", "markdown", "csv", "json"] as const;

/** The options of `zk-elect compare`, under the same names. */
export interface CompareOptions extends TextOptions, Pick<ScenarioOptions, "set"> {
  readonly format?: (typeof formats)[number];
  /** Default: all that have a use for the scenario. */
  readonly protocols?: string | readonly string[];
  /** Run each so often, with one seed after another. */
  readonly runs?: number;
}

/**
 * The same cluster and the same failure under several protocols, as `zk-elect compare` prints it.
 *
 * @throws InputError for what is wrong with the scenario or the options, and for a protocol that was asked for and cannot run it
 */
export async function compare(scenario: Scenario, options: CompareOptions = {}): Promise<string> {
  const { protocols, runs } = options;
  const format = validateFormat(options.format ?? "text", formats);
  const style = createStyle(options);
  const names = protocols === undefined ? comparableProtocolNames : protocolsNamed(protocols);
  if (runs !== undefined) checkRuns(runs);
  const cluster = resolveCluster(scenario, options);
  const description = { data: serializeCluster(cluster), faults: [], place: pathToLocation };
  const systems: ComparedProtocol[] = await loadComparedProtocols(
    names,
    cluster,
    description,
    new Set(protocols && names),
    () => {},
  );
  const comparison = compareSystems(systems, cluster, runs);
  return formatComparison(comparison, systems, format === "text" ? "table" : format, () => style);
}

/** A list, or its names with commas between them, as the command line has them. */
function protocolsNamed(protocols: string | readonly string[]): readonly string[] {
  const names = [protocols].flat().flatMap((name) => String(name).split(","));
  const unknown = names.filter((name) => !comparableProtocolNames.includes(name));
  if (names.length === 0) throw new InputError([{ path: "protocols", fault: ["emptyFile"] }]);
  if (unknown.length === 0) return names;
  const faults = unknown.map((name) => unknownNameErrorCode("protocol", name, comparableProtocolNames));
  throw new InputError(faults.map((fault) => ({ path: "protocols", fault })));
}

function checkRuns(runs: number): void {
  if (Number.isInteger(runs) && runs >= 1 && runs <= maxRuns) return;
  const fault = ["expected", ["integer", 1, maxRuns], ["written", String(runs)]] as const;
  throw new InputError([{ path: "runs", fault: [...fault] }]);
}
