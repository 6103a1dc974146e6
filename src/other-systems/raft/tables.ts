import { groupBy } from "../../core/lists.ts";
import { serverCell } from "../../core/messages/format-server-lists.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { Block, Cell, CellLine, Table } from "../../core/render/document.ts";
import type { Symbols } from "../../core/render/style.ts";
import { condenseThreshold } from "../../core/trace/cluster/servers.ts";
import type { Occurrence } from "../../core/trace/leaderships.ts";
import type { Section } from "../presenter.ts";
import { commonPrefixLength, type End, endOf, entriesAfter, type Log } from "./log.ts";
import type { Messages } from "./messages.en.ts";
import {
  analyzeRun,
  type Candidacy,
  eventsOfType,
  type Member,
  periodsOf,
  quorumLossesIn,
  type RaftEventOf,
  type RaftRun,
  type RaftTrace,
  type RepeatedFailedTerms,
  type Round,
  type Step,
  silentVoters,
  sortBySid,
  type TimedRaftEvent,
  votersUpAfter,
  votesOf,
} from "./run.ts";
import { messagesOf } from "./translations.ts";
import { buildLateWinFacts, findLateRequests } from "./vote-facts.ts";

type TableMessages = Messages["tables"];

interface Context {
  readonly step: Step;
  readonly run: RaftRun;
  readonly messages: TableMessages;
  readonly factMessages: Messages["facts"];
  readonly signs: Symbols;
}

export function renderSection(
  { from }: Section<TimedRaftEvent>,
  trace: RaftTrace,
  language: Language,
  signs: Symbols,
): Block[] {
  const { tables, facts: factMessages } = messagesOf(language);
  const run = analyzeRun(trace);
  const step = run.steps.find((one) => one.from === from);
  return step ? stepBlocks({ step, run, messages: tables, factMessages, signs }) : [];
}

function stepBlocks(context: Context): Block[] {
  const { step, run, messages } = context;
  const rounds = (list: readonly Round[]): PositionedBlocks[] =>
    list.map((round) => ({ line: round.candidacies[0]?.line ?? 0, blocks: roundBlocks(round, context) }));
  const positioned = [
    ...periodsOf(step, run).flatMap(({ shown, likewise, rest }) => [
      ...rounds(shown),
      ...(likewise ? [{ line: likewise.lines[0] ?? 0, blocks: [repeatedTermsBlock(likewise, context)] }] : []),
      ...rounds(rest),
    ]),
    ...stepDownLines(context),
    ...quorumLossLines(context),
    ...lateLines(context),
  ];
  positioned.sort((a, b) => a.line - b.line);
  const first = run.steps.find((one) => one.candidacies.length > 0 || changedLogs(one).length > 0);
  const legend: Block[] = step === first ? [{ kind: "line", text: messages.legend, tone: "quiet" }] : [];
  return [
    ...legend,
    ...positioned.flatMap(({ blocks }) => blocks),
    ...replicationBlocks(context),
    ...endBlocks(context),
  ];
}

/** `line` is the trace line that the blocks describe. It puts the output in chronological order. */
interface PositionedBlocks {
  readonly line: number;
  readonly blocks: readonly Block[];
}

function roundBlocks(round: Round, context: Context): Block[] {
  const { messages } = context;
  const { columns } = messages;
  const text = round.pre ? messages.before(round.term) : messages.term(round.term);
  const table: Table = {
    head: [columns.candidate, columns.log, columns.answers, columns.votes],
    rows: round.candidacies.map((candidacy) => candidacyRow(candidacy, context)),
    flexible: 2,
  };
  return [
    { kind: "subheading", text, note: noteOf(round, context) },
    { kind: "table", table },
  ];
}

function noteOf({ candidacies }: Round, { step, messages }: Context): string {
  const [first] = candidacies;
  if (!first) return "";
  const { sid, t, cause } = first.event;
  if (cause === "pre-vote") return messages.encouraged(sid);
  const ms = t - step.t;
  return step.candidacies[0] === first ? messages.firstTimeout(sid, ms) : messages.timeout(sid, ms);
}

