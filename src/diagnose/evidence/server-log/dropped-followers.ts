/** Followers are tracked by IP address, because the leader's log may not show their ids. */

import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import type { LogRecord } from "../../../logs/records.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/occurrence.ts";
import { ipOf } from "../../parse/addresses.ts";

/** Limits the memory used for a damaged log. */
const maxHosts = 100;
const togetherMs = 5000;

interface DroppedFollower extends Occurrence {
  readonly hasTimedOut: boolean;
  /** With the port, from the last lost connection. */
  readonly address: string;
}

export class DroppedFollowers {
  readonly #hosts = new Map<string, DroppedFollower>();
  /** The error may not say which follower, so it waits for the address in the "GOODBYE" line. */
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

  addressOf(host: string): string {
    return this.#hosts.get(host)?.address ?? host;
  }

  get timedOutHosts(): string[] {
    return [...this.#hosts].flatMap(([host, { hasTimedOut }]) => (hasTimedOut ? [host] : []));
  }

  /** By IP address. Empty if a host keeps disconnecting, because it may be a health check. */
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
