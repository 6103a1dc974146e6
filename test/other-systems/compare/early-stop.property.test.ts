/** Repeated runs stop as soon as the protocol is idle. Tests that they measure the same values as a complete run. */

import * as fc from "fast-check";
import { expect } from "vitest";
import { InputError } from "../../../src/core/errors/input-error.ts";
import { builtinDescription } from "../../../src/core/importers/builtin-scenarios.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import type { Description } from "../../../src/core/scenario/model/description.ts";
import { type ComparedProtocol, loadComparedProtocols } from "../../../src/wiring/compare.ts";
import { builtin } from "../../../src/wiring/protocols/parse-scenario.ts";
import { comparableProtocolNames } from "../../../src/wiring/protocols/registry.ts";
import { oneListScenarios } from "../../core/scenario/zookeeper-scenarios.ts";
import { property } from "../../support/property-runs.ts";
import { isQuickTier, sampleEach, sampleRuns } from "../../support/tiers.ts";

const scenarios = oneListScenarios.map(({ name }) => name);

/** Prepares a protocol for comparison on a cluster. Returns undefined if the protocol does not support the scenario. */
async function loadProtocol(
  protocol: string,
  cluster: Cluster,
  scenario: string,
): Promise<ComparedProtocol | undefined> {
  try {
    const description = builtinDescription(scenario) as Description;
    const [found] = await loadComparedProtocols([protocol], cluster, description, new Set(), () => {});
    return found;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** Returns a run's measurements without `service`. That field is detected from messages, which repeated runs omit. */
function measurementsOf({ run }: ReturnType<ComparedProtocol["run"]>): object {
  const { service: _, ...others } = run;
  return others;
}

const latency = fc.constantFrom({ min: 1, max: 1 }, { min: 1, max: 20 }, { min: 5, max: 40 }, { min: 100, max: 160 });

sampleEach(comparableProtocolNames.filter((name) => name !== "zookeeper"))(
  "stopping a repeated run early does not change the measurements of %s",
  property,
  async (protocol) => {
    let ran = 0;
    await fc.assert(
      fc.property(fc.constantFrom(...scenarios), fc.nat(2 ** 30), latency, async (name, seed, latency) => {
        const cluster = builtin(name) as Cluster;
        const network = { ...cluster.network, latency, loss: 0 };
        const one = await loadProtocol(protocol, { ...cluster, network }, name);
        if (!one) return;
        ran++;
        expect(measurementsOf(one.run(seed, true))).toEqual(measurementsOf(one.run(seed)));
      }),
      sampleRuns(60),
    );
    expect(ran).toBeGreaterThan(isQuickTier ? 0 : 20);
  },
);
