/** The messages between Elasticsearch nodes. Names in brackets refer to classes in Elasticsearch's source. */

/** Sent to all other nodes by a node without a master (UnicastZenPing). `round` identifies the ping round. */
interface Ping {
  readonly kind: "ping";
  readonly round: number;
  /**
   * Set if the sender of this ping is stuck: it keeps searching for a master, always with the same result. The
   * simulation does not wait for this ping or its reply before it ends a scenario step.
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

/** Refuses a join request, because the node that was asked is not the master (NotMasterException). */
interface JoinRefused {
  readonly kind: "join-refused";
}

/**
 * A master sends a new cluster state to its nodes (PublishClusterStateAction, phase one). The simulated state is just a
 * list of nodes.
 */
interface Publish {
  readonly kind: "publish";
  readonly version: number;
  readonly nodes: readonly number[];
}

interface PublishAck {
  readonly kind: "publish-ack" | "publish-refused";
  readonly version: number;
}

/**
 * Tells a node to apply the new cluster state. The master sends this once enough nodes have acknowledged that state
 * (PublishClusterStateAction, phase two).
 */
interface Commit {
  readonly kind: "commit";
  readonly version: number;
}

/**
 * A master checks that a node is alive (NodesFaultDetection). `attempt` is 1 for the regular ping, higher for a retry.
 */
interface NodePing {
  readonly kind: "node-ping";
  readonly version: number;
  readonly attempt: number;
}

/** A node asks whether its master is still alive, after not hearing from it for a while (MasterFaultDetection). */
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

/** One master tells a second master to step down (ZenDiscovery.RejoinClusterRequest). */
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
