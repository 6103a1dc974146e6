/** Only S1 has a log. S1 and S3 elect S3, and the log does not show what S2 did until then. */
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { cfg, type LogEntry, logOf } from "../../real-ensembles/diagnose/support/log-builder.ts";

function vote(seconds: number, round: number, from: number, leader: number, myState = "LOOKING"): LogEntry {
  return [
    seconds,
    `Notification: my state:${myState}; n.sid:${from}, n.state:LOOKING, n.leader:${leader}, n.round:0x${round}, n.peerEpoch:0x${round}, n.zxid:0x${round}00000004, message format version:0x2, n.config version:0x0`,
  ];
}

function election(seconds: number, round: number, followers: readonly number[]): LogEntry[] {
  return [
    [seconds, "LOOKING"],
    [seconds, `New election. My id = 1, proposed zxid=0x${round}00000004`],
    ...[...followers, 3].map((sid) => vote(seconds + 0.01, round, sid, sid)),
    ...followers.map((sid) => vote(seconds + 0.02, round, sid, 3)),
    [seconds + 0.22, "FOLLOWING"],
  ];
}

async function explain(...entries: LogEntry[]): Promise<string> {
  const files = { "zk1.log": logOf(1, ...entries), "zoo.cfg": cfg([1, 2, 3]) };
  const { out } = await run(["explain", "zk1.log", "zoo.cfg"], { files });
  return out.replace(/\s+/g, " ");
}

describe.each([
  ["was never seen", []],
  ["followed an earlier leader", election(0, 1, [1, 2])],
])("a server that %s", (_, earlier) => {
  const withoutS2 = [...earlier, ...election(600, 2, [1])];

  test("is not said to have no vote if it votes after the decision", async () => {
    const text = await explain(...withoutS2, vote(603, 2, 2, 2, "FOLLOWING"), vote(603.002, 2, 2, 3, "FOLLOWING"));
    expect(text).toContain("A vote arrives from S2, for itself: (sid, zxid) = (2, 4)");
    expect(text).toContain("S2 the logs show its vote only after the election");
  });

  test("is not called late for a vote that begins a newer election", async () => {
    expect(await explain(...withoutS2, vote(603, 3, 2, 2, "FOLLOWING"))).not.toContain("only after the election");
  });

  test("has its late vote compared with the winner's in JSON", async () => {
    const files = { "zk1.log": logOf(1, ...withoutS2, vote(603, 2, 2, 2, "FOLLOWING")), "zoo.cfg": cfg([1, 2, 3]) };
    const { out } = await run(["explain", "zk1.log", "zoo.cfg", "--json"], { files });
    expect(JSON.parse(out).others[1]).toMatchObject({ sid: 2, own: { leader: 2 }, comparison: { rule: "sid" } });
  });

  test("is not said to have no vote in Chinese either", async () => {
    const files = {
      "zk1.log": logOf(1, ...withoutS2, vote(603, 2, 2, 2, "FOLLOWING"), vote(603.002, 2, 2, 3, "FOLLOWING")),
      "zoo.cfg": cfg([1, 2, 3]),
    };
    const { out } = await run(["explain", "zk1.log", "zoo.cfg", "--lang", "zh"], { files });
    expect(out).toMatch(/S2 +选举结束之后，日志里才出现其选票/);
  });

  test("gets no reason if no vote arrives", async () => {
    expect(await explain(...withoutS2)).toContain("S2 the trace shows too little about it");
  });
});
