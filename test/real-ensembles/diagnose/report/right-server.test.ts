import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { readSpecialLogs } from "../support/special-logs.ts";

type Files = Record<string, string>;

async function print(files: Files, command = "diagnose"): Promise<string> {
  const { out } = await run([command, ...Object.keys(files)], { files });
  return out.replace(/\s+/g, " ");
}

function edit(files: Files, from: RegExp, to: string): Files {
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, text.replace(from, to)]));
}

describe("a clone with the id of the leader", () => {
  const logs = readSpecialLogs("clone");

  slowTest("is named by its host", async () => {
    const report = await print(logs);
    expect(report).toContain("Stop ZooKeeper on zk3.");
    expect(report).not.toMatch(/(?:start|stop) S2/i);
  });

  sampleEach(["Address already in use", "Cannot assign requested address"])(
    "is named by its log if its host is unknown: %s",
    async (error) => {
      const report = await print(edit(edit(logs, /.*host\.name.*\n/g, ""), /Address already in use/g, error));
      expect(report).toMatch(/restart S2 \(zk3\.log:\d+\)/i);
      expect(report).not.toMatch(/(?:start|stop) S2(?! \(zk3)/i);
    },
  );
});

describe("a server that reconfig has removed", () => {
  const logs = readSpecialLogs("removed");
  const listOf = (...sids: number[]) => sids.map((sid) => `server.${sid}=zk${sid}:2888:3888:participant\n`).join("");
  const newest = { "zoo.cfg.dynamic.200000002": listOf(1, 3, 4) };

  sampleEach([
    ["both lists", { "zoo.cfg.dynamic.100000018": listOf(1, 2, 3, 4), ...newest }],
    ["the newest list", newest],
    ["no list", {}],
  ])("is not started, given %s", async (_, lists) => {
    const report = await print({ ...logs, ...lists });
    expect(report).toContain("S4 leads");
    expect(report).not.toContain("Start S2");
  });
});

describe("an observer that stops", () => {
  slowTest("is not the cause of an outage", async () => {
    const report = await print(readSpecialLogs("observer-cause"));
    expect(report.match(/Cause: [^.]*/g)).toEqual(["Cause: S2 stopped", "Cause: S2 and S3 stopped"]);
  });

  sampleEach([4, 0])("is no voter in the log of a follower, with the id %i", async (sid) => {
    const log = edit(readSpecialLogs("observer-quorum"), /(?<=id:? |Worker:)4\b/g, String(sid));
    expect(await print(log, "explain")).toContain("S3 is elected by S1 and S3 (2 of 3)");
    expect(await print(log)).toContain("There is no log of S2 and S3.");
  });
});

describe("with logs alone", () => {
  const logs = readSpecialLogs("standalone-pods");
  const withoutPrefixes = (files: Files) => edit(files, /^\[pod\/(zk-\d)\/zookeeper\]/gm, "$1 |");
  const withoutDomains = edit(logs, /\.zk-hs\.default\.svc\.cluster\.local/g, "");

  sampleEach([
    ["the prefixes", withoutDomains],
    ["the host names", withoutPrefixes(logs)],
  ])("data is saved before each stop if %s show pods", async (_, files) => {
    const report = await print(files);
    expect(report).toMatch(/not on a volume[^.]*\. Stop the server.*not on a volume[^.]*\. Stop the clients/);
  });

  test("no volume is mentioned if nothing shows pods", async () => {
    expect(await print(withoutPrefixes(withoutDomains))).not.toContain("volume");
  });
});
