import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

const line = (sid: number, at: string, message: string) =>
  `2026-11-22 09:00:${at} [myid:${sid}] - INFO  [QuorumPeer[myid=${sid}](plain=0.0.0.0:2181)(secure=disabled):QuorumPeer@1] - ${message}\n`;
const formatNotification = (from: number, leader: number) =>
  `Notification: my state:LOOKING; n.sid:${from}, n.state:LOOKING, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`;

/**
 * Builds a server's log in which S3 is elected, and a reconfiguration then removes S3 and makes S2 the leader. No
 * server becomes LOOKING for that (QuorumPeer.updateServerState).
 */
function logOf(sid: 1 | 2 | 3): string {
  const other = sid === 1 ? 2 : 1;
  return [
    line(sid, "00,100", `New election. My id = ${sid}, proposed zxid=0x0`),
    line(sid, "00,110", formatNotification(sid, sid)),
    ...(sid === 3
      ? []
      : [line(sid, "00,400", formatNotification(3, 3)), line(sid, "00,410", formatNotification(sid, 3))]),
    line(sid, "00,420", formatNotification(other, 3)),
    line(sid, "00,700", sid === 3 ? "LEADING" : "FOLLOWING"),
    line(sid, "30,000", sid === 3 ? "Shutdown called. For the reason Forcing shutdown" : "shutdown Follower"),
    line(sid, "30,020", sid === 2 ? "LEADING" : "FOLLOWING"),
  ].join("");
}

type Event = Record<string, unknown>;
const files = { "a.log": logOf(1), "b.log": logOf(2), "c.log": logOf(3) };
const trace = async (files: Record<string, string>, ...options: string[]) => {
  const { out } = await run(["trace", ...Object.keys(files), ...options], { files });
  return out;
};

describe("a leadership handover without an election", () => {
  test("the trace ends with the new leader", async () => {
    const result = (await trace(files)).trimEnd().split("\n").at(-1) as string;
    const { leader, servers } = JSON.parse(result) as { leader: number; servers: Event[] };
    expect(leader).toBe(2);
    expect(servers.map(({ sid, state, leader }) => [sid, state, leader])).toEqual([
      [1, "FOLLOWING", 2],
      [2, "LEADING", 2],
      [3, "FOLLOWING", 2],
    ]);
  });

  test("the removed leader has not stopped, even if its log is missing", async () => {
    const events = (await trace({ "a.log": logOf(1), "b.log": logOf(2) }, "--all")).trimEnd().split("\n");
    const changes = events
      .map((text) => JSON.parse(text) as Event)
      .filter(({ type, sid }) => type === "state" && sid === 3);
    expect(changes.at(-1)).toMatchObject({ from: "LEADING", to: "FOLLOWING", reason: "reconfigured", inferred: true });
  });

  test("the handover appears in the list of elections", async () => {
    const list = JSON.parse(await trace(files, "--list", "--json")) as { outcome: Event; looking: Event[] }[];
    expect(list.map(({ outcome }) => outcome)).toMatchObject([
      { kind: "elected", leader: 3 },
      { kind: "handed-over", leader: 2 },
    ]);
    expect(await trace(files, "--list")).toContain("S2 leads after a membership change");
  });
});

describe("the leader is taken from the servers' own logs", () => {
  test("a follower's own vote counts even if its line is missing", async () => {
    const log =
      line(1, "00,100", "New election. My id = 1, proposed zxid=0x0") +
      line(1, "00,200", formatNotification(3, 3)) +
      line(1, "00,500", "FOLLOWING");
    const [election] = JSON.parse(await trace({ "a.log": log }, "--list", "--json")) as { outcome: Event }[];
    expect(election?.outcome).toEqual({ kind: "elected", leader: 3, supporters: [1, 3] });
  });

  test("no leader is invented for a follower that logged no notifications", async () => {
    const log = line(1, "00,100", "New election. My id = 1, proposed zxid=0x0") + line(1, "00,500", "FOLLOWING");
    expect(await trace({ "a.log": log }, "--list")).toContain("S1 follows an unknown leader");
  });
});
