import { sidsOf } from "../../core/lists.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { Block, Cell } from "../../core/render/document.ts";
import type { Symbols } from "../../core/render/style.ts";
import { sanitize } from "../../core/text/strip-control-characters.ts";
import { lineOf, type Range, viewOf } from "../../core/trace/trace-view.ts";
import type { Section } from "../presenter.ts";
import { countRecords, findWrittenRecords } from "./explain-records.ts";
import { type EventOf, groupByKey, type KafkaTrace, type KafkaView, sumOf, type TracedEvent } from "./facts.ts";
import { leaderChanges } from "./leader-changes.ts";
import type { Messages } from "./messages.en.ts";
import { isStoppedAt, partitionsAt } from "./partition-states.ts";
import { messagesOf } from "./translations.ts";
import { controllerPath } from "./znodes.ts";

type TableMessages = Messages["table"];

/** With more partitions than this, the table is cut to `shortenedRowCount` rows. */
const maxRows = 12;
const shortenedRowCount = 6;

export function stepTables(part: Section<TracedEvent>, trace: KafkaTrace, language: Language, signs: Symbols): Block[] {
  const messages = messagesOf(language).table;
  const view = viewOf(trace);
  return [
    ...endedLines(view, part, messages),
    ...raceBlocks(view, part, messages),
    ...watchLine(view, part, messages),
    ...fencedLines(view, part, messages),
    ...partitionBlocks(trace, part, messages, signs),
    ...recordLines(trace, part, messages),
  ];
}

function line(text: string, tone?: "bad"): Block {
  return tone ? { kind: "line", text, tone } : { kind: "line", text };
}

const cell = (text: string): Cell => [{ text }];

function endedLines(view: KafkaView, part: Range, messages: TableMessages): Block[] {
  const start = view.trace.events[part.from]?.t ?? 0;
  return view.ofType("session", part).flatMap(({ event }) => {
    if (event.change !== "expired" && event.change !== "closed") return [];
    const controller = view
      .ofType("znode", part)
      .some(
        ({ event: znode }) =>
          znode.path === controllerPath && znode.change === "deleted" && znode.session === event.session,
      );
    return [line(messages.ended(event.sid, event.t - start, controller))];
  });
}

function raceBlocks(view: KafkaView, part: Range, messages: TableMessages): Block[] {
  const start = view.trace.events[part.from]?.t ?? 0;
  const controllerEvents = view.ofType("controller", part).map(({ event }) => event);
  const attempts = controllerEvents.flatMap((event, at) => {
    if (event.change !== "attempt") return [];
    const answer = controllerEvents
      .slice(at + 1)
      .find(({ sid, change }) => sid === event.sid && (change === "elected" || change === "lost-race"));
    const { sid, t } = event;
    return [
      { t, won: answer?.change === "elected", cells: [`S${sid}`, `${t - start} ms`, outcomeText(answer, messages)] },
    ];
  });
  if (attempts.length === 0) return [];
  // Within one millisecond, list the winner first, because ZooKeeper received its request first.
  const rows = attempts.sort((a, b) => a.t - b.t || Number(b.won) - Number(a.won)).map(({ cells }) => cells.map(cell));
  return [
    { kind: "subheading", text: messages.raceTitle },
    { kind: "table", table: { head: messages.race, rows, flexible: undefined } },
  ];
}

function outcomeText(answer: EventOf<"controller"> | undefined, messages: TableMessages): string {
  if (answer?.change === "elected" && answer.epoch !== null) return messages.won(answer.epoch);
  return answer?.change === "lost-race" ? messages.late(answer.winner ?? null) : messages.cut;
}

function watchLine(view: KafkaView, part: Range, messages: TableMessages): Block[] {
  const watches = view.ofType("watch", part).map(({ event }) => event);
  const fired = watches.filter(({ change, path }) => change === "fired" && path === controllerPath);
  if (fired.length === 0) return [];
  const count = (change: string) => fired.filter(({ event }) => event === change).length;
  const elected = view.ofType("controller", part).at(-1)?.event.change === "elected";
  return [line(messages.watches(count("deleted"), count("created"), watches.at(-1)?.held ?? 0, elected))];
}

