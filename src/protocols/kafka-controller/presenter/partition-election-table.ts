import type { Language } from "../../../messages/languages.ts";
import { electionTableMessagesOf } from "../../../messages/translations.ts";
import type { Block } from "../../../render/document.ts";
import type { ElectionTable, ElectionTableCell, ElectionTableRow } from "../../../render/election-table/table.ts";
import { sanitize } from "../../../text/strip-control-characters.ts";
import { sidsOf } from "../../../trace/lists.ts";
import { type Segment, viewOf } from "../../../trace/trace-view.ts";
import type { AnyEvent, KafkaTrace } from "../explain/trace-types.ts";
import type { KafkaShortMessages } from "../explain-short.en.ts";
import { messagesOf } from "../translations.ts";

/** With more partitions than this, the table has one column per broker instead of one per partition. */
const maxPartitionColumns = 4;

interface Partition {
  readonly leader: number | null;
  readonly isr: readonly number[];
}

type Partitions = ReadonlyMap<string, Partition>;

export function renderPartitionElectionTable(
  trace: KafkaTrace,
  segments: readonly Segment<AnyEvent>[],
  language: Language,
): Block[] {
  const own = messagesOf(language).short;
  const words = electionTableMessagesOf(language);
  const steps = segments.filter(({ step }) => step !== undefined);
  const [first] = steps;
  if (!first) return [];
  const before = partitionsAt(trace, first.from);
  const names = [...before.keys()];
  const sids = sidsOf(trace.header.cluster.servers);
  const cellsOf = (partitions: Partitions) =>
    names.length > maxPartitionColumns ? countCells(partitions, sids) : leaderCells(partitions, names, own);
  // Before any broker has started, a row with the initial leaders would mislead.
  const isUp = [...viewOf(trace).servers.at(first.from).values()].some(({ presence }) => presence !== "off");
  const rows: ElectionTableRow[] = isUp ? [{ label: words.first, cells: cellsOf(before) }] : [];
  for (const { step, to } of steps) {
    const cells = cellsOf(partitionsAt(trace, to));
    const last = rows.at(-1)?.cells ?? [];
    if (rows.length > 0 && cells.every(({ text }, at) => text === last[at]?.text)) continue;
    const label = own.label(step?.action ?? {}) ?? words.step(step?.action ?? {}, undefined);
    rows.push({ label, cells });
  }
  const columns = names.length > maxPartitionColumns ? sids.map(words.server) : names.map(sanitize);
  const electionTable: ElectionTable = { columns, rows };
  const text = names.length > maxPartitionColumns ? own.partitionsLed(names.length) : own.partitionLeaders;
  return [
    { kind: "subheading", text },
    { kind: "election-table", electionTable, join: (heads) => heads.join(" ") },
  ];
}

/** Returns each partition's state in ZooKeeper just before the event at `index`. */
function partitionsAt({ events }: KafkaTrace, index: number): Partitions {
  const partitions = new Map<string, Partition>();
  events.forEach((event, at) => {
    if (event.type === "partitions") {
      for (const { partition, leader, isr } of event.partitions) partitions.set(partition, { leader, isr });
    } else if (at >= index) return;
    else if (event.type === "partition") partitions.set(event.partition, event);
    else if (event.type === "isr") {
      const { leader = null } = partitions.get(event.partition) ?? {};
      partitions.set(event.partition, { leader, isr: event.isr });
    }
  });
  return partitions;
}

function leaderCells(partitions: Partitions, names: readonly string[], own: KafkaShortMessages): ElectionTableCell[] {
  return names.map((name) => {
    const { leader = null, isr = [] } = partitions.get(name) ?? {};
    const tone = leader === null ? ({ tone: "gone" } as const) : {};
    return { text: own.partition(leader, isr), short: own.partition(leader, []), ...tone };
  });
}

function countCells(partitions: Partitions, sids: readonly number[]): ElectionTableCell[] {
  const leaders = [...partitions.values()].map(({ leader }) => leader);
  return sids.map((sid) => ({ text: String(leaders.filter((leader) => leader === sid).length) }));
}
