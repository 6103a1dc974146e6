/** What formats are called beside their own names, which is also how the names of their files end. */
export const formatsByExtension: Readonly<Record<string, readonly string[]>> = {
  svg: ["svg"],
  html: ["html"],
  htm: ["html"],
  mermaid: ["mermaid"],
  mmd: ["mermaid"],
  md: ["markdown"],
  markdown: ["markdown"],
  csv: ["csv"],
  json: ["json", "ndjson", "document"],
  ndjson: ["ndjson"],
  jsonl: ["ndjson"],
};

/** The format that somebody means who types it so, of those that there are. */
export function resolveFormatName<T extends string>(typed: string, known: readonly T[]): T | undefined {
  const name = typed.toLowerCase();
  const others = Object.hasOwn(formatsByExtension, name) ? (formatsByExtension[name] ?? []) : [];
  // A table is no text where both are something else.
  const meant = [name, ...others, ...(/^te?xt$/.test(name) ? ["text", "table"] : [])];
  return meant.flatMap((one) => known.find((each) => each === one) ?? [])[0];
}
