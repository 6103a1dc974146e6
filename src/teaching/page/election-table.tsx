import { useLayoutEffect, useMemo } from "preact/hooks";
import {
  type CutLink,
  type ElectionTableCell,
  type ElectionTableRow,
  labelWithCount,
  showsData,
} from "../../core/render/election-table/table.ts";
import { drawElectionArrows, drawVoteArrows } from "../../core/render/picture/arrows.ts";
import { drawCell, drawLifelines, drawRowLabel, drawValues } from "../../core/render/picture/cells.ts";
import { drawCuts, drawPartition, findNewCuts, heightOfCuts } from "../../core/render/picture/faults.ts";
import type { Layout, RowPosition } from "../../core/render/picture/layout.ts";
import {
  drawCentredText,
  drawText,
  emWidth,
  fitText,
  svgElement,
  wrapToEmWidth,
} from "../../core/render/picture/svg.ts";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageTable } from "../html-export/page-data.ts";
import { useSize } from "./hooks.ts";

/** Older rows are omitted, to keep long animations fast. */
const maxCells = 200;
const minRows = 5;
const pxPerRem = 16;
/** Keyboard users need the focus to scroll the table. */
const scrollerAttributes = { class: "election-table-scroller", tabIndex: 0 };

interface Props {
  readonly table: PageTable;
  /** For an animation: the rows so far, of which the newest stays in view. Without it, the table has its full height. */
  readonly rowCount?: number;
  readonly messages: PageMessages;
}

export function ElectionTableView({ table, rowCount, messages }: Props) {
  const [scroller, size] = useSize();
  const { columns } = table;
  const maxRows = Math.max(minRows, Math.floor(maxCells / columns.length));
  const rows = rowCount === undefined ? table.rows : table.rows.slice(Math.max(0, rowCount - maxRows), rowCount);
  const drawing = useMemo(
    () => size && drawElectionTable(table, rows, size.width, rowCount === undefined ? Infinity : size.height),
    [table, rowCount, size],
  );
  useLayoutEffect(() => scroller.current?.scrollTo({ top: scroller.current.scrollHeight }), [drawing, size]);
  return (
    <>
      <div
        {...(rowCount !== undefined && scrollerAttributes)}
        ref={scroller}
        role="img"
        aria-label={messages.electionTable}
      >
        {drawing &&
          (["headings", "rows"] as const).map((part) => (
            <svg
              key={part}
              class={`picture election-table-${part}`}
              aria-hidden="true"
              viewBox={`0 0 ${drawing.width} ${drawing[part].height}`}
              style={{ width: `${drawing.width / pxPerRem}rem` }}
              dangerouslySetInnerHTML={{ __html: drawing[part].markup }}
            />
          ))}
      </div>
      <div class="screen-reader-only">
        <HtmlElectionTable
          caption={messages.electionTable}
          columns={columns}
          rows={rows.map((row) => ({ label: labelWithCount(row), cells: row.cells.map(({ text }) => text) }))}
        />
      </div>
    </>
  );
}

interface Table {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly { readonly label: string; readonly cells: readonly string[] }[];
}

