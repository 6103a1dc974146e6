import type { TermId } from "../../teaching/content/terms.ts";

/** What a term means; what it is often taken for, and is not. */
interface TermText {
  /** The name above it, where that is neither its id nor on the page of rules. */
  readonly label?: string;
  /** What else it is called in this language; names in English and Java are in `content/terms.ts`. */
  readonly names?: readonly string[];
  /** What else it is looked for by. */
  readonly found?: readonly string[];
  /** Absent where the page of rules says it. */
  readonly what?: string;
  readonly not?: string;
}

/** What a language must provide. */
export interface GlossaryMessages {
  readonly labels: {
    readonly not: string;
    readonly java: string;
    readonly names: string;
    readonly run: string;
    /** Between names. */
    readonly between: string;
  };
  readonly terms: Readonly<Record<TermId, TermText>>;
}

/** The glossary, in English. */
export const en: GlossaryMessages = {
  labels: { not: "not", java: "Java", names: "also", run: "see", between: ", " },

  terms: {
    election: {
      what: "servers without a leader tell each other their votes, and take over better ones, until more than half have the same. Better is the higher epoch; of equals the newer last write (zxid); of equals the larger id (sid)",
      not: "started by a failure alone: servers that start hold one, too",
    },

    server: {
      what: "one member of the ensemble; S3 is the one whose id is 3",
      not: "a client, or an application that elects among its own processes",
    },
    ensemble: {
      what: "all servers that zoo.cfg names, up or not",
      not: "only those that are up: a majority is one of all that have a vote",
    },
    sid: {
      what: "the number of a server, from its file myid",
      not: "a rank: the larger id decides only where epoch and last write are equal",
    },
    role: {
      what: "a server is the leader, a follower or an observer: the leader orders all writes, followers vote and confirm them, observers do neither",
      not: "fixed: the next election can make any follower the leader",
    },
    participant: { what: "a server with a vote, that can be elected", not: "an observer" },
    leader: {
      what: "the one server that orders all writes; a majority follows it",
      not: "the one with the largest id, or the first that started",
    },
    follower: {
      what: "a server with a vote that follows a leader: it logs writes and acknowledges them",
      not: "an observer, which only learns what was committed",
    },
    observer: {
      what: "a server without a vote: it follows the leader and serves clients. So more clients can be served, and a write needs no more acknowledgements",
      not: "counted, asked or elected, however new its data is",
    },
    weight: {
      what: "how much the vote of a server counts in its group; 1 if nothing else is set",
      not: "a higher chance to lead: only a server of weight 0 has none",
    },
    groups: {
      label: "hierarchical quorum",
      what: "servers in groups, such as data centres, and a majority that is counted by group",
      not: "a majority of all servers: in three groups of three, four servers can be enough",
    },

    state: {
      what: "LOOKING for a leader, FOLLOWING or LEADING; observers are OBSERVING",
      not: "what a vote is about: it only says whether its sender has decided already",
    },
    looking: { not: "out of order: it waits for others, and serves no clients meanwhile" },
    following: {
      label: "FOLLOWING",
      what: "has decided on another server, connects to it, and takes over its data",
      not: "in service yet: that comes once the leader has brought it up to date",
    },
    decided: { not: "in service yet: a majority must follow first, else it gives up and looks again" },
    observing: { not: "part of an election: it listens to know whom to follow" },

    vote: { not: "final: a server changes it whenever it hears a better one" },
    notification: {
      not: "sent after the election to tell the result: it is sent while servers look, and as an answer to one that does",
    },
    "external-vote": {
      label: "external vote",
      what: "a vote that comes from another server, in a notification",
      not: "a vote from outside the ensemble: those do not count",
    },
    "internal-vote": {
      label: "internal vote",
      what: "the vote that a server holds itself, and has sent last",
      not: "always one for itself: it begins so, and changes to better ones",
    },
    pk: {
      label: "PK",
      what: "two votes held against each other: the higher epoch wins; then the newer last write; then the larger id",
      not: "a comparison across elections: an older vote is ignored, a newer one begins the election anew",
    },
    round: {
      what: "one exchange of votes within an election: first votes are round 1, what changes because of them is round 2",
      not: "the election epoch, which logs print as n.round",
    },
    "same-election": { label: "same election", what: "a vote of the election that the server is in" },
    "newer-election": {
      label: "newer election",
      what: "a vote of an election with a larger number",
      not: "a win for its sender: its vote must still be the better one",
    },
    "older-election": { label: "older election", what: "a vote of an election with a smaller number" },

    zxid: {
      what: "the number of a write: the upper 32 bits are the epoch of the leader that made it, the lower 32 count its writes. A vote has that of the last write of the proposed server",
      not: "one number that only counts up: the count begins anew with each epoch",
    },
    electionEpoch: { not: "the epoch of a zxid, nor the round of an exchange; nobody wins by it" },
    peerEpoch: {
      what: "in a vote: how new the data of the proposed server is",
      not: "the epoch in the zxid, though both are mostly the same",
    },
    currentEpoch: { not: "the epoch that it has promised to accept: that may be newer (acceptedEpoch)" },
    acceptedEpoch: { not: "what votes are compared by: that is the currentEpoch" },

    recvset: {
      what: "the votes of this election that a server has counted, the last one of each sender",
      not: "everything it heard: votes that come while it waits 200 ms, and are no better, are dropped",
    },
    outofelection: {
      what: "what servers report that have decided already; by it a late server finds the leader",
      not: "compared with its own vote: a better vote changes nothing there",
    },
    majority: { not: "more than half of those that are up" },
    tally: {
      what: "how many of the votes that a server has counted are equal to its own",
      not: "the same at every server: each counts for itself, and stops when it has enough",
    },
    validity: {
      what: "whether sender and proposed server both have a vote in this ensemble; else the vote is ignored",
      not: "a check of the zxid (only one of -1 is left out), nor of whether its sender looks for a leader",
    },
    finalizeWait: { not: "a delay for the network: it is there so that a better vote can still win" },
    notTimeout: {
      what: "how long a server waits for the next vote",
      not: "how long an election may take: there is no end to that",
    },
    "late-server": {
      what: "a server that starts when there is a leader already",
      not: "a candidate: even the newest write removes no leader",
    },
    FastLeaderElection: {
      what: "the election that ZooKeeper has; electionAlg=3, the default",
      not: "one of several: 0, 1 and 2 are gone, and are refused since 3.6.0",
    },

    Messenger: {
      what: "two threads between the election and the network: WorkerSender takes votes from sendqueue, WorkerReceiver puts what comes into recvqueue",
      not: "the election itself: that runs in the thread of QuorumPeer",
    },
    queueSendMap: {
      what: "for each other server the one message that is not sent yet; a newer one replaces it",
      not: "a queue of all votes. So a server may never hear of a vote that was changed at once, and a late one hears an old vote first",
    },
    recvQueue: {
      what: "what has come over the network, for WorkerReceiver; a server puts its own votes here directly",
      not: "recvqueue, written small, which has what WorkerReceiver passes on to the election",
    },
    QuorumCnxManager: {
      what: "the connections for votes, one for each pair of servers: the one with the larger id opens it (port 3888)",
      not: "NIO, nor the port for clients (cnxnFactory, 2181): blocking sockets with two threads each",
    },

    ports: {
      what: "three of a server, by custom: clients come to 2181, votes to 3888, followers to their leader at 2888",
      not: "all open everywhere: only the leader listens at 2888",
    },

    recovery: {
      what: "what Zab calls the time without a leader in service: election, discovery, synchronization",
      not: "a repair of files: it ends when a majority has the data of the new leader",
    },
    discovery: {
      what: "the new leader and those who follow agree on a new epoch",
      not: "another election: the leader is known, only its epoch is not",
    },
    synchronization: {
      what: "followers take over the data of the leader",
      not: "a merge: only the leader's data counts",
    },
    broadcast: {
      what: "the normal work: the leader sends each write to its followers, and commits it when more than half have logged it",
      not: "sent to clients, and not a part of the election",
    },
    established: {
      what: "a majority follows the leader in its new epoch; from now on it serves",
      not: "elected: between the two, it can still fail",
    },
    DIFF: { what: "a follower gets the writes that it lacks, one by one", not: "a comparison of files" },
    TRUNC: {
      what: "a follower cuts off its log what the leader does not have",
      not: "a loss of confirmed writes: a majority never had these",
    },
    SNAP: {
      what: "a follower gets a copy of all data, since it lacks more than the leader has one by one",
      not: "sent every time",
    },
    commit: {
      what: "a majority has logged a write, and clients are told that it succeeded",
      not: "needed to survive: a write that the new leader has logged stays, confirmed or not",
    },
    "two-phase-commit": {
      label: "two-phase commit",
      what: "how a write gets to all: the leader proposes it, servers log and acknowledge it, the leader commits it",
      not: "that of databases: no server can refuse, and a majority is enough",
    },
    tickTime: {
      what: "the unit of ZooKeeper's limits. A follower that hears nothing for syncLimit ticks leaves its leader; a new leader has initLimit ticks to win its followers",
      not: "how long an election takes",
    },
    Zab: {
      what: "ZooKeeper's protocol: election, discovery, synchronization, broadcast",
      not: "a variant of Paxos, nor is Raft: they solve the same problem in other ways",
    },

    partition: {
      label: "network partition",
      what: "the network falls apart. The side with a majority goes on; the others serve nobody until it is whole again: consistency goes before availability (CP)",
      not: "a way to two leaders that both commit: two majorities always share a server",
    },
    "split-brain": {
      label: "split brain",
      what: "two leaders that both accept writes",
      not: "possible in ZooKeeper: one that was paused may believe it still leads, but gets no majority for its writes",
    },
    fencing: {
      what: "whoever leads sends a number with all that it writes elsewhere, larger than that of the leader before; a smaller one is refused",
      not: "done by ZooKeeper for its clients: a lock alone does not stop one that was paused",
    },
    "herd-effect": {
      label: "herd effect",
      what: "one failure wakes all that wait for it, and all run for the same place",
      not: "a matter of ZooKeeper's own election: it is one of clients that all watch one znode",
    },
    znode: {
      what: "an entry in ZooKeeper's data. An ephemeral one goes with its session; a sequential one gets a number",
      not: "what ZooKeeper's own servers elect by: that is for clients",
    },
    watch: {
      what: "a client is told once when a znode changes; then it must ask again",
      not: "a subscription: that is a persistent watch (addWatch, since 3.6)",
    },
    session: {
      what: "a client's bond with the ensemble; after some seconds without a sign of life it ends, and its ephemeral znodes go",
      not: "a connection: that may break and come back within one session",
    },
    LeaderLatch: {
      what: "new LeaderLatch(client, latchPath, id, closeMode) of Curator: leads until it is closed or loses its connection; hasLeadership() asks, await() waits, isLeader() and notLeader() are told",
      not: "silent when it closes with NOTIFY_LEADER: only then notLeader() is called; SILENT is the default",
    },
    LeaderSelector: {
      what: "new LeaderSelector(client, path, listener) of Curator: leads while takeLeadership() of the listener runs; when that returns, the next one does",
      not: "in line again by itself: that takes autoRequeue() or requeue()",
    },
    controller: {
      what: "the Kafka server that chooses the leader of each partition. With ZooKeeper, brokers race for the znode /controller; without it, controllers elect one of them by Raft (KRaft)",
      not: "safe from two at once: an old one may go on for a while, and is refused by its older controller epoch",
    },
    ISR: {
      what: "the replicas of a Kafka partition that keep up with its leader, itself included. When it fails, the controller makes the first of them that is live the leader. The list is in ZooKeeper or, with KRaft, in the controllers' own log",
      not: "a majority: a single one may be left",
    },
    KRaft: {
      what: "Kafka without ZooKeeper: a few of its servers are controllers, and elect one of them by Raft, with more than half of their votes; that one chooses the leaders of partitions. Fit for use since 3.3, and all there is since 4.0",
      not: "how a partition gets its leader: that still is the first live replica of the ISR",
    },
    PartitionLeaderSelector: {
      what: "how Kafka's controller chose a partition's leader, up to 1.0. Offline: the first replica that is live and in sync; Reassigned: the same of the new replicas; PreferredReplica: the first of all replicas; ControlledShutdown: another than the one that shuts down",
      not: "all the preferred replica; and NoOp chooses nobody, it was never asked",
    },
    candidate: {
      what: "in Raft, a follower that misses its leader and asks for votes, in a new term; the others vote for the first that has all they have, and more than half make it the leader. The leader takes all writes and copies them; a follower only answers",
      not: "named by an administrator: any server can become one",
    },
    "pre-vote": {
      what: "in Raft, a candidate asks whether it could win before it begins a new term; so one that comes back does not depose a leader who serves",
      not: "a part of ZooKeeper's election: there a server that comes back hears who leads, and follows",
    },
    "zen-discovery": {
      label: "Zen discovery",
      what: "how Elasticsearch elects its master, up to 6: a node that misses it asks the others, and joins the one with the newest cluster state; of equals, the lowest id. Since 7 nodes vote, once in a term, and more than half must agree",
      not: "safe by itself: minimum_master_nodes says how many must join",
    },
    minimum_master_nodes: {
      label: "minimum_master_nodes",
      what: "how many master-eligible nodes must see each other before Elasticsearch, up to 6, elects a master",
      not: "safe by itself: with fewer than a majority, two masters are possible",
    },
  },
};
