import { InputError } from "../errors/input-error.ts";
import type { Cluster } from "../scenario/model/cluster.ts";
import { hasOwnLists } from "../trace/cluster/member-lists.ts";
import { LivelockDetector } from "./livelock-detector.ts";
import { isRandomNetwork } from "./network-links.ts";
import type { ReplyLoop } from "./reply-loop.ts";
import type { SimulatedEnsemble } from "./simulated-ensemble.ts";
import type { Node } from "./simulated-server.ts";

/** An election is stalled if it makes no progress while each vote and its reply get through this many times. */
export const stalledAfterResends = 200;

/**
 * With differing member lists, each resent vote can give its sender a quorum that the reply of a leader takes away
 * again. After this many resends without progress, the step ends as one that repeats.
 */
const futileAfterResends = 10;

/** Notices that a step would never end: its election makes no progress, or the same things happen again and again. */
export class EndlessStepDetector {
  /** Set once the step only repeats. `repeats` is the time between repetitions, in ms. */
  repetition: { readonly repeats: number } | ReplyLoop | undefined;
  readonly #ensemble: SimulatedEnsemble;
  readonly #beginMs: number;
  readonly #stalledAfterMs: number;
  readonly #futileAfterMs: number;
  #checkedAbandonedLeaders: number;
  #livelocks: LivelockDetector | undefined;

  /** @param throwsOnStall whether `check` throws if the election is stalled */
  constructor(ensemble: SimulatedEnsemble, throwsOnStall: boolean) {
    const { cluster } = ensemble;
    this.#ensemble = ensemble;
    this.#beginMs = ensemble.clock.now;
    this.#stalledAfterMs = throwsOnStall ? resendsMs(cluster, stalledAfterResends) : Number.POSITIVE_INFINITY;
    this.#futileAfterMs = hasOwnLists(cluster) ? resendsMs(cluster, futileAfterResends) : Number.POSITIVE_INFINITY;
    this.#checkedAbandonedLeaders = ensemble.abandonedLeaders;
  }

  /** Call it after the events of each moment. */
  check(): void {
    const { cluster, clock, progress } = this.#ensemble;
    const idleMs = clock.now - Math.max(this.#beginMs, progress.lastProgressMs);
    if (idleMs > this.#stalledAfterMs) throw new InputError([{ fault: ["unsettled", progress.inputs, clock.now] }]);
    const loop = this.#followReplyLoop();
    let repeats = idleMs > this.#futileAfterMs ? cluster.timing.maxNotificationInterval : undefined;
    if (this.#suspectsLivelock()) {
      this.#livelocks ??= createLivelockDetector(this.#ensemble);
      repeats = this.#livelocks.check(clock.now);
    }
    this.repetition = repeats === undefined ? loop : { repeats };
  }

  #followReplyLoop(): ReplyLoop | undefined {
    const { connections, progress } = this.#ensemble;
    if (connections.nextArrival() < Number.POSITIVE_INFINITY) return undefined;
    return progress.followReplyLoop(Math.min(connections.nextDeadline(), connections.nextAckTimeout()));
  }

  /** It is normal for each server to leave its leader once in a step. Each further time gets one check. */
  #suspectsLivelock(): boolean {
    const { abandonedLeaders, nodes } = this.#ensemble;
    if (abandonedLeaders === this.#checkedAbandonedLeaders) return false;
    this.#checkedAbandonedLeaders = abandonedLeaders;
    return abandonedLeaders > nodes.length;
  }
}

/** Returns a time in which every timeout expires at least twice. */
export function quietMsOf({ timing }: Cluster): number {
  const { tickTime, initLimit, syncLimit, maxNotificationInterval } = timing;
  return 2 * Math.max(maxNotificationInterval, tickTime * Math.max(initLimit, syncLimit));
}

function resendsMs(cluster: Cluster, resends: number): number {
  const { network } = cluster;
  const links = [network, ...(network.slow ?? [])];
  const latencyMs = Math.max(...links.flatMap(({ latency }) => latency?.max ?? []));
  const worstLoss = Math.max(...links.flatMap(({ loss }) => loss ?? []));
  return (resends * (quietMsOf(cluster) / 2 + latencyMs)) / (1 - worstLoss) ** 2;
}

function createLivelockDetector({ cluster, nodes, network, connections }: SimulatedEnsemble): LivelockDetector {
  const { tickTime, initLimit, syncLimit } = cluster.timing;
  const longestMs = tickTime * Math.max(initLimit, syncLimit);
  const carries = (from: Node, to: Node) => network.isLinkIntact(from.index, to.index);
  return new LivelockDetector(
    nodes,
    (a, b) => carries(a, b) || carries(b, a),
    (node) => connections.timeUntilTimeout(node),
    isRandomNetwork(cluster.network) ? 2 * longestMs : undefined,
  );
}
