import type { Address, Effect } from "./protocol.ts";

type TimerSettings = Omit<Extract<Effect<never, never>, { kind: "timer" }>, "kind" | "ms">;

interface Timer {
  readonly address: Address;
  readonly name: string;
  due: number;
  readonly stopsInPause: boolean | undefined;
  readonly urgent: boolean | undefined;
  /** When the timer was set. Recorded only if the step must wait for it. */
  readonly awaitedSince: number | undefined;
  /** Timers that are due at the same time fire in the order they were set. */
  readonly sequence: number;
}

/** The list is unsorted, because it is short and most timers never fire. */
export class Timers {
  #timers: Timer[] = [];
  readonly #stalled: ReadonlySet<Address>;
  #sequence = 0;
  /** The cached result of `next`, or null if it must be recomputed. */
  #next: number | null = null;

  /** @param stalled the paused processes, whose timers do not fire; call `invalidateCache` after this set changes */
  constructor(stalled: ReadonlySet<Address>) {
    this.#stalled = stalled;
  }

  #isStalled(address: Address): boolean {
    return this.#stalled.size > 0 && this.#stalled.has(address);
  }

  set(address: Address, { name, awaited, stopsInPause, urgent }: TimerSettings, now: number, due: number): void {
    const awaitedSince = awaited && now;
    const timer: Timer = { address, name, due, stopsInPause, urgent, awaitedSince, sequence: this.#sequence++ };
    const at = this.#find(address, name);
    const before = this.#timers[at];
    if (before) this.#timers[at] = timer;
    else this.#timers.push(timer);
    if (before?.due === this.#next) this.#next = null;
    else if (this.#next !== null && due < this.#next) this.invalidateCache();
  }

  cancel(address: Address, name: string): void {
    const at = this.#find(address, name);
    if (at === -1) return;
    this.#timers.splice(at, 1);
    this.invalidateCache();
  }

  #find(address: Address, name: string): number {
    for (let at = 0; at < this.#timers.length; at++) {
      const timer = this.#timers[at];
      if (timer?.address === address && timer.name === name) return at;
    }
    return -1;
  }

  clear(address: Address): void {
    this.#timers = this.#timers.filter((timer) => timer.address !== address);
    this.invalidateCache();
  }

  /** While a process is paused, the `due` of its timers that stop holds the time that they have left. */
  pause(address: Address, now: number): void {
    this.#shift(address, -now);
  }

  resume(address: Address, now: number): void {
    this.#shift(address, now);
  }

  #shift(address: Address, ms: number): void {
    for (const timer of this.#timers) if (timer.address === address && timer.stopsInPause) timer.due += ms;
    this.invalidateCache();
  }

  invalidateCache(): void {
    this.#next = null;
  }

  /** Infinity if there is no timer. Timers of paused processes are ignored. */
  next(): number {
    if (this.#next !== null) return this.#next;
    let next = Number.POSITIVE_INFINITY;
    for (const { address, due } of this.#timers) if (due < next && !this.#isStalled(address)) next = due;
    this.#next = next;
    return next;
  }

  /** Only timers that were set before `time` count. */
  hasAwaitedTimer(time: number): boolean {
    for (const { address, awaitedSince } of this.#timers) {
      if (awaitedSince !== undefined && awaitedSince < time && !this.#isStalled(address)) return true;
    }
    return false;
  }

  take(now: number): Timer[] {
    if (this.next() > now) return [];
    const due: Timer[] = [];
    const left: Timer[] = [];
    for (const timer of this.#timers) (timer.due <= now && !this.#isStalled(timer.address) ? due : left).push(timer);
    this.#timers = left;
    this.invalidateCache();
    return due.sort(
      (a, b) => Number(b.urgent ?? false) - Number(a.urgent ?? false) || a.due - b.due || a.sequence - b.sequence,
    );
  }
}
