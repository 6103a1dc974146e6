/** Plays an ensemble's life on its disks, and remembers which writes each one truly has. */
import { epochOf, makeZxid } from "../../../../src/core/zxid.ts";
import { adler32 } from "../../../../src/real-ensembles/data-directories/data-files/adler32.ts";
import { concat, int32, int64, setDataType, utf8, withLength } from "../../../../src/real-ensembles/lab/jute.ts";
import { cfg } from "./log-builder.ts";
import type { Files } from "./test-rule.ts";

export interface Write {
  readonly zxid: bigint;
  readonly timeMs: number;
  readonly session: number;
  /** A snapshot shows only the first and the last write to each znode. Null for the end of a session. */
  readonly znode?: number | null;
}

/** Changes the bytes of a log. */
export type Damage = (log: Buffer) => void;

export const recordBytes = 58;
export const offsetOfRecord = (index: number) => 16 + index * recordBytes;

export const flipBit =
  (record: number, byte = 50, bit = 0): Damage =>
  (log) => {
    const at = offsetOfRecord(record) + byte;
    log.writeUInt8(log.readUInt8(at) ^ (1 << bit), at);
  };

const closeSessionType = -11;

export function buildSnapshot(writes: readonly Write[]): Uint8Array {
  const changes = writes.filter(({ znode }) => znode !== null);
  const nodes = [...new Map(changes.map((write) => [write.znode, write]))].map(([znode, last]) => {
    const first = changes.find((write) => write.znode === znode) ?? last;
    const stat = concat(...[first.zxid, last.zxid, first.timeMs, last.timeMs].map(int64), new Uint8Array(28));
    return concat(withLength(`/${znode}`), withLength(""), int64(-1), stat);
  });
  const body = concat(utf8("ZKSN"), int32(2), int64(-1), int32(0), int32(0), ...nodes, withLength("/"));
  return concat(body, int64(adler32(body)), withLength("/"));
}

export function buildLog(writes: readonly Write[]): Buffer {
  const records = writes.map(({ zxid, timeMs, session, znode }) => {
    const type = znode === null ? closeSessionType : setDataType;
    const header = concat(int64(session), int32(0), int64(zxid), int64(timeMs), int32(type));
    const body = concat(header, withLength("/"), withLength(""), int32(0));
    return concat(int64(adler32(body)), withLength(body), utf8("B"));
  });
  return Buffer.concat([utf8("ZKLG"), int32(2), int64(0), ...records, Buffer.alloc(64)]);
}

const lastZxidOf = (writes: readonly Write[]) => writes.at(-1)?.zxid ?? 0n;

export class Disk {
  /** What the server would serve if nothing were damaged. */
  writes: Write[] = [];
  epoch = 0;
  snapshots = [0n];
  logs: Write[][] = [[]];
  damage: Damage | "epoch" | undefined;

  append(writes: readonly Write[]): void {
    this.writes.push(...writes);
    this.logs.at(-1)?.push(...writes);
  }

  takeSnapshot(): void {
    this.snapshots.push(lastZxidOf(this.writes));
    this.logs.push([]);
  }

  /** Keeps the newest snapshot, and the logs that it needs. */
  purge(): void {
    this.snapshots = this.snapshots.slice(-1);
    const needed = this.logs.findLastIndex(([first]) => first && first.zxid <= (this.snapshots[0] ?? 0n));
    this.logs = this.logs.slice(Math.max(0, needed));
  }

  follow(leader: Disk): void {
    const isPrefix = this.writes.every((write, at) => leader.writes[at] === write);
    if (isPrefix && (this.writes.length > 0 || leader.writes.length === 0)) {
      this.append(leader.writes.slice(this.writes.length));
      return;
    }
    // A TRUNC or a SNAP. Real servers keep old files that they no longer load, which this model leaves out.
    const kept = this.writes.filter((write) => leader.writes.includes(write));
    this.logs = this.logs.map((log) => log.filter((write) => kept.includes(write)));
    this.snapshots = this.snapshots.filter((zxid) => zxid <= lastZxidOf(kept));
    this.writes = [...leader.writes];
    this.takeSnapshot();
  }

