import type { Effect, Step } from "../../../simulation/protocol-runner/protocol.ts";
import type { Reply, Znode } from "./client-server-messages.ts";
import type { ShardedMap } from "./immutable-sharded-map.ts";
import type { ZnodeEvent } from "./session-and-watch-trace-events.ts";
import type { Watches } from "./watches.ts";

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
