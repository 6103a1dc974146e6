import { describe, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeIo, run, runAndGetErrors } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import {
  createRecordedServer,
  fakeNetwork,
  type Hosts,
  healthy,
  paused,
  status,
  stopped,
  withSynced,
} from "./recorded-servers.ts";
import { configOf, createEnsemble, hostsOf } from "./true-ensembles.ts";

const three = hostsOf(createEnsemble(3));
const oneDown = hostsOf(createEnsemble(3, (sid) => ({ isDown: sid === 1 })));
const onlySrvr = hostsOf(createEnsemble(3, () => ({ whitelist: [] })));
const looking = createRecordedServer("looking");
const ownLine = (sid: number) => configOf(createEnsemble(3)).replace(`zk${sid}`, "0.0.0.0");
const files = {
  "zoo.cfg": configOf(createEnsemble(3)),
  "five.cfg": configOf(createEnsemble(5)),
  "zk1.cfg": ownLine(1),
  "zk2.cfg": ownLine(2),
  "new-id.cfg": configOf(createEnsemble(3)).replace("server.1", "server.4"),
};
const synchronizing = hostsOf(createEnsemble(3, (sid) => (sid === 1 ? { stall: "synchronizing" } : {})));
const fiveOnlySrvr = hostsOf(createEnsemble(5, () => ({ whitelist: [] })));
/** S3 still has the list of three, and leads. S1 is down. */
const growing = hostsOf({ ...createEnsemble(5, (sid) => ({ whitelist: [], isDown: sid === 1 })), leader: 3 });
const notStarted = { zk4: stopped, zk5: stopped };
const withObserver = hostsOf({ ...createEnsemble(3, (sid) => (sid === 3 ? { role: "observer" } : {})), leader: 2 });
const wrongPort = hostsOf(createEnsemble(3), (config, sid) =>
  sid === 1 ? config.replace("zk2:2888", "zk2:2889") : config,
);
const oneWithoutConf = hostsOf(createEnsemble(3, (sid) => (sid === 1 ? { whitelist: [] } : {})));
const heavy = hostsOf(createEnsemble(3, (sid) => ({ group: 1, weight: sid === 1 ? 3 : 1 })));
const cutOff = { ...healthy, zk3: createRecordedServer("leader", withSynced(1)) };
const unlistedFollower = createRecordedServer("leader", [/(?<=non_voting_followers\s)0/, "1"]);

sampleEach<[string, Hosts, string, number, boolean | null, string[]]>([
  ["a follower", three, "zk1,zk2,zk3 --without 1", 0, false, []],
  ["the leader", three, "zk1,zk2,zk3 --without zk3:2181", 0, true, []],
  ["two of three", three, "zk1,zk2,zk3 --without 1,zk2", 1, true, []],
  ["two of three, in two options", three, "zk1,zk2,zk3 --without 1 --without 2", 1, true, []],
  ["a follower with most of the weight", heavy, "zk1,zk2,zk3 --without 1", 1, true, []],
  ["a server that is down", oneDown, "zk1,zk2,zk3 --without zk1", 0, false, []],
  ["a second server", oneDown, "zk1,zk2,zk3 --without 2", 1, true, []],
  ["a follower, with only the leader given", three, "zk3 --without 1", 4, null, ["not-asked"]],
  ["a follower that was not given", three, "zk2,zk3 --without 1", 0, false, []],
  ["a follower, with an unasked one synchronizing", synchronizing, "zk2,zk3 --without 2", 4, null, ["not-asked"]],
  ["a follower that one file needs", growing, "five.cfg zoo.cfg --without 2", 4, null, ["zoo-cfg", "files-differ"]],
  [
    "a follower that the first file needs",
    growing,
    "zoo.cfg five.cfg --without 2",
    4,
    null,
    ["zoo-cfg", "files-differ"],
  ],
  ["a follower that no file needs", growing, "zoo.cfg five.cfg --without 1", 0, false, ["zoo-cfg"]],
  [
    "the leader, with different files",
    fiveOnlySrvr,
    "zoo.cfg five.cfg --without 5",
    4,
    true,
    ["zoo-cfg", "files-differ"],
  ],
  ["a follower, with a file that no voter uses", { ...three, ...notStarted }, "five.cfg --without 1", 0, false, []],
  ["a follower, if files give a host two sids", onlySrvr, "zoo.cfg new-id.cfg --without 2", 4, null, ["sids"]],
  ["a follower, with a skipped server", onlySrvr, "zk1.cfg --without 2", 4, null, ["zoo-cfg", "not-asked"]],
  ["the leader, with two servers' own files", onlySrvr, "zk1.cfg zk2.cfg --without 3", 0, true, ["zoo-cfg"]],
  ["the leader, with a skipped server's address", three, "zk1.cfg zk1 --without 3", 0, true, []],
  ["the leader, with a voter not given", three, "zk2,zk3 --without 3", 4, true, ["not-asked"]],
  ["a follower, with one frozen", { ...three, zk1: paused }, "zk1,zk2,zk3 --without 2", 4, null, ["not-serving"]],
  ["a follower, with one LOOKING", { ...oneDown, zk1: looking }, "zk1,zk2,zk3 --without 2", 4, null, ["not-serving"]],
  ["a follower, with one cut off", cutOff, "zk1,zk2,zk3,zk4 --without 2", 4, null, ["unsynced"]],
  ["a follower, if the count has a non-voter", { zk3: unlistedFollower }, "zk3 --without 2", 4, null, ["not-asked"]],
  ["the leader, with a wrong quorum port", wrongPort, "zk1,zk2,zk3 --without 3", 4, true, ["lines-differ"]],
  ["the server with a wrong quorum port", wrongPort, "zk1,zk2,zk3 --without 1", 0, false, []],
  ["the leader, with a zoo.cfg", onlySrvr, "zoo.cfg --without 3", 0, true, ["zoo-cfg"]],
  ["the leader, if a follower refuses conf", oneWithoutConf, "zk1,zk2,zk3 --without 3", 4, null, ["sids"]],
  ["a follower, with the default whitelist", onlySrvr, "zk1,zk2,zk3 --without zk1", 4, null, ["members"]],
  ["a follower, through AdminServers", three, "http://zk1 http://zk2 http://zk3 --without 1", 4, null, ["majority"]],
  ["an observer, through AdminServers", withObserver, "http://zk1 http://zk2 http://zk3 --without 3", 0, false, []],
  ["an observer, with no quorum given", healthy, "http://zk3 http://zk4 --without 4", 4, null, ["not-asked"]],
  ["a follower, with no leader given", three, "zk1,zk2 --without 1", 4, null, ["no-leader"]],
  [
    "a server, with no quorum",
    { zk1: looking, zk2: stopped, zk3: stopped },
    "zoo.cfg --without 1",
    1,
    true,
    ["zoo-cfg"],
  ],
  ["a standalone server", { zk: createRecordedServer("standalone") }, "zk --without zk", 1, false, []],
])("stopping %s", async (_, hosts, line, code, election, doubts) => {
  expect(await status(hosts, line.split(" "), files)).toMatchObject({ code, without: { election, doubts } });
});

