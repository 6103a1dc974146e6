type Value = string | number | boolean | null | undefined;

export function formatCsvLine(values: readonly Value[]): string {
  return values.map(field).join(",");
}

/**
 * A spreadsheet would run such a text, which a student's file or an edited trace can contain. A sign before a number or
 * word is harmless. Where the semicolon is the separator, a cell also starts after one, even inside quotes.
 * A spreadsheet in an East Asian locale may also take the full-width signs for the plain ones.
 */
const formulaStart = /(?:^|;)(?=\s*(?:[=@＝＠]|[-+－＋][\w\s.]*[^\w\s.]))/g;

function field(value: Value): string {
  const text = String(value ?? "").replace(formulaStart, "$&'");
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
