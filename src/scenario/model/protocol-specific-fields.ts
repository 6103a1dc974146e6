/**
 * Defines how a protocol such as Raft adds its own options and steps to the scenario format. Callers pass these
 * additions in, so the scenario code imports no protocol.
 */
import type { GenericSchema } from "valibot";
import type { Action, Cluster, Network, Server, Timing } from "./cluster.ts";

/** What a protocol adds to the scenario format: a field for its options, such as `raft:`, and its own kinds of step. */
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
  /** The protocol's extra commands, by name. A scenario step runs one with `command: { name: argument }`. */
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
  readonly argument: GenericSchema;
  /**
   * Set if the command stops the servers in its argument, like Kafka's `shut-down`. Validation then allows a later
   * scenario step to restart them.
   */
  readonly stopsServers?: true;
}

/** A scenario feature that some protocols ignore: a field name, a kind of step, or "observer". */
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

export function collectStepCommands(extensions: ProtocolExtensions): Readonly<Record<string, StepCommand>> {
  return Object.assign({}, ...Object.values(extensions).map(({ commands }) => commands));
}

export function protocolNames(extensions: ProtocolExtensions): string[] {
  return ["zookeeper", ...Object.keys(extensions)];
}
