/** How a broker handles the controller's RPCs (ReplicaManager.becomeLeaderOrFollower, stopReplicas). */

import type { Znode } from "../zookeeper-clients/model.ts";
import {
  type AnnouncedPartition,
  type Broker,
  type ControllerRpc,
  type Draft,
  emitEvent,
  type KafkaEffect,
  type LeaderPartitionState,
  type PartitionFetchRequest,
  type PartitionFetchResponse,
  type Replica,
  requestStateWrite,
} from "./model.ts";
import {
  appendBatch,
  appendRecords,
  endOfEpoch,
  findDivergence,
  lastEpoch,
  logOf,
  recordsFrom,
  truncateLog,
} from "./replica-log.ts";
import { encodePartitionState, partitionOf, statePath } from "./znodes.ts";

const emptyReplica: Replica = { log: logOf(0), highWatermark: 0, leader: null, epoch: -1, waiting: false, led: null };

/** Rejects the RPC if the broker has seen a higher controller epoch (STALE_CONTROLLER_EPOCH). */
export function onControllerRpc(draft: Draft, from: number, rpc: ControllerRpc): void {
  const { sid, epoch: current } = draft;
  const { controllerEpoch: epoch, kind } = rpc;
  if (epoch < current) {
    emitEvent(draft, { type: "fenced", sid, from, rpc: kind, epoch, current });
    draft.effects.push({
      kind: "send",
      to: from,
      message: { kind: "StaleControllerEpoch", rpc: kind, epoch: current },
    });
    return;
  }
  draft.epoch = epoch;
  if (kind === "UpdateMetadata") {
    emitEvent(draft, { type: "accepted", sid, from, rpc: kind, epoch, leads: 0, follows: 0 });
    return;
  }
  const roleCounts = kind === "LeaderAndIsr" ? applyLeaderAndIsr(draft, rpc.partitions) : applyStopReplica(draft, rpc);
  emitEvent(draft, { type: "accepted", sid, from, rpc: kind, epoch, ...roleCounts });
  if (draft.shutdown === null) sendFetches(draft, null);
}

function applyLeaderAndIsr(
  draft: Draft,
  partitions: readonly AnnouncedPartition[],
): { leads: number; follows: number } {
  const replicas = new Map(draft.replicas);
  let leads = 0;
  let follows = 0;
  for (const announced of partitions) {
    const replica = replicas.get(announced.partition) ?? emptyReplica;
    if (announced.leaderEpoch <= replica.epoch) continue;
    if (announced.leader === draft.sid) {
      replicas.set(announced.partition, makeLeader(draft, replica, announced));
      leads++;
    } else {
      replicas.set(announced.partition, makeFollower(replica, announced));
      follows++;
    }
  }
  draft.replicas = replicas;
  return { leads, follows };
}

function applyStopReplica(draft: Draft, { partitions, remove }: Extract<ControllerRpc, { kind: "StopReplica" }>) {
  const replicas = new Map(draft.replicas);
  for (const partition of partitions) {
    const replica = replicas.get(partition);
    if (remove) replicas.delete(partition);
    else if (replica) replicas.set(partition, { ...replica, leader: null, led: null, waiting: false });
  }
  draft.replicas = replicas;
  return { leads: 0, follows: 0 };
}

/**
 * A partition leader: it appends records, answers fetches and maintains the in-sync replicas (kafka.cluster.Partition).
 */

/** Follows Partition.makeLeader. */
function makeLeader(draft: Draft, replica: Replica, announced: AnnouncedPartition): Replica {
  const { partition, leaderEpoch: epoch, isr, replicas, version, controllerEpoch, target } = announced;
  const { log, highWatermark } = replica;
  emitEvent(draft, { type: "leads", sid: draft.sid, partition, epoch, end: log.end, highWatermark });
  const state = { replicas, isr, asked: null, version, controllerEpoch, target };
  const led: LeaderPartitionState = { ...state, epochStartOffset: log.end, followers: new Map() };
  for (const sid of replicas) if (sid !== draft.sid) draft.effects.push(lagTimer(draft, sid));
  draft.lagging = new Set([...draft.lagging].filter((sid) => !replicas.includes(sid)));
  return advanceHighWatermark(draft, partition, { ...replica, leader: draft.sid, epoch, waiting: false, led });
}

