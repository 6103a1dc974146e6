/**
 * A naive search of three servers without data, to compare `check` with. It shares only the election step with the
 * product. It has no ids and no caches: every state is a tree of objects, and its key is a long string.
 */

import type { ElectionInput } from "../../../src/core/election/effects.ts";
import { type ElectionState, newServer, proposalNotification } from "../../../src/core/election/election-state.ts";
import { stepElection } from "../../../src/core/election/fast-leader-election.ts";
import { QuorumVerifier } from "../../../src/core/election/quorum.ts";
import type { Notification } from "../../../src/core/election/vote.ts";

export interface NaiveBounds {
  readonly wait?: "any" | "own" | "all";
  readonly slow?: number;
  readonly faults?: { readonly loss?: number; readonly timeout?: number; readonly crash?: number };
}

interface World {
  /** The state of each server by sid. A crashed server is null. */
  servers: Record<number, ElectionState | null>;
  /** The notifications in transit on each link. The key "12" is the link from S1 to S2. */
  queues: Record<string, readonly Notification[]>;
  lastSent: Record<string, Notification | undefined>;
  slow: readonly string[];
  loss: number;
  timeout: number;
  crash: number;
}

const sids = [1, 2, 3];
const links = ["12", "13", "21", "23", "31", "32"];
const verifier = new QuorumVerifier(sids.map((sid) => ({ sid, weight: 1, group: 0 })));
const timing = { minNotificationInterval: 200, maxNotificationInterval: 60_000, finalizeWait: 200 };

function push(world: World, link: string, message: Notification): void {
  world.lastSent[link] = message;
  if (world.servers[Number(link[1])]) world.queues[link] = [...(world.queues[link] ?? []), message];
}

function feed(world: World, sid: number, input: ElectionInput): void {
  const { state, effects } = stepElection(world.servers[sid] as ElectionState, input);
  world.servers[sid] = state;
  for (const effect of effects) {
    if (effect.kind === "answer") push(world, `${sid}${effect.to}`, effect.notification);
    if (effect.kind !== "broadcast") continue;
    const notification = proposalNotification(state);
    for (const to of sids) if (to !== sid) push(world, `${sid}${to}`, notification);
    feed(world, sid, { kind: "receive", notification });
  }
}

const freshServer = (sid: number) => newServer({ sid, verifier, canVote: true, ...timing }, 0);
const look: ElectionInput = { kind: "look", zxid: 0n, currentEpoch: 0 };

/** Returns every possible action, as text such as "deliver 1 from 2", with the world after it. */
function successors(world: World, { wait = "any", slow }: NaiveBounds): [string, World][] {
  const found: [string, World][] = [];
  const busy = links.filter((link) => world.queues[link]?.length);
  const add = (action: string, overtaken: readonly string[], change: (next: World) => void) => {
    const { servers, queues, lastSent } = world;
    const next = { ...world, servers: { ...servers }, queues: { ...queues }, lastSent: { ...lastSent } };
    if (slow !== undefined) next.slow = links.filter((link) => world.slow.includes(link) || overtaken.includes(link));
    change(next);
    if (next.slow.length <= (slow ?? 0) && Math.min(next.loss, next.timeout, next.crash) >= 0)
      found.push([action, next]);
  };
  for (const kind of ["deliver", "loss"]) {
    for (const link of busy) {
      const [notification, ...rest] = world.queues[link] as [Notification];
      const overtaken = world.slow.includes(link) ? [] : busy.filter((other) => other < link);
      add(`${kind} ${link[1]} from ${link[0]}`, overtaken, (next) => {
        next.queues[link] = rest;
        if (kind === "loss") next.loss--;
        else feed(next, Number(link[1]), { kind: "receive", notification });
      });
    }
  }
  for (const kind of ["decide", "timeout"]) {
    for (const sid of sids) {
      const server = world.servers[sid];
      if (server?.peerState !== "LOOKING" || server.finalizing !== (kind === "decide")) continue;
      if (busy.some((link) => wait === "all" || (wait === "own" && link.endsWith(String(sid))))) continue;
      add(`${kind} ${sid}`, busy, (next) => {
        if (kind === "timeout") next.timeout--;
        feed(next, sid, { kind: "timeout", delivered: true });
      });
    }
  }
  for (const sid of sids.filter((one) => world.servers[one])) {
    add(`crash ${sid}`, [], (next) => {
      next.crash--;
      next.servers[sid] = null;
      for (const link of links) if (link.includes(String(sid))) next.queues[link] = [];
      for (const to of sids) next.lastSent[`${sid}${to}`] = undefined;
    });
  }
  for (const sid of sids.filter((one) => !world.servers[one])) {
    add(`restart ${sid}`, [], (next) => {
      next.servers[sid] = freshServer(sid);
      for (const last of sids.flatMap((from) => world.lastSent[`${from}${sid}`] ?? []))
        push(next, `${last.from}${sid}`, last);
      feed(next, sid, look);
    });
  }
  return found;
}

/** Returns the key of a world. All zxids and peer epochs are 0, so a vote is only its leader. */
function keyOf({ servers, queues, lastSent, ...budget }: World): string {
  const text = (message?: Notification) =>
    message && [message.state, message.electionEpoch, message.vote.leader].join();
  const ofServer = (server: ElectionState) =>
    server.peerState === "LOOKING"
      ? [
          server.logicalClock,
          server.proposal.leader,
          server.finalizing,
          ...[0, 1, 2].flatMap((voter) => [text(server.recvset.get(voter)), text(server.outofelection.get(voter))]),
        ]
      : [server.peerState, server.current.electionEpoch, server.current.vote.leader];
  const mayBeResent = (link: string) => budget.crash > 0 || !servers[Number(link[1])];
  return JSON.stringify([
    Object.values(servers).map((server) => server && ofServer(server)),
    links.map((link) => [(queues[link] ?? []).map(text), mayBeResent(link) ? text(lastSent[link]) : undefined]),
    budget,
  ]);
}

export function exploreNaively(bounds: NaiveBounds) {
  const servers = Object.fromEntries(sids.map((sid) => [sid, freshServer(sid)]));
  const first: World = { servers, queues: {}, lastSent: {}, slow: [], loss: 0, timeout: 0, crash: 0, ...bounds.faults };
  for (const sid of sids) feed(first, sid, look);
  const queue: [World, string[]][] = [[first, []]];
  const seen = new Set([keyOf(first)]);
  const winners = new Set<number>();
  const shortest: Record<string, string[]> = {};
  let edges = 0;
  for (const [world, path] of queue) {
    const decided = Object.values(world.servers).flatMap((one) => (one && one.peerState !== "LOOKING" ? [one] : []));
    const leaders = decided.filter(({ peerState }) => peerState === "LEADING");
    for (const { self } of leaders) winners.add(self.sid);
    if (new Set(decided.map(({ current }) => current.vote.leader)).size > 1) shortest["agreement"] ??= path;
    if (leaders.length > 1) shortest["one-leader"] ??= path;
    for (const [action, next] of successors(world, bounds)) {
      edges++;
      const key = keyOf(next);
      if (!seen.has(key)) queue.push([next, [...path, action]]);
      seen.add(key);
    }
  }
  return { states: seen.size, edges, depth: queue.at(-1)?.[1].length, winners: [...winners].sort(), shortest };
}
