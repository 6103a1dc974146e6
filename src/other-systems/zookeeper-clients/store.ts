import type { Effect, Step } from "../protocol-runner/protocol.ts";
import type { Reply, WatchEventType, Znode, ZnodeEvent } from "./model.ts";
import { ShardedMap } from "./sharded-map.ts";

export interface Session {
  readonly sid: number;
  readonly timeoutMs: number;
}

export interface Store {
  readonly sessions: ReadonlyMap<number, Session>;
  readonly znodes: ShardedMap<Znode>;
  readonly dataWatches: Watches;
  readonly childWatches: Watches;
  /** The number of data watches and child watches. */
  readonly held: number;
  /**
   * Number of children ever created under each path (StatPersisted.cversion). It becomes the next sequential znode's
   * suffix.
   */
  readonly cversions: ShardedMap<number>;
  readonly lastSession: number;
  readonly lastZxid: number;
}

export type StoreEffect = Effect<Reply, ZnodeEvent>;

export type StoreStep = Step<Store, Reply, ZnodeEvent>;

/** A mutable copy of the service's state while it handles one input. */
export type Draft = { -readonly [K in keyof Store]: Store[K] } & { readonly effects: StoreEffect[] };

/** Names every field, because `...store` is many times slower in V8. */
export function draftOf(store: Store): Draft {
  const { sessions, znodes, dataWatches, childWatches, held, cversions, lastSession, lastZxid } = store;
  return { sessions, znodes, dataWatches, childWatches, held, cversions, lastSession, lastZxid, effects: [] };
}

export function finishDraft(draft: Draft): StoreStep {
  const { sessions, znodes, dataWatches, childWatches, held, cversions, lastSession, lastZxid, effects } = draft;
  const state: Store = { sessions, znodes, dataWatches, childWatches, held, cversions, lastSession, lastZxid };
  return { state, effects };
}

export function emitEvent(draft: Draft, event: ZnodeEvent): void {
  draft.effects.push({ kind: "event", event });
}

export function reply(draft: Draft, sid: number, message: Reply): void {
  draft.effects.push({ kind: "send", to: sid, message });
}

/** In order of creation. */
export function childrenOf(draft: Draft, path: string): Znode[] {
  const found = [...draft.znodes.values()].filter((znode) => parentOf(znode.path) === path);
  return found.sort((a, b) => a.czxid - b.czxid);
}

export function parentOf(path: string): string {
  return path.slice(0, Math.max(1, path.lastIndexOf("/")));
}

/** Follows DataTree.createNode. The parent must exist, and the path must be free. */
export function addZnode(draft: Draft, path: string, data: string, session: number | null): Znode {
  const owner = session === null ? null : (draft.sessions.get(session)?.sid ?? null);
  const znode: Znode = { path, owner, session, data, version: 0, czxid: ++draft.lastZxid };
  draft.znodes = draft.znodes.with(path, znode);
  const parent = parentOf(path);
  draft.cversions = draft.cversions.with(parent, (draft.cversions.get(parent) ?? 0) + 1);
  return znode;
}

/** Follows DataTree.deleteNode. A session that watches both the data and the children is notified once. */
export function deleteZnode(
  draft: Draft,
  znode: Znode,
  why: "request" | "session-expired" | "session-closed",
  by: number | null,
): void {
  const { path } = znode;
  draft.lastZxid++;
  draft.znodes = draft.znodes.without(path);
  emitEvent(draft, znodeEvent(znode, "deleted", why, by));
  const notified = triggerWatches(draft, "data", path, "deleted");
  triggerWatches(draft, "children", path, "deleted", notified);
  triggerWatches(draft, "children", parentOf(path), "children");
}

/** Follows WatchManager.addWatch. */
export function addWatch(draft: Draft, on: "data" | "children", path: string, session: number): void {
  const watches = setWatch(on === "data" ? draft.dataWatches : draft.childWatches, path, session);
  if (watches === null) return;
  if (on === "data") draft.dataWatches = watches;
  else draft.childWatches = watches;
  draft.held++;
  const sid = draft.sessions.get(session)?.sid;
  if (sid !== undefined) emitEvent(draft, { type: "watch", sid, session, path, on, change: "set", held: draft.held });
}

/**
 * Follows WatchManager.triggerWatch, and returns the watching sessions. Those in `notified` get no second notification.
 */
export function triggerWatches(
  draft: Draft,
  on: "data" | "children",
  path: string,
  change: WatchEventType,
  notified: readonly number[] = [],
): readonly number[] {
  const watches = on === "data" ? draft.dataWatches : draft.childWatches;
  const sessions = watches.get(path) ?? [];
  if (sessions.length === 0) return sessions;
  if (on === "data") draft.dataWatches = watches.without(path);
  else draft.childWatches = watches.without(path);
  for (const session of sessions) {
    draft.held--;
    const sid = draft.sessions.get(session)?.sid;
    if (sid === undefined) continue;
    emitEvent(draft, { type: "watch", sid, session, path, on, change: "fired", event: change, held: draft.held });
    if (!notified.includes(session)) reply(draft, sid, { kind: "watch", session, path, change });
  }
  return sessions;
}

export function znodeEvent(
  { path, owner, session, data, version }: Znode,
  change: "created" | "deleted" | "changed",
  why: "request" | "session-expired" | "session-closed",
  by: number | null,
): ZnodeEvent {
  return { type: "znode", path, change, owner, session, data, version, why, by };
}

/** The sessions that watch each path, oldest watch first and without duplicates (WatchManager.watchTable). */
type Watches = ShardedMap<readonly number[]>;

export const noWatches: Watches = ShardedMap.empty;

/** Returns null if the session already watches `path`. */
function setWatch(watches: Watches, path: string, session: number): Watches | null {
  const sessions = watches.get(path) ?? [];
  return sessions.includes(session) ? null : watches.with(path, [...sessions, session]);
}

/** Removes all watches of a session (WatchManager.removeWatcher). */
export function dropWatches(watches: Watches, session: number): { readonly left: Watches; readonly dropped: number } {
  let left = watches;
  let dropped = 0;
  for (const [path, sessions] of watches.entries()) {
    if (!sessions.includes(session)) continue;
    const others = sessions.filter((other) => other !== session);
    left = others.length > 0 ? left.with(path, others) : left.without(path);
    dropped++;
  }
  return { left, dropped };
}
