/** Formats a value as YAML on one line, such as `{ sid: 1, log: [1, 2] }`. Field names must not need quotes. */
export function toFlowStyle(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(toFlowStyle).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${toFlowStyle(field)}`);
  return `{ ${fields.join(", ")} }`;
}
