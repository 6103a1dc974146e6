import type { Notification } from "../election/vote.ts";
import type { Network as Conditions, LinkEnds } from "../scenario/model/cluster.ts";
import { EventQueue } from "./event-queue.ts";
import type { Links } from "./network-links.ts";
import { createSeededRandom } from "./seeded-random.ts";
import { Channels } from "./tcp-channel.ts";

/** A notification that is on its way to one or more servers. `from` and `to` are server indexes, not sids. */
export interface Delivery {
  readonly from: number;
  readonly to: readonly number[];
  readonly notification: Notification;
}

/** Called for each notification sent. `lost` is true if the network drops it. */
export type OnSend = (to: number, notification: Notification, lost: boolean) => void;

interface Outbox {
  /** What the server is about to send: at most one broadcast, and direct replies by recipient. */
  broadcast: Notification | undefined;
  direct: Map<number, Notification> | undefined;
  /** By recipient: the notification that waits for a connection. */
  readonly unsent: (Notification | undefined)[];
  readonly lastSent: (Notification | undefined)[];
}

function emptyOutbox(): Outbox {
  return { broadcast: undefined, direct: undefined, unsent: [], lastSent: [] };
}

/**
 * Simulates the connections that carry votes (QuorumCnxManager). A server queues only its newest notification for each
 * recipient. After reconnecting, it sends its last notification again.
 */
export class Network {
  readonly #sids: readonly number[];
  readonly #channels: Channels<number>;
  /** True if the network drops some votes at random. */
  readonly lossy: boolean;
  readonly #up: boolean[];
  readonly #paused: boolean[];
  #groups: ReadonlySet<number>[] | null = null;
  #links: Links | null;
  readonly #outboxes: Outbox[];
  readonly #allVoters: ReadonlySet<number>;
  /** By sender: the voters in its member list, which get its broadcasts. */
  readonly #voters: ReadonlySet<number>[];
  #dirty = false;
  readonly #inFlight = new EventQueue<Delivery>();

  /**
   * @param sids the sid of each server, by index
   * @param voters the indexes of the servers that receive broadcasts
   * @param links per-link conditions, or null if all links are the same
   */
  constructor(sids: readonly number[], voters: readonly number[], conditions: Conditions, links: Links | null) {
    const size = sids.length;
    this.#sids = sids;
    this.#links = links;
    const conditionsOf = links && ((from: number, to: number) => links.conditions(this.#sid(from), this.#sid(to)));
    this.#channels = new Channels(conditions, createSeededRandom(conditions.seed), conditionsOf ?? undefined);
    this.lossy = (conditions.loss > 0 && conditions.loss < 1) || links?.isLossy === true;
    this.#up = new Array(size).fill(false);
    this.#paused = new Array(size).fill(false);
    this.#allVoters = new Set(voters);
    this.#voters = new Array(size).fill(this.#allVoters);
    this.#outboxes = sids.map(emptyOutbox);
  }

  setVoters(server: number, voters: readonly number[]): void {
    this.#voters[server] = new Set(voters);
  }

  #votersOf(server: number): ReadonlySet<number> {
    return this.#voters[server] ?? this.#allVoters;
  }

  #outboxOf(server: number): Outbox {
    const outbox = this.#outboxes[server];
    if (!outbox) throw new Error(`no server at index ${server}`);
    return outbox;
  }

