import { fileHeadingKeywords, idKeywords } from "../identity/line-author.ts";
import type { Pattern } from "../model/log-record-types.ts";
import type { FoundLine } from "../scan/find-lines.ts";
import { KeywordIndex } from "../scan/keywords.ts";
import { LineReader } from "./line-parser.ts";
import { LineCache } from "./parsed-line-cache.ts";

export interface LineParser {
  readonly lines: LineReader;
  readonly patterns: KeywordIndex;
  readonly cache: LineCache;
}

const parsers = new WeakMap<readonly Pattern[], LineParser>();

export function lineParserFor(all: readonly Pattern[]): LineParser {
  const parser = parsers.get(all) ?? buildParser(all);
  parsers.set(all, parser);
  return parser;
}

function buildParser(all: readonly Pattern[]): LineParser {
  const lines = new LineReader(all, idKeywords);
  const patterns = new KeywordIndex(all, [...idKeywords, ...fileHeadingKeywords]);
  const readPlain = (found: FoundLine) => {
    if (!found.isPlain()) return undefined;
    const text = found.text();
    return lines.splitJoinedLines(text).length > 1 ? undefined : lines.read(text, patterns.of(found.words));
  };
  return { lines, patterns, cache: new LineCache(readPlain) };
}
