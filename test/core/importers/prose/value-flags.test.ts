import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { read } from "../../scenario/helpers.ts";

test("an epoch for only some servers is refused, and not dropped", async () => {
  const stdin = "Three servers. S1 has epoch 2.";
  const { code, err } = await run(["simulate", "-"], { stdin });
  expect(code).toBe(2);
  expect(err).toContain("S1 has epoch 2");
});

test.each([
  ["S1 zxid=8\nS2\nS3 zxid=9 leader", [8n, 9n, 9n]],
  ["第1台 zxid=8\n第2台 zxid=7\n第3台 zxid=9", [8n, 7n, 9n]],
  ["虚拟机1 zxid=8\n虚拟机2 zxid=7\n虚拟机3 zxid=9", [8n, 7n, 9n]],
  ["Four servers. Server 2: zxid 7, server 3: zxid 8. Server 1, server 4: zxid 9.", [9n, 7n, 8n, 9n]],
  ["S1 and S2: zxid 8, S3: zxid 9", [8n, 8n, 9n]],
])("each server of a list gets its own zxid, or else the highest: %j", async (text, zxids) => {
  expect((await read(text, "f")).servers.map(({ zxid }) => zxid)).toEqual(zxids);
});
