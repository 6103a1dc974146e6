import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sample, sampleEach, slowTest } from "../../support/tiers.ts";
import {
  asSid,
  createRecordedServer,
  type FakeServer,
  fakeNetwork,
  type Hosts,
  healthy,
  paused,
  srvrOnly,
  status,
  stopped,
  withSynced,
  withZxid,
} from "./recorded-servers.ts";

const { zk1, zk2, zk3, zk4 } = healthy;
const kindsOf = (notes: readonly { kind: string }[]) => notes.map(({ kind }) => kind);
const urlsOf = (hosts: Hosts) => Object.keys(hosts).map((host) => `http://${host}:8080`);
const defaultWhitelist = (hosts: Hosts) =>
  Object.fromEntries(Object.entries(hosts).map(([host, server]) => [host, srvrOnly(server)]));

describe.each(
  sample([
    ["leader", "LEADING", "0x100000007", 3, 0],
    ["follower", "FOLLOWING", "0x100000007", 2, 4],
    ["observer", "OBSERVING", "0x100000007", 4, 4],
    ["looking", "NOT_SERVING", null, null, 1],
    ["read-only", "READ_ONLY", "0x200000003", 1, 1],
    ["standalone", "STANDALONE", "0x0", null, 0],
    ["fresh-leader", "LEADING", "0x200000000", null, 0],
    ["fresh-follower", "FOLLOWING", "0x100000007", null, 4],
  ]),
)("the recorded state %s", (name, state, zxid, sid, code) => {
  sampleEach(["zk:2181", "http://zk:8080"])("is read from %s", async (address) => {
    const servers = [{ address, sid, state, zxid, error: null }];
    expect(await status({ zk: createRecordedServer(name) }, [address])).toMatchObject({ servers, code });
  });
});

sampleEach([
  ["looking-observer", "NOT_SERVING", null],
  ["default-whitelist", "STANDALONE", "0x0"],
  ["uncommitted-leader", "LEADING", "0x200000001"],
  ["uncommitted-follower", "FOLLOWING", "0x200000001"],
])("the recorded state %s is read from the client port", async (name, state, zxid) => {
  expect((await status({ zk: createRecordedServer(name) })).servers).toMatchObject([{ state, zxid }]);
});

describe("a healthy ensemble", () => {
  test("is shown with its leader, its spare voters and its next leader", async () => {
    const result = await status(healthy);
    expect(result).toMatchObject({ code: 0, verdict: "healthy", leader: "zk3:2181", epoch: 1 });
    expect(result.screen).toMatchInlineSnapshot(`
      "S3 is the leader (epoch 1). All 4 servers are serving.

        sid  state      zxid         address
        1    FOLLOWING  0x100000007  zk1:2181
        2    FOLLOWING  0x100000007  zk2:2181
        3    LEADING    0x100000007  zk3:2181
        4    OBSERVING  0x100000007  zk4:2181

      3 of 3 voters are serving. The ensemble can now tolerate the failure of 1 voter.
      If S3 crashes now, S2 should be elected: the zxids are equal, and it has the
      highest sid.

      A network partition takes about 10 s (syncLimit) to show in this report.
      "
    `);
  });

  test("gets only read-only commands", async () => {
    const { requests } = await status(healthy);
    expect(new Set(requests.map((request) => "word" in request && request.word))).toEqual(
      new Set(["srvr", "conf", "mntr"]),
    );
  });

  test("with the default whitelist has no sids, so equal zxids are a tie", async () => {
    const result = await status(defaultWhitelist(healthy));
    expect(result).toMatchObject({ code: 0, next: { outcome: "tie", candidates: ["zk1:2181", "zk2:2181"] } });
    expect(result.screen).toMatchInlineSnapshot(`
      "zk3:2181 is the leader (epoch 1). All 4 servers are serving.

        sid  state      zxid         address
        ?    FOLLOWING  0x100000007  zk1:2181
        ?    FOLLOWING  0x100000007  zk2:2181
        ?    LEADING    0x100000007  zk3:2181
        ?    OBSERVING  0x100000007  zk4:2181

      3 of 3 voters are serving. If you listed all members, the ensemble can now
      tolerate the failure of 1 voter.
      If zk3:2181 crashes now, one of these servers wins: zk1:2181 and zk2:2181. Their
      zxids are equal, so the server with the highest sid wins.
      This is uncertain. The server ids (sids) are not known. The ensemble may have
      more members than you listed. Two addresses may be the same server. Weights are
      not visible, so a simple majority is assumed.

      To see the server ids, run status with a zoo.cfg or the AdminServer URLs. Or
      allow the conf command in the servers' 4lw.commands.whitelist.
      A network partition takes about one syncLimit timeout to show in this report.
      "
    `);
  });

  test("is read from the AdminServers, which do not show groups or weights", async () => {
    expect(await status(healthy, urlsOf(healthy))).toMatchObject({
      code: 0,
      quorum: { voters: 3, serving: 3, mayFail: 1, assumes: "majority" },
      next: { sid: 2, address: "http://zk2:8080", doubts: ["majority"] },
    });
  });

  test("of ZooKeeper 3.4, whose conf has a sid but no members, still gets a prediction", async () => {
    const old = [/membership:.*|zk_quorum_size.*/s, ""] as const;
    const hosts = {
      b: createRecordedServer("follower", old),
      a: createRecordedServer("follower", old, asSid(1)),
      c: createRecordedServer("leader", old),
    };
    expect((await status(hosts)).next).toMatchObject({ sid: 2, address: "b:2181", doubts: ["members", "majority"] });
  });
});

