/** The election table as data. `build-rows.ts` finds the rows in a trace, and `wording/render-rows.ts` words them. */

import type { NoLeaderReason } from "../../../messages/election-table.en.ts";
import type { CandidateCount } from "../../../messages/vote-counts.ts";
import type { Repetition } from "../../../timeline/repetition.ts";
import type { ShownSupport } from "../../../trace/cluster/quorum.ts";
import type { MembersEvent, StateEvent, StepAction, Vote } from "../../../trace/format/events.ts";
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperSegment } from "../../../trace/trace-view.ts";
import type { CellState } from "./cells.ts";
import type { Election } from "./elections.ts";

/** All servers at one moment. Rows are in the order of the trace, and each has the same servers in the same order. */
export interface Row {
  readonly cause: RowCause;
  /** The row shows the states just before the event at this index. */
  readonly moment: number;
  /** By sid. */
  readonly cellStates: ReadonlyMap<number, CellState>;
  /** The votes in this row, by candidate. Empty if the row is not a round of an election. */
  readonly counts: readonly VoteCount[];
  /** For the votes column. Unlike `counts`, it includes leaders and their followers. */
  readonly support?: readonly CandidateCount[];
  /** The votes that differ from the row above. The table marks them with `*`. */
  readonly changes: readonly VoteChange[];
  /** True if the row shows both what started an election and its first votes. */
  readonly isFirstRound?: true;
  readonly election?: Election;
  /** The trace's round of the row's first change. */
  readonly traceRound?: number;
  /** Extra rows below this one, the epochs first. */
  readonly data?: readonly DataRow[];
  /** For "S2 is elected": the servers whose votes the leader counted, if the votes above do not show them all. */
  readonly voters?: readonly number[];
}

export type DataField = "peerEpoch" | "zxid";

/** The epoch or the zxid that each server would vote with, just before the event at index `moment`. */
export interface DataRow {
  readonly field: DataField;
  readonly moment: number;
  /** By column. A cell that no later vote needs can be empty. */
  readonly values: readonly (bigint | undefined)[];
  /** The row is there only to show where a later vote's number came from. */
  readonly isOrigin?: true;
}

/** The rows of one scenario step. Real logs have no steps, so there they are the rows of one election. */
export interface StepRows {
  /** The step's part of the trace. */
  readonly segment: ZooKeeperSegment;
  readonly rows: readonly Row[];
  readonly elections: readonly Election[];
  /** Set if the step never ends, because the same elections repeat. */
  readonly repetition?: Repetition;
}

/** Why a row is there. `row-labels.ts` turns it into the label that each comment quotes. */
export type RowCause =
  /** "at first", or "before" if the table begins with a later step. */
  | { readonly kind: "first"; readonly isLater?: true }
  /** "S3 fails" */
  | StepCause
  /** "10 s later": servers become LOOKING. */
  | LookingCause
  /** "round 2". `newElectionEpoch` is set if servers adopted a higher one in this round. */
  | { readonly kind: "round"; readonly round: number; readonly newElectionEpoch: number | undefined }
  /** "next round": its number in the trace does not follow that of the round above. */
  | { readonly kind: "next-round"; readonly newElectionEpoch: number | undefined }
  /** "after 12 ms": changes of votes that are not one round of the trace. `ms` counts from the election's start. */
  | { readonly kind: "votes"; readonly ms: number; readonly newElectionEpoch: number | undefined }
  /** "S4 votes too": servers start voting when the election is already under way. */
  | { readonly kind: "first-votes"; readonly sids: readonly number[] }
  /** "S2 is elected" */
  | { readonly kind: "elected"; readonly leader: number }
  /** "S4 joins S2" if `isJoin`, and otherwise "S4 chooses S2". `leader` is undefined if the servers disagree. */
  | {
      readonly kind: "joined";
      readonly sids: readonly number[];
      readonly leader: number | undefined;
      readonly isJoin: boolean;
    }
  /** "2 s later: S1 stops": states change without an election. */
  | ({ readonly kind: "states"; readonly down: readonly number[] } & RowTime)
  /** "no leader": a scenario step ends without a serving leader. */
  | { readonly kind: "no-leader"; readonly why: NoLeaderReason | undefined }
  /** "again every 2 s": the rows above repeat forever. */
  | { readonly kind: "repeats"; readonly ms: number }
  /** "steps 4 to 8 are hidden" */
  | { readonly kind: "left-out"; readonly from: number; readonly to: number }
  /** Only in real logs: "the logs end" if `isOpen`, and otherwise "nobody is elected". */
  | { readonly kind: "nobody"; readonly isOpen: boolean }
  /** Only in real logs: "members now S1-S4", after a reconfiguration. */
  | { readonly kind: "members"; readonly change: MembersEvent; readonly at: string | undefined };

export interface StepCause extends MergedResults {
  readonly kind: "step";
  /** Undefined for the only step of a run. */
  readonly number: number | undefined;
  readonly action: StepAction;
  /** The leader when the step begins. */
  readonly leader: number | undefined;
  /** Set for a write that no leader proposed. `isLeaderless`: the step begins and ends without a leader. */
  readonly refusal?: { readonly isLeaderless: boolean };
}

