import fc from "fast-check";
import { expect, test } from "vitest";
import { normalize } from "../../src/scenario/normalize/normalize.ts";
import type { StatusDocument } from "../../src/status/json-types.ts";
import { QuorumVerifier } from "../../src/zookeeper/election/quorum.ts";
import { simulate } from "../../src/zookeeper/simulation/simulate.ts";
import { run } from "../cli/fake-io.ts";
import { property } from "../property-runs.ts";
import { isQuickTier, sampleRuns } from "../tiers.ts";
import { fakeNetwork } from "./recorded-servers.ts";
import { configOf, hostsOf, type TrueEnsemble, type TrueServer } from "./true-ensembles.ts";

const oneIn = (count: number) => fc.noBias(fc.nat(count - 1)).map((value) => value === count - 1);
const whitelist = fc.constantFrom<string[]>([], ["conf"], ["mntr"], ["conf", "mntr"]);

const drawnServer = fc.record({
  isObserver: oneIn(6),
  isDown: oneIn(6),
  isUnlisted: oneIn(8),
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
      whitelist: shared ?? one.whitelist,
    };
  });
  return { servers, leader };
}

function hasQuorum({ servers }: TrueEnsemble): boolean {
  const voters = servers.flatMap(({ sid, role, group = 0, weight = 1 }) =>
    role === "participant" ? { sid, group, weight } : [],
  );
  return new QuorumVerifier(voters).containsQuorum(servers.flatMap(({ sid, isDown }) => (isDown ? [] : sid)));
}

function simulateStop({ servers, leader }: TrueEnsemble, sids: readonly number[]): number | null {
  const down = servers.flatMap(({ sid, isDown }) => (isDown ? sid : []));
  const fail = sids.filter((sid) => !down.includes(sid));
  if (fail.length === 0) return leader;
  const data = {
    servers: servers.map(({ isDown, whitelist, ...server }) => server),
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
  const agrees = fc.asyncProperty(drawnCase, async (given) => {
    const ensemble = buildEnsemble(given);
    const stopping = given.drawn.flatMap(({ stops }, index) => (stops ? index + 1 : []));
    fc.pre(stopping.length > 0 && hasQuorum(ensemble));
    const { code, next, without } = await askStatus(ensemble, given, stopping);

    // The zoo.cfg is the true one here, so that assumption must do no harm.
    if (next && next.outcome !== "unknown" && next.doubts.every((doubt) => doubt === "zoo-cfg")) {
      expect(next.sid).toBe(simulateStop(ensemble, [ensemble.leader]));
      seen.add(next.outcome);
    }
    const leader = simulateStop(ensemble, stopping);
    if (code === 4) expect(without?.doubts.filter((doubt) => doubt !== "zoo-cfg")).not.toEqual([]);
    else expect(code).toBe(leader === null ? 1 : 0);
    if (without?.election !== null) expect(without?.election).toBe(leader !== ensemble.leader);
    seen.add(`exit ${code}${code === 0 && without?.election ? " with election" : ""}`);

    const doAllAnswer =
      ensemble.servers.every(({ isDown, whitelist }) => !isDown && whitelist.length === 2) &&
      (given.source.includes("zoo.cfg") ||
        (given.source === "addresses" && !given.drawn.some((one) => one.isUnlisted)));
    if (doAllAnswer) {
      expect(code).not.toBe(4);
      seen.add("all answer");
    }
  });
  await fc.assert(agrees, sampleRuns(400));
  if (isQuickTier) return;
  expect([...seen].sort()).toEqual(
    ["all answer", "elected", "exit 0", "exit 0 with election", "exit 1", "exit 4", "no-quorum"].sort(),
  );
});
