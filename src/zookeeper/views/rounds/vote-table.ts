import { serverCell } from "../../../messages/format-server-lists.ts";
import type { TableMessages } from "../../../messages/translations.ts";
import type { Cell, CellLine, Table } from "../../../render/document.ts";
import type { Symbols } from "../../../render/style.ts";
import { supportOf } from "../../../trace/cluster/quorum.ts";
import type { TallyEvent, TraceCluster, Vote } from "../../../trace/format/events.ts";
import type { ReceivedVote, Round, Row } from "../../rounds/voting-round-types.ts";
import { formatRoundVote, type RoundNotation } from "../common/notation.ts";
import type { PhaseMessages } from "../zab-phases/messages.en.ts";
import { describeReceivedVote, type ReceivedVoteContext } from "./received-votes.ts";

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
      line(`S${row.sid}`),
      line(voteOrNothing(row.holds, context)),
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
      line(`S${row.sid}`),
      line(voteOrNothing(row.held, context)),
      row.heard.map((heard) => describeReceivedVote(heard, row.tally, context)),
      holdsCell(row, context),
      hasOnlyLeaderReplies(row) ? line(context.messages.answersInstead) : tallyCell(row.tally, context),
    ]),
    flexible: 2,
    joins: { column: 1, into: 3, head: columns.heldAndHolds, marked: true },
  };
}

/** For a large ensemble: servers with identical cells share a row. */
export function buildCondensedTable(round: Round, context: SectionContext): Table {
  const { columns } = context.messages;
  const groups = new Map<string, { rows: Row[]; cells: Cell[] }>();
  for (const row of round.rows) {
    const cells = condensedCells(row, context);
    const key = JSON.stringify(cells);
    const group = groups.get(key);
    if (group) group.rows.push(row);
    else groups.set(key, { rows: [row], cells });
  }
  return {
    head: [columns.servers, columns.held, columns.best, columns.holds, columns.tally],
    rows: [...groups.values()].map(({ rows, cells }) => [line(serverCell(rows.map((row) => row.sid))), ...cells]),
    flexible: 0,
  };
}

function condensedCells(row: Row, context: SectionContext): Cell[] {
  const { messages, notation } = context;
  const own = (vote: Vote | null) => vote?.leader === row.sid;
  const [best] = row.heard;
  const heard = line(best ? bestText(best) : row.heardCount > 0 ? messages.nothingBetter : "");
  const holds = own(row.holds) ? messages.ownVoteEach : voteOrNothing(row.holds, context);
  return [
    line(own(row.held) ? messages.ownVoteEach : voteOrNothing(row.held, context)),
    heard,
    hasChangedVote(row) ? [{ text: `*${holds}`, tone: "changed" }] : line(holds),
    amountCell(row.tally, "", context),
  ];

  function bestText({ event: { vote, rule, by, outcome } }: ReceivedVote): string {
    if (outcome === "joined") return messages.told(vote.leader ?? -1);
    const decided = rule ?? by;
    const word = decided === "peerEpoch" || decided === "zxid" || decided === "sid" ? messages.rule[decided] : decided;
    return `${formatRoundVote(vote, notation, messages.noVote)} ${messages.wins(word)}`;
  }
}

function voteOrNothing(vote: Vote | null, { notation, messages }: SectionContext): string {
  return vote ? formatRoundVote(vote, notation, messages.noVote) : "";
}

export function hasChangedVote(row: Row): boolean {
  return row.cast !== undefined && row.held !== null && row.cast.vote.leader !== row.held.leader;
}

function holdsCell(row: Row, context: SectionContext): Cell {
  const text = voteOrNothing(row.holds, context);
  return hasChangedVote(row) ? [{ text: `*${text}`, tone: "changed" }] : line(text && ` ${text}`);
}

function hasOnlyLeaderReplies({ tally, heard }: Row): boolean {
  return tally?.supporters.length === 0 && heard.some(({ event }) => event.state !== "LOOKING");
}

function tallyCell(tally: TallyEvent | undefined, context: SectionContext): Cell {
  return amountCell(tally, tally ? serverCell(tally.supporters) : "", context);
}

/** Such as `3 of 5 ✔ quorum: S1,S2,S4`. */
function amountCell(tally: TallyEvent | undefined, who: string, { cluster, messages, signs }: SectionContext): Cell {
  if (!tally) return line("");
  const amount = messages.amount(supportOf(cluster, tally.supporters));
  const counted = (text: string) => (who === "" ? text : messages.counted(text, who));
  if (!tally.quorum) return [{ text: counted(amount) }];
  const check = `${amount} ${signs.check}`;
  return [{ text: counted(`${check} ${messages.quorumReached}`), short: counted(check), tone: "quorum" }];
}

function line(text: string): CellLine[] {
  return [{ text }];
}
