import type { Proven } from "../../explain/facts.ts";
import type { VoteRule } from "../../explain/short/statements.ts";
import type { WriteList } from "../../messages/election-table.en.ts";
import { duration, nameWrites, plural, pluralForm, servers } from "../../messages/grammar.en.ts";
import { isQuorum, type ShownSupport, type Support } from "../../trace/cluster/quorum.ts";
import type { PeerState, Vote } from "../../trace/format/events.ts";
import { formatCandidate, supportText, type VoteText } from "../votes.en.ts";

export interface StateGroup {
  readonly state: PeerState | "stopped" | "down" | "paused" | "silent";
  readonly sids: readonly number[];
}

/** What a caption says, before it is worded. */
type CaptionContent =
  /** `behind` lack the leader's last write, and `ahead` have newer writes. `isSame`: all servers have the same data. */
  | {
      readonly kind: "initial";
      readonly leader: number;
      readonly zxid: bigint;
      readonly behind: readonly number[];
      readonly ahead: readonly number[];
      readonly isSame: boolean;
    }
  /** With a leader, too few LOOKING voters are no obstacle, because they can join that leader. */
  | {
      readonly kind: "looking";
      readonly sids: readonly number[];
      readonly support: Support;
      readonly hasLeader: boolean;
      /** The most votes that can reach one of these voters. Set if the network keeps that below a quorum. */
      readonly mostHeard?: number;
    }
  /** Real logs have no steps, so a caption tells which servers are in a new state. */
  | { readonly kind: "states"; readonly groups: readonly StateGroup[] }
  | { readonly kind: "own-votes" | "lost-roles"; readonly sids: readonly number[] }
  /** The servers in `behind` then join a newer election, and still vote for themselves. */
  | { readonly kind: "sent"; readonly sids: readonly number[]; readonly behind: readonly number[] }
  | { readonly kind: "taken"; readonly sids: readonly number[]; readonly vote: Vote; readonly rule: VoteRule }
  /** The candidate `from` has a higher sid than `sids`, but an older epoch or zxid. */
  | {
      readonly kind: "refused";
      readonly sids: readonly number[];
      readonly from: number;
      readonly rule: "peerEpoch" | "zxid";
    }
  | { readonly kind: "majority"; readonly sids: readonly number[]; readonly vote: Vote; readonly support: ShownSupport }
  /** The candidate has had a quorum for `ms` when the next step begins, and has not decided. */
  | { readonly kind: "waiting"; readonly sid: number; readonly ms: number; readonly finalizeWait: number }
  /** The wait between reaching a quorum and deciding. `isRestarted` is true if new messages prolonged it. */
  | { readonly kind: "waited"; readonly sid: number; readonly ms: number; readonly isRestarted: boolean }
  /** `rivals` are LEADING at the same time. */
  | {
      readonly kind: "leading";
      readonly leader: number;
      readonly followers: readonly number[];
      readonly rivals: readonly number[];
    };

/** `Proven` adds `events`, the trace lines that prove the caption. */
export type CaptionStatement = CaptionContent & Proven;

type Content<Kind> = CaptionContent & { readonly kind: Kind };

const withVerb = (sids: readonly number[], one: string, many: string) =>
  `${servers(sids)} ${pluralForm(sids, one, many)}`;

/** Whether clients were told that lost writes succeeded. */
export type Acknowledgement = "told" | "maybe" | "never";

const writes = ({ text, count }: WriteList) => nameWrites(text, count);
const them = ({ count }: WriteList) => pluralForm(count, "it", "them");

