import type { Entry, LogRecord } from "../records.ts";

/** A server's attempt to open an election connection. */
export interface Call {
  readonly peer: number;
  /** Whether the peer accepted the connection. */
  readonly isRunning: boolean;
  readonly ms: number;
}

/** A server commits a reconfiguration within this time after it has called the new members. */
export const commitMs = 2000;

/** A corrupt log could otherwise use up the memory. */
const maxCalls = 1000;

/** The peer to which the record's server tried to open an election connection. A call that succeeds may log nothing. */
export function calledPeerOf(entry: Entry): number | undefined {
  if (entry.kind === "unreachable") return entry.to;
  const isCall = entry.kind === "failure" && ["smaller-id", "no-secure-channel"].includes(entry.signature);
  return isCall ? Number(entry.args["sid"] ?? entry.args["to"]) : undefined;
}

/**
 * No log line lists the members after a reconfiguration. But just before it, each voter calls the servers that are new
 * (QuorumPeer.connectNewPeers).
 */
export class AdditionFinder {
  /** The calls since the end of each server's last election or reconfiguration, by that server. */
  readonly #calls = new Map<number, Call[]>();

  /** If the record is a reconfiguration, returns the calls that led up to it. */
  add({ sid, entry, ms, cause = "" }: LogRecord): Call[] {
    const peer = calledPeerOf(entry);
    // A timeout is logged seconds after its call, which may belong to an election.
    if (peer !== undefined && !/timed out|NoRouteToHost/i.test(cause)) {
      const isRunning = entry.kind === "failure" && entry.signature === "smaller-id";
      const recent = this.#recentCalls(sid, ms).filter((call) => call.peer !== peer);
      if (recent.length < maxCalls) this.#calls.set(sid, [...recent, { peer, isRunning, ms }]);
    }
    const calls = entry.kind === "reconfigured" ? this.#recentCalls(sid, ms) : [];
    if (entry.kind === "reconfigured" || entry.kind === "sync" || entry.kind === "quorum") this.#calls.delete(sid);
    return calls;
  }

  #recentCalls(sid: number, ms: number): Call[] {
    return this.#calls.get(sid)?.filter((call) => ms - call.ms <= commitMs) ?? [];
  }
}
