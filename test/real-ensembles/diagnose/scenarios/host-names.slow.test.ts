import { describe, expect, test } from "vitest";
import type { DiagnosisDocument } from "../../../../src/real-ensembles/diagnose/report/format.ts";
import { run } from "../../../cli/fake-io.ts";
import { cfg } from "../support/log-builder.ts";

async function listProblems(hosts: readonly string[], session: string): Promise<string[]> {
  const lines = hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888`);
  const files = { "zoo.cfg": cfg([], ...lines), "session.txt": session };
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings }: DiagnosisDocument = JSON.parse(out);
  return findings.filter(({ severity }) => severity !== "note").map(({ kind, sids }) => `${kind} ${sids}`);
}

const short = ["ash", "beech", "cedar"];
const full = short.map((host) => `${host}.example.com`);
const noProcess = "[root@HOST ~]# jps\n2481 Jps\n";

describe.each([
  ["not-running 2", noProcess],
  ["disk-full 2", "[root@HOST ~]# df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/vda1 40G 40G 20K 100% /\n"],
  ["not-serving 2", "$ echo srvr | nc HOST 2181\nThis ZooKeeper instance is not currently serving requests\n"],
  ["command-blocked 2", "Could not execute mntr on HOST:2181: it is not in the whitelist.\n"],
  ["ids-moved 2,3", "[root@HOST ~]# cat /data/myid\n3\n"],
])("the finding %s", (problem, session) => {
  test.each([
    ["beech", short],
    ["beech", full],
    ["beech.example.com", short],
    ["beech", full.map((host) => host.toUpperCase())],
  ])("is reported for %s among %s", async (host, listed) => {
    expect(await listProblems(listed, session.replace("HOST", host))).toEqual([problem]);
  });
});

const sites = ["zk.east.example.com", "zk.west.example.com", "zk.north.example.com"];

test.each([
  ["zk", sites],
  ["bee", full],
])("the name %s selects no server among %s", async (host, listed) => {
  expect(String(await listProblems(listed, noProcess.replace("HOST", host)))).not.toMatch(/\d/);
});

test("two leaders whose names differ only in the domain are two servers", async () => {
  const leads = (host: string) => `$ echo srvr | nc ${host} 2181\nZxid: 0x100000002\nMode: leader\nNode count: 5\n`;
  expect(await listProblems(sites, sites.slice(0, 2).map(leads).join(""))).toEqual(["two-leaders 1,2"]);
  expect(await listProblems(full, ["ash", "ash.example.com"].map(leads).join(""))).toEqual([]);
});

test("a short name in /etc/hosts does not redirect the full name", async () => {
  const session = "[root@beech ~]# cat /etc/hosts\n127.0.0.1 localhost\n127.0.1.1 beech\n";
  expect(await listProblems(short, session)).toEqual(["loopback 2"]);
  expect(await listProblems(full, session)).toEqual([]);
});
