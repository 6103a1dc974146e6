import { hasOwnLists } from "../cluster/member-lists.ts";
import { isQuorum, supportOf } from "../cluster/quorum.ts";
import type { PhaseEvent, SettledEvent, StateEvent, StepEvent, TraceCluster, TraceLine } from "../format/events.ts";
import { parseStep } from "../parse-step.ts";

/**
 * Detects that a ZooKeeper simulation's trace lacks lines that show where its writes are: steps, Zab phases, proposals,
 * acknowledgements and commits. Without them, a lost write would go unreported.
 */
export class WriteGapFinder {
  readonly #cluster: TraceCluster;
  /** The highest zxid that the trace has shown on each server. */
  readonly #highest = new Map<number, bigint>();
  /** `decided` is between the choice of a leader and the first phase. */
  readonly #phases = new Map<number, PhaseEvent["phase"] | "decided">();
  #stepCount = 0;
  /** The step runs until nothing more happens, and holds back no message. */
  #isStepComplete = false;
  #hasCutLinks: boolean;
  /** This step's proposal, until it is committed. */
  #proposal: { readonly leader: number; readonly zxid: bigint; readonly holders: Set<number> } | undefined;

  constructor(cluster: TraceCluster) {
    this.#cluster = cluster;
    this.#hasCutLinks = (cluster["network"] as { cut?: unknown } | null | undefined)?.cut !== undefined;
    for (const { sid, zxid } of cluster.servers) this.#show(sid, zxid);
  }

  /** Returns false if the earlier lines do not account for this one. */
  accept(line: TraceLine): boolean {
    switch (line.type) {
      case "step":
        this.#beginStep(line);
        return true;
      case "state":
        return this.#changeState(line);
      case "phase":
        return this.#enterPhase(line);
      case "propose":
        this.#show(line.sid, line.zxid);
        this.#proposal = { leader: line.sid, zxid: line.zxid, holders: new Set([line.sid]) };
        return true;
      case "logged":
        this.#show(line.sid, line.zxid);
        if (line.leader === this.#proposal?.leader && line.zxid === this.#proposal.zxid) {
          this.#proposal.holders.add(line.sid);
        }
        return this.#isShown(line.leader, line.zxid);
      case "commit":
        this.#proposal = undefined;
        return line.servers.every((sid) => this.#isShown(sid, line.zxid));
      case "settled":
        return this.#settle(line);
      case "result":
        return this.#hasAllSteps() && line.servers.every(({ sid, lastZxid }) => this.#isShown(sid, lastZxid));
      default:
        return true;
    }
  }

  #beginStep({ action }: StepEvent): void {
    const { write, cut } = parseStep(action);
    this.#stepCount++;
    this.#isStepComplete = action["for"] === undefined && write?.reach === undefined && !("wait" in action);
    this.#hasCutLinks ||= cut !== undefined;
    this.#proposal = undefined;
  }

  #changeState({ sid, from, to, zxid }: StateEvent): boolean {
    const hadNoPhase = this.#phases.get(sid) === "decided";
    this.#show(sid, zxid);
    if (from === "LOOKING" && to !== "DOWN") this.#phases.set(sid, "decided");
    else this.#phases.delete(sid);
    if (sid === this.#proposal?.leader) this.#proposal = undefined;
    return !hadNoPhase;
  }

  #enterPhase({ sid, phase, detail }: PhaseEvent): boolean {
    const previous = this.#phases.get(sid);
    this.#phases.set(sid, phase);
    if (phase === "discovery") return this.#isShown(sid, detail.zxid);
    this.#show(sid, detail.zxid);
    return phase === "synchronization" || previous === "synchronization";
  }

  #settle({ leader, repeats }: SettledEvent): boolean {
    if ([...this.#phases.values()].includes("decided")) return false;
    if (!this.#isStepComplete || repeats !== undefined || this.#hasCutLinks || hasOwnLists(this.#cluster)) return true;
    if (leader !== null && (this.#phases.get(leader) ?? "broadcast") !== "broadcast") return false;
    return !this.#proposal || !isQuorum(supportOf(this.#cluster, this.#proposal.holders));
  }

  #hasAllSteps(): boolean {
    const { steps } = this.#cluster;
    return !Array.isArray(steps) || this.#stepCount >= steps.length;
  }

  #show(sid: number, zxid = 0n): void {
    if (!this.#isShown(sid, zxid)) this.#highest.set(sid, zxid);
  }

  #isShown(sid: number, zxid = 0n): boolean {
    return zxid <= (this.#highest.get(sid) ?? 0n);
  }
}
