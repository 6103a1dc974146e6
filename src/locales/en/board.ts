import type { Support } from "../../trace/cluster/quorum.ts";
import type { StateReason, StepAction } from "../../trace/format/events.ts";
import type { Outage } from "../../trace/trackers/outages.ts";
import { parseLinkNames } from "../shared/links.ts";
import { serverLabel } from "../shared/lists.ts";
import { formatSpan, isEnough, type Span } from "../shared/numbers.ts";
import { extractNumbers, formatCrashPoint, parseWriteStep } from "../shared/steps.ts";
import {
  capitalize,
  duration,
  explainUnknownQuorum,
  formatSupport,
  list,
  plural,
  pluralForm,
  shortServers,
} from "./grammar.ts";
import { formatLinks, formatNetwork } from "./links.ts";
import { en as service } from "./outages.ts";

const writes = (count: number) => plural(count, "write");
const them = (count: number) => pluralForm(count, "it", "them");

/** Writes by their zxids: "9 and 10". */
interface Written {
  readonly text: string;
  readonly count: number;
}

/** What the zxids of votes are: those of writes, none at all, or the beginning of an epoch. */
type Held = "writes" | "nothing" | "epoch";

/** Why clients may have been told that writes succeeded which are lost all the same. */
interface Doubt {
  /** A quorum had them; an observer had; or most of the members that had any data, beside those that had none. */
  readonly why: "quorum" | "observer" | "members";
  readonly empty: readonly number[];
  /** No disk was replaced: a fault must have come before. */
  readonly isOddStart: boolean;
}

function doubtText({ why, empty, isOddStart }: Doubt, count: number): string {
  const told = `told that ${pluralForm(count, "it", "they")} succeeded`;
  switch (why) {
    case "observer":
      return `An observer gets only committed writes, so clients were ${told}: no running ensemble comes to such a start.`;
    case "quorum":
      return `A quorum had ${them(count)}, so clients may have been ${told}.${isOddStart ? " No running ensemble comes to such a start, but for a fault like ZOOKEEPER-4643." : ""}`;
    case "members":
      return `If ${shortServers(empty)}, which had no data, ${pluralForm(empty, "is a new member", "are new members")}, ${pluralForm(count, "it was", "they were")} committed before that, and clients were told so.`;
  }
}

const write = ({ text, count }: Written) => `write${pluralForm(count, "", "s")} ${text}`;

const moments = {
  "epoch-accepted": ", new epoch accepted",
  "transactions-written": ", data written",
  "epoch-written": ", epoch written",
  acknowledged: ", just up to date",
};

/** Servers that choose a leader and give up, again and again. */
interface VainChoice {
  readonly sids: readonly number[];
  readonly leader: number | undefined;
  readonly reason: StateReason;
  /** The chosen one reaches too few to be elected. */
  readonly isCutOff: boolean;
}

function vainText({ sids, leader, reason, isCutOff }: VainChoice): string {
  const who = shortServers(sids);
  if (leader === undefined) return `${who} ${pluralForm(sids, "looks", "look")} for a leader again`;
  if (sids.includes(leader)) return `${who} ${pluralForm(sids, "is", "are")} elected, but too few come to follow`;
  const begins = `${pluralForm(sids, "begins", "begin")} again`;
  if (reason !== "leader-unreachable") {
    return `${who} ${pluralForm(sids, "follows", "follow")} S${leader}, ${pluralForm(sids, "loses", "lose")} it, and ${begins}`;
  }
  const why = isCutOff ? `which hears too few votes to lead` : `which does not answer as its leader`;
  return `${who} ${pluralForm(sids, "counts", "count")} enough votes for S${leader}, ${why}, and ${begins}`;
}

/** @param leader who takes the writes */
function stepText(action: StepAction, leader: number | undefined): string {
  const { start, fail, at, restart, pause, resume, wipe, partition, cut, heal, wait, write } = action;
  const act = (value: unknown, one: string, many: string) =>
    `${shortServers(extractNumbers(value))} ${pluralForm(extractNumbers(value), one, many)}`;
  if (start) return act(start, "starts", "start");
  if (fail) return `${act(fail, "fails", "fail")}${formatCrashPoint(at, moments)}`;
  if (restart) return act(restart, "is back", "are back");
  if (pause) return act(pause, "pauses", "pause");
  if (resume) return act(resume, "continues", "continue");
  if (wipe)
    return `${shortServers(extractNumbers(wipe))} ${pluralForm(extractNumbers(wipe), "gets an empty disk", "get empty disks")}`;
  if (cut) return `messages ${formatLinks(parseLinkNames(cut))} stop`;
  if (heal) return "the network is whole";
  if (wait !== undefined) return `${Number(wait)} ms pass`;
  if (write !== undefined) {
    const { count, reach } = parseWriteStep(write);
    if (!reach || leader === undefined) return writes(count);
    return `${writes(count)}, on ${shortServers([leader, ...reach])}${reach.length === 0 ? " alone" : ""}`;
  }
  return Array.isArray(partition) ? "the network splits" : "a step";
}

