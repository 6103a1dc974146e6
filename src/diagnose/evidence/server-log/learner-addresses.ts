/** When a leader closes a connection, it may log only the address. */

import { memoize } from "../../../logs/memoize.ts";
import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import type { LogRecord } from "../../../logs/records.ts";
import { remoteIpv4Of, stripPort } from "../../parse/addresses.ts";

/** Limits the memory used for a damaged log. */
const maxEntries = 1000;

const remoteHostOf = memoize((address) => remoteIpv4Of(address) ?? null);

export class LearnerAddresses {
  /** Server ids by `address:port`. */
  readonly #connections = new Map<string, number>();
  /** Server ids by IP address, or null if several servers share it. */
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

  /** `handler` is the connection's `address:port`. */
  hasSentId(handler: string): boolean {
    return this.#connections.has(handler);
  }

  /** For an address such as "zk2/10.0.0.2:45250". */
  sidAt(address: string): number | undefined {
    const place = address.replace(/^.*\//, "");
    return this.#connections.get(place) ?? this.#hosts.get(stripPort(place)) ?? undefined;
  }
}
