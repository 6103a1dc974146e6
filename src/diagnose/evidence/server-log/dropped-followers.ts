/** Tracks the follower connections that a leader closes. They are keyed by address, because the log may not show the id. */

import type { LogRecord } from "../../../logs/model/record.ts";
import type { ThreadAwareEntry } from "../../../logs/patterns/define-log-pattern.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/repeated-log-message.ts";
import { ipOf } from "../../parse/socket-address.ts";

/** Maximum number of hosts that are tracked, which limits the memory used for a damaged log. */
const maxHosts = 100;
/** Connections that end within this time, in ms, count as lost together. */
const togetherMs = 5000;

interface DroppedFollower extends Occurrence {
  /** True if the connection timed out, false if the other side closed it. */
  readonly isSilent: boolean;
  /** The address of the last connection, with its port. */
  readonly address: string;
}

export class DroppedFollowers {
  readonly #hosts = new Map<string, DroppedFollower>();
  /**
   * The most recent error about a follower's connection. It is held here until a later log line gives the follower's
   * address.
   */
  #open: { readonly record: LogRecord; readonly isSilent: boolean } | undefined;

  note(record: LogRecord): void {
    const { entry, cause = "" } = record;
    if (entry.kind !== "failure") return;
    const { handler } = entry as ThreadAwareEntry;
    if (entry.signature === "learner-broken") {
      const isSilent = /Read timed out/.test(cause);
      const isLost = isSilent || /EOFException|Connection reset|Broken pipe/.test(cause);
      this.#open = isLost ? { record, isSilent } : undefined;
      if (handler !== undefined) this.#recordDrop(handler);
    } else if (entry.signature === "goodbye") this.#recordDrop(entry.args["address"] ?? "");
  }

  #recordDrop(address: string): void {
    const host = ipOf(address);
    const open = this.#open;
    this.#open = undefined;
    if (!open || host === "" || (this.#hosts.size >= maxHosts && !this.#hosts.has(host))) return;
    const before = this.#hosts.get(host);
    const seen = countOccurrence(before && { ...before }, evidenceOf(open.record));
    this.#hosts.set(host, { ...seen, isSilent: open.isSilent || before?.isSilent === true, address });
  }

  /** Returns the address of the last dropped connection from a host. */
  addressOf(host: string): string {
    return this.#hosts.get(host)?.address ?? host;
  }

  /** The hosts whose connections timed out. */
  get silent(): string[] {
    return [...this.#hosts].flatMap(([host, { isSilent }]) => (isSilent ? [host] : []));
  }

  /**
   * The hosts whose connections ended at about the same time as another host's. Empty if any host disconnects
   * repeatedly, because that is probably a health check.
   */
  get together(): ReadonlyMap<string, Occurrence> {
    const all = [...this.#hosts];
    const isNear = (one: DroppedFollower, other: DroppedFollower) =>
      Math.abs((one.first.ms ?? 0) - (other.first.ms ?? 0)) <= togetherMs;
    const isOften = all.some(([, { count, isSilent }]) => count > 2 && !isSilent);
    return new Map(
      isOften ? [] : all.filter(([host, one]) => all.some(([at, other]) => at !== host && isNear(one, other))),
    );
  }
}
