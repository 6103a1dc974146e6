/**
 * Makes a long table fit. `collapseSteps`, which other protocols share, gives things up in this order:
 *
 * 1. The steps before the last election become one row each, such as "1. S3 fails: S1 wins".
 * 2. So do the steps after it.
 * 3. Whole steps become a row "steps 4 to 8 are hidden".
 *
 * The last election always keeps all its rows. On a screen, the other elections may too (`fitScreen`):
 *
 * - In a large cluster, they are shortened like any other step.
 * - If there are up to three elections, all stay whole, even if the table is then longer than the screen.
 * - If there are more, they stay whole only if that fits once each other step is one row.
 *
 * If there is room instead, "S3 fails, round 1" is split into "S3 fails" and "round 1".
 */
import { reportTransactions } from "../../../explain/short/writes.ts";
import { collapseSteps, isLargeCluster, maxScreenRows } from "../../../render/election-table/collapse-rows.ts";
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { showOrigins } from "./data-rows.ts";
import { findElectedLeader } from "./elections.ts";
import { addHiddenVoters } from "./hidden-voters.ts";
import { collapseToOneRow } from "./one-row.ts";
import { plainRow, type Row, type StepRows, splitFirstRound } from "./row.ts";

interface FittedRows {
  readonly shownSteps: readonly StepRows[];
  /** The rows of `shownSteps`, ready to be worded. */
  readonly rows: Row[];
}

const maxWholeElections = 3;

export function fitScreen(steps: readonly StepRows[], view: ZooKeeperView): FittedRows {
  const servers = view.trace.header.cluster.servers.length;
  const maxRows = maxScreenRows(servers);
  if (isLargeCluster(servers) || countAllRows(steps) <= maxRows) return fitRows(steps, maxRows, view);
  const hasFewElections = steps.filter(electsLeader).length <= maxWholeElections;
  return hasFewElections ? keepAllElections(steps, maxRows, view) : keepElectionsIfRoom(steps, maxRows, view);
}

/** Shortens the table towards `maxRows`. The last election keeps all its rows, even if they do not fit. */
export function fitRows(steps: readonly StepRows[], maxRows: number, view: ZooKeeperView): FittedRows {
  return finishRows(shortenSteps(steps, maxRows, [], view), maxRows, view);
}

/** The elections' rounds do not count against `maxRows`. */
function keepAllElections(steps: readonly StepRows[], maxRows: number, view: ZooKeeperView): FittedRows {
  const electing = steps.filter(electsLeader);
  const rounds = countAllRows(electing) - countAllRows(electing.map(collapseToOneRow));
  return finishRows(shortenSteps(steps, maxRows + rounds, electing, view), Number.POSITIVE_INFINITY, view);
}

function keepElectionsIfRoom(steps: readonly StepRows[], maxRows: number, view: ZooKeeperView): FittedRows {
  const othersCollapsed = steps.map((step) => (electsLeader(step) ? step : collapseToOneRow(step)));
  const keptWhole = countAllRows(othersCollapsed) <= maxRows ? steps.filter(electsLeader) : [];
  return finishRows(shortenSteps(steps, maxRows, keptWhole, view), maxRows, view);
}

/** Adds what depends on the rows that are left: `zxid`, `epoch`, "round 1", and whose votes a leader counted. */
function finishRows(steps: readonly StepRows[], maxRows: number, view: ZooKeeperView): FittedRows {
  const shownSteps = showOrigins(steps, view);
  const rows = splitFirstRounds(shownSteps, maxRows);
  return { shownSteps, rows: addHiddenVoters(rows, view) };
}

/** The last election and the steps in `keptWhole` keep all their rows. */
function shortenSteps(
  steps: readonly StepRows[],
  maxRows: number,
  keptWhole: readonly StepRows[],
  view: ZooKeeperView,
): readonly StepRows[] {
  return collapseSteps(steps, maxRows, {
    countRows,
    electsLeader,
    losesLeader: ({ segment }) => view.ofType("state", segment).some(({ event }) => event.from === "LEADING"),
    findEssential: () => [...keptWhole, ...findStepsOfLoss(steps, view)],
    toOneRow: (step) => (keptWhole.includes(step) ? step : collapseToOneRow(step)),
    toPlaceholder: buildPlaceholder,
  });
}

function electsLeader({ elections }: StepRows): boolean {
  return elections.some((election) => findElectedLeader(election) !== undefined);
}

const maxKeptWipes = 2;

/** If writes are lost: the last step that made such a write, and the last wipes. */
function findStepsOfLoss(steps: readonly StepRows[], view: ZooKeeperView): StepRows[] {
  const lost = reportTransactions(view).outcomes.filter(({ isLost }) => isLost);
  if (lost.length === 0) return [];
  const makesLostWrite = ({ segment }: StepRows) =>
    view.ofType("propose", segment).some(({ event }) => lost.some(({ lastProposal }) => lastProposal?.event === event));
  const wipes = steps.filter(({ segment }) => parseStep(segment.step?.action).wipe);
  return [...steps.filter(makesLostWrite).slice(-1), ...wipes.slice(-maxKeptWipes)];
}

/** Gives each election's first votes their own row if all fit, and otherwise only the last election's, if that fits. */
export function splitFirstRounds(steps: readonly StepRows[], maxRows: number): Row[] {
  const rows = steps.flatMap((step) => step.rows);
  const firstRounds = rows.filter(({ isFirstRound }) => isFirstRound);
  const spare = maxRows - countAllRows(steps);
  if (spare <= 0) return rows;
  const split = new Set(firstRounds.length <= spare ? firstRounds : firstRounds.slice(-1));
  return rows.flatMap((row) => (split.has(row) ? splitFirstRound(row) : row));
}

function countRows({ rows }: StepRows): number {
  return rows.reduce((sum, { data = [] }) => sum + 1 + data.length, 0);
}

export function countAllRows(steps: readonly StepRows[]): number {
  return steps.reduce((sum, step) => sum + countRows(step), 0);
}

function buildPlaceholder(from: StepRows, to: StepRows): StepRows {
  const cellStates = to.rows.at(-1)?.cellStates ?? new Map();
  const cause = { kind: "left-out", from: from.segment.number, to: to.segment.number } as const;
  return { ...from, rows: [plainRow(cause, { moment: to.segment.to, cellStates })] };
}
