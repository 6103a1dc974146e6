/**
 * A role outlasts the end of its server's log only over time that another log covers, because that log would show the
 * loss of the server. Whole logs cover all the time, however idle the servers are. Tails can leave a hole.
 * `diagnose`, `trace` and `explain` all ask here.
 */

import { groupBy, maxOf } from "../../../core/lists.ts";
import { clientRejected } from "../patterns/replication-errors.ts";
import type { LogEntry } from "../read/log-end-reader.ts";
import { maxQuietMs } from "./final-states.ts";
import { sameTimeoutMs } from "./server-states.ts";
import type { TimeSpan } from "./state-context.ts";

/** The time that one server's log covers, and what it shows of that server at its end. */
export interface LogSpan extends TimeSpan {
  readonly sid: number | undefined;
  /** The server leads or follows. */
  readonly hasRole: boolean;
  readonly hasInfoLines: boolean;
  readonly lastSessionMs: number;
  readonly lastRejectionMs: number;
  /** Since when the server has been LOOKING or rejecting clients. Has no meaning with `hasRole`. */
  readonly troubleMs: number | undefined;
  /** The log shows a start, and no leader since. LOOKING and rejections are normal then, and no sign of a loss. */
  readonly isFresh: boolean;
}

/** Logs that are copied one after another end up to this far apart. */
const copyMs = 10_000;

const never = Number.NEGATIVE_INFINITY;

/** ZooKeeperServer.finishSessionInit. */
export const sessionEstablished = /\bEstablished session 0x[1-9a-f]/;

/** LearnerSessionTracker.commitSession and LeaderSessionTracker.commitSession, since 3.6. */
export const sessionCommitted = /^Committing global session 0x/;

/** The entries of one file, by who wrote them. With logback, only some of a server's lines have its id. */
export function splitByAuthor(entries: readonly LogEntry[]): { sid: number | undefined; entries: LogEntry[] }[] {
  return groupBy(entries, ({ label }) => label).flatMap((labelled) => {
    const [sid, ...others] = new Set(labelled.flatMap(({ sid }) => sid ?? []));
    if (others.length === 0) return { sid, entries: labelled };
    return groupBy(labelled, ({ sid }) => String(sid)).map((own) => ({ sid: own[0].sid, entries: own }));
  });
}

/** What the last entries of a log show by themselves. Undefined if none has a time. */
export function readSpan(sid: number | undefined, all: readonly LogEntry[]): LogSpan | undefined {
  const entries = all.filter(({ at }) => at !== "");
  const [first] = entries;
  if (!first) return undefined;
  const isSession = ({ text }: LogEntry) => sessionEstablished.test(text) || sessionCommitted.test(text);
  const isRejection = ({ text, exception }: LogEntry) => clientRejected.test(exception ?? text);
  const isTimeout = ({ text }: LogEntry) => text.startsWith("Notification time out");
  const lastSession = entries.findLastIndex(isSession);
  const afterSessions = entries.slice(lastSession + 1);
  return {
    ...emptySpan(sid, first.ms, maxOf(entries.map(({ ms }) => ms))),
    hasInfoLines: entries.some(({ level }) => level === "INFO"),
    lastSessionMs: entries[lastSession]?.ms ?? never,
    lastRejectionMs: afterSessions.findLast(isRejection)?.ms ?? never,
    troubleMs: afterSessions.find((entry) => isRejection(entry) || isTimeout(entry))?.ms,
  };
}

export function emptySpan(sid: number | undefined, from: number, to: number): LogSpan {
  return {
    sid,
    from,
    to,
    hasRole: false,
    hasInfoLines: false,
    lastSessionMs: never,
    lastRejectionMs: never,
    troubleMs: undefined,
    isFresh: false,
  };
}

export class Coverage {
  readonly #spans: readonly LogSpan[];
  readonly endMs: number;
  /** From then on, some log covers each moment. */
  readonly sinceMs: number;

  constructor(spans: readonly LogSpan[]) {
    this.#spans = spans;
    this.endMs = Math.max(...spans.map(({ to }) => to));
    let sinceMs = this.endMs;
    for (const { from, to } of spans.toSorted((a, b) => b.to - a.to)) {
      if (to >= sinceMs) sinceMs = Math.min(sinceMs, from);
    }
    this.sinceMs = sinceMs;
  }

  /**
   * The time of the last proof of service, if a hole or new trouble follows it. Undefined if the proof still holds.
   * @param leaderSeenMs when any log last shows the leader at work
   */
  findOutdatedProofMs(leaderSeenMs: number | undefined): number | undefined {
    const provenMs = Math.max(leaderSeenMs ?? never, ...this.#spans.map(findServedMs));
    const isOutdated = this.#spans.some((span) => this.#outdates(span, provenMs));
    return provenMs > never && isOutdated ? provenMs : undefined;
  }

  #outdates({ from, to, hasRole, troubleMs, isFresh }: LogSpan, provenMs: number): boolean {
    if (hasRole || isFresh || troubleMs === undefined) return from >= this.sinceMs && this.isBeforeHole(provenMs);
    // A leader and its follower notice the loss of each other at about the same time.
    const noticedMs = provenMs + sameTimeoutMs;
    return troubleMs > noticedMs || (from > provenMs && to > noticedMs);
  }

  /** @param watchedSinceMs when the logs begin that would show a change after `ms` */
  isBeforeHole(ms: number, watchedSinceMs = this.sinceMs): boolean {
    return ms < watchedSinceMs && this.endMs - ms > copyMs;
  }

  /**
   * Whether the logs that end before the hole are silent only because nothing happens. If a server logs on with nothing
   * but probes, and its quorum needs one of the silent servers, then that one runs, and would have logged any loss.
   * @param isQuorumWithout whether the other voters could be a quorum
   */
  isIdle(isQuorumWithout: (sids: readonly number[]) => boolean): boolean {
    const isEarly = ({ to }: LogSpan) => this.isBeforeHole(to);
    const hasWork = this.#spans.some((span) => !isEarly(span) && (span.hasRole || span.lastSessionMs > never));
    return !hasWork && !isQuorumWithout(this.#spans.filter(isEarly).flatMap(({ sid }) => sid ?? []));
  }

  /** The logs whose servers reject clients when all logs end. */
  findRejecting(): LogSpan[] {
    const idle = this.#spans.filter(({ hasRole, isFresh }) => !hasRole && !isFresh);
    return idle.filter(({ lastRejectionMs }) => this.endMs - lastRejectionMs <= copyMs);
  }
}

/** The last time at which the log shows that its server served. */
export function findServedMs({ from, to, hasRole, hasInfoLines, lastSessionMs, troubleMs, isFresh }: LogSpan): number {
  if (hasRole) return to;
  // In read-only mode, a LOOKING server opens sessions too.
  if (troubleMs !== undefined) return lastSessionMs <= troubleMs ? lastSessionMs : never;
  // A server without a leader would have logged a timeout by then.
  return hasInfoLines && !isFresh && to - from > maxQuietMs ? to : lastSessionMs;
}