describe("the prediction", () => {
  const freshLeader = createRecordedServer("leader", withZxid("0x200000000"));

  test("does not treat the followers of a new leader as behind", async () => {
    const result = await status({ ...healthy, zk3: freshLeader });
    expect(result).toMatchObject({ code: 0, epoch: 2, next: { sid: 2, doubts: [] } });
    expect(kindsOf(result.notes)).toContain("new-epoch");
  });

  slowTest("lets a follower that got a snapshot of the new epoch beat a higher sid", async () => {
    const hosts = {
      ...healthy,
      zk1: createRecordedServer("follower", asSid(1), withZxid("0x200000000")),
      zk3: freshLeader,
    };
    expect((await status(hosts)).next).toMatchObject({ sid: 1, decidedBy: "zxid", doubts: [] });
    expect((await status(defaultWhitelist(hosts))).next).toMatchObject({ sid: null, address: "zk1:2181" });
  });

  test("is uncertain while proposals are not committed, although all zxids are equal", async () => {
    const follower = createRecordedServer("uncommitted-follower");
    const result = await status({ a: follower, b: createRecordedServer("uncommitted-leader"), c: follower });
    expect(result.next?.doubts).toContain("writes");
    expect(result.text).toContain("This is uncertain. Writes may be in progress");
  });

  sampleEach(["0x100000006", "0x100000009"])(
    "is uncertain if a follower is at %s and the leader is not",
    async (zxid) => {
      const result = await status({ ...healthy, zk2: createRecordedServer("follower", withZxid(zxid)) });
      expect(result).toMatchObject({ code: 0, next: { outcome: "elected", doubts: ["writes"] } });
    },
  );

  test("is uncertain if the leader's zxid changes between two responses", async () => {
    let calls = 0;
    const writing: FakeServer = (request) =>
      (calls++ % 4 === 0 ? zk3 : createRecordedServer("leader", withZxid("0x100000008")))(request);
    expect((await status({ ...healthy, zk3: writing })).next?.doubts).toEqual(["writes"]);
  });

  test("assumes that an unlisted member is up to date, reports the assumption, and does not contact the member", async () => {
    const result = await status({ zk1, zk3: freshLeader });
    expect(result).toMatchObject({
      code: 0,
      quorum: { serving: 3 },
      next: { sid: 2, address: null, doubts: ["not-asked"] },
    });
    expect(result.notes).toContainEqual({ kind: "not-asked", count: 2 });
    expect((await status({ zk2, zk3: freshLeader })).next).toMatchObject({ sid: 2 });
  });

  test("is not made if some members are down and others were not given", async () => {
    expect((await status({ zk1: stopped, zk3, zk4 })).next?.outcome).toBe("unknown");
  });

  test("is not made from the leader's srvr alone", async () => {
    expect(await status({ zk3: srvrOnly(zk3) })).toMatchObject({ code: 0, quorum: null, next: null });
  });

  test("takes groups and weights into account", async () => {
    const groups = ["version=0", "group.1=1:2:3\nweight.1=3\nweight.2=0\nweight.3=1\nversion=0"] as const;
    const hosts = {
      zk1: createRecordedServer("follower", asSid(1), groups),
      zk2: createRecordedServer("follower", groups),
      zk3: createRecordedServer("leader", groups),
    };
    expect(await status(hosts)).toMatchObject({ quorum: { mayFail: 0 }, next: { sid: 1 } });
  });
});

