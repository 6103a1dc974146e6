/**
 * The client side of a session (ClientCnxn). A protocol passes each input to `clientStep` before it handles it itself.
 */
import type { Effect, Input, Message } from "../protocol-runner/protocol.ts";
import type { Reply, Request } from "./model.ts";

export interface Client {
  readonly timeoutMs: number;
  /** Null if the client has no session, or knows that it has expired. */
  readonly session: number | null;
  /** The client drops it after two thirds of the session timeout without a reply. The session may still be alive. */
  readonly connection: "open" | "dropped" | "reopening";
  /** Replies that are held back until the connection is open again. */
  readonly late: readonly Reply[];
}

/** A change in the session's state. On `expired`, the client has already requested a new session. */
export type SessionChange = "connected" | "suspended" | "reconnected" | "expired";

type ClientEffect = Effect<Request, never>;

interface ClientStep {
  readonly client: Client;
  readonly effects: readonly ClientEffect[];
  readonly sessionChange: SessionChange | null;
  /** The caller must handle these in order. */
  readonly replies: readonly Reply[];
}

export function newClient(timeoutMs: number): Client {
  return { timeoutMs, session: null, connection: "open", late: [] };
}

/** Creates a client that is already connected, for a scenario that starts with a leader. */
export function clientWithLeader(timeoutMs: number, session: number): Omit<ClientStep, "sessionChange" | "replies"> {
  const together = pingTimerKey(session);
  const effects: ClientEffect[] = [
    { ...pingTimer(timeoutMs), ms: remainingIntervalRange(pingIntervalMs(timeoutMs), timeoutMs), together },
    { ...silentTimer(timeoutMs), ms: remainingIntervalRange(readTimeoutMs(timeoutMs), timeoutMs), together },
  ];
  return { client: { ...newClient(timeoutMs), session }, effects };
}

/** Inputs that do not concern the session leave the client unchanged. */
export function clientStep<M extends Message>(client: Client, input: Input<M>): ClientStep {
  if (input.kind === "start") return { client, effects: [connect(client)], sessionChange: null, replies: [] };
  if (input.kind === "timer") return onTimer(client, input.name);
  if (input.kind === "message" && input.from === "zookeeper") return onReply(client, input.message as Message as Reply);
  return { client, effects: [], sessionChange: null, replies: [] };
}

function connect({ timeoutMs }: Client): ClientEffect {
  return { kind: "send", to: "zookeeper", message: { kind: "connect", timeoutMs } };
}

function pingTimer(timeoutMs: number) {
  return { kind: "timer", name: "ping", ms: pingIntervalMs(timeoutMs) } as const;
}

/** After a pause, the client checks its read timeout before it pings, so an overdue ping cannot save the session. */
function silentTimer(timeoutMs: number) {
  return { kind: "timer", name: "silent", ms: readTimeoutMs(timeoutMs), urgent: true } as const;
}

/**
 * A client sleeps for 100 ms after it closes its socket (ClientCnxnSocketNIO.cleanup), for a second once it has tried
 * every server (StaticHostProvider.next), and for up to another second (SendThread.startConnect). The simulated service
 * is one server.
 */
const reconnectMs = [1100, 2100] as const;
/** TCP repeats an unanswered attempt to connect. */
const retryMs = 1000;

function onTimer(client: Client, name: string): ClientStep {
  const { session, connection, timeoutMs } = client;
  const nothing: ClientStep = { client, effects: [], sessionChange: null, replies: [] };
  if (session === null) return nothing;
  const ping: ClientEffect = { kind: "send", to: "zookeeper", message: { kind: "ping", session }, heartbeat: true };
  if (name === "ping" && connection === "open") return { ...nothing, effects: [ping, pingTimer(timeoutMs)] };
  if (name === "silent" && connection === "open") {
    const effects: ClientEffect[] = [{ kind: "timer", name: "reconnect", ms: reconnectMs }];
    return { client: { ...client, connection: "dropped" }, effects, sessionChange: "suspended", replies: [] };
  }
  if (name === "reconnect" && connection !== "open") {
    const effects: ClientEffect[] = [ping, { kind: "timer", name: "reconnect", ms: retryMs }];
    return { ...nothing, client: { ...client, connection: "reopening" }, effects };
  }
  return nothing;
}

function onReply(client: Client, reply: Reply): ClientStep {
  const { session, connection, timeoutMs } = client;
  const nothing: ClientStep = { client, effects: [], sessionChange: null, replies: [] };
  if (reply.kind === "connected") return onConnected(client, reply.session);
  // Only a new connection tells the client what has become of its session.
  if (connection === "dropped" && (reply.kind === "pong" || reply.kind === "expired")) return nothing;
  if (reply.kind === "expired") return reply.session === session ? onExpired(client) : nothing;
  const stale = session === null || (reply.kind === "watch" && reply.session !== session);
  if (stale) return nothing;
  const alive = silentTimer(timeoutMs);
  if (reply.kind === "pong") {
    if (connection === "open") return { client, effects: [alive], sessionChange: null, replies: [] };
    const back: Client = { ...client, connection: "open", late: [] };
    return { client: back, effects: [pingTimer(timeoutMs), alive], sessionChange: "reconnected", replies: client.late };
  }
  if (connection !== "open") return { ...nothing, client: { ...client, late: [...client.late, reply] } };
  return { client, effects: [alive], sessionChange: null, replies: [reply] };
}

function onConnected({ timeoutMs }: Client, session: number): ClientStep {
  const client = { ...newClient(timeoutMs), session };
  return { client, effects: [pingTimer(timeoutMs), silentTimer(timeoutMs)], sessionChange: "connected", replies: [] };
}

function onExpired(client: Client): ClientStep {
  const effects: ClientEffect[] = [
    { kind: "cancel", name: "ping" },
    { kind: "cancel", name: "silent" },
    connect(client),
  ];
  return { client: newClient(client.timeoutMs), effects, sessionChange: "expired", replies: [] };
}

/** SendThread.run has shorter limits too, but an idle client sleeps through them. */
export function pingIntervalMs(timeoutMs: number): number {
  return Math.floor(timeoutMs / 3);
}

/** ZooKeeper's usual tickTime. A session lasts at least two ticks, so a very short one implies a shorter tick. */
export function tickMs(timeoutMs: number): number {
  return Math.min(2000, Math.floor(timeoutMs / 2));
}

/** How long a session can take to expire, and its client to find out. */
export function sessionQuietMs(timeoutMs: number): number {
  return timeoutMs + tickMs(timeoutMs) + reconnectMs[1];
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
