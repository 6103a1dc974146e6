/** A small ensemble that knows each write's identity, and whether it was acknowledged. It shares no logic with src/. */

import { compareZxids, epochOf, makeZxid } from "../../../src/core/zxid.ts";
import { adler32 } from "../../../src/real-ensembles/data-directories/data-files/adler32.ts";
import { buildDataFiles } from "../../../src/real-ensembles/lab/data-files.ts";
import { concat, int32, int64, utf8, withLength } from "../../../src/real-ensembles/lab/jute.ts";

export interface Write {
  readonly zxid: bigint;
  /** Unique, unlike the zxid. */
  readonly timeMs: number;
  readonly isAcknowledged: boolean;
}

interface Snapshot {
  readonly zxid: bigint;
  readonly writes: readonly Write[];
  isDamaged: boolean;
}

interface Log {
  writes: Write[];
  fault?: "checksum" | "cut";
}

export type Damage = "snapshot" | "checksum" | "cut-log" | "missing-log";

export class Server {
  readonly sid: number;
  epoch = 0;
  acceptedEpoch = 0;
  snapshots: Snapshot[] = [];
  logs: Log[] = [];
  /** The server has its logs, but the user has not passed their folder. */
  areLogsLeftOut = false;
  #openLog: Log | undefined;

  constructor(sid: number) {
    this.sid = sid;
  }

  get snapshot(): Snapshot | undefined {
    return this.snapshots.findLast(({ isDamaged }) => !isDamaged);
  }

