type Value = string | number | boolean | null | undefined;

/** The values of a line, each in the quotes that it needs. */
export function formatCsvLine(values: readonly Value[]): string {
  return values.map(field).join(",");
}

function field(value: Value): string {
  const text = String(value ?? "");
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
