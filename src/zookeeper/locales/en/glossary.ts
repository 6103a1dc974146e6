import type { TermId } from "../../teaching/content/glossary-terms.ts";

/**
 * The glossary text for one term: its definition (`what`), and the correction of a common misunderstanding (`not`).
 */
interface TermText {
  /** The glossary entry's heading. Defaults to the term's name in `zk-elect rules`, or else to its id. */
  readonly label?: string;
  /** Synonyms of the glossary term in this language. */
  readonly names?: readonly string[];
  /** Search keywords that find this term but are not shown as synonyms. */
  readonly found?: readonly string[];
  /** The glossary term's definition. If absent, the definition that `zk-elect rules` prints is used. */
  readonly what?: string;
  /** What the glossary term is often mistaken for. The value "a priority" is printed as "is not: a priority". */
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
  labels: { not: "is not", java: "Java", names: "synonyms", run: "example", between: ", " },

  terms: {
    election: {
      what: "servers without a leader exchange votes and adopt better ones, until more than half have the same vote. The higher epoch wins, then the newer last write (zxid), then the higher server id (sid)",
      not: "something that happens only after a failure. Servers also hold an election when they start",
    },

    server: {
      what: "one member of the ensemble; S3 is the server with id 3",
      not: "a client, or an application that elects a leader among its own processes",
    },
    ensemble: {
      what: "all servers listed in zoo.cfg, whether they are running or not",
      not: "just the running servers. A majority means more than half of all voting servers, including those that are down",
    },
    sid: {
      what: "the id of a server, read from its myid file",
      not: "a priority in the election. The higher id wins only if the epochs and the last writes are equal",
    },
    role: {
      what: "a server is the leader, a follower or an observer. The leader orders all writes, followers vote and acknowledge writes, and observers do neither",
      not: "a permanent property of a server. The next election can make any follower the leader",
    },
    participant: { what: "a server that votes and can be elected", not: "an observer" },
    leader: {
      what: "the one server that orders all writes; a majority of the servers follows it",
      not: "always the server with the highest id, or the one that started first",
    },
    follower: {
      what: "a voting server that follows the leader: it logs writes and acknowledges them",
      not: "the same as an observer. An observer only receives committed writes",
    },
    observer: {
      what: "a server that follows the leader and serves clients, but does not vote. With observers, an ensemble can serve more clients, and writes need no extra acknowledgements",
      not: "a voter. An observer does not count towards a quorum, and is never elected, even if it has the newest data",
    },
    weight: {
      what: "how much a server's vote counts in its group; the default is 1",
      not: "a priority in the election. A higher weight does not help a server to win, but a server with weight 0 is never elected",
    },
    groups: {
      label: "hierarchical quorum",
      what: "servers are divided into groups, such as data centres, and the majority is counted by group",
      not: "necessarily a majority of all servers. For example, with three groups of three servers, four servers can be a quorum: two from one group and two from another",
    },

    state: {
      what: "a server is LOOKING (for a leader), FOLLOWING or LEADING. An observer that has found the leader is OBSERVING",
      not: "something that servers vote on. The state in a notification only shows whether the sender has already decided",
    },
    looking: {
      not: "an error state. A LOOKING server is waiting for other servers, and serves no clients in the meantime",
    },
    following: {
      label: "FOLLOWING",
      what: "the server has chosen another server as leader, connects to it, and copies its data",
      not: "the same as serving clients. The leader must first bring the follower up to date",
    },
    decided: {
      not: "the same as serving clients. A majority must first follow the leader. Otherwise the leader gives up and starts a new election",
    },
    observing: { not: "a way to take part in the election. An observer only listens to learn which server to follow" },

    vote: { not: "a final decision. A server changes its vote whenever it receives a better one" },
    notification: {
      not: "an announcement of the election result. Servers send notifications while they are LOOKING, and in reply to a server that is LOOKING",
    },
    "external-vote": {
      label: "external vote",
      what: "a vote received from another server in a notification",
      not: "a vote from a server outside the ensemble. Votes from such servers do not count",
    },
    "internal-vote": {
      label: "internal vote",
      what: "a server's own current vote, which is the last one that it sent",
      not: "always a vote for the server itself. A server first votes for itself, and then changes to better votes",
    },
    pk: {
      label: "PK",
      what: "the comparison of two votes: the higher epoch wins, then the newer last write (zxid), then the higher id",
      not: "a comparison of votes from different elections. A vote from an older election is ignored, and a vote from a newer election restarts the election",
    },
    round: {
      what: "one exchange of votes within an election. The initial votes are round 1, and the changes that they cause are round 2",
      not: "the election epoch, which logs print as n.round",
    },
    "same-election": { label: "same election", what: "a vote from the election that the server is currently in" },
    "newer-election": {
      label: "newer election",
      what: "a vote with a higher election epoch than the server's own",
      not: "an automatic win for the server that sent the vote. The sender's vote wins only if it is the better vote",
    },
    "older-election": { label: "older election", what: "a vote with a lower election epoch than the server's own" },

    zxid: {
      what: "the id of a write. The upper 32 bits are the epoch of the leader that proposed it, and the lower 32 bits count that leader's writes. A vote carries the last zxid of the proposed server",
      not: "one continuous counter. The count of writes restarts in each epoch",
    },
    electionEpoch: { not: "the epoch in a zxid, or a round of votes. The election epoch never decides who wins" },
    peerEpoch: {
      what: "the field of a vote that shows how recent the proposed server's data is",
      not: "the epoch in the upper 32 bits of the vote's zxid, although the two are usually equal",
    },
    currentEpoch: { not: "the epoch that the server has promised to accept (acceptedEpoch), which may be newer" },
    acceptedEpoch: { not: "the epoch that decides an election. Votes are compared by currentEpoch" },

    recvset: {
      what: "the votes that a server has counted in this election: the latest one from each sender",
      not: "a record of every received vote. During the final 200 ms wait, the server drops votes that are not better than its own",
    },
    outofelection: {
      what: "the notifications from servers that have already decided; a late server uses them to find the leader",
      not: "a set of votes to compare with the server's own vote. A late server follows the leader even if its own vote is better",
    },
    majority: { not: "more than half of the running servers" },
    tally: {
      what: "the number of counted votes that match the server's own vote",
      not: "the same on every server. Each server counts separately, and stops when it has a quorum",
    },
    validity: {
      what: "a vote is valid if both the sender and the proposed server are voters in this ensemble; otherwise it is ignored",
      not: "a check of the sender's state or of the vote's zxid. The zxid can have any value except -1",
    },
    finalizeWait: { not: "a network delay. The server waits on purpose, so that a better vote can still win" },
    notTimeout: {
      what: "how long a server waits for the next vote",
      not: "a time limit for the election. An election has no time limit",
    },
    "late-server": {
      what: "a server that starts when there is already a leader",
      not: "a candidate. A late server does not replace the leader, even if it has the newest write",
    },
    FastLeaderElection: {
      what: "ZooKeeper's election algorithm. The default setting, electionAlg=3, selects it",
      not: "one of several algorithms to choose from. The older algorithms (electionAlg=0, 1 and 2) were removed, and ZooKeeper has rejected these values since 3.6.0",
    },

    Messenger: {
      what: "two threads between the election and the network: WorkerSender takes outgoing votes from a queue (sendqueue), and WorkerReceiver puts incoming votes into another queue (recvqueue)",
      not: "the election itself, which runs in the server's main thread (QuorumPeer)",
    },
    queueSendMap: {
      what: "holds one unsent message for each other server; a newer message replaces it",
      not: "a queue of all votes. If a server changes its vote quickly, the earlier vote may never be sent. A server that starts late first receives an old vote that was waiting in this queue",
    },
    recvQueue: {
      what: "the queue of incoming messages that the WorkerReceiver thread reads. A server puts its votes to itself here directly",
      not: "the same as recvqueue, with a lower-case q. That second queue holds the votes that the WorkerReceiver thread passes to the election",
    },
    QuorumCnxManager: {
      what: "manages the connections for votes, one per pair of servers. The server with the higher id opens the connection (port 3888)",
      not: "based on non-blocking I/O (NIO), or related to the client port (cnxnFactory, 2181). QuorumCnxManager uses blocking sockets, with two threads per socket",
    },

    ports: {
      what: "a server has three ports. By convention, clients connect to 2181, votes go to 3888, and followers connect to the leader on 2888",
      not: "all open on every server. Only the leader listens on port 2888, which followers connect to",
    },

    recovery: {
      what: "Zab's name for the time when no leader is serving: election, discovery and synchronization",
      not: "a repair of damaged files. Recovery ends when a majority has the new leader's data",
    },
    discovery: {
      what: "the new leader and its followers agree on a new epoch",
      not: "a second election. The leader is already known. Discovery only chooses the new epoch",
    },
    synchronization: {
      what: "the followers update their data to match the leader's",
      not: "a merge of all servers' data. Only the leader's data counts",
    },
    broadcast: {
      what: "normal operation: the leader sends each write to its followers, and commits it when more than half of the servers have logged it",
      not: "a message to clients, or a part of the election",
    },
    established: {
      what: "a majority follows the leader in its new epoch, so the leader starts serving clients",
      not: "the same as being elected. An elected leader can still fail before a majority follows it",
    },
    DIFF: { what: "the leader sends a follower its missing writes one by one", not: "a comparison of files" },
    TRUNC: {
      what: "a follower removes from its log the writes that the leader does not have",
      not: "a loss of confirmed writes. The removed writes never reached a majority",
    },
    SNAP: {
      what: "the leader sends a follower a full snapshot, because the follower is too far behind to get the writes one by one",
      not: "needed every time that a follower synchronizes with the leader",
    },
    NEWLEADER: {
      what: "the packet that the leader sends a follower after the data that brings it up to date (DIFF, TRUNC or SNAP). The follower stores the new epoch as its currentEpoch, and acknowledges. Once a majority has acknowledged, the leader starts serving",
      not: "an announcement of the election result. Each server counts the votes itself",
    },
    UPTODATE: {
      what: "the packet that ends a follower's synchronization. The leader sends it once a majority has acknowledged NEWLEADER, and the follower then starts serving clients",
      not: "a promise that later reads return the newest data. A follower can still lag behind the leader",
    },
    commit: {
      what: "a majority has logged a write, and clients are told that it succeeded",
      not: "the only way for a write to survive a change of leader. The new leader keeps every write that is in its log, committed or not",
    },
    "two-phase-commit": {
      label: "two-phase commit",
      what: "how a write is replicated: the leader proposes it, the servers log and acknowledge it, and the leader commits it",
      not: "the database protocol of the same name, in which every participant must agree. In ZooKeeper, no server can refuse a write, and a majority is enough",
    },
    tickTime: {
      what: "the time unit of ZooKeeper's limits. A follower leaves its leader after syncLimit ticks of silence. A new leader has initLimit ticks to gather its followers",
      not: "how long an election takes",
    },
    Zab: {
      what: "ZooKeeper's protocol: election, discovery, synchronization, broadcast",
      not: "a variant of Paxos. Zab, Raft and Paxos solve the same problem in different ways",
    },

    partition: {
      label: "network partition",
      what: "the network splits. The side with a majority keeps working, and the other servers serve no clients until the network is repaired. ZooKeeper chooses consistency over availability (CP)",
      not: "enough to create two leaders that both commit writes. Each leader would need a majority, and any two majorities share a server",
    },
    "split-brain": {
      label: "split brain",
      what: "two leaders that both accept writes",
      not: "possible in ZooKeeper, because each write needs a majority. A paused leader may believe that it still leads, but it gets no majority for its writes",
    },
    fencing: {
      what: "each leader gets a higher number than the previous leader. When the leader writes to an external system, it includes its number. The external system rejects writes that carry an older leader's number",
      not: "something that ZooKeeper does for its clients. A lock by itself does not stop a paused client from writing when it resumes",
    },
    "herd-effect": {
      label: "herd effect",
      what: "one failure wakes all waiting clients, and they all compete for the same role",
      not: "a problem in ZooKeeper's own election. The herd effect affects clients that all watch one znode",
    },
    znode: {
      what: "an entry in ZooKeeper's data tree. An ephemeral znode is deleted when its session ends, and a sequential znode gets a number",
      not: "used in the election of ZooKeeper's own servers. Only clients use znodes to elect a leader",
    },
    watch: {
      what: "notifies a client once when a znode changes; the client must then set a new watch",
      not: "a permanent subscription. To be notified of every change, use a persistent watch (addWatch, since 3.6)",
    },
    session: {
      what: "a client's registration with the ensemble. It expires after some seconds without a heartbeat, and its ephemeral znodes are then deleted",
      not: "the same as a connection. A client can disconnect and reconnect within one session",
    },
    LeaderLatch: {
      what: "a Curator class for leader election, created with new LeaderLatch(client, latchPath, id, closeMode). The client leads until it closes the latch or loses its connection. hasLeadership() tells whether the client leads, and await() waits until it does. The callbacks are isLeader() and notLeader()",
      not: "guaranteed to call notLeader() when it is closed. Closing the latch calls notLeader() only if closeMode is NOTIFY_LEADER. The default closeMode is SILENT",
    },
    LeaderSelector: {
      what: "a Curator class for leading in turns, created with new LeaderSelector(client, path, listener). The client leads while the listener's takeLeadership() runs. When takeLeadership() returns, the next client leads",
      not: "automatically a candidate again after its turn. To rejoin the queue, call autoRequeue() or requeue()",
    },
    controller: {
      what: "the Kafka server that chooses the leader of each partition. With ZooKeeper, the first broker to create the znode /controller becomes the controller. Without ZooKeeper, the controllers elect one of themselves with Raft (KRaft)",
      not: "always unique. An old controller may keep running for a while, but brokers reject its requests because its controller epoch is older",
    },
    ISR: {
      what: "the replicas of a Kafka partition that keep up with its leader, including the leader. If the leader fails, the controller picks the first of the partition's assigned replicas that is live and in the ISR. The ISR is stored in ZooKeeper or, with KRaft, in the controllers' own log",
      not: "necessarily a majority of the replicas. The ISR can shrink to a single replica",
    },
    KRaft: {
      what: "Kafka without ZooKeeper. A few servers are controllers, and they elect one active controller with Raft. The active controller chooses the partition leaders. KRaft has been production-ready since Kafka 3.3, and the only mode since 4.0",
      not: "an election of partition leaders: Raft elects only the controller. A partition's leader is still the first assigned replica that is live and in the ISR",
    },
    PartitionLeaderSelector: {
      what: "the strategy with which Kafka's controller chose a partition's leader, up to Kafka 1.0. The Offline selector picks the first live, in-sync replica. The Reassigned selector picks the first live, in-sync replica among the newly assigned replicas. The PreferredReplica selector picks the first assigned replica. The ControlledShutdown selector picks a replica that is not shutting down",
      not: "a rule that always picks the preferred (first assigned) replica. Only the PreferredReplica selector does that. The NoOp selector picks no leader at all, but Kafka never called it",
    },
    candidate: {
      what: "in Raft, a server that asks for votes. A follower becomes a candidate and starts a new term when it stops hearing from its leader. Each server votes for the first candidate whose log is not behind its own, and a majority makes it the leader. The leader accepts and replicates all writes; followers only respond",
      not: "appointed by an administrator. Any server can become a candidate",
    },
    "pre-vote": {
      what: "in Raft, a candidate asks whether it could win before it starts a new term. So a server that reconnects cannot force a working leader to step down",
      not: "a part of ZooKeeper's election. In ZooKeeper, a returning server learns who leads and follows it",
    },
    "zen-discovery": {
      label: "Zen discovery",
      what: "how Elasticsearch elects its master, up to version 6. A node without a master contacts the other nodes, and joins the node with the newest cluster state. On a tie, the lowest id wins. Since version 7, nodes vote once per term, and more than half must agree",
      not: "safe without configuration. You must set minimum_master_nodes, which is the number of nodes that a master needs",
    },
    minimum_master_nodes: {
      label: "minimum_master_nodes",
      what: "how many master-eligible nodes must see each other before Elasticsearch, up to version 6, elects a master",
      not: "safe at every value. If its value is less than a majority, there can be two masters",
    },
  },
};
