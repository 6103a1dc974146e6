import type { WatchEventType, Znode } from "./client-server-messages.ts";
import type { ZnodeEvent } from "./session-and-watch-trace-events.ts";
import { setWatch, withoutWatch } from "./watches.ts";
import { type Draft, emitEvent, reply } from "./znodes-and-sessions-state.ts";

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

/** Removes a session's data watch (DataTree.removeWatch). Returns false if it has none on that path. */
export function removeWatch(draft: Draft, path: string, session: number): boolean {
  const watches = withoutWatch(draft.dataWatches, path, session);
  const sid = draft.sessions.get(session)?.sid;
  if (watches === null || sid === undefined) return false;
  draft.dataWatches = watches;
  draft.held--;
  emitEvent(draft, { type: "watch", sid, session, path, on: "data", change: "removed", held: draft.held });
  return true;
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