describe("a failure", () => {
  test("of a follower leaves no spare voter and no next leader", async () => {
    const result = await status({ ...healthy, zk1: stopped, zk3: createRecordedServer("leader", withSynced(1)) });
    expect(result).toMatchObject({
      code: 1,
      quorum: { serving: 2, mayFail: 0 },
      next: { outcome: "no-quorum", doubts: [] },
    });
    expect(result.screen).toMatchInlineSnapshot(`
      "S3 is the leader (epoch 1). 3 of 4 servers report that they are serving.

        sid  state        zxid         address
        ?    UNREACHABLE  -            zk1:2181
        2    FOLLOWING    0x100000007  zk2:2181
        3    LEADING      0x100000007  zk3:2181
        4    OBSERVING    0x100000007  zk4:2181

      zk1:2181: connection refused.

      2 of 3 voters are serving. The ensemble cannot tolerate the failure of a voter
      now.
      If S3 crashes now, no quorum is left to elect a leader.

      A network partition takes about 10 s (syncLimit) to show in this report.
      "
    `);
  });

  test("is doubted if the leader still counts the follower that does not answer", async () => {
    const result = await status({ ...healthy, zk1: paused });
    expect(result).toMatchObject({ quorum: { mayFail: 0 }, next: { doubts: ["not-serving"] } });
  });

  test("of the leader is reported while the others still follow it, and it is asked only once", async () => {
    const result = await status({ ...healthy, zk3: paused });
    expect(result).toMatchObject({ code: 1, leader: null, next: null });
    expect(result.requests.filter(({ host }) => host === "zk3")).toHaveLength(1);
    expect(result.screen).toMatchInlineSnapshot(`
      "No server reports that it is the leader. 3 of 4 servers report that they are
      serving.

        sid  state      zxid         address
        1    FOLLOWING  0x100000007  zk1:2181
        2    FOLLOWING  0x100000007  zk2:2181
        ?    NO_ANSWER  -            zk3:2181
        4    OBSERVING  0x100000007  zk4:2181

      zk3:2181: connected, but no answer within the timeout. The process may be paused
      or overloaded.
      zk-elect found no leader, although some servers still follow one. You may not
      have listed the leader's address. If you did, the leader did not answer or has
      just failed.

      A network partition takes about 10 s (syncLimit) to show in this report.
      "
    `);
  });

  test("of the quorum is reported", async () => {
    const result = await status({ zk1: createRecordedServer("looking"), zk2: stopped, zk3: stopped });
    expect(result.code).toBe(1);
    expect(result.screen).toMatchInlineSnapshot(`
      "No server reports that it is the leader.

        sid  state        zxid  address
        ?    NOT_SERVING  -     zk1:2181
        ?    UNREACHABLE  -     zk2:2181
        ?    UNREACHABLE  -     zk3:2181

      zk1:2181: running, but not serving. This happens during an election or without a
      quorum.
      zk2:2181 and zk3:2181: connection refused.
      "
    `);
  });

  test("of all followers gives no count of spare voters, although the leader still leads", async () => {
    const result = await status({ zk1: stopped, zk2: stopped, zk3, zk4 });
    expect(result).toMatchObject({ code: 1, quorum: { serving: 1, mayFail: null } });
  });

  test("of a member that was not given is found through the leader's count", async () => {
    const result = await status({ zk2, zk3: createRecordedServer("leader", withSynced(1)) });
    expect(result).toMatchObject({ code: 1, quorum: { serving: 2, mayFail: 0 } });
    expect(result.notes).toContainEqual({ kind: "followers-missing", synced: 1, followers: 2 });
  });

  test("of an observer does not reduce the number of spare voters", async () => {
    expect(await status({ ...healthy, zk4: stopped })).toMatchObject({
      code: 1,
      quorum: { mayFail: 1 },
      next: { sid: 2, doubts: [] },
    });
  });

  test("of every server to answer suggests TLS, unless TLS is already used", async () => {
    expect((await status({ zk: paused })).text).toContain("use --tls");
    expect((await status({ zk: paused }, ["zk", "--tls"])).notes).toEqual([]);
  });
});

