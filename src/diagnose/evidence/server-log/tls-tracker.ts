/** TLS handshakes that failed, with other servers and with clients, as one log has them. */

import { memoize } from "../../../logs/model/memoize.ts";
import type { LogRecord } from "../../../logs/model/record.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";

export interface Handshake {
  /** The other server; null where that one called, and nothing tells who it is. */
  readonly peer: number | null;
  readonly address: string;
  readonly seen: Occurrence;
  /** What the exception says, and those below it. */
  said: string;
  /** Whether the exceptions below its last line have not come: these hold, for a certificate may have been changed. */
  isOpen: boolean;
  /** The line of the innermost of these, where it is another. */
  reason: Evidence | undefined;
}

/** A broken log may name any number of servers, and have any number of exceptions below each other. */
const most = 1000;
const longest = 2000;

const ofClients: ReadonlySet<string> = new Set(["netty-exception", "client-certificate"]);

const isOfTls = memoize((text) => /SSL|[Cc]ertificate|PKIX/.test(text));

export class TlsTracker {
  readonly #all = new Map<string, Handshake>();
  /** By what the first exception says: who they are it does not. */
  readonly #clients = new Map<string, Handshake>();
  /** To which the exceptions belong that come below a line. */
  #last: Handshake | undefined;

  get all(): readonly Handshake[] {
    return [...this.#all.values()];
  }

  get clients(): readonly Handshake[] {
    return [...this.#clients.values()];
  }

  add({ entry, cause = "" }: LogRecord, evidence: Evidence): void {
    if (entry.kind === "failure" && entry.signature === "caused-by") {
      this.#explains(entry.args["cause"] ?? "", evidence);
      return;
    }
    this.#last = undefined;
    // A new process may have another certificate.
    if (entry.kind === "start") this.#all.clear();
    if (entry.kind !== "unreachable" && entry.kind !== "broken" && entry.kind !== "failure") return;
    // The exception may stand in the line itself.
    const said = entry.kind === "failure" ? entry.args["text"] : entry.kind === "unreachable" ? entry.address : "";
    if (!isOfTls(cause) && !isOfTls(said ?? "")) return;
    const { text } = evidence;
    if (entry.kind === "unreachable") this.#fails(entry.to, entry.address, text, evidence);
    else if (entry.kind === "broken") this.#fails(entry.to, "", text, evidence);
    else if (ofClients.has(entry.signature)) this.#fails(null, "", text, evidence, this.#clients, text);
    else if (entry.signature === "challenge") this.#fails(null, "", text, evidence);
    else if (entry.signature === "no-secure-channel")
      this.#fails(Number(entry.args["to"]), entry.args["address"] ?? "", text, evidence);
  }

  /** With that one TLS works. */
  hears(peer: number): void {
    if (this.#all.size > 0) this.#all.delete(String(peer));
  }

  #fails(
    peer: number | null,
    address: string,
    said: string,
    evidence: Evidence,
    all = this.#all,
    key = String(peer),
  ): void {
    const known = all.get(key);
    const seen = countOccurrence(known?.seen, evidence);
    this.#last = known ?? { peer, address, seen, said, isOpen: false, reason: undefined };
    if (known) known.isOpen = true;
    if (!known && all.size < most) all.set(key, this.#last);
  }

  #explains(cause: string, evidence: Evidence): void {
    const last = this.#last;
    // Each exception says what the next one tells more exactly.
    if (!last) return;
    if (last.isOpen) [last.said, last.isOpen] = ["", false];
    if (last.said.length > longest) return;
    last.said += `\n${cause}`;
    last.reason = evidence;
  }
}
