import { memoize } from "../../../logs/memoize.ts";
import type { Entry, LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";

export interface FailedHandshake {
  /** Null for an incoming connection from an unknown sender. */
  readonly peer: number | null;
  readonly address: string | undefined;
  readonly seen: Occurrence;
  exceptionText: string;
  /** The handshake has failed again, so the next "Caused by" line replaces `exceptionText`. */
  awaitsNewCause: boolean;
  /** The last "Caused by" line. */
  reason: Evidence | undefined;
}

/** Limits the memory used for a damaged log. */
const maxEntries = 1000;
const maxTextLength = 2000;

const clientSignatures: ReadonlySet<string> = new Set(["netty-exception", "client-certificate"]);

const mentionsTls = memoize((text) => /SSL|[Cc]ertificate|PKIX/.test(text));

/** The exception may be part of the message instead of a separate line. */
function textInMessage(entry: Entry): string {
  if (entry.kind === "failure") return entry.args["text"] ?? "";
  return entry.kind === "unreachable" ? entry.address : "";
}

export class TlsTracker {
  readonly #peerFailures = new Map<string, FailedHandshake>();
  /** By the text of the exception, because the log does not say which client failed. */
  readonly #clientFailures = new Map<string, FailedHandshake>();
  /** The failure that the following "Caused by" lines belong to. */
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
    // The new process may have another certificate.
    if (entry.kind === "start") this.#peerFailures.clear();
    if (entry.kind !== "unreachable" && entry.kind !== "broken" && entry.kind !== "failure") return;
    if (!mentionsTls(cause) && !mentionsTls(textInMessage(entry))) return;
    const { text } = evidence;
    if (entry.kind === "unreachable") this.#recordFailure(entry.to, entry.address, text, evidence);
    else if (entry.kind === "broken") this.#recordFailure(entry.to, undefined, text, evidence);
    else if (clientSignatures.has(entry.signature))
      this.#recordFailure(null, undefined, text, evidence, this.#clientFailures, text);
    else if (entry.signature === "challenge") this.#recordFailure(null, undefined, text, evidence);
    else if (entry.signature === "no-secure-channel")
      this.#recordFailure(Number(entry.args["to"]), entry.args["address"], text, evidence);
  }

  /** A message from `peer` proves that TLS works. */
  clearPeer(peer: number): void {
    if (this.#peerFailures.size > 0) this.#peerFailures.delete(String(peer));
  }

  #recordFailure(
    peer: number | null,
    address: string | undefined,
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
    if (!last) return;
    if (last.awaitsNewCause) {
      last.exceptionText = "";
      last.awaitsNewCause = false;
    }
    if (last.exceptionText.length > maxTextLength) return;
    last.exceptionText += `\n${cause}`;
    last.reason = evidence;
  }
}
