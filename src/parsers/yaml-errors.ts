/** What people get wrong in YAML, in their terms: the parser speaks of its grammar, often several times of one slip. */
import type { YAMLError } from "yaml";
import type { ErrorCode } from "../errors/error-codes.ts";
import { escapeControlCharacters, quote } from "../errors/quote.ts";
import { maxDepth } from "../text/json-depth.ts";

/** What is wrong, at an offset of the text. */
export interface YamlProblem {
  readonly offset: number;
  readonly fault: ErrorCode;
}

/** Fields that hold words, in which every sign is one. */
const wordy = /^(?:title|source|en|zh-CN|zh-TW)$/;
const plainSigns: Readonly<Record<string, string>> = {
  ...{ "：": ": ", "，": ",", "、": ",", "；": ",", "［": "[", "］": "]", "【": "[", "】": "]" },
  ...{ "｛": "{", "｝": "}", "“": '"', "”": '"', "－": "-", "—": "-" },
};
const fullWidth = new RegExp(`[${Object.keys(plainSigns).join("")}]`);

/** Signs of a Chinese keyboard, or a colon without a blank behind it: YAML takes both for parts of words. */
export function findPunctuationTypo(text: string, fields: ReadonlySet<string>): YamlProblem | undefined {
  let offset = 0;
  for (const line of text.split("\n")) {
    const slip = slipInLine(line.replace(/(?:^|\s)#.*$/, ""), fields);
    if (slip) return { ...slip, offset: offset + slip.offset };
    offset += line.length + 1;
  }
  return undefined;
}

function slipInLine(line: string, fields: ReadonlySet<string>): YamlProblem | undefined {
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
  // As in TOML, or in a file of properties.
  if (colon === "" && value.startsWith("=") && fields.has(name))
    return { offset: head.length, fault: ["equalsSign", name] };
  if (colon === ":" && /^\S/.test(value) && fields.has(name)) {
    return { offset: head.length - 1, fault: ["noBlankBehindColon", name] };
  }
  if (wordy.test(name)) return undefined;
  const plain = line.replace(/"(?:[^"\\]|\\.)*"|'[^']*'/g, (text) => " ".repeat(text.length));
  const at = plain.search(fullWidth);
  const sign = plain[at];
  if (sign !== undefined) return { offset: at, fault: ["fullWidthSign", sign, plainSigns[sign] ?? ""] };
  for (const { 1: field = "", index } of plain.matchAll(/[{,]\s*([\w$-]+):(?=[^\s,}\]])/g)) {
    if (fields.has(field)) return { offset: plain.indexOf(":", index), fault: ["noBlankBehindColon", field] };
  }
  return undefined;
}

/** What the parser has found wrong first. */
export function translateYamlError(error: YAMLError, text: string): YamlProblem {
  const [from, to] = error.pos;
  const offset = Math.min(from, to, text.length);
  const begin = text.lastIndexOf("\n", offset - 1) + 1;
  const line = text.slice(begin).split("\n", 1)[0] ?? "";
  const isBehindField = /:\s/.test(line.slice(0, offset - begin));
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
      if (isBehindField) return { offset: nextField(text, offset), fault: ["yamlComma"] };
      return noField(offset, line);
    case "MISSING_CHAR":
      if (/quote/.test(error.message)) return { offset: quoteBefore(text, offset), fault: ["yamlQuote"] };
      if (/map values/.test(error.message)) return noField(offset, line);
      return { offset, fault: /indicator/.test(error.message) ? ["yamlIndent"] : ["yamlComma"] };
    case "BAD_INDENT":
    case "BLOCK_AS_IMPLICIT_KEY": {
      const [, bracket] = /end with an? ([\]}])/.exec(error.message) ?? [];
      if (bracket) return { offset, fault: ["yamlBracket", bracket] };
      const [, field = "", second] = /^[\s-]*["']?([\w$-]+)["']?:\s.*?([a-z]\w*)?:(?:\s|$)/i.exec(line) ?? [];
      if (second !== undefined && !wordy.test(field)) return { offset, fault: ["severalFields"] };
      if (/:\s.*:(?:\s|$)/.test(line)) return { offset, fault: ["yamlColon"] };
      return { offset: /[^\s]/.test(line.slice(0, -1)) ? nextLine(text, offset) : offset, fault: ["yamlIndent"] };
    }
  }
  const [found = ""] = /^\S{1,20}/.exec(text.slice(offset)) ?? [];
  return { offset, fault: ["yamlUnexpected", found === "" ? ["end"] : ["written", quote(found)]] };
}

/** A line in which a field was expected. */
function noField(offset: number, line: string): YamlProblem {
  return { offset, fault: ["expected", ["field", "leader: 3"], ["written", quote(line.trim())]] };
}

/** An alias whose anchor is nowhere, which the parser finds when the text has been read: most likely a text. */
export function unknownAliasProblem(text: string, name: string): YamlProblem {
  return { offset: Math.max(text.indexOf(`*${name}`), 0), fault: ["yamlSign", "*"] };
}

/** Where the next field begins, behind something else. */
function nextField(text: string, offset: number): number {
  const found = /\s(?=["']?[\w$-]+["']?\s*:)/.exec(text.slice(offset));
  return found ? offset + found.index + 1 : offset;
}

/** The quotation mark that the text ends without another of. */
function quoteBefore(text: string, offset: number): number {
  return Math.max(text.lastIndexOf('"', offset - 1), text.lastIndexOf("'", offset - 1), 0);
}

/** Where the next line that is not empty begins. */
function nextLine(text: string, offset: number): number {
  const found = /\n\s*(?=\S)/.exec(text.slice(offset));
  return found ? offset + found.index + found[0].length : offset;
}