  get #loadedLogs(): Log[] {
    const base = this.snapshot?.zxid ?? 0n;
    const first = this.logs.findLastIndex(({ writes }) => (writes[0]?.zxid ?? 0n) <= base);
    return this.logs.slice(Math.max(first, 0));
  }

  get canStart(): boolean {
    if (!this.snapshot) return this.snapshots.length + this.logs.length === 0;
    return this.#loadedLogs.every(({ fault }) => fault !== "checksum") && epochOf(this.zxid) <= this.epoch;
  }

  /** What the server has after a start. */
  get writes(): Write[] {
    const { zxid = 0n, writes = [] } = this.snapshot ?? {};
    return [...writes, ...this.#loadedLogs.flatMap((log) => log.writes).filter((write) => write.zxid > zxid)];
  }

  get zxid(): bigint {
    const zxids = [this.snapshot?.zxid ?? 0n, ...this.writes.map(({ zxid }) => zxid)];
    return zxids.reduce((highest, zxid) => (zxid > highest ? zxid : highest));
  }

  start(): void {
    this.#openLog = undefined;
    if (this.snapshots.length === 0) this.takeSnapshot();
  }

  append(write: Write): void {
    if (!this.#openLog) {
      this.#openLog = { writes: [] };
      const others = this.logs.filter(({ writes }) => writes[0]?.zxid !== write.zxid);
      this.logs = [...others, this.#openLog];
    }
    this.#openLog.writes.push(write);
    this.logs.sort((a, b) => compareZxids(a.writes[0]?.zxid ?? 0n, b.writes[0]?.zxid ?? 0n));
  }

  takeSnapshot(zxid = this.zxid, writes = this.writes): void {
    const others = this.snapshots.filter((snapshot) => snapshot.zxid !== zxid);
    this.snapshots = [...others, { zxid, writes, isDamaged: false }].sort((a, b) => compareZxids(a.zxid, b.zxid));
    this.#openLog = undefined;
  }

  /** Like ZooKeeper, this compares only zxids, and a TRUNC leaves the snapshots alone. */
  follow(leader: Server, prefersSnap: boolean): void {
    this.acceptedEpoch = leader.epoch;
    this.epoch = leader.epoch;
    const shared = leader.writes.findLast(({ zxid }) => zxid <= this.zxid)?.zxid ?? 0n;
    for (const log of this.logs) log.writes = log.writes.filter(({ zxid }) => zxid <= shared);
    this.logs = this.logs.filter(({ writes }) => writes.length > 0);
    if (prefersSnap) {
      this.takeSnapshot(makeZxid(leader.epoch), leader.writes);
      return;
    }
    for (const write of leader.writes) if (write.zxid > this.zxid) this.append(write);
  }

  damage(damage: Damage, choice: number): void {
    const log = this.logs[choice % this.logs.length];
    const snapshot = this.snapshots.at(-1);
    if (damage === "snapshot" && snapshot) snapshot.isDamaged = true;
    if (damage === "missing-log") this.logs = this.logs.filter((one) => one !== log);
    if (damage === "checksum" && log) log.fault = "checksum";
    if (damage === "cut-log" && log && !log.fault && log.writes.length > 1) {
      log.writes.pop();
      log.fault = "cut";
    }
  }

  /** The files in version-2. */
  toFiles(): Map<string, Uint8Array> {
    const files = new Map<string, Uint8Array>();
    for (const { zxid, isDamaged } of this.snapshots) {
      const disk = { currentEpoch: this.epoch, acceptedEpoch: this.acceptedEpoch, snapshot: zxid, log: [] };
      for (const [name, bytes] of buildDataFiles(disk)) {
        files.set(name, isDamaged && name.startsWith("snapshot") ? bytes.subarray(0, 100) : bytes);
      }
    }
    if (this.areLogsLeftOut) return files;
    for (const log of this.logs) files.set(`log.${log.writes[0]?.zxid.toString(16)}`, encodeLog(log));
    return files;
  }
}

function encodeLog({ writes, fault }: Log): Uint8Array {
  const records = writes.map(({ zxid, timeMs }) => {
    const body = concat(int64(1), int32(0), int64(zxid), int64(timeMs), int32(0));
    return concat(int64(fault === "checksum" ? 1 : adler32(body)), withLength(body), utf8("B"));
  });
  const end = fault === "cut" ? [int64(1)] : [];
  return concat(utf8("ZKLG"), int32(2), int64(0), ...records, ...end);
}

export type Event =
  | {
      readonly kind: "term";
      readonly absent: readonly number[];
      readonly getSnap: readonly number[];
      readonly takeSnapshot: readonly number[];
      readonly acknowledged: number;
      /** The writes that only the leader logs before all servers stop. */
      readonly unacknowledged: number;
    }
  | { readonly kind: "wipe"; readonly sids: readonly number[] }
  | { readonly kind: "standalone"; readonly sid: number; readonly acknowledged: number }
  | { readonly kind: "damage"; readonly sid: number; readonly damage: Damage; readonly choice: number };

export function elect(servers: readonly Server[]): Server | undefined {
  return servers.toSorted((a, b) => a.epoch - b.epoch || compareZxids(a.zxid, b.zxid) || a.sid - b.sid).at(-1);
}

export class Ensemble {
  servers: Server[];
  #clockMs = 0;

  constructor(size: number) {
    this.servers = Array.from({ length: size }, (_, at) => new Server(at + 1));
  }

  apply(event: Event): void {
    if (event.kind === "term") this.#runTerm(event);
    else if (event.kind === "wipe") {
      this.servers = this.servers.map((server) => (event.sids.includes(server.sid) ? new Server(server.sid) : server));
    } else {
      const server = this.servers.find(({ sid }) => sid === event.sid);
      if (event.kind === "damage") server?.damage(event.damage, event.choice);
      else if (server?.canStart) this.#runStandalone(server, event.acknowledged);
    }
  }

  #runTerm({ absent, getSnap, takeSnapshot, acknowledged, unacknowledged }: Event & { kind: "term" }): void {
    const running = this.servers.filter(({ sid, canStart }) => canStart && !absent.includes(sid));
    for (const server of running) server.start();
    const leader = elect(running);
    if (!leader || running.length * 2 <= this.servers.length) return;
    leader.acceptedEpoch = Math.max(...running.map(({ acceptedEpoch }) => acceptedEpoch)) + 1;
    leader.epoch = leader.acceptedEpoch;
    for (const server of running) if (server !== leader) server.follow(leader, getSnap.includes(server.sid));
    for (let counter = 1; counter <= acknowledged + unacknowledged; counter++) {
      const isAcknowledged = counter <= acknowledged;
      const write = { zxid: makeZxid(leader.epoch, counter), timeMs: ++this.#clockMs, isAcknowledged };
      for (const server of isAcknowledged ? running : [leader]) {
        server.append(write);
        if (counter === 2 && takeSnapshot.includes(server.sid)) server.takeSnapshot();
      }
    }
  }

  /** A standalone server goes on from its last zxid. */
  #runStandalone(server: Server, count: number): void {
    server.start();
    server.takeSnapshot();
    for (let done = 0; done < count; done++) {
      server.append({ zxid: server.zxid + 1n, timeMs: ++this.#clockMs, isAcknowledged: true });
    }
  }
}
