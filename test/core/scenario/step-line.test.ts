import { expect, test } from "vitest";
import { parseStepFlag, type StepFlag } from "../../../src/core/scenario/flags/parse-flags.ts";
import { parseStepLine } from "../../../src/core/scenario/flags/step-line.ts";
import type { AllowedStep } from "../../../src/teaching/learn/exercises/exercises.ts";
import { lessonMessagesOf } from "../../../src/teaching/translations.ts";

/** Undefined if the line is refused. */
function read(line: string, impliedFlag?: StepFlag["flag"]): string | undefined {
  const steps = parseStepLine(line, impliedFlag).map(({ flag, text }) => ({ flag, values: parseStepFlag(flag, text) }));
  if (steps.length === 0 || steps.some(({ values }) => !values)) return undefined;
  return steps.flatMap(({ flag, values }) => values?.map((value) => `${flag} ${JSON.stringify(value)}`)).join("; ");
}

test.each([
  [
    "fail [3]",
    ["shut down server 3", "take down s3 too", "turn off S3", "关掉S3", "S3挂了", "把S3停掉", "S3挂掉", "崩溃 3"],
  ],
  ["fail [1]", ["fail a"]],
  ['fail ["leader"]', ["杀掉领导者"]],
  ['fail ["follower"]', ["kill a follower"]],
  ["fail [4,5]", ["crash S4 & S5"]],
  ["fail [4]; fail [5]", ["crash 4, then 5", "fail 4 and then S5 fails;"]],
  ["start [1]; start [3]", ["bring up S1 and S3", "start 1 then 3", "S1 and S3", "1,3 start", "1、3启动"]],
  ["start [1,2]; start [3]", ["1+2,3 start", "S1+S2 and S3 start"]],
  ["start [1,2,3]", ["S1, S2 and S3 start", "S1-S3 start", "S1、S2、S3 启动", "1 号、2 号和 3 号启动"]],
  ["start [1,2]", ["start 1 and 2 together", "start 1 2 together", "server 1 and server 2 start"]],
  ["start [3]", ["start 3 again", "server 3 starts", "3 号启动"]],
  ["start [3]", ["bring S3 back", "S3 is back"]],
  ["restart [3,5]", ["bring 3 5 back", "S3 and S5 are back"]],
  ['restart ["all"]', ["all are back"]],
  ["restart [3]", ["reboot S3", "S3 重启"]],
  ["resume [2]", ["wake up 2"]],
  ["heal true", ["repair the network"]],
  ["write 1", ["write once", "client writes", "写入一次", "写数据", "写"]],
  ["write 3", ["写入 3 次"]],
  ["write 1; fail [3]", ["写入，然后让S3宕机"]],
  ["partition [[4,5]]", ["cut off S4 and S5", "isolate 4 and 5", "把S4、S5隔开", "隔离S4和S5"]],
  [
    "partition [[1,2,3],[4,5]]",
    ["split 1,2,3 from 4,5", "split 1 2 3 vs 4 5", "网络分区：S1 S2 S3｜S4 S5", "分区 1、2、3 和 4、5"],
  ],
])("other ways to type %s", (steps, lines) => {
  for (const line of lines) expect(read(line, "start"), line).toBe(steps);
});

test.each([
  "do not fail 3",
  "不要让S3宕机",
  "is S3 down?",
  "fail all but 3",
  "fail 3 then what",
  "take 3 off",
  "shut off S3",
  "重启3次",
  "a",
])("%s is not taken for a step", (line) => {
  expect(read(line, "start")).toBeUndefined();
});

test.each(["en", "zh-CN", "zh-TW"] as const)("in %s, the description of an example means that example", (language) => {
  const exampleSteps = { fail: "fail 4", start: "start 4", write: "write", partition: "partition 1,2/3,4,5" };
  for (const [kind, describe] of Object.entries(lessonMessagesOf(language).stepEffects)) {
    const text = describe(4);
    expect(read(text) ?? "refused", text).toBe(read(exampleSteps[kind as AllowedStep]));
  }
});

test.each(["数据节点1", "网络节点1", "节点1数据", "客户端2", "client1", "network_2"])(
  "a filler word stays in the name %s",
  (name) => {
    for (const line of [`fail ${name}`, `请让${name}宕机`])
      expect(parseStepLine(line)).toEqual([{ flag: "fail", text: name }]);
  },
);

test.each([
  ["2台宕机", undefined],
  ["宕机 2 台服务器", undefined],
  ["一台宕机", undefined],
  ["1台宕机", "fail [1]"],
  ["2号宕机", "fail [2]"],
  ["第2台宕机", "fail [2]"],
  ["第2、3台宕机", "fail [2,3]"],
  ["客户端写入数据3次", "write 3"],
  ["S1网络隔离", "partition [[1]]"],
])("a count of servers is no sid, and a filler beside a name is removed: %s", (line, steps) => {
  expect(read(line)).toBe(steps);
});
