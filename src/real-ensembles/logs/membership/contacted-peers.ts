import type { Entry } from "../records.ts";
import { calledPeerOf } from "./additions.ts";

/** A corrupt log could otherwise use up the memory. */
const maxSids = 1000;

/** The time that a LOOKING server needs to try all its peers. One attempt can take 5 s. */
const connectAllMs = 10_000;

/** Tracks which peers a server has contacted since a reconfiguration closed all its election connections. */
export class ContactedPeerTracker {
  /** Undefined if the server has not been reconfigured since it started. */
  #contacted: Set<number> | undefined;

  add(entry: Entry): void {
    if (entry.kind === "start") this.#contacted = undefined;
    else if (entry.kind === "reconfigured") this.#contacted = new Set();
    else if (entry.kind === "notification") this.#addContact(entry.from);
    else this.#addContact(calledPeerOf(entry));
  }

  /**
   * A LOOKING server contacts every voter. So the reconfiguration probably removed the peers that it has not contacted.
   */
  findUncontacted(known: Iterable<number>, lookingMs: number): number[] {
    const contacted = this.#contacted;
    return contacted && lookingMs >= connectAllMs ? [...known].filter((sid) => !contacted.has(sid)) : [];
  }

  /**
   * Without a connection, the server cannot notice when the peer stops. After a reconfiguration, a peer counts as
   * connected only once the log shows contact with it, even a failed attempt.
   */
  isConnectedTo(sid: number): boolean {
    return this.#contacted?.has(sid) ?? true;
  }

  #addContact(sid: number | undefined): void {
    if (sid !== undefined && this.#contacted && this.#contacted.size < maxSids) this.#contacted.add(sid);
  }
}
