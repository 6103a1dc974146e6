import type { Block, Cell, Table } from "./document.ts";
import { dropShortOnlyRows, type HeaderJoiner, mergeEqualColumns } from "./election-table/columns.ts";
import type { ElectionTable, ElectionTableCell, ElectionTableRow } from "./election-table/table.ts";

export function blocksToMarkdown(blocks: readonly Block[]): string {
  const parts = blocks.map((block, at) => {
    if (at === 0) return blockMarkdown(block);
    const isSameList = block.kind === "entry" && blocks[at - 1]?.kind === "entry";
    return `${isSameList ? "\n" : "\n\n"}${blockMarkdown(block)}`;
  });
  return `${parts.join("")}\n`;
}

function blockMarkdown(block: Block): string {
  switch (block.kind) {
    case "title":
      return `## ${escapeMarkdown(block.text)}${block.note === undefined ? "" : `\n\n${escapeMarkdown(block.note)}`}`;
    case "heading":
      return `### ${escapeMarkdown(block.text)}${block.note === undefined ? "" : ` (${escapeMarkdown(block.note)})`}`;
    case "subheading":
      return `**${escapeMarkdown(block.text)}**${block.note === undefined ? "" : ` ${escapeMarkdown(block.note)}`}`;
    case "line":
      return block.tone === "strong" || block.tone === "bad"
        ? `**${escapeMarkdown(block.text)}**`
        : escapeMarkdown(block.text);
    case "entry": {
      if (block.step !== undefined) return `  ${block.step}. ${escapeMarkdown(block.text)}`;
      const label = block.label ? `**${escapeMarkdown(block.label)}** ` : "";
      return `- ${label}${escapeMarkdown(block.text)}${block.note === undefined ? "" : ` (${escapeMarkdown(block.note)})`}`;
    }
    case "command":
      return `\`\`\`sh\n${block.text}\n\`\`\``;
    case "excerpt":
      return ["```text", ...block.lines, "```"].join("\n");
    case "table":
      return tableMarkdown(block.table);
    case "election-table":
      return electionTableToMarkdown(block.electionTable, block.join);
  }
}

function tableMarkdown({ head, rows }: Table): string {
  const lines = [head.map(escapeMarkdown), head.map(() => "---"), ...rows.map((row) => row.map(cellMarkdown))];
  return lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

function cellMarkdown(cell: Cell): string {
  return cell
    .map(({ text, tone }) => {
      const plain = escapeMarkdown(text.trim());
      return tone === "changed" || tone === "quorum" ? `**${plain}**` : plain;
    })
    .join("<br>");
}

export function escapeMarkdown(text: string): string {
  return text
    .replace(/[\\`*_|#[\]~]/g, "\\$&")
    .replace(/&/g, "&amp;")
    .replace(/</g, "&lt;")
    .replace(/>/g, "&gt;");
}

/** With more columns, identical ones are merged. */
const maxColumns = 12;

function electionTableToMarkdown(electionTable: ElectionTable, join: HeaderJoiner): string {
  const { columns, votesHeading, rows } =
    electionTable.columns.length > maxColumns
      ? mergeEqualColumns(dropShortOnlyRows(electionTable), join, false)
      : dropShortOnlyRows(electionTable);
  const head = ["", ...columns, ...(votesHeading === undefined ? [] : [votesHeading])];
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  const rowText = ({ label, isIndented, cells, count }: ElectionTableRow) => {
    const first = `${isIndented ? "&nbsp;&nbsp;" : ""}${escapeMarkdown(label)}`;
    const texts = cells.length === 0 ? columns.map(() => "") : cells.map((cell) => cellText(cell));
    return line([first, ...texts, ...(votesHeading === undefined ? [] : [escapeMarkdown(count ?? "")])]);
  };
  return [line(head.map(escapeMarkdown)), line(head.map(() => "---")), ...rows.map(rowText)].join("\n");
}

function cellText({ text, changed, tone }: ElectionTableCell): string {
  return changed || tone === "leads" ? `**${escapeMarkdown(text)}**` : escapeMarkdown(text);
}
