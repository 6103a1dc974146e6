/** Reads real and simulated runs in the same way. It shares no code with `compare`. */
import { readFileSync } from "node:fs";
import { run } from "../../../../src/library/simulate.ts";
import { type Run, recordingFile, type Situation } from "./situations.ts";

export interface Measured {
  /** Such as "S1 S3 none": the leaders in order, and "none" if the run ends without one. */
  readonly leaders: string;
  /** Such as "S2:1 S3:2": the watch notifications for each server. */
  readonly watches: string;
  readonly withoutLeaderMs: number;
  readonly twoLeadersMs: number;
}

export function readRecordedRuns(name: string): Run[] {
  const lines = readFileSync(recordingFile, "utf8").trimEnd().split("\n");
  return lines.map((line) => JSON.parse(line)).filter(({ situation }) => situation === name);
}

export async function simulateRuns({ scenario, seeds = 200 }: Situation): Promise<Run[]> {
  const runs: Run[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    const { events, result } = await run({ ...scenario, network: { ...scenario.network, seed } });
    const steps: number[] = [];
    const roles: [number, number, boolean][] = [];
    const watches: Record<number, number> = {};
    for (const event of events) {
      if (event.type === "step") steps.push(event.t);
      if (event.type === "watch" && event.change === "fired") watches[event.sid] = (watches[event.sid] ?? 0) + 1;
      if (event.type !== "state" || event.to === "DOWN") continue;
      if (event.to === "LEADING" || event.from === "LEADING") roles.push([event.t, event.sid, event.to === "LEADING"]);
    }
    runs.push({ steps, end: result.t, roles, watches });
  }
  return runs;
}

export function measure({ scenario, unreadWatchesOf }: Situation, { steps, end, roles, watches = {} }: Run): Measured {
  const believing = new Set([scenario.leader]);
  const stopped = new Set<number>();
  const order = [scenario.leader, ...roles.flatMap(([, sid, leads]) => (leads ? [sid] : []))];
  const faults = scenario.steps.map(({ fail = [], pause = [], resume = [] }, index) => ({
    t: steps[index] ?? end,
    apply() {
      for (const sid of [...fail, ...pause]) stopped.add(sid);
      for (const sid of resume) stopped.delete(sid);
    },
  }));
  const changes = roles.map(([t, sid, leads]) => ({
    t,
    apply() {
      if (leads) believing.add(sid);
      else believing.delete(sid);
    },
  }));
  const countLeaders = () => [...believing].filter((sid) => !stopped.has(sid)).length;

  let withoutLeaderMs = 0;
  let twoLeadersMs = 0;
  const moments = [...faults, ...changes].sort((a, b) => a.t - b.t);
  for (const [index, { t, apply }] of moments.entries()) {
    apply();
    const ms = (moments[index + 1]?.t ?? end) - t;
    if (countLeaders() === 0) withoutLeaderMs += ms;
    if (countLeaders() > 1) twoLeadersMs += ms;
  }
  return {
    leaders: [...order.map((sid) => `S${sid}`), ...(countLeaders() === 0 ? ["none"] : [])].join(" "),
    watches: Object.entries(watches)
      .filter(([sid]) => Number(sid) !== unreadWatchesOf)
      .map(([sid, count]) => `S${sid}:${count}`)
      .join(" "),
    withoutLeaderMs,
    twoLeadersMs,
  };
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.slice(Math.floor((sorted.length - 1) / 2), Math.floor(sorted.length / 2) + 1);
  return Math.round(middle.reduce((sum, value) => sum + value, 0) / middle.length);
}