sampleEach<[Hosts, string, string]>([
  [three, "zk1,zk2,zk3 --without 1", "If S1 stops now, the ensemble keeps serving, without an election."],
  [three, "zk1,zk2,zk3 --without 2,1", "If S1 and S2 stop now, the ensemble stops serving"],
  [onlySrvr, "zoo.cfg --without 3", "after an election. Clients must reconnect. This assumes that every server uses"],
  [onlySrvr, "zk1,zk2,zk3 --without zk1", "more members than you listed. Pass the servers' zoo.cfg, or allow conf"],
  [synchronizing, "zk2,zk3 --without 2", "Not seen serving: S1 (zk1). Some voters were not asked"],
  [synchronizing, "zk2,zk3", "That is the leader's count, which may include a follower that is paused"],
  [growing, "five.cfg zoo.cfg --without 2", "may be different for servers that use zoo.cfg."],
  [onlySrvr, "zk1.cfg --without 2", "S1 was skipped, because its line in zk1.cfg has a wildcard host"],
  [{ ...three, zk3: looking }, "zk1,zk2,zk3 --without 1", "Or the leader runs with leaderServes=no"],
])("the report gives the answer, its assumption and what would settle a doubt (%#)", async (hosts, line, text) => {
  expect((await status(hosts, line.split(" "), files)).text).toContain(text);
});

sampleEach([
  ["server.2", [2]],
  ["1-2", [1, 2]],
])("--without reads %s as other options do", async (servers, sids) => {
  expect(await status(three, ["zk1,zk2,zk3", "--without", servers])).toMatchObject({ without: { sids } });
});

sampleEach([
  ["--without s3", "--without: expected a sid, or one of the addresses"],
  ["--without 9", "--without: no server 9"],
  ["--without zk9", "--without: expected a sid, or one of the addresses"],
  ["--without 1,,2", "--without: expected an address"],
  ["--without http://ann:hunter2,hunter2@zk9", '"http://zk9"'],
  ["--without 1 --watch", "--without: this cannot be used with --watch"],
  ["--without 1 -f yaml", "--without: this cannot be used with --format yaml"],
  ["--wait 5 --watch", "--wait: this cannot be used with --watch"],
  ["--wait 5x", "--wait: expected a number of seconds"],
])("status %s is rejected", async (flags, message) => {
  const errors = await runAndGetErrors(["status", "zk1,zk2,zk3", ...flags.split(" ")], { network: fakeNetwork(three) });
  expect(errors).toEqual([expect.stringContaining(message)]);
});

test("different files lower the tolerated failures, and make the prediction uncertain", async () => {
  expect(await status(growing, ["five.cfg", "zoo.cfg"], files)).toMatchObject({
    quorum: { voters: 5, serving: 4, mayFail: 0 },
    next: { doubts: expect.arrayContaining(["files-differ"]) },
    notes: expect.arrayContaining([{ kind: "files-differ", files: ["zoo.cfg"] }]),
  });
});

