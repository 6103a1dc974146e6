import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { findLogs, findMatchingFiles } from "../../../src/real-ensembles/files/find-log-files.ts";
import { fakeIo, run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

const hosts = ["east", "west", "north", "south"];
const servers = hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888${host === "south" ? ":observer" : ""}\n`);
const zooCfg = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/var/lib/zookeeper\nclientPort=2181\n${servers.join("")}`;

const observerThatVotes = (myid: string) =>
  hosts.flatMap((host, at): [string, string][] => [
    [`${host}/zoo.cfg`, at < 2 ? zooCfg : `${zooCfg}peerType=observer\n`],
    [`${host}/${myid}`, `${at + 1}\n`],
  ]);

const changedMyid = [1, 2].flatMap((sid): [string, string][] => [
  [`${hosts[sid]}/zookeeper.log`, readFileSync(`fixtures/logs/leader-crash/zookeeper-${sid}.log`, "utf8")],
  [`${hosts[sid]}/myid`, `${sid === 1 ? 4 : sid}\n`],
]);

async function findingsOf(entries: [string, string][], separator: string) {
  const files = Object.fromEntries(entries.map(([file, text]) => [file.replaceAll("/", separator), text]));
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  return JSON.parse(out.replaceAll("\\\\", "/")).findings;
}

// Some tools unpack a zip file from Windows to files with backslashes in their names.
sampleEach([
  ["myid next to zoo.cfg", "observer-votes", observerThatVotes("myid")],
  ["myid below zoo.cfg", "observer-votes", observerThatVotes("data/myid")],
  ["myid next to a log", "id-not-read", changedMyid],
])("a backslash separates folders for %s", async (_, kind, entries) => {
  const findings = await findingsOf(entries, "\\");
  expect(findings).toContainEqual(expect.objectContaining({ kind }));
  expect(findings).toEqual(await findingsOf(entries, "/"));
});

describe("on Windows", () => {
  function windowsWith(file: string, directories: string[] = []) {
    const io = { ...fakeIo(), notes: fakeIo().stderr, isWindows: true };
    const list = (folder: string) => (directories.includes(folder) ? [{ name: file, kind: "file" as const }] : []);
    return { ...io, list, find: () => "directory" as const };
  }

  test("the files of a folder get forward slashes", () => {
    expect(findLogs(["logs\\prod"], windowsWith("zk.log", ["logs/prod"]))).toEqual(["logs/prod/zk.log"]);
  });

  test.each(["C:/", "//host/share/"])("a glob starts at %s, and ignores case", (root) => {
    expect(findMatchingFiles(`${root}*.log`, windowsWith("ZK.LOG", [root]))).toEqual([`${root}ZK.LOG`]);
  });
});
