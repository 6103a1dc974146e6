import { type Colour, paintAttributes } from "./colours.ts";
import { emWidth, escapeXml, svgElement } from "./svg.ts";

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
export function fitText(words: string, { width, height, maxFontSize, isBold }: TextBox): FittedText {
  const splits = [...words.matchAll(/ /g)].map(({ index }) => [words.slice(0, index), words.slice(index + 1)]);
  const fitLines = (lines: readonly string[]): FittedText => {
    const em = Math.max(...lines.map((line) => emWidth(line, isBold)));
    const size = Math.min(maxFontSize, width / em, height / (1 + (lines.length - 1) * lineHeight));
    return { lines, size, width: em * size, height: size * (1 + (lines.length - 1) * lineHeight) };
  };
  const one = fitLines([words]);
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
