import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { builtinDescription } from "../../../src/core/importers/builtin-scenarios.ts";
import { readDescription } from "../../../src/core/importers/read-scenario-text.ts";
import { applyFlags, type ScenarioFlags, type StepFlag } from "../../../src/core/scenario/flags/apply-flags.ts";
import { flagsFromCluster } from "../../../src/core/scenario/flags/to-flags.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { planSteps } from "../../../src/core/scenario/plan/plan-steps.ts";
import { builtin, normalize } from "../../../src/wiring/protocols/parse-scenario.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { failure } from "./helpers.ts";

const start = (text: string): StepFlag => ({ flag: "start", text });
const fail = (text: string): StepFlag => ({ flag: "fail", text });
const restart = (text: string): StepFlag => ({ flag: "restart", text });
const partition = (text: string): StepFlag => ({ flag: "partition", text });

/** Builds a cluster from flags, applied to the scenario text `file` if one is given. */
async function withFlags(flags: ScenarioFlags, file?: string): Promise<Cluster> {
  return normalize(
    planSteps(applyFlags(file === undefined ? undefined : await readDescription(file, "c.yaml"), flags), {}),
  );
}

const five = `title: Leader 3 fails
source: here
servers:
  - { sid: 1, zxid: 8, electionEpoch: 4 }
  - { sid: 2, zxid: 8 }
  - { sid: 3, zxid: 8 }
  - { sid: 4, zxid: 7 }
  - { sid: 5, zxid: 7 }
epoch: 1
leader: 3
steps:
  - fail: [3, 5]
network: { loss: 0 }
expect: { leader: 2 }
`;

