import type { TableMessages } from "../../../messages/translations.ts";
import type { Tone } from "../../../render/document.ts";
import { sanitize } from "../../../text/strip-control-characters.ts";
import type { ReceiveEvent, Rule, TallyEvent, Vote } from "../../../trace/format/events.ts";
import type { ReceivedVote } from "../../rounds/voting-round-types.ts";
import { formatRoundVote, formatRoundZxid, type RoundNotation } from "../common/notation.ts";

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

export function describeReceivedVote(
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
    : describeOutcome(heard, notation, messages);
  const sent = `S${event.from} ${vote}`;
  return { text: `${sent} ${isOld(event) ? messages.old(text) : text}`, tone, breakAt: sent.length };
}

/** A server stops counting votes once it has a quorum. */
export function isUncounted({ by, from }: ReceiveEvent, tally: TallyEvent | undefined): boolean {
  return by === "equal" && tally?.quorum === true && !tally.supporters.includes(from);
}

/** Such as "S1 FOLLOWING S3". The sender's epoch is appended unless the legend already gives it. */
function reportText({ event }: ReceivedVote, notation: RoundNotation, messages: TableMessages): ReceivedVoteText {
  const { leader, peerEpoch } = event.vote;
  const otherEpoch = peerEpoch === notation.epoch ? undefined : peerEpoch;
  const reported = (epoch?: number) => `S${event.from} ${messages.reports(event.state, leader, epoch)}`;
  const text = reported(otherEpoch);
  const tone = event.outcome === "joined" ? "won" : event.outcome === "ignored" ? "lost" : "agreed";
  // The + 1 keeps the comma before "epoch" on the first line.
  return otherEpoch === undefined ? { text, tone } : { text, tone, breakAt: reported().length + 1 };
}

function describeOutcome(
  { event, against }: ReceivedVote,
  notation: RoundNotation,
  messages: TableMessages,
): ReceivedVoteText {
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
      return { text: describeComparison(event.by, won, event.vote, against, notation, messages), tone };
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
    return describeComparison(rule, won, event.vote, against, notation, messages);
  }
}

/** Such as "wins, zxid 8 > 7". */
function describeComparison(
  rule: "peerEpoch" | "zxid" | "sid",
  won: boolean,
  vote: Vote,
  against: Vote | null,
  notation: RoundNotation,
  messages: TableMessages,
): string {
  if (against?.leader === null) return messages.first;
  const word = messages.rule[rule];
  const number = (of: Vote) => {
    if (rule === "peerEpoch") return String(of.peerEpoch);
    return rule === "zxid" ? formatRoundZxid(of.zxid, notation) : String(of.leader);
  };
  const sign = against ? `${word} ${number(vote)} ${won ? ">" : "<"} ${number(against)}` : word;
  return won ? messages.wins(sign) : messages.loses(sign);
}
