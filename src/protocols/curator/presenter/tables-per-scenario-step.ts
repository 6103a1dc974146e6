import type { Language } from "../../../locales/languages.ts";
import type { Symbols } from "../../../render/colour-width-and-language.ts";
import type { Block, Cell } from "../../../render/document-element-types.ts";
import type { Section } from "../../api/protocol-output-interface.ts";
import {
  type CuratorTrace,
  findQueues,
  nameOf,
  optionsOf,
  type QueuePlace,
  type TracedCuratorEvent,
} from "../explain/explanation-types.ts";
import type { CuratorTraceEvent } from "./en/explain-full.ts";
import { messagesOf } from "./translations.ts";

/**
 * Renders one scenario step as a table. For LeaderLatch, it shows the queue before and after the step. For
 * LeaderSelector, it shows when each server led.
 */
export function renderSection(
  { events }: Section<TracedCuratorEvent>,
  trace: CuratorTrace,
  language: Language,
  signs: Symbols,
): Block[] {
  const curatorEvents = events as readonly TracedCuratorEvent[];
  const { table } = messagesOf(language).words;
  const blocks = optionsOf(trace).recipe === "LeaderSelector" ? renderTurnsTable(curatorEvents, language) : [];
  const fired = curatorEvents.filter((event) => event.type === "watch" && event.change === "fired").length;
  const rows = rowsOf(curatorEvents, language, signs);
  if (blocks.length === 0 && rows.length > 0) {
    blocks.push({ kind: "table", table: { head: table.head, rows, flexible: undefined } });
  }
  const held = curatorEvents.flatMap((event) => ("held" in event ? [event.held] : []));
  const [before = 0, after = before] = [held[0], held.at(-1)];
  const text = table.watches(fired, before === after ? String(after) : `${before} ${signs.arrow} ${after}`);
  return [...blocks, { kind: "line", text }];
}

function rowsOf(events: readonly TracedCuratorEvent[], language: Language, { arrow }: Symbols): Cell[][] {
  const { table } = messagesOf(language).words;
  const { before, after } = findQueues(events);
  const placeIn = (places: readonly QueuePlace[], znode: string) => {
    const place = places.findIndex((other) => other.znode === znode);
    return place < 0 ? "-" : String(place + 1);
  };
  const start = events[0]?.t ?? 0;
  return buildZnodeHistories(events).map(({ sid, znode, happenings }) => {
    const places = [placeIn(before, znode), placeIn(after, znode)];
    const [placeBefore, placeAfter] = places;
    const ahead = before[before.findIndex((place) => place.znode === znode) - 1];
    const eventLines = happenings.map(({ t, happening }) => ({
      text: table.after(t - start, table.happens(happening)),
    }));
    return [
      [{ text: placeBefore === placeAfter ? (placeBefore ?? "") : places.join(` ${arrow} `) }],
      [{ text: `S${sid}` }],
      [{ text: znode }],
      [{ text: ahead ? `S${ahead.sid}` : "" }],
      eventLines,
    ];
  });
}

interface ZnodeHistory extends QueuePlace {
  readonly happenings: { readonly t: number; readonly happening: CuratorTraceEvent }[];
}

/**
 * Groups the events of a Curator election by znode. An event that concerns a server, such as a crash, is listed under
 * the last znode that this server created.
 */
function buildZnodeHistories(events: readonly TracedCuratorEvent[]): ZnodeHistory[] {
  const histories: ZnodeHistory[] = [];
  let places: readonly QueuePlace[] = [];
  const newest = (sid: number) => histories.findLast((history) => history.sid === sid);
  for (const event of events) {
    const { t } = event;
    const add = (history: ZnodeHistory | undefined, happening: CuratorTraceEvent) =>
      history?.happenings.push({ t, happening });
    switch (event.type) {
      case "queue":
        places = event.places;
        for (const place of places) {
          if (!histories.some(({ znode }) => znode === place.znode)) histories.push({ ...place, happenings: [] });
        }
        break;
      case "znode": {
        if (event.owner === null) break;
        const znode = nameOf(event.path);
        if (event.change === "created") {
          const history = { sid: event.owner, znode, happenings: [] };
          histories.push(history);
          add(history, { kind: "created" });
        } else if (event.change === "deleted") {
          const history = histories.find((other) => other.znode === znode);
          add(history, { kind: event.why === "session-expired" ? "expired" : "deleted" });
        }
        break;
      }
      case "watch": {
        if (event.change === "fired") {
          add(newest(event.sid), { kind: "woken" });
          break;
        }
        if (event.change === "removed") break;
        const watched = places.find(({ znode }) => znode === nameOf(event.path));
        if (watched) add(newest(event.sid), { kind: "watches", sid: watched.sid });
        break;
      }
      case "state": {
        const happening = classifyStateChange(event.to, event.reason);
        if (happening) add(newest(event.sid), { kind: happening });
        break;
      }
      default:
        break;
    }
  }
  return histories;
}

function classifyStateChange(to: string, reason: string): "crash" | "leads" | "suspended" | "closed" | undefined {
  if (to === "DOWN") return "crash";
  if (to === "LEADING") return "leads";
  return reason === "suspended" || reason === "closed" ? reason : undefined;
}

function renderTurnsTable(events: readonly TracedCuratorEvent[], language: Language): Block[] {
  const { table } = messagesOf(language).words;
  const rows: string[][] = [];
  const start = events[0]?.t ?? 0;
  for (const event of events) {
    if (event.type === "turn" && event.change === "begins") rows.push([`S${event.sid}`, `${event.t - start} ms`, ""]);
    else if (event.type === "turn" || (event.type === "state" && (event.to as string) === "DOWN")) {
      const how = event.type === "state" ? "crash" : event.change === "ends" ? "ends" : "interrupted";
      const open = rows.findLast(([sid, , end]) => sid === `S${event.sid}` && end === "");
      const end = table.after(event.t - start, table.turnEnds(how));
      if (open) open[2] = end;
      else if (event.type === "turn" || event.from === "LEADING") rows.push([`S${event.sid}`, "", end]);
    }
  }
  if (rows.length === 0) return [];
  const cells = rows.map((row) => row.map((text) => [{ text }]));
  return [{ kind: "table", table: { head: table.turnsHead, rows: cells, flexible: undefined } }];
}
