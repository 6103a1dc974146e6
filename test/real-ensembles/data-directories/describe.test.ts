import { expect, test } from "vitest";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import { emptyStartup } from "../../../src/real-ensembles/data-directories/data-files/startup.ts";
import { runIn } from "../../cli/fake-io.ts";
import { z } from "../../core/trace/zab-events.ts";
import { sampleEach } from "../../support/tiers.ts";
import { disk, five, observer } from "./disks.ts";
import { openEnsemble } from "./open-ensemble.ts";

const simulate = (line: string) => runIn("fixtures/disks", ["simulate", ...line.split(" ")]);

async function serversInTrace(...given: Parameters<typeof openEnsemble>) {
  return traceHeader((await openEnsemble(...given)).cluster).cluster.servers;
}

test("each server in the trace has its own role and data", async () => {
  const startups = [
    disk("1:4-1:5", { snapshot: "1:3", epoch: 2, accepted: 3 }),
    emptyStartup,
    disk(""),
    { ...five, snapshot: undefined },
  ];
  const servers = await serversInTrace(startups, { roles: { 2: observer } });
  expect(servers[0]).toMatchObject({ zxid: z("1:5"), epoch: 2, acceptedEpoch: 3, history: [[z("1:1"), z("1:5")]] });
  expect(servers.map(({ role }) => role)).toEqual(["participant", "observer", "participant", "participant"]);
  expect(servers.map(({ snapshot }) => snapshot)).toEqual([z("1:3"), undefined, 0n, 0n]);
});

sampleEach([
  ["one-wiped/zk1 one-wiped/zk3 leader-ahead/zk3", "leader-ahead/zk3: this is the data of S3, and so is one-wiped/zk3"],
  ["one-wiped/zk1 empty/zk8 --servers 3", "empty/zk8: this is the data of S8, but the members are"],
  ["one-wiped --servers 4 --start 1+2+4", "S4 cannot be started, because its data is unknown"],
  ["one-wiped --servers 4 --leader 1 --restart 4", "S4 cannot be started, because its data is unknown"],
  [
    "single-servers/log-all-zeros",
    "S2 cannot start with this data; to see why: zk-elect diagnose single-servers/log-all-zeros",
  ],
  [
    "one-wiped/zk1 single-servers/log-all-zeros --start 1+2",
    "single-servers/log-all-zeros: S2 cannot start with this data",
  ],
])("simulate %s is refused: %s", async (line, error) => {
  const { code, err } = await simulate(line);
  expect([code, ...err.trim().split("\n")]).toEqual([2, expect.stringContaining(error)]);
});

test("a server that may not vote is not simulated", async () => {
  await expect(openEnsemble([{ kind: "abstains" }])).rejects.toThrow("S1 has no data, and db.autocreate=false");
});

test("a disk that the zoo.cfg does not list is refused, unless --servers lists it", async () => {
  const setup = { roles: { 3: { sid: 4 } } };
  await expect(openEnsemble([five, five, five], setup)).rejects.toThrow("this is the data of S3, but the members");
  expect(await serversInTrace([five, five, five], { ...setup, flags: { servers: "4" } })).toHaveLength(4);
});

test("a server that cannot start may be wiped first", async () => {
  const { out } = await simulate(
    "single-servers/log-all-zeros one-wiped/zk1 one-wiped/zk3 --start 1+3 --wipe 2 --start 2 --write 1 --json",
  );
  expect(JSON.parse(out.trim().split("\n").at(-1) ?? "").servers[1]).toMatchObject({ sid: 2, state: "FOLLOWING" });
});

sampleEach([
  ["one-wiped", "3 directories, so 3 voters are assumed", true],
  ["one-wiped --servers 3", "The members are those of --servers,", true],
  ["one-wiped --start 1+2", "3 directories", false],
  ["one-wiped --leader 1", "3 directories", false],
])("simulate %s says where its members and its start order come from", async (line, members, startsAllAtOnce) => {
  const { err } = await simulate(`${line} --json`);
  expect(err).toContain(members);
  expect(err.includes("load their data equally fast")).toBe(startsAllAtOnce);
});
