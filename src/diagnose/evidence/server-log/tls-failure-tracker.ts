/** Tracks the failed TLS handshakes in one log, with peers and with clients. */

import { memoize } from "../../../logs/memoize.ts";
import type { LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";

export interface FailedHandshake {
  /** The peer, or null for an incoming connection from an unknown sender. */
  readonly peer: number | null;
  readonly address: string;
  readonly seen: Occurrence;
  /** The text of the exception and of its causes. */
  exceptionText: string;
  /**
   * True if the same handshake has failed again, and `exceptionText` still describes the previous failure. The next
   * "Caused by" line then replaces the text.
   */
  awaitsNewCause: boolean;
  /** The last "Caused by" line of the stack trace, if there is one. */
  reason: Evidence | undefined;
}

/** Maximum number of failures that are tracked, which limits the memory used for a damaged log. */
const maxEntries = 1000;
const maxTextLength = 2000;

const clientSignatures: ReadonlySet<string> = new Set(["netty-exception", "client-certificate"]);

const mentionsTls = memoize((text) => /SSL|[Cc]ertificate|PKIX/.test(text));

export class TlsTracker {
  readonly #peerFailures = new Map<string, FailedHandshake>();
  /**
   * The failed TLS handshakes with clients. The log does not say which client failed, so the key is the text of the
   * exception.
   */
  readonly #clientFailures = new Map<string, FailedHandshake>();
  /** The most recent failed handshake. Any "Caused by" lines that follow in the log are added to it. */
  #last: FailedHandshake | undefined;

  get all(): readonly FailedHandshake[] {
    return [...this.#peerFailures.values()];
  }

  get clients(): readonly FailedHandshake[] {
    return [...this.#clientFailures.values()];
  }

  add({ entry, cause = "" }: LogRecord, evidence: Evidence): void {
    if (entry.kind === "failure" && entry.signature === "caused-by") {
      this.#addCause(entry.args["cause"] ?? "", evidence);
      return;
    }
    this.#last = undefined;
    // Forget earlier failures at a restart, because the new process may have another certificate.
    if (entry.kind === "start") this.#peerFailures.clear();
    if (entry.kind !== "unreachable" && entry.kind !== "broken" && entry.kind !== "failure") return;
    // The TLS exception may be part of the log message instead of a separate line.
    const messageText =
      entry.kind === "failure" ? entry.args["text"] : entry.kind === "unreachable" ? entry.address : "";
    if (!mentionsTls(cause) && !mentionsTls(messageText ?? "")) return;
    const { text } = evidence;
    if (entry.kind === "unreachable") this.#recordFailure(entry.to, entry.address, text, evidence);
    else if (entry.kind === "broken") this.#recordFailure(entry.to, "", text, evidence);
    else if (clientSignatures.has(entry.signature))
      this.#recordFailure(null, "", text, evidence, this.#clientFailures, text);
    else if (entry.signature === "challenge") this.#recordFailure(null, "", text, evidence);
    else if (entry.signature === "no-secure-channel")
      this.#recordFailure(Number(entry.args["to"]), entry.args["address"] ?? "", text, evidence);
  }

  /**
   * Forgets the failed handshakes with `peer`. Call this when a message from `peer` arrives, which proves that TLS
   * works.
   */
  clearPeer(peer: number): void {
    if (this.#peerFailures.size > 0) this.#peerFailures.delete(String(peer));
  }

  #recordFailure(
    peer: number | null,
    address: string,
    exceptionText: string,
    evidence: Evidence,
    all = this.#peerFailures,
    key = String(peer),
  ): void {
    const known = all.get(key);
    const seen = countOccurrence(known?.seen, evidence);
    this.#last = known ?? { peer, address, seen, exceptionText, awaitsNewCause: false, reason: undefined };
    if (known) known.awaitsNewCause = true;
    if (!known && all.size < maxEntries) all.set(key, this.#last);
  }

  #addCause(cause: string, evidence: Evidence): void {
    const last = this.#last;
    // Ignore "Caused by" lines that do not follow a TLS failure.
    if (!last) return;
    if (last.awaitsNewCause) [last.exceptionText, last.awaitsNewCause] = ["", false];
    if (last.exceptionText.length > maxTextLength) return;
    last.exceptionText += `\n${cause}`;
    last.reason = evidence;
  }
}
