import { describe, expect, test } from "vitest";
import { sidFromName } from "../../../../src/real-ensembles/logs/sid-from-name.ts";

describe("deriving a sid from a name", () => {
  test.each([
    ["zookeeper-3.log", 3],
    ["logs/zookeeper3.log.gz", 3],
    ["zoo3_1", 3],
    ["zk-2", 2],
    ["zk1/zookeeper.log", 1],
    ["/var/log/server-12/out.log", 12],
    ["project-zookeeper-2-1", 2],
    ["zookeeper-2026-11-22.log", undefined],
    ["zookeeper-3.8.0.log", undefined],
    ["zookeeper.log.3", undefined],
    ["2026/11/22.log", undefined],
    ["host7.log", undefined],
    ["my-observer3.log", undefined],
    ["-", undefined],
  ])("%s", (name, sid) => {
    expect(sidFromName(name, false)).toBe(sid);
  });

  test("pod names are numbered from 0", () => {
    expect(sidFromName("zk-2", true)).toBe(3);
  });
});