export function lagTimer({ options }: Pick<Broker, "options">, sid: number): KafkaEffect {
  return { kind: "timer", name: `lag-${sid}`, ms: options.replicaLagMs };
}

/** Commits the records that all in-sync replicas have. */
function advanceHighWatermark(draft: Draft, partition: string, replica: Replica): Replica {
  const { led, log, epoch } = replica;
  if (!led) return replica;
  const counted = [...led.isr, ...(led.asked ?? [])];
  const ends = counted.map((sid) => (sid === draft.sid ? log.end : (led.followers.get(sid)?.end ?? 0)));
  const to = Math.min(...ends);
  if (to <= replica.highWatermark) return replica;
  const from = replica.highWatermark;
  emitEvent(draft, { type: "records", sid: draft.sid, change: "committed", partition, from, to, epoch });
  return { ...replica, highWatermark: to };
}

export function appendClientRecords(draft: Draft, count: number, reach: readonly number[] | undefined): void {
  const replicas = new Map(draft.replicas);
  if (reach) draft.reach = reach;
  for (const [partition, replica] of replicas) {
    const { led, log, epoch } = replica;
    if (!led) continue;
    const records = { from: log.end, to: log.end + count, epoch };
    emitEvent(draft, { type: "records", sid: draft.sid, change: "appended", partition, ...records });
    replicas.set(
      partition,
      advanceHighWatermark(draft, partition, { ...replica, log: appendRecords(log, epoch, count) }),
    );
  }
  draft.replicas = replicas;
  answerPendingFetches(draft, replicas.keys());
}

export function answerPendingFetches(draft: Draft, partitions: Iterable<string>): void {
  const answers = new Map<number, PartitionFetchResponse[]>();
  const replicas = new Map<string, Replica>();
  for (const partition of partitions) {
    const replica = draft.replicas.get(partition);
    if (!replica?.led) continue;
    const { led, log, epoch, highWatermark } = replica;
    const waiting = [...led.followers].filter(
      ([sid, { end, sent }]) => sent === end && end < log.end && draft.reach?.includes(sid) !== false,
    );
    if (waiting.length === 0) continue;
    const followers = new Map(led.followers);
    for (const [sid, { end }] of waiting) {
      followers.set(sid, { end, sent: log.end });
      const part = { partition, epoch, highWatermark, records: recordsFrom(log, end) };
      const parts = answers.get(sid);
      if (parts) parts.push(part);
      else answers.set(sid, [part]);
    }
    replicas.set(partition, { ...replica, led: { ...led, followers } });
  }
  if (replicas.size > 0) draft.replicas = new Map([...draft.replicas, ...replicas]);
  for (const [to, parts] of answers) respond(draft, to, parts, []);
}

function respond(
  draft: Draft,
  to: number,
  partitions: readonly PartitionFetchResponse[],
  refused: readonly string[],
): void {
  const heartbeat = partitions.length === 0 && { heartbeat: true as const };
  draft.effects.push({ kind: "send", to, message: { kind: "FetchResponse", partitions, refused }, ...heartbeat });
}

