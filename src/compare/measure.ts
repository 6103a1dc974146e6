import type { ServerState, StepEvent } from "../trace/format/events.ts";
import type { AnyEvent, MessageEvent, RoleEvent } from "../trace/format/protocol-events.ts";
import { LeadershipTimes } from "./leadership-times.ts";
import type { Run } from "./row.ts";
import type { Summary } from "./summary.ts";

/** What every trace's last line says. */
export interface RunResult {
  readonly leader: number | null;
  readonly t: number;
  /** How many messages were sent, where the trace says so. */
  readonly messages?: number;
  readonly servers: readonly { readonly sid: number; readonly state: ServerState }[];
}

/** What a protocol adds to what is measured in the same way for all. */
export type ProtocolMeasurements = Summary & {
  /** Who could be elected as things are at the end. */
  readonly eligible: readonly number[];
};

/** Measures a run while its events go by; nothing of them is kept. */
export class RunMeter {
  readonly #times: LeadershipTimes;
  /** Nobody leads before the first event. */
  readonly #beganVacant: boolean;
  #messages = 0;
  #service = false;
  #waitedForSession = false;
  /** Nobody led when the session of one that is gone expired, and nobody has led since. */
  #expired = false;
  /** Who has crashed, or is paused. */
  readonly #gone = new Set<number>();
  /** Whether somebody has led, and whether that one was lost. */
  #led: boolean;
  #lostLeader = false;
  /** Who could have been elected when this step began, if nobody was in office then. */
  #ready: readonly number[] | undefined;
  /** The same, when the office was last vacant. */
  #eligible: readonly number[] | undefined;
  /** The office is vacant now. */
  #isVacant: boolean;
  /** Who led last and has not given up since: one that crashed or is paused cannot. */
  #holding: number | null;

  /** @param leader who leads before the first event */
  constructor(leader: number | null) {
    this.#times = new LeadershipTimes(leader);
    this.#holding = leader;
    this.#led = leader !== null;
    this.#beganVacant = leader === null;
    this.#isVacant = leader === null;
  }

  /** A step has begun, and nobody is in office as the protocol has it: these could be elected. */
  vacant(eligible: readonly number[]): void {
    this.#ready = eligible;
    // A leader that is paused or out of reach keeps its office until it gives up, or another is elected.
    if (this.#isVacant) this.#eligible = eligible;
  }

  add(event: AnyEvent): void {
    // Repeated runs are measured without messages: what comes of one is told by other events.
    if (event.type !== "message") this.#times.add(event);
    if (event.type === "send") this.#messages++;
    else if (event.type === "message") {
      const { from, to } = event as MessageEvent;
      this.#messages++;
      if (from === "zookeeper" || to === "zookeeper") this.#service = true;
    } else if (event.type === "state") this.#became(event as RoleEvent);
    else if (event.type === "step") this.#stepped(event as StepEvent);
    else if (event.type === "session" && "change" in event && event.change === "expired" && "sid" in event) {
      this.#expires(event.sid as number);
    }
  }

  #became({ sid, from, to }: RoleEvent): void {
    if (to === "DOWN") this.#gone.add(sid);
    else this.#gone.delete(sid);
    if (from === "LEADING" && to !== "LEADING") this.#lost(sid);
    if (to === "LEADING") this.#elected(sid);
    else if (from === "LEADING" && to !== "DOWN" && sid === this.#holding) this.#holding = null;
  }

  #lost(sid: number): void {
    this.#lostLeader = true;
    if (sid !== this.#holding) return;
    this.#isVacant = true;
    this.#eligible = this.#ready;
  }

  #elected(sid: number): void {
    if (this.#led && sid !== this.#holding) this.#lostLeader = true;
    if (this.#isVacant || sid !== this.#holding) this.#eligible = this.#ready;
    this.#isVacant = false;
    if (this.#expired) this.#waitedForSession = true;
    this.#expired = false;
    this.#led = true;
    this.#holding = sid;
  }

  #stepped({ action: { pause, resume } }: StepEvent): void {
    this.#ready = undefined;
    if (Array.isArray(pause)) for (const sid of pause) this.#gone.add(sid);
    if (Array.isArray(resume)) for (const sid of resume) this.#gone.delete(sid);
  }

  /** Nobody leads until then: the leader's own znode was in the way, or that of another who was next in line. */
  #expires(sid: number): void {
    if (this.#times.leaders.length > 0) return;
    if (sid === this.#holding) this.#waitedForSession = true;
    else this.#expired = this.#gone.has(sid);
  }

  finish({ leader, t, servers, messages = this.#messages }: RunResult, account: ProtocolMeasurements): Run {
    const { withoutMs, lostMs, twoMs, twoUntil } = this.#times.finish(t);
    const { leaders: leading, vacant } = this.#times;
    const { watches, attempts, write } = account;
    const { withoutServiceMs = leading.length === 0 ? null : lostMs, withoutServiceUntil = null } = account;
    return {
      leader,
      leading,
      eligible: this.#lostLeader || (this.#beganVacant && vacant) ? this.#eligibleOf(leader, account.eligible) : null,
      messages,
      watches,
      attempts,
      withoutLeaderMs: leading.length === 0 ? null : withoutMs,
      withoutServiceMs,
      withoutServiceUntil,
      twoLeadersMs: twoUntil === null ? twoMs : null,
      twoLeadersUntil: twoUntil,
      write,
      service: this.#service,
      waitedForSession: this.#waitedForSession,
      lostLeader: this.#lostLeader,
      up: servers.flatMap(({ sid, state }) => (state === "DOWN" ? [] : [sid])),
    };
  }

  /** What was so when a step began may have changed within it: who leads in the end could be elected. */
  #eligibleOf(leader: number | null, atEnd: readonly number[]): readonly number[] {
    const known = this.#eligible;
    return known && (leader === null || known.includes(leader)) ? known : atEnd;
  }
}
