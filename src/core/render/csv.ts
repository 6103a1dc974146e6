type Value = string | number | boolean | null | undefined;

export function formatCsvLine(values: readonly Value[]): string {
  return values.map(field).join(",");
}

function field(value: Value): string {
  const text = String(value ?? "");
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
