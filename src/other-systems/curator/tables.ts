import type { Language } from "../../core/messages/languages.ts";
import type { Block, Cell } from "../../core/render/document.ts";
import type { Symbols } from "../../core/render/style.ts";
import { viewOf } from "../../core/trace/trace-view.ts";
import { renderProtocolElectionTable } from "../election-table.ts";
import { defaultLeaderTitle, type ElectionTableOptions } from "../presenter.ts";
import * as znodeRows from "../zookeeper-clients/tables.ts";
import { renderFooterSentences, runningCell } from "../zookeeper-clients/tables.ts";
import { znodeMessagesOf } from "../zookeeper-clients/translations.ts";
import { explain } from "./explain.ts";
import type { Messages } from "./messages.en.ts";
import { type CuratorTrace, isSelector, nameOf, optionsOf, type Place } from "./model.ts";
import { messagesOf, shortFactsOf } from "./translations.ts";

type Events = CuratorTrace["events"];
type TableMessages = Messages["table"];

const maxServersInCell = 6;
const footerKinds = ["expired", "stopped", "led-on", "closed", "woken", "fence"];
const cell = (text: string): Cell => [{ text }];

/** Renders the whole run: one column per server, and one for the queue. */
export function electionTable(trace: CuratorTrace, options: ElectionTableOptions): Block[] {
  const { language } = options;
  const messages = messagesOf(language);
  const znodeMessages = znodeMessagesOf(language);
  const view = viewOf(trace);
  const queues = view.ofType("queue");
  const queueBefore = (index: number) =>
    (queues.findLast((queue) => queue.index < index) ?? queues[0])?.event.places.map(({ sid }) => sid) ?? [];
  const followerCell = (sid: number, queue: number[]) => {
    const ahead = queue[queue.indexOf(sid) - 1];
    if (ahead !== undefined) return { text: znodeMessages.watchesWhom(ahead), short: znodeMessages.waits };
    return { text: queue[0] === sid ? znodeMessages.first : znodeMessages.waits };
  };

  return renderProtocolElectionTable(trace, options, {
    leaderTitle: defaultLeaderTitle(language),
    above: [messages.rule(isSelector(optionsOf(trace)))],
    extraColumn: {
      head: znodeMessages.lineOf,
      cell: (index) => ({ text: znodeMessages.line(queueBefore(index), maxServersInCell) }),
    },
    cell(sid, { state }, index) {
      const follows = followerCell(sid, queueBefore(index));
      return runningCell(view, { sid, state, index }, { leads: znodeMessages.leads, follows }, znodeMessages);
    },
    step: messages.command,
    elected: znodeMessages.leadsNow,
    rows: (range) =>
      znodeRows
        .serviceEventsOfType(view, "znode", range)
        .filter(({ event }) => event.change === "deleted" && event.owner !== null && event.why === "session-expired")
        .map((deletion) => znodeRows.buildDeletionRow(view, deletion, znodeMessages)),
    below(segments) {
      const messages = shortFactsOf(language);
      return renderFooterSentences(explain(trace), messages, ({ kind }) => footerKinds.includes(kind), segments);
    },
  });
}

/** Renders one scenario step: the turns of a selector if there were any, and otherwise the queue. */
export function stepTable({ events }: { events: Events }, trace: CuratorTrace, language: Language, signs: Symbols) {
  const messages = messagesOf(language).table;
  const change = (from: string | number, to: string | number) =>
    from === to ? `${to}` : `${from} ${signs.arrow} ${to}`;
  const turns = isSelector(optionsOf(trace)) ? turnRows(events, messages) : [];
  const [head, rows] =
    turns.length > 0 ? [messages.turnsHead, turns] : [messages.head, queueRows(events, messages, change)];
  const fired = events.filter((event) => event.type === "watch" && event.change === "fired").length;
  const held = events.flatMap((event) => ("held" in event ? [event.held] : []));

  const table: Block = { kind: "table", table: { head, rows, flexible: undefined } };
  const watches: Block = { kind: "line", text: messages.watches(fired, change(held[0] ?? 0, held.at(-1) ?? 0)) };
  return rows.length > 0 ? [table, watches] : [watches];
}

