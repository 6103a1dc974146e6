/** Computes the data that a scenario's servers have before the first step. */
import type { Past, TraceCluster, TraceServer } from "../../../../src/core/trace/format/events.ts";
import { counterOf, highest, ServerModel, upTo } from "./server-model.ts";

/**
 * Returns the model of each server's initial data. Servers without an explicit log share one history, in which a zxid
 * stands for all transactions of its epoch up to it. An explicit log replaces that history from its first entry on.
 * A server with a zxid of a later epoch lacks the transactions that this epoch began without.
 */
export function buildServerModels({ servers }: TraceCluster, past?: Past): Map<number, ServerModel> {
  const shared = ascending(servers.flatMap(({ log, zxid }) => (log ? [] : upTo(zxid))));
  const isDropped = (txn: bigint, { zxid }: TraceServer) =>
    past?.beginnings.some(({ epoch, after }) => {
      const start = BigInt(epoch) << 32n;
      return after < txn && txn < start && start <= zxid;
    });
  const models = servers.map((server) => {
    const kept = shared.filter((txn) => !isDropped(txn, server));
    return [server.sid, buildServerModel(server, kept)] as const;
  });
  return new Map(models);
}

function buildServerModel(server: TraceServer, shared: readonly bigint[]): ServerModel {
  const { sid, zxid, epoch, acceptedEpoch = epoch, role } = server;
  const txns = historyOf(server, shared);
  const account = new ServerModel(sid, role === "participant", txns, snapshotOf(server, txns), acceptedEpoch, epoch);
  if (account.last !== zxid) throw new Error(`server ${sid} ends with ${account.last}, not with ${zxid}`);
  return account;
}

function historyOf({ log, zxid }: TraceServer, shared: readonly bigint[]): bigint[] {
  if (!log) return shared.filter((other) => other <= zxid);
  const [first = 0n] = log;
  return ascending([...shared.filter((other) => other < first), ...upTo(first).slice(0, -1), ...log]);
}

function snapshotOf({ log, snapshot, zxid }: TraceServer, txns: readonly bigint[]): bigint {
  if (snapshot !== undefined) return snapshot;
  const [first] = log ?? [];
  if (first !== undefined) return txns.filter((other) => other < first).at(-1) ?? 0n;
  // A zxid with counter 0 is not a transaction, so it must come from a snapshot.
  return counterOf(zxid) === 0n ? zxid : 0n;
}

/** Returns the transactions that are committed before the first step, as far as the scenario shows. */
export function findInitiallyCommitted(
  { leader, committed, servers }: TraceCluster,
  accounts: ReadonlyMap<number, ServerModel>,
  isQuorum: (sids: Iterable<number>) => boolean,
): bigint[] {
  const everything = ascending([...accounts.values()].flatMap(({ txns }) => txns));
  const upTo = committed ?? (typeof leader === "number" ? loggedByQuorum(accounts.get(leader)) : 0n);
  const holder = [...accounts.values()].find(
    ({ txns, last }) => last >= upTo && (txns.includes(upTo) || last === upTo),
  );
  return (holder?.txns ?? everything).filter((zxid) => zxid <= upTo);

  function loggedByQuorum(office: ServerModel | undefined): bigint {
    const holds = (zxid: bigint) => servers.filter(({ sid }) => accounts.get(sid)?.txns.includes(zxid));
    return (office?.txns ?? []).filter((zxid) => isQuorum(holds(zxid).map(({ sid }) => sid))).reduce(highest, 0n);
  }
}

export function ascending(zxids: readonly bigint[]): bigint[] {
  return [...new Set(zxids)].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}
