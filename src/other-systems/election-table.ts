import { firstTimeTest, sidsOf } from "../core/lists.ts";
import type { ElectionTableMessages } from "../core/messages/election-table.en.ts";
import { electionTableMessagesOf } from "../core/messages/translations.ts";
import type { Block } from "../core/render/document.ts";
import { collapseSteps, maxScreenRows, maxSlideRows } from "../core/render/election-table/collapse-rows.ts";
import type { HeaderJoiner } from "../core/render/election-table/columns.ts";
import { addNetwork, trackNetwork } from "../core/render/election-table/network-faults.ts";
import type { ElectionTable, ElectionTableRow } from "../core/render/election-table/table.ts";
import { buildElectionTableHeading, buildFailedExpectationBlocks, titleOf } from "../core/render/headings.ts";
import { sanitize } from "../core/text/strip-control-characters.ts";
import type { OwnEvent, ProtocolEvent, ProtocolTrace } from "../core/trace/format/protocol-events.ts";
import type { Span } from "../core/trace/leaderships.ts";
import { parseStep } from "../core/trace/parse-step.ts";
import { lineOf, viewOf } from "../core/trace/trace-view.ts";
import type { ElectionTableOptions, Fact, Part, ShortFactMessages } from "./presenter.ts";
import {
  cellsAt,
  type ElectionTableContext,
  type ElectionTableExtension,
  findRowsOfAllSteps,
  type StepRows,
} from "./step-rows.ts";
import { protocolElectionTableMessagesOf } from "./translations.ts";

/** The election table of every protocol except ZooKeeper's own. If `step` is given, the trace must have that step. */
export function renderProtocolElectionTable<E extends OwnEvent>(
  trace: ProtocolTrace<E>,
  { language, full, step, isSlide = false, isLive = false }: Omit<ElectionTableOptions, "signs">,
  extension: ElectionTableExtension<E>,
): Block[] {
  const view = viewOf<ProtocolEvent<E>>(trace);
  const messages = electionTableMessagesOf(language);
  const context: ElectionTableContext<E> = {
    view,
    extension,
    messages,
    protocolMessages: protocolElectionTableMessagesOf(language),
  };
  const allSteps = view.segments.map((segment) => findRowsOfAllSteps(segment, context));
  const requestedSteps = step === undefined ? allSteps : allSteps.filter(({ segment }) => segment.number === step);
  const maxRows = isSlide ? maxSlideRows : maxScreenRows(trace.header.cluster.servers.length);
  const isWhole = full || step !== undefined;
  const shown = isWhole ? requestedSteps : collapseStepRows(requestedSteps, messages, maxRows, !isSlide && !isLive);
  let outcome = describeOutcome(requestedSteps, context);
  if (extension.lostWrites) {
    outcome = messages.clauses(outcome, messages.lostWrites({ acknowledged: extension.lostWrites, possibly: 0 }));
  }
  // The title describes the whole run, so omit it when only one of several steps is shown.
  const title = step === undefined || view.steps.length === 1 ? titleOf(trace.header, language) : undefined;
  const subject = title ?? describeStepForHeadline(requestedSteps, context);
  const rows = [...firstRow(shown, context), ...shown.flatMap((chapter) => chapter.rows)];
  const votesHeading = rows.some(({ count }) => count !== undefined) ? extension.votesHeading : undefined;
  const sids = sidsOf(view.trace.header.cluster.servers);
  const electionTable: ElectionTable = {
    parties: extension.extraColumn ? [...sids, "zookeeper"] : sids,
    columns: [...sids.map(messages.server), ...(extension.extraColumn ? [extension.extraColumn.head] : [])],
    ...(votesHeading !== undefined && { votesHeading }),
    rows: dimUnchangedCells(rows),
  };
  const notes = describeLeaderOverlaps(requestedSteps, context);
  const leaderlessTime = describeLeaderlessTime(requestedSteps, context);
  if (leaderlessTime !== undefined) notes.push(leaderlessTime);
  return [
    ...buildElectionTableHeading({ subject, outcome, legend: extension.above }, trace.header, messages),
    {
      kind: "election-table",
      electionTable: isSlide
        ? addNetwork(electionTable, trackNetwork(view, extension.extraColumn !== undefined))
        : electionTable,
      join: createHeaderJoiner(messages),
    },
    ...extension.below(requestedSteps.map(({ segment }) => segment)).map(sanitizeBlock),
    ...notes.map((text): Block => ({ kind: "line", text })),
    ...buildFailedExpectationBlocks(trace, messages.expected),
  ];
}