  #sid(server: number): number {
    const sid = this.#sids[server];
    if (sid === undefined) throw new Error(`no server at index ${server}`);
    return sid;
  }

  /** Checks whether the link from `from` to `to` is intact, regardless of whether the servers are up. */
  isLinkIntact(from: number, to: number): boolean {
    return this.#isReachableWith(this.#groups, this.#links, from, to);
  }

  #isReachableWith(
    groups: readonly ReadonlySet<number>[] | null,
    links: Links | null,
    from: number,
    to: number,
  ): boolean {
    if (groups !== null && !groups.some((group) => group.has(from) && group.has(to))) return false;
    return links === null || links.carries(this.#sid(from), this.#sid(to));
  }

  /** Connects a starting server to every reachable server, in both directions. It calls no voter that it does not list. */
  open(server: number): void {
    this.#up[server] = true;
    for (const other of this.#sids.keys()) {
      if (!this.#calls(server, other)) continue;
      this.#connect(server, other);
      this.#connect(other, server);
    }
  }

  /** An observer calls the server, which comes to the same. */
  #calls(server: number, other: number): boolean {
    return this.#votersOf(server).has(other) || !this.#allVoters.has(other);
  }

  /** Calls the voters that have started without calling this server (QuorumCnxManager.connectAll). */
  connectAll(server: number): void {
    for (const to of this.#votersOf(server)) if (!this.#calls(to, server)) this.#connect(server, to);
  }

  /** Disconnects a crashed server. Its send queue is lost, and so are notifications travelling to or from it. */
  close(server: number): void {
    this.#up[server] = false;
    this.#paused[server] = false;
    this.#outboxes[server] = emptyOutbox();
    this.#drop((from, to) => from === server || to === server);
  }

  /** Pauses a server without closing its connections. It sends nothing until it resumes. */
  pause(server: number): void {
    this.#paused[server] = true;
  }

  resume(server: number): void {
    this.#paused[server] = false;
    this.#dirty = true;
  }

  /** Partitions the network: only servers in the same group reach each other. Notifications between groups are lost. */
  partition(groups: readonly ReadonlySet<number>[]): void {
    this.#change([...groups], this.#links);
    this.#drop((from, to) => !this.isLinkIntact(from, to));
  }

  cut(links: readonly LinkEnds[]): void {
    this.#change(this.#groups, this.#links?.cut(links) ?? null);
    this.#drop((from, to) => !this.isLinkIntact(from, to));
  }

  /** Ends the network partition and restores the links that the scenario's `cut` steps have cut. */
  heal(): void {
    this.#change(null, this.#links?.healed() ?? null);
  }

  #drop(matches: (from: number, to: number) => boolean): void {
    this.#inFlight.replace((delivery) => {
      const to = delivery.to.filter((server) => !matches(delivery.from, server));
      return to.length > 0 ? { ...delivery, to } : undefined;
    });
  }

  /** Opens the connections that the change makes possible. */
  #change(groups: ReadonlySet<number>[] | null, links: Links | null): void {
    const oldGroups = this.#groups;
    const oldLinks = this.#links;
    this.#groups = groups;
    this.#links = links;
    for (const from of this.#sids.keys()) {
      for (const to of this.#sids.keys()) {
        const isWanted = this.#calls(from, to) || this.#calls(to, from);
        if (isWanted && !this.#isReachableWith(oldGroups, oldLinks, from, to)) this.#connect(from, to);
      }
    }
  }

  #connect(from: number, to: number): void {
    if (this.#linked(from, to)) this.#resend(from, to);
  }

  #linked(from: number, to: number): boolean {
    return this.#up[from] === true && this.#up[to] === true && this.isLinkIntact(from, to);
  }

  /** Returns the newest notification from one server to another, even if it is still waiting for a connection. */
  lastSent(from: number, to: number): Notification | undefined {
    const { unsent, lastSent } = this.#outboxOf(from);
    return unsent[to] ?? lastSent[to];
  }

  /** A new connection gets the latest notification again (SendWorker.run). */
  #resend(from: number, to: number): void {
    const notification = this.lastSent(from, to);
    if (notification && !this.#hasQueued(from, to)) this.queue(from, to, notification);
  }

  #hasQueued(from: number, to: number): boolean {
    const { broadcast, direct } = this.#outboxOf(from);
    return (broadcast !== undefined && this.#votersOf(from).has(to)) || direct?.has(to) === true;
  }

  /** Queues a notification for one server, replacing any that has not been sent yet. */
  queue(from: number, to: number, notification: Notification): void {
    const outbox = this.#outboxOf(from);
    outbox.direct ??= new Map();
    outbox.direct.set(to, notification);
    this.#dirty = true;
  }

  /** Queues a notification for every other voter, replacing any that have not been sent yet. */
  broadcast(from: number, notification: Notification): void {
    const outbox = this.#outboxOf(from);
    outbox.broadcast = notification;
    if (outbox.direct) for (const to of this.#votersOf(from)) outbox.direct.delete(to);
    this.#dirty = true;
  }

  /** Checks whether the send queue to at least one other voter is empty (QuorumCnxManager.haveDelivered). */
  haveDelivered(from: number): boolean {
    const { unsent } = this.#outboxOf(from);
    for (const to of this.#votersOf(from)) if (to !== from && unsent[to] === undefined) return true;
    return false;
  }

  get hasUnsent(): boolean {
    return this.#dirty;
  }

  /** Sends the queued notifications on every open connection, in sender order. */
  flush(now: number, onSend: OnSend | undefined): void {
    this.#dirty = false;
    for (const from of this.#sids.keys()) {
      if (this.#paused[from]) continue;
      const outbox = this.#outboxOf(from);
      const { broadcast, direct } = outbox;
      if (broadcast) {
        outbox.broadcast = undefined;
        this.#sendToVoters(now, from, broadcast, direct, onSend);
      }
      if (!direct) continue;
      outbox.direct = undefined;
      for (const [to, notification] of direct) {
        if (!broadcast || !this.#votersOf(from).has(to)) this.#sendOne(now, from, to, notification, onSend);
      }
    }
  }

  /** On links with a constant latency, copies that arrive at the same time are queued as one entry. */
  #sendToVoters(
    now: number,
    from: number,
    broadcast: Notification,
    direct: ReadonlyMap<number, Notification> | undefined,
    onSend: OnSend | undefined,
  ): void {
    const together = new Map<number, number[]>();
    for (const to of this.#votersOf(from)) {
      if (to === from) continue;
      const other = direct?.get(to);
      const channel = this.#channels.between(from, to);
      if (other || !channel.hasConstantLatency) this.#sendOne(now, from, to, other ?? broadcast, onSend);
      else if (this.#recordSend(from, to, broadcast, onSend)) {
        const due = channel.arrival(now);
        const others = together.get(due);
        if (others) others.push(to);
        else together.set(due, [to]);
      }
    }
    for (const [due, to] of together) this.#inFlight.add(due, { from, to, notification: broadcast });
  }

  #sendOne(now: number, from: number, to: number, notification: Notification, onSend: OnSend | undefined): void {
    if (!this.#recordSend(from, to, notification, onSend)) return;
    this.#inFlight.add(this.#channels.between(from, to).arrival(now), { from, to: [to], notification });
  }

  /** Returns false if the network drops the notification, or if there is no connection. It is then kept for later. */
  #recordSend(from: number, to: number, notification: Notification, onSend: OnSend | undefined): boolean {
    const { unsent, lastSent } = this.#outboxOf(from);
    if (!this.#linked(from, to)) {
      unsent[to] = notification;
      return false;
    }
    unsent[to] = undefined;
    lastSent[to] = notification;
    const lost = this.#channels.between(from, to).losesPacket();
    onSend?.(to, notification, lost);
    return !lost;
  }

  makeFast(): void {
    this.#channels.makeFast();
  }

  nextArrival(): number {
    return this.#inFlight.next();
  }

  inFlight(): Delivery[] {
    return this.#inFlight.items();
  }

  /** Makes all notifications in flight arrive later. */
  delay(ms: number): void {
    const due: [number, Delivery[]][] = [];
    while (this.nextArrival() < Number.POSITIVE_INFINITY) due.push([this.nextArrival(), this.arrivals()]);
    for (const [time, deliveries] of due) for (const delivery of deliveries) this.#inFlight.add(time + ms, delivery);
  }

  /** Removes and returns the notifications that arrive next, in the order they were sent. */
  arrivals(): Delivery[] {
    return this.#inFlight.take();
  }
}