export interface LookingCause extends RowTime, MergedResults {
  readonly kind: "looking";
  /** The changes to LOOKING, each with its reason. */
  readonly events: readonly StateEvent[];
  /** These have a newer epoch or newer data than their leader. */
  readonly ahead: readonly number[];
  /** These timed out before they could serve. */
  readonly givingUp: readonly number[];
}

export interface RowTime {
  /** The time since the previous row. */
  readonly afterMs: number;
  /** The log timestamp of the row's first event. */
  readonly at?: string;
  /** The row's changes may be much older than `at`, which is then the timestamp of the last of them. */
  readonly isLatest?: true;
}

/** What a row mentions when it stands for several: who joined an existing leader, and who was elected. */
export interface MergedResults {
  readonly joins: readonly number[];
  readonly wins?: number;
}

export interface VoteCount extends ShownSupport {
  readonly vote: Vote;
  readonly sids: readonly number[];
  /** True if one of these servers can reach enough of the others to form a quorum. False if its size is a guess. */
  readonly isEnough: boolean;
}

export interface VoteChange {
  readonly sid: number;
  readonly was: Vote;
  readonly vote: Vote;
  /** Set if the candidate's epoch or zxid has changed since it cast this vote: the first of them that has. */
  readonly outdated?: DataField;
  /** The trace line of the new vote. */
  readonly line: number;
}

/** A row with the given cells, and no counts, changes or data. */
export function plainRow(cause: RowCause, { moment, cellStates }: Pick<Row, "moment" | "cellStates">): Row {
  return { cause, moment, cellStates, counts: [], changes: [] };
}

export function votesIn({ cellStates }: Row): Vote[] {
  return [...cellStates.values()].flatMap((cellState) => (cellState.kind === "vote" ? [cellState.vote] : []));
}

/** The zxids in the row's votes, and in the row `zxid` below it. */
export function zxidsIn(row: Row): bigint[] {
  const below = findData(row, "zxid")?.values.filter((zxid) => zxid !== undefined) ?? [];
  return [...votesIn(row).map(({ zxid }) => zxid), ...below];
}

/** The votes in `row` that elect `leader`. If the size of the quorum is a guess, any number of votes may do that. */
export function findWinningCount({ counts }: Row, leader: number): VoteCount | undefined {
  return counts.find(({ isEnough, guessed, vote }) => (isEnough || guessed) && vote.leader === leader);
}

export function findData(row: Row, field: DataField): DataRow | undefined {
  return row.data?.find((data) => data.field === field);
}

export function withData(row: Row, data: DataRow): Row {
  const others = (row.data ?? []).filter(({ field }) => field !== data.field);
  return { ...row, data: data.field === "peerEpoch" ? [data, ...others] : [...others, data] };
}

/** The row below which a step's data stands. "no leader" has no cells, and stays last. */
export function findLastStates(rows: readonly Row[]): Row | undefined {
  return rows.findLast(({ cause }) => cause.kind !== "no-leader");
}

/** A server that a leader has refused is LOOKING again, and has not joined. */
export function selectJoined(sids: readonly number[], cellStates: Row["cellStates"]): number[] {
  return sids.filter((sid) => ["follows", "observes"].includes(cellStates.get(sid)?.kind ?? ""));
}

/** The row of a refused write has no cells. Nor has that of a partition, unless it also shows what followed. */
export function isLabelOnly({ cause, counts }: Row): boolean {
  if (cause.kind !== "step") return cause.kind === "left-out" || cause.kind === "no-leader";
  if (cause.refusal) return true;
  const showsEffects = counts.length > 0 || cause.joins.length > 0 || cause.wins !== undefined;
  return parseStep(cause.action).partition !== undefined && !showsEffects;
}

/** Whether the step with this number is in a row "steps 4 to 8 are hidden". */
export function isHiddenStep(step: number | undefined, rows: readonly Row[]): boolean {
  if (step === undefined) return false;
  return rows.some(({ cause }) => cause.kind === "left-out" && cause.from <= step && step <= cause.to);
}

export function splitFirstRound(row: Row): Row[] {
  return row.isFirstRound ? separateVotes(row) : [row];
}

/** Splits a row in two: the servers' states, and their votes. */
export function separateVotes({ isFirstRound, data, ...row }: Row): [states: Row, votes: Row] {
  const hasOnlyOwnVotes = [...row.cellStates].every(([sid, cell]) => cell.kind !== "vote" || cell.vote.leader === sid);
  const cause: RowCause =
    isFirstRound || hasOnlyOwnVotes
      ? { kind: "round", round: 1, newElectionEpoch: undefined }
      : { kind: "next-round", newElectionEpoch: undefined };
  return [withoutVotes(row), { ...row, cause, ...(data && { data }) }];
}

export function withoutVotes({ support: _, ...row }: Row): Row {
  const cellStates = new Map(row.cellStates);
  for (const [sid, { kind, line }] of cellStates) {
    if (kind === "vote") cellStates.set(sid, { kind: "looking", ...(line !== undefined && { line }) });
  }
  return { ...row, cellStates, counts: [] };
}
