/**
 * Words the notes on a run. A statement is a fact as data, and a note is its text, which `footer.ts` arranges:
 *
 *   { kind: "late-votes", sids: [4, 5], leader: 3 }
 *   The votes of S4 and S5 change nothing, because S3 is already the leader.
 */

import { findDecidingValuesOfSteps } from "../../../explain/short/deciding-values.ts";
import type { WriteStatement } from "../../../explain/short/statements.ts";
import { findWipedWinner } from "../../../explain/wiped-winner.ts";
import { isSameData } from "../../../formats/object-type-guards.ts";
import { commonValueOf } from "../../../lists.ts";
import type { DecidingValue, ElectionTableMessages } from "../../../messages/election-table.en.ts";
import { timelineOf } from "../../../timeline/timeline.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import type { Stuck } from "../../../trace/trackers/stuck-servers.ts";
import type { Wording } from "../../notation.ts";
import type { StepRows } from "../rows/row.ts";
import { type FooterStatement, findElectionStatements, findIdleCluster, findServiceStatements } from "./statements.ts";
import { describeWrite, findWrites, isCatchUp } from "./writes.ts";

/** What a student may ask about at the prompt of `--play`. */
export type NoteTopic =
  | "delay"
  | "votes"
  | "writes"
  | "catch-up"
  | "epoch-start"
  | "deciding-value"
  | Exclude<FooterStatement["kind"], "idle">;

export interface Note {
  readonly text: string;
  readonly topic?: NoteTopic | undefined;
  /** Set if `text` begins with a question. */
  readonly question?: string | undefined;
  /** Undefined for a note on the whole run. */
  readonly step?: number | undefined;
  /** Set for a note on writes. */
  readonly about?: WriteStatement;
  /** The note makes sense only next to the rows of its step. */
  readonly needsRows?: boolean;
  /** The note explains a number in the table. On a full screen, the other notes give way first. */
  readonly isEssential?: boolean;
  /** Set if the note tells where this value of the winner came from. */
  readonly explains?: DecidingValue["field"];
}

export interface NoteContext extends Wording {
  readonly view: ZooKeeperView;
  /** Gives a repeated reason for changed votes only once, and shortens the notes of earlier steps. */
  readonly isBrief?: boolean;
  /** Each note is shown when its step ends, and not below the last row. */
  readonly isAnimated?: boolean;
}

export function describeNotes(steps: readonly StepRows[], context: NoteContext): Note[] {
  const { view, messages } = context;
  return [
    ...describeDecidingValues(view, messages),
    ...describeWipedWinner(view, messages),
    ...toElectionNotes(findElectionStatements(view, steps), context),
    ...findWrites(view, steps).flatMap((statement) => toWriteNotes(statement, context)),
    ...findServiceStatements(view).map((statement) => toNote(statement, context)),
  ];
}

/** Decides the tense of every note: only the last step that the reader has seen is the present. */
export function isEarlierStep(step: number | undefined, { view, isAnimated }: NoteContext): boolean {
  return !isAnimated && step !== undefined && step < view.steps.length;
}

export function isShortNote(step: number | undefined, context: NoteContext): boolean {
  return context.isBrief === true && isEarlierStep(step, context);
}

/** "S3 got epoch 1 when it became the leader in step 1." The note belongs to the step in which that value wins. */
export function describeDecidingValues(view: ZooKeeperView, messages: ElectionTableMessages): Note[] {
  return [...findDecidingValuesOfSteps(timelineOf(view))].flatMap(([step, values]) =>
    values.map((value): Note => {
      const text = messages.decidingValue(value);
      return { text, topic: "deciding-value", step, needsRows: true, isEssential: true, explains: value.field };
    }),
  );
}

export function describeWipedWinner(view: ZooKeeperView, messages: ElectionTableMessages): Note[] {
  const winner = findWipedWinner(view);
  return winner ? [{ text: messages.wipedWinner(winner), step: winner.step, isEssential: true }] : [];
}

/** Each statement becomes one note, except that all overlaps (periods with several leaders) share the first. */
export function toElectionNotes(statements: readonly FooterStatement[], context: NoteContext): Note[] {
  const notes = assignStuckToLastStep(statements, context)
    .filter((statement) => statement.kind !== "overlap" && !repeatsCutOff(statement, statements, context))
    .map((statement) => toNote(statement, context));
  const overlaps = statements.filter((statement) => statement.kind === "overlap");
  return overlaps.length === 0 ? notes : [toOverlapNote(overlaps, context), ...notes];
}

