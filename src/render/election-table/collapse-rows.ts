/** This module collapses the rows of any protocol's election table, so that a long table fits a screen or a slide. */

export const maxSlideRows = 9;

/**
 * Callbacks for shortening an election table that has too many rows. Each protocol, such as Raft, has its own. The type
 * `C` holds the table rows of one scenario step.
 */
export interface RowCollapser<C> {
  readonly countRows: (chapter: C) => number;
  readonly electsLeader: (chapter: C) => boolean;
  readonly toOneRow: (chapter: C) => C;
  /**
   * Leaves whole scenario steps out of the election table. This is the last resort, if one row per step is still too
   * long. `last` is the index of the last step that elects a leader, or -1.
   */
  readonly omitSteps: (chapters: readonly C[], last: number) => readonly C[];
}

/**
 * Shortens an election table that has more than `maxRows` rows. Reduces scenario steps to one row each, except for the
 * step with the last election. If the table is still too long, leaves out whole steps.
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
