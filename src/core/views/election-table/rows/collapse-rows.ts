import { reportTransactions } from "../../../explain/short/writes.ts";
import { sortUnique } from "../../../lists.ts";
import { collapseSteps, isLargeCluster, maxScreenRows } from "../../../render/election-table/collapse-rows.ts";
import { isQuorum, supportOf } from "../../../trace/cluster/quorum.ts";
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { showOrigins } from "./data-rows.ts";
import { findElectedLeader } from "./elections.ts";
import { isLabelOnly, type Row, type StepRows, selectJoined, splitFirstRound, votesIn } from "./row.ts";

/** `rows` are those of `shownSteps`. If there is room, the first votes of an election get a row of their own. */
interface FittedRows {
  readonly shownSteps: readonly StepRows[];
  readonly rows: Row[];
}

const maxWholeElections = 3;

/** Rounds are shortened last. A few elections keep theirs even if the table then needs more than one screen. */
export function fitScreen(steps: readonly StepRows[], view: ZooKeeperView): FittedRows {
  const servers = view.trace.header.cluster.servers.length;
  const maxRows = maxScreenRows(servers);
  if (isLargeCluster(servers) || countAllRows(steps) <= maxRows) return fitRows(steps, maxRows, view);

  const electing = steps.filter(electsLeader);
  if (electing.length > maxWholeElections) {
    const othersCollapsed = steps.map((step) => (electsLeader(step) ? step : collapseToOneRow(step)));
    const keptWhole = countAllRows(othersCollapsed) <= maxRows ? electing : [];
    return listRows(collapseStepRows(steps, maxRows, keptWhole, view), maxRows, view);
  }

  // The limit grows by the rounds, so that they push no other step out of the table.
  const rounds = countAllRows(electing) - countAllRows(electing.map(collapseToOneRow));
  return listRows(collapseStepRows(steps, maxRows + rounds, electing, view), Number.POSITIVE_INFINITY, view);
}

export function fitRows(steps: readonly StepRows[], maxRows: number, view: ZooKeeperView): FittedRows {
  return listRows(collapseStepRows(steps, maxRows, [], view), maxRows, view);
}

function listRows(steps: readonly StepRows[], maxRows: number, view: ZooKeeperView): FittedRows {
  const shownSteps = showOrigins(steps, view);
  return { shownSteps, rows: listHiddenVoters(splitFirstRounds(shownSteps, maxRows), view) };
}

/** First reduces steps to one row each, then omits steps. The last election and `keptWhole` keep all their rows. */
function collapseStepRows(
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

/** A leader also counts the vote of a server that has since decided, crashed or changed its vote. */
export function listHiddenVoters(rows: readonly Row[], view: ZooKeeperView): Row[] {
  if (view.trace.header.source === "log") return [...rows];
  let lastVotes: Row["cellStates"] = new Map();
  return rows.map((row) => {
    const { cause, election, cellStates, moment } = row;
    const above = [...lastVotes];
    if (!isLabelOnly(row) && votesIn(row).length > 0) lastVotes = cellStates;
    if (cause.kind !== "elected") return row;
    const shown = above.filter(([, cell]) => cell.kind === "vote" && cell.vote.leader === cause.leader);
    const shownSids = shown.map(([sid]) => sid);
    if (isQuorum(supportOf(view.clusterAt(moment), shownSids))) return row;
    const decision = election?.decisions.findLast(({ sid }) => sid === cause.leader);
    return decision ? { ...row, voters: decision.supporters } : row;
  });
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

function collapseToOneRow(step: StepRows): StepRows {
  const rows = step.rows.filter((row) => !mustStay(row));
  const [first, ...later] = rows;
  const end = later.at(-1);
  if (!first || !end) return step;
  const { cause } = first;
  // The votes further down need a row of epochs or zxids in the middle of the step.
  if (!("joins" in cause) || rows.some((row) => row.data && row !== end)) return step;
  const causes = rows.map((row) => row.cause);
  const elected = causes.findLast((one) => one.kind === "elected")?.leader;
  // A winner can give up within the step, and the label must agree with the cells.
  const state = elected === undefined ? undefined : end.cellStates.get(elected)?.kind;
  const wins = state === "leads" || state === "elected" ? elected : undefined;
  const joins = causes.flatMap((one) => (one.kind === "joined" && one.isJoin ? one.sids : []));
  const { moment, cellStates, counts, support, election, data } = end;
  const joined = selectJoined(sortUnique([...cause.joins, ...joins]), cellStates);
  const collapsed: Row = {
    moment,
    cellStates,
    counts,
    changes: [],
    ...(support && { support }),
    ...(election && { election }),
    ...(data && { data }),
    cause: { ...cause, joins: joined, ...(wins !== undefined && { wins }) },
  };
  return {
    ...step,
    rows: step.rows.filter((row) => mustStay(row) || row === end).map((row) => (row === end ? collapsed : row)),
  };
}

/** A reconfiguration shows who can vote in all later rows. A row without cells says what no cell can. */
function mustStay(row: Row): boolean {
  return row.cause.kind === "first" || row.cause.kind === "members" || isLabelOnly(row);
}

function buildPlaceholder(from: StepRows, to: StepRows): StepRows {
  const cellStates = to.rows.at(-1)?.cellStates ?? new Map();
  const cause = { kind: "left-out", from: from.segment.number, to: to.segment.number } as const;
  return { ...from, rows: [{ cause, moment: to.segment.to, cellStates, counts: [], changes: [] }] };
}
