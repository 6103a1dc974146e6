import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { cfg, logOf } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const [three, four, five] = [cfg([1, 2, 3]), cfg([1, 2, 3, 4]), cfg([1, 2, 3, 4, 5])];
const observers = cfg([1, 2, 3], "server.4=zk4:2888:3888:observer", "server.5=zk5:2888:3888:observer");
const log = { "zk1.log": logOf(1, [0, "Invalid server id: 4 "]) };

async function answersOf(kind: string, files: Record<string, string>) {
  const { findings, explained } = await diagnoseTexts(files);
  const found = [...findings, ...explained].filter((one) => one.kind === kind);
  return [...new Set(found.map((one) => ("twoLeaders" in one ? one.twoLeaders : undefined)))];
}

sampleEach([
  ["one server is added", three, four, false],
  ["two servers are added", three, five, true],
  ["one server is replaced", three, cfg([1, 2, 4]), true],
  ["two observers are added", three, observers, false],
  ["two observers become voters", observers, five, true],
  ["a line cannot be read", `${three}server.4=zk4\n`, five, undefined],
  ["there are groups", three, `${five}group.1=1:2:3:4:5\n`, undefined],
  ["reconfig is enabled", three, `${five}reconfigEnabled=true\n`, undefined],
  ["an id is on two hosts", three, four.replace("zk3", "other"), undefined],
])("whether the lists allow two leaders if %s", async (_, first, second, twoLeaders) => {
  const files = { "zk1-zoo.cfg": first, "zk2-zoo.cfg": second, ...log };
  expect(await answersOf("members-differ", files)).toEqual([twoLeaders]);
  expect(await answersOf("members-disagree", files)).toEqual([twoLeaders]);
});

test("an observer's list allows no second leader", async () => {
  const files = { "zk1-zoo.cfg": three, "zk5-zoo.cfg": `${four}server.6=zk6:2888:3888\nserver.5=zk5:1:2:observer\n` };
  expect(await answersOf("members-differ", files)).toEqual([false]);
});

test("files that do not show the logged difference give no answer", async () => {
  expect(await answersOf("members-disagree", { ...log, "zk1-zoo.cfg": three })).toEqual([undefined]);
});

sampleEach([
  [five, "en", "files allow two leaders"],
  [four, "en", "files do not allow two leaders"],
  [five, "zh-CN", "所以可能出现两个"],
  [four, "zh-CN", "不会因此出现两个"],
])("the text gives the answer (%#)", async (second, lang, text) => {
  const files = { "zk1-zoo.cfg": three, "zk2-zoo.cfg": second };
  const { out } = await run(["diagnose", ...Object.keys(files), "--lang", lang], { files });
  expect(out.replace(/\s/g, "")).toContain(text.replace(/\s/g, ""));
});
