import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import { initialServerStates } from "../../../src/core/trace/cluster/servers.ts";
import type { TraceCluster, TraceEvent } from "../../../src/core/trace/format/events.ts";
import { OutageTracker } from "../../../src/core/trace/trackers/outages.ts";
import { property } from "../../support/property-runs.ts";
import { isQuickTier, sampleRuns, slowTest } from "../../support/tiers.ts";
import { runOf } from "../simulation/arbitrary.ts";
import { linesOf } from "./helpers.ts";
import { naiveOutages } from "./naive-outages.ts";

function trackOutages(cluster: TraceCluster, events: readonly TraceEvent[]): OutageTracker {
  const tracker = new OutageTracker({ source: "simulation", cluster }, initialServerStates(cluster));
  for (const event of events) tracker.add(event);
  tracker.finish();
  return tracker;
}

async function trackerOf(steps: readonly object[], more: object = {}): Promise<OutageTracker> {
  const [header, ...lines] = await linesOf({ servers: 5, leader: 5, steps, ...more });
  if (header?.type !== "trace") throw new Error("a trace begins with its header");
  return trackOutages(
    header.cluster,
    lines.filter((line): line is TraceEvent => line.type !== "result" && line.type !== "trace"),
  );
}

/** Simulates the steps and returns each outage as [duration in ms, next leader]. */
async function summarizeOutages(steps: readonly object[], more?: object) {
  const { outages } = await trackerOf(steps, more);
  return outages.map((outage) => [outage.ms, outage.leader]);
}

describe("outages", () => {
  test("an outage lasts from a leader's crash until the next leader serves", async () => {
    expect(await summarizeOutages([{ fail: [5] }])).toEqual([[207, 4]]);
  });

  test("an outage includes the syncLimit ticks spent waiting for a paused leader", async () => {
    expect(await summarizeOutages([{ pause: [5] }])).toEqual([[10_207, 4]]);
    const timing = { tickTime: 100, syncLimit: 3 };
    expect(await summarizeOutages([{ pause: [5] }], { timing })).toEqual([[507, 4]]);
  });

  test("an outage begins when a partition leaves the leader on the smaller side", async () => {
    const steps = [
      {
        partition: [
          [4, 5],
          [1, 2, 3],
        ],
      },
      { heal: true },
    ];
    expect(await summarizeOutages(steps)).toEqual([[10_207, 3]]);
    expect(
      await summarizeOutages([
        {
          partition: [
            [3, 4, 5],
            [1, 2],
          ],
        },
        { heal: true },
      ]),
    ).toEqual([]);
  });

  test("an outage continues while too few servers are up for a quorum", async () => {
    const steps = [{ fail: [1, 2, 3] }, { wait: 3000 }, { restart: [3] }];
    // The leader checks its followers after one tick. The remaining servers then exchange votes for 2 ms, and after
    // that they only wait.
    expect(await summarizeOutages(steps)).toEqual([[5209, 5]]);
  });

  test("an outage begins when the followers are paused, even if the leader does not notice", async () => {
    const steps = [{ pause: [1, 2, 3], for: 500 }, { resume: [3] }];
    expect(await summarizeOutages(steps)).toEqual([[500, 5]]);
    expect((await trackerOf(steps)).outages[0]?.hasElection).toBe(false);
  });

  test("an outage that a step ends is measured from that step, whose real time is unknown", async () => {
    const revivals = async (steps: readonly object[]) => (await trackerOf(steps)).outages.map(({ revival }) => revival);
    const restart = { restart: [3] };
    const reads = { hadReadsBefore: false, hadReadsAfter: false };
    expect(await revivals([{ fail: [3, 4, 5] }, restart])).toEqual([{ action: restart, ms: 208, ...reads }]);
    // Restart all servers at once, one with a wiped disk. Nothing happens while they are down, so no time passes.
    const all = { restart: [1, 2, 3, 4, 5] };
    const steps = [{ fail: [1, 2, 3, 4, 5] }, { wipe: [2] }, all];
    expect(await revivals(steps)).toEqual([{ action: all, ms: 207, ...reads }]);
    // If the scenario states how long the servers stay down, the outage includes that whole time.
    expect(await revivals([{ fail: [3, 4, 5] }, { wait: 3000 }, restart])).toEqual([undefined]);
    expect(await revivals([{ fail: [3, 4, 5], for: 3000 }, restart])).toEqual([undefined]);
  });

  test("only a running server that has not noticed the failure answers reads", async () => {
    const hadReads = async (steps: readonly object[]) =>
      (await trackerOf(steps, { servers: 3, leader: 2 })).outages.map(({ hadReads }) => hadReads);
    expect(await hadReads([{ pause: [1] }, { write: 3 }, { fail: [2] }, { resume: [1] }])).toEqual([false]);
    expect(await hadReads([{ pause: [1, 2, 3], for: 500 }, { resume: [1, 2, 3] }])).toEqual([false]);
    expect(await hadReads([{ pause: [1, 2, 3] }, { resume: [1], for: 500 }, { resume: [2] }])).toEqual([true]);
    expect(await hadReads([{ pause: [2] }])).toEqual([true]);
  });

  test("each leader failure causes a separate outage", async () => {
    expect(await summarizeOutages([{ fail: [5] }, { fail: [4] }])).toEqual([
      [207, 4],
      [207, 3],
    ]);
  });

  test("there is only one outage if the new leader fails before it serves", async () => {
    const steps = [{ fail: [5], for: 204 }, { fail: [4] }];
    expect(await summarizeOutages(steps)).toEqual([[411, 3]]);
  });

  test("an outage lasts until the end if no quorum is left", async () => {
    const tracker = await trackerOf([{ fail: [3, 4, 5] }]);
    expect([tracker.outages, tracker.isInOutage, tracker.sumUp().withoutServiceMs]).toEqual([[], true, null]);
  });
});

test("there is no outage if no leader has ever served", async () => {
  const started = { leader: undefined, steps: undefined };
  const tracker = await trackerOf([], started);
  expect([tracker.outages, tracker.isInOutage, tracker.sumUp().withoutServiceMs]).toEqual([[], false, 0]);
  const elected = await trackerOf([{ fail: [5] }, { fail: [4] }], { until: "elected" });
  expect([elected.outages, elected.isInOutage]).toEqual([[], false]);
});

test("follower failures that leave a quorum cause no outage", async () => {
  expect(
    await summarizeOutages([{ fail: [1] }, { fail: [2] }, { restart: [1, 2] }, { pause: [3], for: 20_000 }]),
  ).toEqual([]);
});

slowTest("outages agree with a naive computation, and no write is committed during one", property, async () => {
  let found = 0;
  await fc.assert(
    fc.property(runOf(), ({ cluster }) => {
      const events: TraceEvent[] = [];
      simulate(cluster, (event) => events.push(event));
      const header = traceHeader(cluster);
      const { outages } = trackOutages(header.cluster, events);
      found += outages.length;
      expect(outages.map(({ began, ended, ms }) => ({ began, ended, ms }))).toEqual(naiveOutages(cluster, events));
      for (const { began, ended } of outages) {
        expect(events.filter(({ type, t }) => type === "commit" && t > began && t < ended)).toEqual([]);
      }
    }),
    sampleRuns(200),
  );
  expect(found).toBeGreaterThan(isQuickTier ? 0 : 10);
});
