/** Tests the properties of Zab that hold in every simulation, whatever fails. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster, Step } from "../../../../src/core/scenario/model/cluster.ts";
import { simulate } from "../../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../../src/core/simulation/trace-header.ts";
import type { CommitEvent } from "../../../../src/core/trace/format/events.ts";
import { property } from "../../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../../support/tiers.ts";
import { verifierOf } from "../arbitrary.ts";
import { type ZabRun, zabRun } from "./arbitrary.ts";
import { ZabCheck } from "./check.ts";

slowTest(
  "no committed transaction is lost, and every server gets its data as a real ZooKeeper server would",
  property,
  async () => {
    await fc.assert(
      fc.property(zabRun, ({ cluster, committed }) => {
        const check = new ZabCheck(traceHeader(cluster), { committed });
        expect(() => check.finish(simulate(cluster, (event) => check.add(event)))).not.toThrow();
      }),
      sampleRuns(200),
    );
  },
);

test("after the last fault, a write is committed and reaches every server", property, async () => {
  await fc.assert(
    fc.property(zabRun, (run) => {
      const cluster = addRecoverySteps(run);
      let last: CommitEvent | undefined;
      const { leader, servers } = simulate(cluster, (event) => {
        if (event.type === "commit") last = event;
      });
      expect(verifierOf(cluster.servers).containsQuorum(last?.servers ?? [])).toBe(true);
      const established = servers.find(({ sid }) => sid === leader)?.currentEpoch ?? -1;
      for (const { sid, state, lastZxid, acceptedEpoch = 0, currentEpoch } of servers) {
        // Skip a server that has accepted an epoch that was never established, because its leader refuses it.
        if (acceptedEpoch > established) continue;
        expect({ sid, isUp: state !== "LOOKING", lastZxid, currentEpoch }).toEqual({
          ...{ sid, isUp: true },
          ...{ lastZxid: last?.zxid, currentEpoch: established },
        });
      }
    }),
    sampleRuns(80),
  );
});

/** Extends a run with scenario steps that end all failures, followed by a write. */
function addRecoverySteps({ cluster, conditions }: ZabRun): Cluster {
  const such = (wanted: string) => [...conditions].filter(([, it]) => it === wanted).map(([sid]) => sid);
  const back: Step["action"][] = [
    { kind: "heal" },
    { kind: "resume", sids: such("paused") },
    { kind: "restart", sids: such("down") },
  ];
  const useful = back.filter((action) => !("sids" in action) || action.sids.length > 0);
  const steps: Step[] = [...useful, { kind: "write" as const, count: 2 }].map((action) => ({ action }));
  return { ...cluster, steps: [...cluster.steps, ...steps] };
}
