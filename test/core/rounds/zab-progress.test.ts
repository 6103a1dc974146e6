import { expect, test } from "vitest";
import type { Section } from "../../../src/core/rounds/round-log.ts";
import { findLeaderAttempts } from "../../../src/core/rounds/zab-progress.ts";

const discovery = (t: number) => ({ type: "phase", t, sid: 1, phase: "discovery", detail: { leader: 3 } });

test.each([
  [50, [7, undefined]],
  [100, [undefined, 7]],
  [150, [undefined, 7]],
])("with attempts at 0 and 100 ms, an epoch accepted at %i ms belongs to the current one", (t, epochs) => {
  const accepted = { type: "epoch", t, sid: 1, leader: 3, file: "acceptedEpoch", epoch: 7, was: 6 };
  const section = { phases: [discovery(0), discovery(100)], epochs: [accepted], refusals: [] };
  const attempts = findLeaderAttempts(section as unknown as Section);
  expect(attempts.map(({ members }) => members[0]?.accepted?.epoch)).toEqual(epochs);
});
