/**
 * The ZooKeeper service, as its clients see it: one actor that is always up. What makes it up, its ensemble and that
 * ensemble's own elections, is left out, and so is SessionTrackerImpl's rounding: there a session may last up to one
 * tickTime longer than its timeout.
 */
import type { Input, Message } from "../../../simulation/actors/protocol.ts";
import { draftOf, finishDraft, type Store, type StoreEffect, type StoreStep } from "./draft.ts";
import type { Request } from "./messages.ts";
import { handleRequest, isRequest } from "./requests.ts";
import {
  disconnect,
  endSession,
  pingTimerKey,
  remainingIntervalRange,
  timerOf,
  timerPrefix,
  touchSession,
} from "./sessions.ts";
import { ShardedMap } from "./sharded-map.ts";
import { addWatch, addZnode } from "./tree.ts";
import { noWatches } from "./watches.ts";

/** A service that nobody has a session with; `paths` are its persistent znodes, parents first. */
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

/** Session that a client has when a run begins with a leader at the start: its place among those that are up, from 1. */
export function initialSession(up: readonly number[], sid: number): number {
  return up.indexOf(sid) + 1;
}

export interface InitialLeadership {
  readonly up: readonly number[];
  readonly timeoutMs: number;
  /** Ephemeral znodes in order of creation, with full paths, and their owners. */
  readonly znodes: readonly { readonly path: string; readonly data: string; readonly owner: number }[];
  readonly watches: readonly { readonly sid: number; readonly path: string; readonly on: "data" | "children" }[];
}

/** The service as it is while there is a leader. Its clients were last heard of a ping's interval ago at most. */
export function storeWithLeader(store: Store, office: InitialLeadership): StoreStep {
  const { up, timeoutMs } = office;
  const draft = draftOf(store);
  draft.sessions = new Map(up.map((sid) => [initialSession(up, sid), { sid, timeoutMs }]));
  draft.lastSession = up.length;
  for (const { path, data, owner } of office.znodes) addZnode(draft, path, data, initialSession(up, owner));
  for (const { sid, path, on } of office.watches) addWatch(draft, on, path, initialSession(up, sid));
  for (const session of draft.sessions.keys()) {
    const ms = remainingIntervalRange(timeoutMs, timeoutMs);
    draft.effects.push({ kind: "timer", name: timerOf(session), ms, together: pingTimerKey(session) });
  }
  return finishDraft(draft);
}

/** Handles what the service is given; what is not its affair changes nothing. */
export function storeStep<M extends Message>(store: Store, input: Input<M>): StoreStep {
  // Most of what comes are pings, which change nothing.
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
