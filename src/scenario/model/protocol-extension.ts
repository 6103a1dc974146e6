/**
 * The interface through which a protocol adds options and commands to scenarios. Callers pass the extensions in, so
 * this folder depends on no particular protocol.
 */
import type { GenericSchema } from "valibot";
import type { Action, Cluster, Network, Server, Timing } from "./cluster.ts";

/** A protocol's additions to the scenario format: an options field named after the protocol, and step commands. */
export interface ProtocolExtension<Options> {
  /**
   * The schema of the protocol's options in a scenario, such as the `raft:` field. Build it with
   * `scenario/schema/valibot-helpers.ts`.
   */
  readonly schema: GenericSchema;
  /**
   * Returns the protocol's options with all defaults applied.
   *
   * @param written the schema-checked options field, or undefined if the scenario has none
   * @throws {InputError} if the protocol does not support this cluster; the error has the path of the offending field
   */
  options(written: unknown, cluster: Cluster): Options;
  /** The protocol's own step commands, by name. A step invokes one as `command: { name: argument }`. */
  readonly commands?: Readonly<Record<string, StepCommand>>;
  /**
   * The scenario fields and step kinds that have no effect under this protocol. The user is warned if a scenario uses
   * one.
   */
  readonly ignores: readonly IgnorableField[];
}

/** Protocol extensions, keyed by protocol name. ZooKeeper's own protocol has none. */
export type ProtocolExtensions = Readonly<Record<string, ProtocolExtension<unknown>>>;

export interface StepCommand {
  /** The schema of the argument of a protocol's step command (`command: { name: argument }`). */
  readonly argument: GenericSchema;
  /**
   * Set if a protocol's step command stops the servers whose sids are its argument. A later step can `restart` those
   * servers, but not `fail` them.
   */
  readonly stopsServers?: true;
}

/**
 * The name of something in a scenario that a protocol may ignore: a field at any level, a kind of step, or `observer`
 * for servers with that role.
 */
export type IgnorableField =
  | keyof Cluster
  | keyof Server
  | keyof Timing
  | keyof Network
  | Action["kind"]
  | "at"
  | "observer";

/** The scenario fields that only ZooKeeper's own protocol uses. */
export const zookeeperOnlyFields: readonly IgnorableField[] = [
  "electionEpoch",
  "acceptedEpoch",
  "snapshot",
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

/** Returns the step commands of all protocols, keyed by command name. */
export function collectStepCommands(parts: ProtocolExtensions): Readonly<Record<string, StepCommand>> {
  return Object.assign({}, ...Object.values(parts).map(({ commands }) => commands));
}

/** Returns the valid values of a scenario's `protocol` field. */
export function protocolNames(parts: ProtocolExtensions): string[] {
  return ["zookeeper", ...Object.keys(parts)];
}
