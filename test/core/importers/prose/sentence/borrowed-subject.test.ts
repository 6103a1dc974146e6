import fc from "fast-check";
import { expect, test } from "vitest";
import { sampleEach, sampleRuns, slowTest } from "../../../../support/tiers.ts";
import { read } from "../../../scenario/helpers.ts";
import { flagsOf } from "../../helpers.ts";

const english = {
  marks: [", ", ". "],
  size: "Five servers",
  setups: [
    ["S3 is the leader"],
    ["the leader is S3"],
    ["S4 and S5 are observers"],
    ["S5 is an observer"],
    ["S3 is the leader", "S4 and S5 are observers"],
    ["S3 is the leader", "S1 and S2 are followers"],
    ["S3 is the leader", "the others are followers"],
    ["S1 and S2 have zxid 9", "S3, S4 and S5 have zxid 8"],
    ["S1, S2, S3 and S4 have zxid 8", "S5 has zxid 9"],
  ],
  steps: [
    "all start together",
    "all start one by one",
    "everyone starts",
    "start one by one",
    "all crash",
    "then all crash",
    "all restart",
    "all pause",
    "all are cut off",
    "S3 crashes",
    "then S1 and S2 crash",
    "S3 restarts",
  ],
};

const chinese: typeof english = {
  marks: ["，", "。"],
  size: "五台服务器",
  setups: [
    ["3号是leader"],
    ["leader是3号"],
    ["4号和5号是观察者"],
    ["5号是观察者"],
    ["3号是leader", "4号和5号是观察者"],
    ["3号是leader", "1号和2号是follower"],
    ["3号是leader", "其余都是follower"],
    ["1号和2号的zxid是9", "3号、4号和5号的zxid都是8"],
    ["1号、2号、3号和4号的zxid是8", "5号的zxid是9"],
  ],
  steps: [
    "同时启动",
    "依次启动",
    "全部启动",
    "都启动了",
    "全部宕机",
    "然后全部宕机",
    "大家都挂了",
    "全部重启",
    "3号宕机",
    "然后1号和2号宕机",
    "3号恢复",
  ],
};

const stories = fc.constantFrom(english, chinese).chain(({ marks, size, setups, steps }) =>
  fc.record({
    clauses: fc
      .tuple(fc.constantFrom(...setups), fc.uniqueArray(fc.constantFrom(...steps), { minLength: 1, maxLength: 2 }))
      .map(([setup, told]) => [size, ...setup, ...told]),
    mixed: fc.array(fc.constantFrom(...marks), { minLength: 5, maxLength: 5 }),
    marks: fc.constant(marks),
  }),
);

slowTest("clauses give the same steps with commas as with full stops, or are refused", async () => {
  let compared = 0;
  const property = fc.asyncProperty(stories, async ({ clauses, mixed, marks }) => {
    const texts = [
      ...marks.map((mark) => clauses.join(mark)),
      clauses.map((clause, index) => (index === 0 ? clause : mixed[index] + clause)).join(""),
    ];
    const readings = (await Promise.all(texts.map(flagsOf))).filter((flags) => flags !== undefined);
    if (readings.length > 1) compared++;
    expect(readings, texts.join("\n")).toEqual(readings.map(() => readings[0]));
  });
  await fc.assert(property, sampleRuns(1000));
  expect(compared).toBeGreaterThan(10);
});

sampleEach([
  ["三个节点，节点1的zxid是100，节点2和节点3的zxid都是99，同时启动", "--servers 3 --zxid 100,99,99"],
  ["三台服务器，1号的zxid是5，2号的zxid是6，3号的zxid是7，启动集群，谁当选？", "--servers 3 --zxid 5,6,7"],
  ["Five servers, S4 and S5 are observers, all start together.", "--servers 5 --observers 4,5"],
  ["五台服务器，4号和5号是观察者，同时启动。", "--servers 5 --observers 4,5"],
  ["Four servers, S4 is an observer, start them one by one.", "--servers 4 --observers 4 --start 1,2,3,4"],
  ["三台服务器，3号是leader，全部宕机后重启。", "--servers 3 --leader 3 --fail 1,2,3 --restart 1,2,3"],
  ["三台服务器，3号是leader，其余都是follower，3号宕机。", "--servers 3 --leader 3 --fail 3"],
])("a clause about all servers does not borrow those of the clause before it: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

sampleEach([
  ["3号是leader，现在挂了", "--leader 3 --fail 3"],
  ["3号是leader，zxid都是8，现在挂了", "--zxid 8 --leader 3 --fail 3"],
  ["3号是leader，宕机的同时5号也宕机了", "--leader 3 --fail 3,5"],
  ["3号是leader，与所有follower断开连接", "--leader 3 --partition 3/1,2,4,5"],
  ["3号是leader，1号和2号突然全部宕机", "--leader 3 --fail 1,2"],
  ["3号是leader，1号和2号是follower，都挂了", "--leader 3 --fail 1,2"],
  ["4号和5号是观察者，最后启动", "--observers 4,5 --start 1+2+3,4+5"],
  ["1号和2号的zxid是5，同时启动，之后3号启动", "--zxid 5,5,-,-,- --start 1+2,3"],
  ["1号、2号和3号启动，然后全部宕机", "--start 1+2+3 --fail 1,2,3"],
  ["S3 leads, S3 and S5 fail, all restart", "--leader 3 --fail 3,5 --restart 3,5"],
  ["S3 is the leader and crashes at once", "--leader 3 --fail 3"],
  ["S5, S4, S3, S2 and S1 have zxid 5, all start one by one", "--zxid 5 --start 5,4,3,2,1"],
])("a clause borrows the servers that fit its words: %s", async (text, flags) => {
  expect(await flagsOf(`Five servers. ${text}`)).toBe(`--servers 5 ${flags}`);
});

test.each([
  "S3 is the leader, both crash.",
  "S3 is the leader, S1 and S2 are followers, all crash.",
  "S3 leads, S1 fails, S3 and S5 fail, all restart.",
  "3号是leader，都挂了。",
  "3号是leader，3号宕机，5号宕机，后来都重启了。",
  "3号是leader，3号宕机，5号宕机。后来同时恢复。",
])("a clause is refused if it may mean other servers than those before it: %s", async (text) => {
  expect(await flagsOf(`Five servers. ${text}`)).toBeUndefined();
});

sampleEach([
  ["五台服务器", "，", "。", "1号的zxid是5，2号的zxid是6，3号的zxid是7"],
  ["3台服务器", "，", "。", "1号的zxid是5，2号的zxid是6，3号的zxid是7，同时启动"],
  ["Five servers", ", ", ". ", "S1 has zxid 5, S2 has zxid 6, S3 has zxid 7"],
  ["Five servers", ", ", ". ", "S1 (1, 5), S2 (2, 6), S3 (3, 7)"],
])("%j before a list is the size of the ensemble, also before %j", async (size, comma, fullStop, list) => {
  expect(await read(size + comma + list, "f")).toEqual(await read(size + fullStop + list, "f"));
});
