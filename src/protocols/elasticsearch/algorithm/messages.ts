/** The messages between nodes. Each comment names the Elasticsearch class that the message models. */

/** Sent to all other nodes by a node without a master (UnicastZenPing). `round` identifies the ping round. */
interface Ping {
  readonly kind: "ping";
  readonly round: number;
  /**
   * Set if the sender's earlier ping rounds kept giving the same result. The simulation then treats the ping and its
   * reply as heartbeats, and does not wait for them.
   */
  readonly vain?: true;
}

/** The reply to a ping: the sender's master and cluster state version (ZenPing.PingResponse). */
interface PingResponse {
  readonly kind: "ping-response";
  readonly round: number;
  readonly master: number | null;
  readonly version: number;
}

/** A request to join the receiver's cluster (MembershipAction). During an election, it acts as a vote. */
interface Join {
  readonly kind: "join";
}

/** The reply to a join request if the receiver is not the master (NotMasterException). */
interface JoinRefused {
  readonly kind: "join-refused";
}

/** Phase one of publishing a cluster state (PublishClusterStateAction). Only its node list is modelled. */
interface Publish {
  readonly kind: "publish";
  readonly version: number;
  readonly nodes: readonly number[];
}

interface PublishAck {
  readonly kind: "publish-ack" | "publish-refused";
  readonly version: number;
}

/** Phase two of publishing (PublishClusterStateAction): enough nodes have the state, so the receiver can apply it. */
interface Commit {
  readonly kind: "commit";
  readonly version: number;
}

/**
 * A master checks that a node is alive (NodesFaultDetection). The simulation treats the first attempt as a routine
 * heartbeat, and retries as ordinary messages.
 */
interface NodePing {
  readonly kind: "node-ping";
  readonly version: number;
  readonly attempt: number;
}

/** A node checks that its master is alive after a timeout (MasterFaultDetection). */
interface MasterPing {
  readonly kind: "master-ping";
}

interface Alive {
  readonly kind: "node-alive" | "master-alive";
}

/** A negative reply to a node's ping: the sender is not a master, or the node is not in its cluster. */
interface PingRejected {
  readonly kind: "not-master" | "not-in-cluster";
}

/** Tells the receiver, one of two masters, to step down (ZenDiscovery.RejoinClusterRequest). */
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
