import { expect, test } from "vitest";
import type { Scene } from "../../../src/core/render/animation.ts";
import {
  actionsFor,
  addChange,
  type Change,
  findLateReceiver,
  findSceneAfter,
  findSceneBefore,
  formatChanges,
  parseChanges,
} from "../../../src/teaching/page/changes.ts";
import { run } from "../../cli/fake-io.ts";
import { sample, sampleEach, slowTest } from "../../support/tiers.ts";
import { type JsonLine, runOnPage, traceOf, zooKeeperScenarios } from "./engine.ts";

const stepsOf = (scenario: string | object, changes: string) =>
  traceOf(runOnPage(scenario, changes)).flatMap(({ action }) => action ?? []);

/** Returns one of the changes that the page offers in a scene. `choice` selects the server and the action. */
function offeredChange({ presence = [], moment }: Scene, sids: readonly number[], choice: number): Change {
  const at = moment ?? { steps: -1 };
  const [sid = 0, other = 0] = [sids[choice % sids.length], sids[(choice + 1) % sids.length]];
  const changes: Change[] = [
    ...actionsFor[presence[choice % sids.length] ?? "stopped"].map((kind) => ({ kind, sids: [sid], at })),
    { kind: "cut", sids: [sid, other], at },
    { kind: "split", sids: [sid], at },
  ];
  return changes[choice % changes.length] as Change;
}

test.each(sample(zooKeeperScenarios, 1))(
  "a change in any scene of %s keeps the earlier events and happens in the millisecond shown",
  (name) => {
    const original = runOnPage(name);
    const { scenes, columns } = original.animation("en");
    const sids = columns.map((column) => Number(column.slice(1)));
    const before = traceOf(original);
    const visible = (lines: readonly JsonLine[]) => lines.filter(({ type }) => type === "state" || type === "vote");
    scenes.forEach((scene, index) => {
      const change = offeredChange(scene, sids, index * 7);
      const where = `scene ${index + 1}, ${formatChanges([change])}`;
      const changed = runOnPage(name, formatChanges([change]));
      expect(changed.changes, where).toHaveLength(1);
      const after = traceOf(changed);
      const inserted = after.findIndex(({ type, index: step }) => type === "step" && step === scene.moment?.steps);
      const shownLines = before.slice(0, Math.max(...scene.cells.map(({ line = 1 }) => line)));
      const [shown, past] = [visible(shownLines), visible(after.slice(0, inserted))];
      expect(past.slice(0, shown.length), where).toEqual(shown);
      // A scenario step cannot begin in the middle of a millisecond, so the remaining events of that millisecond still
      // happen.
      const lastMs = shownLines.findLast(({ type }) => ["step", "state", "vote", "phase"].includes(type))?.t;
      expect(
        past.slice(shown.length).filter(({ t }) => t !== lastMs),
        where,
      ).toEqual([]);
    });
  },
);

slowTest("the YAML of a changed run gives the same trace in simulate", async () => {
  for (const name of zooKeeperScenarios) {
    const changed = runOnPage(name, "split-1@1-1ms,heal@2");
    const { out } = await run(["simulate", "scenario.yaml", "--json"], { files: { "scenario.yaml": changed.yaml() } });
    expect(out, name).toBe(changed.trace());
  }
});

test("the YAML of a changed run is as short as a handwritten scenario", () => {
  expect(runOnPage({ servers: 2, title: "two" }, "fail-2@1-2ms").yaml()).toBe(
    "servers:\n  - { sid: 1, zxid: 0, epoch: 0 }\n  - { sid: 2, zxid: 0, epoch: 0 }\nsteps:\n  - { start: [1, 2], for: 2 }\n  - { fail: [2] }\n",
  );
});

test("a server is removed from later scenario steps that a change has made impossible for it", () => {
  expect(stepsOf("five-server-restart", "fail-3@0")).toEqual([{ fail: [3] }, { fail: [5] }]);
  expect(stepsOf("five-server-restart", "fail-3@0,fail-5@1")).toEqual([{ fail: [3] }, { fail: [5] }]);
  expect(stepsOf("partition", "heal@2-0ms").filter((step) => "heal" in step)).toHaveLength(1);
});

