import type { Cluster, Network } from "../../scenario/model/cluster.ts";
import { defaultNetwork } from "../../scenario/model/defaults.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import type { Header, ResultEvent, TraceEvent } from "../../trace/format/events.ts";
import { serverKey } from "./deduplicate-server-states.ts";
import type { ElectionModel } from "./election-state-space.ts";
import type { ElectionStart } from "./find-election.ts";
import type { CheckViolation, PropertyName } from "./result-types.ts";
import { runWithManualElection } from "./simulate-order.ts";

/**
 * A run that violates a checked property, with its trace. The trace continues after the violation, until the cluster is
 * stable.
 */
export interface Counterexample extends CheckViolation {
  readonly trace: { readonly header: Header; readonly events: readonly TraceEvent[]; readonly result: ResultEvent };
}

/**
 * Builds the trace of a run that violates a property, by replaying the model checker's actions in the simulation.
 *
 * @throws Error if the simulation and the model disagree about a server's state, which is a bug
 */
export function buildCounterexample(
  cluster: Cluster,
  start: ElectionStart,
  model: ElectionModel,
  property: PropertyName,
  path: readonly number[],
): Counterexample {
  // The title and the expected result describe the scenario's normal run, not the counterexample.
  const { title, expect, ...scenario } = cluster;
  const actions = path.map((action) => model.describe(action));
  const sids = start.servers.map(({ state }) => state.self.sid);
  const state = model.initial.slice();
  const { events, result, steps, value } = runWithManualElection(scenario, start.position, (election) => {
    for (const action of path) {
      model.apply(state.slice(), action, state);
      election.perform(model.describe(action));
      sids.forEach((sid, server) => {
        const [real, expected] = [election.nodeOf(sid).fle, model.serverIn(state, server)?.state];
        if ((real ? serverKey(real) : "") === (expected ? serverKey(expected) : "")) return;
        throw new Error(`server ${sid} of the simulation differs from the model of check`);
      });
    }
    return election.events.length;
  });
  const decisions = sids.flatMap((sid, server) => {
    const leader = model.serverIn(state, server)?.leader;
    return leader === undefined ? [] : [{ sid, leader }];
  });
  const check = { property, step: start.position.step + 1, line: value + 1 };
  const header = { ...traceHeader({ ...scenario, steps, network: keepOnlyCuts(cluster.network) }), check };
  return { property, steps: path.length, actions, decisions, trace: { header, events, result } };
}

/** Keeps only the broken links, because the model checker decides when each message arrives. */
function keepOnlyCuts({ cut = [], slow = [] }: Network): Network {
  const dead = [...cut, ...slow.filter(({ loss }) => loss === 1).map(({ latency, loss, ...ends }) => ends)];
  return { ...defaultNetwork, ...(dead.length > 0 && { cut: dead }) };
}
