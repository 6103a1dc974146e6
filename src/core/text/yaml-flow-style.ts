/** Formats a value as one line of YAML, such as `{ sid: 1, log: [1, 2] }`. Field names are never quoted. */
export function toFlowStyle(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(toFlowStyle).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${toFlowStyle(field)}`);
  return `{ ${fields.join(", ")} }`;
}
