import type { TermId } from "./glossary.ts";

interface Myth {
  /** The arguments of a command whose output disproves the myth. */
  readonly run: string;
  readonly about: readonly TermId[];
}

/** The most common ones come first in each group. */
export const myths = {
  winning: {
    "newest-for-speed": { run: "simulate acknowledged-write-survives", about: ["pk", "commit"] },
    "second-to-start": { run: "simulate five-server-cold-start", about: ["leader"] },
    "half-survives": { run: "simulate split-in-half", about: ["majority"] },
    "two-at-least": { run: "simulate --servers 1", about: ["ensemble", "majority"] },
    "last-one-goes-on": { run: "simulate no-quorum", about: ["majority"] },
    "every-failure-elects": { run: "simulate rolling-restart", about: ["leader", "follower"] },
    "same-winner-always": { run: "simulate late-vote", about: ["finalizeWait"] },
    "only-one-elected": { run: "simulate two-elected", about: ["decided"] },
    "even-is-safer": { run: "simulate --servers 6 --leader 6 --fail 1,2,3", about: ["ensemble"] },
    "observers-step-in": { run: "simulate --servers 4 --observers 4 --leader 3 --fail 2,3", about: ["observer"] },
  },
  votes: {
    "majority-ends-it": { run: "simulate better-vote-in-time", about: ["finalizeWait", "majority"] },
    "result-is-sent": { run: "simulate --messages", about: ["notification"] },
    "late-vote-loses": { run: "simulate five-server-cold-start", about: ["late-server", "outofelection"] },
    "held-vote-stays": { run: "simulate higher-clock-loses --messages", about: ["newer-election", "recvset"] },
    "round-is-epoch": { run: "simulate higher-clock-loses --phases", about: ["electionEpoch", "round"] },
    "vote-has-two-rounds": { run: "simulate old-epoch-loses", about: ["vote", "peerEpoch"] },
    "zxid-is-checked": { run: "explain observer --full", about: ["validity"] },
  },
  data: {
    "minority-writes-go": { run: "simulate minority-write-survives", about: ["commit", "synchronization"] },
    "logs-stay-apart": { run: "simulate deposed-leader", about: ["TRUNC", "synchronization"] },
    "both-leaders-commit": { run: "simulate two-elected", about: ["decided", "established"] },
    "reported-leader-commits": { run: "simulate partition", about: ["partition"] },
    "any-resize-order": { run: "simulate grow-badly", about: ["ensemble"] },
    "leader-last-is-safe": { run: "simulate grow-leader-crashes", about: ["ensemble"] },
    "leader-answers-reads": { run: "rules requests", about: ["follower"] },
    "all-acknowledge": { run: "simulate --servers 3 --leader 3 --partition 1/2,3 --write 1", about: ["commit"] },
    "reads-are-fresh": { run: "rules stale read", about: ["follower"] },
  },
  source: {
    "client-port": { run: "rules --source", about: ["QuorumCnxManager"] },
    "votes-by-nio": { run: "rules QuorumCnxManager", about: ["QuorumCnxManager"] },
    "read-only": { run: "simulate no-quorum", about: ["looking"] },
    "starts-each-time": { run: "rules --source", about: ["FastLeaderElection", "Messenger"] },
    "server-leads": { run: "rules --source", about: ["leader"] },
    "one-election-only": { run: "rules --source", about: ["older-election", "newer-election"] },
    "id-in-zoo-cfg": { run: "rules --source", about: ["sid"] },
  },
  others: {
    paxos: { run: "compare five-server-restart", about: ["Zab", "candidate"] },
    "fast-paxos": { run: "rules --source", about: ["FastLeaderElection", "Zab"] },
    "named-candidates": { run: "simulate raft-leader-fails", about: ["candidate"] },
    "only-candidates": { run: "compare five-server-restart", about: ["candidate"] },
    "kafka-no-herd": { run: "simulate kafka-controller-fails", about: ["controller", "herd-effect"] },
    "kafka-no-split-brain": { run: "simulate kafka-zombie-controller", about: ["controller", "split-brain"] },
    "offline-preferred": { run: "simulate kafka-controller-fails", about: ["PartitionLeaderSelector", "ISR"] },
    "all-preferred": { run: "simulate kafka-controller-fails", about: ["PartitionLeaderSelector"] },
  },
} as const satisfies Record<string, Record<string, Myth>>;

type Groups = typeof myths;
export type MythGroup = keyof Groups;
export type MythId = { [Group in MythGroup]: keyof Groups[Group] }[MythGroup];

export const allMyths: readonly (Myth & { readonly id: MythId; readonly group: MythGroup })[] = Object.entries(
  myths,
).flatMap(([group, ofGroup]) =>
  Object.entries(ofGroup).map(([id, myth]) => ({ ...(myth as Myth), id: id as MythId, group: group as MythGroup })),
);
