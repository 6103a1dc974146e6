/** Sent to all other nodes by a node without a master (UnicastZenPing). */
interface Ping {
  readonly kind: "ping";
  readonly round: number;
  /** Set if the sender is stuck in rounds with the same result. A step does not wait for this ping or its reply. */
  readonly vain?: true;
}

/** ZenPing.PingResponse */
interface PingResponse {
  readonly kind: "ping-response";
  readonly round: number;
  readonly master: number | null;
  readonly version: number;
}

/** MembershipAction. During an election, it is a vote. */
interface Join {
  readonly kind: "join";
}

/** NotMasterException */
interface JoinRefused {
  readonly kind: "join-refused";
}

/** PublishClusterStateAction, phase one. The simulated cluster state is just a list of nodes. */
interface Publish {
  readonly kind: "publish";
  readonly version: number;
  readonly nodes: readonly number[];
}

interface PublishAck {
  readonly kind: "publish-ack" | "publish-refused";
  readonly version: number;
}

/** PublishClusterStateAction, phase two: enough nodes have acknowledged the state. */
interface Commit {
  readonly kind: "commit";
  readonly version: number;
}

/** NodesFaultDetection. `attempt` is 1 for the regular ping, and higher for a retry. */
interface NodePing {
  readonly kind: "node-ping";
  readonly version: number;
  readonly attempt: number;
}

/** MasterFaultDetection: sent after the master has been silent for a while. */
interface MasterPing {
  readonly kind: "master-ping";
}

interface Alive {
  readonly kind: "node-alive" | "master-alive";
}

/** Tells a node that its master is no longer master, or has removed the node from the cluster. */
interface PingRejected {
  readonly kind: "not-master" | "not-in-cluster";
}

/** Tells a second master to step down (ZenDiscovery.RejoinClusterRequest). */
interface Rejoin {
  readonly kind: "rejoin";
}

export type ZenMessage =
  | Ping
  | PingResponse
  | Join
  | JoinRefused
  | Publish
  | PublishAck
  | Commit
  | NodePing
  | MasterPing
  | Alive
  | PingRejected
  | Rejoin;
