import type { Headline } from "../../messages/election-table.en.ts";
import type { Language } from "../../messages/languages.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import type { Block } from "../document.ts";
import { dropShortOnlyRows, mergeEqualColumns } from "../election-table/columns.ts";
import type { CutLink, ElectionTable, ElectionTableRow } from "../election-table/table.ts";
import { labelWithCount, showsData, showsStates } from "../election-table/table.ts";
import { drawElectionArrows, drawVoteArrows } from "./arrows.ts";
import { drawCell, drawLifelines, drawRowLabel, drawValues, shapeOf } from "./cells.ts";
import { darkStyle, paintAttributes } from "./colours.ts";
import { drawCuts, drawPartition, findNewCuts, heightOfCuts } from "./faults.ts";
import { computeLayout, countWidth, type Layout, labelWidth, margin, maxSideLabelHeight, width } from "./layout.ts";
import { drawCentredText, drawText, emWidth, escapeXml, fitText, svgElement, wrapToEmWidth } from "./svg.ts";

/** With more columns, identical ones are merged. */
const maxColumns = 9;

export interface Slide {
  readonly title: Headline;
  readonly rule: string;
  readonly electionTable: ElectionTable;
  readonly why: string;
}

/** Takes the election table, and the headline and the text above it. */
export function buildSlide(blocks: readonly Block[]): Slide | undefined {
  const at = blocks.findIndex(({ kind }) => kind === "election-table");
  const found = blocks[at];
  const [first, ...legend] = blocks.slice(0, at).filter((block) => block.kind === "line");
  if (found?.kind !== "election-table" || !first?.headline) return undefined;
  const [rule = "", ...why] = legend.map(({ text }) => text);
  const electionTable = dropShortOnlyRows(found.electionTable);
  const shown =
    electionTable.columns.length > maxColumns ? mergeEqualColumns(electionTable, found.join, false) : electionTable;
  return { title: first.headline, rule, electionTable: shown, why: why.join(" ") };
}

/** `command` produced the slide, and is shown at the bottom if it fits. */
export function slideToSvg(slide: Slide, command: string | undefined, language: Language): string {
  const electionTable =
    slide.electionTable.columns.length > maxColumnsWithCounts
      ? withoutCounts(slide.electionTable)
      : slide.electionTable;
  const rule = wrapParagraph(slide.rule, 18, false);
  const title = titleLines(slide.title);
  const size = Math.min(34, ...title.map((line) => (width - 2 * margin) / emWidth(line, true)));
  const below = (title.length - 1) * 32;
  const top = 150 + below + (rule.lines.length - 1) * rule.lineHeight;
  const why = wrapParagraph(slide.why, 20, true);
  const cuts = findLastingCuts(electionTable);
  const whyHeight = Math.max(0, why.lines.length - 1) * why.lineHeight;
  const layout = computeLayout(electionTable, top, 84 + whyHeight + heightOfCuts(cuts));
  const { height } = layout;
  const end = (layout.rows.at(-1)?.bottom ?? top) + 6;
  const content = [
    svgElement("title", {}, escapeXml(slide.title.text)),
    svgElement("desc", {}, escapeXml(describeForScreenReader(slide))),
    svgElement("style", {}, darkStyle()),
    svgElement("rect", { width, height, ...paintAttributes("background") }),
    ...title.map((line, at) => drawText(line, { x: margin, y: 56 + at * 32, size, weight: 800 })),
    ...rule.lines.map((line, at) =>
      drawText(line, { x: margin, y: 86 + below + at * rule.lineHeight, size: rule.size, colour: "quiet" }),
    ),
    ...drawColumnHeadings(electionTable, layout, top),
    ...(electionTable.votesHeading === undefined ? [] : [drawCount(electionTable.votesHeading, top - 24, false)]),
    ...electionTable.rows.flatMap((row, at) => drawRow(electionTable, row, at, layout)),
    ...drawCuts(cuts, { top: end, bottom: end + heightOfCuts(cuts) }, layout),
    ...why.lines.map((line, at) =>
      drawText(line, { x: margin, y: height - 40 - whyHeight + at * why.lineHeight, size: why.size, weight: 600 }),
    ),
    ...drawFooter(describeFills(electionTable, language), command ?? "", height - 14),
  ];
  const attributes = {
    xmlns: "http://www.w3.org/2000/svg",
    viewBox: `0 0 ${width} ${height}`,
    width,
    height,
    role: "img",
    "xml:lang": language,
    "font-family":
      "system-ui, 'Segoe UI', 'DejaVu Sans', 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif",
  };
  return `${svgElement("svg", attributes, ...content)}\n`;
}

const smallFontSize = 15;

/** Text is never cut off. If it needs more than two lines, it gets a smaller font, which leaves the table its room. */
function wrapParagraph(text: string, fullSize: number, isBold: boolean) {
  const wrap = (size: number) => wrapToEmWidth(text, (width - 2 * margin) / size, Number.POSITIVE_INFINITY, isBold);
  let size = fullSize;
  while (size > smallFontSize && wrap(size).length > 2) size--;
  return { lines: wrap(size), size, lineHeight: Math.round(size * (isBold ? 1.3 : 1.22)) };
}

