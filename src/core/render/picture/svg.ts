import { isTooShortForLastLine } from "../text-width.ts";
import { type Colour, paintAttributes } from "./colours.ts";

type Value = string | number | undefined;

export function svgElement(name: string, attributes: Readonly<Record<string, Value>>, ...children: string[]): string {
  const written = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [` ${key}="${escapeXml(typeof value === "number" ? rounded(value) : value)}"`],
  );
  const start = `<${name}${written.join("")}`;
  return children.length === 0 ? `${start}/>` : `${start}>${children.join("")}</${name}>`;
}

/** Control characters become spaces, because most of them are not valid XML. */
export function escapeXml(text: string): string {
  return text
    .replace(/[\p{Cc}\p{Cs}\u200e\u200f\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu, " ")
    .replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

function rounded(value: number): string {
  return String(Math.round(value * 10) / 10);
}

/** The estimate is generous, because the viewer's font may be wide. */
export function emWidth(text: string, bold = false): number {
  let width = 0;
  for (const character of text) {
    if (
      /[\u1100-\u115f\u2e80-\u9fff\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]|\p{Extended_Pictographic}/u.test(character)
    )
      width += 1;
    else if (/[ ilI.,:;'|()!]/.test(character)) width += 0.36;
    else width += /[A-Z%@mwMW]/.test(character) ? 0.76 : 0.62;
  }
  return bold ? width * 1.08 : width;
}

/** Excess text and overlong words are truncated with "…". */
export function wrapToEmWidth(text: string, em: number, maxLines: number, bold = false): string[] {
  const found = breakIntoLines(text, em, maxLines, bold);
  const shown = found.slice(0, maxLines);
  return shown
    .map((one, at) => (at === maxLines - 1 && found.length > maxLines ? `${one}…` : one))
    .map((one) => truncateToEmWidth(one, em, bold));
}

/** Whether `wrapToEmWidth` keeps the whole text. */
export function fitsInLines(text: string, em: number, maxLines: number, bold: boolean): boolean {
  const lines = breakIntoLines(text, em, maxLines, bold);
  return lines.length <= maxLines && lines.every((line) => fitsInLine(line, em, bold));
}

function breakIntoLines(text: string, em: number, maxLines: number, bold: boolean): string[] {
  const found: string[] = [];
  // Chinese may break between any two characters, except before a punctuation mark.
  const words: string[] =
    text.match(/[\u2e80-\u9fff](?:[，。、：；）」！？]*)|[^\s\u2e80-\u9fff]+[、。]*\s*|\s+/gu) ?? [];
  while (words.length > 1 && isTooShortForLastLine(words.at(-1)?.trim() ?? "")) {
    const end = words.slice(-2).join("");
    if (emWidth(end, bold) > em) break;
    words.splice(-2, 2, end);
  }
  let line = "";
  for (const word of words) {
    // One more line shows that the text goes on.
    if (found.length > maxLines) break;
    if (line !== "" && emWidth((line + word).trimEnd(), bold) > em) {
      found.push(line.trimEnd());
      line = "";
    }
    line += word;
  }
  if (line.trim() !== "") found.push(line.trimEnd());
  return found;
}

/** Widths are estimates, so a line may be a tenth too wide. */
function fitsInLine(text: string, em: number, bold: boolean): boolean {
  return emWidth(text, bold) <= em * 1.1;
}

function truncateToEmWidth(text: string, em: number, bold: boolean): string {
  if (fitsInLine(text, em, bold)) return text;
  let short = "";
  for (const character of text) {
    if (short !== "" && emWidth(`${short}${character}…`, bold) > em) break;
    short += character;
  }
  return `${short}…`;
}

interface TextStyle {
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly weight?: number;
  readonly colour?: Colour;
  readonly anchor?: "middle" | "end";
}

export function drawText(line: string, { x, y, size, weight = 400, colour = "text", anchor }: TextStyle): string {
  const attributes = {
    x,
    y,
    "font-size": size,
    "font-weight": weight,
    "text-anchor": anchor,
    ...paintAttributes(colour),
  };
  return svgElement("text", attributes, escapeXml(line));
}

/** As a multiple of the font size. */
const lineHeight = 1.15;
/** What an audience can read on a projected slide, in px. */
const minLegibleSize = 13;

interface TextBox {
  readonly width: number;
  readonly height: number;
  readonly maxFontSize: number;
  readonly isBold: boolean;
}

export interface FittedText {
  readonly lines: readonly string[];
  readonly size: number;
  readonly width: number;
  readonly height: number;
}

/** Finds the largest font size that fits. If that is too small to read, also tries two lines. */
export function fitText(text: string, { width, height, maxFontSize, isBold }: TextBox): FittedText {
  // In Chinese, a comma separates more than a space does.
  const breaks = [...text.matchAll(text.includes("，") ? /，/g : / /g)];
  const splits = breaks.map(({ index }) => [text.slice(0, index + 1).trimEnd(), text.slice(index + 1)]);
  const fitLines = (lines: readonly string[]): FittedText => {
    const em = Math.max(...lines.map((line) => emWidth(line, isBold)));
    const size = Math.min(maxFontSize, width / em, height / (1 + (lines.length - 1) * lineHeight));
    return { lines, size, width: em * size, height: size * (1 + (lines.length - 1) * lineHeight) };
  };
  const one = fitLines([text]);
  if (one.size >= minLegibleSize) return one;
  return splits.map(fitLines).reduce((best, other) => (other.size > best.size ? other : best), one);
}

export function drawCentredText(
  { lines, size }: FittedText,
  { x, y, ...look }: Omit<TextStyle, "size" | "anchor">,
): string {
  const first = y + size * 0.36 - ((lines.length - 1) * size * lineHeight) / 2;
  return lines
    .map((line, at) => drawText(line, { ...look, x, y: first + at * size * lineHeight, size, anchor: "middle" }))
    .join("");
}
