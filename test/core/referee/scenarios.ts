/** Seeded random scenarios, such as a learner might write. */
import { unlessRefused } from "../../../src/core/errors/input-error.ts";
import { simulate } from "../../../src/index.ts";

/** Returns a function that draws integers from 0 to `limit - 1` (mulberry32). */
export function createRandom(seed: number): (limit: number) => number {
  let state = seed;
  return (limit) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % limit;
  };
}

class Dice {
  readonly below: (limit: number) => number;

  constructor(seed: number) {
    this.below = createRandom(seed);
  }

  oneIn(chances: number): boolean {
    return this.below(chances) === 0;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  /** At least one. */
  some(sids: readonly number[]): number[] {
    const first = this.pick(sids);
    return sids.filter((sid) => sid === first || this.oneIn(4));
  }
}

/**
 * Returns a scenario of several steps: starts, crashes, restarts, wiped disks, writes, pauses, cut links and
 * partitions. It may have observers, weights, groups, an initial leader, random latency and loss.
 */
export function randomScenario(seed: number): object {
  const dice = new Dice(seed);
  const voters = dice.pick([3, 3, 4, 5, 5, 7]);
  const sids = Array.from({ length: voters + dice.pick([0, 0, 0, 1, 2]) }, (_, at) => at + 1);
  const leader = dice.oneIn(3) ? 1 + dice.below(voters) : undefined;
  const groups = dice.pick([0, 0, 0, 1, 3]);
  const hasData = dice.oneIn(2);
  const hasEpochs = hasData && leader === undefined && dice.oneIn(4);
  const servers = sids.map((sid) => ({
    sid,
    ...(hasData && { zxid: sid === leader ? 9 : 7 + dice.below(3), epoch: hasEpochs ? 1 + dice.below(2) : 1 }),
    ...(sid > voters && { role: "observer" }),
    ...(sid <= voters && groups > 0 && { group: 1 + (sid % groups), weight: drawWeight(dice, sid === (leader ?? 1)) }),
  }));
  const latency = [1, dice.pick([1, 1, 2, 20, 50, 150, 600])];
  const network = { latency, loss: dice.pick([0, 0, 0, 0.05, 0.2]), seed };
  const steps = drawSteps(dice, sids, voters, leader);
  return { servers, leader, network, steps: latency[1] === 1 && network.loss === 0 ? steps : limitCutSteps(steps) };
}

/** Like `randomScenario`, but after many steps a client writes to some server, whatever its state. */
export function randomWriteScenario(seed: number): object {
  const dice = new Dice(-seed);
  const scenario = randomScenario(seed) as { servers: { sid: number }[]; steps: { for?: number }[] };
  const steps = scenario.steps.flatMap((step) => {
    if (dice.oneIn(3)) return [step];
    const write = { n: 1 + dice.below(2), via: dice.pick(scenario.servers).sid };
    // A short step lets the write arrive before the servers have noticed the change.
    return [dice.oneIn(3) ? { ...step, for: dice.pick([1, 204]) } : step, { write, for: step.for }];
  });
  return { ...scenario, steps };
}

/** With cut links and a random network, elections may go on forever without an exact repetition. */
function limitCutSteps(steps: readonly object[]): object[] {
  let isCut = false;
  return steps.map((step) => {
    isCut = "cut" in step || (isCut && !("heal" in step));
    return isCut ? { for: 45_000, ...step } : step;
  });
}

function drawWeight(dice: Dice, mustCount: boolean): number {
  return dice.pick(mustCount ? [1, 1, 3] : [0, 1, 1, 1, 2, 5]);
}

function drawSteps(dice: Dice, sids: readonly number[], voters: number, leader: number | undefined): object[] {
  const now = new Map(sids.map((sid) => [sid, leader === undefined ? "off" : "up"]));
  const those = (condition: string) => sids.filter((sid) => now.get(sid) === condition);
  const steps: object[] = [];
  const change = (action: string, from: string, to: string, choose = (able: number[]) => dice.some(able)) => {
    if (those(from).length === 0) return;
    const chosen = choose(those(from));
    for (const sid of chosen) now.set(sid, to);
    steps.push({ [action]: chosen, ...(dice.oneIn(10) && { for: dice.pick([5, 100, 300]) }) });
  };
  // The initial leader, or else the highest voter that is up, is likely to lead.
  const likelyLeader = (able: number[]) => [
    able.find((sid) => sid === leader) ?? able.findLast((sid) => sid <= voters) ?? dice.pick(able),
  ];
  let isBroken = false;
  const breakNetwork = (step: object) => {
    steps.push(step);
    isBroken = true;
  };
  const actions = [
    () => change("start", "off", "up"),
    () => change("fail", "up", "down"),
    () => change("fail", "up", "down", likelyLeader),
    () => change("restart", "down", "up"),
    () => change("restart", "down", "up"),
    () => dice.oneIn(2) && change("wipe", "down", "down"),
    () => change("pause", "up", "paused"),
    () => change("resume", "paused", "up"),
    () => steps.push({ write: 1 + dice.below(2) }),
    () => {
      steps.push({
        write: { n: 1 + dice.below(2), reach: those("up").filter((sid) => sid <= voters && dice.oneIn(3)) },
      });
      if (dice.oneIn(2)) change("fail", "up", "down", likelyLeader);
    },
    () => {
      const side = dice.some(sids);
      if (side.length < sids.length) breakNetwork({ partition: [side, sids.filter((sid) => !side.includes(sid))] });
    },
    () => {
      const from = dice.oneIn(2) ? (leader ?? voters) : dice.pick(sids);
      const others = dice.some(sids.filter((sid) => sid !== from));
      breakNetwork({ cut: others.map((to) => (dice.oneIn(4) ? { from, to } : { between: [from, to] })) });
    },
    () => {
      if (isBroken) steps.push({ heal: true });
      isBroken = false;
    },
  ];
  change("start", "off", "up", (all) => (dice.oneIn(3) ? dice.some(all) : all));
  const length = 1 + dice.below(7);
  while (steps.length < length) dice.pick(actions)();
  return steps;
}

/**
 * Returns a scenario that a reader can follow with the rule alone: every message arrives at once, and every step runs to
 * its end. It may have given zxids, an observer or weights.
 */
export function randomPlainScenario(seed: number): object {
  const dice = new Dice(seed);
  const sids = Array.from({ length: dice.pick([3, 3, 3, 4, 5, 5, 7]) }, (_, at) => at + 1);
  const leader = dice.oneIn(2) ? 1 + dice.below(sids.length - 1) : undefined;
  const zxids = dice.pick<readonly (number | string)[]>([[0], [0], [7, 8, 9], ["4:32", "5:18", "5:21"]]);
  const common = dice.pick(zxids);
  const oddity = dice.pick(["none", "none", "none", "none", "weights", "observer"]);
  const servers = sids.map((sid) => ({
    sid,
    zxid: leader ? common : dice.pick(zxids),
    ...(oddity === "weights" && { group: 1, weight: sid === sids.length ? dice.pick([0, 2, 3]) : 1 }),
    ...(oddity === "observer" && sid === sids.length && { role: "observer" }),
  }));
  const now = new Map(sids.map((sid) => [sid, leader ? "up" : "off"]));
  const those = (condition: string) => sids.filter((sid) => now.get(sid) === condition);
  const steps: object[] = [];
  const change = (action: string, from: string, to: string) => {
    if (those(from).length === 0) return;
    const chosen = dice.some(those(from));
    for (const sid of chosen) now.set(sid, to);
    steps.push({ [action]: chosen });
  };
  const splitOrHeal = () => {
    const side = dice.some(sids);
    const last = steps.findLast((step) => "partition" in step || "heal" in step);
    if (last && "partition" in last) steps.push({ heal: true });
    else if (side.length < sids.length) steps.push({ partition: [side, sids.filter((sid) => !side.includes(sid))] });
  };
  const actions = [
    () => change("start", "off", "up"),
    () => change("fail", "up", "down"),
    () => change("fail", "up", "down"),
    () => change("restart", "down", "up"),
    () => change("restart", "down", "up"),
    () => change("wipe", "down", "down"),
    () => dice.oneIn(2) && change("pause", "up", "paused"),
    () => change("resume", "paused", "up"),
    () => steps.push({ write: 1 + dice.below(3) }),
    splitOrHeal,
  ];
  while (2 * those("up").length <= sids.length) change("start", "off", "up");
  const length = steps.length + 1 + dice.below(6);
  while (steps.length < length) dice.pick(actions)();
  return { servers, leader, steps };
}

/**
 * Returns a scenario in which data is at risk: disks are empty, wiped or from different epochs, and the servers start in
 * any order.
 */
export function randomDiskScenario(seed: number): object {
  const dice = new Dice(seed);
  const voters = dice.pick([3, 3, 3, 5]);
  const sids = Array.from({ length: voters + dice.pick([0, 0, 1]) }, (_, at) => at + 1);
  const zxids = dice.pick([["0"], ["0", "0", "1:5"], ["0", "1:3", "1:5", "2:2", "4:3"], ["1:3", "1:4", "1:5"]]);
  const servers = sids.map((sid) => ({ sid, zxid: dice.pick(zxids), ...(sid > voters && { role: "observer" }) }));
  const steps: object[] = [];
  const started = new Set<number>();
  let down = sids;
  const start = (some: readonly number[]) => {
    const [old, fresh] = [some.filter((sid) => started.has(sid)), some.filter((sid) => !started.has(sid))];
    if (old.length > 0) steps.push({ restart: old });
    if (fresh.length > 0) steps.push({ start: fresh });
    for (const sid of some) started.add(sid);
    down = down.filter((sid) => !some.includes(sid));
  };
  for (let rounds = 1 + dice.below(3); rounds > 0; rounds--) {
    const late = dice.some(down);
    start(down.filter((sid) => !late.includes(sid)));
    if (dice.oneIn(2)) steps.push({ write: 1 + dice.below(3) });
    if (!dice.oneIn(3)) start(late);
    const up = sids.filter((sid) => !down.includes(sid));
    if (rounds === 1 || up.length === 0) continue;
    if (dice.oneIn(2)) steps.push({ write: dice.oneIn(2) ? 2 : { n: 2, reach: [] } });
    const failed = dice.oneIn(2) ? up : dice.some(up);
    steps.push({ fail: failed });
    down = sids.filter((sid) => down.includes(sid) || failed.includes(sid));
    if (!dice.oneIn(3)) steps.push({ wipe: dice.some(failed) });
  }
  if (started.size === 0) start(sids);
  const scenario = { servers, steps };
  // Zxids that no ensemble can reach are accepted only if the scenario states its own past.
  return unlessRefused(() => simulate(scenario)) ? scenario : { ...scenario, committed: 0 };
}
