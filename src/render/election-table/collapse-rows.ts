export const maxSlideRows = 9;

/** How a protocol shortens its table. `C` holds the rows of one scenario step. */
export interface RowCollapser<C> {
  readonly countRows: (chapter: C) => number;
  readonly electsLeader: (chapter: C) => boolean;
  readonly toOneRow: (chapter: C) => C;
  /** The last resort. `last` is the index of the last step that elects a leader, or -1. */
  readonly omitSteps: (chapters: readonly C[], last: number) => readonly C[];
}

/** Reduces steps to one row each, except that of the last election. If that is not enough, leaves out whole steps. */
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
