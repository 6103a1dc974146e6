/**
 * Builds a small trace from a script, for the timings and gaps that no scenario or recording has. Commands are separated
 * by ";" or a new line. Each may begin with a time in ms, which then holds for the commands after it.
 *
 *   S1 LOOKING start    a new state and its reason     S1 elects 2 1,2   a decision with its supporters, and the new state
 *   S1 votes 2 8        a vote for S2 with zxid 8      S1 joins 2        the same for an established leader
 *   S1 counts 1,2       a tally                        S2 serves         the broadcast phase
 *   S1 starts           LOOKING, and its own vote      members 1,2       a reconfiguration
 *   step {"fail":[1]}   a scenario step                settled 2         the end of a step, with its leader
 *   S1 abstains         an empty vote
 *   S1 syncs {…}        a synchronization's detail     S1 saves 2        the write of currentEpoch
 *
 * A JSON object at the end of a command overrides fields of its first event. In it, "0x…" is a zxid.
 */
import { isQuorum, supportOf } from "../../../src/core/trace/cluster/quorum.ts";
import type {
  Header,
  ResultEvent,
  ServerState,
  TraceEvent,
  TraceServer,
  Vote,
} from "../../../src/core/trace/format/events.ts";
import { TraceView, type ZooKeeperView } from "../../../src/core/trace/trace-view.ts";

export interface Ensemble {
  readonly source?: Header["source"];
  readonly servers?: number;
  /** Leads all other servers before the first event. */
  readonly leader?: number;
  /** By sid, the fields that differ from those of an empty voter. */
  readonly fields?: Readonly<Record<number, Partial<TraceServer>>>;
  readonly logs?: Header["logs"];
  /** Fields of the result that differ from the end of the script. Null for a truncated trace. */
  readonly result?: Partial<ResultEvent> | null;
}

export const logs: Ensemble = { source: "log" };

/** All of three servers start, and then vote for S3. */
export const allStart = "S1 starts; S2 starts; S3 starts";
export const allVote = `${allStart}; 1 S1 votes 3; S2 votes 3`;

export function traceOf(script: string, ensemble: Ensemble = {}): ZooKeeperView {
  const writer = new TraceWriter(ensemble);
  for (const command of script.split(/[;\n]/)) if (command.trim() !== "") writer.run(command.trim());
  const result = ensemble.result === null ? undefined : { ...writer.result(), ...ensemble.result };
  return new TraceView({ header: writer.header, events: writer.events, result });
}

const parseSids = (text = "") => (text === "" ? [] : text.split(",").map(Number));

const reviveZxid = (_: string, value: unknown) =>
  typeof value === "string" && value.startsWith("0x") ? BigInt(value) : value;

class TraceWriter {
  readonly header: Header;
  readonly events: TraceEvent[] = [];
  readonly #states = new Map<number, ServerState>();
  readonly #votes = new Map<number, Vote>();
  #t = 0;
  #overrides: object = {};

  constructor({ source = "simulation", servers: count = 3, leader, fields = {}, logs: files }: Ensemble) {
    const servers = Array.from({ length: count }, (_, index): TraceServer => {
      const sid = index + 1;
      const server = { sid, zxid: 0n, epoch: 0, electionEpoch: 0, role: "participant", ...fields[sid] } as const;
      const state = server.state ?? findFirstState(sid, leader);
      this.#states.set(sid, state);
      return source === "log" ? { ...server, state } : server;
    });
    const cluster = { servers, leader: leader ?? null };
    this.header = { type: "trace", version: 1, source, protocol: "zookeeper", cluster, ...(files && { logs: files }) };
  }

