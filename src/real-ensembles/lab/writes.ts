/** Follows the acknowledged writes of a scenario that may lose some. Two leaders may use the same zxid. */

import { groupBy } from "../../core/lists.ts";
import type { TraceEvent, ZxidRange } from "../../core/trace/format/events.ts";
import { parseStep } from "../../core/trace/parse-step.ts";
import { pairZxid } from "../../core/zxid.ts";

export interface Write {
  /** Counted from 1. The writes that give the initial leader its zxid have step 0. */
  readonly step: number;
  /** The position among the writes of its step. */
  readonly index: number;
  readonly leader: number;
  readonly zxid: bigint;
}

export interface WriteReport {
  readonly acknowledged: readonly Write[];
  /** The names of the znodes on each server that serves clients at the end. Other servers cannot be asked. */
  readonly znodes: ReadonlyMap<number, ReadonlySet<string>>;
}

/** Each write creates its own child of the root. */
export function znodeOf({ step, index }: Pick<Write, "step" | "index">): string {
  return `step-${step}-write-${index + 1}`;
}

export interface InitialWrites {
  readonly writes: readonly Write[];
  readonly holders: readonly number[];
}

/** @param serving the servers that serve clients after the last of the simulation's `events` */
export function trackWrites(
  events: readonly TraceEvent[],
  serving: readonly number[],
  initial: InitialWrites | undefined,
): WriteReport {
  const acknowledged = [...(initial?.writes ?? [])];
  const stored = new Map(initial?.holders.map((sid) => [sid, initial.writes]));
  const writesOf = (sid: number) => stored.get(sid) ?? [];
  const add = (sid: number, writes: readonly Write[]) => stored.set(sid, [...writesOf(sid), ...writes]);
  let step = 0;
  for (const event of events) {
    if (event.type === "step") {
      step = event.index + 1;
      for (const sid of parseStep(event.action).wipe ?? []) stored.delete(sid);
    } else if (event.type === "propose" && !event.reach) {
      // The lab runs each step until the servers have settled, so such a write is always committed.
      const [first] = rangeOf(event);
      const writes = Array.from({ length: event.count }, (_, index) => {
        return { step, index, leader: event.sid, zxid: first + BigInt(index) };
      });
      acknowledged.push(...writes);
      add(event.sid, writes);
    } else if (event.type === "logged") {
      add(event.sid, writesOf(event.leader).filter(isIn([rangeOf(event)])));
    } else if (event.type === "phase" && event.detail.mode) {
      const { leader, mode, discarded = [], inTree = [], received = [] } = event.detail;
      const kept = writesOf(event.sid).filter((write) => !isIn(discarded)(write) || isIn(inTree)(write));
      stored.set(event.sid, mode === "SNAP" ? writesOf(leader) : [...kept, ...writesOf(leader).filter(isIn(received))]);
    }
  }
  return { acknowledged, znodes: new Map(serving.map((sid) => [sid, new Set(writesOf(sid).map(znodeOf))])) };
}

function rangeOf({ zxid, count }: { zxid: bigint; count: number }): ZxidRange {
  return [zxid - BigInt(count - 1), zxid];
}

function isIn(ranges: readonly ZxidRange[]): (write: Write) => boolean {
  return ({ zxid }) => ranges.some(([first, last]) => first <= zxid && zxid <= last);
}

/** Writes of one step that the same servers have. */
export interface WriteRow {
  readonly step: number;
  readonly leader: number;
  readonly count: number;
  /** Such as `1:4` or `1:1-1:3`. */
  readonly zxids: string;
  readonly holders: readonly number[];
}

export function buildWriteRows({ acknowledged, znodes }: WriteReport): WriteRow[] {
  const holdersOf = (write: Write) => [...znodes].filter(([, names]) => names.has(znodeOf(write))).map(([sid]) => sid);
  return groupBy(acknowledged, (write) => `${write.step} ${holdersOf(write)}`).map(([first, ...rest]) => ({
    step: first.step,
    leader: first.leader,
    count: rest.length + 1,
    zxids: [first, ...rest.slice(-1)].map(({ zxid }) => pairZxid(zxid)).join("-"),
    holders: holdersOf(first),
  }));
}
