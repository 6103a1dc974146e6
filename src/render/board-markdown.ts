import type { Board, BoardCell, BoardRow } from "./board/board.ts";
import { dropShortOnlyRows, type HeaderJoiner, mergeEqualColumns } from "./board/columns.ts";

/** A page has room for so many servers side by side. */
const widest = 12;

/**
 * The board as a GitHub-flavoured table. Changed votes are bold; a row without cells stands in its first column.
 *
 * @param asText makes text of what Markdown would take as markup
 */
export function boardToMarkdown(board: Board, join: HeaderJoiner, asText: (text: string) => string): string {
  const { columns, counts, rows } =
    board.columns.length > widest ? mergeEqualColumns(dropShortOnlyRows(board), join, false) : dropShortOnlyRows(board);
  const head = ["", ...columns, ...(counts === undefined ? [] : [counts])];
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  const rowText = ({ label, within, cells, count }: BoardRow) => {
    const first = `${within ? "&nbsp;&nbsp;" : ""}${asText(label)}`;
    const texts = cells.length === 0 ? columns.map(() => "") : cells.map((cell) => cellText(cell, asText));
    return line([first, ...texts, ...(counts === undefined ? [] : [asText(count ?? "")])]);
  };
  return [line(head.map(asText)), line(head.map(() => "---")), ...rows.map(rowText)].join("\n");
}

function cellText({ text, changed, tone }: BoardCell, asText: (text: string) => string): string {
  return changed || tone === "leads" ? `**${asText(text)}**` : asText(text);
}
