/** One run of a scenario on real processes. */
import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { Network } from "./network.ts";
import type { Run, Situation, Step } from "./situations.ts";

/** The address of the ZooKeeper service in `Tap.ends`. */
export const service = 0;

const children = new Set<ChildProcess>();
process.on("exit", () => {
  for (const child of children) child.kill("SIGKILL");
});

export class Trial {
  readonly network: Network;
  /** By sid. Servers that are never killed or paused can share a process. */
  readonly processes = new Map<number, ChildProcess>();
  readonly #situation: Situation;
  readonly #spawned: ChildProcess[] = [];
  readonly #roles: [number, number, boolean][] = [];
  #start: number | undefined;

  constructor(situation: Situation) {
    this.#situation = situation;
    this.network = new Network(situation.scenario.network?.latency);
  }

  get hasBegun(): boolean {
    return this.#start !== undefined;
  }

  spawn(command: string, args: readonly string[], onLine: (line: string) => void): ChildProcess {
    const child = spawn(command, args);
    children.add(child);
    this.#spawned.push(child);
    child.on("exit", () => children.delete(child));
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on("line", onLine);
    return child;
  }

  noteRole(sid: number, leads: boolean): void {
    if (this.hasBegun) this.#roles.push([this.#now(), sid, leads]);
  }

  /** @param settleMs how long a step without `for` lasts */
  async perform(settleMs: number, afterStep?: (step: Step) => Promise<void>): Promise<Run> {
    const { scenario, elections = Number.POSITIVE_INFINITY } = this.#situation;
    const isOver = () => this.#roles.filter(([, , leads]) => leads).length >= elections;
    const steps: number[] = [];
    this.#start = performance.now();
    for (const step of scenario.steps) {
      const begin = this.#now();
      steps.push(begin);
      this.#act(step);
      await afterStep?.(step);
      while (this.#now() < begin + (step.for ?? settleMs) && !isOver()) await sleep(10);
    }
    return { steps, end: this.#now(), roles: [...this.#roles] };
  }

  async dispose(): Promise<void> {
    for (const child of this.#spawned) child.kill("SIGKILL");
    await until("the processes to end", () => this.#spawned.every((child) => !children.has(child)));
    this.network.close();
  }

  #act({ fail = [], pause = [], resume = [], partition, cut, heal, command }: Step): void {
    for (const sid of fail) this.processes.get(sid)?.kill("SIGKILL");
    for (const sid of pause) this.processes.get(sid)?.kill("SIGSTOP");
    for (const sid of resume) this.processes.get(sid)?.kill("SIGCONT");
    for (const sid of command?.close ?? []) this.processes.get(sid)?.stdin?.write(`close ${sid}\n`);
    if (partition) {
      const [largest] = partition.toSorted((a, b) => b.length - a.length);
      const sideOf = (sid: number) => (sid === service ? largest : partition.find((side) => side.includes(sid)));
      this.network.cut((a, b) => sideOf(a) !== sideOf(b));
    }
    if (cut) this.network.cut((a, b) => cut.some(({ from, to }) => from === a && to === b));
    if (heal) this.network.heal();
  }

  #now(): number {
    return Math.round(performance.now() - (this.#start ?? 0));
  }
}

export async function until(what: string, isDone: () => boolean): Promise<void> {
  const deadline = performance.now() + 60_000;
  while (!isDone()) {
    if (performance.now() > deadline) throw new Error(`gave up waiting for ${what}`);
    await sleep(2);
  }
}

let lastStart: Promise<unknown> = Promise.resolve();

/** Starting processes takes a whole core. One start at a time leaves the running trials undisturbed. */
export function inTurn<T>(start: () => Promise<T>): Promise<T> {
  const started = lastStart.then(start);
  lastStart = started.catch(() => {});
  return started;
}
