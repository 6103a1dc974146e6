import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { flagsOf } from "../helpers.ts";

const sizes = {
  en: ["There are 5 servers", "A five-node cluster", "If there are five servers", "Five servers do not have data"],
  zh: ["有5台服务器", "五节点集群", "如果有5台服务器", "5台服务器都没有历史数据", "以5台服务器为例"],
};
const starts = {
  en: ["start in turn S1, S2 and S3", "S1, S2 and S3 start in turn", "the start order is 1, 2, 3"],
  zh: ["依次启动服务器1、服务器2、服务器3", "1号、2号、3号依次启动", "启动顺序是1、2、3"],
};

sampleEach([
  ["en", [", ", ". "]],
  ["zh", ["，", "。"]],
] as const)("a stated size is the size that runs, whatever follows it: %s", async (language, marks) => {
  const texts = sizes[language].flatMap((size) =>
    marks.flatMap((mark) => starts[language].map((start) => size + mark + start)),
  );
  const readings = await Promise.all(texts.map(flagsOf));
  for (const [index, flags] of readings.entries())
    expect([undefined, "--servers 5 --start 1,2,3"], texts[index]).toContain(flags);
  expect(readings.filter(Boolean).length).toBeGreaterThan(0.75 * texts.length);
});

test.each([
  ["有5台服务器，依次启动服务器1、服务器2、服务器3，谁是leader？", "--servers 5 --start 1,2,3"],
  ["S1, S2 and S3 start in turn. Which of the five servers leads?", "--servers 5 --start 1,2,3"],
  ["五节点集群\nsid,zxid\n1,8\n2,9\n3,7", "--servers 5 --zxid 8,9,7,0,0 --start 1+2+3"],
  ["3台服务器，依次启动1号、2号、3号、4号", undefined],
  ["S1, S2 and S3 start in turn. Which of the two servers leads?", "--servers 3 --start 1,2,3"],
  ["五台服务器，5号是leader。5号宕机。四节点重新选举，谁当选？", "--servers 5 --leader 5 --fail 5"],
  ["三台服务器。3号是leader，3号宕机。同一节点只投一票。", "--servers 3 --leader 3 --fail 3"],
  ["三台服务器，3号是leader，3号宕机，两节点集群还能工作吗？", undefined],
  ["三台服务器，3号是leader，3号宕机。一共有五台服务器。", undefined],
])("a count gives the size, unless it may count only some of the servers: %j", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

test.each([
  ["If there are five servers and S1, S2, S3 start, who wins?", "--servers 5 --start 1+2+3"],
  ["如果有5台服务器，都没有历史数据。1号、2号、3号依次启动。", "--servers 5 --start 1,2,3"],
  ["有4个客户端连接。1号、2号、3号依次启动。", "--servers 3 --start 1,2,3"],
  ["集群规模为五，1号、2号、3号依次启动。", "--servers 5 --start 1,2,3"],
  ["有4个客户端连接到集群", undefined],
  ["有4个全新的节点。1号、2号、3号依次启动。", "--servers 4 --start 1,2,3"],
  ["有4个实例。1号、2号、3号依次启动。", "--servers 4 --start 1,2,3"],
])("only a count of this ensemble's servers gives its size: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

test.each([
  "2个客户端断开连接",
  "有两个客户端宕机",
  "关闭两个客户端",
])("what happens to some clients does not happen to the server before them: %s", async (clause) => {
  const { err } = await run(["simulate", `三台服务器，3号是leader，${clause}。`]);
  expect(err).toContain("is not understood");
});

test.each([
  "In a cluster of five, S5 is the leader. S5 fails, and then the new leader fails as well.",
  "3号是leader，3号宕机",
])("a text without a clear size is asked for one: %s", async (text) => {
  const { code, err } = await run(["simulate", text]);
  expect([code, err]).toEqual([
    2,
    expect.stringMatching(/^zk-elect: cannot tell from ".*" how many servers there are/),
  ]);
});

test("an unreadable text that states its size is not asked for one", async () => {
  expect((await run(["simulate", "5台服务器，依次停1、2、3。"])).err).toContain("is not understood");
});
