import { ShardedMap } from "./immutable-sharded-map.ts";

/** The sessions that watch each path, oldest watch first and without duplicates (WatchManager.watchTable). */
export type Watches = ShardedMap<readonly number[]>;

export const noWatches: Watches = ShardedMap.empty;

/** Returns null if the session already watches `path`. */
export function setWatch(watches: Watches, path: string, session: number): Watches | null {
  const sessions = watches.get(path) ?? [];
  return sessions.includes(session) ? null : watches.with(path, [...sessions, session]);
}

/** Returns null if there is no such watch (WatchManager.removeWatcher). */
export function withoutWatch(watches: Watches, path: string, session: number): Watches | null {
  const sessions = watches.get(path) ?? [];
  if (!sessions.includes(session)) return null;
  const others = sessions.filter((other) => other !== session);
  return others.length > 0 ? watches.with(path, others) : watches.without(path);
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
