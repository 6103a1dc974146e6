import { en as frame } from "../../../locales/en/explanation.ts";
import {
  capitalize,
  explainUnknownQuorum,
  formatSupport,
  list,
  plural,
  pluralForm,
  shortServers,
} from "../../../locales/en/grammar.ts";
import { en as service } from "../../../locales/en/outages.ts";
import { formatSpan, formatThousands } from "../../../locales/shared/numbers.ts";
import type { SyncTimeout } from "../../../locales/shared/outages.ts";
import { parseWriteStep } from "../../../locales/shared/steps.ts";
import type { Support } from "../../../trace/cluster/quorum.ts";
import type { ServerState } from "../../../trace/format/events.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";

/** By which number the winner's vote was the best; `first`: who shared the numbers before it. */
export type WinReason =
  | { readonly by: "peerEpoch"; readonly epoch: number }
  /** `isWrite`: whether a write has that zxid. */
  | { readonly by: "zxid"; readonly zxid: string; readonly isWrite: boolean }
  | {
      readonly by: "sid";
      readonly zxid: string | undefined;
      readonly isWrite: boolean;
      readonly among: readonly number[];
      readonly all: boolean;
    }
  | { readonly by: "only" };

/** Why one server did not win. Numbers are as they are written: own first. */
export interface LossReason {
  readonly criterion:
    | "down"
    | "observer"
    | "member"
    | "weight"
    | "peerEpoch"
    | "zxid"
    | "sid"
    | "late"
    | "follows"
    | "partition"
    /** With `side`: on no side of a split network are there enough votes. */
    | "side"
    | "link"
    | "pause"
    | "loss"
    | "away"
    /** In a log: it went on as it was, and nobody heard it. */
    | "silent"
    /** It took itself for the leader still. */
    | "led"
    | "short"
    | "unknown"
    /** It follows the leader, and the trace does not show how it voted before. */
    | "follower"
    /** It looks for a leader still, and the trace does not show how the one that leads was elected. */
    | "looking"
    | "no-election";
  readonly own: string | undefined;
  readonly winner: string | undefined;
  /** Whether the zxid of the winner's vote is that of a write. */
  readonly isWrite: boolean;
  /** It was ahead in a number that comes after the one that decided. */
  readonly ahead: "zxid" | "sid" | undefined;
  /** With `late`: by which number its vote was the better one, if it was. */
  readonly better?: "peerEpoch" | "zxid" | "sid" | undefined;
  /** With `late`: how long its vote took, in ms, where the link is not as others. */
  readonly latency?: readonly [min: number, max: number] | undefined;
  /** With `late`: it voted before the one that was elected looked for a leader. */
  readonly isEarly?: boolean;
  /** With `side`: what its side of the network has. */
  readonly side?: Support;
}

function whyText(why: LossReason, servers: number): string {
  const { criterion, own, winner, isWrite, ahead, better, latency, isEarly, side } = why;
  const [it, its] = servers === 1 ? ["it", "its"] : ["them", "their"];
  const sign = own === undefined || winner === undefined ? "" : ` (${own} < ${winner})`;
  const aside = ahead ? `; ${its} ${ahead === "sid" ? "larger id does" : "newer last write does"} not matter` : "";
  switch (criterion) {
    case "down":
      return "down";
    case "observer":
      return "no vote: an observer cannot lead";
    case "member":
      return servers === 1 ? "no member" : "no members";
    case "weight":
      return "weight 0: cannot lead";
    case "peerEpoch":
      return `lower epoch${sign}${aside}`;
    case "zxid":
      return `${isWrite ? "older last write" : "lower zxid"}${sign}${aside}`;
    case "sid":
      return `same ${isWrite ? "last write" : "zxid"}, smaller id${sign}`;
    case "late":
      if (isEarly) return "voted too early: the others still had a leader, and counted no votes";
      if (latency)
        return `had a better vote, but it took ${formatSpan(latency, " to ")} ms: the leader was decided by then`;
      return better === undefined
        ? "came when the leader was decided"
        : `${betterText(better, isWrite)}${sign.replace("<", ">")}, but came when the leader was decided`;
    case "follows":
      return `down during the election; back since, and ${servers === 1 ? "follows" : "follow"}`;
    case "partition":
      return `cut off: the others could not hear ${it}`;
    case "side":
      return `${its} side of the network has only ${side ? formatSupport(side) : "some"}${side?.unit === "groups" ? "" : " votes"}`;
    case "link":
      return `${its} messages to the leader did not arrive`;
    case "pause":
      return `paused: the others could not hear ${it}`;
    case "loss":
      return `${its} votes were lost on the way`;
    case "away":
      return "followed another leader at that time";
    case "silent":
      return `silent: the others heard nothing from ${servers === 1 ? "it" : "them"}`;
    case "led":
      return "was still the leader, as far as it knew";
    case "short":
      return "not enough votes";
    case "unknown":
      return `the trace does not show what ${servers === 1 ? "it" : "they"} voted`;
    case "looking":
      return "still looking when the trace ends";
    case "follower":
      return `${servers === 1 ? "follows" : "follow"} the leader; how ${servers === 1 ? "it" : "they"} voted before is not in the trace`;
    case "no-election":
      return "there was no election";
  }
}

