import { maxOf, minOf, sidsOf } from "../../core/lists.ts";
import type { Block } from "../../core/render/document.ts";
import type { ElectionTableCell } from "../../core/render/election-table/table.ts";
import { viewOf } from "../../core/trace/trace-view.ts";
import type { ServerStatus } from "../../core/trace/trackers/server-status.ts";
import { renderProtocolElectionTable, renderReasons } from "../election-table.ts";
import { defaultLeaderTitle, type ElectionTableOptions } from "../presenter.ts";
import type { ProtocolRow } from "../step-rows.ts";
import { explain } from "./explain.ts";
import { countLostWrites } from "./lost-writes.ts";
import type { Messages } from "./messages.en.ts";
import { optionsIn } from "./options.ts";
import {
  analyzeRun,
  type Candidacy,
  initialMembers,
  type Period,
  periodsOf,
  type RaftRun,
  type RaftTrace,
  type Round,
  type Step,
  votesOf,
} from "./run.ts";
import { messagesOf } from "./translations.ts";

type TableMessages = Messages["electionTable"];

export function renderRaftElectionTable(trace: RaftTrace, options: ElectionTableOptions): Block[] {
  const { language, signs } = options;
  const messages = messagesOf(language).electionTable;
  const run = analyzeRun(trace);
  const view = viewOf(trace);
  const before = initialMembers(trace);
  const asking = view.trackPerServer(new Map([...before.keys()].map((sid) => [sid, { pre: false }])), (event) => {
    return event.type === "candidate" ? { pre: event.pre } : undefined;
  });
  const reachesLeader = ({ reaches }: ServerStatus, index: number) =>
    view.leadersAt(index).some(({ sid }) => !reaches || reaches.includes(sid));
  const usesPreVote = view.ofType("candidate").some(({ event }) => event.pre);
  const [first] = view.leaderships;
  const firstTerm = first?.term ?? before.get(first?.sid ?? 0)?.term ?? 1;
  return renderProtocolElectionTable(trace, options, {
    leaderTitle: defaultLeaderTitle(language),
    above: [
      messages.needed(run.voters.length, run.majority, firstTerm),
      messages.rule,
      ...(usesPreVote ? [messages.preVote] : []),
      // A slide has no room for a third rule.
      ...(optionsIn(trace.header).checkQuorum && !options.isSlide ? [messages.checkQuorum] : []),
    ],
    votesHeading: messages.votes,
    lostWrites: options.step === undefined ? countLostWrites(trace) : 0,
    cell(sid, status, index) {
      const { state, term = before.get(sid)?.term ?? 0 } = status;
      if (state === "LEADING") return { text: messages.leads(term), tone: "leads" };
      if (state === "LOOKING") return { text: asking.of(sid, index)?.pre ? messages.asks : messages.stands };
      return status.isCutOff || reachesLeader(status, index) ? undefined : { text: messages.waits };
    },
    rows({ from }) {
      const step = run.steps.find((one) => one.from === from);
      const context = { run, messages, check: signs.check };
      return step ? periodsOf(step, run).flatMap((period) => buildTermRows(period, step, context)) : [];
    },
    below(segments) {
      const shown = new Set(segments.map(({ number }) => number));
      const parts = explain(trace).parts.filter((_, at) => shown.has(at + 1));
      return renderReasons(parts, messages.reasons);
    },
  });
}

interface Context {
  readonly run: RaftRun;
  readonly messages: TableMessages;
  readonly check: string;
}

/** If failed terms need more rows than this, all but the first share one row. */
const maxFailedRows = 3;

/** One row per term. Consecutive identical terms share a row. */
function buildTermRows({ shown, likewise, rest }: Period, step: Step, context: Context): ProtocolRow[] {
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

function labelOf(rounds: readonly Round[], messages: TableMessages): string {
  const terms = rounds.map(({ term }) => term);
  const first = minOf(terms);
  const last = maxOf(terms);
  return rounds.every(({ pre }) => pre) ? messages.before(last) : messages.terms(first, last);
}

/** Rounds with the same key can share a row. */
function rowKeyOf(round: Round, { run, messages }: Context): string {
  const { cells, most, wins } = answersOf([round], run, messages);
  const sorted = [...cells].sort(([a], [b]) => a - b).map(([sid, { text }]) => `${sid} ${text}`);
  return `${sorted.join()} ${most} ${wins}`;
}

function rowOf(rounds: readonly Round[], step: Step, { run, messages, check }: Context): ProtocolRow {
  const { cells, most, wins } = answersOf(rounds, run, messages);
  const first = rounds[0]?.candidacies[0];
  return {
    index: (first ? timeoutLineOf(first, step) : 2) - 2,
    label: labelOf(rounds, messages),
    caption: captionOf(rounds, most >= run.majority, messages),
    cells,
    count: messages.count(most, run.voters.length, wins ? check : undefined),
    hasQuorum: wins,
  };
}

function captionOf(rounds: readonly Round[], hasMajority: boolean, messages: TableMessages): string {
  const pre = rounds.every((round) => round.pre);
  const told = rounds.filter((round) => round.pre === pre);
  const candidacies = told.flatMap((round) => round.candidacies);
  const candidates = sidsOf(candidacies.map(({ event }) => event));
  if (pre) return messages.preVoteHeld(candidates, hasMajority);
  const [only, another] = candidacies;
  if (!only || another) return messages.candidacies(candidates, labelOf(told, messages), hasMajority);
  const answers = only.ballots.map(({ event }) => event).filter(({ ignored }) => !ignored);
  const yes = sidsOf(answers.filter(({ granted }) => granted));
  const no = sidsOf(answers.filter(({ granted }) => !granted));
  return messages.candidacy(only.event.sid, only.event.term, yes, no);
}

function timeoutLineOf({ event, line }: Candidacy, { events }: Step): number {
  const state = events.findLast((one) => one.line < line && one.event.type === "state" && one.event.sid === event.sid);
  return state?.event.t === event.t ? state.line : line;
}

function answersOf(rounds: readonly Round[], { majority }: RaftRun, messages: TableMessages) {
  const candidacies = rounds.flatMap((round) => round.candidacies);
  const cells = new Map<number, ElectionTableCell>();
  for (const candidacy of candidacies) addAnswerCells(candidacy, cells, messages);
  for (const { event } of candidacies) cells.set(event.sid, { text: event.pre ? messages.asks : messages.stands });
  const maxVotes = maxOf(candidacies.map((one) => votesOf(one).length));
  return {
    cells,
    most: maxVotes,
    wins: rounds.some(isWon) || (rounds.every(({ pre }) => pre) && maxVotes >= majority),
  };
}

/** A refusal never overwrites a granted vote. */
function addAnswerCells(
  { event, ballots }: Candidacy,
  cells: Map<number, ElectionTableCell>,
  messages: TableMessages,
): void {
  for (const { event: ballot } of ballots) {
    if (ballot.granted) cells.set(ballot.sid, { text: event.pre ? messages.would : messages.votesFor(event.sid) });
    else if (!cells.has(ballot.sid))
      cells.set(ballot.sid, { text: ballot.ignored ? messages.ignores : messages.refuses });
  }
}
