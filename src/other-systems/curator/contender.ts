/**
 * One server that runs Curator 5.9's LeaderLatch or LeaderSelector. It creates an ephemeral sequential znode. The
 * lowest number leads, and every other server watches the znode just before its own.
 *
 * A leader steps down when its connection is SUSPENDED (StandardConnectionStateErrorPolicy). A LeaderSelector only
 * interrupts the application, which is assumed to stop leading (LeaderSelectorListenerAdapter).
 *
 * Left out: with a new session, real Curator checks whether its old znode still exists before creating one.
 */
import type { ActorState, Effect, Input } from "../protocol-runner/protocol.ts";
import * as zk from "../zookeeper-clients/client.ts";
import type { Reply, Request } from "../zookeeper-clients/model.ts";
import { initialSession } from "../zookeeper-clients/service.ts";
import { type CuratorEvent, type CuratorOptions, isSelector, parentPath, pathPrefix } from "./model.ts";

export type CuratorMessage = Request | Reply;

export interface Contender {
  readonly kind: "contender";
  readonly sid: number;
  readonly options: CuratorOptions;
  readonly client: zk.Client;
  readonly role: ActorState;
  readonly znodePath: string | null;
  /** True while a create request is unanswered. */
  readonly creating: boolean;
  /** The znode that this server watches while it waits. */
  readonly predecessor: { readonly path: string; readonly owner: number | null } | null;
  /** How often this server has become leader in the current scenario step. */
  readonly turns: number;
}

export function newContender(sid: number, options: CuratorOptions): Contender {
  return {
    kind: "contender",
    sid,
    options,
    client: zk.newClient(options.sessionTimeout),
    role: "DOWN",
    znodePath: null,
    creating: false,
    predecessor: null,
    turns: 0,
  };
}

/** Returns the queue of a scenario that starts with a leader: the leader first, then the others by sid. */
export function initialQueue(options: CuratorOptions, leader: number, up: readonly number[]) {
  const owners = [leader, ...up.filter((sid) => sid !== leader)];
  return owners.map((owner, place) => ({ owner, path: pathPrefix(options) + String(place).padStart(10, "0") }));
}

/** Handles one input. It changes a copy of the server's state, so the protocol stays a pure function. */
export class ContenderStep {
  readonly state: { -readonly [K in keyof Contender]: Contender[K] };
  readonly effects: Effect<CuratorMessage, CuratorEvent>[] = [];

  constructor(before: Contender) {
    this.state = { ...before };
  }

  handle(input: Input<CuratorMessage>): this {
    const { client, effects, sessionChange, replies } = zk.clientStep(this.state.client, input);
    this.state.client = client;
    this.effects.push(...effects);
    if (input.kind === "initial-leader") this.#startInQueue(input.leader, input.up);
    if (input.kind === "start") this.#become("LOOKING", input.reason);
    if (input.kind === "timer" && input.name === "turn") this.#endTurn();
    if (input.kind === "command" && input.name === "close") this.#close(input.argument);
    if (input.kind === "release") this.#resumeTurns();
    if (sessionChange) this.#onSessionChange(sessionChange);
    for (const reply of replies) this.#onReply(reply);
    return this;
  }