function betterText(better: NonNullable<LossReason["better"]>, isWrite: boolean): string {
  if (better === "peerEpoch") return "higher epoch";
  const write = isWrite ? "last write" : "zxid";
  return better === "zxid" ? `${isWrite ? "newer" : "higher"} ${write}` : `same ${write}, larger id`;
}

/** The words of a short explanation, in English. */
export const en = {
  ...frame,
  leftOut: (steps: number) => `${steps} steps are left out here; --step tells one by its number, --full all of them.`,

  leads: (leader: number, voters: readonly number[], support: Support, all: boolean) => {
    const others = voters.filter((sid) => sid !== leader);
    const who =
      others.length === 0
        ? "it votes for itself"
        : `${all ? `all ${voters.length}` : shortServers(voters)} vote for it`;
    const enough = support.have > support.need && !support.guessed ? `; ${support.need} were enough` : "";
    return `S${leader} leads: ${who}${all || support.guessed ? "" : `, ${formatSupport(support)}`}${enough}.`;
  },
  best: (best: WinReason) => {
    switch (best.by) {
      case "peerEpoch":
        return `It had the highest epoch, ${best.epoch}.`;
      case "zxid":
        return `It had the ${best.isWrite ? "newest last write" : "highest zxid"}, ${best.zxid}.`;
      case "sid":
        if (best.zxid === undefined) return "Nobody had any writes; then the larger server id wins.";
        if (best.all)
          return `All had the same ${best.isWrite ? "last write" : "zxid"}, ${best.zxid}; of equals, the larger server id wins.`;
        return `${shortServers(best.among)} had the ${best.isWrite ? "newest last write" : "highest zxid"}, ${best.zxid}; of equals, the larger server id wins.`;
      case "only":
        return "Nobody else could be elected.";
    }
  },
  /** @param ofLog what became of it after the last line is not known */
  wasLeader: (leader: number, ofLog: boolean) =>
    ofLog
      ? `S${leader} leads when this part of the logs begins, and nobody is elected in it.`
      : `S${leader} was the leader at the start, and still is.`,
  returned: (leader: number) => `S${leader} leads: it came back, and the others still followed it.`,
  unseen: (leader: number) => `S${leader} leads; the trace does not show how it was elected.`,
  tookOver: (leader: number) => `S${leader} leads: it took over when the members changed, without an election.`,
  nobody: ({ have, need, of, unit }: Support) =>
    unit === "votes"
      ? `Nobody leads: ${need} of ${of} votes are needed, and only ${have} ${pluralForm(have, "server is", "servers are")} up.`
      : `Nobody leads: ${need} of ${of} groups are needed, and only ${have} can agree.`,
  nobodyYet: "Nobody leads.",
  nobodyAtCut: "Nobody leads where the trace breaks off.",
  open: "The logs end before anybody is elected.",
  nobodySplit: ({ have, need, of }: Support) =>
    `Nobody leads: the best vote has ${have} of ${of}, and ${need} are needed.`,
  /** In a log: a quorum has agreed. `isLong`: for longer than servers wait for a better vote. */
  undecided: (leader: number, { have, of, unit }: Support, isLong: boolean) => {
    const agreed = `${have} of ${of} ${unit === "votes" ? "vote" : "groups are"} for S${leader}`;
    return isLong
      ? `Nobody leads: ${agreed}, and none of them decides on it. Votes may count by groups or weights: give zoo.cfg with the logs.`
      : `Nobody leads yet: ${agreed}, and wait for a better vote where the logs end.`;
  },
  /** Why those that are left do not go on alone. */
  whyMajority:
    "Those that are left cannot know whether the others are dead or only cut off. If both sides went on, they could accept different writes; only one side can be more than half.",

  /** @param write as the step has it */
  writes: (write: unknown, leader: number | undefined) => {
    const { count, reach } = parseWriteStep(write);
    const writes = plural(count, "write");
    if (leader === undefined) return `Clients send ${writes}, but nobody leads: nothing is written.`;
    if (!reach)
      return `Clients send ${writes}, and S${leader} passes ${pluralForm(count, "it", "them")} on to those that follow.`;
    return reach.length === 0
      ? `S${leader} logs ${writes}, and no other server gets ${pluralForm(count, "it", "them")}.`
      : `S${leader} logs ${writes}; only ${shortServers(reach)} ${pluralForm(reach, "gets", "get")} ${pluralForm(count, "it", "them")}.`;
  },
  step: (text: string) => `${capitalize(text)}.`,
  /** @param text of a leader that falls silent */
  becauseSilent: (text: string) => `${text}: the others hear nothing from it.`,
  /** @param text of a leader that loses its majority */
  becauseUnheard: (text: string, silent: readonly number[]) =>
    `${text}: it hears nothing from ${shortServers(silent)}, which ${pluralForm(silent, "is", "are")} frozen or cut off.`,
  /** Of logs without a single vote. */
  noVotes: "Nobody votes in these logs, and they do not show who leads.",
  /** What they show of servers, as they end. */
  seen: (sids: readonly number[], state: ServerState) => {
    if (state === "LOOKING") return `${shortServers(sids)} ${pluralForm(sids, "looks", "look")} for a leader.`;
    if (state === "DOWN") return `${shortServers(sids)} ${pluralForm(sids, "stops", "stop")}.`;
    return `${shortServers(sids)} ${pluralForm(sids, "follows", "follow")} a leader; which one is not said.`;
  },
  diagnose: "zk-elect diagnose tells what else they say, and what is wrong.",
  later: (ms: string, sids: readonly number[]) =>
    `${capitalize(ms)} ${shortServers(sids)} ${pluralForm(sids, "looks", "look")} for a leader.`,
  /** @param known whether it has been told why */
  ahead: (sids: readonly number[], leader: number | undefined, known: boolean) => {
    const [who, whom] = [shortServers(sids), leader === undefined ? "the leader" : `S${leader}`];
    return known
      ? `Again ${who} cannot follow.`
      : `But ${who} ${pluralForm(sids, "has", "have")} accepted a newer epoch than that of ${whom}, and cannot follow: ${pluralForm(sids, "it looks", "they look")} again, and so on for as long as ${whom} leads.`;
  },
  /** @param others whether there are some that run, and that nobody hears */
  needed: ({ need, of, unit, guessed }: Support, up: number, others: boolean) => {
    if (guessed) return explainUnknownQuorum(of, guessed);
    if (unit === "groups") return `The votes of ${need} of ${of} groups are needed.`;
    if (of === 1) return "Only one server is configured: its own vote is enough.";
    const count = up < need ? `only ${up}` : up === need ? `exactly ${up}` : String(up);
    const left = others ? `${count} ${pluralForm(up, "votes", "vote")}` : `${count} ${pluralForm(up, "is", "are")} up`;
    return `${of} servers are configured, so ${need} votes are needed; ${left}.`;
  },
  firstVotes: (votes: readonly { readonly sid: number; readonly text: string }[]) => {
    const [first, second] = votes;
    if (first && !second) return `S${first.sid} votes for itself: ${first.text}.`;
    return `Each votes for itself first: ${list(votes.map(({ text }) => text))}.`;
  },
  eachItself: "Each votes for itself first.",
  changes: (
    sids: readonly number[],
    vote: string | undefined,
    rule: "peerEpoch" | "zxid" | "sid" | "restart",
    sign: string | undefined,
    known: boolean,
    isWrite: boolean,
  ) => {
    const who = `${shortServers(sids)} ${pluralForm(sids, "changes", "change")} to ${vote ?? "the better votes"}`;
    const why = {
      peerEpoch: "higher epoch",
      zxid: isWrite ? "newer last write" : "higher zxid",
      sid: `same ${isWrite ? "last write" : "zxid"}, larger id`,
      restart: "a newer election makes them begin again",
    }[rule];
    if (known) return `${who}${rule === "sid" ? ", the larger id" : `: ${why}`}.`;
    return `${who}: ${why}${sign === undefined ? "" : `, ${sign}`}.`;
  },
  /** @param servers how many are configured */
  waits: (ms: number, servers: number) =>
    `${pluralForm(servers, "It waits", "They wait")} ${formatThousands(ms)} ms for a better vote; none comes.`,
  broken: (ms: number) =>
    `A majority agreed already, but ${formatThousands(ms)} ms into the wait a better vote came: that is what the wait is for.`,
  /** @param looksAgain whether they have given up waiting for it */
  astray: (sids: readonly number[], leader: number, looksAgain: boolean) =>
    `${shortServers(sids)} ${pluralForm(sids, "has", "have")} counted a majority for S${leader}, which does not lead: ${looksAgain ? `${pluralForm(sids, "it looks", "they look")} again` : `${pluralForm(sids, "it waits", "they wait")} for it`}.`,
  elected: (leader: number) => `S${leader} leads.`,
  /** @param known whether it has been told what joining takes */
  startsAndJoins: (subject: string, servers: number, leader: number | undefined, known: boolean) => {
    const [hears, follows] = servers === 1 ? ["hears", "follows"] : ["hear", "follow"];
    const whom = leader === undefined ? "the leader" : `S${leader}`;
    return known
      ? `${subject}, and ${follows} ${whom}.`
      : `${subject}, ${hears} that ${whom} leads, and ${follows} it: there is no new election.`;
  },
  joins: (sids: readonly number[], leader: number | undefined) =>
    `${shortServers(sids)} ${pluralForm(sids, "hears", "hear")} that ${leader === undefined ? "there is a leader" : `S${leader} leads`}, and ${pluralForm(sids, "follows", "follow")} it: there is no new election.`,
  /** A reconfiguration; `leader`: who takes over with it. */
  members: (at: string | undefined, sids: readonly number[], leader: number | undefined) =>
    `${at === undefined ? "Then" : `At ${at}`} the members change to ${shortServers(sids)}${leader === undefined ? "" : `, and S${leader} takes over as leader`}.`,
  tooFew: (support: Support) =>
    support.guessed
      ? `The best vote has ${formatSupport(support)}: nobody is elected.`
      : `${formatSupport(support)} ${pluralForm(support.have, "is", "are")} not enough: nobody is elected.`,
  outage: (outage: Outage, patience: SyncTimeout | undefined) => `${capitalize(service.outage(outage, patience))}.`,
  /** A leader that was paused came back before anybody looked for another. */
  inTime: (outage: Outage, { syncLimit, tickTime }: SyncTimeout) =>
    `${capitalize(service.noService([outage]))}. Nobody looked for another leader: followers do after ${formatThousands(syncLimit * tickTime)} ms of silence (syncLimit ${syncLimit} × tickTime ${tickTime}).`,
  why: whyText,
};

export type ShortExplanationMessages = typeof en;
