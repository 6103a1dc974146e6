import type { Step } from "../../core/scenario/model/cluster.ts";
import { serializeStep } from "../../core/scenario/normalize/to-json.ts";
import { zxidsToHex } from "../../core/trace/format/encode-as-ndjson.ts";
import type { SettledEvent, StepEvent } from "../../core/trace/format/events.ts";
import type { MessageEvent, OwnEvent, RoleEvent } from "../../core/trace/format/protocol-events.ts";
import type { ActorState, Address, Effect, Message, UntimedEvent } from "./protocol.ts";

/** Options for a simulation, and callbacks that report details which are not in the trace. */
export interface RunListener {
  /** End the run after this many steps. */
  readonly stepCount?: number;
  /** If false, messages are counted, but no `message` events are emitted. */
  readonly messages?: boolean;
  /** Whether the caller keeps all events in memory. A `wait` step with too many events then throws. */
  readonly keepsEvents?: boolean;
  /** Stop as soon as `Protocol.atRest` holds, instead of when nothing has changed for a while. */
  readonly untilRest?: boolean;
  /** If this is never called, every seed gives the same result. */
  readonly onRandomNumber?: () => void;
  /** Called if there is no leader right after a step's action, with the servers that could become leader. */
  readonly onNoLeader?: (eligible: readonly number[]) => void;
}

export type Emit = (event: StepEvent | SettledEvent | RoleEvent | MessageEvent | OwnEvent) => void;

export class Reporter<M extends Message, E extends UntimedEvent> {
  readonly #emit: Emit | undefined;
  readonly #emitsMessages: boolean;
  #messages = 0;
  #lines = 0;
  /** Cached, so that a broadcast is converted to JSON only once. */
  #last: { readonly message: M; readonly json: Pick<MessageEvent, "content"> } | undefined;

  constructor(emit: Emit | undefined, emitsMessages: boolean) {
    this.#emit = emit;
    this.#emitsMessages = emitsMessages;
  }

  /** Heartbeats are not counted. */
  get messages(): number {
    return this.#messages;
  }

  /** Each protocol event and message is one line of a full trace. */
  get lines(): number {
    return this.#lines;
  }

  step(t: number, step: Step, index: number): void {
    this.#emit?.({ type: "step", t, index, action: serializeStep(step) });
  }

  crash(t: number, sid: number, from: ActorState): void {
    this.#emit?.({ type: "state", t, sid, from, to: "DOWN", reason: "crash" });
  }

  event(t: number, event: E): void {
    this.#lines++;
    // An object spread after other fields is many times slower in V8.
    this.#emit?.(Object.assign({ type: event.type, t }, event));
  }

  message(t: number, from: Address, { to, message }: Extract<Effect<M, E>, { kind: "send" }>): void {
    this.#messages++;
    this.#lines++;
    if (!this.#emit || !this.#emitsMessages) return;
    if (this.#last?.message !== message) {
      const { kind: _, ...content } = message;
      this.#last = {
        message,
        json: Object.keys(content).length > 0 ? { content: zxidsToHex(content) as typeof content } : {},
      };
    }
    const { kind } = message;
    const { content } = this.#last.json;
    this.#emit(content ? { type: "message", t, from, to, kind, content } : { type: "message", t, from, to, kind });
  }

  settled(t: number, leader: number | null): void {
    this.#emit?.({ type: "settled", t, leader });
  }
}