  #startInQueue(leader: number, up: readonly number[]) {
    const me = this.state;
    const { client, effects } = zk.clientWithLeader(me.options.sessionTimeout, initialSession(up, me.sid));
    const queue = initialQueue(me.options, leader, up);
    const place = queue.findIndex(({ owner }) => owner === me.sid);
    me.client = client;
    me.znodePath = queue[place]?.path ?? null;
    me.predecessor = queue[place - 1] ?? null;
    me.role = place === 0 ? "LEADING" : "FOLLOWING";
    this.effects.push(...effects);
    if (place === 0 && isSelector(me.options)) this.#startTurnTimer();
  }

  #onSessionChange(change: zk.SessionChange) {
    const me = this.state;
    if (me.role === "OBSERVING") {
      // A server that left while it was disconnected still has its znode (LockInternals.deleteOurPathQuietly).
      if (change === "reconnected") this.#deleteZnode();
      if (change === "expired") me.znodePath = null;
      return;
    }
    switch (change) {
      case "connected":
        return this.#createZnode();
      case "suspended":
        if (isSelector(me.options) || me.role === "LEADING") this.#stepBack("suspended");
        return;
      case "reconnected":
        if (me.creating) return;
        // A selector loses its place. A latch keeps it, and checks whether it leads (LeaderLatch.handleStateChange).
        return isSelector(me.options) ? this.#requeue() : this.#listQueue();
      case "expired":
        me.znodePath = null;
        me.creating = false;
        return this.#stepBack("session-expired");
    }
  }

  #onReply(reply: Reply) {
    const me = this.state;
    if (reply.kind === "created") {
      me.znodePath = reply.path;
      me.creating = false;
      if (me.role === "OBSERVING") this.#deleteZnode();
      else this.#listQueue();
    } else if (reply.kind === "names") {
      this.#checkLeadership(reply.names);
    } else if ("path" in reply && reply.path === me.predecessor?.path) {
      const isGone = reply.kind === "watch" || (reply.kind === "failed" && reply.request === "get");
      if (isGone) this.#listQueue();
      if (reply.kind === "znode") {
        me.predecessor = { path: reply.path, owner: reply.znode?.owner ?? null };
        this.#become("FOLLOWING", "behind");
      }
    }
  }

  /** Leads if this server's znode is the lowest, and otherwise watches the one before (LeaderLatch.checkLeadership). */
  #checkLeadership(names: readonly string[]) {
    const { znodePath, options, client } = this.state;
    if (znodePath === null) return;
    const paths = names.map((name) => `${parentPath(options)}/${name}`).sort();
    const place = paths.indexOf(znodePath);
    const path = paths[place - 1];
    if (place === 0) return this.#lead();
    if (path === undefined || client.session === null) return;
    this.state.predecessor = { path, owner: null };
    this.#send({ kind: "get", session: client.session, path, watch: true });
  }

  #lead() {
    const me = this.state;
    if (me.role === "LEADING") return;
    me.predecessor = null;
    this.#become("LEADING", "lowest");
    if (!isSelector(me.options)) return;
    this.#emit({ type: "turn", sid: me.sid, change: "begins" });
    // Turns would go on forever, so only the first one gets a timer. The second lasts until the next scenario step.
    me.turns++;
    if (me.turns === 1) this.#startTurnTimer();
  }

  #resumeTurns() {
    if (this.state.role === "LEADING" && this.state.turns > 1) this.#startTurnTimer();
    this.state.turns = 0;
  }

  /** Follows LeaderSelector.doWork. */
  #endTurn() {
    const { role, sid, options } = this.state;
    if (role !== "LEADING") return;
    this.#emit({ type: "turn", sid, change: "ends" });
    this.#become(options.autoRequeue ? "LOOKING" : "OBSERVING", "turn-over");
    this.#requeue();
  }

  #stepBack(reason: "suspended" | "session-expired" | "closed") {
    const { role, sid, options } = this.state;
    if (role === "LEADING" && isSelector(options)) {
      this.#emit({ type: "turn", sid, change: "interrupted" });
      this.effects.push({ kind: "cancel", name: "turn" });
    }
    this.state.predecessor = null;
    const stays = reason !== "closed" && (!isSelector(options) || options.autoRequeue);
    this.#become(stays ? "LOOKING" : "OBSERVING", reason);
  }

  /** Follows LeaderLatch.internalClose. The client forgets its watcher, but ZooKeeper keeps the watch (checkWatches). */
  #close(sids: unknown) {
    if (!Array.isArray(sids) || !sids.includes(this.state.sid)) return;
    this.#stepBack("closed");
    this.#deleteZnode();
  }

  #requeue() {
    this.#deleteZnode();
    if (this.state.options.autoRequeue) this.#createZnode();
  }

  #createZnode() {
    const { client, sid, options } = this.state;
    const { session } = client;
    if (session === null) return;
    const path = pathPrefix(options);
    this.state.creating = true;
    this.#send({ kind: "create", session, path, data: String(sid), ephemeral: true, sequential: true });
  }

  #deleteZnode() {
    const { client, znodePath } = this.state;
    if (client.session === null || znodePath === null) return;
    this.state.znodePath = null;
    this.state.predecessor = null;
    this.#send({ kind: "delete", session: client.session, path: znodePath });
  }

  #listQueue() {
    const { session } = this.state.client;
    if (session !== null) this.#send({ kind: "children", session, path: parentPath(this.state.options), watch: false });
  }

  #become(to: Exclude<ActorState, "DOWN">, reason: string) {
    const { role: from, sid } = this.state;
    if (from === to) return;
    this.state.role = to;
    this.#emit({ type: "state", sid, from, to, reason });
  }

  #startTurnTimer() {
    this.effects.push({ kind: "timer", name: "turn", ms: this.state.options.turnMs });
  }

  #send(message: Request) {
    this.effects.push({ kind: "send", to: "zookeeper", message });
  }

  #emit(event: CuratorEvent) {
    this.effects.push({ kind: "event", event });
  }
}
