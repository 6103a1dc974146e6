import type { LessonId } from "../../teaching/content/lessons.ts";

interface LessonText {
  readonly title: string;
  /** Five, each short enough for a line. */
  readonly lines: readonly string[];
}

/** What a language must provide. */
export interface LessonMessages {
  readonly title: string;
  readonly heading: (number: number, of: number, title: string) => string;
  /** Several remarks on a lesson as one. */
  readonly notes: (texts: readonly string[]) => string;
  readonly done: (right: number, of: number) => string;
  readonly here: string;
  readonly more: (command: string) => string;
  readonly next: (command: string) => string;
  readonly end: (command: string) => string;
  readonly prompt: (number: number) => string;
  readonly unknown: (of: number) => string;
  readonly notSaved: string;
  readonly lessons: Readonly<Record<LessonId, LessonText>>;
}

/** The lessons, in English. */
export const en: LessonMessages = {
  title: "How ZooKeeper elects its leader, in thirteen short lessons",
  heading: (number, of, title) => `Lesson ${number} of ${of}: ${title}`,
  /** Behind a lesson that somebody has been through. */
  notes: (texts) => texts.join("; "),
  done: (right, of) => `done, ${right} of ${of} right`,
  here: "you are here",
  more: (command) => `See more of it: ${command}`,
  next: (command) => `Next: ${command}`,
  end: (command) => `That was the last lesson. New questions without end: ${command}`,
  prompt: (number) => `(Enter: lesson ${number}, another number: that one, q: stop) `,
  unknown: (of) => `Type a number from 1 to ${of}.`,
  notSaved: "where you stopped could not be saved",

  lessons: {
    majority: {
      title: "why a leader, and why more than half",
      lines: [
        "Several servers keep the same data, so that one can fail and nothing is lost.",
        "One of them, the leader, says in which order writes happen. The others follow.",
        "When it fails, the others elect a new one. Each server has one vote.",
        "A leader needs more than half of all servers behind it, so never do two serve.",
        "Here two of five are up. That is not more than half, so nobody leads:",
      ],
    },
    vote: {
      title: "what is in a vote",
      lines: [
        "(4, 8) is a vote for server S4, whose zxid (its last write) is 8.",
        "Each server votes for itself at first, and tells the others.",
        "Then it changes to the best vote that it hears: the higher zxid wins.",
        "If the zxids are the same, the higher server id (sid) wins.",
        "Here S5 has the largest id, but S3 has the newest write:",
      ],
    },
    rounds: {
      title: "an election, round by round",
      lines: [
        "Read it downwards: a column is a server, and a row is one moment or round.",
        "Leader S3 and S5 fail. Round 1: the others are LOOKING and vote for themselves.",
        "Round 2: they have heard each other. S1 and S4 change their votes (*).",
        "S2 has 3 of 5 votes, more than half. After 200 ms without a better one it leads.",
        "S4 lacked write 8 and gets it from S2. Then clients are served again:",
      ],
    },
    start: {
      title: "one server after another",
      lines: [
        "New servers have no writes yet, so the larger id wins.",
        "S1 and S2 agree on S2. But two of five votes are too few, so they wait.",
        "S3 comes, has the largest id of the three, and gets three votes: it leads.",
        "S4 and S5 have larger ids still, and come too late: a leader stays.",
        "They are told who leads, and follow. Their own votes change nothing:",
      ],
    },
    epoch: {
      title: "two numbers that are easily mixed up",
      lines: [
        "Each new leader begins an epoch. Its writes are newer than all before.",
        "So votes are compared by epoch first (e1, e2), then by last write, then by id.",
        "The election epoch (n.round in logs) counts elections: +1 each time one begins.",
        "Nobody wins by it. Rounds in a table are something else: exchanges of votes.",
        "Here S3 comes back with write 9, which only it has, and has missed epoch 2 (e2):",
      ],
    },
    wait: {
      title: "200 ms for a better vote",
      lines: [
        "Enough votes do not end the election at once: a better one may be on its way.",
        "So a server waits until it has heard nothing new for 200 ms, and then decides.",
        "S1 and S2 agree on S2, which is two of three. They wait.",
        "S3 starts just in time, with a newer write, and both change to it.",
        "Had it come a moment later, it would have had to follow S2:",
      ],
    },
    return: {
      title: "coming back",
      lines: [
        "S3 leads, and fails with two writes that nobody else has.",
        "No client was told that these succeeded: that takes more than half.",
        "The others elect S5 and go on. When S3 comes back, it follows S5.",
        "There is no new election, although S3 has the newest write.",
        "It drops its two writes, so that all servers have the same data again:",
      ],
    },
    serving: {
      title: "from elected to serving",
      lines: [
        "Who is elected does not serve at once. First, more than half must follow.",
        "Together they begin a new epoch, one more than any of them has known.",
        "Then the leader brings each follower up to date.",
        "It sends what is missing write by write; who lacks too much gets a copy of all.",
        "When more than half are up to date, clients can write again:",
      ],
    },
    writes: {
      title: "no confirmed write is lost",
      lines: [
        "A leader confirms a write to its client when more than half have logged it.",
        "A new leader, too, needs more than half. So one of its voters has that write,",
        "and votes only for a server whose last write is as new as its own.",
        "A write that fewer have may stay or go: no client was told that it succeeded.",
        "Here only S3 had write 9 when it failed:",
      ],
    },
    pause: {
      title: "dead, or only slow?",
      lines: [
        "No server can tell whether another one is dead, paused, or cut off.",
        "So who hears nothing from the leader for some seconds looks for a new one.",
        "The old leader may wake up and still believe that it leads.",
        "It does no harm: without more than half it cannot confirm any write.",
        "Here S5 is paused for 30 s, and then follows the new leader:",
      ],
    },
    java: {
      title: "the same in Java",
      lines: [
        "FastLeaderElection.lookForLeader is one loop: take the next vote, and compare.",
        "totalOrderPredicate says which vote is better: epoch, last write, id.",
        "A better one is taken over (updateProposal) and sent on (sendNotifications).",
        "All go into recvset. When it has enough for one vote, finalizeWait begins.",
        "In this election S1, S2 and S4 each ran that loop:",
      ],
    },
    others: {
      title: "how others elect",
      lines: [
        "Raft: who misses the leader first asks for votes, and wins if it is not behind.",
        "Clients of ZooKeeper use znodes: the one with the lowest number leads.",
        "If all watch the same znode, one failure wakes them all: the herd effect.",
        "Kafka with ZooKeeper: brokers race for a znode; the winner picks the leaders.",
        "Here Raft has the failure of lesson 3:",
      ],
    },
    logs: {
      title: "your own servers",
      lines: [
        "A server logs each vote that it hears: n.leader:2, n.round:0x2, n.zxid:0x8, and",
        "so on. This one is (2, 8), in election 2. n.state: whether its sender decided.",
        "zk-elect trace logs/ | zk-elect explain tells why your servers elected so,",
        "and zk-elect diagnose logs/ what is wrong with them, and the cure.",
        "S1 heard that vote in this election:",
      ],
    },
  },
};
