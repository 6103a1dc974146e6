interface PuzzleText {
  readonly text: string;
  readonly right: string;
  /** Without the final full stop. */
  readonly because: string;
  /** By the id of the mistake. `why` follows `because`. */
  readonly wrong: Readonly<Record<string, { readonly text: string; readonly why: string }>>;
}

export const messages = {
  queue: {
    text: "The queue of znodes is S3 S1 S2 S4 S5, so S3 leads. S1 crashes, and returns after its session has ended. Then S3 fails. Who leads?",
    right: "S2",
    because: "S1 joins the queue again at its end, so S2 is next after S3",
    wrong: {
      "old-place-stays": { text: "S1", why: "The old znode of S1 was deleted when its session ended." },
      "largest-sid": { text: "S5", why: "Nobody compares sids here. The lowest znode leads." },
    },
  },
  loggedVote: {
    text: "These lines are from the log of one of three servers. What is its vote after it has handled the notification?",
    right: "(3, 1:6)",
    because: "S3 votes for itself with zxid 1:6, which beats the received vote (2, 1:4)",
    wrong: {
      "candidate-leads": { text: "(2, 1:4)", why: "The sender is LOOKING, so its n.leader is only a candidate." },
      "sender-is-candidate": { text: "(1, 1:4)", why: "n.sid is only the sender. Its candidate is in n.leader." },
    },
  },
  loggedLeader: {
    text: "These lines are from the log of S3, one of three servers. S1 already follows the sender of the notification. What happens to the data of S3?",
    right: "S3 discards two writes",
    because: "S2 already leads with zxid 1:4, so S3 follows it, and discards the writes 1:5 and 1:6",
    wrong: {
      "learner-gives": {
        text: "S3 gives S2 two writes",
        why: "A higher zxid does not replace a leader, and a leader never copies from a follower.",
      },
      "zxids-swapped": {
        text: "S3 gets two writes from S2",
        why: "The proposed zxid is that of S3 itself, and n.zxid is that of S2.",
      },
    },
  },
} satisfies Record<string, PuzzleText>;

export type PuzzleMessages = typeof messages;
export type PuzzleId = keyof PuzzleMessages;
