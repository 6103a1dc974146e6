import { capitalize, list, pluralForm, servers } from "../../../messages/grammar.en.ts";
import type { ServerState } from "../../../trace/format/events.ts";
import type { NoChange, StartOrder } from "../../what-if/result-types.ts";
import { formatCandidate, formatLabelledPairs, type VoteText } from "../votes.en.ts";

/** One change to a scenario, with its values formatted for display. */
export interface ChangeText {
  /**
   * Which setting of a server `--what-if` or `--why-not` changes. The value "stays" keeps a server running that fails
   * in the original scenario.
   */
  readonly field: "zxid" | "epoch" | "electionEpoch" | "weight" | "group" | "role" | "up" | "stays" | "down" | "start";
  /**
   * The sid of the server that a change applies to. If undefined, the message says "it" instead of a name such as "S3".
   */
  readonly other: number | undefined;
  readonly value: string;
  /** The original value; null if there was none. */
  readonly was: string | null;
}

/** What a server did at the moment when a `--what-if` run first differs from the original run. */
export type ActionText =
  | { readonly kind: "votes"; readonly vote: VoteText }
  | { readonly kind: "changes"; readonly vote: VoteText; readonly sign: string }
  /** The server joined a newer election and cast this vote in it. */
  | { readonly kind: "election"; readonly epoch: number; readonly vote: VoteText }
  | { readonly kind: "decides" | "joins" | "keeps"; readonly leader: number }
  /**
   * The server did not act at this moment: it was `down`, cast no vote (`silent`), or chose no leader (`undecided`).
   */
  | { readonly kind: "down" | "silent" | "undecided" };

/** The moment at which a `--what-if` run first differs from the original run, such as "in round 2 of step 3". */
export interface FirstDifferenceText {
  /**
   * The number of the scenario step (from 1) in which a `--what-if` run first differs from the original run. Undefined
   * if the difference is not part of a step, or if the run consists of just one step.
   */
  readonly step: number | undefined;
  readonly afterMs: number | undefined;
  readonly round: number | undefined;
}

const leads = (leader: number | null) => (leader === null ? "there is no leader" : `S${leader} leads`);

const names = { zxid: "zxid", epoch: "epoch", electionEpoch: "electionEpoch", weight: "weight", group: "group" };

/** Describes one change as a clause, such as "it has zxid 8 instead of 7" or "it is up". */
function changeText({ field, other, value, was }: ChangeText): string {
  const who = other === undefined ? "it" : `S${other}`;
  switch (field) {
    case "up":
    case "down":
      return `${who} is ${field}`;
    case "stays":
      return `${who} stays up`;
    case "role":
      return `${who} is ${value === "observer" ? "an observer" : "a participant"}`;
    case "start":
      return `the start order is "${value}" instead of "${was}"`;
    default:
      return `${who} has ${names[field]} ${value}${was === null || was === value ? "" : ` instead of ${was}`}`;
  }
}

/**
 * Describes a change that is too small to make a server win, such as "with zxid 7" if it needs zxid 8. `--why-not` uses
 * this to show that its suggestion is minimal.
 *
 * @param sid the server that should win
 * @param instead the value that is too small, or null to describe the scenario without the change
 */
function reducedChangeText(sid: number, { field, other, was }: ChangeText, instead: string | null): string {
  const who = `S${other ?? sid}`;
  switch (field) {
    case "up":
      return `if ${who} is not up`;
    case "stays":
      return `if ${who} goes down`;
    case "down":
      return `if ${who} is not down`;
    case "role":
      return `if ${who} stays an ${was}`;
    case "start":
      return instead === null ? "in the original order" : `in the order "${instead}"`;
    default:
      return instead === null ? `with the original ${names[field]} ${was}` : `with ${names[field]} ${instead}`;
  }
}

/** Describes a server's first vote, such as "for itself: (sid, zxid) = (4, 7)". */
function firstVoteText(sid: number, vote: VoteText): string {
  return vote.sid === sid ? `for itself: ${formatLabelledPairs([vote])}` : `for ${formatCandidate(vote)}`;
}

function actionText(sid: number, action: ActionText): string {
  switch (action.kind) {
    case "votes":
      return `votes ${firstVoteText(sid, action.vote)}`;
    case "changes":
      return `changes its vote to ${formatCandidate(action.vote, [sid])}${action.sign === "" ? "" : `, because ${action.sign}`}`;
    case "election":
      return `joins a newer election (election epoch ${action.epoch}) and votes for ${formatCandidate(action.vote, [sid])}`;
    case "decides":
      return `decides on S${action.leader}`;
    case "joins":
      return `joins leader S${action.leader}`;
    case "keeps":
      return `keeps its vote for S${action.leader}`;
    case "down":
      return "is down";
    case "silent":
      return "casts no vote";
    case "undecided":
      return "does not decide";
  }
}

function placeText({ step, afterMs, round }: FirstDifferenceText): string {
  const of = step === undefined ? (afterMs === undefined ? "" : `after ${afterMs} ms`) : `step ${step}`;
  const inRound = round === undefined ? "" : `round ${round}`;
  if (of !== "" && inRound !== "") return step === undefined ? ` ${of}, in ${inRound}` : ` in ${inRound} of ${of}`;
  if (of === "") return inRound === "" ? " in the decision" : ` in ${inRound}`;
  return step === undefined ? ` ${of}, in the decision` : ` in the decision of ${of}`;
}

