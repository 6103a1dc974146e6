/** Collapses the rows of a long election table so that it fits a screen or a slide. All protocols use it. */

/** Maximum number of rows on a slide. */
export const maxSlideRows = 9;

/**
 * The protocol-specific functions that measure and shorten an election table. The type `C` is one scenario step with
 * its table rows.
 */
export interface Folding<C> {
  readonly countRows: (chapter: C) => number;
  readonly electsLeader: (chapter: C) => boolean;
  readonly toOneRow: (chapter: C) => C;
  /**
   * Omits some scenario steps from the table. It is called if the table is still too long with one row per step. `last`
   * is the index of the step with the last election, or -1.
   */
  readonly leaveOut: (chapters: readonly C[], last: number) => readonly C[];
}

/**
 * Shortens an election table to `maxRows` by collapsing scenario steps to one row each. Each item of `chapters` is one
 * step. The step with the last election is kept in full. Earlier steps are collapsed first, then later ones.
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
