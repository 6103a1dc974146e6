/** A partition's state before the first step. */
export interface Partition {
  readonly name: string;
  /** Assigned replicas, the preferred leader first. */
  readonly replicas: readonly number[];
  /** The in-sync replicas, in the same order as `replicas`. */
  readonly isr: readonly number[];
  readonly leader: number;
}

/** Kafka's scenario options. Times are in ms. */
export interface Options {
  readonly partitions: readonly Partition[];
  /** Kafka's `unclean.leader.election.enable` setting. */
  readonly uncleanElection: boolean;
  /** Kafka's `zookeeper.session.timeout.ms` setting. */
  readonly sessionTimeout: number;
  /** Kafka's `replica.lag.time.max.ms` setting. */
  readonly replicaLagMs: number;
}
