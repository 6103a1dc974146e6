import { firstTimeTest } from "../../core/lists.ts";
import type { Block } from "../../core/render/document.ts";
import type { ElectionTableCell } from "../../core/render/election-table/table.ts";
import type { ArrowLabel } from "../../core/render/mermaid.ts";
import type { ServerState } from "../../core/trace/format/events.ts";
import type { AnyEvent, MessageEvent } from "../../core/trace/format/protocol-events.ts";
import type { Range, TraceView } from "../../core/trace/trace-view.ts";
import type { Fact, ProtocolExplanation, ShortFactMessages } from "../presenter.ts";
import type { ProtocolRow } from "../step-rows.ts";
import { absenceOf } from "./explain.ts";
import type { ZnodeElectionTableMessages } from "./messages.en.ts";
import type { ZnodeEvent } from "./model.ts";

/** Returns undefined for the default cell. */
export function runningCell<E extends AnyEvent>(
  view: TraceView<E>,
  { sid, state, index }: { readonly sid: number; readonly state: ServerState; readonly index: number },
  roleCells: { readonly leads: string; readonly follows: ElectionTableCell },
  messages: ZnodeElectionTableMessages,
): ElectionTableCell | undefined {
  if (state === "LEADING") return { text: roleCells.leads, tone: "leads" };
  if (absenceOf(view, sid, index) === "cut-off") return { text: messages.cutOff, tone: "gone" };
  if (state === "FOLLOWING") return roleCells.follows;
  return state === "LOOKING" ? { text: messages.waits } : undefined;
}

type ServiceEventOf<T extends ZnodeEvent["type"]> = Extract<ZnodeEvent, { type: T }> & { readonly t: number };

interface IndexedEvent<T extends ZnodeEvent["type"]> {
  readonly event: ServiceEventOf<T>;
  readonly index: number;
}

export function serviceEventsOfType<E extends AnyEvent, T extends ZnodeEvent["type"]>(
  view: TraceView<E>,
  type: T,
  range?: Range,
): IndexedEvent<T>[] {
  return (view as unknown as TraceView<AnyEvent>).ofType(type, range) as unknown as IndexedEvent<T>[];
}

/** Returns the znode's owner just before event `index`, or null if the znode does not exist. */
export function ownerAt<E extends AnyEvent>(
  view: TraceView<E>,
  path: string,
  initialOwner: number | null,
  index: number,
): number | null {
  const last = serviceEventsOfType(view, "znode", { from: 0, to: index }).findLast(
    ({ event }) => event.path === path && event.change !== "changed",
  );
  if (!last) return initialOwner;
  return last.event.change === "created" ? last.event.owner : null;
}

export function buildZnodeRows<E extends AnyEvent>(
  view: TraceView<E>,
  range: Range,
  path: string,
  messages: ZnodeElectionTableMessages,
): ProtocolRow[] {
  return serviceEventsOfType(view, "znode", range).flatMap(({ event, index }): ProtocolRow[] => {
    if (event.path !== path) return [];
    if (event.change === "deleted") return [buildDeletionRow(view, { event, index }, messages)];
    return event.change === "created" ? raceRow(view, range, { event, index }, messages) : [];
  });
}

export function buildDeletionRow<E extends AnyEvent>(
  view: TraceView<E>,
  { event, index }: IndexedEvent<"znode">,
  messages: ZnodeElectionTableMessages,
): ProtocolRow {
  const { first, last } = findSimultaneousEvents(view, index);
  const fired = serviceEventsOfType(view, "watch", { from: first, to: last + 1 }).filter(
    ({ event: watch }) => watch.change === "fired" && watch.path === event.path,
  );
  const woken = fired.map(({ event: { sid } }): [number, ElectionTableCell] => [sid, { text: messages.woken }]);
  return { index: first, at: last + 1, label: messages.ends(event.owner ?? 0, event.why), cells: new Map(woken) };
}

