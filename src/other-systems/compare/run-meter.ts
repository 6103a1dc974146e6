import type { ServerState, StepEvent } from "../../core/trace/format/events.ts";
import type { AnyEvent, MessageEvent, RoleEvent } from "../../core/trace/format/protocol-events.ts";
import { parseStep } from "../../core/trace/parse-step.ts";
import { Candidates, type Incumbent, incumbentAfter, SessionWait } from "./leader-change.ts";
import { LeadershipTimes } from "./leader-time.ts";
import type { Run, Summary } from "./results.ts";

export interface RunResult {
  readonly leader: number | null;
  readonly t: number;
  readonly messages?: number;
  readonly servers: readonly { readonly sid: number; readonly state: ServerState }[];
}

/** The measurements that need knowledge of the protocol. `RunMeter` takes the others. */
export type ProtocolMeasurements = Summary & {
  /** The servers that could be elected at the end of the run. */
  readonly eligible: readonly number[];
};

/** Measures a run from its stream of events, without storing them. */
export class RunMeter {
  /** The numbers of the steps, from 1, that crash or pause a server while it leads. */
  readonly leaderStops: number[] = [];
  readonly #beganWithoutLeader: boolean;
  readonly #times: LeadershipTimes;
  readonly #candidates = new Candidates();
  readonly #sessionWait = new SessionWait();
  #incumbent: Incumbent;
  #hasLostLeader = false;
  #messages = 0;
  #usesZooKeeperService = false;

  /** @param leader the initial leader */
  constructor(leader: number | null) {
    this.#beganWithoutLeader = leader === null;
    this.#times = new LeadershipTimes(leader);
    this.#incumbent = leader === null ? { state: "none" } : { state: "leading", sid: leader };
  }

  add(event: AnyEvent): void {
    if (event.type === "send" || event.type === "message") this.#countMessage(event);
    // With `--runs`, only the first run emits `message` events, but all runs must be measured in the same way.
    if (event.type === "message") return;
    this.#times.add(event);
    this.#sessionWait.add(event, this.#incumbent, this.#times);
    if (event.type === "step") this.#onStep(event as StepEvent);
    if (event.type === "state") this.#onStateChange(event as RoleEvent);
  }

  /** Call this if the cluster has no leader just after a step's action, with the servers that could win. */
  vacant(eligible: readonly number[]): void {
    this.#candidates.offer(eligible);
    // A paused or unreachable leader may come back without an election.
    if (this.#incumbent.state !== "leading") this.#candidates.confirm();
  }

  #countMessage(event: AnyEvent): void {
    const { from, to } = event as MessageEvent;
    this.#messages++;
    this.#usesZooKeeperService ||= from === "zookeeper" || to === "zookeeper";
  }

  #onStep({ index, action }: StepEvent): void {
    this.#candidates.offer(undefined);
    const { fail, pause } = parseStep(action);
    const stopped = fail ?? pause ?? [];
    if (this.#incumbent.state === "leading" && stopped.includes(this.#incumbent.sid)) this.leaderStops.push(index + 1);
  }

  #onStateChange(event: RoleEvent): void {
    const before = this.#incumbent;
    this.#incumbent = incumbentAfter(before, event);
    const hasChanged = this.#incumbent !== before;
    if (hasChanged) this.#candidates.confirm();
    const stopsLeading = event.from === "LEADING" && event.to !== "LEADING";
    this.#hasLostLeader ||= stopsLeading || (hasChanged && before.state === "leading");
  }

  finish({ leader, t, servers, messages = this.#messages }: RunResult, measurements: ProtocolMeasurements): Run {
    const { withoutLeaderMs, afterLeaderLossMs, twoLeadersMs, twoLeadersUntil } = this.#times.finish(t);
    const { leaders: leading, hasBeenLeaderless } = this.#times;
    const { watches, attempts, write } = measurements;
    const { withoutServiceMs = leading.length === 0 ? null : afterLeaderLossMs, withoutServiceUntil = null } =
      measurements;
    const hadElection = this.#hasLostLeader || (this.#beganWithoutLeader && hasBeenLeaderless);
    return {
      leader,
      leading,
      eligible: hadElection ? (this.#candidates.including(leader) ?? measurements.eligible) : null,
      messages,
      watches,
      attempts,
      withoutLeaderMs: leading.length === 0 ? null : withoutLeaderMs,
      withoutServiceMs,
      withoutServiceUntil,
      twoLeadersMs: twoLeadersUntil === null ? twoLeadersMs : null,
      twoLeadersUntil,
      write,
      service: this.#usesZooKeeperService,
      waitedForSession: this.#sessionWait.hasWaited,
      lostLeader: this.#hasLostLeader,
      up: servers.flatMap(({ sid, state }) => (state === "DOWN" ? [] : [sid])),
    };
  }
}
