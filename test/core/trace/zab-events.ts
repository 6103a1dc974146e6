/** Short helpers for writing Zab trace events by hand, in the form in which a simulation emits them. */
import type {
  Header,
  PhaseEvent,
  ProposeEvent,
  ResultEvent,
  ServerState,
  StateReason,
  TraceEvent,
  TraceServer,
  ZxidRange,
} from "../../../src/core/trace/format/events.ts";

/** Parses a zxid written as `"1:8"` (epoch and counter). */
export function z(text: string): bigint {
  const [epoch = "0", counter = "0"] = text.split(":");
  return (BigInt(epoch) << 32n) | BigInt(counter);
}

/** Parses a zxid range written as `"1:9-1:10"`, or as a single zxid. */
export function range(text: string): ZxidRange {
  const [first = "", last = first] = text.split("-");
  return [z(first), z(last)];
}

export const zxidText = (zxid: bigint) => `${zxid >> 32n}:${zxid & 0xffff_ffffn}`;

/** Describes a server for a test: either just its last zxid, or an object with further fields. */
type ServerSpec = string | ({ zxid: string; log?: string[] } & Partial<Omit<TraceServer, "sid" | "zxid" | "log">>);

/**
 * Builds a trace header for servers 1, 2, … with the given last zxids. Each server's currentEpoch is the epoch of its
 * zxid.
 */
export function header(servers: readonly ServerSpec[], cluster: { leader?: number; committed?: string } = {}): Header {
  const { committed, ...more } = cluster;
  return {
    type: "trace",
    version: 1,
    source: "simulation",
    protocol: "zookeeper",
    cluster: {
      servers: servers.map((given, at) => {
        const { zxid, log, ...rest } = typeof given === "string" ? { zxid: given } : given;
        const epoch = Number(z(zxid) >> 32n);
        const server = { sid: at + 1, zxid: z(zxid), epoch, electionEpoch: 0, role: "participant" as const, ...rest };
        return { acceptedEpoch: server.epoch, ...server, ...(log && { log: log.map(z) }) };
      }),
      ...more,
      ...(committed !== undefined && { committed: z(committed) }),
    },
  };
}

export function step(t: number, index: number, action: Record<string, unknown>): TraceEvent {
  return { type: "step", t, index, action };
}

export function state(t: number, sid: number, from: ServerState, to: ServerState, reason: StateReason): TraceEvent {
  return { type: "state", t, sid, electionEpoch: 2, from, to, reason };
}

/** Builds the event for a server's initial vote, which it casts for itself when it becomes LOOKING. */
export function initial(t: number, sid: number, zxid: string, peerEpoch: number): TraceEvent {
  const vote = { leader: sid, zxid: z(zxid), peerEpoch };
  return { type: "vote", t, sid, electionEpoch: 2, round: 1, vote, was: null, by: "initial" };
}

export function decide(t: number, sid: number, leader: number, zxid: string, supporters: number[]): TraceEvent {
  const vote = { leader, zxid: z(zxid), peerEpoch: 1 };
  return { type: "decide", t, sid, electionEpoch: 2, leader, via: "quorum", vote, round: 2, supporters };
}

type PlainPhaseDetail = Omit<PhaseEvent["detail"], "leader" | "epoch" | "zxid" | "from" | "discarded" | "received">;
interface Detail extends PlainPhaseDetail {
  zxid?: string;
  from?: string;
  discarded?: string[];
  received?: string[];
}

export function phase(
  t: number,
  sid: number,
  name: PhaseEvent["phase"],
  leader: number,
  epoch?: number,
  { zxid, from, discarded, received, ...detail }: Detail = {},
): PhaseEvent {
  return {
    type: "phase",
    t,
    sid,
    phase: name,
    detail: {
      leader,
      ...(epoch !== undefined && { epoch }),
      ...(zxid !== undefined && { zxid: z(zxid) }),
      ...detail,
      ...(from !== undefined && { from: z(from) }),
      ...(discarded && { discarded: discarded.map(range) }),
      ...(received && { received: received.map(range) }),
    },
  };
}

export function accepts(
  t: number,
  sid: number,
  leader: number,
  epoch: number,
  was: number,
  heard?: Record<number, number>,
): TraceEvent {
  const list = Object.entries(heard ?? {}).map(([other, accepted]) => ({ sid: Number(other), epoch: accepted }));
  return { type: "epoch", t, sid, leader, file: "acceptedEpoch", epoch, was, ...(heard && { heard: list }) };
}

export function serves(t: number, sid: number, leader: number, epoch: number, was: number): TraceEvent {
  return { type: "epoch", t, sid, leader, file: "currentEpoch", epoch, was };
}

export function refuse(t: number, sid: number, from: number, currentEpoch: number, zxid: string): TraceEvent {
  return { type: "refuse", t, sid, from, currentEpoch, zxid: z(zxid) };
}

export function propose(t: number, sid: number, count: number, zxid: string, reach?: number[]): ProposeEvent {
  return { type: "propose", t, sid, count, zxid: z(zxid), ...(reach && { reach }) };
}

export function logged(t: number, sid: number, leader: number, count: number, zxid: string): TraceEvent {
  return { type: "logged", t, sid, leader, count, zxid: z(zxid) };
}

export function commit(t: number, sid: number, count: number, zxid: string, servers: number[]): TraceEvent {
  return { type: "commit", t, sid, count, zxid: z(zxid), servers };
}

/** Builds a trace's result line. For each server, only the sid and the state are meaningful. */
export function result(t: number, leader: number | null, states: Record<number, ServerState>): ResultEvent {
  const servers = Object.entries(states).map(([sid, is]) => ({
    ...{ sid: Number(sid), state: is, leader, zxid: 0n, peerEpoch: 0, electionEpoch: 2, currentEpoch: 0 },
  }));
  return { type: "result", leader, electionEpoch: 2, rounds: 2, notifications: 0, t, servers };
}
