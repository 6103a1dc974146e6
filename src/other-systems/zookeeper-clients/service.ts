/** Simulates the ZooKeeper service as one process that is always up, without an ensemble or elections. */
import type { ClusterView, Input, Message } from "../protocol-runner/protocol.ts";
import { type Client, pingIntervalMs, pingTimerKey, readTimeoutMs, remainingIntervalRange, tickMs } from "./client.ts";
import type { Reply, Request, ZnodeEvent } from "./model.ts";
import { ShardedMap } from "./sharded-map.ts";
import {
  addWatch,
  addZnode,
  childrenOf,
  type Draft,
  deleteZnode,
  draftOf,
  dropWatches,
  emitEvent,
  finishDraft,
  noWatches,
  parentOf,
  reply,
  type Store,
  type StoreEffect,
  type StoreStep,
  triggerWatches,
  znodeEvent,
} from "./store.ts";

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

interface InitialLeadership {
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
    draft.effects.push({ ...touchSession(session, timeoutMs), ms, together: pingTimerKey(session) });
  }
  return finishDraft(draft);
}

export function storeStep<M extends Message>(store: Store, input: Input<M>): StoreStep {
  // Most inputs are pings, so answer them without copying the state.
  if (input.kind === "message" && input.message.kind === "ping") {
    const { session: number } = input.message as Message as Extract<Request, { kind: "ping" }>;
    const session = store.sessions.get(number);
    const pong: StoreEffect = { kind: "send", to: input.from, message: { kind: "pong" }, heartbeat: true };
    if (session) return { state: store, effects: [touchSession(number, session.timeoutMs), pong] };
  }
  const draft = draftOf(store);
  if (input.kind === "message" && typeof input.from === "number" && isRequest(input.message)) {
    handleRequest(draft, input.from, input.message);
  } else if (input.kind === "timer" && input.name.startsWith(timerPrefix)) {
    endSession(draft, Number(input.name.slice(timerPrefix.length)), "expired");
  } else if (input.kind === "disconnected") {
    disconnect(draft, input.from);
  }
  return finishDraft(draft);
}

const requestKinds: ReadonlySet<string> = new Set<Request["kind"]>([
  "connect",
  "ping",
  "close",
  "create",
  "set",
  "delete",
  "get",
  "exists",
  "children",
]);

function isRequest(message: Message): message is Request {
  return requestKinds.has(message.kind);
}

function handleRequest(draft: Draft, sid: number, request: Request): void {
  if (request.kind === "connect") {
    openSession(draft, sid, request.timeoutMs);
    return;
  }
  const session = draft.sessions.get(request.session);
  if (session === undefined) {
    reply(draft, sid, { kind: "expired", session: request.session });
    return;
  }
  draft.effects.push(touchSession(request.session, session.timeoutMs));
  if (request.kind !== "ping") answer(draft, sid, request);
}

function answer(draft: Draft, sid: number, request: Exclude<Request, { kind: "connect" | "ping" }>): void {
  switch (request.kind) {
    case "close":
      endSession(draft, request.session, "closed");
      reply(draft, sid, { kind: "done", request: "close", path: "", znode: null });
      break;
    case "create":
      create(draft, sid, request);
      break;
    case "set":
      set(draft, sid, request);
      break;
    case "delete":
      remove(draft, sid, request.path);
      break;
    case "get":
      if (draft.znodes.get(request.path) === undefined) refuse(draft, sid, "get", request.path, "none");
      else readZnode(draft, sid, request);
      break;
    case "exists":
      readZnode(draft, sid, request);
      break;
    case "children":
      children(draft, sid, request);
      break;
  }
}

/** Follows PrepRequestProcessor.pRequest2TxnCreate and DataTree.createNode. */
function create(draft: Draft, sid: number, request: Extract<Request, { kind: "create" }>): void {
  const { data, ephemeral, sequential, session } = request;
  const parent = parentOf(request.path);
  if (parent !== "/" && draft.znodes.get(parent) === undefined) {
    refuse(draft, sid, "create", request.path, "none");
    return;
  }
  const counter = sequential ? String(draft.cversions.get(parent) ?? 0).padStart(10, "0") : "";
  const path = request.path + counter;
  if (draft.znodes.get(path) !== undefined) {
    refuse(draft, sid, "create", path, "exists");
    return;
  }
  const znode = addZnode(draft, path, data, ephemeral ? session : null);
  emitEvent(draft, znodeEvent(znode, "created", "request", sid));
  reply(draft, sid, { kind: "created", path, asked: request.path, znode });
  triggerWatches(draft, "data", path, "created");
  triggerWatches(draft, "children", parent, "children");
}

