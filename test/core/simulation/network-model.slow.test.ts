/** Compares the network for votes with a plain model that has one send queue for each pair of servers. */
import * as fc from "fast-check";
import { expect } from "vitest";
import type { Notification } from "../../../src/core/election/vote.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { defaultNetwork } from "../../../src/core/scenario/model/defaults.ts";
import { Network } from "../../../src/core/simulation/election-network.ts";
import { Links } from "../../../src/core/simulation/network-links.ts";
import { property, runs } from "../../support/property-runs.ts";
import { slowTest } from "../../support/tiers.ts";

/** Each server's sid is also its index. Server 3 is an observer. */
const servers = [0, 1, 2, 3];
const voters = [0, 1, 2];

/** One direction between two servers (QuorumCnxManager.SendWorker). Each notification is a number. */
interface Pair {
  readonly from: number;
  readonly to: number;
  queued?: number | undefined;
  /** The newest notification that has left the queue. */
  last?: number | undefined;
  /** Whether `last` found no connection. */
  waits?: boolean;
  inFlight: number[];
  isCut?: boolean;
  isPartitioned?: boolean;
}

class Model {
  readonly pairs: Pair[] = servers.flatMap((from) =>
    servers.filter((to) => to !== from).map((to) => ({ from, to, inFlight: [] })),
  );
  readonly up = new Set<number>();
  readonly paused = new Set<number>();
  readonly #lists: readonly number[][];

  constructor(lists: readonly number[][]) {
    this.#lists = lists;
  }

  toVoters(server: number): Pair[] {
    return this.pairs.filter(({ from, to }) => from === server && this.#lists[from]?.includes(to));
  }

  calls(from: number, to: number): boolean {
    return this.#lists[from]?.includes(to) || !voters.includes(to);
  }

  isConnected({ from, to, isCut, isPartitioned }: Pair): boolean {
    return this.up.has(from) && this.up.has(to) && !isCut && !isPartitioned;
  }

  reconnect(pair: Pair): void {
    if (this.isConnected(pair)) pair.queued ??= pair.last;
  }

  changeLinks(change: (pair: Pair) => Partial<Pair>): void {
    for (const pair of this.pairs) {
      const wasBroken = pair.isCut || pair.isPartitioned;
      Object.assign(pair, change(pair));
      if (pair.isCut || pair.isPartitioned) pair.inFlight = [];
      if (wasBroken && (this.calls(pair.from, pair.to) || this.calls(pair.to, pair.from))) this.reconnect(pair);
    }
  }
}

type Operation = (network: Network, model: Model, given: { a: number; b: number; id: number }) => void;

function notification(from: number, id: number): Notification {
  return { from, vote: { leader: id, zxid: 0n, peerEpoch: 0 }, electionEpoch: 1, state: "LOOKING", round: 1 };
}

const operations = {
  start(network, model, { a }) {
    network.open(a);
    model.up.add(a);
    for (const pair of model.pairs) {
      const { from, to } = pair;
      if ((from === a && model.calls(a, to)) || (to === a && model.calls(a, from))) model.reconnect(pair);
    }
  },
  crash(network, model, { a }) {
    network.close(a);
    model.up.delete(a);
    model.paused.delete(a);
    for (const pair of model.pairs) {
      if (pair.from === a) Object.assign(pair, { queued: undefined, last: undefined, waits: false });
      if (pair.from === a || pair.to === a) pair.inFlight = [];
    }
  },
  pause(network, model, { a }) {
    network.pause(a);
    model.paused.add(a);
  },
  resume(network, model, { a }) {
    network.resume(a);
    model.paused.delete(a);
  },
  partition(network, model, { a, b }) {
    const group = new Set([a, b]);
    network.partition([group, new Set(servers.filter((server) => !group.has(server)))]);
    model.changeLinks(({ from, to }) => ({ isPartitioned: group.has(from) !== group.has(to) }));
  },
  cut(network, model, { a, b }) {
    network.cut([{ from: a, to: b }]);
    model.changeLinks(({ from, to }) => (from === a && to === b ? { isCut: true } : {}));
  },
  heal(network, model) {
    network.heal();
    model.changeLinks(() => ({ isCut: false, isPartitioned: false }));
  },
  connectAll(network, model, { a }) {
    network.connectAll(a);
    for (const pair of model.toVoters(a)) if (!model.calls(pair.to, a)) model.reconnect(pair);
  },
  reply(network, model, { a, b, id }) {
    const pair = model.pairs.find(({ from, to }) => from === a && to === b);
    if (!pair) return;
    network.queue(a, b, notification(a, id));
    pair.queued = id;
  },
  broadcast(network, model, { a, id }) {
    network.broadcast(a, notification(a, id));
    for (const pair of model.toVoters(a)) pair.queued = id;
  },
  send(network, model) {
    if (network.hasUnsent) network.flush(0, undefined);
    expect(network.hasUnsent).toBe(false);
    for (const pair of model.pairs) {
      const { from, queued } = pair;
      if (queued === undefined || model.paused.has(from)) continue;
      Object.assign(pair, { queued: undefined, last: queued, waits: !model.isConnected(pair) });
      if (!pair.waits) pair.inFlight.push(queued);
    }
  },
} satisfies Record<string, Operation>;

type Name = keyof typeof operations;
const common: Name[] = ["send", "send", "send", "broadcast", "broadcast", "reply", "start", "heal"];
const server = fc.constantFrom(...servers);
const step = fc.tuple(fc.constantFrom(...(Object.keys(operations) as Name[]), ...common), server, server);
const memberLists = fc.array(fc.oneof(fc.constant(voters), fc.subarray(voters)), { minLength: 4, maxLength: 4 });

slowTest(
  "after any faults, the same notifications are in flight as with one queue for each pair",
  property,
  async () => {
    const links = Links.of({ network: { ...defaultNetwork, cut: [] }, steps: [] } as unknown as Cluster);
    const check = (lists: number[][], steps: [Name, number, number][]) => {
      const network = new Network(servers, voters, defaultNetwork, links);
      const model = new Model(lists);
      for (const [a, list] of lists.entries()) network.setVoters(a, list);
      for (const a of [0, 1, 3]) operations.start(network, model, { a, b: a, id: 0 });
      for (const [id, [name, a, b]] of steps.entries()) {
        operations[name](network, model, { a, b, id });
        const actual = network
          .inFlight()
          .flatMap(({ from, to, notification }) => to.map((one) => `${from}>${one}:${notification.vote.leader}`));
        const expected = model.pairs.flatMap(({ from, to, inFlight }) => inFlight.map((one) => `${from}>${to}:${one}`));
        expect(actual.sort().join()).toBe(expected.sort().join());
        expect(network.haveDelivered(a)).toBe(model.toVoters(a).some(({ waits }) => !waits));
      }
    };
    await fc.assert(fc.property(memberLists, fc.array(step, { minLength: 40, maxLength: 40 }), check), runs(100));
  },
);
