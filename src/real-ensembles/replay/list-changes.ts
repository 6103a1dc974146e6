/** A zoo.cfg shows today's members, but a server reads it only when it starts. So older starts may have had others. */

import type { QuorumVerifier } from "../../core/election/quorum.ts";
import { sidsOf } from "../../core/lists.ts";
import type { ElectionSummary } from "../logs/election-summary.ts";
import type { LogRecord } from "../logs/records.ts";
import type { Divergence } from "./context.ts";

/** A log line that today's member list of its server cannot have produced. */
export interface Misfit {
  readonly record: LogRecord;
  /**
   * - "small-quorum": the server took `sids` for a quorum.
   * - "unlisted-voter": it accepted a vote from the server in `sids`, which is no voter today.
   * - "ignored-voter": it ignored a vote for the server in `sids`, which is a voter today.
   */
  readonly reason: "small-quorum" | "unlisted-voter" | "ignored-voter";
  readonly sids: readonly number[];
}

/** `ms` is on the common timeline of all logs. `record.ms` is by the server's own clock. */
interface Start {
  readonly record: LogRecord;
  readonly ms: number;
}

/** A server's first misfit at `ms`, and the start from which on its log fits. */
interface Change {
  readonly misfit: Misfit;
  readonly ms: number;
  readonly restartMs: number;
}

/** Each function returns the line that shows the change, or undefined if today's list applies. */
export interface OlderLists {
  /** Whether the server may still have had an older list. */
  explainDivergence(divergence: Divergence): Misfit | undefined;
  /** Whether a server took part that is known to have had an older list. */
  explainElection(election: ElectionSummary): Misfit | undefined;
}

/** Finds out whether the member list has changed: a log does not fit it, and fits after a restart. */
export class ListChanges {
  readonly #verifierOf: (sid: number) => QuorumVerifier;
  readonly #verifiers = new Map<number, QuorumVerifier>();
  readonly #starts = new Map<number, Start[]>();
  readonly #misfits = new Map<number, { readonly first: Misfit; readonly ms: number; last: LogRecord }>();

  constructor(verifierOf: (sid: number) => QuorumVerifier) {
    this.#verifierOf = verifierOf;
  }

  addRecord(record: LogRecord, ms: number): void {
    const { sid, entry } = record;
    if (entry.kind === "start") {
      const starts = this.#starts.get(sid) ?? [];
      starts.push({ record, ms });
      this.#starts.set(sid, starts);
    }
    const verifier = this.#verifiers.get(sid) ?? this.#verifierOf(sid);
    this.#verifiers.set(sid, verifier);
    const misfit = findMisfit(record, verifier);
    if (misfit) this.addMisfit(misfit, ms);
  }

  addMisfit(misfit: Misfit, ms: number): void {
    const { record } = misfit;
    const known = this.#misfits.get(record.sid);
    if (!known) this.#misfits.set(record.sid, { first: misfit, ms, last: record });
    else if (record.ms > known.last.ms) known.last = record;
  }

  /** Call this after the last record. Returns undefined if the logs show no change. */
  finish(): OlderLists | undefined {
    const changes = [...this.#misfits].flatMap(([sid, { first, ms, last }]): Change[] => {
      const restart = this.#starts.get(sid)?.find(({ record }) => record.ms > last.ms);
      return restart ? [{ misfit: first, ms, restartMs: restart.ms }] : [];
    });
    const [earliest] = changes.sort((a, b) => a.ms - b.ms);
    if (!earliest) return undefined;
    const lastRestartMs = Math.max(...changes.map(({ restartMs }) => restartMs));
    return {
      explainDivergence: ({ sid, record }) => {
        const starts = this.#starts.get(sid) ?? [];
        const start = starts.findLast((each) => each.record.ms <= record.ms);
        // A start during the change may have had an intermediate list, unless the server still runs with it.
        const mayBeOld = !start || start.ms < earliest.ms || (start !== starts.at(-1) && start.ms <= lastRestartMs);
        return mayBeOld ? (changes.find(({ misfit }) => misfit.record.sid === sid) ?? earliest).misfit : undefined;
      },
      explainElection: ({ start, looking }) =>
        changes.find(({ misfit, restartMs }) => start.ms < restartMs && sidsOf(looking).includes(misfit.record.sid))
          ?.misfit,
    };
  }
}

function findMisfit(record: LogRecord, verifier: QuorumVerifier): Misfit | undefined {
  const { entry } = record;
  if (entry.kind === "quorum" && entry.sids.length > 0 && !verifier.containsQuorum(entry.sids)) {
    return { record, reason: "small-quorum", sids: entry.sids };
  }
  // ZooKeeper logs only the notifications of its voters (FastLeaderElection.WorkerReceiver.run).
  if (entry.kind === "notification" && verifier.indexOf(entry.from) === undefined) {
    return { record, reason: "unlisted-voter", sids: [entry.from] };
  }
  if (entry.kind === "failure" && entry.signature === "vote-for-stranger") {
    const candidate = Number(entry.args["leader"]);
    if (verifier.indexOf(candidate) !== undefined) return { record, reason: "ignored-voter", sids: [candidate] };
  }
  return undefined;
}
