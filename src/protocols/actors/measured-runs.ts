import { Measuring } from "../../compare/measure.ts";
import type { Cluster } from "../../scenario/cluster.ts";
import { withSeed } from "../../scenario/network.ts";
import type { Observer } from "../../simulation/actors/observer.ts";
import { openingOf } from "../../simulation/actors/opening.ts";
import { runProtocol } from "../../simulation/actors/run-protocol.ts";
import { traceHeader } from "../../simulation/header.ts";
import type { ProtocolEvent } from "../../trace/protocol-events.ts";
import type { Loaded } from "../loaded.ts";
import type { MeasuredRuns } from "../system.ts";

/** Runs one cluster again and again, for comparisons. */
export function measuredRuns({ protocol, presenter }: Loaded, cluster: Cluster, options: unknown): MeasuredRuns {
  const header = traceHeader(cluster);
  const opening = openingOf(protocol, cluster, options);
  return {
    run: (seed, again) => {
      let drawn = false;
      const measuring = new Measuring(cluster.leader);
      const events: ProtocolEvent[] = [];
      const emit = (event: ProtocolEvent) => {
        measuring.add(event);
        events.push(event);
      };
      const observer: Observer = {
        keepsEvents: true,
        messages: !again,
        untilRest: again === true,
        drawn: () => {
          drawn = true;
        },
        vacant: (eligible) => measuring.vacant(eligible),
      };
      const result = runProtocol(protocol, withSeed(cluster, seed), options, emit, observer, opening);
      const summary = presenter.summary({ header, events, result });
      return { run: measuring.finish(result, { ...summary, eligible: result.eligible }), drawn };
    },
  };
}
