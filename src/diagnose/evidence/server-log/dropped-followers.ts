/** Tracks the followers that a leader lost, by IP address, because the leader's log may not show their ids. */

import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import type { LogRecord } from "../../../logs/records.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/occurrence.ts";
import { ipOf } from "../../parse/addresses.ts";

/** Maximum number of hosts that are tracked, which limits the memory used for a damaged log. */
const maxHosts = 100;
/** Two followers count as lost at the same time if their connections end at most this many ms apart. */
const togetherMs = 5000;

interface DroppedFollower extends Occurrence {
  /** True if at least one of the leader's connections to this follower timed out. */
  readonly hasTimedOut: boolean;
  /** The follower's IP address and port, as the leader logged them when it last lost this follower. */
  readonly address: string;
}

export class DroppedFollowers {
  readonly #hosts = new Map<string, DroppedFollower>();
  /**
   * The leader's last error about a broken connection to a follower. The error may not say which follower, so it is
   * kept here until the leader's "GOODBYE" line gives the address.
   */
  #pendingError: { readonly record: LogRecord; readonly isSilent: boolean } | undefined;

  note(record: LogRecord): void {
    const { entry, cause = "" } = record;
    if (entry.kind !== "failure") return;
    const { handler } = entry as ThreadAwareEntry;
    if (entry.signature === "learner-broken") {
      const isSilent = /Read timed out/.test(cause);
      const isLost = isSilent || /EOFException|Connection reset|Broken pipe/.test(cause);
      this.#pendingError = isLost ? { record, isSilent } : undefined;
      if (handler !== undefined) this.#recordDrop(handler);
    } else if (entry.signature === "goodbye") this.#recordDrop(entry.args["address"] ?? "");
  }

  #recordDrop(address: string): void {
    const host = ipOf(address);
    const pendingError = this.#pendingError;
    this.#pendingError = undefined;
    if (!pendingError || host === "" || (this.#hosts.size >= maxHosts && !this.#hosts.has(host))) return;
    const before = this.#hosts.get(host);
    const seen = countOccurrence(before && { ...before }, evidenceOf(pendingError.record));
    this.#hosts.set(host, { ...seen, hasTimedOut: pendingError.isSilent || before?.hasTimedOut === true, address });
  }

  /**
   * Given the IP address of a follower that the leader lost, returns the full address with the port. If the follower
   * was lost several times, uses the last connection.
   */
  addressOf(host: string): string {
    return this.#hosts.get(host)?.address ?? host;
  }

  get timedOutHosts(): string[] {
    return [...this.#hosts].flatMap(([host, { hasTimedOut }]) => (hasTimedOut ? [host] : []));
  }

  /**
   * The followers that the leader lost at about the same time, keyed by IP address.
   *
   * A host that keeps disconnecting may be a health check rather than a follower. If there is such a host, the result
   * is empty.
   */
  get lostTogether(): ReadonlyMap<string, Occurrence> {
    const all = [...this.#hosts];
    const isNear = (one: DroppedFollower, other: DroppedFollower) =>
      Math.abs((one.first.ms ?? 0) - (other.first.ms ?? 0)) <= togetherMs;
    const hasFrequentDisconnects = all.some(([, { count, hasTimedOut }]) => count > 2 && !hasTimedOut);
    return new Map(
      hasFrequentDisconnects
        ? []
        : all.filter(([host, one]) => all.some(([at, other]) => at !== host && isNear(one, other))),
    );
  }
}
