/** Which server is at the other end of a connection that a leader closes: what it says then has an address, and no id. */

import type { ThreadAwareEntry } from "../../../logs/messages/define-message.ts";
import { memoize } from "../../../logs/model/memoize.ts";
import type { LogRecord } from "../../../logs/model/record.ts";
import { remoteIpv4Of, stripPort } from "../../parse/socket-address.ts";

/** A broken log may have any number of connections; more than this are not kept. */
const most = 1000;

const hostIn = memoize((address) => remoteIpv4Of(address) ?? null);

export class LearnerAddresses {
  /** By address and port of a connection: its thread has them in its name. */
  readonly #connections = new Map<string, number>();
  /** By address alone; null where several servers have it. */
  readonly #hosts = new Map<string, number | null>();

  note({ entry }: LogRecord): void {
    const { handler } = entry as ThreadAwareEntry;
    if (entry.kind === "learner" && handler !== undefined) {
      if (this.#connections.size >= most) this.#connections.clear();
      this.#connections.set(handler, entry.sid);
    } else if (entry.kind === "unreachable") {
      const host = hostIn(entry.address);
      if (host === null || this.#hosts.size >= most) return;
      const known = this.#hosts.get(host);
      this.#hosts.set(host, known === undefined || known === entry.to ? entry.to : null);
    }
  }

  /** Whether a server said at this connection who it is. */
  knows(handler: string): boolean {
    return this.#connections.has(handler);
  }

  /** @param address such as "/10.0.0.2:45250", with a name before it or without */
  at(address: string): number | undefined {
    const place = address.replace(/^.*\//, "");
    return this.#connections.get(place) ?? this.#hosts.get(stripPort(place)) ?? undefined;
  }
}
