import { createSeededRandom } from "../../../src/core/simulation/seeded-random.ts";

type Condition = "off" | "up" | "down" | "paused";

/** Returns the contents of a scenario file, with one-way cuts, observers, restarts and loss. */
export function generateScenario(seed: number) {
  const random = createSeededRandom(seed);
  const pick = <T>(choices: readonly T[]) => choices[Math.floor(random() * choices.length)] as T;
  const pickOneOrTwo = (choices: readonly number[]) => [...new Set([pick(choices), pick(choices)])];

  const voters = pick([3, 3, 3, 4, 4, 5]);
  const observers = pick([0, 0, 1, 1, 2]);
  const sids = Array.from({ length: voters + observers }, (_, index) => index + 1);
  const leader = pick([true, true, false]) ? pick(sids.slice(0, voters)) : undefined;
  const conditions = new Map<number, Condition>(sids.map((sid) => [sid, leader ? "up" : "off"]));

  function changeServers(action: string, from: Condition, to: Condition): object | undefined {
    const candidates = sids.filter((sid) => conditions.get(sid) === from);
    if (candidates.length === 0) return undefined;
    const chosen = to === "up" ? pick([candidates, pickOneOrTwo(candidates)]) : pickOneOrTwo(candidates);
    for (const sid of chosen) conditions.set(sid, to);
    return { [action]: chosen };
  }

  const linkFrom = (from: number) => ({ from, to: pick(sids.filter((sid) => sid !== from)) });
  const start = () => changeServers("start", "off", "up");
  const weightedSteps: [number, () => object | undefined][] = [
    [8, start],
    [5, () => ({ cut: pickOneOrTwo(sids).map(linkFrom) })],
    [4, () => changeServers("fail", "up", "down")],
    [6, () => changeServers("restart", "down", "up")],
    [1, () => changeServers("pause", "up", "paused")],
    [3, () => changeServers("resume", "paused", "up")],
    [1, () => ({ partition: [pickOneOrTwo(sids)] })],
    [1, () => ({ heal: true })],
    [1, () => ({ write: 1 })],
  ];
  const stepMakers = weightedSteps.flatMap(([weight, make]) => Array.from({ length: weight }, () => make));
  const steps: object[] = [];
  const stepCount = pick([3, 4, 5, 6]);
  while (steps.length < stepCount) {
    const step = !leader && steps.length === 0 ? start() : pick(stepMakers)();
    if (step) steps.push(step);
  }

  const isRandom = pick([true, false, false, false]);
  const network = isRandom ? pick([{ loss: 0.1 }, { loss: 0.3, latency: [1, 5] }, { latency: [1, 20] }]) : {};
  const servers = sids.map((sid) => ({ sid, role: sid > voters ? "observer" : "participant" }));
  return { servers, leader, steps, network: { ...network, seed } };
}
