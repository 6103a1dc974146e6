import { RunMeter } from "../../compare/measure-simulation-run.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { withSeed } from "../../scenario/normalize/validate-network-settings.ts";
import { createInitialState } from "../../simulation/protocol-runner/initial-state.ts";
import type { RunListener } from "../../simulation/protocol-runner/listener.ts";
import { runProtocol } from "../../simulation/protocol-runner/run-protocol.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import type { ProtocolEvent } from "../../trace/format/protocol-events.ts";
import type { ProtocolModule } from "../api/define-protocol.ts";
import type { MeasuredRuns } from "../api/protocol-interface.ts";

export function createMeasuredRuns(
  { protocol, presenter }: ProtocolModule,
  cluster: Cluster,
  options: unknown,
): MeasuredRuns {
  const header = traceHeader(cluster);
  const initialState = createInitialState(protocol, cluster, options);
  return {
    run: (seed, again) => {
      let drawn = false;
      const meter = new RunMeter(cluster.leader);
      const events: ProtocolEvent[] = [];
      const emit = (event: ProtocolEvent) => {
        meter.add(event);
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
      const summary = presenter.summary({ header, events, result });
      return { run: meter.finish(result, { ...summary, eligible: result.eligible }), drawn };
    },
  };
}