function fencedLines(view: KafkaView, part: Range, messages: TableMessages): Block[] {
  const refused = view.ofType("fenced", part).map(({ event }) => event);
  return groupByKey(refused, ({ from, epoch, current }) => [from, epoch, current]).map((group) => {
    const [{ from, epoch, current }] = group;
    const by = sidsOf(group);
    return line(messages.fenced(from, epoch, by, current));
  });
}

interface Row {
  readonly partition: string;
  readonly replicas: readonly number[];
  /** Before the scenario step, and then after each change. */
  readonly isrs: readonly (readonly number[])[];
  readonly leaders: readonly (number | null)[];
  readonly why: readonly string[];
}

function rowsOf(trace: KafkaTrace, part: Section<TracedEvent>, messages: TableMessages): Row[] {
  const rows = new Map<string, Row>();
  trace.events.slice(0, part.to).forEach((event, at) => {
    const isInStep = at >= part.from;
    if (event.type === "partitions") {
      for (const initial of event.partitions) rows.set(initial.partition, initialRow(initial));
    } else if (event.type === "partition") {
      const cause = describeCause(trace, event, at, messages);
      const row = withNewLeader(isInStep ? rows.get(event.partition) : undefined, event, cause);
      rows.set(event.partition, isInStep ? row : { ...row, why: [] });
    } else if (event.type === "isr") {
      const row = rows.get(event.partition);
      if (row) rows.set(event.partition, isInStep ? withNewIsr(row, event, messages) : { ...row, isrs: [event.isr] });
    } else if (event.type === "kept" && isInStep) {
      markKept(rows, event, messages);
    }
  });
  return withoutStoppedLeaders([...rows.values()], trace, part, messages);
}

/** Ends a row with no leader if ZooKeeper still lists one that is not running. */
function withoutStoppedLeaders(rows: readonly Row[], trace: KafkaTrace, part: Range, messages: TableMessages): Row[] {
  const before = partitionsAt(trace, part.from);
  return rows.map((row) => {
    const listed = row.leaders.at(-1) ?? null;
    if (listed === null || !isStoppedAt(trace, listed, part.to)) return row;
    const isUnchanged = row.why.length === 0 && before.get(row.partition)?.leader === null;
    if (isUnchanged) return { ...row, leaders: [null] };
    return { ...row, leaders: [...row.leaders, null], why: [...row.why, messages.notRunning(listed)] };
  });
}

function initialRow({ partition, replicas, isr, leader }: EventOf<"partitions">["partitions"][number]): Row {
  return { partition, replicas, isrs: [isr], leaders: [leader], why: [] };
}

function markKept(rows: Map<string, Row>, { partitions, selector }: EventOf<"kept">, messages: TableMessages): void {
  const why = [messages.by(selector, messages.keeps)];
  for (const name of partitions) {
    const row = rows.get(name);
    if (row?.why.length === 0 && row.leaders.at(-1) !== null) rows.set(name, { ...row, why });
  }
}

function describeCause(trace: KafkaTrace, event: EventOf<"partition">, index: number, messages: TableMessages): string {
  const { leader, selector, reason } = event;
  const picksStopped = reason === "in-sync" && leader !== null && isStoppedAt(trace, leader, index);
  const why = picksStopped ? messages.seemsLive(leader) : messages.why[reason];
  return selector === null ? why : messages.by(selector, why);
}

function withNewLeader(row: Row | undefined, event: EventOf<"partition">, cause: string): Row {
  const { partition, replicas, isr, leader } = event;
  const { isrs = [], leaders = [], why = [] } = row ?? {};
  return { partition, replicas, isrs: [...isrs, isr], leaders: [...leaders, leader], why: [...why, cause] };
}

function withNewIsr(row: Row, { isr, isrWas }: EventOf<"isr">, messages: TableMessages): Row {
  const cause = isr.length > isrWas.length ? messages.caughtUp : messages.lagged;
  return { ...row, isrs: [...row.isrs, isr], why: [...row.why, cause] };
}

