/** The YAML parser's own messages are technical, and it often reports several errors for one typo. */
import type { ErrorCode } from "../errors/error-codes.ts";
import { escapeControlCharacters, quote } from "../errors/quote-value.ts";
import { maxDepth } from "../text/limit-json-nesting.ts";

export interface YamlProblem {
  readonly offset: number;
  readonly fault: ErrorCode;
}

/** Part of the yaml package's YAMLError. The library's type declarations reach this file, and cannot name that package. */
interface ParserError {
  readonly code: string;
  readonly message: string;
  readonly pos: readonly [from: number, to: number];
}

const freeTextFields = /^(?:title|source|en|zh-CN|zh-TW)$/;
const asciiEquivalents: Readonly<Record<string, string>> = {
  "：": ": ",
  "，": ",",
  "、": ",",
  "；": ",",
  "［": "[",
  "］": "]",
  "【": "[",
  "】": "]",
  "｛": "{",
  "｝": "}",
  "“": '"',
  "”": '"',
  "－": "-",
  "—": "-",
};
const fullWidth = new RegExp(`[${Object.keys(asciiEquivalents).join("")}]`);

/** Finds a typo that YAML would accept as plain text, such as `leader=3`, `leader:3` or a full-width colon. */
export function findPunctuationTypo(text: string, fields: ReadonlySet<string>): YamlProblem | undefined {
  let offset = 0;
  for (const line of text.split("\n")) {
    const typo = findTypoInLine(line.replace(/(?:^|\s)#.*/, ""), fields);
    if (typo) return { ...typo, offset: offset + typo.offset };
    offset += line.length + 1;
  }
  return undefined;
}

function findTypoInLine(line: string, fields: ReadonlySet<string>): YamlProblem | undefined {
  const [dash] = /^\s*-(?=[{[\w"'])/.exec(line) ?? [];
  if (
    dash !== undefined &&
    [...line.matchAll(/([\w$-]+)["']?:/g)].some(([, name = ""]) => fields.has(name.replace("-", "")))
  ) {
    return { offset: dash.length - 1, fault: ["noBlankBehindDash"] };
  }
  const [head = "", name = "", colon = ""] = /^[\s-]*["']?([\p{L}\w$-]+)["']?\s*([:：]?)/u.exec(line) ?? [];
  if (colon === "：") return { offset: head.length - 1, fault: ["fullWidthSign", "：", ": "] };
  const value = line.slice(head.length);
  if (colon === "" && value.startsWith("=") && fields.has(name))
    return { offset: head.length, fault: ["equalsSign", name] };
  if (colon === ":" && /^\S/.test(value) && fields.has(name)) {
    return { offset: head.length - 1, fault: ["noBlankBehindColon", name] };
  }
  if (freeTextFields.test(name)) return undefined;
  const plain = line.replace(/"(?:[^"\\]|\\.)*"|'[^']*'/g, (text) => " ".repeat(text.length));
  const at = plain.search(fullWidth);
  const sign = plain[at];
  if (sign !== undefined) return { offset: at, fault: ["fullWidthSign", sign, asciiEquivalents[sign] ?? ""] };
  for (const { 1: field = "", index } of plain.matchAll(/[{,]\s*([\w$-]+):(?=[^\s,}\]])/g)) {
    if (fields.has(field)) return { offset: plain.indexOf(":", index), fault: ["noBlankBehindColon", field] };
  }
  return undefined;
}

export function translateYamlError(error: ParserError, text: string): YamlProblem {
  const [from, to] = error.pos;
  const offset = Math.min(from, to, text.length);
  const begin = text.lastIndexOf("\n", offset - 1) + 1;
  const line = text.slice(begin).split("\n", 1)[0] ?? "";
  const isAfterField = /:\s/.test(line.slice(0, offset - begin));
  // A lone `-`, as for an unknown zxid, begins a list in YAML.
  if (isAfterField && /^-\s*(?:[,\]}]|$)/.test(line.slice(offset - begin))) return { offset, fault: ["yamlSign", "-"] };
  switch (error.code) {
    case "MULTIPLE_DOCS":
      return { offset, fault: ["secondDocument"] };
    // The parser ran out of stack.
    case "RESOURCE_EXHAUSTION":
      return { offset, fault: ["deepYaml", maxDepth] };
    case "TAB_AS_INDENT":
      return { offset, fault: ["yamlTab"] };
    case "BAD_ALIAS":
    case "BAD_SCALAR_START":
      return { offset, fault: ["yamlSign", escapeControlCharacters(text[offset] ?? "")] };
    case "BLOCK_IN_FLOW":
      return { offset: nextField(text, offset), fault: ["yamlComma"] };
    case "MULTILINE_IMPLICIT_KEY":
      if (isAfterField) return { offset: nextField(text, offset), fault: ["yamlComma"] };
      return expectedFieldProblem(offset, line);
    case "MISSING_CHAR":
      if (/quote/.test(error.message)) return { offset: quoteBefore(text, offset), fault: ["yamlQuote"] };
      if (/map values/.test(error.message)) return expectedFieldProblem(offset, line);
      return { offset, fault: /indicator/.test(error.message) ? ["yamlIndent"] : ["yamlComma"] };
    case "BAD_INDENT":
    case "BLOCK_AS_IMPLICIT_KEY":
      return nestingProblem(error, text, offset, line);
  }
  const [found = ""] = /^\S{1,20}/.exec(text.slice(offset)) ?? [];
  return { offset, fault: ["yamlUnexpected", found === "" ? ["end"] : ["written", quote(found)]] };
}

function nestingProblem({ message }: ParserError, text: string, offset: number, line: string): YamlProblem {
  const [, bracket] = /end with an? ([\]}])/.exec(message) ?? [];
  if (bracket) return { offset, fault: ["yamlBracket", bracket] };
  const [, field = "", second] = /^[\s-]*["']?([\w$-]+)["']?:\s.*?([a-z]\w*)?:(?:\s|$)/i.exec(line) ?? [];
  if (second !== undefined && !freeTextFields.test(field)) return { offset, fault: ["severalFields"] };
  if (/:\s.*:(?:\s|$)/.test(line)) return { offset, fault: ["yamlColon"] };
  return { offset: /[^\s]/.test(line.slice(0, -1)) ? nextLine(text, offset) : offset, fault: ["yamlIndent"] };
}

function expectedFieldProblem(offset: number, line: string): YamlProblem {
  return { offset, fault: ["expected", ["field", "leader: 3"], ["written", quote(line.trim())]] };
}

/** The user probably wrote a string that starts with `*` and needs quotes. */
export function unknownAliasProblem(text: string, name: string): YamlProblem {
  return { offset: Math.max(text.indexOf(`*${name}`), 0), fault: ["yamlSign", "*"] };
}

function nextField(text: string, offset: number): number {
  const found = /\s(?=["']?[\w$-]+["']?\s*:)/.exec(text.slice(offset));
  return found ? offset + found.index + 1 : offset;
}

function quoteBefore(text: string, offset: number): number {
  return Math.max(text.lastIndexOf('"', offset - 1), text.lastIndexOf("'", offset - 1), 0);
}

function nextLine(text: string, offset: number): number {
  const found = /\n\s*(?=\S)/.exec(text.slice(offset));
  return found ? offset + found.index + found[0].length : offset;
}
