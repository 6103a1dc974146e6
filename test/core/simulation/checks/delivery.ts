/** Checks the `send` and `receive` events of a trace against what the simulated network may do to notifications. */
import { expect } from "vitest";
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import type { ReceiveEvent, SendEvent, StepEvent, TraceEvent } from "../../../../src/core/trace/format/events.ts";
import { stringifySorted } from "../../election/step-results.ts";
import { World } from "./reachability.ts";

interface Sent {
  readonly content: string;
  readonly t: number;
}

/** The notifications in transit from one server to another. */
interface Link {
  sent: Sent[];
  /**
   * True if the link was cut while its receiver was paused. No event then shows which notifications were lost and which
   * had already arrived.
   */
  unsure: boolean;
}

/**
 * Checks that time never goes back, and that each received notification was sent at least the latency earlier, in order
 * on its connection. Notifications may disappear only in a crash or a partition, or if they are marked as lost.
 */
export class DeliveryCheck {
  readonly #cluster: Cluster;
  readonly #world: World;
  readonly #links = new Map<string, Link>();
  #t = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#world = new World(cluster);
  }

  add(event: TraceEvent): void {
    expect(event.t).toBeGreaterThanOrEqual(this.#t);
    this.#t = event.t;
    if (event.type === "step") this.#step(event);
    else this.#world.add(event);
    if (event.type === "send") this.#send(event);
    if (event.type === "receive" && event.from !== event.sid) this.#receive(event);
  }

  /**
   * Checks at the end of the run that every notification has arrived, except for those sent to a paused or idle server.
   */
  finish(): void {
    for (const [key, { sent, unsure }] of this.#links) {
      const [, to = -1] = key.split(">").map(Number);
      if (!unsure && !this.#world.still(to)) expect({ key, sent }).toEqual({ key, sent: [] });
    }
  }

  #step(event: StepEvent): void {
    const paused = new Set([...this.#world.paused, ...this.#world.resting]);
    this.#world.add(event);
    for (const [key, link] of this.#links) {
      const [from = -1, to = -1] = key.split(">").map(Number);
      if (this.#world.linked(from, to)) continue;
      if (!this.#world.up.has(to)) this.#links.delete(key);
      else if (paused.has(to)) link.unsure = true;
      else link.sent = [];
    }
  }

  #send(event: SendEvent): void {
    expect(this.#world.linked(event.sid, event.to), `${event.sid} reaches ${event.to}`).toBe(true);
    expect(this.#world.paused.has(event.sid), `paused server ${event.sid} sends`).toBe(false);
    if (event.lost) expect(this.#cluster.network.loss).toBeGreaterThan(0);
    else this.#link(event.sid, event.to).sent.push({ content: content(event), t: event.t });
  }

  #receive(event: ReceiveEvent): void {
    const link = this.#link(event.from, event.sid);
    const at = link.unsure ? link.sent.findIndex((sent) => sent.content === content(event)) : 0;
    const sent = link.sent[at];
    expect(content(event), `server ${event.sid} hears what ${event.from} sent`).toBe(sent?.content);
    expect(event.t - (sent?.t ?? 0)).toBeGreaterThanOrEqual(this.#cluster.network.latency.min);
    if (!link.unsure) link.sent.shift();
  }

  #link(from: number, to: number): Link {
    const key = `${from}>${to}`;
    const link = this.#links.get(key) ?? { sent: [], unsure: false };
    this.#links.set(key, link);
    return link;
  }
}

function content({ electionEpoch, round, vote, state }: SendEvent | ReceiveEvent): string {
  return stringifySorted({ electionEpoch, round, vote, state });
}