function queueRows(events: Events, messages: TableMessages, change: (from: string, to: string) => string): Cell[][] {
  const queues = events.flatMap((event) => (event.type === "queue" ? [event.places] : []));
  const before = queues[0] ?? [];
  const after = queues.at(-1) ?? [];
  const placeLabel = (index: number) => (index < 0 ? "-" : String(index + 1));
  return znodeHistories(events, messages).map(({ sid, znode, lines }) => {
    const from = before.findIndex((place) => place.znode === znode);
    const to = after.findIndex((place) => place.znode === znode);
    const ahead = before[from - 1];
    const texts = [change(placeLabel(from), placeLabel(to)), `S${sid}`, znode, ahead ? `S${ahead.sid}` : ""];
    return [...texts.map(cell), lines];
  });
}

/** Lists what happened to each znode. An event of a server, such as a crash, goes under its newest znode. */
function znodeHistories(events: Events, { after, happens }: TableMessages) {
  const histories: (Place & { lines: { text: string }[] })[] = [];
  const ofZnode = (znode: string) => histories.find((history) => history.znode === znode);
  const ofServer = (sid: number) => histories.findLast((history) => history.sid === sid);
  const start = events[0]?.t ?? 0;
  let queue: readonly Place[] = [];
  const line = (t: number, what: string) => ({ text: after(t - start, what) });

  for (const event of events) {
    if (event.type === "queue") {
      queue = event.places;
      histories.push(...queue.filter(({ znode }) => !ofZnode(znode)).map((place) => ({ ...place, lines: [] })));
    } else if (event.type === "znode" && event.owner !== null) {
      const znode = nameOf(event.path);
      const deleted = event.why === "session-expired" ? happens.expired : happens.deleted;
      if (event.change === "created")
        histories.push({ sid: event.owner, znode, lines: [line(event.t, happens.created)] });
      if (event.change === "deleted") ofZnode(znode)?.lines.push(line(event.t, deleted));
    } else if (event.type === "watch" || event.type === "state") {
      const what = describeServerEvent(event, queue, happens);
      if (what) ofServer(event.sid)?.lines.push(line(event.t, what));
    }
  }
  return histories;
}

function describeServerEvent(
  event: Extract<Events[number], { type: "watch" | "state" }>,
  queue: readonly Place[],
  happens: TableMessages["happens"],
): string | undefined {
  if (event.type === "watch") {
    if (event.change === "fired") return happens.woken;
    const watched = event.change === "set" && queue.find(({ znode }) => znode === nameOf(event.path));
    return watched ? happens.watches(watched.sid) : undefined;
  }
  if (event.to === "DOWN") return happens.crash;
  if (event.to === "LEADING") return happens.leads;
  return event.reason === "suspended" || event.reason === "closed" ? happens[event.reason] : undefined;
}

function turnRows(events: Events, { after, turnEnds }: TableMessages): Cell[][] {
  const turns: { sid: number; began?: string; ended?: string }[] = [];
  const start = events[0]?.t ?? 0;
  for (const event of events) {
    if (event.type !== "turn" && !(event.type === "state" && event.to === "DOWN")) continue;
    const { sid, t } = event;
    const change = event.type === "turn" ? event.change : "crash";
    if (change === "begins") {
      turns.push({ sid, began: `${t - start} ms` });
      continue;
    }
    const ended = after(t - start, turnEnds[change]);
    const open = turns.findLast((turn) => turn.sid === sid && turn.ended === undefined);
    if (open) open.ended = ended;
    else if (event.type === "turn" || event.from === "LEADING") turns.push({ sid, ended });
  }
  return turns.map(({ sid, began = "", ended = "" }) => [`S${sid}`, began, ended].map(cell));
}
