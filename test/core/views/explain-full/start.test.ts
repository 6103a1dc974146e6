import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { explain, fixtures, unknownObservers, unknownVoters } from "../../explain/explain-log.ts";

test("each election in --full gives the size of the quorum", async () => {
  expect(await explain(unknownObservers, "--full")).toContain("A quorum (more than half) is 2 of 3 voting servers.");
  expect(await explain(unknownVoters, "--full")).toContain("A quorum is 3 of 5 votes.");
});

test("--full gives the size of the quorum in Chinese if a voter is unknown", async () => {
  const text = await explain(unknownVoters, "--full", "--lang=zh-CN");
  expect(text.replaceAll(" ", "")).toContain("过半需要3票（共5票）。");
});

test("--full explains a quorum of groups even if a voter is unknown", async () => {
  const read = (name: string) => readFileSync(join(fixtures, "logs/unresolved-host", name), "utf8");
  const files = { "zookeeper.log": read("zookeeper-1.log"), "zoo.cfg": `${read("zoo-1.cfg")}\ngroup.1=1:2:3\n` };
  const { out } = await run(["explain", "zookeeper.log", "zoo.cfg", "--full"], { files });
  const text = out.replace(/\s+/g, " ");
  expect(text).toContain("The logs contain no events from S3.");
  expect(text).toContain("A quorum needs a majority in the only server group.");
});
