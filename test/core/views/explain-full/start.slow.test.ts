import { describe, expect, test } from "vitest";
import { full, runAndJoinLines } from "./helpers.ts";

const messages = ["simulate", "my.yaml", "--messages"];

describe("servers", () => {
  const late = `servers: [{ sid: 1, zxid: 6 }, { sid: 2, zxid: 5 }, { sid: 3, zxid: 5 }]
steps: [{ partition: [[1, 3], [2, 3]] }, { start: [1, 2, 3], for: 1 }, { partition: [[1, 3], [2]] }]
`;

  test("that follow a different leader are listed separately", async () => {
    for (const command of [full, messages])
      expect(await runAndJoinLines(command, late)).toMatch(/S2 (is FOLLOWING|decides on) S3/);
  });

  test("that failed and restarted are not called down", async () => {
    const text = await runAndJoinLines(full, "servers: 3\nleader: 3\nsteps: [{ fail: [3] }, { restart: [3] }]\n");
    expect(text).toContain("S3 down during the election, and came back later");
  });

  test("that have not started are not called crashed", async () => {
    const scenario = "servers: 3\nsteps: [{ start: [1, 2] }]\n";
    expect(await runAndJoinLines(messages, scenario)).toContain("not running: S3");
    expect(await runAndJoinLines(full, scenario)).toContain("S3 not running");
    expect(await runAndJoinLines([...messages, "--lang", "zh-CN"], scenario)).toMatch(/未 ?运 ?行：S3/);
    expect(await runAndJoinLines([...full, "--lang", "zh-CN"], scenario)).not.toContain("宕机");
  });

  test("that are paused are counted separately from those that are up", async () => {
    const text = await runAndJoinLines(full, "servers: 3\nleader: 3\nsteps: [{ pause: [3] }]\n");
    expect(text).toContain("2 are up and 1 is paused");
  });
});

test("the election epoch is linked to n.round once, and the Chinese text never calls it the Nth election", async () => {
  const text = await runAndJoinLines(["explain", "repeated-failures", "--full"]);
  expect(text.match(/n\.round/g)).toHaveLength(1);
  expect(text).toContain("election epoch 1 (n.round in logs; 选举轮次)");
  for (const command of [
    ["simulate", "repeated-failures", "--messages"],
    ["explain", "repeated-failures", "--full"],
  ]) {
    const chinese = await runAndJoinLines([...command, "--lang", "zh-CN"]);
    expect(chinese).toContain("选举轮次 1（electionEpoch，日志中的 n.round）");
    expect(chinese).not.toMatch(/第 \d+ 次选举|第 \d+ 轮(?!交换)/);
  }
});
