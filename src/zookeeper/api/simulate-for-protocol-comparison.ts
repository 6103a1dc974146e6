import { RunMeter } from "../../compare/run-meter.ts";
import type { MeasuredRuns } from "../../protocols/service.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { withSeed } from "../../scenario/normalize/network.ts";
import { isRandomNetwork } from "../../simulation/network-links.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import { simulate } from "../simulation/simulate.ts";
import { ZooKeeperSummary } from "./metrics-for-protocol-comparison.ts";

export function createMeasuredRuns(cluster: Cluster): MeasuredRuns {
  const header = traceHeader(cluster);
  return {
    run: (seed) => {
      const meter = new RunMeter(cluster.leader);
      const summary = new ZooKeeperSummary(header);
      const result = simulate(withSeed(cluster, seed), (event) => {
        meter.add(event);
        summary.add(event);
      });
      // FastLeaderElection uses no randomness, so only the network can make runs differ.
      return { run: meter.finish(result, summary.finish(result)), drawn: isRandomNetwork(cluster.network) };
    },
  };
}
