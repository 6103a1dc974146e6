/**
 * Tests the election tables of the protocols that use the ZooKeeper service: the last row shows the true result,
 * whatever faults occur.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ElectionTable } from "../../../src/core/render/election-table/table.ts";
import { symbolsFor } from "../../../src/core/render/style.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { ProtocolEvent, ProtocolTrace } from "../../../src/core/trace/format/protocol-events.ts";
import type { ProtocolModule } from "../../../src/other-systems/presenter.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { resolveProtocolOptions } from "../../../src/wiring/protocols/parse-scenario.ts";
import { protocols } from "../../../src/wiring/protocols/registry.ts";
import { run } from "../../cli/fake-io.ts";
import { read } from "../../core/scenario/helpers.ts";
import { property, runs } from "../../support/property-runs.ts";
import { type RawEvent, randomFaultScenario } from "./faults.ts";

const faultKinds = ["fail", "restart", "pause", "resume", "partition", "heal", "wait"] as const;
/**
 * For each protocol, the table's word for a leader and the path of the leader znode. Curator has a queue of znodes
 * instead of one path.
 */
const subjects = [
  { name: "kafka-controller", leads: "CONTROLS", path: "/controller" },
  { name: "znode-race", leads: "LEADS", path: "/partition-1/leader" },
  { name: "curator", leads: "LEADS", path: undefined },
];

async function traceOf({ protocol }: ProtocolModule, name: string, text: string): Promise<ProtocolTrace> {
  const cluster = await read(JSON.stringify({ ...JSON.parse(text), protocol: name }));
  const events: ProtocolEvent[] = [];
  const result = runProtocol(protocol, cluster, resolveProtocolOptions(cluster), (event) =>
    events.push(event as ProtocolEvent),
  );
  return { header: traceHeader(cluster), events, result };
}

function electionTableOf({ presenter }: ProtocolModule, trace: ProtocolTrace): ElectionTable {
  const options = { language: "en", signs: symbolsFor(false), full: true, step: undefined } as const;
  const block = presenter.electionTable?.(trace, options).find(({ kind }) => kind === "election-table");
  if (block?.kind !== "election-table") throw new Error("there is no election table");
  return block.electionTable;
}

/** Returns the servers that are paused at the end of the trace, computed from its events alone. */
function findPausedServers(events: readonly RawEvent[]): Set<number> {
  const paused = new Set<number>();
  for (const event of events) {
    const { pause = [], resume = [] } = (event["action"] ?? {}) as { pause?: number[]; resume?: number[] };
    for (const sid of pause) paused.add(sid);
    for (const sid of resume) paused.delete(sid);
    if (event.type === "state" && event["to"] === "DOWN") paused.delete(event["sid"] as number);
  }
  return paused;
}

/**
 * Returns the text that the table's ZooKeeper column must show at the end (the znode's owner, or Curator's queue),
 * computed from the events alone.
 */
function expectedZooKeeperCell(events: readonly RawEvent[], path: string | undefined, leader: number | null): string {
  if (path === undefined) {
    const places = events.findLast(({ type }) => type === "queue")?.["places"] as { sid: number }[];
    return places.length === 0 ? "no znode" : places.map(({ sid }) => `S${sid}`).join(" ");
  }
  const last = events.findLast((event) => event.type === "znode" && event["path"] === path);
  const owner = last ? (last["change"] === "deleted" ? null : last["owner"]) : leader;
  return owner === null ? "no znode" : `S${owner}`;
}

test.each(subjects)(
  "$name: the last row matches the result, for any faults",
  property,
  async ({ name, leads, path }) => {
    const loaded = await protocols[name]?.load();
    if (!loaded) throw new Error(`no protocol ${name}`);
    await fc.assert(
      fc.property(randomFaultScenario(faultKinds), async (text) => {
        const trace = await traceOf(loaded, name, text);
        const events = trace.events as unknown as RawEvent[];
        const cells =
          electionTableOf(loaded, trace)
            .rows.at(-1)
            ?.cells.map((cell) => cell.text) ?? [];
        const paused = findPausedServers(events);
        trace.result?.servers.forEach(({ sid, state }, column) => {
          const cell = cells[column];
          if (paused.has(sid)) expect(cell).toBe("paused");
          else if (state === "DOWN") expect(["down", "stopped", "off"]).toContain(cell);
          else expect(cell === leads, `S${sid} is ${state}, and shown as ${cell}`).toBe(state === "LEADING");
        });
        expect(cells.at(-1)).toMatch(
          new RegExp(`^${expectedZooKeeperCell(events, path, trace.header.cluster.leader ?? null)}`),
        );
      }),
      runs(100),
    );
  },
);

test("the election table shows two simultaneous leaders, and a session that outlives its server", async () => {
  const { out } = await run(["simulate", "znode-race-split-brain"]);
  expect(out).toMatch(/S1 pauses +paused +watches +watches +S1's znode/);
  expect(out).toMatch(/S1's session ends +paused +woken +woken +no znode/);
  expect(out).toMatch(/S1 continues +LEADS +LEADS/);
  expect(out).toContain("S1 and S2 were leaders at the same time for 1,337 ms.");
});

test("the election table shows a race waking all servers, and a latch waking only one", async () => {
  const woken = async (name: string) =>
    (await run(["simulate", name])).out.match(/session ends .*/)?.[0].match(/woken/g);
  expect(await woken("znode-race-leader-fails")).toHaveLength(4);
  expect(await woken("latch-without-herd")).toHaveLength(1);
});

test("the election table shows a stale controller being rejected because of its epoch", async () => {
  const { out } = await run(["simulate", "kafka-zombie-controller", "--lang", "zh-CN"]);
  expect(out).toMatch(/S3 迟到的消息 +拒绝 +拒绝 +控制器 +拒绝 +拒绝 +S4，epoch 2/);
});