/** The sentences below the table. Each election rule is stated only once. */
export function renderReasons<F extends Fact>(parts: readonly Part<F>[], reasons: ShortFactMessages<F>): Block[] {
  const isNew = firstTimeTest();
  const say = (fact: F) => reasons[fact.kind as F["kind"]]?.(fact as never, isNew) ?? [];
  return parts.flatMap(({ told }) => told.flatMap(({ fact }) => say(fact))).map((text) => ({ kind: "line", text }));
}

function firstRow<E extends OwnEvent>(
  [first]: readonly StepRows<E>[],
  context: ElectionTableContext<E>,
): ElectionTableRow[] {
  const { view, messages } = context;
  const index = first?.segment.from ?? 0;
  const isUp = [...view.servers.at(index).values()].some(({ presence }) => presence !== "off");
  if (!isUp) return [];
  const label = index === 0 ? messages.first : messages.before;
  return [{ label, isInitialState: true, cells: cellsAt(index, context), line: view.lineBefore(index) }];
}

/** Dims each cell that equals the one above it, and sanitizes the text of all cells. */
function dimUnchangedCells(rows: readonly ElectionTableRow[]): ElectionTableRow[] {
  return rows.map((row, at) => ({
    ...row,
    cells: row.cells.map((cell, column) => {
      const isSame = cell.tone === undefined && rows[at - 1]?.cells[column]?.text === cell.text;
      return { ...cell, text: sanitize(cell.text), ...(isSame && { tone: "same" as const }) };
    }),
  }));
}

function createHeaderJoiner(messages: ElectionTableMessages): HeaderJoiner {
  return ({ columns, parties }) => {
    const sids = parties.filter((party) => typeof party === "number");
    const others = columns.filter((_, at) => parties[at] === "zookeeper");
    return [messages.columns(sids), ...others].filter((text) => text !== "").join(" ");
  };
}

function sanitizeBlock(block: Block): Block {
  return "text" in block ? { ...block, text: sanitize(block.text) } : block;
}

function collapseStepRows<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  messages: ElectionTableMessages,
  maxRows: number,
  advisesFlag: boolean,
): readonly StepRows<E>[] {
  const describeGap = advisesFlag ? messages.moreSteps : messages.omittedSteps;
  return collapseSteps(chapters, maxRows, {
    countRows: ({ rows }) => rows.length,
    electsLeader: ({ elected }) => elected.length > 0,
    toOneRow: (chapter) => collapseToOneRow(chapter, messages),
    toPlaceholder: (from, { segment }) => ({
      ...from,
      rows: [{ label: describeGap(from.segment.number, segment.number), cells: [], line: lineOf(segment.to - 1) }],
    }),
  });
}

function collapseToOneRow<E extends OwnEvent>(chapter: StepRows<E>, messages: ElectionTableMessages): StepRows<E> {
  const { rows, elected, label, segment } = chapter;
  const end = rows.at(-1);
  if (!end || !segment.step || rows.length < 2) return chapter;
  const [leader] = elected;
  const row = { label: leader === undefined ? label : messages.wins(label, leader), cells: end.cells };
  return { ...chapter, rows: [{ ...row, line: lineOf(segment.to - 1) }] };
}

