import type { Entry, LogRecord } from "../../../logs/records.ts";
import type { ReceiveEvent, ServerState, StateReason, TraceEvent } from "../../../trace/format/events.ts";
import type { ElectionEffect } from "../../election/effects.ts";
import type { ServerState as Election } from "../../election/server-state.ts";
import type { Notification } from "../../election/vote-notification.ts";
import { type ReportedServer, TraceReporter } from "../../simulation/emit-trace-events.ts";
import type { Divergence } from "./mismatch.ts";
import type { ReplayContext } from "./settings.ts";

/**
 * Emits the trace events that are derived from one server's log. Each event refers to the log line that it comes from.
 */
export class ServerReporter {
  /** The log record that is being replayed. Each emitted event refers to it. Null before the first record. */
  currentRecord: LogRecord | null = null;
  /**
   * True if another process already uses this sid by mistake. Only `receive` events are then emitted, because a trace
   * can hold only one state and one vote per sid.
   */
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

  /** The server's state according to the trace so far. */
  get state(): ServerState {
    return this.#context.states.get(this.#sid) ?? "DOWN";
  }

  event(event: TraceEvent): void {
    if (!this.currentRecord) return;
    if (!this.isDuplicateSid) this.#context.emit(event, this.currentRecord);
    else if (event.type === "receive") this.#context.emit({ ...event, claimed: true }, this.currentRecord);
  }

  /** Converts the output of one step of the election algorithm, such as a vote change, into trace events. */
  effects(
    t: number,
    node: ReportedServer,
    before: Election,
    effects: readonly ElectionEffect[],
    notification?: Notification,
  ): void {
    this.#reporter.effects(t, node, before, effects, notification);
  }

  tally(t: number, node: ReportedServer): void {
    if (!this.isDuplicateSid) this.#reporter.tally(t, node);
  }

  /** Forgets the server's last reported vote count. Called when the server starts a new election. */
  forget(node: ReportedServer): void {
    this.#reporter.forget(node);
  }

  /**
   * Records in the trace that the server received a notification outside an election. The caller says whether the
   * server replied or ignored it (`outcome`).
   */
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
    detail = "",
  ): void {
    if (this.isDuplicateSid) return;
    this.#context.states.set(this.#sid, to);
    this.event({ type: "state", t, sid: this.#sid, electionEpoch, from, to, reason, ...(detail && { detail }) });
  }

  /** Reports that the current log record disagrees with the election algorithm. */
  diverge(expected: Divergence["expected"], found: Divergence["found"], unknown: boolean): void {
    if (this.currentRecord)
      this.#context.diverge({ sid: this.#sid, record: this.currentRecord, expected, found, unknown });
  }
}
