/** Follows every single write through the raw events of a simulation. It imports nothing but types from src/. */
import type { Header, TraceServer, ZxidRange } from "../../../src/core/trace/format/events.ts";
import type { Numbered, RawTrace } from "./raw-trace.ts";

/** Two writes can have the same zxid, so a write is identified by its object. */
export interface Write {
  readonly zxid: bigint;
  readonly proposal: Numbered<"propose"> | undefined;
  readonly atFirst: readonly number[];
  readonly had: Set<number>;
  readonly holders: Set<number>;
  readonly wiped: Set<number>;
  readonly deletions: Numbered<"phase">[];
  /** The leaders that began to serve with it. */
  readonly served: Numbered<"phase">[];
  isAcknowledged: boolean;
}

export const includes = (ranges: readonly ZxidRange[] | undefined, zxid: bigint) =>
  ranges?.some(([first, last]) => first <= zxid && zxid <= last) === true;

export const listZxids = ([first, last]: ZxidRange) =>
  Array.from({ length: Number(last - first) + 1 }, (_, at) => first + BigInt(at));

const zxidsOf = ({ zxid, count }: { zxid: bigint; count: number }) => listZxids([zxid - BigInt(count - 1), zxid]);

function createWrite(zxid: bigint, sids: readonly number[], proposal?: Numbered<"propose">): Write {
  const copies = { atFirst: proposal ? [] : sids, had: new Set(sids), holders: new Set(sids) };
  return { zxid, proposal, ...copies, wiped: new Set(), deletions: [], served: [], isAcknowledged: false };
}

/** Whether the header says that an epoch began without the write, and the server's last zxid is from then or later. */
export function wasDropped(write: bigint, last: bigint, { past }: Header): boolean {
  return (past?.beginnings ?? []).some(({ epoch, after }) => {
    const start = BigInt(epoch) << 32n;
    return after < write && write < start && start <= last;
  });
}

function listInitialWrites(header: Header): Write[] {
  const { servers } = header.cluster;
  const sharedUpTo = ({ zxid, log }: TraceServer) => (log ? (log[0] ?? 1n) - 1n : zxid);
  const shared = servers.map(sharedUpTo).flatMap((last) => listZxids([((last >> 32n) << 32n) + 1n, last]));
  return [...new Set([...shared, ...servers.flatMap(({ log = [] }) => log)])].map((zxid) => {
    const shares = (one: TraceServer) => zxid <= sharedUpTo(one) && !wasDropped(zxid, one.zxid, header);
    const has = (one: TraceServer) => one.log?.includes(zxid) || (shared.includes(zxid) && shares(one));
    return createWrite(
      zxid,
      servers.filter(has).map(({ sid }) => sid),
    );
  });
}

const known = new WeakMap<RawTrace, readonly Write[]>();

export function followWrites(raw: RawTrace): readonly Write[] {
  const writes = known.get(raw) ?? replay(raw);
  known.set(raw, writes);
  return writes;
}

function replay(raw: RawTrace): Write[] {
  const writes = listInitialWrites(raw.header);
  const heldBy = (sid: number) => writes.filter(({ holders }) => holders.has(sid));
  const give = (sid: number, some: readonly Write[]) => {
    for (const write of some) for (const set of [write.holders, write.had]) set.add(sid);
  };
  const sentBy = (leader: number, zxids: bigint[]) =>
    zxids.flatMap(
      (zxid) =>
        writes.findLast((one) => one.zxid === zxid && one.proposal?.sid === leader) ??
        heldBy(leader).filter((one) => one.zxid === zxid),
    );
  const unsaved = new Map<number, { sync: Numbered<"phase">; sent: Write[] }>();
  const save = (sid: number) => {
    const { sync, sent = [] } = unsaved.get(sid) ?? {};
    unsaved.delete(sid);
    if (sync?.detail.mode === "SNAP")
      remove(
        sync,
        heldBy(sid).filter((write) => !sent.includes(write)),
      );
    give(sid, sent);
  };
  const enterPhase = (event: Numbered<"phase">) => {
    const { leader, mode, zxid = 0n, received, discarded = [], inTree = [] } = event.detail;
    if (event.phase === "broadcast") save(event.sid);
    if (event.phase === "broadcast" && event.sid === leader)
      for (const write of heldBy(leader)) write.served.push(event);
    if (!mode) return;
    const sent = heldBy(leader).filter((one) => (mode === "SNAP" ? one.zxid <= zxid : includes(received, one.zxid)));
    unsaved.set(event.sid, { sync: event, sent });
    if (mode === "TRUNC")
      remove(
        event,
        heldBy(event.sid).filter((one) => includes([...discarded, ...inTree], one.zxid)),
      );
  };
  const changeState = ({ sid, zxid }: Numbered<"state">) => {
    if (zxid !== undefined) {
      save(sid);
      for (const write of writes) if (write.zxid > zxid) write.holders.delete(sid);
    }
    unsaved.delete(sid);
  };
  const log = (event: Numbered<"logged">) => {
    const logged = sentBy(event.leader, zxidsOf(event));
    give(event.sid, logged);
    // A write that comes back before the server's next phase was not deleted.
    const phase = raw.last("phase", event.sid, event.line);
    for (const { deletions } of logged) if (phase && deletions.at(-1)?.line === phase.line) deletions.pop();
  };
  const wipe = (sids: unknown) => {
    for (const sid of Array.isArray(sids) ? sids : [])
      for (const write of writes) if (write.holders.delete(sid)) write.wiped.add(sid);
  };
  for (const event of raw.events) {
    if (event.type === "step") wipe(event.action["wipe"]);
    if (event.type === "phase") enterPhase(event);
    if (event.type === "state") changeState(event);
    if (event.type === "epoch" || event.type === "logged") save(event.sid);
    if (event.type === "logged") log(event);
    if (event.type === "propose") writes.push(...zxidsOf(event).map((zxid) => createWrite(zxid, [event.sid], event)));
    if (event.type === "commit") for (const write of sentBy(event.sid, zxidsOf(event))) write.isAcknowledged = true;
  }
  return writes;
}

function remove(sync: Numbered<"phase">, writes: readonly Write[]): void {
  for (const write of writes) {
    write.holders.delete(sync.sid);
    if (!includes(sync.detail.inTree, write.zxid)) write.deletions.push(sync);
  }
}
