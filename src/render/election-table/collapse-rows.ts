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
   * Removes whole scenario steps from an election table that is too long even with one row per step. `last` is the
   * index of the last step that elects a leader, or -1.
   */
  readonly omitSteps: (chapters: readonly C[], last: number) => readonly C[];
}

/**
 * Shortens an election table that has more than `maxRows` rows, by showing scenario steps (`chapters`) as one row each.
 * The last election matters most, so it always stays in full.
 */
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
