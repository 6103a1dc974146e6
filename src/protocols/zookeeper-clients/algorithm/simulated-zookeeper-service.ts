/**
 * Simulates the ZooKeeper service as one process that is always up, without an ensemble or elections. Sessions expire
 * exactly at their timeout. A real session can last up to one tickTime longer (SessionTrackerImpl).
 */
import type { Input, Message } from "../../../simulation/protocol-runner/protocol.ts";
import type { Request } from "./client-server-messages.ts";
import { handleRequest, isRequest } from "./handle-client-requests.ts";
import { ShardedMap } from "./immutable-sharded-map.ts";
import {
  disconnect,
  endSession,
  pingTimerKey,
  remainingIntervalRange,
  timerOf,
  timerPrefix,
  touchSession,
} from "./sessions.ts";
import { noWatches } from "./watches.ts";
import { addWatch, addZnode } from "./znode-tree.ts";
import { draftOf, finishDraft, type Store, type StoreEffect, type StoreStep } from "./znodes-and-sessions-state.ts";

/** `paths` lists the persistent znodes, parents first. */
export function emptyStore(paths: readonly string[] = []): Store {
  const draft = draftOf({
    sessions: new Map(),
    znodes: ShardedMap.empty,
    dataWatches: noWatches,
    childWatches: noWatches,
    held: 0,
    cversions: ShardedMap.empty,
    lastSession: 0,
    lastZxid: 0,
  });
  for (const path of paths) addZnode(draft, path, "", null);
  return finishDraft(draft).state;
}

/** The clients that are connected when the scenario starts get the session ids 1, 2, 3 and so on. */
export function initialSession(up: readonly number[], sid: number): number {
  return up.indexOf(sid) + 1;
}

export interface InitialLeadership {
  readonly up: readonly number[];
  readonly timeoutMs: number;
  /** The ephemeral znodes, in order of creation. */
  readonly znodes: readonly { readonly path: string; readonly data: string; readonly owner: number }[];
  readonly watches: readonly { readonly sid: number; readonly path: string; readonly on: "data" | "children" }[];
}

/** Returns the state after a finished election, for a scenario that starts with a leader. */
export function storeWithLeader(store: Store, leadership: InitialLeadership): StoreStep {
  const { up, timeoutMs } = leadership;
  const draft = draftOf(store);
  draft.sessions = new Map(up.map((sid) => [initialSession(up, sid), { sid, timeoutMs }]));
  draft.lastSession = up.length;
  for (const { path, data, owner } of leadership.znodes) addZnode(draft, path, data, initialSession(up, owner));
  for (const { sid, path, on } of leadership.watches) addWatch(draft, on, path, initialSession(up, sid));
  for (const session of draft.sessions.keys()) {
    const ms = remainingIntervalRange(timeoutMs, timeoutMs);
    draft.effects.push({ kind: "timer", name: timerOf(session), ms, together: pingTimerKey(session) });
  }
  return finishDraft(draft);
}

export function storeStep<M extends Message>(store: Store, input: Input<M>): StoreStep {
  // Most inputs are pings, so answer them without copying the state.
  if (input.kind === "message" && input.message.kind === "ping") {
    const { session: number } = input.message as Message as Extract<Request, { kind: "ping" }>;
    const session = store.sessions.get(number);
    const pong: StoreEffect = { kind: "send", to: input.from, message: { kind: "pong" }, heartbeat: true };
    if (session) return { state: store, effects: [touchSession(number, session), pong] };
  }
  const draft = draftOf(store);
  switch (input.kind) {
    case "message":
      if (typeof input.from === "number" && isRequest(input.message)) handleRequest(draft, input.from, input.message);
      break;
    case "timer": {
      const session = Number(input.name.slice(timerPrefix.length));
      if (input.name.startsWith(timerPrefix)) endSession(draft, session, "expired");
      break;
    }
    case "disconnected":
      disconnect(draft, input.from);
      break;
    case "initial-leader":
    case "start":
    case "write":
    case "command":
    case "release":
      break;
  }
  return finishDraft(draft);
}
