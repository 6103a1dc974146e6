/**
 * Reads from a leader's log which followers it has, and how it lost the others. A follower is `connected` from the line
 * with its sid until a line closes its connection. It has then `departed`, until it connects again.
 *
 * These are the lines of one connection (LearnerHandler.run), if S4 joins and later hangs:
 *
 *   Line                                         Entry            Result
 *   Follower sid: 4 : info : zoo4:2888:3888      learner          S4 is `connected`
 *   Received NEWLEADER-ACK message from 4        synchronised     S4 is `synchronised`; only at DEBUG since 3.5
 *   Unexpected exception in LearnerHandler       learner-broken   one more of the `timeouts`
 *     SocketTimeoutException: Read timed out
 *   Synchronously closing socket to learner 4.   learner-closed   S4 has `departed`
 *   ******* GOODBYE /10.0.0.4:42388 ********     goodbye          the same, if the log lacks the line above
 *
 * The text of a timeout does not name the follower. So a timeout is counted at once, and then waits for a sid. The sid
 * comes from the line's own `handler`, which is the address in its thread name, or else from the next closing line.
 * `LearnerAddresses` knows which address is which follower.
 *
 * Health checks connect to the same port, and cause the same exceptions. They differ in that they never send a sid.
 */

import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import type { Entry, LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, msOf, type Occurrence } from "../../model/occurrence.ts";
import { DroppedFollowers, LearnerAddresses } from "./follower-addresses.ts";

/** A follower that connects this often within `connectWindowMs` keeps reconnecting. */
const minReconnects = 5;
const connectWindowMs = 3_600_000;
/** A leader logs two lines for each new connection. */
const sameEventMs = 1000;
/** A follower that times out this soon after connecting may still have been copying the leader's data. */
const maxSyncMs = 600_000;

/** Limits the memory used for a damaged log. */
const maxFollowers = 1000;

type Failure = Extract<Entry, { kind: "failure" }> & ThreadAwareEntry;

interface Timeouts extends Occurrence {
  /** The followers that timed out, as far as the log names them. */
  readonly followers: ReadonlySet<number>;
  /** Those of them that may still have been copying the leader's data. */
  readonly loading: ReadonlySet<number>;
  /** At least once, the leader gave up on a follower that had not acknowledged a transaction in time. */
  readonly late: boolean;
}

export class FollowerTracker {
  // These describe the current role. They are emptied when the server logs a new state.
  readonly connected = new Set<number>();
  readonly synchronised = new Set<number>();
  readonly departed = new Map<number, Occurrence>();
  readonly #recentConnections = new Map<number, Evidence[]>();

  // These outlast a role.
  readonly reconnecting = new Map<number, Occurrence>();
  timeouts: Timeouts | undefined;
  /** Connections to the quorum port that ended before the other side sent its id. */
  unidentifiedConnections: (Occurrence & { readonly areSure: boolean }) | undefined;
  readonly dropped = new DroppedFollowers();
  readonly #learners = new LearnerAddresses();

  /** Set if the latest record gave a timeout its sid. */
  justTimedOut: number | undefined;
  /** Ends with the line that names the follower, or with the next exception of any connection. */
  #timeoutWaitsForSid = false;
  /** The log begins in the middle of the current role, so it lacks the lines of the followers that came before. */
  #beginsInRole = false;

