import * as fc from "fast-check";
import { expect, test } from "vitest";
import { QuorumVerifier } from "../../../src/core/election/quorum.ts";
import { normalize } from "../../../src/core/scenario/normalize/normalize.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import type { StatusDocument } from "../../../src/real-ensembles/status/json-types.ts";
import { run } from "../../cli/fake-io.ts";
import { property } from "../../support/property-runs.ts";
import { isQuickTier, sampleRuns } from "../../support/tiers.ts";
import { fakeNetwork } from "./recorded-servers.ts";
import { configOf, hostsOf, type TrueEnsemble, type TrueServer } from "./true-ensembles.ts";

const oneIn = (count: number) => fc.noBias(fc.nat(count - 1)).map((value) => value === count - 1);
const whitelist = fc.constantFrom<string[]>([], ["conf"], ["mntr"], ["conf", "mntr"]);

const drawnServer = fc.record({
  isObserver: oneIn(6),
  isDown: oneIn(6),
  stall: fc.noBias(fc.constantFrom(...Array<undefined>(8), "paused" as const, "synchronizing" as const)),
  isUnlisted: oneIn(5),
  hasAlias: oneIn(12),
  stops: oneIn(3),
  group: fc.integer({ min: 1, max: 3 }),
  weight: fc.nat(3),
  writes: fc.integer({ min: 6, max: 7 }),
  whitelist,
});

const drawnCase = fc.record({
  drawn: fc.array(drawnServer, { minLength: 1, maxLength: 7, size: "max" }),
  leaderIndex: fc.nat(6),
  groups: fc.constantFrom(0, 0, 1, 3),
  /** Right after an election, the followers of an idle ensemble can have different zxids. */
  isNewEpoch: fc.boolean(),
  /** Null gives each server its own whitelist. */
  shared: fc.oneof(whitelist, fc.constantFrom(["conf", "mntr"], null)),
  source: fc.constantFrom("addresses", "addresses", "zoo.cfg", "admin", "zoo.cfg and admin"),
  byAddress: fc.boolean(),
});

type Case = typeof drawnCase extends fc.Arbitrary<infer T> ? T : never;

function buildEnsemble({ drawn, leaderIndex, groups, isNewEpoch, shared }: Case): TrueEnsemble {
  const leader = 1 + (leaderIndex % drawn.length);
  const servers = drawn.map((one, index): TrueServer => {
    const isLeader = index + 1 === leader;
    const role = one.isObserver && !isLeader ? "observer" : "participant";
    const zxidInNewEpoch = isLeader ? "0x200000000" : `0x10000000${one.writes}`;
    const weight = Math.max(one.weight, isLeader ? 1 : 0);
    return {
      sid: index + 1,
      role,
      zxid: isNewEpoch ? zxidInNewEpoch : "0x200000007",
      ...(groups > 0 && role === "participant" && { group: Math.min(one.group, groups), weight }),
      isDown: one.isDown && !isLeader,
      ...(one.stall && !one.isDown && !isLeader && { stall: one.stall }),
      whitelist: shared ?? one.whitelist,
    };
  });
  return { servers, leader };
}

/** Whether the servers that `counts` accepts are a quorum of `members`, or else of all servers. */
function hasQuorum({ servers }: TrueEnsemble, counts: (server: TrueServer) => boolean, members?: readonly number[]) {
  const voters = servers.flatMap(({ sid, role, group = 0, weight = 1 }) =>
    role === "participant" && (members?.includes(sid) ?? true) ? { sid, group, weight } : [],
  );
  return new QuorumVerifier(voters).containsQuorum(servers.filter(counts).map(({ sid }) => sid));
}

const isServing = ({ isDown, stall }: TrueServer) => !isDown && !stall;

/** The worst case: no stalled server recovers. */
function withStalledDown(ensemble: TrueEnsemble): TrueEnsemble {
  return { ...ensemble, servers: ensemble.servers.map((server) => ({ ...server, isDown: !isServing(server) })) };
}

function simulateStop({ servers, leader }: TrueEnsemble, sids: readonly number[]): number | null {
  const down = servers.flatMap(({ sid, isDown }) => (isDown ? sid : []));
  const fail = sids.filter((sid) => !down.includes(sid));
  if (fail.length === 0) return leader;
  const data = {
    servers: servers.map(({ isDown, stall, whitelist, ...server }) => server),
    epoch: 2,
    leader,
    ...(down.length > 0 && { down }),
    steps: [{ fail }],
  };
  return simulate(normalize({ data, faults: [], place: () => ({}) }, {})).leader;
}

/** The resolver does not know that aliasN is zkN. */
async function askStatus(ensemble: TrueEnsemble, { drawn, source, byAddress }: Case, stopping: readonly number[]) {
  const addressOf = (host: string) => (source.includes("admin") ? `http://${host}:8080` : host);
  const addresses = drawn.flatMap(({ isUnlisted, hasAlias }, index) =>
    isUnlisted || source === "zoo.cfg" ? [] : [`zk${index + 1}`, ...(hasAlias ? [`alias${index + 1}`] : [])],
  );
  const args = [...(source.includes("zoo.cfg") ? ["zoo.cfg"] : []), ...addresses.map(addressOf)];
  fc.pre(args.length > 0);
  const names = stopping.map((sid) => (byAddress && addresses.includes(`zk${sid}`) ? addressOf(`zk${sid}`) : sid));
  const hosts = Object.entries(hostsOf(ensemble));
  const aliases = hosts.map(([host, server]) => [host.replace("zk", "alias"), server] as const);
  const world = {
    network: fakeNetwork(Object.fromEntries([...hosts, ...aliases])),
    files: { "zoo.cfg": configOf(ensemble) },
  };
  const { out, err, code } = await run(["status", ...args, "--without", names.join(), "--json"], world);
  expect(err).toBe("");
  return { code, ...(JSON.parse(out) as StatusDocument) };
}

