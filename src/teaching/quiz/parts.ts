/** Divides a worksheet so that no question shows or states the answer to another one in its part. */
import type { Block } from "../../core/render/document.ts";
import type { QuizQuestion } from "./generate.ts";

/** The questions keep their order, because `--answers` counts them. */
export function divideIntoParts(questions: readonly QuizQuestion[]): QuizQuestion[][] {
  const parts: QuizQuestion[][] = [];
  for (const question of questions) {
    const part = parts.at(-1);
    if (part?.every((earlier) => canSharePart(earlier, question))) part.push(question);
    else parts.push([question]);
  }
  return parts;
}

/** The other kinds state how the vote went, as in "S2 is elected" or "S2's last write has zxid 8". */
const kindsBeforeResult: readonly QuizQuestion["kind"][] = ["needed", "leader", "vote"];

function canSharePart(a: QuizQuestion, b: QuizQuestion): boolean {
  if (String(a.election) !== String(b.election)) return true;
  // The vote that one server receives can be the answer to a question about its sender.
  if (a.kind === b.kind) return false;
  return kindsBeforeResult.includes(a.kind) && kindsBeforeResult.includes(b.kind) && haveSameTable(a, b);
}

export function haveSameTable(a: QuizQuestion, b: QuizQuestion): boolean {
  return appearanceOf(a.electionTable) === appearanceOf(b.electionTable);
}

function appearanceOf(electionTable: readonly Block[]): string {
  return JSON.stringify(electionTable, (key, value) => (key === "line" ? undefined : value));
}