function noChangeText(sid: number, reason: NoChange): string {
  const none = `zk-elect found no change that makes S${sid} win`;
  return {
    log: `zk-elect cannot tell which change would make S${sid} win: an election from real logs cannot be rerun.`,
    "no-election": `${none}: no new leader was elected, so there was no election to win.`,
    "cut-off": `${none}: the other servers cannot receive its vote, even if it is the best vote.`,
    "no-quorum": `${none}: even with the best vote, S${sid} cannot get a quorum.`,
    limit: `${none}: the winner's epoch and zxid are already the highest possible.`,
    "not-found": `${none}. The search tried changing S${sid}'s values (such as its zxid), its role, whether it is up, and the start order.`,
  }[reason];
}

/** The messages of `--what-if` and `--why-not`, in English. */
export const texts = {
  began: (sid: number, vote: VoteText) =>
    `S${sid} started with zxid ${vote.zxid}${vote.epoch === undefined ? "" : ` and epoch ${vote.epoch}`}.`,
  had: (sid: number, vote: VoteText) => `S${sid} first voted ${firstVoteText(sid, vote)}.`,
  leads: (sid: number) => `S${sid} did win.`,
  lostTo: (sid: number, leader: number, round: number | undefined, loss: string) =>
    `S${sid} lost to S${leader}${round === undefined ? "" : ` in round ${round}`}: ${loss}.`,
  lost: (sid: number, loss: string) => `S${sid} did not win. ${capitalize(loss)}.`,
  wasDown: (sid: number) => `S${sid} was down.`,
  cameBack: (sid: number, leader: number) =>
    `S${sid} was down when S${leader} was elected. When S${sid} came back, S${leader} was already the leader. A leader keeps its role until it fails or loses its majority.`,

  smallest: "Smallest change",
  /** Formats a start order: "S1 and S2 together, then S3". */
  startOrder: (order: StartOrder) =>
    order.map((sids) => `${servers(sids)}${sids.length > 1 ? " together" : ""}`).join(", then "),
  changes: (sid: number, changes: readonly ChangeText[]) => `S${sid} wins if ${list(changes.map(changeText))}.`,
  moreUp: (sid: number, count: number) =>
    `${count} more ${pluralForm(count, "server", "servers")} must be up for S${sid} to win.`,
  each: (sid: number) => `Each of these changes is needed for S${sid} to win.`,
  lesser: (sid: number, change: ChangeText, instead: string | null, leader: number | null) =>
    `${capitalize(reducedChangeText(sid, change, instead))}, ${leads(leader)}.`,
  none: noChangeText,
  tried: (sid: number, changes: readonly ChangeText[], loss: string) =>
    `S${sid} does not win even if ${list(changes.map(changeText))}. ${capitalize(loss)}.`,

  /**
   * Says how a `--what-if` change affects who leads. `before` is the leader of the original run, and `after` is the
   * leader of the changed run. `changes` is empty if there are too many to list.
   */
  outcome: (changes: readonly ChangeText[], before: number | null, after: number | null) => {
    const condition = changes.length === 0 ? "With these changes" : `If ${list(changes.map(changeText))}`;
    if (before === after)
      return `${condition}, ${after === null ? "there is still no leader" : `S${after} still leads`}.`;
    return `${condition}, ${leads(after)}. Without ${pluralForm(changes, "this change", "these changes")}, ${leads(before)}.`;
  },
  /** Used if a `--what-if` change does not affect who leads. These messages list what it does affect. */
  differences: {
    all: (texts: readonly string[]) =>
      `What changes: ${texts.map((text, at) => (at === 0 ? text : capitalize(text))).join(". ")}.`,
    votes: (is: string, was: string) =>
      `the votes for the leader are now ${is}. In the original run, the votes were ${was}`,
    fields: { peerEpoch: "the epoch", zxid: "the last write (zxid)", sid: "the server id (sid)" },
    by: (is: string, was: string) => `the election is decided by ${is} instead of ${was}`,
    state: (sids: readonly number[], is: ServerState, was: ServerState) =>
      `${servers(sids)} ${pluralForm(sids, "ends", "end")} as ${is} instead of ${was}`,
    rounds: (is: string, was: string) =>
      `the election takes ${is} ${is === "1" ? "round" : "rounds"} instead of ${was}`,
    ms: (is: string, was: string) => `the election takes ${is} ms instead of ${was} ms`,
    noWrites: "No write is lost or left uncommitted.",
  },
  columns: {
    asItIs: "original",
    changed: (changes: string) => `with ${changes}`,
    /**
     * A fallback column heading for the `--what-if` table. The normal heading spells out the user's changes, which can
     * be too long to fit.
     */
    long: "changed",
  },
  rows: {
    leader: "leader",
    by: "decided by",
    votes: "votes",
    rounds: "rounds",
    ms: "ms",
    server: (sid: number) => `S${sid}`,
  },
  by: { only: "no other candidate", office: "initial leader", told: "still followed" },
  parting: (place: FirstDifferenceText, sid: number, original: ActionText, changed: ActionText) =>
    `The runs first differ${placeText(place)}. In the original run, S${sid} ${actionText(sid, original)}. In the what-if run, S${sid} ${actionText(sid, changed)}.`,
  otherLeader: (original: number | null, changed: number | null) =>
    `Every server votes and decides the same way in both runs. But ${leads(original)} in the original run, and ${leads(changed)} in the what-if run.`,
  same: "The runs do not differ: with the change, every server votes and decides as before.",
};

/** The what-if messages that each language must provide. */
export type WhatIfMessages = typeof texts;
