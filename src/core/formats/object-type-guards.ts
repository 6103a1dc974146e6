export function isMapping(input: unknown): input is Record<string, unknown> {
  return typeof input === "object" && input !== null && !Array.isArray(input);
}

export function fieldsOf(value: unknown): Record<string, unknown> {
  return isMapping(value) ? value : {};
}
