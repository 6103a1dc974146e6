import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

const read = (name: string) => readFileSync(`fixtures/logs/cold-start-sequential/${name}`, "utf8");

// In this recording, S1, S2 and S3 elect a leader before S4 and S5 start.
test.each([
  [1, "agree", 0],
  [9, "disagree", 1],
])("if S5 has weight %i, logs of an election without S5 %s with the algorithm", async (weight, verdict, exitCode) => {
  const files = {
    "zookeeper-1.log": read("zookeeper-1.log"),
    "zoo.cfg": `${read("zoo-1.cfg")}group.1=1:2:3:4:5\nweight.5=${weight}\n`,
  };
  const { code, out } = await run(["trace", "--replay", ...Object.keys(files)], { files });
  expect([code, out]).toEqual([exitCode, expect.stringContaining(`The logs ${verdict} with`)]);
});
