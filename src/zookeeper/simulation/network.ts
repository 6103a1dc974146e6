import type { Network as Conditions, LinkEnds } from "../../scenario/model/cluster.ts";
import { Channels } from "../../simulation/channel.ts";
import type { Links } from "../../simulation/links.ts";
import { createSeededRandom } from "../../simulation/random.ts";
import { Timeline } from "../../simulation/timeline.ts";
import type { Notification } from "../election/notification.ts";

/** A notification on its way, to all those that get it at the same time; servers are named by their index. */
export interface Delivery {
  readonly from: number;
  readonly to: readonly number[];
  readonly notification: Notification;
}

/** Told of each notification that leaves, and whether the network loses it. */
export type OnSend = (to: number, notification: Notification, lost: boolean) => void;

/** What one server wants sent when the instant is over: to every voter, and to single servers. */
interface Queued {
  broadcast: Notification | undefined;
  direct: Map<number, Notification> | undefined;
}

/**
 * The connections between servers, as QuorumCnxManager keeps them: one unsent notification per destination, of which
 * only the newest is kept; the last one sent goes out again when a connection is made anew and nothing is queued.
 */
export class Network {
  readonly #size: number;
  readonly #sids: readonly number[];
  readonly #channels: Channels<number>;
  /** Whether some votes may be lost for good, so that silence does not mean that all were heard. */
  readonly lossy: boolean;
  readonly #up: boolean[];
  readonly #paused: boolean[];
  #groups: ReadonlySet<number>[] | null = null;
  #links: Links | null;
  readonly #unsent: (Notification | undefined)[][] = [];
  readonly #lastSent: (Notification | undefined)[][] = [];
  /** By sender: what was queued since the last flush. A broadcast stands for one notification to every voter. */
  readonly #queued: Queued[] = [];
  readonly #voters: readonly number[];
  readonly #isVoter: boolean[];
  #dirty = false;
  readonly #inFlight = new Timeline<Delivery>();

  /**
   * @param sids those of the servers, by their indexes
   * @param voters indexes of those that a broadcast reaches
   * @param links what single ones are like; null: all are alike
   */
  constructor(sids: readonly number[], voters: readonly number[], conditions: Conditions, links: Links | null) {
    const size = sids.length;
    this.#size = size;
    this.#sids = sids;
    this.#links = links;
    const conditionsOf = links && ((from: number, to: number) => links.conditions(this.#sid(from), this.#sid(to)));
    this.#channels = new Channels(conditions, createSeededRandom(conditions.seed), conditionsOf ?? undefined);
    this.lossy = (conditions.loss > 0 && conditions.loss < 1) || links?.isLossy === true;
    this.#up = new Array(size).fill(false);
    this.#paused = new Array(size).fill(false);
    this.#voters = voters;
    this.#isVoter = new Array(size).fill(false);
    for (let server = 0; server < size; server++) this.#reset(server);
    for (const voter of voters) this.#isVoter[voter] = true;
  }

  #reset(server: number): void {
    this.#unsent[server] = [];
    this.#lastSent[server] = [];
    this.#queued[server] = { broadcast: undefined, direct: undefined };
  }

  #sid(server: number): number {
    return this.#sids[server] ?? -1;
  }

