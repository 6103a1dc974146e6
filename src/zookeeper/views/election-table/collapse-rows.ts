import { collapseSteps } from "../../../render/election-table/collapse-rows.ts";
import { sortUnique } from "../../../trace/lists.ts";
import { type Chapter, type Frame, splitFirstRound } from "./build-rows.ts";
import { findElectedLeader } from "./elections.ts";

/** First reduces steps to one row each, then omits steps. The last step that elects a leader keeps all its rows. */
export function collapseChapters(chapters: readonly Chapter[], maxRows: number): readonly Chapter[] {
  return collapseSteps(chapters, maxRows, {
    countRows,
    electsLeader: ({ elections }) => elections.some((election) => findElectedLeader(election) !== undefined),
    toOneRow: collapseToOneRow,
    toPlaceholder: buildPlaceholder,
  });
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

function rowsIn(chapters: readonly Chapter[]): number {
  return chapters.reduce((sum, chapter) => sum + countRows(chapter), 0);
}

function collapseToOneRow(chapter: Chapter): Chapter {
  // Never collapse a reconfiguration: it shows who can vote in all later rows.
  const changes = chapter.frames.filter(({ cause }) => cause.kind === "members");
  const frames = chapter.frames.filter((frame) => !changes.includes(frame));
  const first = frames[0];
  const end = frames.at(-1);
  const before = first?.cause.kind === "first" ? [first] : [];
  const cause = frames[before.length]?.cause;
  if (!end || !cause || !("joins" in cause)) return chapter;
  if (frames.length === before.length + 1) return chapter;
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
  return { ...chapter, frames: [...before, row, ...changes].sort((a, b) => a.moment - b.moment) };
}

function buildPlaceholder(from: Chapter, to: Chapter): Chapter {
  const cellStates = to.frames.at(-1)?.cellStates ?? new Map();
  const cause = { kind: "left-out", from: from.segment.number, to: to.segment.number } as const;
  return { ...from, frames: [{ cause, moment: to.segment.to, cellStates, counts: [], changes: [] }] };
}
