import type { ElectionTableCell } from "../../../../render/election-table/table.ts";
import type { AnyEvent } from "../../../../trace/format/protocol-events.ts";
import type { Range, TraceView } from "../../../../trace/trace-view.ts";
import type { ProtocolRow } from "../../../step-rows.ts";
import type { ZnodeEvent } from "../../algorithm/session-and-watch-trace-events.ts";
import type { ZnodeElectionTableMessages } from "../../election-table.en.ts";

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
  words: ZnodeElectionTableMessages,
): ProtocolRow[] {
  return serviceEventsOfType(view, "znode", range).flatMap(({ event, index }): ProtocolRow[] => {
    if (event.path !== path) return [];
    if (event.change === "deleted") return [buildDeletionRow(view, { event, index }, words)];
    return event.change === "created" ? raceRow(view, range, { event, index }, words) : [];
  });
}

export function buildDeletionRow<E extends AnyEvent>(
  view: TraceView<E>,
  { event, index }: IndexedEvent<"znode">,
  words: ZnodeElectionTableMessages,
): ProtocolRow {
  const { first, last } = findSimultaneousEvents(view, index);
  const fired = serviceEventsOfType(view, "watch", { from: first, to: last + 1 }).filter(
    ({ event: watch }) => watch.change === "fired" && watch.path === event.path,
  );
  const woken = fired.map(({ event: { sid } }): [number, ElectionTableCell] => [sid, { text: words.woken }]);
  return { index: first, at: last + 1, label: words.ends(event.owner ?? 0, event.why), cells: new Map(woken) };
}

/** The events in the same millisecond and scenario step as event `index`. */
function findSimultaneousEvents<E extends AnyEvent>(
  view: TraceView<E>,
  index: number,
): { readonly first: number; readonly last: number } {
  const events = view.trace.events as readonly AnyEvent[];
  const t = events[index]?.t;
  let [first, last] = [index, index];
  while (events[first - 1]?.t === t && events[first - 1]?.type !== "step") first--;
  while (events[last + 1]?.t === t && events[last + 1]?.type !== "step") last++;
  return { first, last };
}

/** Returns no row if only one server tried to create the znode. */
function raceRow<E extends AnyEvent>(
  view: TraceView<E>,
  range: Range,
  { event, index }: IndexedEvent<"znode">,
  words: ZnodeElectionTableMessages,
): ProtocolRow[] {
  const { path, owner } = event;
  const next = serviceEventsOfType(view, "znode", { from: index + 1, to: range.to }).find(
    (one) => one.event.path === path,
  );
  const late = serviceEventsOfType(view, "refused", { from: index, to: next?.index ?? range.to }).flatMap(
    ({ event: refused }) =>
      refused.request === "create" && refused.path === path && refused.sid !== owner ? [refused.sid] : [],
  );
  if (owner === null || late.length === 0) return [];
  const cells = new Map(late.map((sid): [number, ElectionTableCell] => [sid, { text: words.late }]));
  cells.set(owner, { text: words.creates, tone: "leads" });
  return [{ index, at: index + 1, label: words.race([...cells.keys()]), cells }];
}
