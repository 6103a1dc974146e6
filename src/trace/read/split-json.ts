import { extractJsonLines, stripPasteArtifacts } from "../../text/pasted-text.ts";

/** A top-level JSON value as it stands in a text, and the line it begins on. */
export interface JsonFragment {
  readonly text: string;
  readonly line: number;
  /** Whether the text ends with it, before anything says that the value is whole. */
  readonly open: boolean;
}

/** Takes a text in arbitrary chunks and hands out its pieces, many at a time. */
export interface Splitter {
  take(chunk: string): Iterable<JsonFragment[]>;
  /** What is left at the end of the text. */
  end(): Iterable<JsonFragment[]>;
}

/** Pieces handed out at a time at most: a chunk may be a whole trace. */
const maxPieces = 1000;

/** The non-empty lines of NDJSON. */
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
      if (pieces.length === maxPieces) {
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

  #add(text: string, open: boolean, pieces: JsonFragment[]): void {
    if (text.trim() !== "") pieces.push({ text, line: this.#line, open });
  }
}

/** Gathers a text until its end, and splits it then. */
class WholeSplitter implements Splitter {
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
    for (let at = 0; at < pieces.length; at += maxPieces) yield pieces.slice(at, at + maxPieces);
  }
}

/** The elements of a JSON array. */
export const arraySplitter = (): Splitter => new WholeSplitter(splitArray);

/**
 * JSON objects that follow each other, however they are laid out: each over several lines, as `jq .` writes them, all in one line,
 * with commas between them, or broken at the width of a terminal.
 */
export const objectSplitter = (): Splitter => new WholeSplitter(splitObjects);

/**
 * What was copied from a page or a mail, split once it is whole and nothing else is left of it.
 *
 * @param splitterOf gives the splitter for a text by its beginning
 */
export const pastedTextSplitter = (splitterOf: (text: string) => Splitter): Splitter =>
  new WholeSplitter((copied) => {
    const text = extractJsonLines(stripPasteArtifacts(copied));
    const splitter = splitterOf(text);
    return [...splitter.take(text), ...splitter.end()].flat();
  });

/** Without line ends, which JSON needs nowhere: a terminal may have broken a line in the middle of a word. */
function joined(text: string): string {
  return text.replace(/\r?\n/g, "");
}

function splitObjects(text: string): JsonFragment[] {
  const pieces: JsonFragment[] = [];
  let line = 1;
  let depth = 0;
  let begin = -1;
  let beginLine = 1;
  // Of an object nothing else than its brackets, its texts and its lines matters here.
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"?|[{}[\]\n]|[^\s"{}[\]]+/gs)) {
    // They may stand in a list that has lost its brackets.
    if (begin < 0 && token !== "\n" && token !== ",") [begin, beginLine] = [index, line];
    if (token === "{" || token === "[") depth++;
    else if (token === "}" || token === "]") depth--;
    else if (token === "\n") line++;
    if (begin < 0 || depth > 0) continue;
    pieces.push({ text: joined(text.slice(begin, index + token.length)), line: beginLine, open: false });
    begin = -1;
  }
  if (begin >= 0) pieces.push({ text: joined(text.slice(begin)), line: beginLine, open: true });
  return pieces;
}

/**
 * The elements of a JSON array, split at the commas between them. What is wrong inside an element, or left over after
 * the array, is handed out as it stands and shows when it is parsed.
 */
function splitArray(text: string): JsonFragment[] {
  const pieces: JsonFragment[] = [];
  let line = 1;
  let depth = 0;
  let quoted = false;
  let begin = -1;
  let beginLine = 1;
  const end = (at: number, open: boolean) => {
    if (begin >= 0) pieces.push({ text: text.slice(begin, at).trimEnd(), line: beginLine, open });
    begin = -1;
  };
  for (let at = 0; at < text.length; at++) {
    const char = text.charAt(at);
    if (char === "\n") line++;
    if (quoted) {
      if (char === "\\") at++;
      else if (char === '"') quoted = false;
      continue;
    }
    if (depth === 1 && (char === "," || char === "]")) end(at, false);
    else if (begin < 0 && depth !== 0 && char.trim() !== "") {
      begin = at;
      beginLine = line;
    }
    if (char === '"') quoted = true;
    else if (char === "[" || char === "{") depth++;
    else if (char === "]" || char === "}") depth--;
    if (depth === 0 && char.trim() !== "" && text.slice(at + 1).trim() !== "") {
      begin = at + 1;
      beginLine = line;
      break;
    }
  }
  end(text.length, depth > 0);
  // Without its closing bracket, an array whose elements are whole is cut short all the same.
  if (depth > 0) pieces.push({ text: "", line, open: true });
  return pieces;
}
