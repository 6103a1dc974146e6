import { describe, expect, test } from "vitest";
import { diagnose } from "../../../../src/index.ts";
import { broken, follows, leads } from "../../diagnose/support/ensemble-logs.ts";
import { cfg, logOf } from "../../diagnose/support/log-builder.ts";
import type { Logs } from "../support/trace-logs.ts";

const report = (files: Logs) => diagnose(files, { format: "markdown", language: "en" });

describe("a closed election connection", () => {
  // The session shows that the leader still has a quorum.
  const closed = (peer: number) =>
    logOf(2, ...follows(0, 2, 3), broken(600, peer, 2), [630, "Committing global session 0x2000006539f0000"]);

  test("raises a doubt about a voter, but not about an observer", async () => {
    const config = cfg([1, 2, 3], "server.4=zk4:2888:3888:observer");
    expect(await report({ "zoo.cfg": config, "zk2.log": closed(1) })).toContain("S1 may be down");
    expect(await report({ "zoo.cfg": config, "zk2.log": closed(4) })).toContain("No problem found");
  });

  test("raises no doubt about a voter that the leader still has as a follower", async () => {
    const text = await report({ "zk2.log": closed(1), "zk3.log": logOf(3, ...leads(0, 3)) });
    expect(text).toContain("S1 and S2 follow");
    expect(text).not.toContain("may be down");
  });
});
