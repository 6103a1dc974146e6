import type { LocatedError } from "./input-error.ts";

const maxListedFiles = 10;
const sampleSize = 3;

/** If many files have the same problem, keeps the first few and adds a count of the rest. */
export function summarizeErrors(faults: readonly LocatedError[]): readonly LocatedError[] {
  const kindOf = ({ file, line, path, fault }: LocatedError) =>
    file === undefined || line !== undefined || path !== undefined ? undefined : JSON.stringify(fault);
  const kinds = faults.map(kindOf);
  const counts = new Map<string, number>();
  for (const kind of kinds) if (kind !== undefined) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const seenCounts = new Map<string, number>();
  return faults.flatMap((fault, at): LocatedError[] => {
    const kind = kinds[at];
    const count = kind === undefined ? 0 : (counts.get(kind) ?? 0);
    if (kind === undefined || count <= maxListedFiles) return [fault];
    const number = (seenCounts.get(kind) ?? 0) + 1;
    seenCounts.set(kind, number);
    if (number > sampleSize) return [];
    return number < sampleSize ? [fault] : [fault, { fault: ["moreFiles", String(count - sampleSize)] }];
  });
}
