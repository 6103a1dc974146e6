import { type Animation, type Flight, type Scene, splitIntoCaptions } from "../core/render/animation.ts";
import type { Block } from "../core/render/document.ts";
import { isLinked } from "../core/render/election-table/network-faults.ts";
import { type ElectionTableRow, labelWithCount, sidsOfColumns } from "../core/render/election-table/table.ts";
import type { DiagramMessage } from "../core/render/mermaid.ts";
import { buildSlide } from "../core/render/picture/slide.ts";
import type { Party } from "../core/trace/format/protocol-events.ts";
import { groupBy } from "../core/trace/lists.ts";

/** Reveals one row at a time. All protocols except ZooKeeper's own election are animated this way. */
export function animateElectionTable(
  blocks: readonly Block[],
  messages: readonly DiagramMessage[],
  subject: string | undefined,
): Animation | undefined {
  const slide = buildSlide(blocks);
  if (!slide) return undefined;
  const { columns, parties, rows } = slide.electionTable;
  const after = blocks.slice(blocks.findIndex(({ kind }) => kind === "election-table") + 1);
  const notes = after.flatMap((block) => ("text" in block && block.text !== "" ? splitIntoCaptions(block.text) : []));
  const scenes = rows.map(
    (row, at): Scene => ({
      caption: row.isIndented
        ? [labelWithCount(row), ...describeChanges(row, rows[at - 1], columns)].join(" · ")
        : row.label,
      cells: row.cells,
      rowCount: at + 1,
      network: row.network,
      flights: findFirstRequests(row, rows[at - 1], parties, messages),
      ...(!row.isIndented && { begins: row.label }),
      ...(at === rows.length - 1 && { isOver: true }),
    }),
  );
  const { cells = [], network } = rows.at(-1) ?? {};
  const ending = notes.map((caption): Scene => ({ caption, cells, network, rowCount: rows.length, isOver: true }));
  const rule = [slide.rule, slide.why].join(" ");
  const sids = sidsOfColumns(slide.electionTable);
  return { subject, title: slide.title.text, rule, columns, sids, rows, scenes: [...scenes, ...ending] };
}

function describeChanges(
  row: ElectionTableRow,
  above: ElectionTableRow | undefined,
  columns: readonly string[],
): string[] {
  const changed = row.cells.flatMap(({ text }, column) =>
    text === above?.cells[column]?.text ? [] : [{ text, name: columns[column] ?? "" }],
  );
  return groupBy(changed, ({ text }) => text).map(
    (same) => `${same.map(({ name }) => name).join(", ")}: ${same[0].text}`,
  );
}

/** The first request since the previous row, and all with the same text, such as "RequestVote(term 2)". */
function findFirstRequests(
  row: ElectionTableRow,
  above: ElectionTableRow | undefined,
  parties: readonly (Party | undefined)[],
  messages: readonly DiagramMessage[],
): Flight[] {
  const requests = messages.filter(
    ({ line, kind }) => line > (above?.line ?? 1) && line <= (row.line ?? 0) && kind !== "reply",
  );
  const flights = requests.flatMap(({ text, ...ends }): Flight[] => {
    const from = parties.indexOf(ends.from);
    const to = parties.indexOf(ends.to);
    if (from < 0 || to < 0 || from === to || text !== requests[0]?.text) return [];
    return [{ from, to, text, fate: isLinked(row.network, from, to) ? "sent" : "lost" }];
  });
  return groupBy(flights, ({ from, to }) => `${from} ${to}`).map(([flight]) => flight);
}
