import type { ProtocolService } from "../core/protocol-service.ts";
import type { Cluster } from "../core/scenario/model/cluster.ts";
import type { ProtocolExtension } from "../core/scenario/model/protocol-specific-fields.ts";
import { withSeed } from "../core/scenario/normalize/network.ts";
import { traceHeader } from "../core/simulation/trace-header.ts";
import type { ProtocolEvent } from "../core/trace/format/protocol-events.ts";
import type { MeasuredProtocol, MeasuredRuns } from "./compare/measured-protocol.ts";
import { RefusedWrites } from "./compare/refused-writes.ts";
import { RunMeter } from "./compare/run-meter.ts";
import { explainActorProtocol } from "./explain.ts";
import type { ProtocolModule } from "./presenter.ts";
import { createAnimationPrinter, createTracePrinter } from "./print.ts";
import { createInitialState } from "./protocol-runner/initial-state.ts";
import type { RunListener } from "./protocol-runner/reporter.ts";
import { runProtocol } from "./protocol-runner/run.ts";

/** Makes a protocol such as Raft available to the commands. ZooKeeper's own protocol has its own service. */
export function createActorService(
  extension: ProtocolExtension<unknown>,
  loaded: ProtocolModule,
): ProtocolService & MeasuredProtocol {
  const { protocol, presenter } = loaded;
  const { name } = protocol;
  const optionsOf = (cluster: Cluster) => extension.options(cluster.parts?.[name], cluster);
  const simulate: ProtocolService["simulate"] = (cluster, emit, options) =>
    runProtocol(protocol, cluster, optionsOf(cluster), emit, options);
  return {
    name,
    questions: [],
    simulate,
    findLeaderBefore: (cluster, stepCount) =>
      runProtocol(protocol, cluster, optionsOf(cluster), undefined, { stepCount }).leader,
    tables: async (options, style) => createTracePrinter(presenter, options, style),
    animations: async (report) => createAnimationPrinter(presenter, report),
    explain: (source, options, { style }) => explainActorProtocol(presenter, simulate, source, options, style),
    decides: (language, preset) => presenter.decides(language, preset),
    measured: (cluster) => createMeasuredRuns(loaded, cluster, optionsOf(cluster)),
  };
}

function createMeasuredRuns({ protocol, presenter }: ProtocolModule, cluster: Cluster, options: unknown): MeasuredRuns {
  const { writes } = presenter;
  const header = traceHeader(cluster);
  const initialState = createInitialState(protocol, cluster, options);
  return {
    run: (seed, again) => {
      let drawn = false;
      const meter = new RunMeter(cluster.leader);
      const refused = new RefusedWrites();
      const events: ProtocolEvent[] = [];
      const emit = (event: ProtocolEvent) => {
        meter.add(event);
        if (writes) refused.add(event, writes.isAccepted(event));
        events.push(event);
      };
      const observer: RunListener = {
        keepsEvents: true,
        messages: !again,
        untilRest: again === true,
        onRandomNumber: () => {
          drawn = true;
        },
        onNoLeader: (eligible) => meter.vacant(eligible),
      };
      const result = runProtocol(protocol, withSeed(cluster, seed), options, emit, observer, initialState);
      const trace = { header, events, result };
      const summary = presenter.summary(trace);
      const acknowledged = summary.write === "committed-lost" ? writes?.countLost(trace) : undefined;
      return {
        run: meter.finish(result, { ...summary, eligible: result.eligible }),
        drawn,
        refusedSteps: refused.steps,
        leaderStops: meter.leaderStops,
        lostWrites: acknowledged ? { acknowledged, possibly: 0 } : undefined,
      };
    },
  };
}
