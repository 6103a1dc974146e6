/**
 * The client side of a session (ClientCnxn). A protocol passes each input to `clientStep` before it handles it itself.
 */
import type { Effect, Input, Message } from "../../simulation/protocol-runner/protocol.ts";
import type { Reply, Request } from "./model.ts";

export interface Client {
  readonly timeoutMs: number;
  /** Null if the client has no session, or knows that it has expired. */
  readonly session: number | null;
  /** True if ZooKeeper has been silent for two thirds of the session timeout. The session may still be alive. */
  readonly suspended: boolean;
  /** Replies that are held back while the client is `suspended`. */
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
  return { timeoutMs, session: null, suspended: false, late: [] };
}

/** Creates a client that is already connected, for a scenario that starts with a leader. */
export function clientWithLeader(timeoutMs: number, session: number): Omit<ClientStep, "sessionChange" | "replies"> {
  const together = pingTimerKey(session);
  const effects: ClientEffect[] = [
    { kind: "timer", name: "ping", ms: remainingIntervalRange(pingIntervalMs(timeoutMs), timeoutMs), together },
    { kind: "timer", name: "silent", ms: remainingIntervalRange(readTimeoutMs(timeoutMs), timeoutMs), together },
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

function silentTimer(timeoutMs: number): ClientEffect {
  return { kind: "timer", name: "silent", ms: readTimeoutMs(timeoutMs) };
}

/** Maximum delay before a disconnected client tries to reconnect (ClientCnxn.SendThread.startConnect). */
const reconnectEveryMs = 1000;

function onTimer(client: Client, name: string): ClientStep {
  const { session, suspended, timeoutMs } = client;
  const pingMs = pingIntervalMs(timeoutMs);
  if (name === "ping" && session !== null) {
    const effects: ClientEffect[] = [
      { kind: "send", to: "zookeeper", message: { kind: "ping", session }, heartbeat: true },
      { kind: "timer", name: "ping", ms: suspended ? Math.min(pingMs, reconnectEveryMs) : pingMs },
    ];
    return { client, effects, sessionChange: null, replies: [] };
  }
  if (name === "silent" && session !== null && !suspended) {
    const effects: ClientEffect[] =
      pingMs > reconnectEveryMs ? [{ kind: "timer", name: "ping", ms: reconnectEveryMs }] : [];
    return { client: { ...client, suspended: true }, effects, sessionChange: "suspended", replies: [] };
  }
  return { client, effects: [], sessionChange: null, replies: [] };
}

function onReply(client: Client, reply: Reply): ClientStep {
  const { session, suspended } = client;
  const nothing: ClientStep = { client, effects: [], sessionChange: null, replies: [] };
  if (reply.kind === "connected") return onConnected(client, reply.session);
  if (reply.kind === "expired") return reply.session === session ? onExpired(client) : nothing;
  const stale = session === null || (reply.kind === "watch" && reply.session !== session);
  if (stale) return nothing;
  const alive = silentTimer(client.timeoutMs);
  if (reply.kind === "pong") {
    if (!suspended) return { client, effects: [alive], sessionChange: null, replies: [] };
    const back = { ...client, suspended: false, late: [] };
    return { client: back, effects: [alive], sessionChange: "reconnected", replies: client.late };
  }
  if (suspended) return { ...nothing, client: { ...client, late: [...client.late, reply] } };
  return { client, effects: [alive], sessionChange: null, replies: [reply] };
}

function onConnected({ timeoutMs }: Client, session: number): ClientStep {
  const ping: ClientEffect = { kind: "timer", name: "ping", ms: pingIntervalMs(timeoutMs) };
  const client = { ...newClient(timeoutMs), session };
  return { client, effects: [ping, silentTimer(timeoutMs)], sessionChange: "connected", replies: [] };
}

function onExpired(client: Client): ClientStep {
  const effects: ClientEffect[] = [
    { kind: "cancel", name: "ping" },
    { kind: "cancel", name: "silent" },
    connect(client),
  ];
  return { client: newClient(client.timeoutMs), effects, sessionChange: "expired", replies: [] };
}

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
