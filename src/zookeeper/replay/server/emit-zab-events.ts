import type { PhaseEvent, TraceEvent, ZxidRange } from "../../../trace/format/events.ts";
import { firstOfEpoch } from "../../../zxid.ts";

type Phase = PhaseEvent["phase"];
type Mode = PhaseEvent["detail"]["mode"];

/** Emits one event per Zab phase of a server, with details collected from the surrounding log lines. */
export class PhaseReporter {
  readonly #sid: number;
  readonly #emit: (event: TraceEvent) => void;
  readonly #reported = new Set<Phase>();
  #zxid: bigint | undefined;
  #inTree: ZxidRange | undefined;

  constructor(sid: number, emit: (event: TraceEvent) => void) {
    this.#sid = sid;
    this.#emit = emit;
  }

  get isServing(): boolean {
    return this.#reported.has("broadcast");
  }

  /** With a new leader, each phase can be emitted again. */
  begin(): void {
    this.#reported.clear();
    this.#zxid = undefined;
    this.#inTree = undefined;
  }

  sync(zxid: bigint | null): void {
    this.#zxid = zxid ?? undefined;
  }

  /**
   * After a TRUNC, the follower reloads its last snapshot, which may still contain the removed transactions
   * (ZKDatabase.truncateLog, ZOOKEEPER-1549). `zxid` is the last one in the reloaded data.
   */
  loaded(zxid: bigint): void {
    if (this.#zxid === undefined || zxid <= this.#zxid) return;
    const begin = firstOfEpoch(zxid);
    this.#inTree = [this.#zxid < begin ? begin : this.#zxid + 1n, zxid];
  }

  enter(phase: Phase, mode: Mode, leader: number, epoch: number | undefined, t: number): void {
    if (this.#reported.has(phase)) return;
    // A learner logs the synchronization phase twice. The first line lacks the mode.
    if (phase === "synchronization" && mode === undefined && leader !== this.#sid) return;
    this.#reported.add(phase);
    const detail = {
      leader,
      ...(epoch !== undefined && phase === "broadcast" && { epoch }),
      ...(this.#zxid !== undefined && { zxid: this.#zxid }),
      ...(mode && { mode }),
      ...(this.#inTree && phase === "broadcast" && { inTree: [this.#inTree] }),
    };
    this.#emit({ type: "phase", t, sid: this.#sid, phase, detail });
  }
}
