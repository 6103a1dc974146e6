import type { ElectionTableCell } from "../../../../render/election-table/table.ts";
import { maxOf, minOf } from "../../../../trace/lists.ts";
import type { ProtocolRow } from "../../../step-rows.ts";
import type { RaftElectionTableMessages } from "../../election-table.en.ts";
import type { Candidacy, RaftRun, Step } from "../../explain/reconstruct-run-from-trace.ts";
import { type Round, roundsOf, votesOf } from "../../explain/voting-rounds.ts";

interface Context {
  readonly run: RaftRun;
  readonly words: RaftElectionTableMessages;
  readonly check: string;
}

/** If failed terms need more rows than this, all but the first share one row. */
const maxFailedRows = 3;

/** One row per term. Consecutive identical terms share a row. */
export function buildTermRows(step: Step, context: Context): ProtocolRow[] {
  const { shown, likewise, rest } = roundsOf(step, context.run);
  const equalRounds: Round[][] = [];
  let previousRowKey: string | undefined;
  for (const round of [...shown, ...(likewise?.rounds ?? []), ...rest]) {
    const rowKey = rowKeyOf(round, context);
    if (rowKey === previousRowKey) equalRounds.at(-1)?.push(round);
    else equalRounds.push([round]);
    previousRowKey = rowKey;
  }
  const won = equalRounds.findIndex((rounds) => rounds.some(isWon));
  const failedCount = won < 0 ? equalRounds.length : won;
  const [first = [], ...more] = equalRounds.slice(0, failedCount);
  const groups = failedCount > maxFailedRows ? [first, more.flat(), ...equalRounds.slice(failedCount)] : equalRounds;
  return groups.map((rounds) => rowOf(rounds, step, context));
}

function isWon({ candidacies }: Round): boolean {
  return candidacies.some(({ won }) => won);
}

function labelOf(rounds: readonly Round[], words: RaftElectionTableMessages): string {
  const terms = rounds.map(({ term }) => term);
  const [first, last] = [minOf(terms), maxOf(terms)];
  return rounds.every(({ pre }) => pre) ? words.before(last) : words.terms(first, last);
}

/** Rounds with the same key can share a row. */
function rowKeyOf(round: Round, { run, words }: Context): string {
  const { cells, most, wins } = answersOf([round], run, words);
  const sorted = [...cells].sort(([a], [b]) => a - b).map(([sid, { text }]) => `${sid} ${text}`);
  return `${sorted.join()} ${most} ${wins}`;
}

function rowOf(rounds: readonly Round[], step: Step, { run, words, check }: Context): ProtocolRow {
  const { cells, most, wins } = answersOf(rounds, run, words);
  const first = rounds[0]?.candidacies[0];
  return {
    index: (first ? timeoutLineOf(first, step) : 2) - 2,
    label: labelOf(rounds, words),
    cells,
    count: words.count(most, run.voters.length, wins ? check : undefined),
    decides: wins,
  };
}

function timeoutLineOf({ event, line }: Candidacy, { events }: Step): number {
  const state = events.findLast((one) => one.line < line && one.event.type === "state" && one.event.sid === event.sid);
  return state?.event.t === event.t ? state.line : line;
}

function answersOf(rounds: readonly Round[], { majority }: RaftRun, words: RaftElectionTableMessages) {
  const candidacies = rounds.flatMap((round) => round.candidacies);
  const cells = new Map<number, ElectionTableCell>();
  for (const candidacy of candidacies) addAnswerCells(candidacy, cells, words);
  for (const { event } of candidacies) cells.set(event.sid, { text: event.pre ? words.asks : words.stands });
  const maxVotes = maxOf(candidacies.map((one) => (one.won?.event.votes ?? votesOf(one)).length));
  return {
    cells,
    most: maxVotes,
    wins: candidacies.some(({ won, event }) => won || (event.pre && maxVotes >= majority)),
  };
}

/** A refusal never overwrites a granted vote. */
function addAnswerCells(
  { event, ballots }: Candidacy,
  cells: Map<number, ElectionTableCell>,
  words: RaftElectionTableMessages,
): void {
  for (const { event: ballot } of ballots) {
    if (ballot.granted) cells.set(ballot.sid, { text: event.pre ? words.would : words.votesFor(event.sid) });
    else if (!cells.has(ballot.sid)) cells.set(ballot.sid, { text: words.refuses });
  }
}