test("with --json, a skipped server is also named on standard error", async () => {
  const { out, err } = await run(["status", "zk1.cfg", "--json"], { network: fakeNetwork(onlySrvr), files });
  expect(JSON.parse(out).notes).toContainEqual({ kind: "skipped", sid: 1, file: "zk1.cfg" });
  expect(err).toMatch(/S1 was skipped.*Also pass the zoo.cfg of another server/);
});

describe("a group that names a server without a vote", () => {
  const withFourth = (lines: string) =>
    hostsOf(
      createEnsemble(3, () => ({ group: 1, weight: 1 })),
      (config) => `${config.replace("group.1=1:2:3", "group.1=1:2:3:4")}\n${lines}`,
    );

  // Two of the three voters have a weight of 2, which is no majority of 4.
  sampleEach([
    ["a removed server", "weight.4=1"],
    ["an observer", "server.4=zk4:2888:3888:observer\nweight.4=1"],
  ])("with the weight of %s, no quorum is promised", async (_, lines) => {
    const doubts = ["non-voter-weight"];
    const gate = await status(withFourth(lines), ["zk1,zk2,zk3", "--without", "3"]);
    expect(gate).toMatchObject({ code: 4, without: { keepsServing: null, doubts } });
    expect(await status(withFourth(lines))).toMatchObject({
      quorum: { mayFail: null },
      next: { outcome: "unknown", doubts },
    });
  });

  test("with the weight 0, the voters decide", async () => {
    expect(await status(withFourth("weight.4=0"), ["zk1,zk2,zk3", "--without", "3"])).toMatchObject({ code: 0 });
  });
});

describe("--wait", () => {
  /** Runs on a virtual clock. Each poll sees the next entry of `polls`, and the last entry stays. */
  async function wait(polls: readonly Hosts[], flags: string, servers = "zk1,zk2,zk3") {
    let [index, nowMs] = [0, 0];
    const hosts = { ...polls[0] };
    const sleep = async (ms: number) => {
      nowMs += ms;
      Object.assign(hosts, polls[++index]);
    };
    const ran = { code: -1, out: "", err: "", files: {} };
    const io = { ...fakeIo({ network: { ...fakeNetwork(hosts), sleep } }, ran), elapsedMs: () => nowMs };
    const code = await main(["status", servers, ...flags.split(" ")], io);
    return { ...ran, code, nowMs };
  }

  test("takes a unit", async () => {
    expect(await wait([oneDown], "--wait 2000ms")).toMatchObject({ nowMs: 2000 });
  });

  test("ends at once if the ensemble is healthy", async () => {
    expect(await wait([three], "--wait 20")).toMatchObject({ code: 0, nowMs: 0, err: "" });
  });

  test("says once what it waits for, and prints only the last report", async () => {
    const { code, nowMs, out, err } = await wait([oneDown, {}, { zk1: looking }, three], "--wait 20 --json");
    expect({ code, nowMs, verdict: JSON.parse(out).verdict }).toEqual({ code: 0, nowMs: 3000, verdict: "healthy" });
    expect(err.trimEnd().split("\n")).toEqual([
      expect.stringMatching(/Waiting for up to 20 s\..*zk1:2181: connection refused/),
      expect.stringMatching(/Waiting for up to 18 s\..*zk1:2181: running, but not serving/),
    ]);
  });

  test("with --without waits for that answer, not for health", async () => {
    expect(await wait([oneDown], "--wait 20 --without 1")).toMatchObject({ code: 0, nowMs: 0 });
    expect(await wait([oneDown, three], "--wait 20 --without 2")).toMatchObject({ code: 0, nowMs: 1000 });
  });

  sampleEach<[string, Hosts, string, string, number]>([
    ["the whitelist hides the sids", onlySrvr, "zk1,zk2,zk3", "--without zk2", 4],
    [
      "the whitelist hides the sids, and a server is down",
      { ...onlySrvr, zk1: stopped },
      "zk1,zk2,zk3",
      "--without zk2",
      4,
    ],
    ["a needed voter was not given", three, "zk2,zk3", "--without 2", 4],
    ["AdminServers hide the weights", three, "http://zk1,http://zk2,http://zk3", "--without 2", 4],
    ["even the whole ensemble cannot spare the servers", three, "zk1,zk2,zk3", "--without 1,2", 1],
  ])("ends at once if %s", async (_, hosts, servers, flags, code) => {
    const err = expect.stringContaining("Not waiting");
    expect(await wait([hosts], `--wait 20 ${flags}`, servers)).toMatchObject({ code, nowMs: 0, err });
  });

  test("waits while the leader misses a follower", async () => {
    const polls = [cutOff, healthy];
    expect(await wait(polls, "--wait 20 --without 2", "zk1,zk2,zk3,zk4")).toMatchObject({ code: 0, nowMs: 1000 });
  });

  test.each([
    [1, oneDown],
    [4, synchronizing],
  ])("exits with the last report's code %i when the time is up", async (code, hosts) => {
    const out = expect.stringContaining("is the leader");
    expect(await wait([hosts], "--wait 2.5 --without zk2")).toMatchObject({ code, nowMs: 2500, out });
  });
});
