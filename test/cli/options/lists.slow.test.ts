// npm's wrapper for PowerShell passes `a,b` as "a b".
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { commands } from "../../../src/cli/main.ts";
import { parseTargets } from "../../../src/real-ensembles/status/addresses.ts";
import { fakeNetwork, healthy } from "../../real-ensembles/status/recorded-servers.ts";
import { run, runAndGetErrors } from "../fake-io.ts";

const files = {
  "zk.log": readFileSync(new URL("../../../fixtures/logs/unresolved-host/zookeeper-1.log", import.meta.url), "utf8"),
  "my files/a,b.cfg": "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\n",
};
const runWords = (words: readonly string[]) => run(words, { files, network: fakeNetwork(healthy) });

const linesWithLists = [
  "simulate --servers 1,2,4",
  "simulate --zxid 8,0x9,1:7 --epoch 1,1,2",
  "simulate --zxid 7,-,9 --down 2",
  "simulate --zxid 7,8,-,-,9 --down 3,4",
  "simulate --servers 5 --observers S4,S5",
  "simulate --servers 5 --down 1,3-4",
  "simulate --start 1+2,3",
  "simulate --servers 5 --leader 3 --fail 3,5 --wipe 3,5 --restart 3,5",
  "simulate --servers 5 --leader 3 --stop 3,5",
  "simulate --servers 5 --leader 3 --pause 1,2 --resume 1,2",
  "simulate --partition 1,2,3/4,5",
  "simulate --servers 4 --members 1,2,3 --start 1,2,3",
  "simulate late-joiner --server 1,S4",
  "explain late-joiner --server 1-2,zk4",
  "compare --protocols raft,etcd",
  "check --wait own --faults loss=1,timeout=0",
  "check --wait own --property agreement,best-vote",
  "quiz late-joiner --answers b,-,a",
  "diagnose zk.log --ignore slow-disk,even-ensemble",
  "status zk1:2181,zk2,zk3:2181/kafka",
  "status zk1,zk2,zk3 --without 1,zk2:2181",
];

test.each(linesWithLists)("%s gives the same result with spaces for the commas", async (line) => {
  const words = line.split(" ");
  const withCommas = await runWords(words);
  expect(withCommas.out, withCommas.err).not.toBe("");
  const { code, out } = await runWords(words.map((word) => word.replaceAll(",", " ")));
  expect({ code, out }).toEqual({ code: withCommas.code, out: withCommas.out });
});

test("every option whose placeholder is a plural is tried", async () => {
  const all = await Promise.all(Object.values(commands).map(async (load) => (await load()).define()));
  const plurals = all.flatMap(({ options }) => options.filter(({ flags }) => /(?<!<m|second)s>/.test(flags)));
  const tried = linesWithLists.join(" ").match(/--[a-z-]+(?= \S*,)/g) ?? [];
  // In `--what-if`, commas separate the servers of one change, and spaces separate the changes.
  expect(new Set(plurals.map(({ long }) => long))).toEqual(new Set([...tried, "--what-if"]));
});

test("status reads a file whose path has a space and a comma", async () => {
  const { out } = await runWords(["status", "my files/a,b.cfg", "--json"]);
  expect(JSON.parse(out).servers).toHaveLength(3);
});

test("a list of URLs is split only before a URL", () => {
  const targets = parseTargets("zk1 http://ann:a b,c@zk2:8080 https://zk3", false);
  expect(targets.map(({ address }) => address)).toEqual(["zk1:2181", "http://zk2:8080", "https://zk3"]);
  expect(targets[1]?.admin?.credentials).toBe("ann:a b,c");
});

test("a chroot in the middle of a list is refused, and does not hide the later servers", async () => {
  expect(await runAndGetErrors(["status", "zk1/kafka zk2/kafka"])).toEqual([expect.stringContaining('"zk1/kafka"')]);
});

test.each([
  ["explain", "--server", "1", "4"],
  ["simulate", "--server", "1", "4"],
  ["compare", "--protocols", "raft", "zookeeper"],
])("%s combines a repeated %s", async (command, option, first, second) => {
  const joined = await run([command, "five-server-restart", option, `${first},${second}`]);
  expect(joined.code).toBe(0);
  expect(await run([command, "five-server-restart", option, first, option, second])).toEqual(joined);
});
