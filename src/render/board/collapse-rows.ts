/** Folds a long board so that it fits a screen or a slide. Shared by the boards of all protocols. */

/** Maximum number of rows on a slide. */
export const maxSlideRows = 9;

/** How the chapters of one protocol's board are measured and shortened. A chapter is a step with its rows. */
export interface Folding<C> {
  readonly countRows: (chapter: C) => number;
  readonly electsLeader: (chapter: C) => boolean;
  readonly toOneRow: (chapter: C) => C;
  /** Leaves chapters out, if one row per chapter is still too long. `last` is the index of the last election, or -1. */
  readonly leaveOut: (chapters: readonly C[], last: number) => readonly C[];
}

/**
 * Collapses chapters to fit the row limit, keeping the last election in full. The chapters before that election are
 * collapsed first, then the chapters after it.
 */
export function foldChapters<C>(chapters: readonly C[], maxRows: number, folding: Folding<C>): readonly C[] {
  const { countRows, electsLeader, toOneRow, leaveOut } = folding;
  const fits = (some: readonly C[]) => some.reduce((sum, chapter) => sum + countRows(chapter), 0) <= maxRows;
  if (fits(chapters)) return chapters;
  const last = chapters.findLastIndex(electsLeader);
  const earlierFolded = chapters.map((chapter, at) => (at < last ? toOneRow(chapter) : chapter));
  if (fits(earlierFolded)) return earlierFolded;
  const allFolded = earlierFolded.map((chapter, at) => (at === last ? chapter : toOneRow(chapter)));
  return fits(allFolded) ? allFolded : leaveOut(allFolded, last);
}
