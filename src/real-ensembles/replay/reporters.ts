import type { ElectionEffect } from "../../core/election/effects.ts";
import type { ElectionState } from "../../core/election/election-state.ts";
import type { Notification } from "../../core/election/vote.ts";
import { type ReportedServer, TraceReporter } from "../../core/simulation/trace-reporter.ts";
import type {
  PhaseEvent,
  ReceiveEvent,
  ServerState,
  StateReason,
  TraceEvent,
  ZxidRange,
} from "../../core/trace/format/events.ts";
import { firstOfEpoch } from "../../core/zxid.ts";
import type { Entry, LogRecord } from "../logs/records.ts";
import type { Divergence, ReplayContext } from "./context.ts";

/** Emits the trace events of one server's log, each with the line that it comes from. */
export class ServerReporter {
  /** Null before the first record. */
  currentRecord: LogRecord | null = null;
  /** If another process already uses this sid, only `receive` events are emitted: a trace has one state per sid. */
  readonly isDuplicateSid: boolean;
  readonly #sid: number;
  readonly #context: ReplayContext;
  readonly #reporter: TraceReporter;

  constructor(sid: number, context: ReplayContext, isDuplicateSid: boolean) {
    this.#sid = sid;
    this.#context = context;
    this.isDuplicateSid = isDuplicateSid;
    this.#reporter = new TraceReporter((event) => this.event(event));
  }

  get state(): ServerState {
    return this.#context.states.get(this.#sid) ?? "DOWN";
  }

  event(event: TraceEvent): void {
    if (!this.currentRecord) return;
    if (!this.isDuplicateSid) this.#context.emit(event, this.currentRecord);
    else if (event.type === "receive") this.#context.emit({ ...event, claimed: true }, this.currentRecord);
  }

  effects(
    t: number,
    node: ReportedServer,
    before: ElectionState,
    effects: readonly ElectionEffect[],
    notification?: Notification,
  ): void {
    this.#reporter.effects(t, node, before, effects, notification);
  }

  tally(t: number, node: ReportedServer): void {
    if (!this.isDuplicateSid) this.#reporter.tally(t, node);
  }

  resetTally(node: ReportedServer): void {
    this.#reporter.resetTally(node);
  }

  /** For a notification that arrives outside an election. */
  receive(
    t: number,
    { from, electionEpoch, round, vote, state }: Notification,
    outcome: ReceiveEvent["outcome"],
    by: ReceiveEvent["by"],
  ): void {
    this.event({ type: "receive", t, sid: this.#sid, from, electionEpoch, round, vote, state, outcome, by });
  }

  sending({ to, vote: { electionEpoch, ...vote } }: Extract<Entry, { kind: "sending" }>, t: number): void {
    if (to === this.#sid) return;
    const round = this.#context.casts.roundOf(this.#sid, { vote, electionEpoch });
    this.event({ type: "send", t, sid: this.#sid, to, electionEpoch, round, vote, state: "LOOKING" });
  }

  changeState(
    t: number,
    electionEpoch: number,
    from: ServerState,
    to: ServerState,
    reason: StateReason,
    detail?: string,
  ): void {
    if (this.isDuplicateSid) return;
    this.#context.states.set(this.#sid, to);
    this.event({ type: "state", t, sid: this.#sid, electionEpoch, from, to, reason, ...(detail && { detail }) });
  }

  /** A stop that only a later start or election reveals happened at some unknown time before `t`, so it is inferred. */
  stop(t: number, electionEpoch: number, reason: StateReason): void {
    if (this.isDuplicateSid) return;
    const event = { type: "state", t, sid: this.#sid, electionEpoch, from: this.state, to: "DOWN", reason } as const;
    this.#context.states.set(this.#sid, "DOWN");
    const kind = this.currentRecord?.entry.kind;
    this.event(kind === "start" || kind === "look" ? { ...event, inferred: true } : event);
  }

  diverge(expected: Divergence["expected"], found: Divergence["found"], unknown: boolean): void {
    if (this.currentRecord)
      this.#context.diverge({ sid: this.#sid, record: this.currentRecord, expected, found, unknown });
  }
}

type Phase = PhaseEvent["phase"];
type Mode = PhaseEvent["detail"]["mode"];

/** Emits one event per Zab phase of a server, with details collected from the surrounding log lines. */
export class PhaseReporter {
  readonly #sid: number;
  readonly #emit: (event: TraceEvent) => void;
  readonly #reported = new Set<Phase>();
  #zxid: bigint | undefined;
  #inTree: ZxidRange | undefined;

  constructor(sid: number, emit: (event: TraceEvent) => void) {
    this.#sid = sid;
    this.#emit = emit;
  }

  get isServing(): boolean {
    return this.#reported.has("broadcast");
  }

  /** With a new leader, each phase can be emitted again. */
  begin(): void {
    this.#reported.clear();
    this.#zxid = undefined;
    this.#inTree = undefined;
  }

  sync(zxid: bigint | null): void {
    this.#zxid = zxid ?? undefined;
  }

  /**
   * After a TRUNC, the follower reloads its last snapshot, which may still contain the removed transactions
   * (ZKDatabase.truncateLog, ZOOKEEPER-1549). `zxid` is the last one in the reloaded data.
   */
  loaded(zxid: bigint): void {
    if (this.#zxid === undefined || zxid <= this.#zxid) return;
    const begin = firstOfEpoch(zxid);
    this.#inTree = [this.#zxid < begin ? begin : this.#zxid + 1n, zxid];
  }

  enter(phase: Phase, mode: Mode, leader: number, epoch: number | undefined, t: number): void {
    if (this.#reported.has(phase)) return;
    // A learner logs the synchronization phase twice. The first line lacks the mode.
    if (phase === "synchronization" && mode === undefined && leader !== this.#sid) return;
    this.#reported.add(phase);
    const detail = {
      leader,
      ...(epoch !== undefined && phase === "broadcast" && { epoch }),
      ...(this.#zxid !== undefined && { zxid: this.#zxid }),
      ...(mode && { mode }),
      ...(this.#inTree && phase === "broadcast" && { inTree: [this.#inTree] }),
    };
    this.#emit({ type: "phase", t, sid: this.#sid, phase, detail });
  }
}