describe("flags without a file", () => {
  test("flags reproduce the built-in five-server example", async () => {
    const cluster = await withFlags({ servers: "5", zxid: "8,8,8,7,7", epoch: "1", leader: "3", steps: [fail("3,5")] });
    const { title, source, expect: expected, ...builtinCluster } = builtin("five-server-restart") as Cluster;
    expect(cluster).toEqual(builtinCluster);
    expect([title, source, expected]).not.toContain(undefined);
  });

  test.each<[string, ScenarioFlags, string]>([
    ["from one zxid per server", { zxid: "8,8,7", leader: "3" }, "3"],
    ["from one epoch per server", { epoch: "1,1,2" }, "3"],
    ["from the servers in --start", { zxid: "8", steps: [start("3,1+2"), fail("3")] }, "3"],
    ["from both sides of --partition", { steps: [partition("1,2/3")] }, "3"],
  ])("the servers are inferred without --servers: %s", async (_, flags, servers) => {
    expect(await withFlags(flags)).toEqual(await withFlags({ ...flags, servers }));
  });

  test("--start uses commas for separate steps and + for servers that start together", async () => {
    expect((await withFlags({ servers: "3", steps: [start("1+2,3")] })).steps).toEqual([
      { action: { kind: "start", sids: [1, 2] } },
      { action: { kind: "start", sids: [3] } },
    ]);
  });

  test("--start 1,2,3 is three steps, and one --fail is one step", async () => {
    expect((await withFlags({ servers: "3", steps: [start("1, 2, 3"), fail("3,1")] })).steps).toEqual([
      ...[1, 2, 3].map((sid) => ({ action: { kind: "start", sids: [sid] } })),
      { action: { kind: "fail", sids: [3, 1] } },
    ]);
  });

  test("each --fail and --partition is its own step, in command-line order", async () => {
    const steps = [fail("5"), partition("1,2,3/4"), fail("4")];
    expect((await withFlags({ servers: "5", leader: "5", steps })).steps).toEqual([
      { action: { kind: "fail", sids: [5] } },
      { action: { kind: "partition", groups: [[1, 2, 3], [4], [5]] } },
      { action: { kind: "fail", sids: [4] } },
    ]);
  });

  test("with --partition first and no leader, the servers start after the partition", async () => {
    const split = { action: { kind: "partition", groups: [[1], [2, 3]] } };
    expect((await withFlags({ servers: "3", steps: [partition("1")] })).steps).toEqual([
      split,
      { action: { kind: "start", sids: [1, 2, 3] } },
    ]);
    expect((await withFlags({ servers: "3", leader: "1", steps: [partition("1/2,3")] })).steps).toEqual([split]);
  });

  test("an unknown zxid becomes the highest zxid of the other servers", async () => {
    const { servers } = await withFlags({ servers: "4", zxid: "1:3,-,2:1,-", leader: "2" });
    expect(servers.map(({ zxid, epoch }) => [zxid, epoch])).toEqual([
      // S1 follows leader 2, so it has the leader's epoch.
      [0x100000003n, 2],
      ...[0x200000001n, 0x200000001n, 0x200000001n].map((zxid) => [zxid, 2]),
    ]);
  });

  test("--observers turns servers into observers and rejects unknown sids", async () => {
    const roles = async (servers: string, text?: string) =>
      (await withFlags({ servers, observers: "S2,3" }, text)).servers.map(({ role }) => role);
    expect(await roles("3")).toEqual(["participant", "observer", "observer"]);
    expect(await roles("1,2,3", "servers: [{ sid: 1, group: 1 }, { sid: 2, group: 1, weight: 2 }]")).toEqual([
      "participant",
      "observer",
      "observer",
    ]);
    expect(await failure(() => withFlags({ servers: "2", observers: "2,3" }))).toEqual([
      "--observers: no server 3; servers are 1, 2",
    ]);
  });

  test("--zxid accepts (epoch, counter) pairs and votes in brackets", async () => {
    const zxids = async (zxid: string) => (await withFlags({ servers: "3", zxid })).servers.map((one) => one.zxid);
    expect(await zxids("(1,3), (1, 2),(1，3)")).toEqual([0x100000003n, 0x100000002n, 0x100000003n]);
    expect(await zxids("1-3,1-2,1-3")).toEqual(await zxids("<1,3>,<1,2>,<1,3>"));
    expect(await zxids("(1,8),(2,8),(3,7)")).toEqual([8n, 8n, 7n]);
    expect(await failure(() => withFlags({ servers: "2", zxid: "(3,8,1),(3,8,1)" }))).toHaveLength(1);
    // With three numbers, the position of the sids determines the field order.
    for (const votes of ["(1,8,1),(1,8,2),(2,7,4)", "(1，8，1) (2，8，1) (4，7，2)"]) {
      const { servers } = await withFlags({ servers: "1,2,4", zxid: votes });
      expect(servers.map(({ zxid, epoch }) => [zxid, epoch])).toEqual([
        [8n, 1],
        [8n, 1],
        [7n, 2],
      ]);
    }
  });

  test("flags accept server names such as S1, and full-width characters", async () => {
    const plain = await withFlags({ servers: "1,2,4", zxid: "8,8,7", leader: "4", steps: [fail("4")] });
    expect(await withFlags({ servers: "S1，S2、s4", zxid: "８，8, 7", leader: "S4", steps: [fail(" S4")] })).toEqual(
      plain,
    );
  });

  test("--zxid and --epoch values follow the order of --servers, in any notation", async () => {
    const flags = { servers: "4,1,2", epoch: "1,1,2", zxid: "0x100000008,1:9,18446744073709551615" };
    expect((await withFlags(flags)).servers.map(({ sid, zxid, epoch }) => [sid, zxid, epoch])).toEqual([
      [1, 0x100000009n, 1],
      [2, 2n ** 64n - 1n, 2],
      [4, 0x100000008n, 1],
    ]);
  });

  test("--latency, --loss and --seed set the network", async () => {
    expect((await withFlags({ servers: "1", latency: "1-20", loss: ".1", seed: "7" })).network).toEqual({
      latency: { min: 1, max: 20 },
      loss: 0.1,
      seed: 7,
    });
    expect((await withFlags({ servers: "1", latency: "5" })).network.latency).toEqual({ min: 5, max: 5 });
  });
});

describe("flags on top of a file", () => {
  test("without flags, the scenario is unchanged", async () => {
    expect(await withFlags({}, five)).toEqual(normalize(await readDescription(five, "c.yaml")));
  });

  test("a network flag replaces the file's value, and keeps its other values", async () => {
    const { network } = await withFlags({ latency: "40" }, "{ servers: 3, network: { latency: 5, seed: 9 } }");
    expect(network).toEqual({ latency: { min: 40, max: 40 }, loss: 0, seed: 9 });
  });

  test("--seed and --latency keep the file's title, source and expect fields", async () => {
    const { title, source, expect: expected, network } = await withFlags({ seed: "5", latency: "2" }, five);
    expect({ title, source, expected }).toEqual({ title: "Leader 3 fails", source: "here", expected: { leader: 2 } });
    expect(network).toEqual({ latency: { min: 2, max: 2 }, loss: 0, seed: 5 });
  });

  sampleEach<ScenarioFlags>([
    { servers: "5" },
    { zxid: "1" },
    { epoch: "1" },
    { leader: "1" },
    { steps: [fail("1")] },
    { loss: "0" },
  ])("%j drops title, source and expect", async (flags) => {
    const cluster = await withFlags(flags, five);
    expect(Object.keys(cluster)).not.toEqual(expect.arrayContaining(["title"]));
    expect([cluster.title, cluster.source, cluster.expect]).toEqual([undefined, undefined, undefined]);
  });

  test("--servers selects or adds servers, and keeps their fields from the file", async () => {
    const { servers } = await withFlags({ servers: "6,3,1", zxid: "1,2,3", steps: [fail("3")] }, five);
    expect(servers.map(({ sid, zxid, electionEpoch }) => [sid, zxid, electionEpoch])).toEqual([
      [1, 3n, 4],
      [3, 2n, 1],
      [6, 1n, 1],
    ]);
  });

  test("a single --zxid applies to all servers of a file that has only a count", async () => {
    expect((await withFlags({ zxid: "1:5" }, "servers: 2")).servers.map(({ epoch }) => epoch)).toEqual([1, 1]);
  });

  test("--start and --fail replace the file's steps", async () => {
    expect((await withFlags({ steps: [fail("4")] }, five)).steps).toEqual([{ action: { kind: "fail", sids: [4] } }]);
    expect(await withFlags({ steps: [start("5")] }, five)).toMatchObject({
      leader: 3,
      steps: [{ action: { kind: "start", sids: [5] } }],
    });
  });

  test("a server named in --start is no longer the initial leader", async () => {
    expect((await withFlags({ steps: [start("1,2,3")] }, five)).leader).toBeNull();
  });
});

