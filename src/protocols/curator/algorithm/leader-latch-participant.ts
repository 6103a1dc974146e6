/**
 * Simulates one server in a leader election with Apache Curator 5.9 (its LeaderLatch or LeaderSelector class).
 *
 * Each server creates an ephemeral sequential znode, so the servers form a queue. The server with the lowest number
 * leads. Every other server watches the znode just before its own.
 *
 * A leader steps down when its ZooKeeper connection is SUSPENDED (StandardConnectionStateErrorPolicy). A LeaderSelector
 * only interrupts the application, which is assumed to stop leading (LeaderSelectorListenerAdapter).
 *
 * One step is left out: with a new session, real Curator checks whether its old znode still exists before creating one.
 */
import type { Input } from "../../../simulation/protocol-runner/protocol-interface.ts";
import type { Reply, Request } from "../../zookeeper-clients/algorithm/client-server-messages.ts";
import { clientStep, clientWithLeader, type SessionChange } from "../../zookeeper-clients/algorithm/client-session.ts";
import { initialSession } from "../../zookeeper-clients/algorithm/simulated-zookeeper-service.ts";
import {
  type Contender,
  type CuratorEffect,
  type CuratorEvent,
  type CuratorMessage,
  parentOf,
  prefixOf,
  type Role,
} from "./state-and-option-types.ts";

interface ContenderStep {
  readonly contender: Contender;
  readonly effects: readonly CuratorEffect[];
}

interface Draft {
  contender: Contender;
  readonly effects: CuratorEffect[];
}

/**
 * Handles one input of a server, such as a message or a timer. Returns the new state and the effects, such as messages
 * to send.
 */
export function contenderStep(contender: Contender, input: Input<CuratorMessage>): ContenderStep {
  if (input.kind === "initial-leader") return withLeader(contender, input.leader, input.up);
  const step = clientStep(contender.client, input);
  const updated = step.client === contender.client ? contender : { ...contender, client: step.client };
  const draft: Draft = { contender: updated, effects: [...step.effects] };
  if (input.kind === "start") changeRole(draft, "LOOKING", input.reason);
  if (input.kind === "timer" && input.name === "turn") endTurn(draft);
  if (input.kind === "command" && input.name === "close") close(draft, input.argument);
  if (input.kind === "release") onScenarioStepStart(draft);
  if (step.sessionChange !== null) onSessionChange(draft, step.sessionChange);
  for (const reply of step.replies) onReply(draft, reply);
  return draft;
}

/**
 * Returns the servers in the order of their initial znodes: the leader first, then the other running servers by sid.
 */
export function initialQueue(leader: number, up: readonly number[]): number[] {
  return [leader, ...up.filter((sid) => sid !== leader)];
}

/**
 * Returns the path of the znode at position `place` (starting at 0) in Curator's election queue when the scenario
 * begins.
 */
export function initialPath(options: Contender["options"], place: number): string {
  return prefixOf(options) + String(place).padStart(10, "0");
}

function withLeader(contender: Contender, leader: number, up: readonly number[]): ContenderStep {
  const { options, sid } = contender;
  const { client, effects } = clientWithLeader(options.sessionTimeout, initialSession(up, sid));
  const queue = initialQueue(leader, up);
  const place = queue.indexOf(sid);
  const leads = place === 0;
  const predecessor = leads ? null : { path: initialPath(options, place - 1), owner: queue[place - 1] ?? null };
  const znodePath = initialPath(options, place);
  const takesTurns = leads && options.recipe === "LeaderSelector";
  const turn: CuratorEffect[] = takesTurns ? [{ kind: "timer", name: "turn", ms: options.turnMs }] : [];
  return {
    contender: { ...contender, client, znodePath, predecessor, role: leads ? "LEADING" : "FOLLOWING" },
    effects: [...effects, ...turn],
  };
}