function HtmlElectionTable({ caption, columns, rows }: Table) {
  return (
    <table>
      <caption>{caption}</caption>
      <thead>
        <tr>
          <td />
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, cells }, at) => (
          <tr key={at}>
            <th scope="row">{label}</th>
            {columns.map((column, number) => (
              <td key={column}>{cells[number]}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The headings are separate from the rows, so that they stay visible while the rows scroll. */
export interface ElectionTableDrawing {
  readonly width: number;
  readonly headings: { readonly markup: string; readonly height: number };
  readonly rows: { readonly markup: string; readonly height: number };
}

/** All sizes in this file are in px. */
const rowHeight = 33;
const dataRowHeight = 21;
/** A cell's outline reaches this far below its row. */
const borderWidth = 2;
const bottomMargin = 8;
/** The space above a row, by the arrows that lead to it. */
const gaps = { data: 3, plain: 10, taken: 46, elected: 54 };
const heading = { height: 28, textHeight: 26, centreY: 15, padding: 4, maxFontSize: 17 };
const cellBox = { maxWidth: 134, margin: 12, narrowMargin: 4, padding: 8 };
/** A step's label often takes two lines. In a larger font, it would run into the label of the next step. */
const sideLabel = { width: 150, margin: 10, height: rowHeight + 8, stepSize: 14, indentedSize: 16 };
const votesColumn = { width: 80, margin: 4, maxFontSize: 13 };
const topLabel = { size: 13, lineHeight: 16, descent: 2, maxLines: 2, margin: 4 };
/** A partition's shading reaches this far above and below a row. */
const partitionOverhang = 3;
/** With narrower columns, a row's label goes above the row. */
const minColumnWidthForSideLabels = 88;
/** With narrower columns, only one arrow per row has a label such as `zxid 8 > 7`. */
const minColumnWidthForComparisons = 62;
/** A table that is too wide scrolls sideways. */
const minColumnWidth = 36;
const maxRequiredColumnWidth = 112;
/** The only label of a narrow row has no neighbours, so it may be wider than its column. */
const loneComparisonWidth = 56;
const minFontSize = 10;
/** Columns are wide enough for each cell's shortest text in this font size, with this much room around it. */
const tightestCell = { fontSize: 9, spacing: 10 };

/** Abbreviates just enough to fit in `width`. If nothing fits, returns the shortest form. */
export function chooseCellText({ text, tight, short, shortest, shape }: ElectionTableCell, width: number): string {
  const forms = [text, tight, short, shortest].filter((form) => form !== undefined);
  // A state such as "FOLLOWING S5" may wrap onto two lines. A vote must stay on one line.
  const linesOf = (form: string) => (shape === "follows" ? form.split(" ") : [form]);
  return (
    forms.find((form) => linesOf(form).every((line) => emWidth(line, shape === "leads") * minFontSize <= width)) ??
    forms.at(-1) ??
    text
  );
}

/** "→S3" abbreviates FOLLOWING. page.css shows its legend only while such a cell is drawn. */
export function hasFollowerArrow(cellText: string): boolean {
  return cellText.startsWith("→");
}

interface Columns extends Pick<Layout, "lane" | "cellWidth"> {
  /** Where the first column begins. 0 if there is no room for labels next to the rows. */
  readonly left: number;
  readonly columnWidth: number;
  /** The middle of the column with the vote counts, if there is one. Labels above the rows have the counts instead. */
  readonly votesX: number | undefined;
}

/** From the top down, a row has a gap for arrows and cut links, its label unless that is at the side, and its cells. */
interface PlacedRow {
  readonly row: ElectionTableRow;
  readonly above: ElectionTableRow | undefined;
  readonly cuts: readonly CutLink[];
  readonly hasSideLabel: boolean;
  readonly topLabelLines: readonly string[];
  readonly top: number;
  readonly labelTop: number;
  readonly cells: RowPosition;
}

function drawElectionTable(
  table: PageTable,
  visibleRows: readonly ElectionTableRow[],
  panelWidth: number,
  panelHeight: number,
): ElectionTableDrawing {
  const columns = placeColumns(table, panelWidth);
  const rows = placeRows(visibleRows, columns, panelWidth);
  const tops = rows.map(({ top }) => top);
  const height = (rows.at(-1)?.cells.bottom ?? 0) + bottomMargin;
  const names = table.columns.map((name, column) => drawHeading(name, column, columns));
  const votesWidth = columns.votesX === undefined ? 0 : votesColumn.width;
  return {
    width: columns.left + columns.columnWidth * table.columns.length + votesWidth,
    headings: {
      markup: names.join("") + drawVotes(table.votesHeading, heading.centreY, columns),
      height: heading.height,
    },
    rows: {
      markup: rows.map((row) => drawRow(row, columns)).join(""),
      height: padToWholeRows(height, tops, panelHeight - heading.height),
    },
  };
}

function placeColumns(table: PageTable, panelWidth: number): Columns {
  const count = table.columns.length;
  const minWidth = requiredColumnWidth(table);
  const votesWidth = table.votesHeading === undefined ? 0 : votesColumn.width;
  const widthBetween = panelWidth - sideLabel.width - votesWidth;
  const fitsSideLabels = widthBetween / count >= Math.max(minColumnWidthForSideLabels, minWidth);
  const left = fitsSideLabels ? sideLabel.width : 0;
  const columnWidth = Math.max(minWidth, (fitsSideLabels ? widthBetween : panelWidth) / count);
  const isTight = columnWidth < Math.max(minColumnWidthForComparisons, minWidth + cellBox.margin);
  const margin = isTight ? cellBox.narrowMargin : cellBox.margin;
  return {
    left,
    columnWidth,
    votesX: fitsSideLabels && votesWidth > 0 ? panelWidth - votesWidth / 2 : undefined,
    lane: (column) => left + columnWidth * (column + 0.5),
    cellWidth: Math.min(cellBox.maxWidth, columnWidth - margin),
  };
}

function placeRows(rows: readonly ElectionTableRow[], { left }: Columns, panelWidth: number): PlacedRow[] {
  const placed: PlacedRow[] = [];
  for (const row of rows) {
    const previous = placed.at(-1);
    const above = placed.findLast((one) => !showsData(one.row))?.row;
    const cuts = findNewCuts(row, above);
    const hasCells = row.cells.length > 0;
    const hasSideLabel = left > 0 && hasCells;
    const topLabelLines = hasSideLabel ? [] : wrapTopLabel(row, panelWidth);

    const top = previous?.cells.bottom ?? 0;
    const gap = (previous ? gapAbove(row) : gaps.plain) + heightOfCuts(cuts);
    const labelTop = top + gap;
    const cellsTop = labelTop + (hasSideLabel ? 0 : topLabelLines.length * topLabel.lineHeight + topLabel.margin);
    const cells = { top: cellsTop, bottom: cellsTop + heightOf(row), gap };
    placed.push({ row, above, cuts, hasSideLabel, topLabelLines, top, labelTop, cells });
  }
  return placed;
}

function wrapTopLabel(row: ElectionTableRow, width: number): string[] {
  return wrapToEmWidth(labelWithCount(row), width / topLabel.size, topLabel.maxLines, !row.isIndented);
}

/** Adds space below the rows, so that scrolling to the end cuts no row in half at the top. */
function padToWholeRows(height: number, tops: readonly number[], visibleHeight: number): number {
  const top = tops.find((one) => height - one <= visibleHeight);
  return top ? top + borderWidth + visibleHeight : height;
}

function heightOf(row: ElectionTableRow): number {
  if (row.cells.length === 0) return 0;
  return showsData(row) ? dataRowHeight : rowHeight;
}

function gapAbove(row: ElectionTableRow): number {
  if (showsData(row)) return gaps.data;
  if (row.elected) return gaps.elected;
  return row.taken ? gaps.taken : gaps.plain;
}

function drawHeading(name: string, column: number, { lane, columnWidth }: Columns): string {
  const { padding, textHeight, maxFontSize, centreY } = heading;
  const fit = fitText(name, { width: columnWidth - padding, height: textHeight, maxFontSize, isBold: true });
  return drawCentredText(fit, { x: lane(column), y: centreY, weight: 700 });
}

function drawVotes(text: string | undefined, y: number, { votesX }: Columns): string {
  if (text === undefined || votesX === undefined) return "";
  const { width, margin, maxFontSize } = votesColumn;
  const breaksAtCommas = text.replace(/(?<!,) /g, "\u00a0");
  const fit = fitText(breaksAtCommas, { width: width - margin, height: rowHeight, maxFontSize, isBold: false });
  return drawCentredText(fit, { x: votesX, y, colour: "quiet" });
}

function drawRow(placed: PlacedRow, columns: Columns): string {
  const { lane, cellWidth } = columns;
  const { row, above, cuts, hasSideLabel, top, labelTop, cells } = placed;
  const layout: Layout = { lane, cellWidth, rows: [], height: 0 };
  // The shading joins that of the row above, unless a label is in between.
  const partitionTop = hasSideLabel && above?.network ? top + partitionOverhang : cells.top - partitionOverhang;
  // Arrows end above this row's label, so that they do not cross the text.
  const arrowEnd: RowPosition = { top: labelTop, bottom: labelTop, gap: cells.gap };
  const parts = [
    ...drawPartition(row, { top: partitionTop, bottom: cells.bottom + partitionOverhang }, layout),
    ...(above ? [...drawLifelines(above, row, arrowEnd, layout), ...drawArrows(row, arrowEnd, layout)] : []),
    ...drawCuts(cuts, { top, bottom: labelTop }, layout),
    ...(showsData(row) ? drawValues(row, cells, layout) : drawCells(row, cells, layout)),
    ...(hasSideLabel ? drawSideLabel(placed) : drawTopLabel(placed)),
    drawVotes(row.count, (cells.top + cells.bottom) / 2, columns),
  ];
  return svgElement("g", {}, ...parts);
}

function drawCells({ cells }: ElectionTableRow, place: RowPosition, layout: Layout): string[] {
  return cells.flatMap((cell, column) => {
    const text = chooseCellText(cell, layout.cellWidth - cellBox.padding);
    const parts = drawCell({ ...cell, text }, column, { place, layout, isLastRow: false });
    return hasFollowerArrow(text) ? svgElement("g", { "data-arrow": "true" }, ...parts) : parts;
  });
}

function drawSideLabel({ row, cells }: PlacedRow): string[] {
  const { width, margin, height, indentedSize, stepSize } = sideLabel;
  const size = row.isIndented ? indentedSize : stepSize;
  return drawRowLabel(row, (cells.top + cells.bottom) / 2, { left: 0, maxWidth: width - margin, height, size });
}

function drawTopLabel({ row, topLabelLines, labelTop }: PlacedRow): string[] {
  const { size, lineHeight, descent } = topLabel;
  return topLabelLines.map((line, at) => {
    const y = labelTop + (at + 1) * lineHeight - descent;
    return drawText(line, { x: 0, y, size, ...(row.isIndented ? { colour: "quiet" } : { weight: 700 }) });
  });
}

function drawArrows({ taken = [], elected }: ElectionTableRow, place: RowPosition, layout: Layout): string[] {
  const width = layout.lane(1) - layout.lane(0);
  const isNarrow = width < minColumnWidthForComparisons;
  const closest = taken.findLast((vote) => vote.closest);
  const shown = isNarrow ? taken.map((vote) => (vote === closest ? vote : { ...vote, why: "" })) : taken;
  const comparisonWidth = isNarrow
    ? Math.max(layout.cellWidth, loneComparisonWidth)
    : Math.min(layout.cellWidth, width - cellBox.margin);
  // In a narrow table, the row label already shows the vote count.
  const count = width < minColumnWidthForSideLabels ? "" : (elected?.count ?? "");
  return [
    ...drawVoteArrows(shown, place, { ...layout, cellWidth: comparisonWidth }),
    ...(elected ? drawElectionArrows({ ...elected, count, wait: [] }, place, layout, 0) : []),
  ];
}

const requiredColumnWidthCache = new WeakMap<PageTable, number>();

/** The width that the cells need when they are abbreviated as far as possible. */
function requiredColumnWidth(table: PageTable): number {
  const known = requiredColumnWidthCache.get(table);
  if (known !== undefined) return known;
  const texts = new Set(table.rows.flatMap(({ cells }) => cells.map((cell) => chooseCellText(cell, 0))));
  const { fontSize, spacing } = tightestCell;
  let needed = minColumnWidth;
  for (const text of texts) {
    // The font size that fits into 1 px is the inverse of the text's width in em.
    const { size } = fitText(text, { width: 1, height: fontSize, maxFontSize: fontSize, isBold: false });
    needed = Math.max(needed, fontSize / size + spacing);
  }
  const width = Math.min(needed, maxRequiredColumnWidth);
  requiredColumnWidthCache.set(table, width);
  return width;
}
