import type { Cause, CauseContext } from "../engine/rule.ts";
import { graceMs } from "../facts/facts.ts";
import type { Finding } from "../model/finding.ts";
import { type FindingOf, includesAll } from "../model/read-finding-fields.ts";
import { isSoonAfter, occurredOnce } from "./causation.ts";

export function sharesServer(effect: Finding, cause: Finding, { involves }: CauseContext): boolean {
  return involves(cause, effect.sids);
}

/** Returns false if another finding already explains the elections. */
export function isPartOfRepeatedElections(effect: Finding, elections: Finding, { isExplained }: CauseContext): boolean {
  const isWithin =
    (effect.first?.ms ?? 0) >= (elections.first?.ms ?? 0) - graceMs &&
    (effect.last?.ms ?? 0) <= (elections.last?.ms ?? 0) + graceMs;
  return isWithin && !isExplained(elections);
}

export function hasLostVoteThread({ thread, said }: FindingOf<"ended">): boolean {
  return thread && voteThreads.test(`${said}`);
}

export const leaderLossCauses: readonly Cause<FindingOf<"leader-silent" | "leader-lost">>[] = [
  {
    kind: "repeated-elections",
    because: "It is one of many elections that are reported together.",
    when: (effect, cause, context) => isPartOfRepeatedElections(effect, cause, context),
  },
  {
    anyOf: ["paused", "slow-disk", "out-of-memory", "disk-failed"],
    because: "The leader stalled or failed.",
    when: (effect, cause) => effect.leader === null || cause.sids.includes(effect.leader),
  },
  {
    kind: "unreachable",
    because: "The leader has been unreachable since then.",
    when: (effect, cause) =>
      effect.leader !== null && cause.peers.includes(effect.leader) && isSoonAfter(effect, cause),
  },
  {
    kind: "no-quorum",
    because: "It was the first sign of the lasting outage.",
    when: (effect, cause) =>
      occurredOnce(effect) &&
      includesAll(cause.looking, effect.sids) &&
      cause.missing.some(({ sid }) => effect.leader === null || sid === effect.leader) &&
      isSoonAfter(effect, cause),
  },
  {
    kind: "follower-silent",
    because: "The leader reports the same event.",
    when: (effect, cause) =>
      cause.mutual && cause.sids.some((sid) => sid === effect.leader) && includesAll(cause.followers, effect.sids),
  },
];

export const ensembleSizeCauses: readonly Cause<Finding>[] = [
  {
    anyOf: ["misread-key", "bad-server-line", "id-twice"],
    because: "A server is not counted because its line is wrong.",
  },
  {
    kind: "members-differ",
    because: "A server votes in only some of the files.",
    when: (_effect, cause) => cause.how !== "address",
  },
];

/** Up to 3.5, the listener thread is named after its address (QuorumCnxManager.Listener.run). */
const voteThreads = /Worker(?:Receiver|Sender)|Listener|Thread\[(?:[\w.-]*\w)?\/[\w.:]+:\d+,/;