/** The leader may delay its reply until it has new records. */
export function onFetchRequest(draft: Draft, from: number, requests: readonly PartitionFetchRequest[]): void {
  draft.effects.push(lagTimer(draft, from));
  if (draft.lagging.has(from)) draft.lagging = new Set([...draft.lagging].filter((sid) => sid !== from));
  if (requests.length === 0) return;
  const responses: PartitionFetchResponse[] = [];
  const refused: string[] = [];
  const replicas = new Map(draft.replicas);
  for (const request of requests) {
    const replica = replicas.get(request.partition);
    if (!replica?.led || replica.epoch !== request.epoch) refused.push(request.partition);
    else replicas.set(request.partition, serveFetch(draft, replica, replica.led, from, request, responses));
  }
  draft.replicas = replicas;
  if (responses.length > 0 || refused.length > 0) respond(draft, from, responses, refused);
  answerPendingFetches(
    draft,
    requests.map(({ partition }) => partition),
  );
  for (const { partition } of requests) reviewIsr(draft, partition);
}

function serveFetch(
  draft: Draft,
  replica: Replica,
  led: LeaderPartitionState,
  from: number,
  request: PartitionFetchRequest,
  responses: PartitionFetchResponse[],
): Replica {
  const { partition, epoch, offset, last } = request;
  const divergence = findDivergence(replica.log, last, offset);
  if (divergence) {
    responses.push({ partition, epoch, highWatermark: replica.highWatermark, diverging: divergence });
    return replica;
  }
  const first = !led.followers.has(from);
  const followers = new Map(led.followers).set(from, { end: offset, sent: offset });
  const updated = advanceHighWatermark(draft, partition, { ...replica, led: { ...led, followers } });
  const held = draft.reach?.includes(from) === false || updated.log.end > offset;
  if (first && !held) responses.push({ partition, epoch, highWatermark: updated.highWatermark });
  return updated;
}

/** Removes slow followers and adds those that caught up (maybeShrinkIsr, maybeExpandIsr). */
function reviewIsr(draft: Draft, partition: string): void {
  const replica = draft.replicas.get(partition);
  const { led } = replica ?? {};
  if (!replica || !led || led.asked !== null) return;
  const inSync = (sid: number) => {
    if (sid === draft.sid) return true;
    if (draft.lagging.has(sid)) return false;
    if (led.isr.includes(sid)) return true;
    const end = led.followers.get(sid)?.end ?? -1;
    return end >= replica.highWatermark && end >= led.epochStartOffset;
  };
  const asked = [...new Set([...led.isr, ...led.replicas])].filter(inSync);
  if (String(asked) === String(led.isr)) return;
  const { replicas, version, controllerEpoch, target } = led;
  const state = { replicas, isr: asked, leader: draft.sid, leaderEpoch: replica.epoch, controllerEpoch };
  const data = encodePartitionState({ ...state, ...(target && { target }) });
  if (!requestStateWrite(draft, replica.epoch, statePath(partition), data, version)) return;
  setLed(draft, partition, replica, { ...led, asked });
}

function setLed(draft: Draft, partition: string, replica: Replica, led: LeaderPartitionState): void {
  draft.replicas = new Map(draft.replicas).set(partition, { ...replica, led });
}

/** `znode` is null if the write failed. */
export function onIsrWritten(draft: Draft, path: string, epoch: number, znode: Znode | null): void {
  const partition = partitionOf(path);
  const replica = partition === null ? undefined : draft.replicas.get(partition);
  if (partition === null || !replica?.led?.asked || replica.epoch !== epoch) return;
  const { asked } = replica.led;
  if (znode === null) {
    setLed(draft, partition, replica, { ...replica.led, asked: null });
    return;
  }
  setLed(draft, partition, replica, { ...replica.led, isr: asked, asked: null, version: znode.version });
  const changed = draft.replicas.get(partition);
  if (changed) draft.replicas = new Map(draft.replicas).set(partition, advanceHighWatermark(draft, partition, changed));
  reviewIsr(draft, partition);
}

export function onFollowerLag(draft: Draft, sid: number): void {
  draft.lagging = new Set([...draft.lagging, sid]);
  for (const [partition, { led }] of draft.replicas) if (led?.isr.includes(sid)) reviewIsr(draft, partition);
}

/** The follower's side of replication (ReplicaFetcherThread). */

/** The default of replica.fetch.wait.max.ms. */
export const fetchIntervalMs = 500;