function onSessionChange(draft: Draft, change: SessionChange): void {
  if (draft.contender.role === "OBSERVING") {
    // This server has left the election. If it was disconnected at the time, its znode may still exist. Delete the
    // znode once the connection is back, as Curator does (LockInternals.deleteOurPathQuietly).
    if (change === "reconnected") deleteZnode(draft);
    else if (change === "expired") draft.contender = { ...draft.contender, znodePath: null };
    return;
  }
  const isSelector = draft.contender.options.recipe === "LeaderSelector";
  switch (change) {
    case "connected":
      createZnode(draft);
      break;
    case "suspended":
      if (isSelector || draft.contender.role === "LEADING") stopLeadingOrWaiting(draft, "suspended");
      break;
    case "reconnected":
      if (draft.contender.creating) break;
      // After a reconnect, Curator's LeaderSelector deletes its znode, and so loses its place among the waiting
      // servers. A LeaderLatch keeps its znode, and checks again whether it leads (LeaderLatch.handleStateChange).
      if (isSelector) requeue(draft);
      else listQueue(draft);
      break;
    case "expired":
      draft.contender = { ...draft.contender, znodePath: null, creating: false };
      stopLeadingOrWaiting(draft, "session-expired");
      break;
  }
}

function onReply(draft: Draft, reply: Reply): void {
  switch (reply.kind) {
    case "created":
      draft.contender = { ...draft.contender, znodePath: reply.path, creating: false };
      if (draft.contender.role === "OBSERVING") deleteZnode(draft);
      else listQueue(draft);
      break;
    case "names":
      checkLeadership(draft, reply.names);
      break;
    case "znode":
      if (reply.path === draft.contender.predecessor?.path) waitBehind(draft, reply.znode?.owner ?? null);
      break;
    case "failed":
      // The znode that this server wanted to watch has just been deleted. List the remaining znodes again, to see
      // whether this server now leads.
      if (reply.request === "get" && reply.path === draft.contender.predecessor?.path) listQueue(draft);
      break;
    case "watch":
      if (reply.path === draft.contender.predecessor?.path) listQueue(draft);
      break;
    case "done":
    case "connected":
    case "expired":
    case "pong":
      break;
  }
}

/**
 * Becomes leader if this server's znode is the lowest; otherwise watches the one before it
 * (LeaderLatch.checkLeadership).
 */
function checkLeadership(draft: Draft, names: readonly string[]): void {
  const { znodePath, options, client } = draft.contender;
  if (znodePath === null) return;
  const paths = names.map((name) => `${parentOf(options)}/${name}`).sort();
  const place = paths.indexOf(znodePath);
  const ahead = paths[place - 1];
  if (place === 0) {
    becomeLeader(draft);
  } else if (ahead !== undefined && client.session !== null) {
    draft.contender = { ...draft.contender, predecessor: { path: ahead, owner: null } };
    sendRequest(draft, { kind: "get", session: client.session, path: ahead, watch: true });
  }
}

function becomeLeader(draft: Draft): void {
  const { role, options, turns } = draft.contender;
  if (role === "LEADING") return;
  draft.contender = { ...draft.contender, predecessor: null };
  changeRole(draft, "LEADING", "lowest");
  if (options.recipe === "LeaderLatch") return;
  draft.contender = { ...draft.contender, turns: turns + 1 };
  emitEvent(draft, { type: "turn", sid: draft.contender.sid, change: "begins" });
  // With Curator's LeaderSelector, the servers would take turns as leader forever, and the simulation would never
  // settle. So only a server's first turn gets a timer. Its second turn lasts until the next scenario step.
  if (turns === 0) draft.effects.push({ kind: "timer", name: "turn", ms: options.turnMs });
}

function waitBehind(draft: Draft, owner: number | null): void {
  const { predecessor } = draft.contender;
  draft.contender = { ...draft.contender, predecessor: predecessor && { ...predecessor, owner } };
  changeRole(draft, "FOLLOWING", "behind");
}

