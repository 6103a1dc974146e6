/**
 * What a protocol adds to cluster descriptions. Whoever reads a description hands in the parts of the protocols that it
 * may be for: nothing in this folder knows one.
 */
import type { GenericSchema } from "valibot";
import type { Action, Cluster, Network, Server, Timing } from "./cluster.ts";

/** One protocol's part: a field of the protocol's name with its options, and the commands that steps can give it. */
export interface ProtocolExtension<Options> {
  /** The shape of the field, made with the helpers of `schema/builders.ts`. */
  readonly schema: GenericSchema;
  /**
   * The protocol's options, every default filled in.
   *
   * @param written what the description has in the field, of the right shape; undefined when it has nothing
   * @throws {InputError} when the protocol has no use for this cluster, with the path of the field that rules it out
   */
  options(written: unknown, cluster: Cluster): Options;
  /** Commands that only this protocol knows, by their names: a step gives one as `command: { name: argument }`. */
  readonly commands?: Readonly<Record<string, StepCommand>>;
  /** Fields and kinds of steps that mean nothing to the protocol: a run says that it ignores them. */
  readonly ignores: readonly IgnorableField[];
}

/** The parts of several protocols, by the protocols' names. ZooKeeper's own has none. */
export type ProtocolExtensions = Readonly<Record<string, ProtocolExtension<unknown>>>;

export interface StepCommand {
  /** The shape of its argument. */
  readonly argument: GenericSchema;
  /** The argument is a list of sids, and these servers stop: a later step can `restart` them, but not `fail` them. */
  readonly stopsServers?: true;
}

/** A field, wherever in a description it stands, a kind of step, or `observer` for servers of that role. */
export type IgnorableField =
  | keyof Cluster
  | keyof Server
  | keyof Timing
  | keyof Network
  | Action["kind"]
  | "at"
  | "observer";

/** What a description says of ZooKeeper's own protocol alone: no other asks for it. */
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

/** Every command that one of the protocols knows, by its name. */
export function collectStepCommands(parts: ProtocolExtensions): Readonly<Record<string, StepCommand>> {
  return Object.assign({}, ...Object.values(parts).map(({ commands }) => commands));
}

/** The names that `protocol` may have in a description: ZooKeeper's own protocol, and all others. */
export function protocolNames(parts: ProtocolExtensions): string[] {
  return ["zookeeper", ...Object.keys(parts)];
}