function candidacyRow(candidacy: Candidacy, context: Context): Cell[] {
  const { run, messages, signs } = context;
  const { event, end, ballots, won } = candidacy;
  const silent = silentVoters(candidacy, run);
  const lines = answerLines(sortBySid(ballots), messages);
  if (silent.length > 0) lines.push({ text: messages.said(serverCell(silent), messages.silent) });
  const votes = votesOf(candidacy);
  const amount = `${serverCell(votes)} ${signs.arrow} ${messages.amount(votes.length, run.voters.length)}`;
  const winsPreVote = event.pre && votes.length >= run.majority;
  const voteCount: CellLine =
    won || winsPreVote
      ? { text: `${amount} ${signs.check} ${won ? messages.leads : messages.majority}`, tone: "quorum" }
      : { text: amount };
  return [line(`S${event.sid}`), line(endText(end)), lines, [voteCount]];
}

function answerLines(ballots: readonly Occurrence<RaftEventOf<"ballot">>[], messages: TableMessages): CellLine[] {
  const groups = groupBy(ballots, ({ event }) => answerText(event, false, messages));
  return groups.map((group): CellLine => {
    const [{ event }] = group;
    const sids = [...new Set(group.map((ballot) => ballot.event.sid))];
    const text = messages.said(serverCell(sids), answerText(event, sids.length > 1, messages));
    return { text, tone: event.granted ? "won" : "lost" };
  });
}

function answerText(ballot: RaftEventOf<"ballot">, isPlural: boolean, messages: TableMessages): string {
  const { sid, why, pre, voterTerm, votedFor, leader, ignored } = ballot;
  const voterLogEnd = endText({ term: ballot.lastLogTerm, index: ballot.lastLogIndex });
  const candidateLogEnd = endText({ term: ballot.candidateLogTerm, index: ballot.candidateLogIndex });
  switch (why) {
    case "granted":
      return messages.yes(pre);
    case "log-behind":
      return messages.logBehind(voterLogEnd, candidateLogEnd, isPlural);
    case "already-voted":
      return votedFor === undefined || votedFor === sid ? messages.votedItself(isPlural) : messages.votedFor(votedFor);
    case "older-term":
      return messages.olderTerm(voterTerm, isPlural);
    case "leader-alive":
      if (ignored) return messages.ignored(leader === sid ? undefined : leader, isPlural);
      return leader === undefined || leader === sid
        ? messages.leadsItself(isPlural)
        : messages.leaderAlive(leader, isPlural);
  }
}

function repeatedTermsBlock(
  { pre, first, last, candidates, unanswered }: RepeatedFailedTerms,
  { factMessages, run }: Context,
): Block {
  const text = factMessages.likewise({
    kind: "likewise",
    pre,
    first,
    last,
    candidates,
    unanswered,
    need: run.majority,
  });
  return { kind: "line", text };
}

function lateLines({ step, run, factMessages }: Context): PositionedBlocks[] {
  const sentences = [
    ...findLateRequests(step).map(({ fact, lines }) => ({ text: factMessages.late(fact), lines })),
    ...buildLateWinFacts(step, run).map(({ fact, lines }) => ({ text: factMessages["won-late"](fact), lines })),
  ];
  return sentences.map(({ text, lines }) => ({ line: lines[0] ?? 0, blocks: [{ kind: "line", text }] }));
}

