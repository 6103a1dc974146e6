/** A Kafka partition's state before the first scenario step. */
export interface Partition {
  readonly name: string;
  /** The brokers that hold a replica of the partition, preferred leader first. */
  readonly replicas: readonly number[];
  /** The in-sync replicas, in the same order as `replicas`. */
  readonly isr: readonly number[];
  readonly leader: number;
}

/** Kafka's scenario options. Times are in ms. */
export interface Options {
  readonly partitions: readonly Partition[];
  /**
   * Whether a replica that is out of sync may become a partition's leader (Kafka's `unclean.leader.election.enable`).
   */
  readonly uncleanElection: boolean;
  /** Timeout of a broker's ZooKeeper session, in ms (Kafka's `zookeeper.session.timeout.ms`). */
  readonly sessionTimeout: number;
  /**
   * How long a follower may go without fetching before it is out of sync, in ms (Kafka's `replica.lag.time.max.ms`).
   */
  readonly replicaLagMs: number;
}
