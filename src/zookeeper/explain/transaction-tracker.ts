import type {
  CommitEvent,
  DecideEvent,
  Header,
  PhaseEvent,
  TraceEvent,
  VoteEvent,
  ZxidRange,
} from "../../trace/format/events.ts";
import { sortUnique } from "../../trace/lists.ts";
import { counterOf } from "../../zxid.ts";
import type { Batch } from "../rounds/batches.ts";
import { buildInitialDisks, findPossibleConfirmation, findServersWithRange } from "../rounds/initial-zxids.ts";
import type { ZxidSet } from "../rounds/zxid-set.ts";
import { HistoryTracker } from "../rounds/zxid-tracker.ts";
import type { EventAtLine } from "../timeline/election-tracker.ts";
import type { Fate, KeptFact, ZabFact } from "./facts.ts";

/** The state of the writes when a leader was elected. */
interface Term {
  readonly decide: EventAtLine<DecideEvent>;
  readonly open: readonly Batch[];
  /** The uncommitted writes that a leader passed on, in a proposal or during synchronization. */
  readonly passedOn: readonly ZxidRange[];
  readonly committed: Quorum | undefined;
}

/** The servers that have logged the last committed transaction. */
interface Quorum {
  readonly zxid: bigint;
  readonly sids: readonly number[];
  readonly lines: readonly number[];
}

/** Tracks which transactions survive each election. Real logs show no transactions, so this needs a simulation. */
export class TransactionTracker {
  readonly facts: { readonly line: number; readonly fact: ZabFact }[] = [];
  readonly #history: HistoryTracker;
  readonly #cluster: Header["cluster"];
  readonly #initialDisks: ReadonlyMap<number, ZxidSet>;
  readonly #isSimulation: boolean;
  readonly #terms = new Map<number, Term>();
  /** Each server's last synchronization. */
  readonly #lastSyncs = new Map<number, EventAtLine<PhaseEvent>>();
  readonly #written = new Map<string, Quorum>();
  readonly #proposed = new WeakMap<object, number>();
  readonly #received: ZxidRange[] = [];
  #committed: Quorum | undefined = undefined;

  constructor(header: Header) {
    this.#history = new HistoryTracker(header);
    this.#cluster = header.cluster;
    this.#initialDisks = buildInitialDisks(header.cluster);
    this.#isSimulation = header.source === "simulation";
  }

  add(event: TraceEvent, line: number): void {
    if (event.type === "send" || event.type === "receive") return;
    if (event.type === "vote") this.#voted(event, line);
    if (!this.#isSimulation) {
      if (event.type === "phase") this.#noteSync(event, line);
      return;
    }
    this.#history.add(event);
    switch (event.type) {
      case "decide":
        this.#decided({ event, line });
        break;
      case "refuse": {
        const { sid, t, from, currentEpoch, zxid } = event;
        const { decide } = this.#terms.get(sid) ?? {};
        const own = decide && { currentEpoch: decide.event.vote.peerEpoch, zxid: decide.event.vote.zxid };
        const events = [...(decide ? [decide.line] : []), line];
        this.facts.push({ line, fact: { kind: "refused", sid, t, from, currentEpoch, zxid, own, events } });
        break;
      }
      case "epoch":
        if (event.file === "currentEpoch") this.#noteWritten(event, line);
        break;
      case "phase":
        this.#entered(event, line);
        break;
      case "propose":
        this.#proposed.set(event, line);
        break;
      case "commit":
        this.#noteCommitted(event, line);
        break;
    }
  }

  /** Covers the transactions that existed during a change of leader, and those still uncommitted at the end. */
  fates(): Fate[] {
    const batches = this.#history.batches();
    const settled = this.facts.flatMap(({ fact }): Fate[] => {
      if (fact.kind === "committed-lost") {
        const { kind, range, sid, wiped, events } = fact;
        return [{ kind, range, leader: sid, sids: wiped, dropped: [], left: [], events }];
      }
      if (fact.kind !== "survived" && fact.kind !== "lost" && fact.kind !== "undone") return [];
      const { kind, range, sid, sids, events } = fact;
      if (kind === "survived") return [{ kind, range, leader: sid, sids, dropped: [], left: [], events }];
      const here = batches.filter(({ range: [first, last] }) => first >= range[0] && last <= range[1]);
      const dropped = here.flatMap((batch) => batch.dropped.map((phase) => phase.sid));
      const left = sortUnique(here.flatMap(({ servers }) => servers));
      const inTree = sortUnique(here.flatMap((batch) => batch.inTree));
      const where = { dropped: sortUnique(dropped), left, ...(inTree.length > 0 && { inTree }) };
      if (kind === "undone") return [{ kind, range, leader: sid, sids, ...where, events }];
      const had = sortUnique([...sids, ...dropped, ...left, ...this.#hadAtFirst(range)]);
      const doubt = fact.mayBeConfirmed && { mayBeConfirmed: fact.mayBeConfirmed };
      return [{ kind, range, leader: sid, sids, ...where, had, ...doubt, events }];
    });
    const open = batches.flatMap(({ range, proposed, servers, committed, lost }): Fate[] => {
      if (!proposed || committed || lost || servers.length === 0) return [];
      const events = [this.#proposed.get(proposed) ?? 0];
      return [{ kind: "open", range, leader: proposed.sid, sids: servers, dropped: [], left: servers, events }];
    });
    return [...settled, ...open, ...this.#kept()];
  }

  #kept(): Fate[] {
    if (this.#history.committedLosses.length > 0) return [];
    const last = this.facts.findLast(({ fact }) => fact.kind === "kept")?.fact;
    if (last?.kind !== "kept") return [];
    const { sid, sids, zxid, events } = last;
    return [{ kind: "kept", range: [0n, zxid], leader: sid, sids, dropped: [], left: [], events }];
  }

  #voted({ sid, by, vote: { leader, zxid } }: VoteEvent, line: number): void {
    const lastSync = this.#lastSyncs.get(sid);
    if (by !== "initial" || leader !== sid || !lastSync || zxid === 0n || counterOf(zxid) !== 0) return;
    const { mode, zxid: ends, leader: sender } = lastSync.event.detail;
    if (mode !== "SNAP" || ends !== zxid) return;
    const events = [lastSync.line, line];
    this.facts.push({ line, fact: { kind: "snapshot-vote", sid, leader: sender, zxid, events } });
  }

  #decided(decide: EventAtLine<DecideEvent>): void {
    const { sid, leader, via } = decide.event;
    if (sid !== leader || via !== "quorum") return;
    const open = this.#history
      .batches(({ committed, lost }) => !committed && !lost)
      .filter(({ servers }) => servers.length > 0);
    const isPassedOn = ({ proposed, range }: Batch) =>
      proposed !== undefined || this.#received.some((received) => overlap(received, range));
    const passedOn = open.filter(isPassedOn).map(({ range }) => range);
    this.#terms.set(sid, { decide, open, passedOn, committed: this.#committed });
  }

  #noteSync(event: PhaseEvent, line: number): void {
    const { sid, phase, detail } = event;
    if (phase === "synchronization" && detail.leader !== sid) this.#lastSyncs.set(sid, { event, line });
  }

  #noteWritten({ sid, leader, epoch }: Extract<TraceEvent, { type: "epoch" }>, line: number): void {
    const key = `${leader} ${epoch}`;
    const { sids, lines } = this.#written.get(key) ?? { sids: [], lines: [] };
    this.#written.set(key, { zxid: 0n, sids: sortUnique([...sids, sid]), lines: [...lines, line] });
  }