  run(command: string): void {
    const [, time, text = "", json = "{}"] = /^(\d+)? ?([^{]*)(\{.*)?$/.exec(command) ?? [];
    if (time !== undefined) this.#t = Number(time);
    const [subject = "", verb = "", ...values] = text.trim().split(" ");
    this.#overrides = subject === "step" ? {} : JSON.parse(json, reviveZxid);
    if (subject === "step") this.#add({ type: "step", index: 0, action: JSON.parse(json) });
    else if (subject === "settled") this.#add({ type: "settled", leader: parseSids(verb)[0] ?? null });
    else if (subject === "members") this.#add({ type: "members", voters: parseSids(verb) });
    else this.#runOnServer(Number(subject.slice(1)), verb, values);
  }

  result(): ResultEvent {
    const leader = [...this.#states].findLast(([, state]) => state === "LEADING")?.[0] ?? null;
    const epochs = { zxid: 0n, peerEpoch: 0, electionEpoch: 1, currentEpoch: 0 };
    const servers = [...this.#states].map(([sid, state]) => ({ sid, state, leader, ...epochs }));
    const t = this.#t;
    return { type: "result", t, leader, electionEpoch: 1, rounds: 1, notifications: 0, servers };
  }

  #runOnServer(sid: number, verb: string, [first, second]: readonly string[]): void {
    const server = this.header.cluster.servers[sid - 1];
    const vote = this.#votes.get(sid) ?? { leader: Number(first), zxid: 0n, peerEpoch: 0 };
    if (verb === "starts") {
      this.#changeState(sid, "LOOKING", first ?? "start");
      this.#vote(sid, sid, server?.zxid ?? 0n);
    } else if (verb === "abstains") {
      const empty = { leader: null, zxid: 0n, peerEpoch: 0 };
      this.#add({ type: "vote", sid, electionEpoch: 1, round: 1, vote: empty, was: null, by: "initial" });
    } else if (verb === "votes") {
      this.#vote(sid, Number(first), BigInt(second ?? this.header.cluster.servers[Number(first) - 1]?.zxid ?? 0));
    } else if (verb === "counts") {
      const supporters = parseSids(first);
      const quorum = isQuorum(supportOf(this.header.cluster, supporters));
      this.#add({ type: "tally", sid, electionEpoch: 1, vote, supporters, quorum });
    } else if (verb === "elects" || verb === "joins") {
      const leader = Number(first);
      const via = verb === "elects" ? "quorum" : "joined";
      this.#add({ type: "decide", sid, electionEpoch: 1, leader, via, vote, round: 1, supporters: parseSids(second) });
      const learner = server?.role === "observer" ? "OBSERVING" : "FOLLOWING";
      this.#changeState(sid, sid === leader ? "LEADING" : learner, verb === "elects" ? "elected" : "joined");
    } else if (verb === "serves") {
      this.#add({ type: "phase", sid, phase: "broadcast", detail: { leader: Number(first ?? sid) } });
    } else if (verb === "syncs") {
      const detail = this.#overrides;
      this.#overrides = {};
      this.#add({ type: "phase", sid, phase: "synchronization", detail });
    } else if (verb === "saves") {
      this.#add({ type: "epoch", sid, leader: Number(first), file: "currentEpoch", epoch: 1, was: 0 });
    } else {
      this.#changeState(sid, verb as ServerState, first);
    }
  }

  #vote(sid: number, leader: number, zxid: bigint): void {
    const was = this.#votes.get(sid) ?? null;
    const vote = { leader, zxid, peerEpoch: this.header.cluster.servers[leader - 1]?.epoch ?? 0 };
    this.#votes.set(sid, vote);
    const isInitial = was === null && leader === sid;
    const cause = isInitial ? { round: 1, by: "initial" } : { round: 2, by: "sid" };
    this.#add({ type: "vote", sid, electionEpoch: 1, vote, was, ...cause });
  }

  #changeState(sid: number, to: ServerState, reason: string | undefined): void {
    this.#add({ type: "state", sid, electionEpoch: 1, from: this.#states.get(sid), to, reason });
    this.#states.set(sid, to);
    if (to === "LOOKING") this.#votes.delete(sid);
  }

  #add(fields: object): void {
    const t = this.#t;
    // Logs begin at 10:00:00.
    const at = `2026-11-22 ${new Date(36_000_000 + t).toISOString().slice(11, 23)}`;
    this.events.push({ t, ...(this.header.source === "log" && { at }), ...fields, ...this.#overrides } as TraceEvent);
    this.#overrides = {};
  }
}

function findFirstState(sid: number, leader: number | undefined): ServerState {
  if (leader === undefined) return "DOWN";
  return sid === leader ? "LEADING" : "FOLLOWING";
}