/** The events in the same millisecond and scenario step as event `index`. */
function findSimultaneousEvents<E extends AnyEvent>(
  view: TraceView<E>,
  index: number,
): { readonly first: number; readonly last: number } {
  const events = view.trace.events as readonly AnyEvent[];
  const t = events[index]?.t;
  let first = index;
  let last = index;
  while (events[first - 1]?.t === t && events[first - 1]?.type !== "step") first--;
  while (events[last + 1]?.t === t && events[last + 1]?.type !== "step") last++;
  return { first, last };
}

/** Returns no row if only one server tried to create the znode. */
function raceRow<E extends AnyEvent>(
  view: TraceView<E>,
  range: Range,
  { event, index }: IndexedEvent<"znode">,
  messages: ZnodeElectionTableMessages,
): ProtocolRow[] {
  const { path, owner } = event;
  const next = serviceEventsOfType(view, "znode", { from: index + 1, to: range.to }).find(
    (one) => one.event.path === path,
  );
  const afterwards = { from: index, to: next?.index ?? range.to };
  // A server that connects only after the race did not take part in it.
  const opened = serviceEventsOfType(view, "session", afterwards).filter(({ event }) => event.change === "opened");
  const late = serviceEventsOfType(view, "refused", afterwards)
    .filter(({ event }) => event.request === "create" && event.path === path && event.sid !== owner)
    .filter((refused) => !opened.some(({ event, index }) => event.sid === refused.event.sid && index < refused.index))
    .map(({ event }) => event.sid);
  if (owner === null || late.length === 0) return [];
  const cells = new Map(late.map((sid): [number, ElectionTableCell] => [sid, { text: messages.late }]));
  cells.set(owner, { text: messages.creates, tone: "leads" });
  return [{ index, at: index + 1, label: messages.race([...cells.keys()]), caption: messages.raceCaption, cells }];
}

export function renderFooterSentences<F extends Fact>(
  { parts }: ProtocolExplanation<F>,
  messages: ShortFactMessages<F>,
  isShown: (fact: F) => boolean,
  segments: readonly { readonly number: number }[],
): Block[] {
  const isNew = firstTimeTest();
  const steps = segments.map(({ number }) => number);
  const formatters = messages as Readonly<
    Record<string, ((fact: F, isNew: (rule: string) => boolean) => string | undefined) | undefined>
  >;
  const facts = parts.flatMap((part, at) => (steps.includes(at + 1) ? part.told.map(({ fact }) => fact) : []));
  const texts = facts.filter(isShown).map((fact) => formatters[fact.kind]?.(fact, isNew));
  return [...new Set(texts)].flatMap((text): Block[] => (text === undefined ? [] : [{ kind: "line", text }]));
}

/**
 * Returns undefined for messages that the sequence diagram leaves out, such as those about other znodes than
 * `onlyPath`.
 */
export function labelZnodeMessage({ kind, content = {} }: MessageEvent, onlyPath?: string): ArrowLabel | undefined {
  const { path, change, reason } = content;
  if (kind === "expired") return { text: "SessionExpired", kind: "reply" };
  if (onlyPath !== undefined && path !== onlyPath) return undefined;
  if (kind === "create" || kind === "delete") return { text: `${kind} ${path}` };
  if (kind === "children") return { text: `getChildren ${path}` };
  if (kind === "watch" && change === "deleted") return { text: `NodeDeleted ${path}` };
  if (kind === "created") return { text: `OK ${path}`, kind: "reply" };
  if (kind === "names") return { text: abbreviateNames(content["names"]), kind: "reply" };
  return kind === "failed" && reason === "exists" ? { text: "NodeExists", kind: "reply" } : undefined;
}

/** Only the first child decides who leads. */
function abbreviateNames(names: unknown): string {
  const [first = "", ...rest] = Array.isArray(names) ? names : [];
  return `[${first}${rest.length > 0 ? ", ..." : ""}]`;
}
