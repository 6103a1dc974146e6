import { extractJsonLines, stripPasteArtifacts } from "../../text/clean-copied-text.ts";

/** The text of one top-level JSON value, and the line on which it begins. */
export interface JsonFragment {
  readonly text: string;
  readonly line: number;
  /** True if the value is at the very end of the input, and may have been cut off. */
  readonly isUnterminated: boolean;
}

/** Splits text into batches of top-level JSON values, without parsing them. A chunk may end within a value. */
export interface Splitter {
  take(chunk: string): Iterable<JsonFragment[]>;
  end(): Iterable<JsonFragment[]>;
}

/** One chunk of input may hold a whole trace. */
const maxValuesPerBatch = 1000;

export class LineSplitter implements Splitter {
  #rest = "";
  #line = 1;

  *take(chunk: string): Generator<JsonFragment[]> {
    let pieces: JsonFragment[] = [];
    let begin = 0;
    for (let end = chunk.indexOf("\n"); end >= 0; end = chunk.indexOf("\n", begin)) {
      this.#add(this.#rest + chunk.slice(begin, end), false, pieces);
      this.#rest = "";
      this.#line++;
      begin = end + 1;
      if (pieces.length === maxValuesPerBatch) {
        yield pieces;
        pieces = [];
      }
    }
    this.#rest += chunk.slice(begin);
    yield pieces;
  }

  *end(): Generator<JsonFragment[]> {
    const pieces: JsonFragment[] = [];
    this.#add(this.#rest, true, pieces);
    yield pieces;
  }

  #add(text: string, isUnterminated: boolean, pieces: JsonFragment[]): void {
    if (text.trim() !== "") pieces.push({ text, line: this.#line, isUnterminated });
  }
}

class BufferingSplitter implements Splitter {
  readonly #split: (text: string) => JsonFragment[];
  #text = "";

  constructor(split: (text: string) => JsonFragment[]) {
    this.#split = split;
  }

  take(chunk: string): JsonFragment[][] {
    this.#text += chunk;
    return [];
  }

  *end(): Generator<JsonFragment[]> {
    const pieces = this.#split(this.#text);
    for (let at = 0; at < pieces.length; at += maxValuesPerBatch) yield pieces.slice(at, at + maxValuesPerBatch);
  }
}

export const arraySplitter = (): Splitter => new BufferingSplitter(splitArray);

/** For objects in any layout: pretty-printed, all on one line, separated by commas, or wrapped by a terminal. */
export const objectSplitter = (): Splitter => new BufferingSplitter(splitObjects);

/** For a trace from a web page or an email. `splitterOf` chooses the splitter for the cleaned text. */
export const pastedTextSplitter = (splitterOf: (text: string) => Splitter): Splitter =>
  new BufferingSplitter((copied) => {
    const text = extractJsonLines(stripPasteArtifacts(copied));
    const splitter = splitterOf(text);
    return [...splitter.take(text), ...splitter.end()].flat();
  });

/** A terminal may have inserted one in the middle of a word. */
function removeLineBreaks(text: string): string {
  return text.replace(/\r?\n/g, "");
}

function splitObjects(text: string): JsonFragment[] {
  const pieces: JsonFragment[] = [];
  let line = 1;
  let depth = 0;
  let begin: number | undefined;
  let beginLine = 1;
  // Only brackets, strings and line breaks are needed to find the end of an object.
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"?|[{}[\]\n]|[^\s"{}[\]]+/gs)) {
    // Skip commas between objects, as in `{…}, {…}` copied from a JSON array.
    if (begin === undefined && token !== "\n" && token !== ",") {
      begin = index;
      beginLine = line;
    }
    if (token === "{" || token === "[") depth++;
    else if (token === "}" || token === "]") depth--;
    else if (token === "\n") line++;
    if (begin === undefined || depth > 0) continue;
    pieces.push({
      text: removeLineBreaks(text.slice(begin, index + token.length)),
      line: beginLine,
      isUnterminated: false,
    });
    begin = undefined;
  }
  if (begin !== undefined)
    pieces.push({ text: removeLineBreaks(text.slice(begin)), line: beginLine, isUnterminated: true });
  return pieces;
}

/**
 * Splits a JSON array at its top-level commas. Invalid elements and text after the array are returned unchanged, so
 * that the parser reports them.
 */
function splitArray(text: string): JsonFragment[] {
  const pieces: JsonFragment[] = [];
  let depth = 0;
  let begin: { at: number; line: number } | undefined;
  const end = (at: number, isUnterminated: boolean) => {
    if (begin) pieces.push({ text: text.slice(begin.at, at).trimEnd(), line: begin.line, isUnterminated });
    begin = undefined;
  };
  for (const { char, at, line } of charactersOutsideStrings(text)) {
    if (depth === 1 && (char === "," || char === "]")) end(at, false);
    else if (depth !== 0) begin ??= { at, line };
    if (char === "[" || char === "{") depth++;
    else if (char === "]" || char === "}") depth--;
    if (depth === 0 && text.slice(at + 1).trim() !== "") {
      begin = { at: at + 1, line };
      break;
    }
  }
  end(text.length, depth > 0);
  // An array without its closing bracket is truncated, even if all its elements are complete.
  if (depth > 0) pieces.push({ text: "", line: text.split("\n").length, isUnterminated: true });
  return pieces;
}

/** Leaves out white space. A string yields only its opening quote. */
function* charactersOutsideStrings(text: string): Generator<{ char: string; at: number; line: number }> {
  let line = 1;
  let isQuoted = false;
  for (let at = 0; at < text.length; at++) {
    const char = text.charAt(at);
    if (char === "\n") line++;
    if (!isQuoted && char.trim() !== "") yield { char, at, line };
    if (char === '"') isQuoted = !isQuoted;
    else if (isQuoted && char === "\\") at++;
  }
}