test("a change during a wait step shortens the wait", () => {
  const changed = runOnPage({ servers: 3, leader: 1, steps: [{ wait: 5000 }] }, "fail-1@1-30ms");
  expect(traceOf(changed).flatMap(({ type, t }) => (type === "step" ? [t] : []))).toEqual([0, 30]);
});

sampleEach([
  "resume-2@1",
  "fail-9@1",
  "fail@1",
  "fail-1@7",
  "cut-1@1",
  "cut-1-1@1",
  "split-8@1",
  "zxid-1-nine",
  "zxid-9-1",
])("the impossible change %s is skipped, and does not block the next one", (impossible) => {
  expect(formatChanges(runOnPage("five-server-restart", `${impossible},restart-3@1`).changes)).toBe("restart-3@1");
});

test("a write can miss a follower in an ensemble with an observer", () => {
  expect(stepsOf("observer", "write-1@1").at(-1)).toEqual({ write: { n: 1, reach: [2, 3] } });
});

test("a plain number as a zxid is a counter in the server's epoch", () => {
  const scenario = { servers: [1, 2, 3].map((sid) => ({ sid, zxid: "2:8" })) };
  const changed = runOnPage(scenario, "zxid-1-9");
  expect(changed.yaml()).toContain('{ sid: 1, zxid: "2:9", epoch: 2 }');
  expect(changed.animation("en").title).toBe("With your changes: S1 becomes the leader");
});

test("a new change replaces the user's later changes, and keeps the earlier ones", () => {
  const parse = (text: string) => parseChanges(text) as [Change, ...Change[]];
  const changes = parse("zxid-1-9,fail-1@0,fail-2@1-3ms,heal@2");
  expect(formatChanges(addChange(changes, parse("pause-4@1-1ms")[0]))).toBe("zxid-1-9,fail-1@0,pause-4@1-1ms");
  expect(formatChanges(addChange(changes, parse("zxid-1-1:2")[0]))).toBe("fail-1@0,fail-2@1-3ms,heal@2,zxid-1-1:2");
});

test("the page continues at the new step after a change, and returns to its moment after undoing it", () => {
  const [change] = parseChanges("fail-2@1-2ms") as [Change];
  const after = runOnPage("five-server-restart", "fail-2@1-2ms").animation("en").scenes;
  expect(after[findSceneAfter(after, change)]?.caption).toBe("S2 fails.");
  const before = runOnPage("five-server-restart").animation("en").scenes;
  expect(before[findSceneBefore(before, change)]?.caption).toMatch(/That is a quorum/);
});

test.each([
  ["8,-,8", "--fail 3", "fail-3@1", "The zxid of S2 is not given, but decides the election"],
  ["1:9,1:8,2:1", "--write 1", "write@1", "S1 has zxid 1:9 and S2 has zxid 1:8"],
])(
  "with the zxids %s, the page refuses %s for the reason of the command line",
  async (zxids, flags, changes, start) => {
    const servers = zxids.split(",").map((zxid, index) => ({ sid: index + 1, zxid: Number(zxid) || zxid }));
    const changed = runOnPage({ servers, leader: 3, steps: [{ wait: 1 }] }, changes);
    const reason = changed.refusal?.("en") ?? "";
    expect([changed.changes, reason]).toEqual([[], expect.stringContaining(start)]);
    const { code, err } = await run(`simulate --zxid ${zxids} --leader 3 ${flags}`.split(" "));
    expect([code, err]).toEqual([2, expect.stringContaining(reason.slice(1, -1))]);
  },
);

test("of two writes without S4, the second has a note that S4 gets the first, and neither a caption on votes", () => {
  const { animation, changes } = runOnPage("five-server-cold-start", "write-4@5,write-4@6");
  const { scenes } = animation("en");
  const stepsWhere = (holds: (scene: Scene, index: number) => boolean) => [
    ...new Set(scenes.filter(holds).map(({ moment }) => moment?.steps)),
  ];
  expect(stepsWhere((_, index) => findLateReceiver(animation("en"), index, changes) === 4)).toEqual([7]);
  expect(stepsWhere(({ caption }) => caption.includes("The votes of S4 and S5 change nothing"))).toEqual([5]);
});
