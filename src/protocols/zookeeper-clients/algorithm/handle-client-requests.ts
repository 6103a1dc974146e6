import type { Message } from "../../../simulation/protocol-runner/protocol.ts";
import type { Reply, Request } from "./client-server-messages.ts";
import type { ZnodeEvent } from "./session-and-watch-trace-events.ts";
import { endSession, openSession, touchSession } from "./sessions.ts";
import {
  addWatch,
  addZnode,
  childrenOf,
  deleteZnode,
  parentOf,
  removeWatch,
  triggerWatches,
  znodeEvent,
} from "./znode-tree.ts";
import { type Draft, emitEvent, reply } from "./znodes-and-sessions-state.ts";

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
  "removeWatches",
]);

export function isRequest(message: Message): message is Request {
  return requestKinds.has(message.kind);
}

export function handleRequest(draft: Draft, sid: number, request: Request): void {
  if (request.kind === "connect") {
    openSession(draft, sid, request.timeoutMs);
    return;
  }
  const session = draft.sessions.get(request.session);
  if (session === undefined) {
    reply(draft, sid, { kind: "expired", session: request.session });
    return;
  }
  draft.effects.push(touchSession(request.session, session));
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
    case "removeWatches":
      unwatch(draft, sid, request);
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

/** Fails if the watch has already fired (NoWatcherException). */
function unwatch(draft: Draft, sid: number, request: Extract<Request, { kind: "removeWatches" }>): void {
  const { path, session } = request;
  const znode = draft.znodes.get(path) ?? null;
  if (removeWatch(draft, path, session)) reply(draft, sid, { kind: "done", request: "removeWatches", path, znode });
  else reply(draft, sid, { kind: "failed", request: "removeWatches", path, reason: "none", znode });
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
