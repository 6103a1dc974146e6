import { expect, test } from "vitest";
import { electionTableMessagesOf } from "../../../src/core/messages/translations.ts";
import type { Scene, Strips } from "../../../src/core/render/animation.ts";
import { symbolsFor } from "../../../src/core/render/style.ts";
import type { Header, ResultEvent, TraceEvent } from "../../../src/core/trace/format/events.ts";
import { TraceView } from "../../../src/core/trace/trace-view.ts";
import { buildElectionAnimation } from "../../../src/core/views/animation/animation.ts";
import { animationMessagesOf } from "../../../src/core/views/animation/print.ts";
import { RawTrace } from "../../core/referee/raw-trace.ts";
import { seeds, simulateScenario } from "../../core/referee/runs.ts";
import { randomDiskScenario } from "../../core/referee/scenarios.ts";
import { followWrites } from "../../core/referee/write-copies.ts";
import { slowTest } from "../../support/tiers.ts";
import { runOnPage } from "./engine.ts";

const scenesOf = (scenario: string | object, changes = "") => runOnPage(scenario, changes).animation("en").scenes;
const signs = { committed: "", uncommitted: "u", unknown: "?", deleted: "x" };

/** Such as "1-7 8 9u!": the counters, the status unless committed, and "!" if the leader lacks the write. */
function stripOf(scene: Scene | undefined, sid: number): string | undefined {
  const cells = scene?.strips?.rows[sid - 1]?.cells.map(({ slot, status, isOmitted }) => {
    const { first, last } = scene.strips?.slots[slot] ?? {};
    return `${first === last ? last : `${first}-${last}`}${signs[status]}${isOmitted ? "!" : ""}`;
  });
  return cells?.join(" ");
}

/** The captions of the scenes in which a server's strip changes, each with the new strip. */
function storyOf(scenes: readonly Scene[], sid: number): string[][] {
  return scenes
    .filter((scene, at) => at > 0 && stripOf(scene, sid) !== stripOf(scenes[at - 1], sid))
    .map((scene) => [stripOf(scene, sid) ?? "", scene.caption]);
}

test("the old leader's writes arrive, are left out by the new leader, and are deleted, each with its caption", () => {
  const scenes = scenesOf("deposed-leader");
  expect(storyOf(scenes, 3)).toEqual([
    ["1-7 8 9u 10u", expect.stringContaining("Leader S3 adds the writes with zxids 1:9 and 1:10 to its log.")],
    ["1-7 8 9u! 10u!", "The newest leader, S5, does not have the writes with zxids 1:9 and 1:10. Only S3 has them."],
    [
      "1-7 8 9x 10x",
      "S3 deletes the writes with zxids 1:9 and 1:10, because leader S5 lacks them. They were never committed, so no client was told that they succeeded.",
    ],
  ]);
  const deletion = scenes.findIndex(({ caption }) => caption.includes("deletes"));
  expect(scenes.slice(deletion - 1, deletion + 1).map(({ labels }) => labels?.[2]?.zxid)).toEqual(["1:10", "1:8"]);
  expect(scenes[deletion]?.flights).toMatchObject([{ from: 4, to: 2, text: "TRUNC" }]);
});

slowTest("a follower gets a write before it is committed, and the user can fail the leader in between", () => {
  const scenario = { servers: 3, leader: 3, steps: [{ write: 1 }] };
  const scenes = scenesOf(scenario);
  expect(storyOf(scenes, 1)).toEqual([
    ["1u", "S1 and S2 get the write with zxid 1 from S3, and log it."],
    ["1", "A quorum has logged the write with zxid 1, so S3 commits it."],
  ]);
  expect(scenes[2]?.moment).toEqual({ steps: 1, ms: 1 });
  const captions = scenesOf(scenario, "fail-3@1-1ms").map(({ caption }) => caption);
  expect(captions.join(" ")).not.toContain("S3 commits");
  expect(captions).toContain("A quorum now has the log of S2, so the write with zxid 1 is committed.");
});

