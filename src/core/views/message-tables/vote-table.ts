import { groupBy } from "../../lists.ts";
import { serverCell } from "../../messages/format-server-lists.ts";
import type { TableMessages } from "../../messages/translations.ts";
import type { Cell, Table, Tone } from "../../render/document.ts";
import type { Symbols } from "../../render/style.ts";
import type { ReceivedVote, Round, ServerRound } from "../../rounds/round-log.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import { supportOf } from "../../trace/cluster/quorum.ts";
import type { ReceiveEvent, Rule, TallyEvent, TraceCluster, Vote } from "../../trace/format/events.ts";
import { formatComparison, formatRoundVote, type RoundNotation } from "../notation.ts";
import type { PhaseMessages } from "../zab-phases/messages.en.ts";

export interface SectionContext {
  readonly cluster: TraceCluster;
  readonly notation: RoundNotation;
  readonly messages: TableMessages;
  readonly zab: PhaseMessages;
  readonly signs: Symbols;
}

export type RoundContext = SectionContext & ReceivedVoteContext;

export function buildInitialVotesTable(round: Round, context: SectionContext): Table {
  const { columns } = context.messages;
  return {
    head: [columns.server, columns.votes, columns.tally],
    rows: round.rows.map((row) => [
      textCell(`S${row.sid}`),
      textCell(voteOrNothing(row.holds, context)),
      tallyCell(row.tally, context),
    ]),
    flexible: undefined,
  };
}

export function buildVotesTable(round: Round, context: RoundContext): Table {
  const { columns } = context.messages;
  return {
    head: [columns.server, columns.held, columns.received, columns.holds, columns.tally],
    rows: round.rows.map((row) => [
      textCell(`S${row.sid}`),
      textCell(voteOrNothing(row.held, context)),
      row.heard.map((heard) => describeReceivedVote(heard, row.tally, context)),
      holdsCell(row, context),
      hasOnlyLeaderReplies(row) ? textCell(context.messages.answersInstead) : tallyCell(row.tally, context),
    ]),
    flexible: 2,
    joins: { column: 1, into: 3, head: columns.heldAndHolds, marked: true },
  };
}

/** For a large ensemble: servers with identical cells share a row. */
export function buildCondensedTable(round: Round, context: SectionContext): Table {
  const { columns } = context.messages;
  const rows = round.rows.map((row) => ({ sid: row.sid, cells: condensedCells(row, context) }));
  const groups = groupBy(rows, ({ cells }) => JSON.stringify(cells));
  return {
    head: [columns.servers, columns.held, columns.best, columns.holds, columns.tally],
    rows: groups.map((same) => [textCell(serverCell(same.map(({ sid }) => sid))), ...same[0].cells]),
    flexible: 0,
  };
}

function condensedCells(row: ServerRound, context: SectionContext): Cell[] {
  const { messages, notation } = context;
  const own = (vote: Vote | null) => vote?.leader === row.sid;
  const [best] = row.heard;
  const otherwise = row.heardCount > 0 ? messages.nothingBetter : "";
  const heard = textCell(best ? bestText(best) : otherwise);
  const holds = own(row.holds) ? messages.ownVoteEach : voteOrNothing(row.holds, context);
  return [
    textCell(own(row.held) ? messages.ownVoteEach : voteOrNothing(row.held, context)),
    heard,
    hasChangedVote(row) ? [{ text: holds, tone: "changed", isMarked: true }] : textCell(holds),
    amountCell(row.tally, "", context),
  ];

  function bestText({ event: { vote, rule, by, outcome } }: ReceivedVote): string {
    if (outcome === "joined" && vote.leader !== null) return messages.told(vote.leader);
    const decided = rule ?? by;
    const word = decided === "peerEpoch" || decided === "zxid" || decided === "sid" ? messages.rule[decided] : decided;
    return `${formatRoundVote(vote, notation, messages.noVote)} ${messages.wins(word)}`;
  }
}

function voteOrNothing(vote: Vote | null, { notation, messages }: SectionContext): string {
  return vote ? formatRoundVote(vote, notation, messages.noVote) : "";
}

export function hasChangedVote(row: ServerRound): boolean {
  return row.cast !== undefined && row.held !== null && row.cast.vote.leader !== row.held.leader;
}

function holdsCell(row: ServerRound, context: SectionContext): Cell {
  const text = voteOrNothing(row.holds, context);
  return hasChangedVote(row) ? [{ text, tone: "changed", isMarked: true }] : textCell(text && ` ${text}`);
}

function hasOnlyLeaderReplies({ tally, heard }: ServerRound): boolean {
  return tally?.supporters.length === 0 && heard.some(({ event }) => event.state !== "LOOKING");
}

function tallyCell(tally: TallyEvent | undefined, context: SectionContext): Cell {
  return amountCell(tally, tally ? serverCell(tally.supporters) : "", context);
}

