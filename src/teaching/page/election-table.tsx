import { useLayoutEffect, useMemo } from "preact/hooks";
import type { Animation } from "../../core/render/animation.ts";
import {
  type ElectionTableCell,
  type ElectionTableRow,
  labelWithCount,
} from "../../core/render/election-table/table.ts";
import { drawElectionArrows, drawVoteArrows } from "../../core/render/picture/arrows.ts";
import { drawCell, drawLifelines, drawRowLabel } from "../../core/render/picture/cells.ts";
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
import { useSize } from "./hooks.ts";

/** Older rows are omitted, to keep long animations fast. */
const maxCells = 200;
const minRows = 5;

interface Props {
  readonly animation: Animation;
  readonly rowCount: number;
  readonly messages: PageMessages;
}

export function ElectionTableView({ animation, rowCount, messages }: Props) {
  const [scroller, size] = useSize();
  const { columns } = animation;
  const first = Math.max(0, rowCount - Math.max(minRows, Math.floor(maxCells / columns.length)));
  const rows = animation.rows.slice(first, rowCount);
  const drawing = useMemo(
    () => size && drawElectionTable(animation, rows, size.width, size.height),
    [animation, rowCount, size],
  );
  useLayoutEffect(() => scroller.current?.scrollTo({ top: scroller.current.scrollHeight }), [drawing, size]);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users need the focus to scroll the table */}
      <div class="election-table-scroller" ref={scroller} tabIndex={0} role="img" aria-label={messages.electionTable}>
        {drawing &&
          (["headings", "rows"] as const).map((part) => (
            <svg
              key={part}
              class={`picture election-table-${part}`}
              aria-hidden="true"
              viewBox={`0 0 ${drawing.width} ${drawing[part].height}`}
              style={{ width: `${drawing.width / 16}rem` }}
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
  readonly caption?: string;
  readonly columns: readonly string[];
  readonly rows: readonly { readonly label: string; readonly cells: readonly string[] }[];
}

export function HtmlElectionTable({ caption, columns, rows }: Table) {
  return (
    <table>
      {caption !== undefined && <caption>{caption}</caption>}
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
const headingHeight = 28;
/** A cell's outline reaches this far below its row. */
const borderWidth = 2;
const gaps = { plain: 10, taken: 46, elected: 54 };
const labels = { width: 150, size: 13, lineHeight: 16 };
/** With narrower columns, a row's label goes above the row. */
const minColumnWidthForSideLabels = 88;
/** With narrower columns, only one arrow per row has a label such as `zxid 8 > 7`. */
const minColumnWidthForComparisons = 62;
/** A table that is too wide scrolls sideways. */
const minColumnWidth = 36;
const minFontSize = 10;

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

/** `rows` are the visible rows, and `available` is the width of the panel. */
function drawElectionTable(
  animation: Animation,
  rows: readonly ElectionTableRow[],
  available: number,
  panelHeight: number,
): ElectionTableDrawing {
  const count = animation.columns.length;
  const minWidth = requiredColumnWidth(animation);
  const left = (available - labels.width) / count >= Math.max(minColumnWidthForSideLabels, minWidth) ? labels.width : 0;
  const columnWidth = Math.max(minWidth, (available - left) / count);
  const width = left + columnWidth * count;
  const lanes = {
    lane: (column: number) => left + columnWidth * (column + 0.5),
    cellWidth: Math.min(134, columnWidth - (columnWidth < minColumnWidthForComparisons ? 4 : 12)),
  };
  let y = 0;
  const tops: number[] = [];
  const markup = rows.map((row, at) => {
    tops.push(y);
    const above = rows[at - 1];
    const cuts = findNewCuts(row, above);
    const gap = (above ? gapAbove(row) : gaps.plain) + heightOfCuts(cuts);
    const isBeside = left > 0 && row.cells.length > 0;
    const lines = isBeside ? [] : wrapToEmWidth(labelWithCount(row), available / labels.size, 2, !row.isIndented);
    // Arrows end above this row's label, so that they do not cross the text.
    const start: RowPosition = { top: y + gap, bottom: y + gap, gap };
    const top = start.top + (isBeside ? 0 : lines.length * labels.lineHeight + 4);
    const place: RowPosition = { top, bottom: top + (row.cells.length > 0 ? rowHeight : 0), gap };
    const layout: Layout = { ...lanes, rows: [], height: 0 };
    // A step's label often takes two lines. In a larger font, it would run into the label of the next step.
    const size = row.isIndented ? 16 : 14;
    y = place.bottom;
    const parts = [
      ...drawPartition(row, { top: isBeside && above?.network ? top - gap + 3 : top - 3, bottom: y + 3 }, lanes),
      ...(above ? [...drawLifelines(above, row, start, layout), ...drawArrows(row, start, layout)] : []),
      ...drawCuts(cuts, { top: start.top - gap, bottom: start.top }, lanes),
      ...row.cells.flatMap((cell, column) => {
        const text = chooseCellText(cell, lanes.cellWidth - 8);
        return drawCell({ ...cell, text }, column, { place, layout, isLastRow: false });
      }),
      ...(isBeside
        ? drawRowLabel(row, top + rowHeight / 2, { left: 0, maxWidth: left - 10, height: rowHeight + 8, size })
        : lines.map((line, number) => drawLabelLine(row, line, start.top + (number + 1) * labels.lineHeight - 2))),
    ];
    return svgElement("g", {}, ...parts);
  });
  const headings = animation.columns.map((name, column) => {
    const fit = fitText(name, { width: columnWidth - 4, height: 26, maxFontSize: 17, isBold: true });
    return drawCentredText(fit, { x: lanes.lane(column), y: 15, weight: 700 });
  });
  return {
    width,
    headings: { markup: headings.join(""), height: headingHeight },
    rows: { markup: markup.join(""), height: padToWholeRows(y + 8, tops, panelHeight - headingHeight) },
  };
}

/** Adds space below the rows, so that scrolling to the end cuts no row in half at the top. */
function padToWholeRows(height: number, tops: readonly number[], visibleHeight: number): number {
  const top = tops.find((one) => height - one <= visibleHeight);
  return top ? top + borderWidth + visibleHeight : height;
}

function gapAbove({ elected, taken }: ElectionTableRow): number {
  if (elected) return gaps.elected;
  return taken ? gaps.taken : gaps.plain;
}

function drawLabelLine({ isIndented }: ElectionTableRow, line: string, y: number): string {
  return drawText(line, { x: 0, y, size: labels.size, ...(isIndented ? { colour: "quiet" } : { weight: 700 }) });
}

function drawArrows({ taken = [], elected }: ElectionTableRow, place: RowPosition, layout: Layout): string[] {
  const width = layout.lane(1) - layout.lane(0);
  const isNarrow = width < minColumnWidthForComparisons;
  const closest = taken.findLast((vote) => vote.closest);
  const shown = isNarrow ? taken.map((vote) => (vote === closest ? vote : { ...vote, why: "" })) : taken;
  // The only label of a narrow row has no neighbours, so it may be wider than its column.
  const widenedLayout = { ...layout, cellWidth: Math.max(layout.cellWidth, isNarrow ? 56 : 0) };
  // In a narrow table, the row label already shows the vote count.
  const count = width < minColumnWidthForSideLabels ? "" : (elected?.count ?? "");
  return [
    ...drawVoteArrows(shown, place, widenedLayout),
    ...(elected ? drawElectionArrows({ ...elected, count, wait: [] }, place, layout, 0) : []),
  ];
}

const requiredColumnWidthCache = new WeakMap<Animation, number>();

/** The width that the cells need when they are abbreviated as far as possible. */
function requiredColumnWidth(animation: Animation): number {
  const known = requiredColumnWidthCache.get(animation);
  if (known !== undefined) return known;
  const texts = new Set(animation.rows.flatMap(({ cells }) => cells.map((cell) => chooseCellText(cell, 0))));
  const widths = [...texts].map((text) => fitText(text, { width: 1, height: 9, maxFontSize: 9, isBold: false }));
  const needed = widths.reduce((most, { size }) => Math.max(most, 9 / size + 10), minColumnWidth);
  requiredColumnWidthCache.set(animation, Math.min(needed, 112));
  return Math.min(needed, 112);
}
