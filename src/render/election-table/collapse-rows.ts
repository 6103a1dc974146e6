export const maxSlideRows = 9;

/**
 * So that the table fits on a screen with the text around it. A large cluster fits only if equal columns are merged,
 * and fewer rows leave more columns equal.
 */
export function maxScreenRows(servers: number): number {
  return servers > 13 ? 10 : 20;
}

/** How a protocol shortens its table. `C` holds the rows of one scenario step. */
export interface RowCollapser<C> {
  readonly countRows: (chapter: C) => number;
  readonly electsLeader: (chapter: C) => boolean;
  /** The steps that the headline is about, besides the last election. */
  readonly findEssential?: () => readonly C[];
  readonly toOneRow: (chapter: C) => C;
  /** One row that says which steps are left out. */
  readonly toPlaceholder: (from: C, to: C) => C;
}

/**
 * Reduces steps to one row each, except that of the last election. If that is not enough, leaves out whole steps. The
 * first step, the last step, the last election and the essential steps always stay.
 */
export function collapseSteps<C>(chapters: readonly C[], maxRows: number, folding: RowCollapser<C>): readonly C[] {
  const { countRows, electsLeader, findEssential, toOneRow, toPlaceholder } = folding;
  const fits = (some: readonly C[]) => some.reduce((sum, chapter) => sum + countRows(chapter), 0) <= maxRows;
  if (fits(chapters)) return chapters;
  const last = chapters.findLastIndex(electsLeader);
  const earlierFolded = chapters.map((chapter, at) => (at < last ? toOneRow(chapter) : chapter));
  if (fits(earlierFolded)) return earlierFolded;
  const allFolded = earlierFolded.map((chapter, at) => (at === last ? chapter : toOneRow(chapter)));
  if (fits(allFolded)) return allFolded;
  const end = chapters.length - 1;
  const essential = findEssential?.().map((chapter) => chapters.indexOf(chapter)) ?? [];
  const kept = new Set([0, Math.max(last, 0), end, ...essential]);
  // Try the second and the third step first, then work backwards from the last.
  for (const at of [1, 2, ...Array.from({ length: end }, (_, back) => end - back)]) {
    if (!fits(keepSteps(new Set([...kept, at]), allFolded, toPlaceholder))) break;
    kept.add(at);
  }
  return keepSteps(kept, allFolded, toPlaceholder);
}

/** Consecutive removed steps become one placeholder row. A single step between two kept steps stays. */
function keepSteps<C>(kept: ReadonlySet<number>, chapters: readonly C[], toPlaceholder: (from: C, to: C) => C): C[] {
  const found: C[] = [];
  let next = 0;
  for (const at of [...kept].sort((a, b) => a - b)) {
    const from = chapters[next];
    const to = chapters[at - 1];
    const chapter = chapters[at];
    if (at - next === 1 && from) found.push(from);
    else if (at - next > 1 && from && to) found.push(toPlaceholder(from, to));
    if (chapter) found.push(chapter);
    next = at + 1;
  }
  return found;
}
