/** This module collapses the rows of any protocol's election table, so that a long table fits a screen or a slide. */

export const maxSlideRows = 9;

/**
 * The functions that a protocol supplies to shorten its election table. `C` is one scenario step with its table rows.
 */
export interface RowCollapser<C> {
  readonly countRows: (chapter: C) => number;
  readonly electsLeader: (chapter: C) => boolean;
  readonly toOneRow: (chapter: C) => C;
  /**
   * Drops whole scenario steps from an election table that is still too long. `last` is the last step with an election,
   * or -1.
   */
  readonly omitSteps: (chapters: readonly C[], last: number) => readonly C[];
}

/** Shortens an election table to `maxRows` rows by collapsing scenario steps. The last election stays in full. */
export function collapseSteps<C>(chapters: readonly C[], maxRows: number, folding: RowCollapser<C>): readonly C[] {
  const { countRows, electsLeader, toOneRow, omitSteps } = folding;
  const fits = (some: readonly C[]) => some.reduce((sum, chapter) => sum + countRows(chapter), 0) <= maxRows;
  if (fits(chapters)) return chapters;
  const last = chapters.findLastIndex(electsLeader);
  const earlierFolded = chapters.map((chapter, at) => (at < last ? toOneRow(chapter) : chapter));
  if (fits(earlierFolded)) return earlierFolded;
  const allFolded = earlierFolded.map((chapter, at) => (at === last ? chapter : toOneRow(chapter)));
  return fits(allFolded) ? allFolded : omitSteps(allFolded, last);
}
