import { splitLines } from "../../../text/line-and-column.ts";
import { looksLikeConfig } from "./zoo-cfg.ts";

export interface UnrenderedPlaceholder {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly text: string;
}

/** Jinja, Go and ERB placeholders, and a shell variable in a server line. */
const placeholder = /\{\{.*?\}\}|\{%.*?%\}|<%.*?%>|^\s*server\.[^#]*?(\$\{\w+\})/;

export function findUnrenderedPlaceholder(text: string): UnrenderedPlaceholder | undefined {
  if (!looksLikeConfig(text)) return undefined;
  const lines = splitLines(text);
  const at = lines.findIndex((line) => !/^\s*[#!]/.test(line) && placeholder.test(line));
  const [whole, variable] = placeholder.exec(lines[at] ?? "") ?? [];
  return whole === undefined ? undefined : { line: at + 1, text: variable ?? whole };
}
