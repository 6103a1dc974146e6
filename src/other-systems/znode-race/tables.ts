import { serverCell } from "../../core/messages/format-server-lists.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { Block, Cell } from "../../core/render/document.ts";
import type { Symbols } from "../../core/render/style.ts";
import { viewOf } from "../../core/trace/trace-view.ts";
import { renderProtocolElectionTable } from "../election-table.ts";
import { defaultLeaderTitle, type ElectionTableOptions, type Section } from "../presenter.ts";
import { buildZnodeRows, ownerAt, renderFooterSentences, runningCell } from "../zookeeper-clients/tables.ts";
import { znodeMessagesOf } from "../zookeeper-clients/translations.ts";
import {
  collectStepStatistics,
  explain,
  longestDisagreement,
  partitionsOf,
  type RaceFact,
  type RaceTrace,
  type StepStatistics,
  type TracedRaceEvent,
} from "./explain.ts";
import type { Row } from "./messages.en.ts";
import { leaderPath } from "./model.ts";
import { messagesOf } from "./translations.ts";

function isShownInFooter(fact: RaceFact): boolean {
  return fact.kind === "expired" ? fact.znodes > 0 : ["herd", "spread", "fence"].includes(fact.kind);
}

export function electionTable(trace: RaceTrace, options: ElectionTableOptions): Block[] {
  const { language } = options;
  const messages = znodeMessagesOf(language);
  const view = viewOf(trace);
  const path = leaderPath(1);
  const before = trace.header.cluster.leader ?? null;
  return renderProtocolElectionTable(trace, options, {
    leaderTitle: defaultLeaderTitle(language),
    above: messagesOf(language).above(partitionsOf(trace)),
    extraColumn: {
      head: messages.service,
      cell: (index) => ({ text: messages.znodeOf(ownerAt(view, path, before, index)) }),
    },
    cell: (sid, { state }, index) =>
      runningCell(
        view,
        { sid, state, index },
        { leads: messages.leads, follows: { text: messages.watches } },
        messages,
      ),
    elected: messages.leadsNow,
    rows: (segment) => buildZnodeRows(view, segment, path, messages),
    below: (segments) => renderFooterSentences(explain(trace), messagesOf(language).short, isShownInFooter, segments),
  });
}

type Events = RaceTrace["events"];

interface Line {
  readonly t: number;
  /** Empty if the row is about ZooKeeper itself. */
  readonly sids: number[];
  readonly row: Row;
}

/** Renders a timeline of partition 1, and a table of totals. */
export function stepTables(
  part: Section<TracedRaceEvent>,
  trace: RaceTrace,
  language: Language,
  signs: Symbols,
): Block[] {
  const { events } = part;
  const messages = messagesOf(language).table;
  const lines = linesOf(events);
  if (lines.length === 0) return [{ kind: "line", text: messages.nothing, tone: "quiet" }];
  const partitions = partitionsOf(trace);
  const start = events[0]?.t ?? 0;
  const rows = lines.map(({ t, sids, row }) => [
    cell(`${t - start} ms`),
    cell(sids.length === 0 ? "ZooKeeper" : serverCell(sids)),
    cell(messages.row(row)),
  ]);
  const statistics = collectStepStatistics(part);
  const blocks: Block[] = [];
  if (partitions > 1) blocks.push({ kind: "subheading", text: messages.firstPartition(leaderPath(1)) });
  blocks.push({ kind: "table", table: { head: messages.head, rows, flexible: 1 } });
  const numbers = numberRows(statistics, partitions, language, signs);
  if (statistics.tried + statistics.fired === 0) return blocks;
  if (partitions > 1) blocks.push({ kind: "subheading", text: messages.allPartitions(partitions) });
  blocks.push({ kind: "table", table: { head: messages.numbersHead, rows: numbers, flexible: 1 } });
  return blocks;
}

function cell(text: string): Cell {
  return [{ text }];
}

function numberRows(statistics: StepStatistics, partitions: number, language: Language, { arrow }: Symbols): Cell[][] {
  const { numbers } = messagesOf(language).table;
  const { before, after, fired, tried, refused, messages, won } = statistics;
  const rows: [string, ...string[]][] = [
    [numbers.fired, String(fired)],
    [numbers.held, before === after ? String(after) : `${before} ${arrow} ${after}`],
    [numbers.tried, String(tried)],
    [numbers.refused, String(refused)],
    [numbers.messages, String(messages)],
  ];
  if (partitions > 1 && won.size > 0) {
    const shares = [...won].sort(([a], [b]) => a - b);
    rows.push([numbers.won, ...shares.map(([sid, count]) => `S${sid}: ${count}`)]);
  }
  const worst = longestDisagreement(statistics);
  if (worst > 0) rows.push([numbers.views, `${worst} ms`]);
  return rows.map(([name, ...values]) => [cell(name), values.map((text) => ({ text }))]);
}

function linesOf(events: Events): Line[] {
  const lines: Line[] = [];
  for (const event of events) {
    const converted = lineOf(event, events);
    if (!converted) continue;
    const { sid, row } = converted;
    const last = lines.at(-1);
    const same = last?.t === event.t && sid !== null && JSON.stringify(last.row) === JSON.stringify(row);
    if (same) last.sids.push(sid);
    else lines.push({ t: event.t, sids: sid === null ? [] : [sid], row });
  }
  return lines;
}

/** Returns null if the event is not shown. `sid` is null in a row about ZooKeeper itself. */
function lineOf(event: Events[number], events: Events): { sid: number | null; row: Row } | null {
  switch (event.type) {
    case "state":
      if (event.to === "DOWN") return { sid: event.sid, row: { kind: "crash" } };
      return event.to === "LEADING" ? { sid: event.sid, row: { kind: "leads" } } : null;
    case "session":
      if (event.change === "opened") return { sid: event.sid, row: { kind: "connects" } };
      if (event.change === "disconnected") {
        return { sid: null, row: { kind: "breaks", of: event.sid, dropped: event.dropped } };
      }
      return { sid: null, row: { kind: "expires", of: event.sid, znodes: countDeletedZnodes(event.session, events) } };
    case "watch":
      if (event.path !== leaderPath(1)) return null;
      return { sid: event.sid, row: { kind: event.change === "fired" ? "fires" : "watches" } };
    case "znode":
      if (event.path !== leaderPath(1) || event.change !== "created") return null;
      return { sid: event.owner, row: { kind: "first" } };
    case "refused":
      if (event.path !== leaderPath(1) || event.request !== "create") return null;
      return { sid: event.sid, row: { kind: "late", leader: event.owner } };
    case "view":
      if (event.partition !== 1) return null;
      if (event.why === "session-expired") return { sid: event.sid, row: { kind: "learns" } };
      return event.why === "read" ? { sid: event.sid, row: { kind: "reads", leader: event.leader } } : null;
    default:
      return null;
  }
}

function countDeletedZnodes(session: number, events: Events): number {
  return events.filter((event) => {
    return event.type === "znode" && event.change === "deleted" && event.session === session && event.why !== "request";
  }).length;
}
