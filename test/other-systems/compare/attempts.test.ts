/** Tests that `compare` counts watches and attempts over the whole run, for every protocol. */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

interface AttemptsRow {
  protocol: string;
  watches: number | null;
  attempts: { count: number; unit: string };
}

async function countAttempts(
  description: object,
): Promise<Record<string, [count: number, unit: string, watches?: number]>> {
  const files = { "t.json": JSON.stringify(description) };
  const { code, out } = await run(["compare", "t.json", "--json"], { files });
  expect(code).toBe(0);
  const { rows } = JSON.parse(out) as { rows: AttemptsRow[] };
  return Object.fromEntries(
    rows.map(({ protocol, watches, attempts: { count, unit } }) => [
      protocol,
      watches === null ? [count, unit] : [count, unit, watches],
    ]),
  );
}

test("attempts are counted for every lost leader, but not for joining an existing one", async () => {
  const steps = [{ fail: [3] }, { restart: [3] }, { fail: [1] }, { restart: [1] }, { fail: [2] }];
  expect(await countAttempts({ servers: 3, epoch: 1, leader: 3, steps })).toEqual({
    // S2 succeeds S3, then S3 succeeds S2. S1 never leads. Each election takes two rounds.
    zookeeper: [4, "round"],
    // S1 wins term 2, and S3 wins term 3. S2 never leads.
    raft: [2, "term"],
    // S1, S2 and S1 again become master, each after one round of pings.
    elasticsearch: [3, "round"],
    // A watch wakes S1, S2 and S3 in turn, and each finds that it is first in the queue. S3 and S1 also check the queue
    // when they restart, and then wait.
    curator: [5, "attempt", 3],
    // There are three races between two servers, each woken by a watch. S3 and S1 also try when they restart.
    "znode-race": [8, "attempt", 6],
    // There are three races, as in znode-race. A restarted broker finds a controller, so it does not try.
    "kafka-controller": [6, "attempt", 6],
  });
});

test("there are no attempts if the leader is never lost", async () => {
  const rows = await countAttempts({ servers: 3, epoch: 1, leader: 3, steps: [{ fail: [1] }] });
  expect(Object.entries(rows).flatMap(([protocol, [count]]) => (count > 0 ? [protocol] : []))).toEqual(["curator"]);
  // The server after S1 in the queue checks which server is now ahead of it.
  expect(rows["curator"]).toEqual([1, "attempt", 1]);
});

test("ZooKeeper elections are counted even if their numbering restarts or they elect no leader", async () => {
  const [all, again] = [{ start: [1, 2, 3] }, { restart: [1, 2, 3] }];
  const rounds = async (...steps: object[]) => (await countAttempts({ servers: 3, steps }))["zookeeper"]?.[0];
  expect(await rounds(all)).toBe(2);
  expect(await rounds(all, { fail: [1, 2, 3] }, again)).toBe(4);
  // A server that restarts alone votes for itself and never changes its vote, which adds one round.
  expect(await rounds(all, { fail: [1, 2, 3] }, { restart: [1] })).toBe(3);
});