sampleEach<[string, number, Hosts]>([
  ["several-leaders", 1, { zk1, zk2: createRecordedServer("leader", asSid(2), withZxid("0x200000000")), zk3 }],
  ["standalone", 1, { zk1: createRecordedServer("standalone"), zk2, zk3 }],
  ["other-leader", 1, { zk1: createRecordedServer("follower", asSid(1), withZxid("0x200000001")), zk3 }],
  ["members-differ", 1, { zk2: createRecordedServer("follower", [/server\.1=.*\n/, ""]), zk3 }],
  ["members-mismatch", 4, { zk1: createRecordedServer("follower", asSid(9)), zk2, zk3 }],
  ["duplicate-sid", 4, { zk1: zk2, zk2, zk3 }],
  ["leader-not-seen", 4, { zk1, zk2 }],
])("with the note %s, nothing is predicted and the exit code is %i", async (kind, code, hosts) => {
  const result = await status(hosts);
  expect(result).toMatchObject({ code, quorum: null, next: null });
  expect(result.notes[0]?.kind).toBe(kind);
});

test("a follower's AdminServer names the leader that was not given", async () => {
  expect((await status({ zk2 }, urlsOf({ zk2 }))).notes).toContainEqual({ kind: "leader-not-seen", sid: 3 });
});

describe("--format yaml", () => {
  const yaml = (hosts: Hosts) =>
    run(["status", Object.keys(hosts).join(), "-f", "yaml"], { network: fakeNetwork(hosts) });
  const leaderAfter = async (stdin: string, ...flags: string[]) => {
    const { out, code, err } = await run(["simulate", "-", ...flags, "--json"], { stdin });
    expect(code, err).toBe(0);
    return JSON.parse(out.trim().split("\n").at(-1) ?? "").leader;
  };

  test("writes a scenario that simulate runs", async () => {
    const { out, err, code } = await yaml({ ...healthy, zk3: createRecordedServer("leader", withZxid("0x200000000")) });
    expect({ err, code }).toEqual({ err: "", code: 0 });
    expect(out).toMatchInlineSnapshot(`
      "servers:
        - { sid: 1, zxid: "0x100000007" } # zk1:2181
        - { sid: 2, zxid: "0x100000007" } # zk2:2181
        - { sid: 3, zxid: "0x200000000" } # zk3:2181
        - { sid: 4, zxid: "0x100000007", role: "observer" } # zk4:2181
      epoch: 2
      leader: 3
      timing: { tickTime: 500, initLimit: 10, syncLimit: 20 }
      "
    `);
    expect(await leaderAfter(out, "--fail", "3")).toBe(2);
  });

  test("marks the servers that are down", async () => {
    const { out, code } = await yaml({ ...healthy, zk1: stopped });
    expect(code).toBe(1);
    expect([await leaderAfter(out), await leaderAfter(out, "--fail", "3")]).toEqual([3, null]);
  });

  test("warns on standard error if it has to number the servers", async () => {
    expect((await yaml(defaultWhitelist(healthy))).err).toContain("numbered in the given order");
  });

  test("writes nothing without a leader", async () => {
    expect(await yaml({ zk1, zk2 })).toMatchObject({
      out: "",
      err: expect.stringContaining("cannot export the ensemble as a scenario"),
      code: 4,
    });
  });
});