describe("invalid flags", () => {
  test.each<[ScenarioFlags, string[]]>([
    [{}, ["no servers given; pass --servers, a file, or the name of a built-in scenario"]],
    [{ steps: [start("2,3")] }, [expect.stringMatching(/^no servers given/)]],
    [{ zxid: "8" }, ["no servers given; pass --servers, a file, or the name of a built-in scenario"]],
    [
      {
        servers: "x",
        zxid: "",
        epoch: "-1",
        leader: "none",
        steps: [start("1,,2"), fail("3,"), partition("1/")],
        seed: "1.5",
        latency: "20-",
        loss: "half",
      },
      [
        '--servers: expected a number of servers, or server ids such as 1,2,4, found "x"',
        '--zxid: expected one zxid for all servers, or one per server such as 8,8,7, found ""',
        '--epoch: expected one epoch for all servers, or one per server such as 1,1,2, found "-1"',
        '--leader: expected a server id, found "none"',
        '--seed: expected an integer, found "1.5"',
        '--latency: expected milliseconds such as 1, or a range such as 1-20, found "20-"',
        '--loss: expected a probability from 0 to 1, found "half"',
        '--start: expected a start order such as 1,2,3 (one after another) or 1+2,3 (S1 and S2 together, then S3), found "1,,2"',
        '--fail: expected server ids such as 3,5, found "3,"',
        '--partition: expected the server ids on each side of the partition, such as 1,2,3/4,5, found "1/"',
      ],
    ],
    [{ servers: "0" }, ["--servers: expected a number of servers from 1 to 2000, found 0"]],
    [{ servers: "3", zxid: "x" }, ['--zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found "x"']],
    [
      { servers: "5", zxid: "1,2", epoch: "1,2,3" },
      [
        "--zxid: 2 values for 5 servers (1 to 5); expected one value for all, or one per server, with - for an unknown zxid",
        "--epoch: 3 values for 5 servers (1 to 5); expected one value for all, or one per server",
      ],
    ],
    [
      { servers: "2", zxid: "-" },
      [
        '--zxid: the zxid is "-" (unknown), and no other server has a zxid to use instead; give the zxid of at least one server',
      ],
    ],
    [{ servers: "3", steps: [partition("1,4/2")] }, ["--partition: no server 4; servers are 1 to 3"]],
    [{ servers: "1,2,2" }, ["--servers: server 2 is in this list twice"]],
    [
      { servers: "3", leader: "4", steps: [start("1"), fail("9")], loss: "2", seed: "4294967296" },
      [
        "--loss: expected a probability from 0 to 1, found 2",
        "--seed: expected an integer from 0 to 4294967295, found 4294967296",
        "--leader: no server 4; servers are 1 to 3",
        "--fail: no server 9; servers are 1 to 3",
      ],
    ],
    [{ servers: "3", latency: "20-1" }, ["--latency: expected [min, max] with min not larger than max, found [20, 1]"]],
    [
      { servers: "3", leader: "1", steps: [start("1")] },
      [
        "--leader: server 1 is the initial leader, so it is already up and --start cannot start it; remove either --start or the initial leader",
      ],
    ],
    [
      { servers: "5", leader: "3", steps: [restart("1,2"), { flag: "resume", text: "4" }] },
      [
        "--restart: servers 1 and 2 have not crashed; to restart one server at a time, write --restart 1 --restart 2; for all at once, write --fail 1,2 --restart 1,2",
        "--resume: server 4 has not been paused; pause it first: --pause 4 --resume 4",
      ],
    ],
    [
      { servers: "5", steps: [start("1,2,3"), restart("4")] },
      ["--restart: server 4 has not started yet; to start it, use --start"],
    ],
  ])("%j is rejected", async (flags, problems) => {
    expect(await failure(() => withFlags(flags))).toEqual(problems);
  });

  test("errors keep their position in the file after flags reorder the servers", async () => {
    const text = "servers:\n- { sid: 1 }\n- { sid: 2, zxid: x, foo: 1 }\nsteps:\n- fail: [1]\n";
    expect(await failure(() => withFlags({ servers: "2" }, text))).toEqual([
      'c.yaml:3:19: servers[1].zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found "x"',
      'c.yaml:3:22: servers[1]: unknown field "foo"; a valid example is {"sid": 1, "zxid": 8, "epoch": 1, "failed": true}. Remove or correct the field. For more fields, run: zk-elect help scenario',
    ]);
    expect(await failure(() => withFlags({ servers: "2,3" }, five))).toEqual([
      "c.yaml:12:15: steps[0].fail[1]: no server 5; servers are 2, 3",
    ]);
    expect(await failure(() => withFlags({ servers: "2,1" }, text))).toEqual([
      'c.yaml:3:19: servers[1].zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found "x"',
      'c.yaml:3:22: servers[1]: unknown field "foo"; a valid example is {"sid": 1, "zxid": 8, "epoch": 1, "failed": true}. Remove or correct the field. For more fields, run: zk-elect help scenario',
    ]);
  });

  test("a file that is not a scenario is rejected even with flags", async () => {
    expect(await failure(() => withFlags({ servers: "3" }, "- 1"))).toEqual([
      'c.yaml:1:1: expected a scenario such as {"zxids": [8, 8, 7], "fail": [2]}, found a list',
    ]);
  });

  test("errors in a built-in scenario show its name instead of a file", async () => {
    expect(
      await failure(() =>
        normalize(planSteps(applyFlags(builtinDescription("five-server-restart"), { servers: "3" }), {})),
      ),
    ).toEqual(["five-server-restart: steps[0].fail[1]: no server 5; servers are 1 to 3"]);
  });
});