/** Who leads at the end, as a clause without a capital letter or full stop. */
function describeOutcome<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  { view, extension, protocolMessages }: ElectionTableContext<E>,
): string {
  const end = chapters.at(-1)?.segment.to ?? view.trace.events.length;
  const leaders = view.leadersAt(end).map(({ sid }) => sid);
  const [leader] = leaders;
  if (leader === undefined) return protocolMessages.nobody(extension.leaderTitle);
  if (leaders.length > 1) return protocolMessages.several(extension.leaderTitle, leaders);
  const elected = chapters.flatMap((chapter) => [...chapter.elected].reverse());
  if (elected.length === 0) return protocolMessages.stays(extension.leaderTitle, leader);
  return elected.length === 1
    ? protocolMessages.becomes(extension.leaderTitle, leader)
    : protocolMessages.isInTheEnd(extension.leaderTitle, leader);
}

/** Undefined unless the table shows exactly one step. */
function describeStepForHeadline<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  { view, extension, messages, protocolMessages }: ElectionTableContext<E>,
): string | undefined {
  const steps = chapters.filter(({ segment }) => segment.step);
  const [only] = steps;
  if (!only || steps.length > 1) return undefined;
  const failed = parseStep(only.segment.step?.action).fail ?? [];
  const leaders = view.leadersAt(only.segment.from).map(({ sid }) => sid);
  const leader = failed.find((sid) => leaders.includes(sid));
  if (leader === undefined) return messages.subject(only.label);
  return protocolMessages.failsInOffice(
    extension.leaderTitle,
    leader,
    failed.filter((sid) => sid !== leader),
  );
}

function describeLeaderOverlaps<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  context: ElectionTableContext<E>,
): string[] {
  const { view, extension, protocolMessages } = context;
  const overlapsByLeaders = new Map<string, { readonly sids: readonly number[]; ms: number | undefined }>();
  for (const overlap of view.overlaps.filter(endsIn(chapters, context))) {
    const sids = overlap.leaderships.map(({ sid }) => sid);
    const ms = lengthOf(overlap);
    const known = overlapsByLeaders.get(sids.join());
    if (!known) overlapsByLeaders.set(sids.join(), { sids, ms });
    else known.ms = known.ms === undefined || ms === undefined ? undefined : known.ms + ms;
  }
  return [...overlapsByLeaders.values()]
    .slice(0, 2)
    .map(({ sids, ms }) => protocolMessages.overlap(extension.leaderTitle, sids, ms));
}

function describeLeaderlessTime<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  context: ElectionTableContext<E>,
): string | undefined {
  const { view, extension, protocolMessages } = context;
  const lastStart = chapters.at(-1)?.segment.from ?? 0;
  const isOverBeforeLastStep = ({ ended }: Span) => ended !== undefined && ended.index < lastStart;
  // The wait for the first leader is not an outage, so it matters only if the table ends with it.
  const isStartUp = ({ ended }: Span) => ended?.index === view.leaderships[0]?.began?.index;
  const gaps = view.vacancies
    .filter(endsIn(chapters, context))
    .filter((gap) => !(isStartUp(gap) && isOverBeforeLastStep(gap)));
  const [first] = gaps;
  if (!first) return undefined;
  const times = gaps.flatMap((gap) => lengthOf(gap) ?? []);
  if (times.length < gaps.length) return protocolMessages.vacantFromThen(extension.leaderTitle);
  if (times.length > 1) return protocolMessages.vacancies(extension.leaderTitle, times);
  // Without its step, the sentence would seem to be about the last one.
  const cause = chapters.find(({ segment }) => (first.began?.index ?? 0) < segment.to);
  const after = isOverBeforeLastStep(first) ? cause?.label : undefined;
  return protocolMessages.vacancy(extension.leaderTitle, times[0] ?? 0, after);
}

/** A span that never ends counts for the trace's last step. */
function endsIn<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  { view }: ElectionTableContext<E>,
): (span: Span) => boolean {
  const from = chapters[0]?.segment.from ?? 0;
  const to = chapters.at(-1)?.segment.to ?? 0;
  return ({ ended }) => (ended ? ended.index >= from && ended.index < to : to === view.trace.events.length);
}

/** Undefined if the span lasts to the end of the trace. */
function lengthOf({ began, ended }: Span): number | undefined {
  return ended && ended.event.t - (began?.event.t ?? 0);
}