  /** Whether the network lets anything from one server to the other, up or not. */
  carries(from: number, to: number): boolean {
    if (this.#groups === null && this.#links === null) return true;
    return this.#carriesAmong(this.#groups, this.#links, from, to);
  }

  #carriesAmong(groups: readonly ReadonlySet<number>[] | null, links: Links | null, from: number, to: number): boolean {
    if (groups !== null && !groups.some((group) => group.has(from) && group.has(to))) return false;
    return links === null || links.carries(this.#sid(from), this.#sid(to));
  }

  /** The process starts: it connects to all it can reach, and they to it. */
  open(server: number): void {
    this.#up[server] = true;
    for (let other = 0; other < this.#size; other++) {
      this.#connect(server, other);
      this.#connect(other, server);
    }
  }

  /** The process is gone, with what it had queued and what was in flight to and from it. */
  close(server: number): void {
    this.#up[server] = false;
    this.#paused[server] = false;
    this.#reset(server);
    this.#drop((from, to) => from === server || to === server);
  }

  /** The process stops, its connections open: what it would send on one made anew leaves when it goes on. */
  pause(server: number): void {
    this.#paused[server] = true;
  }

  resume(server: number): void {
    this.#paused[server] = false;
    this.#dirty = true;
  }

  /** Only servers that share a group reach each other from now on; what is in flight between others is lost. */
  partition(groups: readonly ReadonlySet<number>[]): void {
    this.#change([...groups], this.#links);
    this.#drop((from, to) => !this.carries(from, to));
  }

  /** Nothing gets over these links any more; what is in flight there is lost. */
  cut(links: readonly LinkEnds[]): void {
    this.#change(this.#groups, this.#links?.cut(links) ?? null);
    this.#drop((from, to) => !this.carries(from, to));
  }

  /** Ends partitions, and what was cut since the beginning. */
  heal(): void {
    this.#change(null, this.#links?.healed() ?? null);
  }

  /** Loses what is in flight on the connections that match. */
  #drop(matches: (from: number, to: number) => boolean): void {
    this.#inFlight.replace((delivery) => {
      const to = delivery.to.filter((server) => !matches(delivery.from, server));
      return to.length > 0 ? { ...delivery, to } : undefined;
    });
  }

  /** Where something gets through that did not, connections are made anew. */
  #change(groups: ReadonlySet<number>[] | null, links: Links | null): void {
    const [oldGroups, oldLinks] = [this.#groups, this.#links];
    this.#groups = groups;
    this.#links = links;
    for (let from = 0; from < this.#size; from++) {
      for (let to = 0; to < this.#size; to++) {
        if (!this.#carriesAmong(oldGroups, oldLinks, from, to)) this.#connect(from, to);
      }
    }
  }

  /** One direction of a connection. */
  #connect(from: number, to: number): void {
    if (this.#linked(from, to)) this.#resend(from, to);
  }

  #linked(from: number, to: number): boolean {
    return from !== to && this.#up[from] === true && this.#up[to] === true && this.carries(from, to);
  }

  /** The start of SendWorker.run: what waits in the queue goes out, else the last one sent, again. */
  #resend(from: number, to: number): void {
    const notification = this.#unsent[from]?.[to] ?? this.#lastSent[from]?.[to];
    if (notification && !this.#hasQueued(from, to)) this.queue(from, to, notification);
  }

  /** Whether something newer waits: a process that has stopped sends it when it goes on. */
  #hasQueued(from: number, to: number): boolean {
    const queued = this.#queued[from];
    if (!queued) return false;
    return (queued.broadcast !== undefined && this.#isVoter[to] === true) || queued.direct?.has(to) === true;
  }

  /** Queues a notification for a destination, in place of one that has not left yet. */
  queue(from: number, to: number, notification: Notification): void {
    const queued = this.#queued[from];
    if (!queued) return;
    queued.direct ??= new Map();
    queued.direct.set(to, notification);
    this.#dirty = true;
  }

  /** Queues a notification for every voter but the sender, in place of what has not left yet. */
  broadcast(from: number, notification: Notification): void {
    const queued = this.#queued[from];
    if (!queued) return;
    queued.broadcast = notification;
    if (queued.direct) for (const to of this.#voters) queued.direct.delete(to);
    this.#dirty = true;
  }

  /** Whether anything ever left, or could leave, towards a voter (QuorumCnxManager.haveDelivered). */
  haveDelivered(from: number): boolean {
    return this.#voters.some((to) => to !== from && this.#unsent[from]?.[to] === undefined);
  }

  get hasUnsent(): boolean {
    return this.#dirty;
  }

  /** Sends what is queued on every connection that stands, in the order of the senders. */
  flush(now: number, onSend: OnSend | undefined): void {
    this.#dirty = false;
    for (let from = 0; from < this.#size; from++) {
      const queued = this.#queued[from];
      if (!queued || this.#paused[from]) continue;
      const { broadcast, direct } = queued;
      if (broadcast) {
        queued.broadcast = undefined;
        this.#sendToVoters(now, from, broadcast, direct, onSend);
      }
      if (!direct) continue;
      queued.direct = undefined;
      for (const [to, notification] of direct) {
        if (!broadcast || !this.#isVoter[to]) this.#launch(now, from, to, notification, onSend);
      }
    }
  }

  /** A broadcast; where every copy takes equally long, those that are alike travel as one. */
  #sendToVoters(
    now: number,
    from: number,
    broadcast: Notification,
    direct: ReadonlyMap<number, Notification> | undefined,
    onSend: OnSend | undefined,
  ): void {
    const together = new Map<number, number[]>();
    for (const to of this.#voters) {
      if (to === from) continue;
      const other = direct?.get(to);
      const channel = this.#channels.between(from, to);
      if (other || !channel.isSteady) this.#launch(now, from, to, other ?? broadcast, onSend);
      else if (this.#leaves(from, to, broadcast, onSend)) {
        const due = channel.arrival(now);
        const others = together.get(due);
        if (others) others.push(to);
        else together.set(due, [to]);
      }
    }
    for (const [due, to] of together) this.#inFlight.add(due, { from, to, notification: broadcast });
  }

  #launch(now: number, from: number, to: number, notification: Notification, onSend: OnSend | undefined): void {
    if (!this.#leaves(from, to, notification, onSend)) return;
    this.#inFlight.add(this.#channels.between(from, to).arrival(now), { from, to: [to], notification });
  }

  /** Whether a notification gets out and will arrive; one for which there is no connection stays queued. */
  #leaves(from: number, to: number, notification: Notification, onSend: OnSend | undefined): boolean {
    const unsent = this.#unsent[from];
    const lastSent = this.#lastSent[from];
    if (!unsent || !lastSent) return false;
    if (!this.#linked(from, to)) {
      unsent[to] = notification;
      return false;
    }
    unsent[to] = undefined;
    lastSent[to] = notification;
    const lost = this.#channels.between(from, to).loses();
    onSend?.(to, notification, lost);
    return !lost;
  }

  /** When the next notification arrives; Infinity when none is on its way. */
  nextArrival(): number {
    return this.#inFlight.next();
  }

  /** Takes the notifications that arrive next, in the order in which they left. */
  arrivals(): Delivery[] {
    return this.#inFlight.take();
  }
}
