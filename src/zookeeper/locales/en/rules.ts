/** Every text of the page of rules, in English. The other languages have the same keys, which are the ids in JSON. */
export const en = {
  title: "The rules of ZooKeeper's leader election",
  source: "FastLeaderElection, as the servers of version 3.8 run it",
  /** All that a beginner needs. */
  first: [
    "Each server first votes for itself: its id (sid) and its last write (zxid).",
    "It changes to a better vote: the newer write; of equals, the larger id.",
    "A server for which more than half of all vote becomes the leader.",
    "It leads until it fails, or no longer has more than half behind it.",
    "A server that comes later follows it, even with a newer write or larger id.",
  ],
  asked: "Often asked",
  questions: {
    majority: {
      question: "Why more than half?",
      answer:
        "Those that are left cannot know whether the others are dead or only cut off. If both sides went on, they could accept different writes; only one side can be more than half.",
    },
    odd: {
      question: "Why an odd number?",
      answer: "Four servers survive one failure, as three do, and a cut into 2 and 2 stops both halves.",
    },
    "split-brain": {
      question: "Can two lead at once?",
      answer: "A leader that was paused may believe so for a moment. Only the one with a majority can commit writes.",
    },
    service: {
      question: "When is there service?",
      answer:
        "While a leader has a majority. A follower fails: nothing changes. The leader fails: the others elect. Half or fewer are left: clients cannot write. So of 3 servers one may fail, of 5 two.",
    },
    winner: {
      question: "Why this leader, and not another?",
      answer:
        "Of those that voted it had the newest write or, of equals, the largest id. Who comes later follows it. Of one server, zk-elect explain --why-not 4 tells.",
    },
    when: {
      question: "When is there an election?",
      answer:
        "When servers start and nobody leads yet; when the leader fails, or no longer has a majority behind it. Any other failure starts none.",
    },
    duration: {
      question: "How long does an election take?",
      answer:
        "Little more than 200 ms: so long a server waits for a better vote. Before that the failure must be noticed: at once when a process dies, after syncLimit ticks when it is silent. Without a majority it has no end.",
    },
    "why-leader": {
      question: "Why is there a leader?",
      answer:
        "It puts all writes in one order, and all servers take them over in that order. If each decided for itself, their data would differ.",
    },
    "epoch-use": {
      question: "What is the epoch for?",
      answer:
        "Each new leader begins a newer one, and servers refuse a leader of an older one: it cannot write any more.",
    },
    kept: {
      question: "What does a new leader keep?",
      answer:
        "All that its own log has, confirmed to clients or not. It sends that to the others; only they delete writes.",
    },
    disks: {
      question: "Can a confirmed write be lost?",
      answer:
        "Not when servers crash: whoever leads next has it. (Before 3.8.5 and 3.9.2 a crash at a rare moment can lose it.) It can be lost with its disk: a server with an empty disk votes for any other, even one that lacks the write. So replace one at a time, while all others are up, and let it catch up first.",
    },
    "first-start": {
      question: "Does the first start elect differently from later elections?",
      answer:
        "The rules are the same. At the first start there are no writes yet, so the largest id wins of the servers that are up when they are more than half. Later the newest write comes first, and the id decides only between equal ones.",
    },
    "epoch-change": {
      question: "When does the epoch change?",
      answer:
        "With each new leader, before it serves: it hears from more than half of the servers which epoch each accepted last, and takes the highest plus 1. Votes and writes do not change it.",
    },
    tie: {
      question: "What happens in a tie?",
      answer:
        "A tie does not last: of two votes one is always better, since no two servers have the same id, and servers change to the better one. Only where the network keeps them apart, and no side has more than half, nobody leads.",
    },
    during: {
      question: "What if a server fails during the election?",
      answer:
        "The others go on while they are more than half. If they have just chosen the one that failed, they cannot connect to it, and elect anew.",
    },
    noticed: {
      question: "How is it noticed that the leader has failed?",
      answer:
        "When its process dies, its connections break at once. When it is only silent, its followers leave it after syncLimit ticks: 10 s with the sample configuration.",
    },
    "for-clients": {
      question: "What do clients notice of an election?",
      answer:
        "Their connections are closed, and they try the servers on their list until one serves again. A write that was under way ends with ConnectionLoss: it may have been made or not. Sessions last, with their ephemeral nodes: the new leader gives each its full timeout again. Clients need not know the leader: any server passes writes on to it.",
    },
    consistency: {
      question: "Is ZooKeeper strongly consistent?",
      answer:
        "Writes are: the leader puts them in one order. Reads may be a little old, since each server answers from its own data; after a sync() they have all that the leader had committed.",
    },
    "zab-raft": {
      question: "How do Zab and Raft differ?",
      answer:
        "In Zab all servers stand, and change their votes until more than half have the best one, so the newest log wins. In Raft a server that misses the leader asks for votes; each has one vote a term, and gives it to the first whose log is not behind its own. A new leader of Zab brings more than half up to date before it serves; one of Raft does so while it serves.",
    },
    "zab-paxos": {
      question: "How do Zab and Paxos differ?",
      answer:
        "Paxos lets servers agree on one value, whoever proposes it. Zab elects a leader first, and all take over its writes in its order: none comes before one that it builds on.",
    },
    older: {
      question: "Can a server with older data lead?",
      answer:
        "Yes, where those with newer data do not vote: they are down, or come too late. And where the newer data are left over from an older epoch, which loses. No confirmed write is lost by that: more than half have it, and no leader is elected without one of them.",
    },
    choose: {
      question: "Can one choose who leads?",
      answer:
        "No setting names the leader: the newest write wins. Only between equal ones the largest id does, so the server that you prefer can have that. One that must not lead can be an observer. When the leader is restarted, the others elect another.",
    },
    "who-leads": {
      question: "Which server leads now?",
      answer:
        "zkServer.sh status, run on each server, says Mode: leader on one of them. So does the command srvr at the client port: echo srvr | nc HOST 2181.",
    },
    requests: {
      question: "Which requests does a follower answer?",
      answer:
        "Reads it answers itself, from its own data. Writes it passes on to the leader, and answers once they are committed. An observer does the same.",
    },
    "more-servers": {
      question: "Do more servers make it faster?",
      answer:
        "More reads at once, yes: each server answers those of its own clients. Writes get slower: more servers must confirm each. Observers take more readers, and no write waits for them.",
    },
    "two-sites": {
      question: "How are servers spread over data centres?",
      answer:
        "So that no one of them has half of the servers: that takes three. Of two, one has half or more, and when it fails the other cannot elect.",
    },
    grow: {
      question: "How are servers added?",
      answer:
        "One at a time. Start it with a zoo.cfg that lists all servers and itself, and let it catch up. Then give the others this list, and restart them in turn, the leader last. With several new ones at once two could lead, while some servers have the old list. From 3.5 on the command reconfig adds servers without restarts, where reconfigEnabled=true is set.",
    },
    uneven: {
      question: "How many are needed with observers, weights or groups?",
      answer:
        "Observers have no vote, and all of them may fail: more than half of the other servers are needed. With weights and groups it is more than half of the weight in more than half of the groups.",
    },
    "same-id": {
      question: "What if two servers have the same id?",
      answer:
        "Most often the second cannot take part: it tries to listen on the address that server.N in zoo.cfg has for this id, and that is the other's. Where both can listen, the others take them for one server with one vote, and a new connection of either ends the other's. So each myid file needs the number of its own server.N line.",
    },
  },
  epochs: {
    title: "Four kinds of epoch",
    kinds: {
      acceptedEpoch: "the newest epoch that a server has promised a leader",
      currentEpoch: "the epoch of the leader whose history it has",
      peerEpoch: "in a vote: the currentEpoch of the server that it is for",
      electionEpoch: "which election this is (n.round in logs); nobody wins by it",
    },
  },
  more: "More on a term, such as epoch, quorum or LOOKING",
  /** Above what does not answer a question, but is about the same. */
  nearest: "Nothing here answers just this. What comes nearest:",
  /** A claim that is not true. */
  quoted: (claim: string) => `"${claim}"`,

  sections: {
    order: {
      title: "Which vote wins",
      rules: {
        vote: {
          term: "vote",
          text: "the proposed server's sid, last zxid and peerEpoch",
        },
        notification: { term: "notification", text: "the sender's vote, electionEpoch and state" },
        peerEpoch: { term: "peerEpoch", text: "that server's currentEpoch; compared first, the higher wins" },
        zxid: { term: "zxid", text: "decides between equal peerEpochs: the higher wins" },
        sid: { term: "sid", text: "decides when the zxids are equal, too: the larger wins" },
        weight: { term: "weight", text: "a vote for a server of weight 0 never beats another" },
      },
    },
    looking: {
      title: "How servers look for a leader",
      rules: {
        looking: {
          term: "LOOKING",
          text: "a server that has started, or lost its leader, or as leader its quorum; a voter sends every voter a vote for itself",
        },
        electionEpoch: {
          term: "electionEpoch",
          text: "the logical clock: one more each time a server goes LOOKING",
        },
        "same-election": {
          term: "same",
          text: "a better vote is adopted and sent to all; all go into recvset",
        },
        "newer-election": {
          term: "newer",
          text: "the server sets its clock to it and empties recvset; of that vote and its own initial one, it sends the better to all",
        },
        "older-election": { term: "older", text: "the vote is ignored, its sender answered with one's own" },
        notTimeout: {
          term: "notTimeout",
          text: "after 200 ms without a notification it sends its vote again, or reconnects, and doubles this wait, up to 60 s",
        },
      },
    },
    decision: {
      title: "When a leader is found",
      rules: {
        majority: {
          term: "quorum",
          text: "more than half of the configured voters, up or not, have the same vote in the same election; observers are no voters",
        },
        groups: {
          term: "with groups",
          text: "more than half of the weight in more than half of the groups",
        },
        finalizeWait: {
          term: "finalizeWait",
          text: "with a quorum for its vote, a server decides only after 200 ms without a notification: a better vote may be on its way",
        },
        decided: {
          term: "LEADING",
          text: "has decided on itself; one that decides on another: FOLLOWING",
        },
        observing: { term: "OBSERVING", text: "an observer that has learned who leads; it is never elected" },
        "late-server": {
          term: "late server",
          text: "is answered by those that have decided; it joins once a quorum names one leader and that leader says LEADING",
        },
      },
    },
    epoch: {
      title: "What follows",
      rules: {
        discovery: {
          term: "discovery",
          text: "the new epoch: the highest acceptedEpoch of a quorum, plus 1",
        },
        synchronization: {
          term: "synchronization",
          text: "servers take over the leader's history and set currentEpoch; once a quorum has, the epoch is established",
        },
        broadcast: {
          term: "broadcast",
          text: "zxids: the new epoch in the upper 32 bits, a counter below it",
        },
      },
    },
  },

  notTrue: { title: "Often said, and wrong", note: "each with a run that shows it" },
  misunderstandings: {
    "lowest-znode": {
      claim: "The lowest znode number leads.",
      truth: "So clients of ZooKeeper elect among themselves. Its servers vote, newest write first.",
    },
    "clock-decides": {
      claim: "The logical clock decides who wins.",
      truth: "It only tells elections apart; within one, peerEpoch, zxid and sid decide.",
    },
    "zxid-and-sid-only": {
      claim: "Only zxid and sid count.",
      truth: "peerEpoch comes first: the server's currentEpoch, which is no part of its zxid.",
    },
    "epoch-per-vote": {
      claim: "The epoch rises with each vote.",
      truth:
        "Votes change within one electionEpoch, and each has the peerEpoch of the server it proposes. A new epoch comes only once a leader is elected.",
    },
    "largest-sid": {
      claim: "The largest sid always wins.",
      truth: "The sid decides only between votes with equal peerEpochs and equal zxids.",
    },
    "late-takeover": {
      claim: "A late server with a larger zxid takes over.",
      truth: "It joins the leader that a quorum follows, and drops what that leader lacks.",
    },
    "even-number": {
      claim: "An even number of servers cannot elect.",
      truth:
        "Of any two votes one is better, so servers that hear each other never stay tied: three of four elect. Two do not: four survive one failure, as three do.",
    },
  },
};

/** What a language must provide. */
export type RulesMessages = typeof en;