/**
 * Ends a LeaderSelector's turn as leader (LeaderSelector.doWork). The server deletes its znode. With autoRequeue, it
 * then rejoins the queue.
 */
function endTurn(draft: Draft): void {
  const { role, options } = draft.contender;
  if (role !== "LEADING") return;
  emitEvent(draft, { type: "turn", sid: draft.contender.sid, change: "ends" });
  changeRole(draft, options.autoRequeue ? "LOOKING" : "OBSERVING", "turn-over");
  requeue(draft);
}

function requeue(draft: Draft): void {
  deleteZnode(draft);
  if (draft.contender.options.autoRequeue) createZnode(draft);
}

/**
 * Restarts the rotation of leaders (Curator's LeaderSelector) when a scenario step begins. The simulation stops the
 * rotation when a server leads for the second time in one step. Otherwise the step would never end.
 */
function onScenarioStepStart(draft: Draft): void {
  const { role, options, turns } = draft.contender;
  draft.contender = { ...draft.contender, turns: 0 };
  if (role === "LEADING" && turns > 1) draft.effects.push({ kind: "timer", name: "turn", ms: options.turnMs });
}

function stopLeadingOrWaiting(draft: Draft, reason: "suspended" | "session-expired" | "closed"): void {
  const { role, sid, options } = draft.contender;
  if (role === "LEADING" && options.recipe === "LeaderSelector") {
    emitEvent(draft, { type: "turn", sid, change: "interrupted" });
    draft.effects.push({ kind: "cancel", name: "turn" });
  }
  draft.contender = { ...draft.contender, predecessor: null };
  const staysInElection = reason !== "closed" && (options.recipe === "LeaderLatch" || options.autoRequeue);
  changeRole(draft, staysInElection ? "LOOKING" : "OBSERVING", reason);
}

/**
 * Makes a server leave the Curator election and delete its znode (LeaderLatch.internalClose).
 *
 * A waiting server also has a watch on another server's znode. A LeaderLatch removes that watch
 * (WatcherRemoveCuratorFramework.removeWatchers). A LeaderSelector leaves it in place (LockInternals).
 */
function close(draft: Draft, sids: unknown): void {
  if (!Array.isArray(sids) || !sids.includes(draft.contender.sid)) return;
  const { predecessor, client, options } = draft.contender;
  stopLeadingOrWaiting(draft, "closed");
  deleteZnode(draft);
  if (predecessor === null || client.session === null || options.recipe === "LeaderSelector") return;
  sendRequest(draft, { kind: "removeWatches", session: client.session, path: predecessor.path });
}

function createZnode(draft: Draft): void {
  const { client, sid, options } = draft.contender;
  if (client.session === null) return;
  const path = prefixOf(options);
  const { session } = client;
  draft.contender = { ...draft.contender, creating: true };
  sendRequest(draft, { kind: "create", session, path, data: String(sid), ephemeral: true, sequential: true });
}

function deleteZnode(draft: Draft): void {
  const { client, znodePath } = draft.contender;
  if (client.session === null || znodePath === null) return;
  draft.contender = { ...draft.contender, znodePath: null, predecessor: null };
  sendRequest(draft, { kind: "delete", session: client.session, path: znodePath });
}

function listQueue(draft: Draft): void {
  const { client, options } = draft.contender;
  if (client.session === null) return;
  sendRequest(draft, { kind: "children", session: client.session, path: parentOf(options), watch: false });
}

function changeRole(draft: Draft, to: Exclude<Role, "DOWN">, reason: string): void {
  const { role: from, sid } = draft.contender;
  if (from === to) return;
  draft.contender = { ...draft.contender, role: to };
  emitEvent(draft, { type: "state", sid, from, to, reason });
}

function sendRequest(draft: Draft, message: Request): void {
  draft.effects.push({ kind: "send", to: "zookeeper", message });
}

function emitEvent(draft: Draft, event: CuratorEvent): void {
  draft.effects.push({ kind: "event", event });
}
