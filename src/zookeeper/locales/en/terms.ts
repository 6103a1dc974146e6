import type { TermId } from "../../teaching/content/terms.ts";

/**
 * The glossary text for one term: its definition (`what`), and a sentence that corrects a common misunderstanding
 * (`not`).
 */
interface TermText {
  /** The heading of the entry. Defaults to the term's name on the rules page, or else to its id. */
  readonly label?: string;
  /** Synonyms in this language. The English and Java names are in `content/terms.ts`. */
  readonly names?: readonly string[];
  /** Search keywords that find this term but are not shown as synonyms. */
  readonly found?: readonly string[];
  /** The definition. If absent, the text from the rules page is used. */
  readonly what?: string;
  readonly not?: string;
}

/** The glossary messages that each language must provide. */
export interface GlossaryMessages {
  readonly labels: {
    readonly not: string;
    readonly java: string;
    readonly names: string;
    readonly run: string;
    /** The separator between names in a list. */
    readonly between: string;
  };
  readonly terms: Readonly<Record<TermId, TermText>>;
}

/** The glossary, in English. */
export const en: GlossaryMessages = {
  labels: { not: "note", java: "Java", names: "synonyms", run: "example", between: ", " },

  terms: {
    election: {
      what: "servers without a leader exchange votes and adopt better ones, until more than half have the same vote. The higher epoch wins, then the newer last write (zxid), then the higher server id (sid)",
      not: "failures are not the only cause of elections: servers also hold one when they start",
    },

    server: {
      what: "one member of the ensemble; S3 is the server with id 3",
      not: "a server is not a client, or an application that elects a leader among its own processes",
    },
    ensemble: {
      what: "all servers listed in zoo.cfg, whether they are running or not",
      not: "servers that are down still belong to the ensemble: a majority is counted from all voting servers",
    },
    sid: {
      what: "the id of a server, read from its myid file",
      not: "the id is not a rank: the higher id wins only if epoch and last write are equal",
    },
    role: {
      what: "a server is the leader, a follower or an observer. The leader orders all writes, followers vote and acknowledge writes, and observers do neither",
      not: "roles are not fixed: the next election can make any follower the leader",
    },
    participant: { what: "a server that votes and can be elected", not: "an observer is not a participant" },
    leader: {
      what: "the one server that orders all writes; a majority of the servers follows it",
      not: "the leader is not always the server with the highest id, or the one that started first",
    },
    follower: {
      what: "a voting server that follows the leader: it logs writes and acknowledges them",
      not: "a follower is not an observer, which only receives committed writes",
    },
    observer: {
      what: "a server that follows the leader and serves clients, but does not vote. With observers, an ensemble can serve more clients, and writes need no extra acknowledgements",
      not: "an observer never counts towards a quorum and is never elected, even if it has the newest data",
    },
    weight: {
      what: "how much a server's vote counts in its group; the default is 1",
      not: "a higher weight does not make a server more likely to be elected, but a server with weight 0 is never elected",
    },
    groups: {
      label: "hierarchical quorum",
      what: "servers are divided into groups, such as data centres, and the majority is counted by group",
      not: "a hierarchical quorum need not be a majority of all servers: with three groups of three, four servers can be enough",
    },

    state: {
      what: "LOOKING (for a leader), FOLLOWING or LEADING; observers are OBSERVING",
      not: "servers do not vote on the state: it only shows whether the sender has already decided",
    },
    looking: { not: "a LOOKING server is not broken: it is waiting for others, and serves no clients in the meantime" },
    following: {
      label: "FOLLOWING",
      what: "the server has chosen another server as leader, connects to it, and copies its data",
      not: "a FOLLOWING server does not serve clients at once: the leader must first bring it up to date",
    },
    decided: {
      not: "a LEADING server does not serve clients at once: a majority must follow it first, or it gives up and starts a new election",
    },
    observing: { not: "an observer takes no part in the election: it only listens to learn which server to follow" },

    vote: { not: "a vote is not final: a server changes its vote whenever it receives a better one" },
    notification: {
      not: "a notification does not announce the result: servers send it while they are LOOKING, and in reply to a server that is LOOKING",
    },
    "external-vote": {
      label: "external vote",
      what: "a vote received from another server in a notification",
      not: "an external vote does not come from outside the ensemble: votes from outside do not count",
    },
    "internal-vote": {
      label: "internal vote",
      what: "a server's own current vote, which is the last one that it sent",
      not: "the internal vote is not always for the server itself: a server first votes for itself, then changes to better votes",
    },
    pk: {
      label: "PK",
      what: "the comparison of two votes: the higher epoch wins, then the newer last write (zxid), then the higher id",
      not: "votes from different elections are not compared: a vote from an older election is ignored, and a vote from a newer one restarts the election",
    },
    round: {
      what: "one exchange of votes within an election. The initial votes are round 1, and the changes that they cause are round 2",
      not: "a round is not the election epoch, although logs print the election epoch as n.round",
    },
    "same-election": { label: "same election", what: "a vote from the election that the server is currently in" },
    "newer-election": {
      label: "newer election",
      what: "a vote with a higher election epoch than the server's own",
      not: "a newer election does not make the sender win: its vote must still be the better one",
    },
    "older-election": { label: "older election", what: "a vote with a lower election epoch than the server's own" },

    zxid: {
      what: "the id of a write. The upper 32 bits are the epoch of the leader that proposed it, and the lower 32 bits count that leader's writes. A vote carries the last zxid of the proposed server",
      not: "a zxid is not a simple counter: the count restarts in each epoch",
    },
    electionEpoch: {
      not: "the election epoch is not the epoch in a zxid, or a round of votes; it never decides who wins",
    },
    peerEpoch: {
      what: "the field of a vote that shows how recent the proposed server's data is",
      not: "peerEpoch is not the epoch in the zxid, although the two are usually equal",
    },
    currentEpoch: {
      not: "currentEpoch is not the epoch that the server has promised to accept (acceptedEpoch), which may be newer",
    },
    acceptedEpoch: { not: "acceptedEpoch is not used to compare votes: they are compared by currentEpoch" },

    recvset: {
      what: "the votes that a server has counted in this election: the latest one from each sender",
      not: "recvset does not hold every vote received: during the 200 ms wait, votes that are not better are dropped",
    },
    outofelection: {
      what: "the notifications from servers that have already decided; a late server uses them to find the leader",
      not: "a late server does not compare these notifications with its own vote, so having a better vote changes nothing",
    },
    majority: { not: "a majority is counted from all voting servers, not only from the running ones" },
    tally: {
      what: "the number of counted votes that match the server's own vote",
      not: "the count can differ between servers: each one counts separately, and stops when it has a quorum",
    },
    validity: {
      what: "a vote is valid if both the sender and the proposed server are voters in this ensemble; otherwise it is ignored",
      not: "validity does not depend on whether the sender is LOOKING, or on the zxid (only zxid -1 is rejected)",
    },
    finalizeWait: { not: "finalizeWait is not a network delay: the server waits so that a better vote can still win" },
    notTimeout: {
      what: "how long a server waits for the next vote",
      not: "notTimeout does not limit the election, which can take any length of time",
    },
    "late-server": {
      what: "a server that starts when there is already a leader",
      not: "a late server is not a candidate: it does not replace the leader, even if it has the newest write",
    },
    FastLeaderElection: {
      what: "ZooKeeper's election algorithm; electionAlg=3, the default",
      not: "there is no other algorithm to choose: electionAlg values 0, 1 and 2 were removed, and are rejected since 3.6.0",
    },

    Messenger: {
      what: "two threads between the election and the network: WorkerSender takes votes from sendqueue, and WorkerReceiver puts incoming votes into recvqueue",
      not: "these threads do not run the election itself, which runs in the QuorumPeer thread",
    },
    queueSendMap: {
      what: "holds one unsent message for each other server; a newer message replaces it",
      not: "queueSendMap does not keep every vote. A vote that changes at once may never be sent, and a late server receives an old vote first",
    },
    recvQueue: {
      what: "messages from the network that are waiting for WorkerReceiver; a server puts its own votes here directly",
      not: "recvQueue is not recvqueue (in lower case), which holds the votes that WorkerReceiver passes to the election",
    },
    QuorumCnxManager: {
      what: "manages the connections for votes, one per pair of servers. The server with the higher id opens the connection (port 3888)",
      not: "QuorumCnxManager does not use NIO or the client port (cnxnFactory, 2181): it uses blocking sockets with two threads each",
    },

    ports: {
      what: "a server has three ports. By convention, clients connect to 2181, votes go to 3888, and followers connect to the leader on 2888",
      not: "not every server opens all three ports: only the leader listens on 2888",
    },

    recovery: {
      what: "Zab's name for the time when no leader is serving: election, discovery and synchronization",
      not: "recovery does not repair files: it ends when a majority has the new leader's data",
    },
    discovery: {
      what: "the new leader and its followers agree on a new epoch",
      not: "discovery is not another election: the leader is already known, but its epoch is not",
    },
    synchronization: {
      what: "the followers update their data to match the leader's",
      not: "synchronization does not merge data: only the leader's data counts",
    },
    broadcast: {
      what: "normal operation: the leader sends each write to its followers, and commits it when more than half of the servers have logged it",
      not: "broadcast is not a message to clients, or a part of the election",
    },
    established: {
      what: "a majority follows the leader in its new epoch, so the leader starts serving clients",
      not: "being elected is not enough: an elected leader can still fail before it is established",
    },
    DIFF: {
      what: "the leader sends a follower its missing writes one by one",
      not: "DIFF is not a comparison of files",
    },
    TRUNC: {
      what: "a follower removes from its log the writes that the leader does not have",
      not: "TRUNC does not lose confirmed writes: the removed writes never reached a majority",
    },
    SNAP: {
      what: "the leader sends a follower a full snapshot, because the follower is too far behind to get the writes one by one",
      not: "a snapshot is not sent in every synchronization",
    },
    NEWLEADER: {
      what: "the packet that the leader sends a follower after DIFF, TRUNC or SNAP. The follower stores the new epoch as its currentEpoch, and acknowledges. Once a majority has acknowledged, the leader starts serving",
      not: "NEWLEADER does not announce the result of the election: each server counts the votes itself",
    },
    UPTODATE: {
      what: "the packet that ends a follower's synchronization. The leader sends it once a majority has acknowledged NEWLEADER, and the follower then starts serving clients",
      not: "UPTODATE does not promise that later reads are current: a follower can still lag behind the leader",
    },
    commit: {
      what: "a majority has logged a write, and clients are told that it succeeded",
      not: "an uncommitted write can also survive: the new leader keeps every write in its log, confirmed or not",
    },
    "two-phase-commit": {
      label: "two-phase commit",
      what: "how a write is replicated: the leader proposes it, the servers log and acknowledge it, and the leader commits it",
      not: "unlike in the two-phase commit of databases, no server can refuse, and a majority is enough",
    },
    tickTime: {
      what: "the time unit of ZooKeeper's limits. A follower leaves its leader after syncLimit ticks of silence. A new leader has initLimit ticks to gather its followers",
      not: "tickTime is not the time that an election takes",
    },
    Zab: {
      what: "ZooKeeper's protocol: election, discovery, synchronization, broadcast",
      not: "Zab and Raft are not variants of Paxos: they solve the same problem in different ways",
    },

    partition: {
      label: "network partition",
      what: "the network splits. The side with a majority keeps working, and the other servers serve no clients until the network is repaired: ZooKeeper chooses consistency over availability (CP)",
      not: "a partition cannot produce two leaders that both commit, because any two majorities share a server",
    },
    "split-brain": {
      label: "split brain",
      what: "two leaders that both accept writes",
      not: "split brain is not possible in ZooKeeper: a paused leader may believe that it still leads, but it gets no majority for its writes",
    },
    fencing: {
      what: "a leader attaches a number, higher than the previous leader's, to all its writes to other systems. Those systems reject writes with a lower number",
      not: "ZooKeeper does not do fencing for its clients: a lock by itself does not stop a client that was paused",
    },
    "herd-effect": {
      label: "herd effect",
      what: "one failure wakes all waiting clients, and they all compete for the same role",
      not: "ZooKeeper's own election has no herd effect: the problem affects clients that all watch one znode",
    },
    znode: {
      what: "an entry in ZooKeeper's data tree. An ephemeral znode is deleted when its session ends, and a sequential znode gets a number",
      not: "ZooKeeper's own servers do not use znodes to elect a leader: only clients do that",
    },
    watch: {
      what: "notifies a client once when a znode changes; the client must then set a new watch",
      not: "a watch is not a subscription: to get every change, use a persistent watch (addWatch, since 3.6)",
    },
    session: {
      what: "a client's registration with the ensemble. It expires after some seconds without a heartbeat, and its ephemeral znodes are then deleted",
      not: "a session is not a connection: a client can disconnect and reconnect within one session",
    },
    LeaderLatch: {
      what: "a Curator class for leader election, created with new LeaderLatch(client, latchPath, id, closeMode). The client leads until it closes the latch or loses its connection. hasLeadership() checks, await() waits, and isLeader() and notLeader() are callbacks",
      not: "closing a latch calls notLeader() only if closeMode is NOTIFY_LEADER; the default is SILENT",
    },
    LeaderSelector: {
      what: "a Curator class for leading in turns, created with new LeaderSelector(client, path, listener). The client leads while the listener's takeLeadership() runs. When that returns, the next client leads",
      not: "a client does not queue again automatically after its turn: call autoRequeue() or requeue() for that",
    },
    controller: {
      what: "the Kafka server that chooses the leader of each partition. With ZooKeeper, brokers race for the znode /controller. Without ZooKeeper, the controllers elect one of themselves with Raft (KRaft)",
      not: "there can be two controllers for a while, but the old one is rejected because its controller epoch is older",
    },
    ISR: {
      what: "the replicas of a Kafka partition that keep up with its leader, including the leader. If the leader fails, the controller picks the first of the partition's assigned replicas that is live and in the ISR. The list is stored in ZooKeeper or, with KRaft, in the controllers' own log",
      not: "the ISR need not be a majority: it can shrink to a single replica",
    },
    KRaft: {
      what: "Kafka without ZooKeeper. A few servers are controllers, and a majority of them elects one with Raft. That controller chooses the partition leaders. Production-ready since 3.3, and the only mode since 4.0",
      not: "Raft does not elect partition leaders: a partition's leader is still the first assigned replica that is live and in the ISR",
    },
    PartitionLeaderSelector: {
      what: "the strategy with which Kafka's controller chose a partition's leader, up to Kafka 1.0. The Offline selector picks the first live, in-sync replica. Reassigned does the same among the new replicas. PreferredReplica picks the first of all replicas. ControlledShutdown picks a replica that is not shutting down",
      not: "not every selector picks the preferred replica; the NoOp selector chooses no leader, and was never called",
    },
    candidate: {
      what: "in Raft, a follower that stops hearing from its leader, starts a new term and asks for votes. Each server votes for the first candidate whose log is not behind its own, and a majority makes it the leader. The leader accepts and replicates all writes; followers only respond",
      not: "candidates are not appointed by an administrator: any server can become one",
    },
    "pre-vote": {
      what: "in Raft, a candidate asks whether it could win before it starts a new term. This keeps a returning server from deposing a working leader",
      not: "ZooKeeper's election has no pre-vote: a returning server learns who leads and follows it",
    },
    "zen-discovery": {
      label: "Zen discovery",
      what: "how Elasticsearch elects its master, up to version 6. A node without a master asks the others, and joins the node with the newest cluster state. On a tie, the lowest id wins. Since version 7, nodes vote once per term, and more than half must agree",
      not: "Zen discovery is not safe by itself: minimum_master_nodes sets how many nodes must join",
    },
    minimum_master_nodes: {
      label: "minimum_master_nodes",
      what: "how many master-eligible nodes must see each other before Elasticsearch, up to version 6, elects a master",
      not: "not every value is safe: if it is less than a majority, there can be two masters",
    },
  },
};
