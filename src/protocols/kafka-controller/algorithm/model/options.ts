export interface Partition {
  readonly name: string;
  /** Preferred leader first. */
  readonly replicas: readonly number[];
  /** In the same order as `replicas`. */
  readonly isr: readonly number[];
  readonly leader: number;
}

export interface Options {
  readonly partitions: readonly Partition[];
  /** unclean.leader.election.enable */
  readonly uncleanElection: boolean;
  /** zookeeper.session.timeout.ms */
  readonly sessionTimeout: number;
  /** replica.lag.time.max.ms */
  readonly replicaLagMs: number;
}