/** Follows Partition.makeFollower. */
function makeFollower(replica: Replica, { leader, leaderEpoch }: AnnouncedPartition): Replica {
  return { ...replica, leader, epoch: leaderEpoch, led: null, waiting: leader !== null };
}

function fetchRequestFor(partition: string, { log, epoch }: Replica): PartitionFetchRequest {
  return { partition, epoch, offset: log.end, last: lastEpoch(log) };
}

/** Fetches for the replicas that are `waiting`. `names` is null for all partitions. */
function sendFetches(draft: Draft, names: ReadonlySet<string> | null): void {
  draft.effects.push(...buildFetches(draft, names, false));
}

/** Returns the periodic fetch requests, which also tell every leader that this follower is alive. */
export function repeatFetches(broker: Broker): readonly KafkaEffect[] {
  return buildFetches(broker, null, true);
}

function buildFetches(
  { replicas, sid }: Pick<Broker, "replicas" | "sid">,
  names: ReadonlySet<string> | null,
  isPeriodic: boolean,
): KafkaEffect[] {
  const effects: KafkaEffect[] = [];
  const byLeader = new Map<number, PartitionFetchRequest[]>();
  for (const [name, replica] of replicas) {
    const { leader, waiting } = replica;
    if (leader === null || leader === sid) continue;
    const list = byLeader.get(leader) ?? [];
    if (waiting && (names?.has(name) ?? true)) list.push(fetchRequestFor(name, replica));
    byLeader.set(leader, list);
  }
  for (const [leader, partitions] of byLeader) {
    if (!isPeriodic && partitions.length === 0) continue;
    const message = { kind: "Fetch", partitions } as const;
    effects.push({ kind: "send", to: leader, message, ...(isPeriodic && { heartbeat: true }) });
  }
  if (byLeader.size > 0) effects.push({ kind: "timer", name: "fetch", ms: fetchIntervalMs });
  return effects;
}

export function onFetchResponse(draft: Draft, from: number, parts: readonly PartitionFetchResponse[]): void {
  const replicas = new Map(draft.replicas);
  const toFetchAgain = new Set<string>();
  for (const part of parts) {
    const replica = replicas.get(part.partition);
    if (replica?.leader !== from || replica.epoch !== part.epoch) continue;
    const next = applyFetchResponse(draft, replica, part);
    if (next.waiting) toFetchAgain.add(part.partition);
    replicas.set(part.partition, next);
  }
  draft.replicas = replicas;
  if (toFetchAgain.size > 0) sendFetches(draft, toFetchAgain);
}

function applyFetchResponse(
  draft: Draft,
  replica: Replica,
  { partition, records, highWatermark, diverging }: PartitionFetchResponse,
): Replica {
  const { log, epoch } = replica;
  if (diverging) {
    const own = endOfEpoch(log, diverging.epoch);
    const end = Math.min(own.end, diverging.end);
    const truncatedLog = truncateLog(log, end);
    emitEvent(draft, {
      type: "records",
      sid: draft.sid,
      change: "truncated",
      partition,
      from: end,
      to: log.end,
      epoch,
    });
    return { ...replica, log: truncatedLog, highWatermark: Math.min(replica.highWatermark, end), waiting: true };
  }
  const fits = records !== undefined && records.from === log.end;
  const grown = fits ? appendBatch(log, records) : log;
  const newHighWatermark = Math.max(replica.highWatermark, Math.min(highWatermark, grown.end));
  return { ...replica, log: grown, highWatermark: newHighWatermark, waiting: fits };
}

/** Fetch requests to `sid` are lost, so they are marked to be sent again. */
export function onLeaderDisconnected(draft: Draft, sid: number): void {
  const replicas = [...draft.replicas].map(
    ([name, replica]) => [name, replica.leader === sid ? { ...replica, waiting: true } : replica] as const,
  );
  draft.replicas = new Map(replicas);
}
