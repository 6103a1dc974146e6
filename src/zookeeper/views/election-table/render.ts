import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import type { Block } from "../../../render/document.ts";
import { maxScreenRows, maxSlideRows } from "../../../render/election-table/collapse-rows.ts";
import type { HeaderJoiner } from "../../../render/election-table/columns.ts";
import { addNetwork, trackNetwork } from "../../../render/election-table/network-faults.ts";
import { buildElectionTableHeading, buildFailedExpectationBlocks } from "../../../render/headings.ts";
import type { Symbols } from "../../../render/style.ts";
import { excerptStep } from "../../../trace/excerpt.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { withoutDetours } from "../../timeline/detours.ts";
import { chooseElectionTableNotation, type ElectionTableNotation } from "../notation.ts";
import { buildStepRows, type Row, type StepRows, votesIn } from "./build-rows.ts";
import { collapseStepRows, rowsIn, splitFirstRounds } from "./collapse-rows.ts";
import { describeSlideResult, renderFooter } from "./footer.ts";
import { mergeFutileVoting } from "./futile-voting.ts";
import { describeOutcome, describeSpecialCells, describeSubject, renderLegend } from "./header.ts";
import { addLastWrites, addNoLeaderRows } from "./outcomes.ts";
import { buildElectionTable } from "./render-rows.ts";

export interface ElectionTableOptions {
  readonly messages: ElectionTableMessages;
  readonly signs: Symbols;
  readonly title: string | undefined;
  readonly full?: boolean;
  readonly step?: number | undefined;
  /** A slide has room for fewer rows. */
  readonly isSlide?: boolean;
  /** Lets several tables share one key. */
  readonly notation?: ElectionTableNotation;
  /** Replaces the headline and the legend. */
  readonly heading?: readonly string[] | undefined;
}

export function renderElectionTable(trace: ZooKeeperView, options: ElectionTableOptions): Block[] {
  const { messages, signs, title, full = false, step, isSlide = false } = options;
  const whole = full ? trace : withoutDetours(trace);
  const { view, before } = step === undefined ? { view: whole } : excerptStep(whole, step);
  const isWhole = full || step !== undefined;
  const built = addNoLeaderRows(buildStepRows(view), view);
  const merged = isWhole ? built : mergeFutileVoting(built, view);
  const withWrites = addLastWrites(merged, view);
  // A slide gives up the rows of zxids before it gives up a step. The new zxids still appear in later votes.
  const fitted = isSlide && !isWhole && rowsIn(withWrites) > maxSlideRows ? merged : withWrites;
  const all = step === undefined ? fitted : selectStep(step, fitted);
  const limit = isSlide ? countSlideRows(all) : maxScreenRows(view.trace.header.cluster.servers.length);
  const maxRows = isWhole ? Number.POSITIVE_INFINITY : limit;
  const steps = collapseStepRows(all, maxRows, view);
  const rows = splitFirstRounds(steps, maxRows);
  const notation =
    options.notation ??
    (isSlide ? chooseSlideNotation(whole, view) : chooseElectionTableNotation(view, rows.map(votesIn)));
  const context = { messages, signs, notation, isSlide };
  // The title describes all steps, so one of several steps gets its own headline.
  const subject =
    (whole.steps.length > 1 && step !== undefined ? undefined : title) ?? describeSubject(view, all, messages);
  const outcome = describeOutcome(view, all, messages);
  const needed = renderLegend(view, rows, context);
  const special = describeSpecialCells(view, rows, messages);
  // A slide has no notes below the table, so its legend explains the result.
  const paragraphs = isSlide
    ? [messages.sentences([needed, special]).trim(), ...describeSlideResult(view, all, messages)]
    : [needed, messages.rule, special];
  const electionTable = buildElectionTable(rows, { ...context, showsElections: full });
  const legend = paragraphs.filter((text) => text !== "");
  const heading =
    options.heading?.map((text): Block => ({ kind: "line", text })) ??
    buildElectionTableHeading({ subject, outcome, legend }, view.trace.header, messages);
  return [
    ...heading,
    {
      kind: "election-table",
      electionTable: isSlide ? addNetwork(electionTable, trackNetwork(whole)) : electionTable,
      join: createHeaderJoiner(messages),
    },
    ...renderFooter(view, steps, context, before),
    ...buildFailedExpectationBlocks(whole.trace, messages.expected),
  ];
}

/** The arrows of an election take the height of a row. With only one, a table that is one row too long stays whole. */
function countSlideRows(steps: readonly StepRows[]): number {
  const rows = steps.flatMap((stepRows) => stepRows.rows);
  const elected = rows.filter(({ cause }) => cause.kind === "elected");
  return elected.length <= 1 && rows.length === maxSlideRows + 1 ? rows.length : maxSlideRows;
}

/** Considers the votes of all steps. `shown` is the trace up to the last step that is shown. */
export function chooseSlideNotation(whole: ZooKeeperView, shown: ZooKeeperView): ElectionTableNotation {
  const rows = buildStepRows(whole).flatMap((stepRows) => stepRows.rows);
  return chooseElectionTableNotation(shown, rows.map(votesIn));
}

export function selectStep(step: number, steps: readonly StepRows[]): readonly StepRows[] {
  const at = steps.findIndex(({ segment }) => segment.number === step);
  const stepRows = steps[at];
  const before = steps[at - 1]?.rows.at(-1);
  if (!stepRows) return [];
  if (!before) return [stepRows];
  const { moment, cellStates } = before;
  const first: Row = { cause: { kind: "first" }, moment, cellStates, counts: [], changes: [] };
  return [{ ...stepRows, rows: [first, ...stepRows.rows] }];
}

export function createHeaderJoiner(messages: ElectionTableMessages): HeaderJoiner {
  return ({ parties }) => messages.columns(parties.filter((party) => typeof party === "number"));
}