/** A table cell shows at most this many changes, as in "S1 → S2 → S3". With more, it shows "S1 → … → S4". */
const maxChanges = 2;

/** Formats a sequence of values, for example "3,1,2 → 1,2 → 4,1,2". */
function changesText<V>(values: readonly V[], text: (value: V) => string, arrow: string): string {
  const texts = values.map(text).filter((one, at, all) => one !== all[at - 1]);
  const shown = texts.length <= maxChanges + 1 ? texts : [texts[0], "…", texts.at(-1)];
  return shown.join(` ${arrow} `);
}

function partitionBlocks(
  trace: KafkaTrace,
  part: Section<TracedEvent>,
  messages: TableMessages,
  { arrow }: Symbols,
): Block[] {
  const rows = rowsOf(trace, part, messages);
  if (rows.every(({ why }) => why.length === 0) && part.from > 1) return [];
  const shown = rows.length <= maxRows ? rows : rows.slice(0, shortenedRowCount);
  const list = (sids: readonly number[]) => sids.map((sid) => `S${sid}`).join(",");
  const named = (sid: number | null) => (sid === null ? messages.nobody : `S${sid}`);
  const cells = shown.map(({ partition, replicas, isrs, leaders, why }): Cell[] => [
    cell(sanitize(partition)),
    cell(list(replicas)),
    cell(changesText(isrs, list, arrow)),
    cell(changesText(leaders, named, arrow)),
    cell(messages.reasons(why.filter((one, at) => one !== why[at - 1]))),
  ]);
  const blocks: Block[] = [
    { kind: "subheading", text: messages.partitionsTitle },
    { kind: "table", table: { head: messages.partitions, rows: cells, flexible: 4 } },
  ];
  if (rows.length > shown.length) {
    blocks.push(line(messages.more(rows.length - shown.length)), countsTable(rows, messages));
  }
  const offline = rows.filter(({ leaders }) => leaders.at(-1) === null).map(({ partition }) => sanitize(partition));
  if (offline.length > 0) blocks.push(line(messages.offline(fewNames(offline)), "bad"));
  return blocks;
}

function fewNames(names: readonly string[]): string {
  return names.length <= shortenedRowCount
    ? names.join(", ")
    : `${names.slice(0, shortenedRowCount).join(", ")} … (${names.length})`;
}

function countsTable(rows: readonly Row[], messages: TableMessages): Block {
  const led = ({ leaders }: Row) => leaders[0] ?? null;
  const leads = ({ leaders }: Row) => leaders.at(-1) ?? null;
  const all = [...new Set(rows.flatMap((row) => [led(row), leads(row)]))].sort(
    (a, b) => (a ?? Number.POSITIVE_INFINITY) - (b ?? Number.POSITIVE_INFINITY),
  );
  const cells = all.map((sid): Cell[] => [
    cell(sid === null ? messages.nobody : `S${sid}`),
    cell(String(rows.filter((row) => led(row) === sid).length)),
    cell(String(rows.filter((row) => leads(row) === sid).length)),
  ]);
  return { kind: "table", table: { head: messages.counts, rows: cells, flexible: undefined } };
}

function recordLines(trace: KafkaTrace, part: Section<TracedEvent>, messages: TableMessages): Block[] {
  const records = viewOf(trace).ofType("records", part);
  const { appended, committed: done } = findWrittenRecords(records);
  const blocks = appended.length > 0 ? [line(messages.written(countRecords(appended), countRecords(done)))] : [];
  const stepChanges = leaderChanges(trace.events).filter(
    (own) => own.line >= lineOf(part.from) && own.line < lineOf(part.to),
  );
  const committed = sumOf(stepChanges, ({ committedLost }) => committedLost);
  const lost = sumOf(stepChanges, (own) => own.lost);
  const kept = sumOf(stepChanges, (own) => own.kept);
  if (committed > 0) return [...blocks, line(messages.lost(committed, lost), "bad")];
  return kept + lost > 0 ? [...blocks, line(messages.uncommitted(kept, lost))] : blocks;
}
