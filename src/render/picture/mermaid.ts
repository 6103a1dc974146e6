/** Renders a slide as a Mermaid sequence diagram, which GitHub and many editors can display. */

import type { BoardCell, BoardRow } from "../board/board.ts";
import { labelWithCount } from "../board/board.ts";
import type { Slide } from "./slide.ts";

export function slideToMermaid({ title, rule, why, board }: Slide): string {
  const names = board.columns.map((_, column) => `s${column}`);
  const all = [...new Set([names[0], names.at(-1)])].join(",");
  const lines = [
    "sequenceDiagram",
    ...board.columns.map((column, at) => `participant ${names[at]} as ${escapeMermaid(column)}`),
    note(all, title),
    ...board.rows.flatMap((row, at) => [
      note(all, labelWithCount(row)),
      ...messages(row, names),
      ...changedCells(row, board.rows[at - 1]).map(({ cell, column }) => note(String(names[column]), cell.text)),
    ]),
    note(all, [rule, why].filter((text) => text !== "").join(" ")),
  ];
  return `${lines.join("\n  ")}\n`;
}

/** Returns a row's arrows: adopted votes with their reasons, and the votes that elected a leader. */
function messages({ taken = [], elected }: BoardRow, names: readonly string[]): string[] {
  const votes = elected?.voters.filter((voter) => voter !== elected.leader) ?? [];
  return [
    ...taken.map(({ from, to, why }) => `${names[from]}->>${names[to]}: ${escapeMermaid(why)}`),
    ...votes.map(
      (voter) => `${names[voter]}-->>${names[elected?.leader ?? 0]}: ${escapeMermaid(elected?.count ?? "")}`,
    ),
  ];
}

/** Returns the cells whose text differs from the row above. */
function changedCells({ cells }: BoardRow, above: BoardRow | undefined): { cell: BoardCell; column: number }[] {
  return cells.flatMap((cell, column) => (cell.text === above?.cells[column]?.text ? [] : [{ cell, column }]));
}

function note(over: string, text: string): string {
  return `Note over ${over}: ${escapeMermaid(text)}`;
}

/** Escapes the characters that Mermaid would treat as syntax or markup. */
function escapeMermaid(text: string): string {
  return text.replace(/[\p{Cc}\s]+/gu, " ").replace(/[#;<%]/g, (sign) => `#${sign.charCodeAt(0)};`);
}
