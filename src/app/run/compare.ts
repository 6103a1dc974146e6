/** The same cluster, and the same failure, under several protocols. */
import type { Comparison } from "../../compare/comparison.ts";
import { differencesOf } from "../../compare/find-differences.ts";
import type { Row } from "../../compare/row.ts";
import { Gathering } from "../../compare/statistics.ts";
import type { Fault } from "../../errors/error-codes.ts";
import { InputError, type PlacedFault } from "../../errors/input-error.ts";
import { compareMessagesOf } from "../../locales/index.ts";
import type { MeasuredRuns, System } from "../../protocols/api/protocol-service.ts";
import { comparisonBlocks } from "../../render/compare/blocks.ts";
import { comparisonToCsv } from "../../render/compare/csv.ts";
import { comparisonJson } from "../../render/compare/json.ts";
import { blocksToMarkdown } from "../../render/markdown.ts";
import { type Style, signsOf } from "../../render/style.ts";
import { blocksToText } from "../../render/text.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
import { maxSeed } from "../../scenario/model/limits.ts";
import { underProtocol } from "../../scenario/normalize/protocol-options.ts";
import { traceHeader } from "../../simulation/header.ts";
import { systemOf } from "../protocols/load-protocol.ts";
import { protocols } from "../protocols/registry.ts";
import { checkUse } from "../protocols/scenarios.ts";

/** Every protocol that can be compared, ZooKeeper's own first. */
export const comparedNames: readonly string[] = ["zookeeper", ...Object.keys(protocols)];

/** More runs than that take minutes, and tell nothing more. */
export const maxRuns = 100_000;

/** A protocol, and its runs of the cluster. */
export interface ComparedSystem extends MeasuredRuns {
  readonly name: string;
  readonly decides: System["decides"];
}

/**
 * Those of these protocols that can run the cluster.
 *
 * @param description where the cluster comes from
 * @param asked those of which it is an error that they cannot
 * @param leftOut told of each other one that cannot, and why
 * @throws InputError for what is wrong in what the description says to a protocol
 */
export async function comparedSystems(
  names: readonly string[],
  cluster: Cluster,
  description: Description,
  asked: ReadonlySet<string>,
  leftOut: (name: string, faults: readonly PlacedFault[]) => void,
): Promise<ComparedSystem[]> {
  const systems: ComparedSystem[] = [];
  for (const name of names) {
    try {
      const own = underProtocol(cluster, name);
      checkUse(own, description);
      const { decides, measured } = await systemOf(name);
      systems.push({ name, decides, ...measured(own) });
    } catch (error) {
      if (asked.has(name) || !(error instanceof InputError) || error.faults.some(isMistake)) throw error;
      leftOut(name, error.faults);
    }
  }
  return systems;
}

/** What a protocol cannot run. Every other fault is a mistake in what is written for it. */
const cannotRun: readonly string[] = ["noInSync", "tooFewEligible"] satisfies Fault[0][];

function isMistake({ fault }: PlacedFault): boolean {
  return !cannotRun.includes(fault[0]);
}

/**
 * Runs them all.
 *
 * @param runs how often, each time with the next seed; undefined: once, and no statistics
 * @param progress told after each run how many a system has made
 */
export function compare(
  systems: readonly ComparedSystem[],
  cluster: Cluster,
  runs: number | undefined,
  progress: (system: string, done: number) => void = () => {},
): Comparison {
  const { seed } = cluster.network;
  const count = runs ?? 1;
  const header = traceHeader(cluster);
  const rows = systems.map((one) => rowOf(one, seed, runs, (done) => progress(one.name, done)));
  const seeds = [seed, seedAfter(seed, count - 1)] as const;
  return { header, rows, differences: differencesOf(rows, header.cluster), count, seeds };
}

/** Behind the last seed comes the first. */
function seedAfter(seed: number, many: number): number {
  return (seed + many) % (maxSeed + 1);
}

function rowOf(
  { name, run }: ComparedSystem,
  seed: number,
  count: number | undefined,
  done: (runs: number) => void,
): Row {
  const first = run(seed);
  const row = { protocol: name, ...first.run };
  if (count === undefined) return row;
  const gathering = new Gathering();
  gathering.add(first.run);
  // What draws nothing comes to the same with every seed.
  if (first.drawn) {
    for (let at = 1; at < count; at++) {
      gathering.add(run(seedAfter(seed, at), true).run);
      done(at + 1);
    }
  }
  return { ...row, runs: gathering.finish(first.drawn) };
}

/** A comparison as it is printed. */
export function comparisonText(
  comparison: Comparison,
  systems: readonly Pick<ComparedSystem, "name" | "decides">[],
  format: "table" | "markdown" | "csv" | "json",
  style: () => Style,
): string {
  const look = style();
  const { language } = look.messages;
  const decides = new Map(systems.map((one) => [one.name, one.decides(language)]));
  if (format === "json") return comparisonJson(comparison, decides, language);
  if (format === "csv") return comparisonToCsv(comparison.rows, decides);
  const words = {
    tables: look.messages,
    compare: compareMessagesOf(language),
    decides,
    signs: signsOf(look.ascii),
  };
  const blocks = comparisonBlocks(comparison, words);
  return format === "markdown" ? blocksToMarkdown(blocks) : blocksToText(blocks, look);
}
