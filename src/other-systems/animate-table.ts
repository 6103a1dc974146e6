import { groupBy } from "../core/lists.ts";
import type { Animation, Flight, Scene } from "../core/render/animation.ts";
import { isLinked } from "../core/render/election-table/network-faults.ts";
import { type ElectionTableRow, sidsOfColumns } from "../core/render/election-table/table.ts";
import type { DiagramMessage } from "../core/render/mermaid.ts";
import type { Slide } from "../core/render/picture/slide.ts";
import type { Party } from "../core/trace/format/protocol-events.ts";

/**
 * Reveals one row at a time, with a scene for each of its captions. All protocols except ZooKeeper's own election are
 * animated this way.
 */
export function animateElectionTable(
  slide: Slide,
  captionsByRow: readonly (readonly string[])[],
  messages: readonly DiagramMessage[],
  subject: string | undefined,
): Animation {
  const { columns, parties, rows } = slide.electionTable;
  const scenes = rows.flatMap((row, rowIndex): Scene[] => {
    const { cells, network, label, isIndented } = row;
    const picture = {
      cells,
      network,
      rowCount: rowIndex + 1,
      ...(rowIndex === rows.length - 1 && { isOver: true as const }),
    };
    const [first = label, ...later] = captionsByRow[rowIndex] ?? [];
    const flights = findFirstRequests(row, rows[rowIndex - 1], parties, messages);
    return [
      { caption: first, ...picture, flights, ...(!isIndented && { begins: label }) },
      ...later.map((caption) => ({ caption, ...picture })),
    ];
  });
  const rule = [slide.rule, slide.why].join(" ");
  const sids = sidsOfColumns(slide.electionTable);
  return { subject, title: slide.title.text, rule, columns, sids, rows, scenes };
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
