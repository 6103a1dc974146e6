import { sameVote } from "../../election/vote.ts";
import type { Ballot } from "./replay-context.ts";

/**
 * The votes that the algorithm predicts for a server, but that its log has not shown yet. A server's own votes appear
 * in its log because it sends each vote to itself.
 */
export class ExpectedVotes {
  #due: { readonly ballot: Ballot; optional: boolean }[] = [];
  #last: Ballot | undefined;

  /**
   * Expects a vote to appear in the server's log.
   *
   * @param optional true if the vote may not have been sent: after a timeout, a server may only reconnect
   */
  add(ballot: Ballot, optional: boolean): void {
    this.#due.push({ ballot, optional });
  }

  /**
   * Marks all expected votes as optional. Called when a new election begins, because the old election's votes may never
   * be logged.
   */
  loosen(): void {
    for (const each of this.#due) each.optional = true;
  }

  forget(): void {
    this.#due = [];
    this.#last = undefined;
  }

  /**
   * Matches a logged vote against the expected votes.
   *
   * @returns undefined on a match; on a mismatch, the expected vote, or null if no vote was expected
   */
  found(ballot: Ballot): Ballot | null | undefined {
    const at = this.#due.findIndex((each) => same(each.ballot, ballot));
    const skipped = this.#due.slice(0, Math.max(at, 0)).find(({ optional }) => !optional);
    if (at >= 0) {
      this.#due.splice(0, at + 1);
      this.#last = ballot;
      return skipped?.ballot;
    }
    if (this.#last && same(this.#last, ballot)) return undefined;
    this.#last = ballot;
    const due = this.#due.findIndex(({ optional }) => !optional);
    // The log shows a different vote than expected. Return the expected vote, and stop waiting for it.
    return due < 0 ? null : (this.#due.splice(0, due + 1).at(-1)?.ballot ?? null);
  }
}

function same(a: Ballot, b: Ballot): boolean {
  return a.electionEpoch === b.electionEpoch && sameVote(a.vote, b.vote);
}