  #noteCommitted({ zxid, servers }: CommitEvent, line: number): void {
    if (zxid > (this.#committed?.zxid ?? -1n)) this.#committed = { zxid, sids: servers, lines: [line] };
  }

  #entered(event: PhaseEvent, line: number): void {
    const { sid, phase, detail } = event;
    this.#noteSync(event, line);
    if (phase === "synchronization") this.#received.push(...(detail.received ?? []));
    if (phase !== "broadcast" || detail.leader !== sid) return;
    const term = this.#terms.get(sid);
    this.#terms.delete(sid);
    const loss = this.#history.committedLosses.find((one) => one.event === event);
    if (loss && loss.wiped.length > 0) {
      const { range, wiped } = loss;
      const events = [...(term ? [term.decide.line] : []), line];
      this.facts.push({ line, fact: { kind: "committed-lost", sid, t: event.t, range, wiped, events } });
      this.#committed = undefined;
    }
    if (!term) return;
    const { decide, committed } = term;
    if (loss && loss.wiped.length === 0) {
      const { range } = loss;
      this.#settle(event, line, decide, this.#hadAtFirst(range), (settled) => ({ kind: "undone", range, ...settled }));
    }
    const undone = loss ? [] : this.#history.batches((batch) => batch.lost === event && !!batch.committed);
    for (const { range, committed: before } of undone) {
      const sids = before?.type === "commit" ? before.servers : (committed?.sids ?? []);
      this.#settle(event, line, decide, sids, (settled) => ({ kind: "undone", range, ...settled }));
    }
    if (undone.length > 0) this.#committed = undefined;
    else if (committed && !loss && decide.event.supporters.length > 0) {
      const { zxid, sids, lines } = committed;
      this.#settle(event, line, decide, sids, (settled) => ({
        kind: "kept",
        ...{ zxid, ...settled, events: sortUnique([...lines, ...settled.events]) },
      }));
    }
    this.#settleOpen(term, event, line);
  }

  /** Called when the new leader starts serving. */
  #settleOpen({ decide, open, passedOn }: Term, event: PhaseEvent, line: number): void {
    const now = this.#history.batches(({ committed, lost }) => committed === event || lost === event);
    for (const { range, servers } of open) {
      const fate = now.find(({ range: [first, last] }) => first <= range[0] && last >= range[0]);
      if (!fate) continue;
      // A surviving write is mentioned only if the trace shows a leader passing it on.
      const shouldReport = fate.lost !== undefined || passedOn.includes(range);
      const kind = fate.lost ? "lost" : "survived";
      const doubt = fate.lost && !fate.proposed && findPossibleConfirmation(this.#cluster, this.#hadAtFirst(range));
      const more = doubt && { mayBeConfirmed: doubt };
      if (shouldReport) this.#settle(event, line, decide, servers, (settled) => ({ kind, range, ...settled, ...more }));
      if (fate.lost || range[1] <= (this.#committed?.zxid ?? -1n)) continue;
      const written = this.#written.get(`${event.sid} ${event.detail.epoch}`);
      if (written && shouldReport) this.#committed = { ...written, zxid: range[1] };
    }
  }

  #hadAtFirst(range: ZxidRange): number[] {
    return findServersWithRange(this.#initialDisks, range);
  }

  #settle(
    { sid, t }: PhaseEvent,
    line: number,
    { event: { supporters }, line: decided }: EventAtLine<DecideEvent>,
    sids: readonly number[],
    make: (settled: Omit<KeptFact, "kind" | "zxid">) => ZabFact,
  ): void {
    const voters = [...supporters];
    const both = sids.filter((other) => voters.includes(other));
    this.facts.push({ line, fact: make({ sid, t, sids, voters, both, events: [decided, line] }) });
  }
}

function overlap([first, last]: ZxidRange, [start, end]: ZxidRange): boolean {
  return first <= end && start <= last;
}
