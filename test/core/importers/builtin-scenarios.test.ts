import { describe, expect, test } from "vitest";
import { builtinDescription, builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { builtin } from "../../../src/wiring/protocols/parse-scenario.ts";
import { sampleEach } from "../../support/tiers.ts";
import { read } from "../scenario/helpers.ts";
import { zookeeperScenarios } from "../scenario/zookeeper-scenarios.ts";

describe("built-in scenarios", () => {
  test("the list of ZooKeeper scenarios is complete", () => {
    expect(zookeeperScenarios.map(({ name }) => name)).toEqual([
      "acknowledged-write-survives",
      "better-vote-in-time",
      "deposed-leader",
      "deposed-leader-late",
      "empty-disks",
      "epoch-beats-zxid",
      "far-behind",
      "five-server-cold-start",
      "five-server-restart",
      "five-server-zxid-wins",
      "four-servers",
      "hierarchical-groups",
      "higher-clock-loses",
      "late-joiner",
      "late-joiners-win",
      "late-vote",
      "leader-dies-in-discovery",
      "leader-dies-in-synchronization",
      "leader-fails-after-commit",
      "leader-fails-before-commit",
      "leader-fails-while-committing",
      "minority-write-survives",
      "no-quorum",
      "observer",
      "old-epoch-loses",
      "partition",
      "paused-leader",
      "promised-too-early",
      "repeated-failures",
      "rolling-restart",
      "split-in-half",
      "three-server-first-pair",
      "three-server-leader-fails",
      "three-server-same-zxid",
      "too-early",
      "truncated-but-not-gone",
      "two-elected",
    ]);
  });

  sampleEach(builtinScenarios())(
    "$name is valid, and its printed YAML gives the same cluster",
    async ({ name, title, text }) => {
      const cluster = builtin(name);
      expect(cluster).toEqual(await read(text, `${name}.yaml`));
      expect(cluster?.title).toEqual(title);
      expect(Object.keys(title)).toEqual(["en", "zh-CN", "zh-TW"]);
      expect(cluster?.source).toBeDefined();
      // Under other protocols, the leader may be random.
      if (cluster?.protocol === undefined) expect(cluster?.expect).toBeDefined();
      for (const line of text.split("\n")) expect(line.length).toBeLessThanOrEqual(120);
    },
  );

  test("an unknown name returns undefined", () => {
    expect(builtin("five-server-restar")).toBeUndefined();
    expect(builtinDescription("toString")).toBeUndefined();
  });

  test("five-server-restart has the servers and steps of the articles' example", () => {
    const cluster = builtin("five-server-restart");
    expect(cluster?.servers.map(({ sid, zxid, epoch }) => [sid, zxid, epoch])).toEqual([
      [1, 8n, 1],
      [2, 8n, 1],
      [3, 8n, 1],
      [4, 7n, 1],
      [5, 7n, 1],
    ]);
    expect(cluster).toMatchObject({
      leader: 3,
      steps: [{ action: { kind: "fail", sids: [3, 5] } }],
      expect: { leader: 2 },
    });
  });
});