/** The links that are still cut at the end. Returns none if the last row already draws them all. */
function findLastingCuts(electionTable: ElectionTable): readonly CutLink[] {
  const rows = electionTable.rows.filter(showsStates);
  const above = rows.at(-2);
  const last = rows.at(-1);
  const cuts = last?.network?.cuts ?? [];
  return last && above && findNewCuts(last, above).length === cuts.length ? [] : cuts;
}

/** A colour is explained only if the picture has both solid and outlined shapes in it. */
function describeFills(electionTable: ElectionTable, language: Language): string {
  const rows = electionTable.rows.filter(showsStates);
  const { filled, sentences } = electionTableMessagesOf(language);
  const leads = ({ cells }: ElectionTableRow) => cells.some((cell) => shapeOf(cell) === "leads");
  const hasBothLeaders = rows.slice(-1).some(leads) && rows.slice(0, -1).some(leads);
  const hasBothComparisons = rows.some(({ taken }) => taken?.some(({ closest }) => !closest));
  return sentences([...(hasBothLeaders ? [filled.leader] : []), ...(hasBothComparisons ? [filled.comparison] : [])]);
}

function drawFooter(legend: string, command: string, y: number): string[] {
  const look = { y, size: 14, colour: "quiet" } as const;
  const room = (width - 2 * margin) / look.size;
  const shown = emWidth(command) <= room ? command : "";
  return [
    ...(legend !== "" && emWidth(legend + shown) + 2 <= room ? [drawText(legend, { ...look, x: margin })] : []),
    ...(shown !== "" ? [drawText(shown, { ...look, x: width - margin, anchor: "end" })] : []),
  ];
}

/** Wraps "scenario: result" onto at most two lines, keeping the result visible. */
function titleLines({ text, halves }: Headline): string[] {
  // A slightly smaller font is better than a second line with one word.
  if (emWidth(text, true) <= (width - 2 * margin) / 24) return [text];
  const em = (width - 2 * margin) / 26;
  const hasThirdLine = wrapToEmWidth(text, em, 3, true).length > 2;
  if (!hasThirdLine || !halves) return wrapToEmWidth(text, em, 2, true);
  return halves.flatMap((half) => wrapToEmWidth(half, em, 1, true));
}

function drawColumnHeadings({ columns }: ElectionTable, { lane, cellWidth }: Layout, top: number): string[] {
  return columns.map((name, column) => {
    const fit = fitText(name, { width: cellWidth + 10, height: 34, maxFontSize: 22, isBold: true });
    return drawCentredText(fit, { x: lane(column), y: top - 13 - Math.max(fit.height, 22) / 2, weight: 700 });
  });
}

/** With more columns, there is no room for the vote counts. */
const maxColumnsWithCounts = 7;

function withoutCounts({ votesHeading: _, rows, ...electionTable }: ElectionTable): ElectionTable {
  return { ...electionTable, rows: rows.map(({ count: _, ...row }) => row) };
}

function drawCount(text: string, y: number, hasQuorum: boolean): string {
  const fit = fitText(text, { width: countWidth - 4, height: 26, maxFontSize: 18, isBold: true });
  const look = hasQuorum ? ({ weight: 700, colour: "leader" } as const) : ({ weight: 500, colour: "quiet" } as const);
  return drawCentredText(fit, { x: width - margin - countWidth / 2, y, ...look });
}

function drawRow(electionTable: ElectionTable, row: ElectionTableRow, at: number, layout: Layout): string[] {
  const place = layout.rows[at];
  if (!place) return [];
  const last = electionTable.rows.findLastIndex(showsStates);
  const above = electionTable.rows.slice(0, at).findLast((one) => !showsData(one));
  const middle = (place.top + place.bottom) / 2;
  const gap = { top: place.top - place.gap, bottom: place.top };
  return [
    ...drawPartition(row, { top: above?.network ? gap.top + 4 : place.top - 4, bottom: place.bottom + 4 }, layout),
    ...(above ? [...drawLifelines(above, row, place, layout), ...drawCuts(findNewCuts(row, above), gap, layout)] : []),
    ...drawRowLabel(row, middle, {
      left: margin,
      maxWidth: row.cells.length === 0 ? width - 2 * margin : labelWidth - 14,
      height: maxSideLabelHeight(layout.rows, at),
      size: 20,
    }),
    ...(row.taken ? drawVoteArrows(row.taken, place, layout) : []),
    ...(row.elected ? drawElectionArrows(row.elected, place, layout, margin) : []),
    ...(showsData(row)
      ? drawValues(row, place, layout)
      : row.cells.flatMap((cell, column) => drawCell(cell, column, { place, layout, isLastRow: at === last }))),
    ...(row.count === undefined ? [] : [drawCount(row.count, middle, row.hasQuorum === true)]),
  ];
}

function describeForScreenReader({ rule, why, electionTable }: Slide): string {
  const rows = electionTable.rows.map((row) => {
    const cells = row.cells.map(({ text }, column) => ({ text, server: electionTable.columns[column] }));
    const filled = cells.filter(({ text }) => text !== "");
    return [labelWithCount(row), ...filled.map(({ text, server }) => `${server} ${text}`)].join("; ");
  });
  const parts = [rule, ...rows, why].filter((part) => part !== "");
  return parts.join(". ").replace(/([.。])\. /g, "$1 ");
}
