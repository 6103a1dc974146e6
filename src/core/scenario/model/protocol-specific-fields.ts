import type { GenericSchema } from "valibot";
import type { Action, Cluster, Network, Server, Timing } from "./cluster.ts";

/** What a protocol adds to the scenario format. Callers pass it in, so that this folder imports no protocol. */
export interface ProtocolExtension<Options> {
  /** The schema of the protocol's own field, such as `raft:`. */
  readonly schema: GenericSchema;
  /** Systems that run this protocol with other defaults. Users can name one wherever they name a protocol. */
  readonly presets?: readonly string[];
  /**
   * Applies the defaults to that field, which has passed the schema and may be undefined.
   * @throws {InputError} if the protocol does not support this cluster
   */
  options(written: unknown, cluster: Cluster): Options;
  /** A step runs one with `command: { name: argument }`. */
  readonly commands?: Readonly<Record<string, StepCommand>>;
  /** Set if a leader needs a quorum of running servers, as in ZooKeeper. */
  readonly needsQuorum?: true;
  /** The user is warned if a scenario uses one of these. */
  readonly ignores: readonly IgnorableField[];
}

/** By protocol name. ZooKeeper's own protocol has none. */
export type ProtocolExtensions = Readonly<Record<string, ProtocolExtension<unknown>>>;

export interface StepCommand {
  readonly argument: GenericSchema;
  /** Set if the command stops the servers in its argument, so that a later step may restart them. */
  readonly stopsServers?: true;
}

export type IgnorableField =
  keyof Cluster | keyof Server | keyof Timing | keyof Network | Action["kind"] | "at" | "observer";

export const zookeeperOnlyFields: readonly IgnorableField[] = [
  "electionEpoch",
  "acceptedEpoch",
  "snapshot",
  "history",
  "damaged",
  "weight",
  "group",
  "committed",
  "commitLogCount",
  "release",
  "at",
  "until",
  "tickTime",
  "initLimit",
  "syncLimit",
  "finalizeWait",
  "minNotificationInterval",
  "maxNotificationInterval",
];

export function collectStepCommands(extensions: ProtocolExtensions): Readonly<Record<string, StepCommand>> {
  return Object.assign({}, ...Object.values(extensions).map(({ commands }) => commands));
}

/** Each protocol is followed by its presets. */
export function protocolNames(extensions: ProtocolExtensions): string[] {
  return ["zookeeper", ...Object.entries(extensions).flatMap(([name, { presets = [] }]) => [name, ...presets])];
}

export function presetNames(extensions: ProtocolExtensions): string[] {
  return Object.values(extensions).flatMap(({ presets = [] }) => presets);
}

/** Returns the protocol of a preset. Other names are returned unchanged. */
export function protocolOf(name: string, extensions: ProtocolExtensions): string {
  return Object.keys(extensions).find((protocol) => extensions[protocol]?.presets?.includes(name)) ?? name;
}