test("every answer without a doubt agrees with a simulation of the true ensemble", property, async () => {
  const seen = new Set<string>();
  const agrees = fc.property(drawnCase, async (given) => {
    const ensemble = buildEnsemble(given);
    const stopping = given.drawn.flatMap(({ stops }, index) => (stops ? index + 1 : []));
    fc.pre(stopping.length > 0 && hasQuorum(ensemble, isServing));
    const { code, next, without } = await askStatus(ensemble, given, stopping);

    // The zoo.cfg is the true one here, so that assumption must do no harm.
    if (next && next.outcome !== "unknown" && next.doubts.every((doubt) => doubt === "zoo-cfg")) {
      expect(next.sid).toBe(simulateStop(ensemble, [ensemble.leader]));
      seen.add(next.outcome);
    }
    const leader = simulateStop(code === 1 ? ensemble : withStalledDown(ensemble), stopping);
    if (code === 4) expect(without?.doubts.filter((doubt) => doubt !== "zoo-cfg")).not.toEqual([]);
    else expect(code).toBe(leader === null ? 1 : 0);
    if (without?.election !== null) expect(without?.election).toBe(leader !== ensemble.leader);
    const isAsked = (sid: number) => given.source.includes("zoo.cfg") || !given.drawn[sid - 1]?.isUnlisted;
    const counts = (server: TrueServer) => isServing(server) && isAsked(server.sid) && !stopping.includes(server.sid);
    if (code === 0) expect(hasQuorum(ensemble, counts)).toBe(true);
    if (leader === null && ensemble.servers.some(({ sid, stall }) => stall && !isAsked(sid))) seen.add("hidden stall");
    seen.add(`exit ${code}${code === 0 && without?.election ? " with election" : ""}`);

    const doAllAnswer =
      ensemble.servers.every((server) => isServing(server) && server.whitelist.length === 2) &&
      (given.source.includes("zoo.cfg") ||
        (given.source === "addresses" && !given.drawn.some((one) => one.isUnlisted)));
    if (doAllAnswer) {
      expect(code).not.toBe(4);
      seen.add("all answer");
    }
  });
  await fc.assert(agrees, sampleRuns(400));
  expect(seen).toContain("all answer");
  if (isQuickTier) return;
  expect([...seen].sort()).toEqual(
    ["all answer", "elected", "exit 0", "exit 0 with election", "exit 1", "exit 4", "hidden stall", "no-quorum"].sort(),
  );
});

const drawnResize = fc.record({
  drawn: fc.array(
    fc.record({
      isInOld: fc.noBias(fc.constantFrom(true, true, true, false)),
      usesOld: fc.boolean(),
      isDown: oneIn(8),
      stall: fc.noBias(fc.constantFrom(...Array<undefined>(14), "paused" as const, "synchronizing" as const)),
      stops: oneIn(4),
    }),
    { minLength: 3, maxLength: 7, size: "max" },
  ),
  leaderIndex: fc.nat(6),
  /** The sids that allow `conf`. */
  showing: fc.oneof(fc.constant<number[]>([]), fc.subarray([1, 2, 3, 4, 5, 6, 7])),
  allowsMntr: fc.boolean(),
});

test(
  "with an old and a new zoo.cfg in either order, exit code 0 is never followed by an outage",
  property,
  async () => {
    const seen = new Set<number>();
    const isSafe = fc.property(drawnResize, async ({ drawn, leaderIndex, showing, allowsMntr }) => {
      const all = drawn.map((_, index) => index + 1);
      const old = all.filter((sid) => drawn[sid - 1]?.isInOld);
      const stopping = all.filter((sid) => drawn[sid - 1]?.stops);
      const leader = 1 + (leaderIndex % drawn.length);
      const servers = drawn.map(({ isInOld, usesOld, isDown, stall }, index): TrueServer => {
        const sid = index + 1;
        return {
          sid,
          role: "participant",
          zxid: "0x200000007",
          members: isInOld && usesOld && old.includes(leader) ? old : all,
          isDown: isDown && sid !== leader,
          ...(stall && !isDown && sid !== leader && { stall }),
          whitelist: [...(showing.includes(sid) ? ["conf"] : []), ...(allowsMntr ? ["mntr"] : [])],
        };
      });
      const ensemble = { servers, leader };
      const canServe = servers.filter(isServing).every(({ members }) => hasQuorum(ensemble, isServing, members));
      fc.pre(old.length > 1 && stopping.length > 0 && canServe);

      const files = { "old.cfg": configOf(ensemble, old), "new.cfg": configOf(ensemble) };
      const ask = async (...names: string[]) => {
        const world = { network: fakeNetwork(hostsOf(ensemble)), files };
        return (await run(["status", ...names, "--without", stopping.join(), "--json"], world)).code;
      };
      const code = await ask("old.cfg", "new.cfg");
      expect(await ask("new.cfg", "old.cfg")).toBe(code);
      seen.add(code);
      if (code !== 0) return;
      expect(simulateStop(withStalledDown(ensemble), stopping)).not.toBeNull();
      const remains = (server: TrueServer) => isServing(server) && !stopping.includes(server.sid);
      for (const { members } of servers) expect(hasQuorum(ensemble, remains, members)).toBe(true);
    });
    await fc.assert(isSafe, sampleRuns(400));
    expect([...seen]).toEqual(expect.arrayContaining([0, 1, 4]));
  },
);
