import { collapseSteps } from "../../../render/election-table/collapse-rows.ts";
import { sortUnique } from "../../../trace/lists.ts";
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { reportTransactions } from "../../explain/short/writes.ts";
import { type Chapter, type Frame, isLabelOnly, splitFirstRound } from "./build-rows.ts";
import { findElectedLeader } from "./elections.ts";

/** First reduces steps to one row each, then omits steps. The last step that elects a leader keeps all its rows. */
export function collapseChapters(
  chapters: readonly Chapter[],
  maxRows: number,
  view: ZooKeeperView,
): readonly Chapter[] {
  return collapseSteps(chapters, maxRows, {
    countRows,
    electsLeader: ({ elections }) => elections.some((election) => findElectedLeader(election) !== undefined),
    findEssential: () => findStepsOfLoss(chapters, view),
    toOneRow: collapseToOneRow,
    toPlaceholder: buildPlaceholder,
  });
}

const maxKeptWipes = 2;

/** If writes are lost: the last step that made such a write, and the last wipes. */
function findStepsOfLoss(chapters: readonly Chapter[], view: ZooKeeperView): Chapter[] {
  const lost = reportTransactions(view).outcomes.filter(({ isLost }) => isLost);
  if (lost.length === 0) return [];
  const makesLostWrite = ({ segment }: Chapter) =>
    view.ofType("propose", segment).some(({ event: { zxid, count } }) => {
      return lost.some(({ range: [first, last] }) => first <= zxid && zxid - BigInt(count) < last);
    });
  const wipes = chapters.filter(({ segment }) => parseStep(segment.step?.action).wipe);
  return [...chapters.filter(makesLostWrite).slice(-1), ...wipes.slice(-maxKeptWipes)];
}

/** Gives each election's first votes their own row if all fit, and otherwise only the last election's, if that fits. */
export function splitFirstRounds(chapters: readonly Chapter[], maxRows: number): Frame[] {
  const frames = chapters.flatMap((chapter) => chapter.frames);
  const firstRounds = frames.filter(({ isFirstRound }) => isFirstRound);
  const spare = maxRows - rowsIn(chapters);
  if (spare <= 0) return frames;
  const split = new Set(firstRounds.length <= spare ? firstRounds : firstRounds.slice(-1));
  return frames.flatMap((frame) => (split.has(frame) ? splitFirstRound(frame) : frame));
}

function countRows({ frames }: Chapter): number {
  return frames.length + frames.filter(({ lastWrites }) => lastWrites).length;
}

export function rowsIn(chapters: readonly Chapter[]): number {
  return chapters.reduce((sum, chapter) => sum + countRows(chapter), 0);
}

function collapseToOneRow(chapter: Chapter): Chapter {
  const frames = chapter.frames.filter((frame) => !mustStay(frame));
  const [first] = frames;
  const end = frames.at(-1);
  if (!first || !end || first === end) return chapter;
  const { cause } = first;
  if (!("joins" in cause)) return chapter;
  const causes = frames.map((frame) => frame.cause);
  const wins = causes.findLast((one) => one.kind === "elected")?.leader;
  const joins = causes.flatMap((one) => (one.kind === "joined" && one.isJoin ? one.sids : []));
  const { moment, cellStates, counts, support, election } = end;
  const row: Frame = {
    moment,
    cellStates,
    counts,
    changes: [],
    ...(support && { support }),
    ...(election && { election }),
    cause: { ...cause, joins: sortUnique([...cause.joins, ...joins]), ...(wins !== undefined && { wins }) },
  };
  return {
    ...chapter,
    frames: chapter.frames
      .filter((frame) => mustStay(frame) || frame === end)
      .map((frame) => (frame === end ? row : frame)),
  };
}

/** A reconfiguration shows who can vote in all later rows. A row without cells says what no cell can. */
function mustStay(frame: Frame): boolean {
  return frame.cause.kind === "first" || frame.cause.kind === "members" || isLabelOnly(frame);
}

function buildPlaceholder(from: Chapter, to: Chapter): Chapter {
  const cellStates = to.frames.at(-1)?.cellStates ?? new Map();
  const cause = { kind: "left-out", from: from.segment.number, to: to.segment.number } as const;
  return { ...from, frames: [{ cause, moment: to.segment.to, cellStates, counts: [], changes: [] }] };
}