/** The captions of the animation on the HTML page. Each has at most 25 words. */
export const messages = {
  initial({ leader, behind, ahead, isSame }: Content<"initial">, zxid: string): string {
    if (isSame) return `S${leader} leads, and all servers have the same data.`;
    const lack =
      behind.length > 0 ? ` ${withVerb(behind, "lacks", "lack")} the leader's last write (zxid ${zxid}).` : "";
    return `S${leader} leads.${lack}${ahead.length > 0 ? ` ${withVerb(ahead, "has", "have")} later writes.` : ""}`;
  },
  looking({ sids, support, hasLeader, mostHeard }: Content<"looking">): string {
    const looking = `${plural(sids.length, "voter is", "voters are")} LOOKING`;
    const { need } = support;
    if (!isQuorum(support))
      return hasLeader ? `${looking}.` : `${looking}. That is too few: a quorum is ${need} votes.`;
    if (mostHeard === undefined) return `${looking}. A quorum is ${plural(need, "vote")}.`;
    return `${looking}, but none can collect more than ${plural(mostHeard, "vote")}. A quorum is ${need}.`;
  },
  state: ({ sids, state }: StateGroup) => `${withVerb(sids, "is", "are")} ${state}.`,
  ownVotes: (sids: readonly number[]) => `First, ${withVerb(sids, "votes for itself", "vote for themselves")}.`,
  lostRoles: (sids: readonly number[]) => `${withVerb(sids, "gives up, and becomes", "give up, and become")} LOOKING.`,
  sent({ sids, behind }: Content<"sent">): string {
    const sends = `${sids.length === 1 ? servers(sids) : "Each voter"} sends its vote to all other voters.`;
    if (behind.length === 0) return sends;
    return `${sends} ${withVerb(behind, "hears", "hear")} of a newer election, and ${pluralForm(behind, "joins", "join")} it.`;
  },
  taken: ({ sids, rule }: Content<"taken">, vote: VoteText) => {
    const why = {
      peerEpoch: ", which has a higher epoch",
      zxid: ", which has a higher zxid",
      sid: ", which has the same zxid but a higher sid",
      restart: ": votes from an older election no longer count",
    }[rule];
    return `${withVerb(sids, "changes its vote", "change their votes")} to ${formatCandidate(vote, sids)}${why}.`;
  },
  refused: ({ sids, from, rule }: Content<"refused">) =>
    `${withVerb(sids, "rejects", "reject")} the vote for S${from}. S${from} has a higher sid, but a lower ${rule === "zxid" ? "zxid" : "epoch"}, which matters more.`,
  majority: ({ sids, support }: Content<"majority">, vote: VoteText) =>
    `${withVerb(sids, "votes", "vote")} for ${formatCandidate(vote, sids)}${support.guessed ? "" : `. That is a quorum (${supportText(support)})`}.`,
  waiting({ sid, ms, finalizeWait }: Content<"waiting">): string {
    const waits = `S${sid} has counted a quorum of votes, and waits ${duration(finalizeWait)} for a better vote.`;
    if (ms > finalizeWait) return `${waits} Other messages have restarted the timer.`;
    return `${waits} So far, it has waited ${duration(ms)}.`;
  },
  waitSoFar: (ms: number, finalizeWait: number) => (ms > finalizeWait ? duration(ms) : `${ms} of ${finalizeWait} ms`),
  waited: ({ sid, ms, isRestarted }: Content<"waited">) =>
    isRestarted
      ? `S${sid} waits for a better vote, but none arrives. Other messages restart the timer, so the wait takes ${duration(ms)}.`
      : `S${sid} waits ${duration(ms)} for a better vote. None arrives.`,
  leading: ({ leader, followers, rivals }: Content<"leading">) =>
    [
      `S${leader} is elected.`,
      ...(followers.length > 0 ? [`${withVerb(followers, "follows", "follow")} it.`] : []),
      ...(rivals.length > 0 ? [`${withVerb(rivals, "is", "are")} LEADING too.`] : []),
    ].join(" "),
  proposed: (leader: number, added: WriteList) => `Leader S${leader} adds ${writes(added)} to its log.`,
  logged: (leader: number, sids: readonly number[], added: WriteList) =>
    `${withVerb(sids, "gets", "get")} ${writes(added)} from S${leader}, and ${pluralForm(sids, "logs", "log")} ${them(added)}.`,
  committed: (leader: number, list: WriteList) =>
    `A quorum has logged ${writes(list)}, so S${leader} commits ${them(list)}.`,
  served: (leader: number, list: WriteList) =>
    `A quorum now has the log of S${leader}, so ${writes(list)} ${pluralForm(list.count, "is", "are")} committed.`,
  /** `holders` are the servers that have the writes. Undefined if the scenario does not prove who has them. */
  omitted(leader: number, holders: readonly number[] | undefined, list: WriteList): string {
    const only = holders ? ` Only ${withVerb(holders, "has", "have")} ${them(list)}.` : "";
    return `The newest leader, S${leader}, does not have ${writes(list)}.${only}`;
  },
  deleted: (leader: number, sids: readonly number[], removed: WriteList) =>
    `${withVerb(sids, "deletes", "delete")} ${writes(removed)}, because leader S${leader} lacks ${them(removed)}.`,
  replaced: (leader: number, sids: readonly number[], added: WriteList, removed: WriteList) =>
    `${withVerb(sids, "gets", "get")} ${writes(added)} in a snapshot from S${leader}, and ${pluralForm(sids, "deletes", "delete")} ${writes(removed)}, which S${leader} lacks.`,
  unsaved: (sids: readonly number[], removed: WriteList) =>
    `${servers(sids)} had not saved ${writes(removed)} to disk yet, so the crash leaves no copy there.`,
  acknowledgement(told: Acknowledgement, count: number): string {
    const they = pluralForm(count, "it", "they");
    return {
      told: `Clients had been told that ${they} succeeded.`,
      maybe: `Clients may have been told that ${they} succeeded.`,
      never: `${pluralForm(count, "It was", "They were")} never committed, so no client was told that ${they} succeeded.`,
    }[told];
  },
  fields: { epoch: "epoch", zxid: "zxid", lastWrite: "last write (zxid)", sid: "id (sid)" },
  notCompared: "not compared",
  duration,
  /** `isLastWrite` is false if a vote may have a zxid such as 1:0, which is not a write. */
  voteNotation(withEpoch: boolean, isLastWrite: boolean): string {
    const zxid = isLastWrite ? "last write" : "zxid";
    return withEpoch
      ? `A vote (sid, zxid, epoch) gives the id, ${zxid} and epoch of the proposed leader.`
      : `A vote (sid, zxid) gives the id and ${zxid} of the proposed leader.`;
  },
  changedRun: "With your changes",
};

export type AnimationMessages = typeof messages;