test("writes that a quorum may have had before the run are not called uncommitted", () => {
  expect(stripOf(scenesOf("far-behind")[0], 5)).toBe("1-7 8 9-1899? 1900?");
});

test("a deletion says that clients were told, if they were", () => {
  expect(storyOf(scenesOf("empty-disks"), 1).at(-1)).toEqual([
    "1-7x 8x",
    "S1 deletes the writes with zxids 1:1 to 1:8, because leader S3 lacks them. Clients had been told that they succeeded.",
  ]);
});

test("a write that a crash leaves unsaved is not blamed on the leader", () => {
  expect(storyOf(scenesOf("promised-too-early"), 1)[1]).toEqual([
    "1-7 8 9x",
    "S1 had not saved the write with zxid 1:9 to disk yet, so the crash leaves no copy there.",
  ]);
});

test("a closing note highlights no cell, but the deleted writes stay in view", () => {
  const cells = scenesOf("deposed-leader").at(-1)?.strips?.rows[2]?.cells ?? [];
  expect(cells.filter(({ status }) => status === "deleted").map(({ isChanged }) => isChanged)).toEqual([false, false]);
});

test("a long log shows its last writes, and counts the others", () => {
  const steps = Array.from({ length: 10 }, () => ({ write: 1 }));
  const last = scenesOf({ servers: 3, leader: 3, steps }).at(-1);
  expect([last?.strips?.rows[0]?.earlier, stripOf(last, 1)]).toEqual([3, "4 5 6 7 8 9 10"]);
});

slowTest("there are no strips if the data is the same throughout, or the servers are too many", () => {
  const large = scenesOf({ servers: 10, leader: 3, steps: [{ fail: [1] }, { write: 1 }, { restart: [1] }] });
  expect([...scenesOf("five-server-cold-start"), ...large].filter(({ strips }) => strips)).toEqual([]);
  expect(large.map(({ caption }) => caption).join(" ")).toContain("S1 lacked the write with zxid 1");
});

function countStored({ slots, rows }: Strips): number[] {
  return rows.map(({ earlier, cells }) => {
    const stored = cells.flatMap(({ slot, status }) => (status === "deleted" ? [] : (slots[slot] ?? [])));
    return stored.reduce((sum, { first, last }) => sum + last - first + 1, earlier);
  });
}

slowTest(
  "in random runs with wiped and diverged disks, the strips hold the writes of the raw events",
  async () => {
    const options = {
      messages: electionTableMessagesOf("en"),
      animationMessages: animationMessagesOf("en"),
      signs: symbolsFor(false),
      title: undefined,
    };
    let deletions = 0;
    for (const seed of seeds) {
      const lines = await simulateScenario(randomDiskScenario(seed));
      const header = lines[0] as Header;
      const result = lines.at(-1) as ResultEvent;
      const view = new TraceView({ header, events: lines.slice(1, -1) as TraceEvent[], result });
      const { scenes } = buildElectionAnimation(view, options);
      const follow = (line: number) => followWrites(new RawTrace([...lines.slice(0, line), result]));
      const countAt = (line: number) => {
        const writes = follow(line);
        return header.cluster.servers.map(({ sid }) => writes.filter(({ holders }) => holders.has(sid)).length);
      };
      for (const { strips, caption } of scenes) {
        if (strips) expect(countStored(strips), `seed ${seed}: ${caption}`).toEqual(countAt(strips.line));
      }
      const last = scenes.at(-1)?.strips;
      if (last) expect(countStored(last), `seed ${seed}`).toEqual(countAt(lines.length - 1));
      for (const { sid } of follow(lines.length - 1).flatMap((write) => write.deletions)) {
        const isShown = ({ caption, strips }: Scene) =>
          / (deletes?|removes?) the writes? /.test(caption) &&
          strips?.rows[header.cluster.servers.findIndex((one) => one.sid === sid)]?.cells.some(
            ({ status, isChanged }) => status === "deleted" && isChanged,
          );
        expect(scenes.some(isShown), `seed ${seed}: a deletion on S${sid}`).toBe(true);
        deletions++;
      }
    }
    expect(deletions).toBeGreaterThan(0);
  },
  0,
);
