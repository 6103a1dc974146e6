/** Tests properties that hold for every simulation: of its trace, its elections and its result. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../support/tiers.ts";
import { stringifySorted } from "../election/step-results.ts";
import { runOf } from "./arbitrary.ts";
import { DeliveryCheck } from "./checks/delivery.ts";
import { OutcomeCheck } from "./checks/outcome.ts";
import { SafetyCheck } from "./checks/safety.ts";
import { ServersCheck } from "./checks/servers.ts";

slowTest("notifications arrive unchanged, in order and on time", property, async () => {
  let settled = 0;
  await fc.assert(
    fc.property(runOf(), ({ cluster }) => {
      const check = new DeliveryCheck(cluster);
      let last: TraceEvent | undefined;
      simulate(cluster, (event) => {
        last = event;
        check.add(event);
      });
      if (last?.type !== "settled") return;
      settled++;
      check.finish();
    }),
    sampleRuns(150),
  );
  expect(settled).toBeGreaterThan(0);
});

slowTest("every server votes, waits, counts, decides and replies like the Java code", property, async () => {
  await fc.assert(
    fc.property(runOf(), ({ cluster }) => {
      const check = new ServersCheck(cluster);
      simulate(cluster, (event) => check.add(event));
      check.finish();
    }),
    sampleRuns(150),
  );
});

slowTest("no election violates the safety properties", property, async () => {
  await fc.assert(
    fc.property(runOf(), ({ cluster }) => {
      const check = new SafetyCheck(cluster);
      simulate(cluster, (event) => check.add(event));
    }),
    sampleRuns(300),
  );
});

test("the result matches the events, and is the same without an event listener", property, async () => {
  await fc.assert(
    fc.property(runOf(), ({ cluster }) => {
      const check = new OutcomeCheck(cluster);
      const result = simulate(cluster, (event) => check.add(event));
      check.finish(result);
      expect(stringifySorted(simulate(cluster))).toBe(stringifySorted(result));
    }),
    sampleRuns(100),
  );
});
