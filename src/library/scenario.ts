/** What a program can name a cluster by. */
import { applyProtocolOptions, normalize, unknownScenarioErrorCode } from "../app/protocols/scenarios.ts";
import { InputError } from "../errors/input-error.ts";
import { pathToLocation } from "../errors/path.ts";
import { isMapping } from "../parsers/plain-data.ts";
import { canonicalize } from "../scenario/importers/aliases/canonicalize.ts";
import { builtinDescription } from "../scenario/importers/builtins.ts";
import type { Cluster, LocalizedText, Server, Timing } from "../scenario/model/cluster.ts";
import type { Description } from "../scenario/model/description.ts";
import { serializeCluster } from "../scenario/normalize/serialize.ts";
import { isValueTooDeep, maxDepth } from "../text/json-depth.ts";
import { normalizeSettings, type Settings } from "./options.ts";

/** A zxid: 64 bits as one number, or `"0x100000008"`, or `"1:8"` for epoch and counter. */
export type ZxidText = number | bigint | string;

/** A server of a description; everything but `sid` may be left out. */
export interface ServerDescription {
  readonly sid: number;
  readonly zxid?: ZxidText;
  readonly epoch?: number;
  readonly acceptedEpoch?: number;
  readonly log?: readonly ZxidText[];
  readonly snapshot?: ZxidText;
  readonly electionEpoch?: number;
  readonly role?: "participant" | "observer";
  readonly weight?: number;
  readonly group?: number;
}

/** One direction of a link, or of those of all servers, or both directions of one. */
export interface LinkDescription {
  readonly from?: number;
  readonly to?: number;
  readonly between?: readonly [number, number];
}

/** A step of a description, such as `{ fail: [3] }`. */
export type StepDescription = Readonly<Record<string, unknown>>;

/** A cluster description as a plain object, with the fields that JSON and YAML descriptions have. */
export interface ClusterDescription {
  /** A count, for sids from 1, or the servers one by one, each as its sid or with what it has. */
  readonly servers: number | readonly (number | ServerDescription)[];
  readonly title?: LocalizedText;
  readonly source?: string;
  readonly protocol?: string;
  readonly epoch?: number;
  readonly leader?: number | null;
  readonly committed?: ZxidText;
  readonly commitLogCount?: number;
  readonly release?: "3.8.0" | "3.8.5" | "3.9.3";
  readonly until?: "elected" | "established";
  readonly steps?: readonly StepDescription[];
  readonly network?: {
    readonly latency?: number | readonly [min: number, max: number];
    readonly loss?: number;
    readonly seed?: number;
    readonly slow?: readonly (LinkDescription & {
      readonly latency?: number | readonly [min: number, max: number];
      readonly loss?: number;
    })[];
    readonly cut?: readonly LinkDescription[];
  };
  readonly timing?: Partial<Timing>;
  readonly expect?: { readonly leader: number | null };
  /** What it says to a single protocol, in a field of the protocol's name. */
  readonly [protocol: string]: unknown;
}

/** The name of a built-in scenario, a description, or a cluster that was read before. */
export type Scenario = string | ClusterDescription | Cluster;

/** As `--protocol` and `--set`. */
export interface ScenarioOptions {
  /** Run it under this protocol, whichever it was meant for. */
  readonly protocol?: string;
  /** Options of protocols, and the timing: `["raft.preVote=true", "timing.tickTime=1000"]`, or as an object. */
  readonly set?: Settings;
}

/**
 * The cluster that a scenario means.
 *
 * @throws InputError with every problem and its path
 */
export function resolveCluster(scenario: Scenario, { protocol, set = [] }: ScenarioOptions = {}): Cluster {
  const settings = normalizeSettings(set);
  const isChanged = protocol !== undefined || settings.length > 0;
  if (isCluster(scenario) && !isChanged) return scenario;
  const base = typeof scenario === "string" ? described(scenario) : plain(scenario);
  return normalize(applyProtocolOptions(base, { ...(protocol !== undefined && { protocol }), set: settings }));
}

function described(name: string): Description {
  const found = builtinDescription(name);
  if (found) return found;
  throw new InputError([{ fault: unknownScenarioErrorCode(name) }]);
}

function plain(scenario: ClusterDescription | Cluster): Description {
  if (isCluster(scenario)) return { data: serializeCluster(scenario), faults: [], place: pathToLocation };
  if (isValueTooDeep(scenario)) throw new InputError([{ fault: ["deepJson", maxDepth] }]);
  return canonicalize({ data: defined(scenario, mostNested), faults: [], place: pathToLocation });
}

/** Descriptions are not nested so deeply. */
const mostNested = 10;

/** The same without fields that are undefined: programs write such for what they leave out. */
function defined(value: unknown, levels: number): unknown {
  if (typeof value !== "object" || value === null || levels === 0) return value;
  if (Array.isArray(value)) return value.map((item) => defined(item, levels - 1));
  const given = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(given.map(([name, field]) => [name, defined(field, levels - 1)]));
}

/** Whether it has been read, and every default is filled in. */
function isCluster(scenario: Scenario): scenario is Cluster {
  if (!isMapping(scenario) || !Array.isArray(scenario.servers) || !Array.isArray(scenario.steps)) return false;
  const [server] = scenario.servers as readonly Partial<Server>[];
  const isRead = typeof server?.zxid === "bigint" && server.electionEpoch !== undefined && server.role !== undefined;
  return isRead && scenario.steps.every((step) => typeof step === "object" && step !== null && "action" in step);
}
