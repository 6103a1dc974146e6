/** Reads an English election table from its Markdown, without any code of the program. */

export interface PrintedCell {
  readonly sid: number;
  readonly text: string;
  /** In bold, as a changed vote is. */
  readonly isMarked: boolean;
}

export interface PrintedRow {
  readonly step: number;
  readonly label: string;
  /** Empty if the row has only a label. */
  readonly cells: readonly PrintedCell[];
  readonly count: string;
}

export interface PrintedNote {
  readonly step: number;
  readonly text: string;
}

export interface PrintedTable {
  readonly headline: string;
  readonly legend: string;
  readonly rows: readonly PrintedRow[];
  readonly notes: readonly PrintedNote[];
}

/** Matches "S1", "S1-S4" and "S1, S2 and S4". */
export const serverList = String.raw`S\d+(?:(?:, | and |-)S\d+)*`;

export function readServers(text = ""): number[] {
  return [...text.matchAll(/S(\d+)(?:-S(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, at) => Number(first) + at),
  );
}

/** A note without a step belongs to the last one, `stepCount`. */
export function readPrintedTable(markdown: string, stepCount: number): PrintedTable {
  const lines = markdown.replaceAll("&nbsp;", " ").replaceAll("&gt;", ">").split("\n");
  const first = lines.findIndex((line) => line.startsWith("|"));
  const last = lines.findLastIndex((line) => line.startsWith("|"));
  return {
    headline: lines[0] ?? "",
    legend: lines.slice(1, first).join(" "),
    rows: readRows(lines.slice(first, last + 1)),
    notes: readNotes(lines.slice(last + 1), stepCount),
  };
}

function readRows(lines: readonly string[]): PrintedRow[] {
  const [heads = [], , ...body] = lines.map((line) => {
    const texts = line.split(/(?<!\\)\|/).slice(1, -1);
    return texts.map((text) => text.trim());
  });
  const columns = heads.slice(1).flatMap(readServers);
  let step = 1;
  return body.map(([label = "", ...texts]) => {
    step = Number(/^(\d+)\. /.exec(label)?.[1] ?? step);
    const cells = columns.map((sid, at) => {
      const text = texts[at] ?? "";
      return { sid, text: text.replaceAll("*", ""), isMarked: text.startsWith("**") };
    });
    return { step, label, cells: cells.filter(({ text }) => text !== ""), count: texts[columns.length] ?? "" };
  });
}

function readNotes(lines: readonly string[], stepCount: number): PrintedNote[] {
  let step = stepCount;
  return lines
    .filter((text) => text !== "")
    .map((text) => {
      step = text.startsWith("- ") ? Number(/Step (\d+)/.exec(text)?.[1] ?? step) : stepCount;
      return { step, text };
    });
}
