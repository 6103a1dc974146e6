/**
 * What all facts share. A fact is one thing that happened, as data, with the trace lines that prove it. The kinds are
 * in `election-facts.ts`, `vote-facts.ts`, `zab-facts.ts` and `write-facts.ts`.
 */

import type { Rule } from "../trace/format/events.ts";

/** The evidence for one statement of an explanation: the trace lines that prove it. */
export interface Proven {
  /**
   * The numbers of the trace lines that prove this statement, in ascending order. The header is line 1. The list can be
   * empty, for example if the header is the only proof.
   */
  readonly events: readonly number[];
}

export interface OfServer extends Proven {
  readonly sid: number;
}

export interface MayBeInferred {
  /**
   * Present if the server has no log for this time, so that only other servers' logs show this. `t` is then the time at
   * which a vote of the server arrived. The server may have sent it much earlier.
   */
  readonly inferred?: true;
}

/**
 * A comparison of two votes, field by field.
 *
 * If a server received a vote, each pair is `[received vote, own vote]`. If the comparison explains why a server did
 * not win, each pair is `[that server's vote, winner's vote]`.
 */
export interface Comparison {
  /** What decided the comparison, such as "zxid" or "sid". */
  readonly rule: Rule;
  readonly peerEpoch: readonly [number, number];
  readonly zxid: readonly [bigint, bigint];
  /** The sids of the leaders that the two compared votes propose. */
  readonly sid: readonly [number, number];
}
