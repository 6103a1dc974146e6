/**
 * Maps the addresses of followers and observers to their server ids. When a leader closes a connection, it may log only
 * the address.
 */

import { memoize } from "../../../logs/memoize.ts";
import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import type { LogRecord } from "../../../logs/records.ts";
import { remoteIpv4Of, stripPort } from "../../parse/addresses.ts";

/** Maximum number of addresses that are tracked, which limits the memory used for a damaged log. */
const maxEntries = 1000;

const remoteHostOf = memoize((address) => remoteIpv4Of(address) ?? null);

export class LearnerAddresses {
  /** Maps the `address:port` of each follower or observer to its server id. */
  readonly #connections = new Map<string, number>();
  /** Maps an IP address to the id of its server, or to null if several servers share the address. */
  readonly #hosts = new Map<string, number | null>();

  note({ entry }: LogRecord): void {
    const { handler } = entry as ThreadAwareEntry;
    if (entry.kind === "learner" && handler !== undefined) {
      if (this.#connections.size >= maxEntries) this.#connections.clear();
      this.#connections.set(handler, entry.sid);
    } else if (entry.kind === "unreachable") {
      const host = remoteHostOf(entry.address);
      if (host === null || this.#hosts.size >= maxEntries) return;
      const known = this.#hosts.get(host);
      this.#hosts.set(host, known === undefined || known === entry.to ? entry.to : null);
    }
  }

  /**
   * Returns whether a follower or observer has sent its id on a connection. `handler` is the connection's
   * `address:port`.
   */
  hasSentId(handler: string): boolean {
    return this.#connections.has(handler);
  }

  /**
   * Returns the id of the follower or observer at an address such as "zk2/10.0.0.2:45250", or undefined if it is
   * unknown.
   */
  sidAt(address: string): number | undefined {
    const place = address.replace(/^.*\//, "");
    return this.#connections.get(place) ?? this.#hosts.get(stripPort(place)) ?? undefined;
  }
}
