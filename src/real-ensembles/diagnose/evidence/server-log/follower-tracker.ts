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

type Failure = Extract<Entry, { kind: "failure" }>;

/** What a leader's log shows of its followers. `connected`, `departed` and `synchronised` are for the current role. */
export class FollowerTracker {
  readonly connected = new Set<number>();
  /** The followers that disconnected while this server still leads. */
  readonly departed = new Map<number, Occurrence>();
  readonly synchronised = new Set<number>();
  readonly reconnecting = new Map<number, Occurrence>();
  /** `loading` are the followers that were still copying the leader's data. */
  timeouts: (Occurrence & { followers: ReadonlySet<number>; loading: ReadonlySet<number>; late: boolean }) | undefined;
  /** Set if the latest record names a follower that has timed out. */
  justTimedOut: number | undefined;
  /** Connections to the quorum port that ended before the other side sent its id. */
  unidentifiedConnections: (Occurrence & { readonly areSure: boolean }) | undefined;
  readonly dropped = new DroppedFollowers();
  readonly #learners = new LearnerAddresses();
  readonly #recentConnections = new Map<number, Evidence[]>();
  /** The log begins in the middle of the current role, so it lacks the lines of the followers that came before. */
  #beginsInRole = false;
  /** True between a timeout and the later line that says which follower it was. */
  #hasUnassignedTimeout = false;

  add(record: LogRecord, evidence: Evidence): void {
    const { entry, cause = "" } = record;
    this.justTimedOut = undefined;
    if (this.#isIdleConnection(record)) {
      this.#hasUnassignedTimeout = false;
      return;
    }
    this.#learners.note(record);
    this.dropped.note(record);
    switch (entry.kind) {
      case "learner":
        if (this.connected.size < maxFollowers) this.connected.add(entry.sid);
        this.departed.delete(entry.sid);
        this.#recordConnect(entry.sid, evidence);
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

  /** A connection that timed out before it sent anything, as from telnet or a load balancer. */
  #isIdleConnection({ entry, cause = "" }: LogRecord): boolean {
    if (entry.kind !== "failure" || entry.args["unnamed"] === undefined || !/Read timed out/.test(cause)) return false;
    // The stack trace can be wrong up to ZooKeeper 3.4.3. Only much later releases use these words.
    if (entry.args["text"]?.includes("in LearnerHandler")) return true;
    const { handler } = entry as ThreadAwareEntry;
    return handler !== undefined && this.connected.size > 0 && !this.#learners.hasSentId(handler);
  }

  /** The leader also logs the id 0 for a connection that never sent its id. */
  #namesFollower({ args, handler }: Failure & ThreadAwareEntry): boolean {
    if (args["id"] !== "0") return true;
    return handler === undefined ? this.connected.has(0) : this.#learners.sidAt(handler) === 0;
  }

  #recordMessage(entry: Failure, cause: string, evidence: Evidence): void {
    const { signature, args } = entry;
    switch (signature) {
      case "synchronised":
        if (this.synchronised.size < maxFollowers) this.synchronised.add(Number(args["id"]));
        break;
      case "learner-broken":
        this.#hasUnassignedTimeout = false;
        if (/Read timed out/.test(cause)) this.#recordTimeout(evidence, false);
        this.#recordLostConnection(entry, cause, evidence);
        break;
      case "transaction-timeout":
        this.#recordTimeout(evidence, true);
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

  #recordConnect(sid: number, evidence: Evidence): void {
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

  #recordDeparture(follower: number, evidence: Evidence): void {
    this.#assignTimeout(follower);
    const mayBeEarlier = this.#beginsInRole && !this.departed.has(follower);
    if (this.connected.delete(follower) || (mayBeEarlier && this.departed.size < maxFollowers))
      this.departed.set(follower, countOccurrence(undefined, evidence));
  }

  #recordLostConnection(entry: Failure & ThreadAwareEntry, cause: string, evidence: Evidence): void {
    const { handler, args } = entry;
    this.#assignTimeout(this.#learners.sidAt(handler ?? ""));
    // The stack trace can show that the other side had not sent its id yet.
    const isUnnamed = args["unnamed"] !== undefined;
    if (!/EOFException|Connection reset/.test(cause)) return;
    // Prefer the address, because the stack trace can be wrong about this up to ZooKeeper 3.4.3.
    if (handler === undefined ? !isUnnamed : this.#learners.hasSentId(handler)) return;
    const areSure = isUnnamed && (this.unidentifiedConnections?.areSure ?? true);
    this.unidentifiedConnections = { ...countOccurrence(this.unidentifiedConnections, evidence), areSure };
  }

  #recordTimeout(evidence: Evidence, isLate: boolean): void {
    const { followers = new Set<number>(), loading = new Set<number>(), late = false } = this.timeouts ?? {};
    this.timeouts = { ...countOccurrence(this.timeouts, evidence), followers, loading, late: late || isLate };
    this.#hasUnassignedTimeout = true;
  }

  /** The timeout message does not name the follower, so the id comes from another line. */
  #assignTimeout(follower: number | undefined): void {
    const { timeouts } = this;
    if (!this.#hasUnassignedTimeout || !timeouts || follower === undefined) return;
    this.#hasUnassignedTimeout = false;
    this.justTimedOut = follower;
    const connectedMs = msOf(timeouts.last) - this.#lastConnectMs(follower);
    const isLoading = !this.synchronised.has(follower) && connectedMs < maxSyncMs;
    const loading = isLoading ? new Set([...timeouts.loading, follower]) : timeouts.loading;
    this.timeouts = { ...timeouts, followers: new Set([...timeouts.followers, follower]), loading };
  }
}