/** Follows PrepRequestProcessor.checkAndIncVersion and DataTree.setData. */
function set(draft: Draft, sid: number, request: Extract<Request, { kind: "set" }>): void {
  const { path, data, version } = request;
  const znode = draft.znodes.get(path);
  if (znode === undefined) {
    refuse(draft, sid, "set", path, "none");
    return;
  }
  if (version !== -1 && version !== znode.version) {
    refuse(draft, sid, "set", path, "version");
    return;
  }
  const changed = { ...znode, data, version: znode.version + 1 };
  draft.lastZxid++;
  draft.znodes = draft.znodes.with(path, changed);
  emitEvent(draft, znodeEvent(changed, "changed", "request", sid));
  reply(draft, sid, { kind: "done", request: "set", path, znode: changed });
  triggerWatches(draft, "data", path, "changed");
}

function remove(draft: Draft, sid: number, path: string): void {
  const znode = draft.znodes.get(path);
  if (znode === undefined) refuse(draft, sid, "delete", path, "none");
  else if (childrenOf(draft, path).length > 0) refuse(draft, sid, "delete", path, "children");
  else {
    reply(draft, sid, { kind: "done", request: "delete", path, znode: null });
    deleteZnode(draft, znode, "request", sid);
  }
}

function readZnode(draft: Draft, sid: number, request: Extract<Request, { kind: "get" | "exists" }>): void {
  const { path, watch, session } = request;
  if (watch) addWatch(draft, "data", path, session);
  reply(draft, sid, { kind: "znode", path, znode: draft.znodes.get(path) ?? null });
}

function children(draft: Draft, sid: number, request: Extract<Request, { kind: "children" }>): void {
  const { path, watch, session } = request;
  if (path !== "/" && draft.znodes.get(path) === undefined) {
    refuse(draft, sid, "children", path, "none");
    return;
  }
  if (watch) addWatch(draft, "children", path, session);
  const prefix = path === "/" ? "/" : `${path}/`;
  const names = childrenOf(draft, path).map((child) => child.path.slice(prefix.length));
  reply(draft, sid, { kind: "names", path, names });
}

function refuse(
  draft: Draft,
  sid: number,
  request: Extract<ZnodeEvent, { type: "refused" }>["request"],
  path: string,
  reason: Extract<Reply, { kind: "failed" }>["reason"],
): void {
  const znode = draft.znodes.get(path) ?? null;
  emitEvent(draft, { type: "refused", sid, request, path, reason, owner: znode?.owner ?? null });
  reply(draft, sid, { kind: "failed", request, path, reason, znode });
}

const timerPrefix = "session-";

function timerOf(session: number): string {
  return `${timerPrefix}${session}`;
}

/** Called for every message from the client (SessionTrackerImpl.touchSession, ExpiryQueue.update). */
function touchSession(session: number, timeoutMs: number) {
  return { kind: "timer", name: timerOf(session), ms: timeoutMs, tickMs: tickMs(timeoutMs) } as const;
}

/** Follows SessionTrackerImpl.createSession. */
function openSession(draft: Draft, sid: number, timeoutMs: number): void {
  const session = ++draft.lastSession;
  draft.sessions = new Map(draft.sessions).set(session, { sid, timeoutMs });
  draft.effects.push(touchSession(session, timeoutMs));
  emitEvent(draft, { type: "session", sid, session, change: "opened", dropped: 0, held: draft.held });
  reply(draft, sid, { kind: "connected", session });
}

/** Follows DataTree.killSession. The session's watches are removed first, so that its deletions do not fire them. */
function endSession(draft: Draft, session: number, change: "expired" | "closed"): void {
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
function disconnect(draft: Draft, sid: number): void {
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

/** Whether it is certain that no session will begin or expire. `latencyMs` is the maximum message latency. */
export function areSessionsStable(
  { sessions }: Store,
  servers: readonly { readonly sid: number; readonly client: Client }[],
  { running, reachable }: Pick<ClusterView<unknown>, "running" | "reachable">,
  latencyMs: number,
): boolean {
  const up = servers.filter(({ sid }) => running(sid));
  return (
    sessions.size === up.length &&
    up.every(({ sid, client: { session, connection, timeoutMs } }) => {
      // The reply to each ping must arrive before the client's read timeout.
      const inTime = pingIntervalMs(timeoutMs) + 2 * latencyMs < readTimeoutMs(timeoutMs);
      const alive = session !== null && sessions.get(session)?.sid === sid && connection === "open";
      return alive && inTime && reachable(sid, "zookeeper");
    })
  );
}
