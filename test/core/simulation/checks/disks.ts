/** Tracks what each server has on disk and in memory, according to the Zab events of a trace. */
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import { traceHeader } from "../../../../src/core/simulation/trace-header.ts";
import type { EpochEvent, PhaseEvent, StateEvent, TraceEvent } from "../../../../src/core/trace/format/events.ts";

/** One server's epochs and zxids, on disk and in memory. */
export interface Disk {
  currentEpoch: number;
  acceptedEpoch: number;
  /** The server's last zxid in memory, with which it votes. `durable` is the last zxid that survives a crash. */
  zxid: bigint;
  durable: bigint;
  /** True if a TRUNC was interrupted. The trace does not show how far it got. */
  unsure: boolean;
  /**
   * The server's synchronization with its leader until it is written to disk: its mode, its last zxid, and whether
   * anything must be written.
   */
  sync: { readonly mode: PhaseEvent["detail"]["mode"]; readonly zxid: bigint; readonly writes: boolean } | undefined;
}

/**
 * Tracks each server's disk. A new leader takes a snapshot (ZooKeeperServer.loadData) and serves with the first zxid of
 * its epoch, which is only in memory. A learner applies a TRUNC at once, and writes everything else, including its
 * currentEpoch, at NEWLEADER. Proposed and logged transactions are on disk.
 */
export class Disks {
  readonly #disks: Map<number, Disk>;

  constructor(cluster: Cluster) {
    // The header says which servers begin with a higher acceptedEpoch than the scenario gives.
    const { accepted } = traceHeader(cluster).past ?? {};
    this.#disks = new Map(
      cluster.servers.map(({ sid, zxid, epoch: currentEpoch, acceptedEpoch: given }) => {
        const acceptedEpoch = accepted?.sids.includes(sid) ? accepted.epoch : given;
        return [sid, { currentEpoch, acceptedEpoch, zxid, durable: zxid, unsure: false, sync: undefined }];
      }),
    );
  }

  of(sid: number): Disk {
    const disk = this.#disks.get(sid);
    if (!disk) throw new Error(`no server ${sid}`);
    return disk;
  }

  add(event: TraceEvent): void {
    if (event.type === "phase") this.#phase(event);
    else if (event.type === "epoch") this.#epoch(event);
    else if (event.type === "propose" || event.type === "logged") this.#log(event);
    else if (event.type === "state") this.#state(event);
    else if (event.type === "vote" && event.by === "initial") this.#vote(event.sid, event.vote.zxid);
  }

  #phase({ sid, phase, detail }: PhaseEvent): void {
    const disk = this.of(sid);
    const { leader, mode, zxid = -1n, received } = detail;
    if (phase === "discovery") {
      if (leader === sid) disk.durable = disk.zxid;
    } else if (mode) disk.sync = { mode, zxid, writes: mode !== "DIFF" || received !== undefined };
    else if (phase === "broadcast") disk.zxid = zxid;
  }

  #epoch({ sid, file, epoch }: EpochEvent): void {
    const disk = this.of(sid);
    disk[file] = epoch;
    if (file === "acceptedEpoch" || !disk.sync) return;
    disk.zxid = disk.sync.zxid;
    if (disk.sync.writes) disk.durable = disk.zxid;
    disk.sync = undefined;
  }

  /**
   * Records a logged transaction. If the learner is still synchronizing, it is written together with the
   * synchronization.
   */
  #log({ sid, zxid }: { sid: number; zxid: bigint }): void {
    const disk = this.of(sid);
    if (disk.sync) {
      disk.sync = { ...disk.sync, zxid, writes: true };
    } else {
      disk.zxid = zxid;
      disk.durable = zxid;
    }
  }

  /**
   * Handles a server that crashes or becomes LOOKING. After a crash, or a SNAP that was not written, it has only what
   * is on its disk.
   */
  #state({ sid, to }: StateEvent): void {
    if (to !== "DOWN" && to !== "LOOKING") return;
    const disk = this.of(sid);
    if (disk.sync?.mode === "TRUNC") disk.unsure = true;
    if (to === "DOWN" || disk.sync?.mode === "SNAP") disk.zxid = disk.durable;
    disk.sync = undefined;
  }

  #vote(sid: number, zxid: bigint): void {
    const disk = this.of(sid);
    if (disk.unsure) {
      disk.zxid = zxid;
      disk.durable = zxid;
    }
    disk.unsure = false;
  }
}
