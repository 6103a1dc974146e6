import { dropWatches } from "./watches.ts";
import { deleteZnode } from "./znode-tree.ts";
import { type Draft, emitEvent, reply, type Session, type StoreEffect } from "./znodes-and-sessions-state.ts";

/** The time between an idle client's pings (ClientCnxn.SendThread.run). */
export function pingIntervalMs(timeoutMs: number): number {
  const third = Math.floor(timeoutMs / 3);
  return Math.min(third, Math.max(1000, third - 1000), 10_000);
}

/** Returns how long a client waits for a reply before it drops the connection (ClientCnxn.readTimeout). */
export function readTimeoutMs(timeoutMs: number): number {
  return Math.floor((timeoutMs * 2) / 3);
}

/**
 * The time that can remain on a timer of an idle session, which each ping restarts. `durationMs` must be at least the
 * ping interval.
 */
export function remainingIntervalRange(durationMs: number, timeoutMs: number): readonly [min: number, max: number] {
  return [durationMs - pingIntervalMs(timeoutMs) + 1, durationMs];
}

/**
 * All timers of a session count from its last ping, whose time is random when a scenario begins. Timers with the same
 * key get the same pick.
 */
export function pingTimerKey(session: number): string {
  return `ping of session ${session}`;
}

export const timerPrefix = "session-";

export function timerOf(session: number): string {
  return `${timerPrefix}${session}`;
}

/** Called for every message from the client (SessionTrackerImpl.touchSession). */
export function touchSession(number: number, { timeoutMs }: Session): StoreEffect {
  return { kind: "timer", name: timerOf(number), ms: timeoutMs };
}

/** Follows SessionTrackerImpl.createSession. */
export function openSession(draft: Draft, sid: number, timeoutMs: number): void {
  const session = ++draft.lastSession;
  draft.sessions = new Map(draft.sessions).set(session, { sid, timeoutMs });
  draft.effects.push({ kind: "timer", name: timerOf(session), ms: timeoutMs });
  emitEvent(draft, { type: "session", sid, session, change: "opened", dropped: 0, held: draft.held });
  reply(draft, sid, { kind: "connected", session });
}

/** Follows DataTree.killSession. The session's watches are removed first, so that its deletions do not fire them. */
export function endSession(draft: Draft, session: number, change: "expired" | "closed"): void {
  const ended = draft.sessions.get(session);
  if (ended === undefined) return;
  const sessions = new Map(draft.sessions);
  sessions.delete(session);
  draft.sessions = sessions;
  draft.effects.push({ kind: "cancel", name: timerOf(session) });
  const dropped = dropAll(draft, session);
  emitEvent(draft, { type: "session", sid: ended.sid, session, change, dropped, held: draft.held });
  const owned = [...draft.znodes.values()].filter((znode) => znode.session === session);
  for (const znode of owned.sort((a, b) => a.czxid - b.czxid)) {
    deleteZnode(draft, znode, `session-${change}`, change === "closed" ? ended.sid : null);
  }
}

/** Drops a disconnected client's watches (DataTree.removeCnxn). Its session and znodes remain. */
export function disconnect(draft: Draft, sid: number): void {
  for (const [session, { sid: client }] of draft.sessions) {
    if (client !== sid) continue;
    const dropped = dropAll(draft, session);
    emitEvent(draft, { type: "session", sid, session, change: "disconnected", dropped, held: draft.held });
  }
}

function dropAll(draft: Draft, session: number): number {
  const data = dropWatches(draft.dataWatches, session);
  const child = dropWatches(draft.childWatches, session);
  draft.dataWatches = data.left;
  draft.childWatches = child.left;
  draft.held -= data.dropped + child.dropped;
  return data.dropped + child.dropped;
}
