/**
 * Tests the simulator of the protocols other than ZooKeeper's own, using a fake protocol whose servers obey commands.
 * The tests check which inputs reach each server, when, and in which order.
 */

import { describe, expect, test } from "vitest";
import { readDescription } from "../../../src/core/importers/read-scenario-text.ts";
import { normalize } from "../../../src/core/scenario/normalize/normalize.ts";
import { resolveProtocolOptions } from "../../../src/core/scenario/normalize/protocol-options.ts";
import type { OwnEvent, ProtocolResult } from "../../../src/core/trace/format/protocol-events.ts";
import { createInitialState } from "../../../src/other-systems/protocol-runner/initial-state.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { slowTest } from "../../support/tiers.ts";
import { protocol } from "../fake-protocol/protocol.ts";
import { fakeOnlyExtensions } from "../fake-protocol/register.ts";

interface SimulationRun {
  readonly events: (OwnEvent & Record<string, unknown>)[];
  readonly result: ProtocolResult;
}

async function simulateSteps(steps: object[], more: object = {}): Promise<SimulationRun> {
  const text = JSON.stringify({ protocol: "fakeProtocol", servers: 3, steps, ...more });
  const cluster = normalize(await readDescription(text, "cluster.json"), fakeOnlyExtensions);
  const events: SimulationRun["events"] = [];
  const result = runProtocol(protocol, cluster, resolveProtocolOptions(cluster, fakeOnlyExtensions), (event) =>
    events.push({ ...event }),
  );
  return { events, result };
}

const startAll = { start: [1, 2, 3] };
const sendStep = (from: number, to: number | "zookeeper", text: string, more: object = {}) => ({
  command: { say: { from, to, text, ...more } },
  for: 0,
});
const timerStep = (sid: number, name: string, ms: unknown) => ({ command: { wake: { sid, name, ms } }, for: 0 });

/** Formats each input that a server received as `time sid input`, for example `30 2 write 4`. */
function formatReceivedInputs({ events }: SimulationRun): string[] {
  return events.flatMap(({ type, t, sid, text, name, gone }) =>
    ["heard", "woke", "told", "alone"].includes(type) ? [`${t} ${sid} ${text ?? name ?? `alone ${gone}`}`] : [],
  );
}

