import { expect } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";

sampleEach([
  [
    "服务器1启动，投自己一票，没有其他机器响应，所以它一直是LOOKING状态。服务器2启动，与服务器1交换选票，两台服务器都投给2，但没有过半。服务器3启动，三票过半，当选Leader。服务器4启动，只能当Follower。服务器5启动，同上，当小弟。",
    "--servers 5 --start 1,2,3,4,5",
  ],
  [
    "Three servers. (1) Server 2 starts, and votes for itself. (2) Server 1 starts: both vote for 2, which has a majority. (3) Server 3 starts, and follows server 2. Then server 2 crashes.",
    "--servers 3 --start 2,1,3 --fail 2",
  ],
])("a step-by-step narrative starts the servers in that order: %s", async (stdin, flags) => {
  const { err, out } = await run(["simulate", "-"], { stdin });
  expect(err).toContain(`your text was understood as: zk-elect simulate ${flags}\n`);
  expect(out).toBe((await run(["simulate", ...flags.split(" ")])).out);
});
