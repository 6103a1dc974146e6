import { capitalize, list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { ServerState } from "../../../trace/format/events.ts";
import type { NoChange } from "../../what-if/result-types.ts";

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
  | { readonly kind: "votes"; readonly vote: string }
  | { readonly kind: "changes"; readonly vote: string; readonly sign: string }
  /** The server joined a newer election and cast this vote in it. */
  | { readonly kind: "election"; readonly epoch: number; readonly vote: string }
  | { readonly kind: "decides" | "joins" | "keeps"; readonly leader: number }
  /** The server did not act in this run: it was `down`, cast no vote (`silent`), or chose no leader (`undecided`). */
  | { readonly kind: "down" | "silent" | "undecided" };

/** The moment at which a `--what-if` run first differs from the original run, such as "in round 2 of step 3". */
export interface FirstDifferenceText {
  /**
   * The number of the scenario step (from 1) in which a `--what-if` run first differs from the original run. Undefined
   * if the difference is not part of a step.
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
      return `the start order is ${value} instead of ${was}`;
    default:
      return `${who} has ${names[field]} ${value}${was === null ? "" : ` instead of ${was}`}`;
  }
}

/**
 * Describes a change that is too small to make a server win, such as "with zxid 7" if it needs zxid 8. `--why-not` uses
 * this to show that its suggestion is minimal.
 *
 * @param instead the value that is too small, or null to describe the scenario without the change
 */
function reducedChangeText({ field, other, was }: ChangeText, instead: string | null): string {
  const who = other === undefined ? "it" : `S${other}`;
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
      return instead === null ? "in the original order" : `in the order ${instead}`;
    default:
      return instead === null ? `with the original ${names[field]} ${was}` : `with ${names[field]} ${instead}`;
  }
}

function actionText(action: ActionText): string {
  switch (action.kind) {
    case "votes":
      return `casts the vote ${action.vote}`;
    case "changes":
      return `changes its vote to ${action.vote}${action.sign === "" ? "" : `, because ${action.sign}`}`;
    case "election":
      return `joins a newer election (election epoch ${action.epoch}) and casts the vote ${action.vote}`;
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

const noChange: Record<NoChange, string> = {
  log: "It is unknown which change would make this server win: an election from real logs cannot be rerun.",
  "no-election": "No change makes this server win: no new leader was elected, so there was no election to win.",
  "cut-off": "No change makes this server win: the other servers cannot receive its vote, even if it is the best vote.",
  "no-quorum": "No change makes this server win: even with the best vote, it cannot get a quorum.",
  limit: "No change makes this server win: the winner's epoch and zxid are already the highest possible.",
  "not-found":
    "No change was found that makes this server win. The search tried changing the server's values (such as its zxid), its role, whether it is up, and the start order.",
};

/** The messages of `--what-if` and `--why-not`, in English. */
export const en = {
  began: (sid: number, vote: string) => `S${sid} started with the vote ${vote}.`,
  had: (sid: number, vote: string) => `S${sid} had the vote ${vote}.`,
  leads: (sid: number) => `S${sid} did win.`,
  lostTo: (leader: number, round: number | undefined, loss: string) =>
    `It lost to S${leader}${round === undefined ? "" : ` in round ${round}`}: ${loss}.`,
  lost: (loss: string) => `It did not win. ${capitalize(loss)}.`,
  wasDown: "It was down.",
  cameBack: (leader: number) =>
    `It was down when S${leader} was elected. When it came back, S${leader} was already the leader. A leader keeps its role until it fails or loses its majority.`,

  smallest: "Smallest change",
  changes: (changes: readonly ChangeText[]) => `This server wins if ${list(changes.map(changeText))}.`,
  moreUp: (count: number) =>
    `${count} more ${pluralForm(count, "server", "servers")} must be up for this server to win.`,
  each: "Each of these changes is needed for the server to win.",
  lesser: (change: ChangeText, instead: string | null, leader: number | null) =>
    `${capitalize(reducedChangeText(change, instead))}, ${leads(leader)}.`,
  none: (reason: NoChange) => noChange[reason],
  tried: (changes: readonly ChangeText[], loss: string) =>
    `This server does not win even if ${list(changes.map(changeText))}. ${capitalize(loss)}.`,

  /**
   * Says how a `--what-if` change affects who leads. `before` is the leader of the original run, and `after` is the
   * leader of the changed run.
   */
  outcome: (changes: string, before: number | null, after: number | null) => {
    if (before === after)
      return `With ${changes}, ${after === null ? "there is still no leader" : `S${after} still leads`}.`;
    if (before === null) return `With ${changes}, S${after} leads. Without the change, there is no leader.`;
    return `With ${changes}, ${leads(after)}${after === null ? `. Without the change, S${before} leads` : ` instead of S${before}`}.`;
  },
  /** Used if a `--what-if` change does not affect who leads. These messages list what it does affect. */
  differences: {
    all: (texts: readonly string[]) =>
      `What changes: ${texts.map((text, at) => (at === 0 ? text : capitalize(text))).join(". ")}.`,
    votes: (is: string, was: string) =>
      `the votes for the leader are now ${is}. In the original run, the votes were ${was}`,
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
    `The runs first differ${placeText(place)}. In the original run, S${sid} ${actionText(original)}. With the change, S${sid} ${actionText(changed)}.`,
  otherLeader: (original: number | null, changed: number | null) =>
    `Every server votes and decides the same way in both runs. But ${leads(original)} in the original run, and ${leads(changed)} with the change.`,
  same: "The runs do not differ: with the change, every server votes and decides as before.",
};

/** The what-if messages that each language must provide. */
export type WhatIfMessages = typeof en;
