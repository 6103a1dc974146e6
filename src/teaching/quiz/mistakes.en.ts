import type { Mistake } from "./questions.ts";

export const messages: Readonly<Record<Mistake, string>> = {
  "largest-sid": "You chose the higher id. The id decides only if the epochs and the last writes are equal.",
  "zxid-alone": "If the epochs and the last writes (zxids) are equal, the server with the higher id wins.",
  "epoch-ignored": "The epoch is compared first, so a newer epoch beats any number of writes in an older one.",
  clock:
    "You chose the vote from the newer election. The election number only shows which election a vote belongs to, and never decides who wins.",
  "held-vote":
    "You kept a vote from the older election. In a newer election, a server starts again with a vote for itself.",
  "older-election": "You compared votes from different elections. A vote from an older election is ignored.",
  "at-once": "A majority does not end the election at once. For 200 ms, a better vote can still win.",
  "all-needed": "Not every server has to vote: more than half of all voting servers are enough.",
  "those-up": "A leader needs more than half of all voting servers, including those that are down or cut off.",
  "half-is-enough": "Half of the votes is not enough. Otherwise, each half of the servers could elect its own leader.",
  "late-vote": "You chose the best vote. But a vote wins only if it arrives before the others have decided.",
  takeover: "A server that starts later does not replace the current leader, even if its own vote is better.",
  "old-leader-stays":
    "A leader that has lost its majority keeps running for a while, but it cannot commit writes and must step down.",
  "epoch-stays": "Each new leader starts a new epoch, so that its writes are newer than all earlier writes.",
  "epoch-is-clock":
    "You chose the election number (n.round in logs), which only counts elections. The question asks for the leader's epoch.",
  "epoch-per-vote": "The election number increases only when a server becomes LOOKING, not with each vote.",
  "clock-stays": "A server that becomes LOOKING starts a new election, so the election number increases.",
  "clock-counts-up":
    "A server does add one to its election number when it becomes LOOKING. But this server then learned of a newer election, and took that election's number.",
  "learner-keeps": "Every follower changes its log to match the leader's log, so that servers never disagree.",
  "learner-gives":
    "A leader never copies writes from other servers. Writes that only the joining server has are discarded.",
  "all-copied": "The leader sends a snapshot only if it cannot correct the follower's log write by write.",
  "one-by-one": "A leader sends writes one by one only if its recent log reaches back to the follower's zxid.",
  "newest-write-stays":
    "A write is lost if none of the servers that elect the new leader has it. Unless a disk was wiped, such a write was never acknowledged to a client.",
  "only-committed-stay": "The new leader cannot tell which writes were acknowledged. It simply keeps its whole log.",
};
