type Value = string | number | boolean | null | undefined;

export function formatCsvLine(values: readonly Value[]): string {
  return values.map(field).join(",");
}

/** A spreadsheet would run such a text, which an edited trace can contain. A sign before a number or word is harmless. */
const formula = /^\s*(?:[=@]|[+-].*[^\w\s.])/s;

function field(value: Value): string {
  const written = String(value ?? "");
  const text = formula.test(written) ? `'${written}` : written;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