/** Such as `3 of 5 ✔ quorum: S1,S2,S4`. */
function amountCell(tally: TallyEvent | undefined, who: string, { cluster, messages, signs }: SectionContext): Cell {
  if (!tally) return textCell("");
  const amount = messages.amount(supportOf(cluster, tally.supporters));
  const counted = (text: string) => (who === "" ? text : messages.counted(text, who));
  if (!tally.quorum) return [{ text: counted(amount) }];
  const check = `${amount} ${signs.check}`;
  return [{ text: counted(`${check} ${messages.quorumReached}`), short: counted(check), tone: "quorum" }];
}

export function textCell(text: string): Cell {
  return [{ text }];
}

export interface ReceivedVoteText {
  readonly text: string;
  readonly tone: Tone;
  /** The offset at which a narrow cell may split `text`. */
  readonly breakAt?: number;
}

export interface ReceivedVoteContext {
  readonly notation: RoundNotation;
  readonly messages: TableMessages;
  /** Returns whether the sender has found a leader since it sent this vote. */
  readonly isOld: (event: ReceiveEvent) => boolean;
}

function describeReceivedVote(
  heard: ReceivedVote,
  tally: TallyEvent | undefined,
  context: ReceivedVoteContext,
): ReceivedVoteText {
  const { event } = heard;
  const { notation, messages, isOld } = context;
  if (event.by === "observer") {
    const description = event.outcome === "replied" ? messages.observer : messages.ignored.observer;
    return { text: `S${event.from} ${description}`, tone: "lost" };
  }
  if (event.state !== "LOOKING") return reportText(heard, notation, messages);
  const vote = formatRoundVote(event.vote, notation, messages.noVote);
  const { text, tone } = isUncounted(event, tally)
    ? ({ text: messages.agreesLate, tone: "agreed" } as const)
    : describeOutcome(heard, messages);
  const sent = `S${event.from} ${vote}`;
  return { text: `${sent} ${isOld(event) ? messages.old(text) : text}`, tone, breakAt: sent.length };
}

/** A server stops counting votes once it has a quorum. */
export function isUncounted({ by, from }: ReceiveEvent, tally: TallyEvent | undefined): boolean {
  return by === "equal" && tally?.quorum === true && !tally.supporters.includes(from);
}

const reportTones: Partial<Record<ReceiveEvent["outcome"], "won" | "lost">> = { joined: "won", ignored: "lost" };

/** Such as "S1 FOLLOWING S3". The sender's epoch is appended unless the legend already gives it. */
function reportText({ event }: ReceivedVote, notation: RoundNotation, messages: TableMessages): ReceivedVoteText {
  const { leader, peerEpoch } = event.vote;
  const otherEpoch = peerEpoch === notation.epoch ? undefined : peerEpoch;
  const reported = (epoch?: number) => `S${event.from} ${messages.reports(event.state, leader, epoch)}`;
  const text = reported(otherEpoch);
  const tone = reportTones[event.outcome] ?? "agreed";
  // The + 1 keeps the comma before "epoch" on the first line.
  return otherEpoch === undefined ? { text, tone } : { text, tone, breakAt: reported().length + 1 };
}

function describeOutcome({ event, against }: ReceivedVote, messages: TableMessages): ReceivedVoteText {
  const won = event.outcome === "adopted";
  const tone = won ? "won" : "lost";
  switch (event.by) {
    case "equal":
      return { text: messages.agrees, tone: "agreed" };
    case "weight":
      return { text: messages.weightless, tone };
    case "peerEpoch":
    case "zxid":
    case "sid":
      return { text: describeComparison(event.by, won, event.vote, against, messages), tone };
    case "electionEpoch":
      if (!event.rule) return { text: messages.olderElection(event.electionEpoch), tone };
      return { text: messages.newerElection(event.electionEpoch, ofNewer(event.rule)), tone };
    case "member":
    case "zxid-unknown":
      return { text: messages.ignored[event.by], tone };
    default:
      return { text: sanitize(event.by), tone };
  }

  function ofNewer(rule: Rule): string {
    if (rule === "equal") return messages.agrees;
    if (rule === "weight") return messages.weightless;
    return describeComparison(rule, won, event.vote, against, messages);
  }
}

/** Such as "wins, zxid 8 > 7". */
function describeComparison(
  rule: "peerEpoch" | "zxid" | "sid",
  won: boolean,
  vote: Vote,
  against: Vote | null,
  messages: TableMessages,
): string {
  if (against?.leader === null) return messages.first;
  const word = messages.rule[rule];
  const comparison = against && formatComparison(rule, [vote, against], messages.mixedZxids.inCell);
  const sign = comparison ? `${word} ${comparison}` : word;
  return won ? messages.wins(sign) : messages.loses(sign);
}
