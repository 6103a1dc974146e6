import type { MythGroup, MythId } from "../../teaching/content/myths.ts";

/** What is often said, and what is so. */
interface MythText {
  readonly claim: string;
  readonly truth: string;
}

/** Misunderstandings beside those on the page of rules, in English. The other languages have the same keys. */
export const en = {
  title: "Often said, and wrong",
  note: "each with a run that shows it",
  groups: {
    winning: "Who wins",
    votes: "Votes",
    data: "Data",
    source: "In ZooKeeper's source",
    others: "Other systems",
  } satisfies Record<MythGroup, string>,

  myths: {
    "newest-for-speed": {
      claim: "The newest write wins, so that less must be copied.",
      truth: "It wins so that no confirmed write is lost: whoever has it refuses to vote for somebody who does not.",
    },
    "second-to-start": {
      claim: "The second server to start usually leads.",
      truth:
        "Once a majority is up, the one of it with the newest write leads; of equals, the one with the largest id. Started in the order of their ids, that is the second of three, but the third of five.",
    },
    "half-survives": {
      claim: "It works as long as half of the servers are up.",
      truth: "More than half. Two of four elect nobody.",
    },
    "two-at-least": {
      claim: "An ensemble needs at least two servers.",
      truth:
        "One is enough: it elects itself or, by default, works without an election. Two are no safer: more than half of two is two.",
    },
    "last-one-goes-on": {
      claim: "When the others have failed, the last server carries on.",
      truth: "A server that is left alone serves nobody. It cannot know whether the others are dead or only cut off.",
    },
    "every-failure-elects": {
      claim: "Each failure starts an election.",
      truth:
        "A failure starts an election only when it hits the leader, or leaves it without a majority. When any other server fails, nothing changes.",
    },
    "majority-ends-it": {
      claim: "The election is over as soon as one has more than half of the votes.",
      truth: "With enough votes a server still waits 200 ms. In that time a better vote can come, and win.",
    },
    "result-is-sent": {
      claim: "After the election its result is sent to all.",
      truth:
        "No server sends a result: each counts the votes that it hears. Later it only answers those that still look for a leader.",
    },
    "late-vote-loses": {
      claim: "A late server is outvoted, 3 to 1.",
      truth: "Its vote is not counted at all. The others tell it who leads, and it follows.",
    },
    "held-vote-stays": {
      claim: "When a newer election comes, a server compares the vote that it holds.",
      truth:
        "When a newer election comes, a server begins again with its first vote. It also forgets what it has counted.",
    },
    "round-is-epoch": {
      claim: "The round of the election is the epoch of the leader.",
      truth:
        "The round of the election and the epoch of the leader are two numbers. One goes up when a server looks for a leader, the other when a leader has found its followers.",
    },
    "vote-has-two-rounds": {
      claim: "A vote has the round of its sender and the round of the proposed server.",
      truth: "The second one is peerEpoch: how new the data of the proposed server is. It is no round.",
    },
    "zxid-is-checked": {
      claim: "A vote is valid if its zxid is.",
      truth: "It is valid if sender and proposed server both have a vote. Of zxids only -1 is left out.",
    },
    "minority-writes-go": {
      claim: "A new leader drops writes that fewer than half have.",
      truth:
        "A new leader keeps everything that is in its own log. It sends that to the others; only they drop writes.",
    },
    "logs-stay-apart": {
      claim: "When an old leader returns, its log differs for ever.",
      truth: "It drops what it alone has, and takes over what the new leader has written.",
    },
    "client-port": {
      claim: "cnxnFactory.start() opens the network for the election.",
      truth: "That is the port for clients. Votes have connections of their own (QuorumCnxManager).",
    },
    "votes-by-nio": {
      claim: "Servers send votes to each other by NIO.",
      truth: "By blocking sockets, with two threads for each. NIO is for clients.",
    },
    "read-only": {
      claim: "During the election a server answers reads.",
      truth:
        "During the election clients wait. Reads are answered only with -Dreadonlymode.enabled=true, and after 2 s at the earliest.",
    },
    "starts-each-time": {
      claim: "Each election starts FastLeaderElection anew.",
      truth: "Its threads start once, with the server. An election only calls lookForLeader().",
    },
    "server-leads": {
      claim: "A leader runs new LeaderZooKeeperServer().lead().",
      truth: "LeaderZooKeeperServer has no such method. makeLeader() puts it into a Leader, and that has lead().",
    },
    "one-election-only": {
      claim: "lookForLeader compares every vote that comes.",
      truth:
        "First it looks which election a vote is of. An older one is ignored, a newer one begins the election anew.",
    },
    "id-in-zoo-cfg": {
      claim: "A server reads its id from zoo.cfg.",
      truth: "A server reads its id from the file myid. zoo.cfg says which address each id has.",
    },
    paxos: {
      claim: "Zab and Raft are variants of Paxos.",
      truth: "They solve the same problem in ways of their own: both elect a leader first, and it orders all writes.",
    },
    "fast-paxos": {
      claim: "ZooKeeper elects by basic Paxos or, by default, by fast Paxos.",
      truth:
        "It has neither. FastLeaderElection is its only algorithm: servers take over better votes until more than half have the same.",
    },
    "named-candidates": {
      claim: "In Raft an administrator names the candidates.",
      truth: "Any server becomes one when it has heard nothing from a leader for a while.",
    },
    "only-candidates": {
      claim: "In Zab any server can win, in Raft only candidates.",
      truth:
        "In Zab and in Raft any server can win. In Raft it is enough not to be behind; in Zab all stand, and only the best vote wins.",
    },
    "kafka-no-herd": {
      claim: "Kafka's controller is elected without a herd.",
      truth:
        "With ZooKeeper all brokers watch /controller, and all run for it when it goes. There is one such znode, though, not one a partition. With KRaft there is none.",
    },
    "kafka-no-split-brain": {
      claim: "Kafka never has two controllers.",
      truth: "Kafka can have two controllers for a while. Brokers refuse the old one, since its epoch is older.",
    },
    "offline-preferred": {
      claim: "When a partition loses its leader, the preferred replica takes over.",
      truth: "When a partition loses its leader, the first replica that is live and in sync takes over.",
    },
    "all-preferred": {
      claim: "All five selectors of Kafka take the preferred replica.",
      truth: "One does. The others take one that is live and in sync, and NoOpLeaderSelector is never asked.",
    },
  } satisfies Record<MythId, MythText>,

  /** In a quiz. */
  which: "Which is right?",
};

/** What a language must provide. */
export interface MythMessages {
  readonly title: string;
  readonly note: string;
  readonly which: string;
  readonly groups: Readonly<Record<MythGroup, string>>;
  readonly myths: Readonly<Record<MythId, MythText>>;
}
