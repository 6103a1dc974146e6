import { dropShortOnlyRows, type HeaderJoiner, mergeEqualColumns } from "./election-table/merge-equal-columns.ts";
import type { ElectionTable, ElectionTableCell, ElectionTableRow } from "./election-table/table-types.ts";

/** With more columns, identical ones are merged. */
const maxColumns = 12;

export function electionTableToMarkdown(
  electionTable: ElectionTable,
  join: HeaderJoiner,
  escapeText: (text: string) => string,
): string {
  const { columns, counts, rows } =
    electionTable.columns.length > maxColumns
      ? mergeEqualColumns(dropShortOnlyRows(electionTable), join, false)
      : dropShortOnlyRows(electionTable);
  const head = ["", ...columns, ...(counts === undefined ? [] : [counts])];
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  const rowText = ({ label, within, cells, count }: ElectionTableRow) => {
    const first = `${within ? "&nbsp;&nbsp;" : ""}${escapeText(label)}`;
    const texts = cells.length === 0 ? columns.map(() => "") : cells.map((cell) => cellText(cell, escapeText));
    return line([first, ...texts, ...(counts === undefined ? [] : [escapeText(count ?? "")])]);
  };
  return [line(head.map(escapeText)), line(head.map(() => "---")), ...rows.map(rowText)].join("\n");
}

function cellText({ text, changed, tone }: ElectionTableCell, asText: (text: string) => string): string {
  return changed || tone === "leads" ? `**${asText(text)}**` : asText(text);
}