function toOverlapNote(overlaps: readonly Extract<FooterStatement, { kind: "overlap" }>[], context: NoteContext): Note {
  const { view, messages } = context;
  const step = commonValueOf(overlaps.map((overlap) => overlap.step));
  const isLog = view.trace.header.source === "log";
  const isShort = !isLog && isShortNote(step, context) && overlaps.every(({ isOver, isTimed }) => isOver && isTimed);
  const sentences = isShort
    ? overlaps.map(({ sids, ms }) => messages.shortOverlap(sids, ms))
    : [...overlaps.map((overlap) => describeStatement(overlap, context)), messages.overlapMeaning(isLog)];
  return { text: messages.sentences(sentences), topic: "overlap", step };
}

/** Servers that got stuck in an earlier step may still be. Their note then belongs to the last step. */
function assignStuckToLastStep(statements: readonly FooterStatement[], context: NoteContext): FooterStatement[] {
  const timeline = timelineOf(context.view);
  const stuckStatements = statements.filter((statement) => statement.kind === "stuck");
  const findStatement = (stuck: Stuck) =>
    stuckStatements.findLast(({ sids, obstacle }) => isSameData({ sids, obstacle }, stuck));
  const stillTrue = new Set<FooterStatement | undefined>(timeline.stuckAt(timeline.end).map(findStatement));
  return statements.map((statement) => {
    const isMoved = stillTrue.has(statement) && isEarlierStep(statement.step, context);
    return isMoved ? { ...statement, step: context.view.steps.length } : statement;
  });
}

/** A short note need not say why servers stayed LOOKING, if "Why not S3? It was cut off" has already said it. */
function repeatsCutOff(stuck: FooterStatement, all: readonly FooterStatement[], context: NoteContext): boolean {
  if (stuck.kind !== "stuck" || !isShortNote(stuck.step, context)) return false;
  const loser = all.find((statement) => statement.kind === "passed-over");
  const wasCutOff = loser?.why.kind === "side";
  return wasCutOff && loser.step === stuck.step && stuck.sids.includes(loser.sid);
}

export function toNote(statement: FooterStatement, context: NoteContext): Note {
  const { kind } = statement;
  // In an animation, a note without a step would come at the very end. So this note follows the last late vote.
  const step = context.isAnimated && kind === "late-votes" ? statement.lastStep : statement.step;
  const text = describeStatement(statement, context);
  const topic = kind === "idle" ? undefined : kind;
  const needsRows = kind === "outages" || kind === "tried-first" || kind === "repeats";
  return { text, topic, question: findQuestion(statement, context), step, needsRows };
}

function findQuestion(statement: FooterStatement, context: NoteContext): string | undefined {
  const { messages } = context;
  const isPast = isEarlierStep(statement.step, context);
  if (statement.kind === "passed-over") return messages.whyPassedOver(statement, isPast);
  return statement.kind === "older-vote" ? messages.whyNotAtOnce(statement.sender) : undefined;
}

export function toWriteNotes(about: WriteStatement, context: NoteContext): Note[] {
  const { kind, step } = about;
  const texts = describeWrite(about, context, isEarlierStep(step, context));
  const topic = isCatchUp(about) || kind === "snapshot-zxid" ? "catch-up" : "writes";
  return texts.map((text) => ({ text, topic, step, about, needsRows: isCatchUp(about) }));
}

/** "This scenario has no election." It advises a flag, except on a page, which has buttons for the steps. */
export function describeIdleCluster(
  view: ZooKeeperView,
  messages: ElectionTableMessages,
  { isOnPage }: { readonly isOnPage: boolean },
): string | undefined {
  const [idle] = findIdleCluster(view);
  if (idle?.kind !== "idle") return undefined;
  return isOnPage ? messages.noElection : messages.nothingHappens(idle.leader);
}

export function describeStatement(statement: FooterStatement, context: NoteContext): string {
  const { messages } = context;
  const isPast = isEarlierStep(statement.step, context);
  switch (statement.kind) {
    case "idle":
      return messages.nothingHappens(statement.leader);
    case "overlap":
      return messages.overlap(statement.sids, statement.isTimed ? statement.ms : undefined, statement.isOver);
    case "keeps-quorum":
      return messages.keepsQuorum(statement.leader, statement.support, isPast);
    case "late-votes":
      return messages.lateVotes(statement.sids, statement.leader, isPast || statement.isPast);
    case "passed-over":
      return messages.passedOver(statement, isPast);
    case "older-vote":
      return messages.olderVote(statement.sids, statement.sender);
    case "tried-first":
      return messages.triedFirst(statement.sid, statement.tried, statement.ms);
    case "stuck":
      if (isPast || statement.obstacle.kind !== "unreachable") return messages.stuck(statement, isPast);
      return messages.sentences([messages.stuck(statement), messages.servesNobody(statement.sids)]);
    case "repeats":
      if (statement.undecided) return messages.resendsForever(statement.ms, statement.undecided, isPast);
      return messages.repeats(statement.ms, statement.choices, isPast);
    case "outages":
      return messages.noService(statement.outages);
    case "no-service":
      return messages.noServiceAnyMore(statement.canRead);
  }
}
