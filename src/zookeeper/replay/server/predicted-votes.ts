import { sameVote } from "../../election/vote.ts";
import type { Ballot } from "./settings.ts";

/** The votes that a server should log next, according to the election algorithm. */
export class ExpectedVotes {
  #expected: { readonly ballot: Ballot; optional: boolean }[] = [];
  #last: Ballot | undefined;

  /**
   * Remembers that the election algorithm cast this vote, so the server's log should show it soon.
   *
   * @param optional true if the vote may be absent from the log. After a timeout, for example, a server may reconnect
   *   instead of resending its vote.
   */
  add(ballot: Ballot, optional: boolean): void {
    this.#expected.push({ ballot, optional });
  }

  /**
   * Stops requiring the server's log to show the votes that the election algorithm has cast so far. Called when a new
   * election begins, because the server may never send its remaining votes from the old one.
   */
  makeAllOptional(): void {
    for (const each of this.#expected) each.optional = true;
  }

  forget(): void {
    this.#expected = [];
    this.#last = undefined;
  }

  /**
   * Checks whether a vote in the server's log is the one that the election algorithm would cast next.
   *
   * @returns one of:
   * - undefined if the logged vote is correct
   * - the vote that the server should have cast instead
   * - null if the server should not have cast a vote at all
   */
  matchLoggedVote(ballot: Ballot): Ballot | null | undefined {
    const at = this.#expected.findIndex((each) => same(each.ballot, ballot));
    const skipped = this.#expected.slice(0, Math.max(at, 0)).find(({ optional }) => !optional);
    if (at >= 0) {
      this.#expected.splice(0, at + 1);
      this.#last = ballot;
      return skipped?.ballot;
    }
    if (this.#last && same(this.#last, ballot)) return undefined;
    this.#last = ballot;
    const due = this.#expected.findIndex(({ optional }) => !optional);
    // The election algorithm would not have cast the logged vote. Return the vote that it would have cast, or null.
    return due < 0 ? null : (this.#expected.splice(0, due + 1).at(-1)?.ballot ?? null);
  }
}

function same(a: Ballot, b: Ballot): boolean {
  return a.electionEpoch === b.electionEpoch && sameVote(a.vote, b.vote);
}