  add(record: LogRecord, evidence: Evidence): void {
    const { entry, cause = "" } = record;
    this.justTimedOut = undefined;
    if (this.#isIdleConnection(record)) {
      this.#timeoutWaitsForSid = false;
      return;
    }
    this.#learners.note(record);
    this.dropped.note(record);
    switch (entry.kind) {
      case "learner":
        if (this.connected.size < maxFollowers) this.connected.add(entry.sid);
        this.departed.delete(entry.sid);
        this.#countConnection(entry.sid, evidence);
        break;
      case "state":
        // Clearing an empty Set or Map costs as much as creating one.
        for (const all of [this.#recentConnections, this.connected, this.departed, this.synchronised])
          if (all.size > 0) all.clear();
        break;
      case "phase":
        this.#beginsInRole = entry.session !== undefined;
        break;
      case "failure":
        this.#recordMessage(entry, cause, evidence);
        break;
    }
  }

  sidAt(host: string): number | undefined {
    return this.#learners.sidAt(this.dropped.addressOf(host));
  }

  #recordMessage(entry: Failure, cause: string, evidence: Evidence): void {
    const { signature, args, handler } = entry;
    switch (signature) {
      case "synchronised":
        if (this.synchronised.size < maxFollowers) this.synchronised.add(Number(args["id"]));
        break;
      case "transaction-timeout":
        this.#countTimeout(evidence, { isLate: true });
        break;
      case "learner-broken":
        this.#timeoutWaitsForSid = false;
        if (/Read timed out/.test(cause)) {
          this.#countTimeout(evidence, { isLate: false });
          this.#assignTimeout(this.#learners.sidAt(handler ?? ""));
        }
        if (/EOFException|Connection reset/.test(cause)) this.#countIfUnidentified(entry, evidence);
        break;
      case "learner-closed":
        if (this.#namesFollower(entry)) this.#recordDeparture(Number(args["id"]), evidence);
        break;
      case "goodbye": {
        const follower = this.#learners.sidAt(args["address"] ?? "");
        if (follower !== undefined) this.#recordDeparture(follower, evidence);
        break;
      }
    }
  }

  /** Adds the follower to `reconnecting` once it has connected too often, and from then on counts every connection. */
  #countConnection(sid: number, evidence: Evidence): void {
    if (this.#recentConnections.size >= maxFollowers && !this.#recentConnections.has(sid)) return;
    const ms = msOf(evidence);
    if (ms - this.#lastConnectMs(sid) < sameEventMs) return;
    const recent = [...(this.#recentConnections.get(sid) ?? []), evidence].slice(-minReconnects);
    this.#recentConnections.set(sid, recent);
    const known = this.reconnecting.get(sid);
    const [first = evidence] = recent;
    if (known) countOccurrence(known, evidence);
    else if (recent.length === minReconnects && ms - msOf(first) < connectWindowMs)
      this.reconnecting.set(sid, { first, last: evidence, count: minReconnects });
  }

  #lastConnectMs(sid: number): number {
    return this.#recentConnections.get(sid)?.at(-1)?.ms ?? Number.NEGATIVE_INFINITY;
  }

  #countTimeout(evidence: Evidence, { isLate }: { isLate: boolean }): void {
    const { followers = new Set<number>(), loading = new Set<number>(), late = false } = this.timeouts ?? {};
    this.timeouts = { ...countOccurrence(this.timeouts, evidence), followers, loading, late: late || isLate };
    this.#timeoutWaitsForSid = true;
  }

  /** Gives the waiting timeout, if there is one, its sid. */
  #assignTimeout(follower: number | undefined): void {
    const { timeouts } = this;
    if (!this.#timeoutWaitsForSid || !timeouts || follower === undefined) return;
    this.#timeoutWaitsForSid = false;
    this.justTimedOut = follower;
    const connectedMs = msOf(timeouts.last) - this.#lastConnectMs(follower);
    const isLoading = !this.synchronised.has(follower) && connectedMs < maxSyncMs;
    const loading = isLoading ? new Set([...timeouts.loading, follower]) : timeouts.loading;
    this.timeouts = { ...timeouts, followers: new Set([...timeouts.followers, follower]), loading };
  }

  /** A connection can log two closing lines. Only the first is its departure. */
  #recordDeparture(follower: number, evidence: Evidence): void {
    this.#assignTimeout(follower);
    const wasConnected = this.connected.delete(follower);
    const mayHaveConnectedBeforeLog = this.#beginsInRole && !this.departed.has(follower);
    if (wasConnected || (mayHaveConnectedBeforeLog && this.departed.size < maxFollowers))
      this.departed.set(follower, countOccurrence(undefined, evidence));
  }

  /** Whether the id in a closing line is a sid. The leader also logs the id 0 for a connection that never sent one. */
  #namesFollower({ args, handler }: Failure): boolean {
    if (args["id"] !== "0") return true;
    return handler === undefined ? this.connected.has(0) : this.#learners.sidAt(handler) === 0;
  }

  /** A connection that timed out before it sent anything, as from telnet or a load balancer. */
  #isIdleConnection({ entry, cause = "" }: LogRecord): boolean {
    if (entry.kind !== "failure" || !failedBeforeSid(entry) || !/Read timed out/.test(cause)) return false;
    // Only releases with a reliable stack trace use these words. With the others, the address must agree.
    if (entry.args["text"]?.includes("in LearnerHandler")) return true;
    const { handler } = entry as ThreadAwareEntry;
    return handler !== undefined && this.connected.size > 0 && !this.#learners.hasSentId(handler);
  }

  /** Counts a lost connection if it never sent a sid. Its address decides, and the stack trace only if there is none. */
  #countIfUnidentified(entry: Failure, evidence: Evidence): void {
    const { handler } = entry;
    const hasSentSid = handler === undefined ? !failedBeforeSid(entry) : this.#learners.hasSentId(handler);
    if (hasSentSid) return;
    const areSure = failedBeforeSid(entry) && (this.unidentifiedConnections?.areSure ?? true);
    this.unidentifiedConnections = { ...countOccurrence(this.unidentifiedConnections, evidence), areSure };
  }
}

/** Whether the stack trace shows that the other side had not sent its sid yet. This can be wrong up to ZooKeeper 3.4.3. */
function failedBeforeSid({ args }: Failure): boolean {
  return args["unnamed"] !== undefined;
}
