const rowPattern = /<tr\b[^>]*>([\s\S]*?)(?=<\/?(?:tr|table|tbody|thead|tfoot)\b|$)/gi;
const cellPattern = /<t[dh]\b[^>]*>([\s\S]*?)(?=<\/?t[dhr]\b|$)/gi;
const entities: Readonly<Record<string, string>> = {
  nbsp: " ",
  amp: "&",
  lt: "<",
  gt: ">",
  quot: '"',
  ensp: " ",
  emsp: " ",
};

/** Gives one tab-separated line per row, at its line number if possible. Undefined if there is no HTML table. */
export function htmlTablesToText(text: string): string | undefined {
  if (!/<t[dh]\b/i.test(text) || !/^\s*</.test(text)) return undefined;
  const lines: string[] = [];
  let [read, line] = [0, 0];
  for (const { 1: row = "", index } of text.matchAll(rowPattern)) {
    line += text.slice(read, index).split("\n").length - 1;
    read = index;
    lines[Math.max(line, lines.length)] = [...row.matchAll(cellPattern)]
      .map(([, cell = ""]) => htmlToPlainText(cell))
      .join("\t");
  }
  return Array.from(lines, (line = "") => line).join("\n");
}

function htmlToPlainText(cell: string): string {
  return cell
    .replace(/<(?:script|style)\b[\s\S]*?<\/(?:script|style)>|<[^>]*>/gi, " ")
    .replace(/&#(x?)([\da-f]{1,6});/gi, (_, x: string, code: string) => {
      const point = Number.parseInt(code, x ? 16 : 10);
      return point <= 0x10ffff ? String.fromCodePoint(point) : " ";
    })
    .replace(/&(\w+);/g, (entity, name: string) => entities[name] ?? entity)
    .replace(/\s+/g, " ")
    .trim();
}