  /** The log that `damage` changes. */
  get lastLog(): Write[] {
    return this.logs.findLast((log) => log.length > 0) ?? [];
  }

  listFiles(): [string, Uint8Array][] {
    if (this.epoch === 0) return [];
    const epochs = { currentEpoch: this.damage === "epoch" ? 0 : this.epoch, acceptedEpoch: this.epoch };
    const files = Object.entries(epochs).map(([name, epoch]): [string, Uint8Array] => [name, utf8(String(epoch))]);
    for (const last of this.snapshots)
      files.push([`snapshot.${last.toString(16)}`, buildSnapshot(this.writes.filter(({ zxid }) => zxid <= last))]);
    for (const log of this.logs.filter(({ length }) => length > 0)) {
      const bytes = buildLog(log);
      if (log === this.lastLog && typeof this.damage === "function") this.damage(bytes);
      files.push([`log.${log[0]?.zxid.toString(16)}`, bytes]);
    }
    return files;
  }
}

export class Ensemble {
  readonly sids: readonly number[];
  /** The writes that a quorum has logged at some time. */
  readonly committed = new Set<Write>();
  readonly #disks = new Map<number, Disk>();
  #leader = new Disk();
  #timeMs = 1000;

  constructor(size: number) {
    this.sids = Array.from({ length: size }, (_, at) => at + 1);
    this.wipe(this.sids);
  }

  disk(sid: number): Disk {
    const disk = this.#disks.get(sid);
    if (!disk) throw new Error(`there is no S${sid}`);
    return disk;
  }

  wipe(sids: readonly number[]): this {
    for (const sid of sids) this.#disks.set(sid, new Disk());
    return this;
  }

  /** Starts a quorum, which elects a leader and takes its data. */
  elect(sids: readonly number[]): this {
    const disks = sids.map((sid) => this.disk(sid));
    const [leader = new Disk()] = disks.toSorted(
      (a, b) => b.epoch - a.epoch || Number(lastZxidOf(b.writes) - lastZxidOf(a.writes)),
    );
    const epoch = leader.epoch + 1;
    for (const disk of disks) {
      if (disk !== leader) disk.follow(leader);
      disk.epoch = epoch;
    }
    for (const write of leader.writes) this.committed.add(write);
    this.#leader = leader;
    return this;
  }

  /** Lets these servers and the leader log writes. A client sends its next write only if a quorum has logged one. */
  write(count: number, sids: readonly number[], znode?: number | null): this {
    const leader = this.#leader;
    const disks = new Set([leader, ...sids.map((sid) => this.disk(sid))]);
    const isQuorum = disks.size > this.sids.length / 2;
    for (let left = count; left > 0; left--) {
      const last = lastZxidOf(leader.writes);
      const zxid = epochOf(last) === leader.epoch ? last + 1n : makeZxid(leader.epoch, 1);
      const timeMs = this.#timeMs++;
      const write = { zxid, timeMs, session: isQuorum ? 1 : timeMs, znode: znode === undefined ? timeMs : znode };
      for (const disk of disks) disk.append([write]);
      if (isQuorum) this.committed.add(write);
    }
    return this;
  }

  damage(sid: number, damage: Damage | "epoch"): this {
    this.disk(sid).damage = damage;
    return this;
  }

  toFiles(sids = this.sids): Files {
    const files: Record<string, string> = { "zoo.cfg": cfg([...this.sids]) };
    for (const sid of sids) {
      files[`zk${sid}/myid`] = String(sid);
      for (const [name, bytes] of this.disk(sid).listFiles())
        files[`zk${sid}/version-2/${name}`] = Buffer.from(bytes).toString("latin1");
    }
    return files;
  }
}
