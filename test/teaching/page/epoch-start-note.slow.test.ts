/** Compares each sentence about a zxid such as 1:0 with the raw trace. */
import { expect, test } from "vitest";
import { sample } from "../../support/tiers.ts";
import { readSids, runOnPage, traceOf } from "./engine.ts";
import { type Lesson, randomLesson } from "./random-lesson.ts";

const names = String.raw`(S\d(?:(?:, | and |-)S\d)*)`;
const copied = new RegExp(`${names} joined S(\\d) late .*?zxid (\\d+):0`, "g");
const kept = /S(\d) led epoch (\d+) and did not crash/g;

const seeds = Array.from({ length: 30 }, (_, seed) => seed + 1);

test("what a random lesson says about a zxid such as 1:0 has happened", () => {
  const deserted = { servers: 3, steps: [{ start: [1, 2, 3] }, { fail: [1, 2] }] };
  const lessons = sample(seeds, 10).map((seed) => randomLesson(seed, { splits: true }));
  const notes = [deserted, ...lessons].flatMap(checkNotes).join();
  expect(notes).toMatch(/joined S\d late/);
  expect(notes).toContain("did not crash");
});

function checkNotes(lesson: Lesson): string[] {
  const run = runOnPage(lesson);
  const lines = traceOf(run);
  const stepStarts = lines.flatMap(({ type }, at) => (type === "step" ? [at] : []));
  const { scenes } = run.animation("en");
  for (const { detail = "", moment } of scenes) {
    const past = lines.slice(0, stepStarts[moment?.steps ?? 0]);
    for (const [, receivers = "", leader, epoch = ""] of detail.matchAll(copied)) {
      const copies = past.filter(
        ({ detail: sync }) =>
          sync?.mode === "SNAP" && sync.leader === Number(leader) && BigInt(sync.zxid ?? 0) === BigInt(epoch) << 32n,
      );
      const hasCopy = (sid: number) => copies.some((line) => line.sid === sid);
      expect(readSids(receivers).every(hasCopy), detail).toBe(true);
    }
    for (const [, leader, epoch] of detail.matchAll(kept)) {
      const own = past.filter(({ sid }) => sid === Number(leader));
      const began = own.findIndex(
        (line) =>
          line.phase === "broadcast" && line.detail?.leader === line.sid && line.detail?.epoch === Number(epoch),
      );
      expect(began, detail).not.toBe(-1);
      expect(own.slice(began).map(({ to }) => to)).not.toContain("DOWN");
    }
    if (/\d:0/.test(detail)) expect([...detail.matchAll(copied), ...detail.matchAll(kept)], detail).not.toEqual([]);
  }
  return scenes.flatMap(({ detail }) => detail ?? []);
}