function replicationBlocks({ step, messages, signs }: Context): Block[] {
  const changed = changedLogs(step);
  if (changed.length === 0) return [];
  const cells = ({ before, after }: Changed) => logCells(before, after, { messages, signs });
  // In a large cluster, servers whose logs changed in the same way share a row.
  const groups =
    changed.length > condenseThreshold
      ? groupBy(changed, (one) => JSON.stringify(cells(one)))
      : changed.map((one) => [one]);
  const rows = groups.flatMap((group) =>
    group.slice(0, 1).map((first) => [line(serverCell(group.map(({ sid }) => sid))), ...cells(first)]),
  );
  const [leader] = step.leaders;
  const { logColumns: columns } = messages;
  const head = [columns.server, columns.had, columns.discards, columns.appends, columns.has, columns.committed];
  return [
    {
      kind: "subheading",
      text: messages.replication,
      ...(leader && { note: messages.under(leader.sid, leader.term) }),
    },
    { kind: "table", table: { head, rows, flexible: 3 } },
  ];
}

interface Changed {
  readonly sid: number;
  readonly before: Member;
  readonly after: Member;
}

function changedLogs(step: Step): Changed[] {
  return [...step.after].flatMap(([sid, after]) => {
    const before = step.before.get(sid);
    return before && isChanged(before, after) ? [{ sid, before, after }] : [];
  });
}

function isChanged(before: Member, after: Member): boolean {
  if (after.state === "DOWN") return before.log !== after.log;
  return before.log !== after.log || before.commit !== after.commit;
}

function logCells(before: Member, now: Member, { messages, signs }: Pick<Context, "messages" | "signs">): Cell[] {
  const shared = commonPrefixLength(before.log, now.log);
  const entries = (log: Log) => formatEntriesByTerm(log, shared, { messages, signs });
  const committed = before.commit === now.commit ? String(now.commit) : `${before.commit} ${signs.arrow} ${now.commit}`;
  return [
    line(endText(endOf(before.log))),
    entries(before.log),
    entries(now.log),
    line(endText(endOf(now.log))),
    line(committed),
  ];
}

/** One line per term, such as `9–10, term 2`. */
function formatEntriesByTerm(log: Log, from: number, { messages, signs }: Pick<Context, "messages" | "signs">): Cell {
  let last = from;
  return entriesAfter(log, from).map(({ term, count }) => {
    const first = last + 1;
    last += count;
    return { text: messages.entries(first === last ? String(first) : `${first}${signs.to}${last}`, term) };
  });
}

function stepDownLines({ step, messages }: Context): PositionedBlocks[] {
  return eventsOfType(step, "term").flatMap(({ event, line: at }) => {
    const led = step.events.some((other) => {
      const { event: state } = other;
      return state.type === "state" && state.sid === event.sid && state.from === "LEADING" && state.term === event.term;
    });
    const text = messages.stepsDown(event.sid, event.was, event.term);
    return led ? [{ line: at, blocks: [{ kind: "line", text }] }] : [];
  });
}

function quorumLossLines({ step, messages }: Context): PositionedBlocks[] {
  return quorumLossesIn(step).map(({ event: { sid, term, t }, line: at }) => {
    return { line: at, blocks: [{ kind: "line", text: messages.losesQuorum(sid, term, t - step.t) }] };
  });
}

function endBlocks({ step, run, messages }: Context): Block[] {
  const sentences: string[] = [];
  const [leader, ...stale] = step.leaders;
  const up = votersUpAfter(step, run);
  const settled = step.events.findLast(({ event }) => event.type === "settled")?.event;
  const leading = settled?.type === "settled" ? settled.leader : leader?.sid;
  if (leader && leading === leader.sid) {
    const follows = up.filter((sid) => sid !== leader.sid && step.after.get(sid)?.term === leader.term);
    const followers = follows.filter((sid) => step.after.get(sid)?.state === "FOLLOWING");
    sentences.push(messages.nowLeads(leader.sid, leader.term, followers));
    sentences.push(...stale.map(({ sid, term }) => messages.believes(sid, term)));
  } else {
    sentences.push(messages.nobody(up.length, run.voters.length, run.majority));
    sentences.push(...step.leaders.map(({ sid, term }) => messages.believes(sid, term)));
  }
  return sentences.map((text): Block => ({ kind: "line", text }));
}

function line(text: string): Cell {
  return [{ text }];
}

function endText({ term, index }: End): string {
  return `(${term}, ${index})`;
}
