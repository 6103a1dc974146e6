/** Checks the lost writes of Raft and Kafka against slow models that follow every single write. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { countLostRecords } from "../../src/other-systems/kafka-controller/leader-changes.ts";
import { kafkaControllerExtension } from "../../src/other-systems/kafka-controller/options.ts";
import { kafkaController } from "../../src/other-systems/kafka-controller/protocol.ts";
import type { ReplicaLog } from "../../src/other-systems/kafka-controller/replica-log.ts";
import { runProtocol } from "../../src/other-systems/protocol-runner/run.ts";
import { readScenario } from "../../src/wiring/protocols/parse-scenario.ts";
import { run } from "../cli/fake-io.ts";
import { property } from "../support/property-runs.ts";
import { isQuickTier, sampleRuns, slowTest } from "../support/tiers.ts";

const inOneLine = (text: string) => text.replace(/\s+/g, " ");
const print = async (command: string) => inOneLine((await run(command.split(" "))).out);

const wipedMajority = "--servers 3 --leader 3 --write 3 --fail 1,2,3 --wipe 1,2 --restart 1,2";

slowTest("every protocol with data loses the committed writes if a majority is wiped", async () => {
  const protocols = ["zookeeper", "raft", "etcd", "kafka-controller"];
  const compare = `compare ${wipedMajority} --protocols ${protocols}`;
  const { rows } = JSON.parse(await print(`${compare} --json`));
  expect(rows.map(({ write }: { write: string }) => write)).toEqual(protocols.map(() => "committed-lost"));
  const text = await print(compare);
  expect(text).toContain("when the leader failed, unless committed writes are lost");
  for (const protocol of protocols) {
    const lost = "3 acknowledged writes are lost";
    expect(text).toContain(`In ${protocol}, ${lost}.`);
    expect(await print(`explain ${wipedMajority} --protocol ${protocol} --brief`)).toMatch(new RegExp(`^${lost}`));
    expect(await print(`simulate ${wipedMajority} --protocol ${protocol}`)).toMatch(new RegExp(`^[^.]*; ${lost}`));
  }
});

test("a Raft write is lost although a new one has its index and term", async () => {
  expect(await print(`explain ${wipedMajority} --write 5 --protocol raft`)).toMatch(/^3 acknowledged writes are lost/);
});

test("an old disk with lost writes does not make up for newer writes that are wiped", async () => {
  const text = await print(`compare ${wipedMajority} --write 2 --fail 1,2 --wipe 1,2`);
  for (const protocol of ["zookeeper", "raft", "kafka-controller"]) {
    expect(text).toContain(`In ${protocol}, 5 acknowledged writes are lost.`);
  }
});

test("a Kafka record is lost although the new leader has another at its offset", async () => {
  const steps = "[{ write: { n: 2, reach: [] } }, { fail: [1] }, { write: 2 }, { fail: [2, 3] }, { restart: [1] }]";
  const scenario = `{ protocol: kafka-controller, servers: 3, leader: 1, kafka-controller: { uncleanElection: true }, steps: ${steps} }`;
  const { out, err } = await run(["explain", "-"], { stdin: scenario });
  expect(inOneLine(err + out)).toMatch(/^2 acknowledged writes are lost.*S1 lacks 2 committed records/);
});

slowTest("compare names the protocols that refuse a write", async () => {
  const text = await print("compare --servers 3 --leader 3 --write 1 --fail 1,2,3 --write 2 --restart 1,2 --write 1");
  expect(text).toContain("In zookeeper, raft and kafka-controller, the writes of step 3 are refused.");
  expect(await print("compare --servers 3 --leader 3 --write 1")).not.toContain("refused");
});

const sids = [1, 2, 3];

const randomSteps = fc
  .array(
    fc.record({
      kind: fc.constantFrom("write", "write", "write-alone", "fail", "fail-all", "wipe", "restart", "restart"),
      sid: fc.constantFrom(...sids),
    }),
    { minLength: 6, maxLength: 18 },
  )
  .map((draws) => {
    const down = new Set<number>();
    return draws.flatMap(({ kind, sid }): object[] => {
      if (kind === "write") return [{ write: sid }];
      if (kind === "write-alone") return [{ write: { n: sid, reach: [] } }];
      if (kind === "wipe") return down.has(sid) ? [{ wipe: [sid] }] : [];
      if (kind === "restart") return down.delete(sid) ? [{ restart: [sid] }] : [];
      const failing = (kind === "fail" ? [sid] : sids).filter((one) => !down.has(one));
      for (const one of failing) down.add(one);
      return failing.length > 0 ? [{ fail: failing }] : [];
    });
  });

/** Ends a scenario with a quorum, so that it has a final leader. */
function withFinalLeader(steps: readonly object[]): object[] {
  const down = sids.filter((sid) => {
    const last = steps.findLast((step) =>
      ["fail", "restart"].some((kind) => (step as Record<string, number[]>)[kind]?.includes(sid)),
    );
    return last !== undefined && "fail" in last;
  });
  return [{ write: 1 }, ...steps, ...down.slice(0, -1).map((sid) => ({ restart: [sid] }))];
}