test("a server that is down in a table stays down when flags add steps", async () => {
  const table = (leader: string) => `sid,zxid,state\n1,8,up\n2,8,${leader}\n3,8,down\n`;
  const steps = (description: Cluster) => description.steps.map(({ action }) => action);
  expect(steps(await withFlags({ steps: [fail("1")] }, table("leading")))).toEqual([
    { kind: "fail", sids: [3] },
    { kind: "fail", sids: [1] },
  ]);
  expect(steps(await withFlags({ leader: "1" }, table("up")))).toEqual([{ kind: "fail", sids: [3] }]);
  expect(steps(await withFlags({ zxid: "9" }, table("up")))).toEqual([{ kind: "start", sids: [1, 2] }]);
  expect(steps(await withFlags({ steps: [start("1,2,3")] }, table("up")))).toHaveLength(3);
  expect(steps(await withFlags({ steps: [partition("1/2,3")] }, table("up")))).toEqual([
    { kind: "partition", groups: [[1], [2, 3]] },
    { kind: "start", sids: [1, 2] },
  ]);
});

slowTest("converting a cluster to flags and back gives the same cluster", async () => {
  const sids = fc.shuffledSubarray([1, 2, 3, 4, 5], { minLength: 1 });
  const zxid = fc.oneof(fc.nat(9).map(String), fc.constantFrom("1:8", "0x100000009", "18446744073709551615"));
  const flags = fc.record(
    {
      zxid: fc.oneof(
        zxid,
        fc.array(zxid, { minLength: 5, maxLength: 5 }).map((all) => all.join(",")),
      ),
      epoch: fc.nat(3).map(String),
      leader: fc.constantFrom("1", "5"),
      latency: fc.constantFrom("5", "1-20"),
      loss: fc.constantFrom("0.1"),
      seed: fc.nat(9).map(String),
      steps: sids.map((some) => [fail(some.join(",")), { flag: "restart" as const, text: some.join(",") }]),
    },
    { requiredKeys: [] },
  );
  await fc.assert(
    fc.property(flags, async (some) => {
      // A server that rejoins a leader needs zxids that real servers can reach.
      fc.pre(!(some.leader && some.steps && some.zxid?.includes(",")));
      const cluster = await withFlags({ servers: "5", ...some });
      expect(await withFlags(flagsFromCluster(cluster) ?? {})).toEqual(cluster);
    }),
    { numRuns: 200 },
  );
});