describe("messages", () => {
  test("messages on one connection arrive in order, even if the latency varies", async () => {
    const texts = ["a", "b", "c", "d", "e", "f"];
    for (const seed of [1, 2, 3]) {
      const run = await simulateSteps([startAll, ...texts.map((text) => sendStep(1, 2, text)), { wait: 100 }], {
        network: { latency: [5, 60], seed },
      });
      expect(formatReceivedInputs(run).map((line) => line.split(" ")[2])).toEqual(texts);
      for (const { t } of run.events.filter(({ type }) => type === "heard")) expect(t).toBeGreaterThanOrEqual(5);
    }
  });

  slowTest(
    "messages from different connections in the same millisecond arrive in an order that depends on the seed",
    async () => {
      const orders = new Set<string>();
      for (let seed = 1; seed <= 20; seed++) {
        const run = await simulateSteps([startAll, sendStep(1, 3, "one"), sendStep(2, 3, "two"), { wait: 5 }], {
          network: { seed },
        });
        orders.add(formatReceivedInputs(run).join());
      }
      expect([...orders].sort()).toEqual(["1 3 one,1 3 two", "1 3 two,1 3 one"]);
    },
  );

  test("messages wait until 1 ms after a process resumes and its timers have fired, and heartbeats are dropped", async () => {
    const run = await simulateSteps([
      startAll,
      { pause: [2], for: 0 },
      sendStep(1, 2, "first"),
      sendStep(1, 2, "beat", { heartbeat: true }),
      sendStep(1, 2, "second"),
      { wait: 30 },
      { resume: [2] },
    ]);
    expect(formatReceivedInputs(run)).toEqual(["31 2 first", "31 2 second"]);
    const timed = await simulateSteps([
      startAll,
      timerStep(2, "late", 10),
      { pause: [2], for: 0 },
      sendStep(1, 2, "mail"),
      { wait: 30 },
      { resume: [2] },
    ]);
    expect(formatReceivedInputs(timed)).toEqual(["31 2 late", "31 2 mail"]);
  });

  test("messages wait until a partition is healed, and the service is on the larger side", async () => {
    const run = await simulateSteps([
      startAll,
      { partition: [[1], [2, 3]], for: 0 },
      sendStep(1, 2, "over"),
      sendStep(3, 2, "here"),
      sendStep(1, "zookeeper", "far"),
      sendStep(2, "zookeeper", "near"),
      { wait: 20 },
      { heal: true },
    ]);
    expect(
      formatReceivedInputs(run)
        .filter((line) => line.startsWith("1 "))
        .sort(),
    ).toEqual(["1 2 here", "1 zookeeper near"]);
    expect(formatReceivedInputs(run).slice(2).sort()).toEqual(["20 2 over", "20 zookeeper far"]);
  });

  test("redundant messages are traced and buffered like others, but no step waits for them", async () => {
    const redundant = (to: number) => ({ command: { say: { from: 1, to, text: "again", redundant: true } } });
    const network = { latency: 80 };
    const kept = await simulateSteps(
      [startAll, { partition: [[1], [2, 3]] }, { ...redundant(2), for: 90 }, { wait: 20 }, { heal: true }],
      {
        network,
      },
    );
    expect(formatReceivedInputs(kept).map((line) => line.slice(line.indexOf(" ")))).toEqual([" 2 again"]);
    expect(kept.result.messages).toBe(1);
    const ended = await simulateSteps([startAll, redundant(3)], { network, fakeProtocol: { quiet: 10 } });
    expect(formatReceivedInputs(ended)).toEqual([]);
    expect(ended.events.filter(({ type }) => type === "message")).toHaveLength(1);
  });

  test("messages to and from a crashed server are lost, as are those sent to a server that is down", async () => {
    const run = await simulateSteps([
      startAll,
      sendStep(1, 2, "to"),
      sendStep(2, 3, "from"),
      { fail: [2], for: 0 },
      sendStep(1, 2, "late"),
      { wait: 9 },
    ]);
    expect(formatReceivedInputs(run)).toEqual(["0 1 alone 2", "0 3 alone 2"]);
    expect(run.result.messages).toBe(2);
    expect(run.result.servers[1]).toMatchObject({ sid: 2, state: "DOWN", leader: null });
  });

  test("lost messages are retransmitted, but lost heartbeats are not", async () => {
    const lossy = { network: { loss: 0.5, seed: 3 } };
    const texts = Array.from({ length: 40 }, (_, at) => `m${at}`);
    const run = await simulateSteps([startAll, ...texts.map((text) => sendStep(1, 2, text)), { wait: 5000 }], lossy);
    expect(formatReceivedInputs(run).map((line) => line.split(" ")[2])).toEqual(texts);
    expect(formatReceivedInputs(run).some((line) => Number(line.split(" ")[0]) > 200)).toBe(true);
    const beats = texts.map((text) => sendStep(1, 2, text, { heartbeat: true }));
    const heard = formatReceivedInputs(await simulateSteps([startAll, ...beats, { wait: 5000 }], lossy)).length;
    expect(heard).toBeGreaterThan(5);
    expect(heard).toBeLessThan(35);
    const nothing = await simulateSteps([startAll, sendStep(1, 2, "never")], { network: { loss: 1 } });
    expect(formatReceivedInputs(nothing)).toEqual([]);
  });

  test("heartbeats are neither traced nor counted", async () => {
    const { events, result } = await simulateSteps([
      startAll,
      sendStep(1, 2, "beat", { heartbeat: true }),
      { wait: 5 },
    ]);
    expect(events.some(({ type }) => type === "message")).toBe(false);
    expect(result.messages).toBe(0);
  });
});

describe("timers", () => {
  test("a timer replaces one of the same name, and a crash cancels it", async () => {
    const run = await simulateSteps([
      startAll,
      timerStep(1, "a", 10),
      timerStep(1, "a", 30),
      timerStep(2, "b", 20),
      { fail: [2], for: 0 },
      { wait: 40 },
    ]);
    expect(formatReceivedInputs(run)).toEqual(["0 1 alone 2", "0 3 alone 2", "30 1 a"]);
  });

  slowTest("a timer's delay is chosen at random from its range, using the seed", async () => {
    const times = new Set<number>();
    for (let seed = 1; seed <= 30; seed++) {
      const steps = [startAll, timerStep(1, "a", [10, 13]), { wait: 40 }];
      const run = await simulateSteps(steps, { network: { seed } });
      expect(await simulateSteps(steps, { network: { seed } })).toEqual(run);
      times.add(Number(formatReceivedInputs(run)[0]?.split(" ")[0]));
    }
    expect([...times].sort()).toEqual([10, 11, 12, 13]);
  });
});