/** The words of the board, in English. */
export const en = {
  server: (sid: number) => `S${sid}`,
  /** Above a column that several share. */
  columns: (sids: readonly number[]) => serverLabel(sids),
  holding: {
    vote: "",
    looking: "no vote",
    follows: "follows",
    observes: "observes",
    leads: "LEADS",
    elected: "elected",
    off: "off",
    stopped: "stopped",
    down: "down",
    paused: "paused",
    silent: "silent",
  },
  followsWhom: (leader: number) => `follows S${leader}`,
  itself: "itself",
  mostVotes: "most votes",
  /** @param sides what the best vote has on each side of the network */
  count: (sides: readonly Support[], check: string) => {
    const isDecided = sides.some(isEnough);
    const texts = sides.map((support, at) => {
      if (support.guessed || (!isDecided && at < sides.length - 1)) return String(support.have);
      return `${formatSupport(support)}${isEnough(support) ? ` ${check}` : ""}`;
    });
    return texts.join(" | ");
  },

  /** How many voted for the leader, on an arrow. */
  votes: ({ have, of, unit, guessed }: Support) => (guessed ? plural(have, "vote") : `${have} of ${of} ${unit}`),
  /** Between the votes and the decision, in two lines. */
  waited: (ms: number): readonly string[] => [`${duration(ms)} pass:`, "no better vote comes"],

  // Labels of rows.
  first: "at first",
  step: stepText,
  /** @param same whether the text is about them */
  joins: (text: string, sids: readonly number[], same: boolean) =>
    `${text}${same ? "," : `: ${shortServers(sids)}`} ${pluralForm(sids, "joins", "join")}`,
  /** @param at the time of day, in a real log */
  looking: (afterMs: number, at: string | undefined) => at ?? `${duration(afterMs)} later`,
  /** They cannot follow their leader. */
  ahead: (sids: readonly number[]) => `${shortServers(sids)} ${pluralForm(sids, "is", "are")} ahead of the leader`,
  /** A story that is folded into one row. */
  wins: (text: string, leader: number) => `${text}: S${leader} wins`,
  moreSteps: (from: number, to: number) =>
    from === to ? `step ${from} is left out (--full)` : `steps ${from} to ${to} are left out (--full)`,
  /** @param anewIn the election epoch in which servers begin anew */
  round: (round: number, anewIn?: number) => `round ${round}${anewIn === undefined ? "" : `, election ${anewIn}`}`,
  elected: (leader: number) => `S${leader} is elected`,
  joined: (sids: readonly number[], leader: number | undefined) =>
    `${shortServers(sids)} ${leader === undefined ? pluralForm(sids, "decides", "decide") : `${pluralForm(sids, "chooses", "choose")} S${leader}`}`,
  nobody: "nobody is elected",
  /** In the middle of an election. */
  logsEnd: "the logs end",
  /** What has been shown comes again. */
  again: (ms: number) => `again every ${duration(ms)}`,
  lastWrite: "last write is",
  epoch: "epoch is",
  /** Where cells have no room for whole votes. */
  shortVote: (leader: number) => `In the cells below, "S${leader}" means a vote for S${leader}.`,
  shortestVote: (leader: number) =>
    `In the cells below, "S${leader}" means a vote for S${leader}; once that LEADS, its follower.`,
  sides: (sides: readonly (readonly number[])[]) =>
    `the network splits: ${sides.map((side) => serverLabel(side)).join(" | ")}`,

  // Above the board.
  headline: (subject: string | undefined, outcome: string) =>
    subject === undefined
      ? `${capitalize(outcome)}.`
      : `${subject.replace(/[.:]\s*$/, "")}${/[?!]$/.test(subject) ? ` ${capitalize(outcome)}` : `: ${outcome}`}.`,
  subject: capitalize,
  sentences: (texts: readonly string[]) => texts.join(" "),
  failsWithLeader: (leader: number, others: readonly number[]) =>
    others.length === 0 ? `Leader S${leader} fails` : `Leader S${leader} fails, and ${shortServers(others)} with it`,
  /** Why there is an election, in real logs. */
  startsUp: (sids: readonly number[], again: boolean) =>
    `${shortServers(sids)} ${again ? pluralForm(sids, "restarts", "restart") : pluralForm(sids, "starts", "start")}`,
  /** `down`: whether it crashed or was stopped, logs do not say. */
  leaderLeaves: (leader: number, how: "exits" | "down" | "silent" | "gives-up") =>
    `Leader S${leader} ${{ exits: "stops", down: "goes down", silent: "falls silent", "gives-up": "gives up" }[how]}`,
  leaderDeserted: (leader: number) => `Leader S${leader} loses its majority`,
  nothingHappens: (leader: number) =>
    `Nothing happens here, and a leader stays until it fails or loses its majority. To see an election, let it fail: --fail ${leader}`,
  becomes: (leader: number) => `S${leader} becomes the leader`,
  becomesAgain: (leader: number) => `S${leader} is elected again`,
  becomesAndStays: (leader: number) => `S${leader} becomes the leader, and stays leader`,
  stays: (leader: number) => `S${leader} stays the leader`,
  leadsAtTheEnd: (leader: number) => `S${leader} leads in the end`,
  nobodyLeads: "nobody leads",
  endsOpen: "the logs end before anybody is elected",
  /** Those who belong to the ensemble since a reconfiguration. */
  members: (at: string | undefined, sids: readonly number[]) =>
    `${at === undefined ? "" : `${at}: `}members now ${shortServers(sids)}`,
  /** @param voters since the members changed last */
  neededSince: (voters: readonly number[], { need }: Support) =>
    `Since the members changed, ${shortServers(voters)} ${pluralForm(voters, "votes", "vote")}, so ${need} vote${pluralForm(need, " is", "s are")} needed.`,
  /** Servers that run, and are on no list. */
  strangers: (sids: readonly number[]) =>
    `${shortServers(sids)} ${pluralForm(sids, "is no member, and has", "are no members, and have")} no vote.`,
  /**
   * @param others who has no vote that counts
   * @param groups who is in which, of hierarchical quorums
   */
  needed: (
    voters: number,
    { observers, weightless }: { readonly observers: number; readonly weightless: readonly number[] },
    { need, unit, of, guessed }: Support,
    groups: readonly (readonly number[])[],
  ) => {
    const who = plural(voters, "server");
    if (guessed) return explainUnknownQuorum(voters, guessed);
    const aside = [
      observers > 0 ? `, and ${plural(observers, "observer")} without a vote` : "",
      weightless.length > 0 ? `, and ${shortServers(weightless)} with weight 0, which cannot lead or elect` : "",
    ].join("");
    if (unit === "groups") {
      const which = groups.map((sids) => serverLabel(sids)).join(" | ");
      return `${who} in ${plural(of, "group")} (${which})${aside}: the votes of ${pluralForm(need, "this group", `${need} groups`)} are needed, ${need === 1 ? "" : "each "}by more than half of its weight.`;
    }
    return `${who}${aside}, so ${need} vote${pluralForm(need, " is", "s are")} needed.`;
  },
  /** @param isWrite whether a write has that zxid */
  vote: (vote: string, leader: number, zxid: string | undefined, epoch: number | undefined, isWrite: boolean) =>
    `${vote}: a vote for S${leader}, ${epoch === undefined ? "" : `whose epoch is ${epoch} and `}${zxid === undefined ? "which has no writes" : `whose ${isWrite ? "last write" : "zxid"} is ${zxid}`}.`,
  split: (epoch: bigint, counter: bigint) =>
    counter === 0n
      ? `${epoch}:0 is where epoch ${epoch} begins, and no write.`
      : epoch === 0n
        ? `0:${counter} is write ${counter}; the number before the colon rises with each new leader.`
        : `${epoch}:${counter} is write ${counter} of epoch ${epoch}; each new leader begins an epoch.`,
  rule: (withEpoch: boolean): string =>
    withEpoch
      ? "The higher epoch wins; of equals, the newer last write (zxid), then the larger server id (sid)."
      : "The newer last write (zxid) wins; of equals, the larger server id (sid).",

  /** What the description says of single links of its network; empty where it says nothing. */
  network: formatNetwork,

  // Below the board.
  changed: "* changed its vote",
  reason: (
    rule: "peerEpoch" | "zxid" | "sid" | "restart",
    sids: readonly number[],
    to: number | undefined,
    sign: string | undefined,
    held: Held,
  ) => {
    const why = {
      peerEpoch: "higher epoch",
      zxid: held === "epoch" ? "higher zxid" : "newer last write",
      sid: {
        writes: "same last write, larger id",
        nothing: "larger id, since nobody has any writes",
        epoch: "same zxid, larger id",
      }[held],
      restart: "begins again, in a newer election",
    }[rule];
    return `${shortServers(sids)} to ${to === undefined ? "the better vote" : `S${to}`}: ${why}${sign === undefined ? "" : ` (${sign})`}`;
  },
  /** The same reason in several elections. */
  always: (rule: "peerEpoch" | "zxid" | "sid" | "restart", held: Held) =>
    `each time to the ${
      {
        peerEpoch: "vote with the higher epoch",
        zxid: held === "epoch" ? "higher zxid" : "newer last write",
        sid: `larger id: ${{ writes: "the last writes", nothing: "nobody has any writes", epoch: "the zxids" }[held]}${held === "nothing" ? "" : " are the same"}`,
        restart: "vote of a newer election",
      }[rule]
    }`,
  and: (texts: readonly string[]) => list(texts),
  range: (from: string, to: string) => `${from} to ${to}`,
  sends: (leader: number, sids: readonly number[], what: Written, snapshot: boolean) =>
    `${shortServers(sids)} lacked ${write(what)} and got ${them(what.count)} from S${leader}${snapshot ? ", with a snapshot" : ""}.`,
  /** @param most how many any of them lacked */
  sendsAll: (leader: number, sids: readonly number[], most: number) =>
    `${shortServers(sids)} lacked up to ${writes(most)} and got them from S${leader}.`,
  /** Somebody's newer election: what its number is, and what it is not. */
  newerElection: (sids: readonly number[], epoch: number, there: number | undefined) =>
    `${there === undefined ? "Another server" : `S${there}`} is in election ${epoch} already, so ${shortServers(sids)} ${pluralForm(sids, "begins", "begin")} anew in it. That is only its number (electionEpoch; n.round in logs): nobody wins by it.`,
  /** A step that comes to no end. */
  repeats: (ms: number, choices: readonly VainChoice[]) =>
    `Left alone, this goes on for ever, every ${duration(ms)}: ${choices.map(vainText).join("; ")}.`,
  fromSnapshot: (zxid: string, sids: readonly number[], leader: number) =>
    `No write has zxid ${zxid}: ${shortServers(sids)} got it with the snapshot that S${leader} sent when ${pluralForm(sids, "it", "they")} joined.`,
  /** @param epoch in which nobody has written anything @param wins who would have won the last election otherwise */
  afterAnyWrite: (epoch: number, wins: number, isSame: boolean) =>
    `Had a client written anything in epoch ${epoch}, all would have the same last write, and S${wins} would win${isSame ? ", too," : ""} by its larger id.`,
  deleted: (what: Written, sids: readonly number[], doubt: Doubt | undefined) => {
    const deletes = `${shortServers(sids)} ${pluralForm(sids, "deletes", "delete")} ${write(what)}`;
    return doubt
      ? `${deletes}. ${doubtText(doubt, what.count)}`
      : `${deletes}: no other server ever had ${them(what.count)}, and no client was told that ${pluralForm(what.count, "it", "they")} succeeded.`;
  },
  /** Of a TRUNC (ZOOKEEPER-1549). */
  staysInTree: (what: Written, sids: readonly number[]) =>
    `${shortServers(sids)} ${pluralForm(sids, "cuts", "cut")} ${write(what)} off ${pluralForm(sids, "its log", "their logs")}, but not out of the data: the last snapshot has ${them(what.count)} (ZOOKEEPER-1549). Whoever reads from ${shortServers(sids)} sees ${them(what.count)} for good.`,
  /** QuorumPeer.loadDataBase. */
  cannotStart: (sid: number, zxid: string) =>
    `S${sid} does not start: its last write is ${zxid}, and its epoch (the file currentEpoch) is older than that. It ends at once, and has no vote.`,
  /** Such a write on its way to others. */
  comesBack: (what: Written, leader: number, sids: readonly number[]) =>
    `${capitalize(write(what))}, which ${pluralForm(what.count, "was", "were")} never committed, ${pluralForm(what.count, "comes", "come")} back: S${leader} still had ${them(what.count)} in its data, and sends that to ${shortServers(sids)} as a snapshot.`,
  lost: (what: Written, sids: readonly number[], doubt: Doubt | undefined) => {
    const lost = `${capitalize(write(what))} ${pluralForm(what.count, "is", "are")} lost: only ${shortServers(sids)} had ${them(what.count)}`;
    return doubt
      ? `${lost}. ${doubtText(doubt, what.count)}`
      : `${lost}, and no client was told that ${pluralForm(what.count, "it", "they")} succeeded.`;
  },
  /** Of a write that had been committed. */
  undone: (what: Written, leader: number, left: readonly number[]) =>
    `${capitalize(write(what))} ${pluralForm(what.count, "is", "are")} lost, though clients were told that ${pluralForm(what.count, "it", "they")} succeeded: S${leader} leads without ${them(what.count)}, since the newer epoch wins first. A server had written that epoch and crashed before it wrote its data, as ZooKeeper up to 3.8.4 and 3.9.1 can (ZOOKEEPER-4643).${left.length > 0 ? ` Only ${shortServers(left)} still ${pluralForm(left, "has", "have")} ${them(what.count)}.` : ""}`,
  survived: (what: Written, leader: number, sids: readonly number[]) =>
    `${capitalize(write(what))} ${pluralForm(what.count, "is", "are")} not lost: ${shortServers(sids)} had logged ${them(what.count)} by then, and S${leader}, one of them, leads.`,
  open: (what: Written, sids: readonly number[]) =>
    `${capitalize(write(what))} ${pluralForm(what.count, "is", "are")} not committed: only ${shortServers(sids)} ${pluralForm(sids, "has", "have")} ${them(what.count)}, and no client has been told that ${pluralForm(what.count, "it", "they")} succeeded.`,
  /** @param wiped who had them on a disk that was replaced by an empty one */
  committedLost: (what: Written, wiped: readonly number[]) =>
    `${capitalize(write(what))} ${pluralForm(what.count, "is", "are")} lost, though clients were told that ${pluralForm(what.count, "it", "they")} succeeded: ${shortServers(wiped)} had ${them(what.count)}, and got ${pluralForm(wiped, "an empty disk", "empty disks")}.`,
  kept: "No write is lost that more than half of the servers had.",
  late: (sid: number, leader: number, isNewer: boolean) =>
    `Why not S${sid}, ${isNewer ? "which came with the newest write" : "whose id is the largest"}? It started when S${leader} led already, and a leader stays until it fails or loses its majority.`,
  /** A leader that failed and came back. */
  ledBefore: (sid: number, leader: number) =>
    `Why does S${sid} not lead again? S${leader} led already when it came back, and a leader stays until it fails or loses its majority.`,
  back: (sid: number, leader: number, isNewer: boolean) =>
    `Why not S${sid}, ${isNewer ? "which came back with the newest write" : "whose id is the largest"}? S${leader} led already when it came back, and a leader stays until it fails or loses its majority.`,
  /** @param latency how long its vote took to that leader, in ms */
  slowVote: (sid: number, leader: number, isNewer: boolean, latency: Span) =>
    `Why not S${sid}, ${isNewer ? "which had the newest write" : "whose id is the largest"}? Its vote took ${formatSpan(latency, " to ")} ms to S${leader}, which was elected by then.`,
  earlyVote: (sid: number, leader: number, isNewer: boolean) =>
    `Why not S${sid}, ${isNewer ? "which had the newest write" : "whose id is the largest"}? It voted when the others still had a leader, and they did not count that. It sends its vote again only after a wait; S${leader} was elected by then.`,
  /** @param side how many votes there are where it can be heard */
  cutOff: (sid: number, isNewer: boolean, side: Support) =>
    `Why not S${sid}, ${isNewer ? "which had the newest write" : "whose id is the largest"}? It was cut off: its side of the network has only ${formatSupport(side)}${side.unit === "votes" ? " votes" : ""}.`,
  weightless: (sid: number, isNewer: boolean) =>
    `Why not S${sid}, ${isNewer ? "which had the newest write" : "whose id is the largest"}? Its weight is 0, and such a server cannot lead.`,
  ends: (text: string) => `${capitalize(text)}.`,
  expected: (leader: number | null) => `Expected was ${leader === null ? "no leader" : `S${leader}`}.`,
  noService: (outages: readonly Outage[]) => `${capitalize(service.noService(outages))}.`,
  /** At the end of a step that is shown alone. */
  noServiceNow: "Clients cannot write now.",
  noServiceAnyMore: "From then on clients cannot write.",
};

export type BoardMessages = typeof en;
