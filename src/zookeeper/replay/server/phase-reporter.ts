import type { PhaseEvent, TraceEvent, ZxidRange } from "../../../trace/format/events.ts";
import { firstOfEpoch } from "../../../zxid.ts";

type Phase = PhaseEvent["phase"];
type Mode = PhaseEvent["detail"]["mode"];

/** Tells each phase after an election once, with what the log says of it: some lines come before, some after it. */
export class PhaseReporter {
  readonly #sid: number;
  readonly #emit: (event: TraceEvent) => void;
  readonly #told = new Set<Phase>();
  #zxid: bigint | undefined;
  #inTree: ZxidRange | undefined;

  constructor(sid: number, emit: (event: TraceEvent) => void) {
    this.#sid = sid;
    this.#emit = emit;
  }

  /** Whether it has come to broadcast. */
  get isServing(): boolean {
    return this.#told.has("broadcast");
  }

  /** It has a leader anew. */
  begin(): void {
    this.#told.clear();
    this.#zxid = undefined;
    this.#inTree = undefined;
  }

  /** @param zxid up to which its leader brings it */
  sync(zxid: bigint | null): void {
    this.#zxid = zxid ?? undefined;
  }

  /**
   * It has read its last snapshot again, as it does after cutting its log: what that has beyond where the log now ends
   * stays in its tree (ZKDatabase.truncateLog, ZOOKEEPER-1549).
   *
   * @param zxid the last that its tree has then
   */
  loaded(zxid: bigint): void {
    if (this.#zxid === undefined || zxid <= this.#zxid) return;
    const begin = firstOfEpoch(zxid);
    this.#inTree = [this.#zxid < begin ? begin : this.#zxid + 1n, zxid];
  }

  enter(phase: Phase, mode: Mode, leader: number, epoch: number | undefined, t: number): void {
    if (this.#told.has(phase)) return;
    // A learner enters synchronization before it knows how, and says so again when it does.
    if (phase === "synchronization" && mode === undefined && leader !== this.#sid) return;
    this.#told.add(phase);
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