describe("scenario steps", () => {
  test("a step ends when nothing new has happened for the protocol's quiet period", async () => {
    const late = (ms: number) =>
      simulateSteps([startAll, { command: { wake: { sid: 1, name: "a", ms } } }], { fakeProtocol: { quiet: 50 } });
    expect(formatReceivedInputs(await late(49))).toEqual(["49 1 a"]);
    expect(formatReceivedInputs(await late(50))).toEqual([]);
  });

  test("a paused server notices another server's crash only when it resumes", async () => {
    const run = await simulateSteps([startAll, { pause: [1], for: 0 }, { fail: [2] }, { resume: [1] }]);
    expect(formatReceivedInputs(run)).toEqual(["0 3 alone 2", "1 1 alone 2"]);
  });

  test("a write goes to every server that considers itself the leader", async () => {
    const run = await simulateSteps([startAll, { command: { lead: 2 } }, { write: 4 }]);
    expect(formatReceivedInputs(run)).toEqual(["0 2 write 4"]);
    expect(run.result).toMatchObject({ leader: 2, eligible: [1, 2, 3], highest: "0x7" });
  });

  test("a write reaches a resumed leader before it learns that it was replaced", async () => {
    const steps = [
      startAll,
      { command: { lead: 2 } },
      { pause: [2], for: 0 },
      sendStep(1, 2, "it is over"),
      { wait: 30 },
    ];
    const run = await simulateSteps([...steps, { resume: [2], for: 0 }, { write: 4 }]);
    expect(formatReceivedInputs(run)).toEqual(["30 2 write 4", "31 2 it is over"]);
    // The server gets no input if it is paused again, or crashes, before it has read the waiting message.
    const again = await simulateSteps([...steps, { resume: [2], for: 0 }, { pause: [2] }, { wait: 10 }]);
    expect(formatReceivedInputs(again)).toEqual([]);
    const gone = await simulateSteps([
      ...steps,
      { resume: [2], for: 0 },
      { fail: [2] },
      { restart: [2] },
      { wait: 10 },
    ]);
    expect(formatReceivedInputs(gone).filter((line) => line.includes("over"))).toEqual([]);
  });

  test("the initial leader is set up before the first step, without events", async () => {
    const { events, result } = await simulateSteps([{ start: [3] }], { leader: 1 });
    expect(events.map(({ type, sid }) => `${type} ${sid ?? ""}`)).toEqual(["step ", "state 3", "settled "]);
    expect(result.servers.map(({ state }) => state)).toEqual(["LEADING", "FOLLOWING", "LOOKING"]);
  });
});

describe("run options", () => {
  test("with untilRest, only the last step ends as soon as the protocol is at rest", async () => {
    const wakes = (name: string, ms: number) => ({ command: { wake: { sid: 1, name, ms } } });
    const steps = [startAll, wakes("a", 20), wakes("b", 30)];
    const text = JSON.stringify({ protocol: "fakeProtocol", servers: 3, steps, fakeProtocol: { quiet: 50 } });
    const cluster = normalize(await readDescription(text, "cluster.json"), fakeOnlyExtensions);
    const endsAt = (atRest: boolean, untilRest: boolean, network = cluster.network) => {
      const settled: number[] = [];
      const emit = ({ type, t }: { readonly type: string; readonly t: number }) => {
        if (type === "settled") settled.push(t);
      };
      const observer = { messages: true, untilRest, onRandomNumber: () => {}, onNoLeader: () => {} };
      const resting = { ...protocol, atRest: () => atRest };
      runProtocol(
        resting,
        { ...cluster, network },
        resolveProtocolOptions(cluster, fakeOnlyExtensions),
        emit,
        observer,
      );
      return settled;
    };
    expect(endsAt(true, false)).toEqual([0, 20, 50]);
    expect(endsAt(false, true)).toEqual([0, 20, 50]);
    expect(endsAt(true, true)).toEqual([0, 20, 20]);
    // With message loss, a retransmission can arrive arbitrarily late, so the last step does not end early.
    expect(endsAt(true, true, { ...cluster.network, loss: 0.1 })).toEqual([0, 20, 50]);
  });

  test("an awaited timer keeps a step running if it was set before the quiet period", async () => {
    const awaited = (ms: number) => ({ command: { wake: { sid: 1, name: "a", ms, awaited: true } } });
    expect(
      formatReceivedInputs(await simulateSteps([startAll, awaited(500)], { fakeProtocol: { quiet: 50 } })),
    ).toEqual(["500 1 a"]);
    const paused = await simulateSteps([startAll, { ...awaited(500), for: 0 }, { pause: [1] }], {
      fakeProtocol: { quiet: 50 },
    });
    expect(formatReceivedInputs(paused)).toEqual([]);
  });

  test("one initial state can be shared by many runs, and none of them modifies it", async () => {
    const text = JSON.stringify({
      protocol: "fakeProtocol",
      servers: 3,
      leader: 1,
      steps: [{ start: [3] }, { write: 2 }],
    });
    const cluster = normalize(await readDescription(text, "cluster.json"), fakeOnlyExtensions);
    const options = resolveProtocolOptions(cluster, fakeOnlyExtensions);
    const opening = createInitialState(protocol, cluster, options);
    expect(opening.up).toEqual([1, 2]);
    const lines = (own?: typeof opening) => {
      const events: OwnEvent[] = [];
      const result = runProtocol(protocol, cluster, options, (event) => events.push({ ...event }), undefined, own);
      return { events, result };
    };
    const alone = lines();
    expect([lines(opening), lines(opening)]).toEqual([alone, alone]);
  });
});