async function readLostWrites(scenario: string): Promise<number> {
  const { out, err, code } = await run(["explain", "-", "--brief"], { stdin: scenario });
  expect(code, err).toBe(0);
  return Number(/^(\d+) acknowledged/.exec(out)?.[1] ?? 0);
}

// biome-ignore lint/suspicious/noExplicitAny: raw JSON lines
function findLostRaftWrites(lines: readonly any[]): string[] {
  const logs = new Map<number, string[]>(sids.map((sid) => [sid, []]));
  const logOf = (sid: number) => logs.get(sid) ?? [];
  const sent = new Map<number, string[]>();
  const committed = new Set<string>();
  let latest = 0;
  for (const { type, sid, leader, first, last, index, noop, action } of lines) {
    for (const wiped of action?.wipe ?? []) logs.set(wiped, []);
    if (type === "discard") logOf(sid).length = first - 1;
    if (type === "append" && sid !== leader) logOf(sid).push(...(sent.get(leader) ?? []).slice(first - 1, last));
    if (type === "append" && sid === leader) {
      for (let at = first; at <= last; at++) logOf(sid).push(noop ? "no-op" : `write ${++latest}`);
      sent.set(sid, [...logOf(sid)]);
    }
    const isLeader = String(sent.get(sid)) === String(logOf(sid));
    if (type === "commit" && isLeader) for (const write of logOf(sid).slice(0, index)) committed.add(write);
  }
  return [...committed].filter((write) => write !== "no-op" && !logOf(lines.at(-1).leader).includes(write));
}

slowTest("Raft loses the committed writes that its final leader lacks", property, async () => {
  let losses = 0;
  await fc.assert(
    fc.property(randomSteps, async (steps) => {
      const scenario = JSON.stringify({ protocol: "raft", servers: 3, leader: 3, steps: withFinalLeader(steps) });
      const { out } = await run(["simulate", "-", "--json"], { stdin: scenario });
      const lines = out.split("\n").flatMap((line) => (line === "" ? [] : [JSON.parse(line)]));
      if (lines.at(-1).leader === null) return;
      const lost = findLostRaftWrites(lines).length;
      if (lost > 0) losses++;
      expect(await readLostWrites(scenario)).toBe(lost);
    }),
    sampleRuns(300),
  );
  expect(losses).toBeGreaterThan(5);
});

/** Kafka never reuses a leader epoch, so the epoch and the offset identify a record. */
function listRecords({ end, epochs }: ReplicaLog): string[] {
  return Array.from({ length: end }, (_, at) => `${epochs.findLast(({ from }) => from <= at)?.epoch} ${at}`);
}

slowTest("Kafka loses the committed records that its final leader lacks", property, async () => {
  let losses = 0;
  await fc.assert(
    fc.property(randomSteps, async (steps) => {
      const kafka = { uncleanElection: true };
      const scenario = {
        protocol: "kafka-controller",
        servers: 3,
        leader: 3,
        "kafka-controller": kafka,
        steps: withFinalLeader(steps),
      };
      const cluster = await readScenario(JSON.stringify(scenario), "scenario.json");
      // A trace has no event for a fetch, so watch the brokers' own logs.
      const committed = new Set<string>();
      let final = { epoch: -1, records: [] as string[] };
      const step: typeof kafkaController.step = (state, input) => {
        const next = kafkaController.step(state, input);
        const replica = "replicas" in next.state ? next.state.replicas.get("topic-0") : undefined;
        if (!replica?.led) return next;
        const records = listRecords(replica.log);
        for (const record of records.slice(0, replica.highWatermark)) committed.add(record);
        if (replica.epoch >= final.epoch) final = { epoch: replica.epoch, records };
        return next;
      };
      const events: unknown[] = [];
      const options = kafkaControllerExtension.options(kafka, cluster);
      const result = runProtocol({ ...kafkaController, step }, cluster, options, (event) => events.push(event));
      const lost = [...committed].filter((record) => !final.records.includes(record)).length;
      if (lost > 0) losses++;
      expect(countLostRecords({ header: { cluster }, events, result } as never)).toBe(lost);
    }),
    sampleRuns(300),
  );
  expect(losses).toBeGreaterThan(isQuickTier ? 0 : 5);
});
