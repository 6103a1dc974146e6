/** The pairs of a finding and a data procedure that the README of the rehearsals lists. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

interface Pair {
  readonly kind: string;
  readonly procedure: string;
  /** The finding's `dataAdvice`, if the procedure depends on it. */
  readonly action: string | undefined;
  readonly isRehearsed: boolean;
}

const readme = readFileSync(join(import.meta.dirname, "../../../suites/real/procedures/README.md"), "utf8");

export const listedPairs: readonly Pair[] = (readme.match(/^\| `.*/gm) ?? []).flatMap((row) => {
  const [, procedureCell = "", kindsCell = "", proof = ""] = row.split("|");
  const [procedure = "", action] = listCodeSpans(procedureCell);
  const isRehearsed = proof.startsWith(" Rehearsed");
  return listCodeSpans(kindsCell).map((kind) => ({ kind, procedure, action, isRehearsed }));
});

function listCodeSpans(cell: string): string[] {
  return cell.match(/(?<=`)[\w-]+(?=`)/g) ?? [];
}
