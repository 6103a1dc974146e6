/** `--phases` and `compare` sum up the writes, also where empty disks make two leaders use the same zxids. */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

const textOf = async (line: string) => (await run(line.split(" "))).out.replace(/\s+/g, " ");

/** S1 and S2 lose 1:1 to 1:3 with their disks, and begin epoch 1 again. */
const wiped = "--servers 3 --start 1+2+3 --write 3 --fail 1,2,3 --wipe 1,2 --restart 1+2 --write 5";
/** S2 has other writes under the zxids 1:1 to 1:5, which S3 proposes. S2 then wins. */
const diverged = "--zxid 0,1:5,0 --start 1+3 --write 3 --fail 3 --wipe 3 --start 2 --restart 3";

test("--phases counts lost writes whose zxids were used again", async () => {
  expect(await textOf(`simulate ${wiped} --phases`)).toContain(
    "Of 8 transactions proposed, 5 are committed and 3 were committed but are lost",
  );
});

test("a leader that has other writes with the same zxids does not keep the proposed ones", async () => {
  const text = await textOf(`simulate ${diverged} --phases`);
  expect(text).toContain("1:1–1:3 were committed but are lost: leader S2 serves clients without them");
  expect(text).toContain("proposed, 3 were committed but are lost");
});

sampleEach([diverged, wiped])("compare reports the committed writes that %s loses", async (flags) => {
  expect(await textOf(`simulate ${flags}`)).toMatch(/\d acknowledged writes are lost/);
  const { rows } = JSON.parse(await textOf(`compare ${flags} --protocols zookeeper,raft --json`));
  expect(rows[0]).toMatchObject({ protocol: "zookeeper", write: "committed-lost" });
});

test("explain --brief --json counts the lost writes, as its text does", async () => {
  const lostWritesOf = async (flags: string) => JSON.parse(await textOf(`explain ${flags} --brief --json`)).lostWrites;
  expect(await lostWritesOf(wiped)).toEqual({ acknowledged: 3, possibly: 0 });
  expect(await lostWritesOf("--zxid 1:15,0,0 --start 2+3,1")).toEqual({ acknowledged: 0, possibly: 15 });
  expect(await lostWritesOf("--servers 3 --leader 3 --write 3 --fail 3")).toBeUndefined();
});

test("a server with lost writes is said to differ from the leader only once it follows that leader", async () => {
  expect(await textOf(`explain ${wiped}`)).not.toContain("differs from the leader's");
  expect(await textOf(`explain ${wiped} --restart 3`)).toContain(
    "The data of S3 differs from the leader's. S3 keeps the lost writes with zxids 1:1 to 1:3",
  );
});
