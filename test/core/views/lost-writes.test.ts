/** `compare`, `--messages` and `--phases` count the lost writes as the table's headline does. */
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

const textOf = async (line: string) => (await run(line.split(" "))).out.replace(/\s+/g, " ");

/** S1 deletes 1:8 to 1:15, which S2 may have had before its disk was replaced. */
const doubtful = "--zxid 1:15,0,1:7 --start 2+3,1 --write 1";
const wiped = "--servers 3 --start 1+2+3 --write 3 --fail 1,2,3 --wipe 1,2 --restart 1+2";
/** Every voter has data, so only S1 ever had 1:8 to 1:15. */
const unacknowledged = "--zxid 1:15,1:7,1:7 --start 2+3,1 --write 1";

describe.each(["compare --protocols zookeeper,raft", "simulate --messages", "simulate --phases"])("%s", (command) => {
  sampleEach([
    [doubtful, "8 writes are lost that may have been acknowledged."],
    [`${doubtful} --lang zh-CN`, "丢失了 8 次可能已确认的写入。"],
    [wiped, "3 acknowledged writes are lost."],
  ])("reports the loss of %s before its first table", async (flags, sentence) => {
    const [beforeTables] = (await textOf(`${command} ${flags}`)).split("┌");
    expect(beforeTables).toContain(sentence);
  });

  test("does not count writes that no client was told about", async () => {
    const text = await textOf(`${command} ${unacknowledged}`);
    expect(text).toContain("3 servers");
    expect(text).not.toMatch(/have been acknowledged|acknowledged writes/);
  });
});

test("--phases does not end with the committed writes alone", async () => {
  expect(await textOf(`simulate ${doubtful} --phases`)).toContain(
    "The only proposed transaction is committed. 8 writes are lost that may have been acknowledged.",
  );
});

test("compare names the seed of the loss if the runs differ", async () => {
  const text = await textOf(`compare ${doubtful} --protocols zookeeper,raft --latency 1-5 --seed 7 --runs 3`);
  expect(text).toContain("In zookeeper with seed 7, 8 writes are lost");
});

test.each(["json", "csv"])("compare keeps the count out of its %s", async (format) => {
  const text = await textOf(`compare ${doubtful} --protocols zookeeper,raft --format ${format}`);
  expect(text).toContain("zookeeper");
  expect(text).not.toMatch(/possibly|acknowledged|losses|lostWrites/);
});

test("compare reports a loss that only a later seed has", async () => {
  const command = "compare --zxid 1:15,0,1:7 --start 1+2+3 --latency 1-600 --seed 2 --protocols zookeeper,raft";
  expect(await textOf(command)).not.toContain("acknowledged");
  expect(await textOf(`${command} --runs 5`)).toContain("In zookeeper with seed 4, 8 writes are lost");
});

test("writes that are erased from every disk are lost, even if no leader is elected afterwards", async () => {
  const stopped = "explain --servers 3 --leader 3 --write 2 --fail 1,2,3";
  expect(await textOf(`${stopped} --wipe 1,2,3`)).toMatch(/^2 acknowledged writes are lost\./);
  expect(await textOf(`${stopped} --wipe 1,2`)).not.toContain("are lost");
});
