import { sameVote } from "../../election/vote.ts";
import type { Ballot } from "./replay-settings-and-callbacks.ts";

/** The votes that a server should log next, according to the election algorithm. */
export class ExpectedVotes {
  #expected: { readonly ballot: Ballot; optional: boolean }[] = [];
  #last: Ballot | undefined;

  /**
   * Adds a vote that the election algorithm predicts the server will log.
   *
   * @param optional true if the server may never send this vote; after a timeout, for example, it may reconnect instead
   */
  add(ballot: Ballot, optional: boolean): void {
    this.#expected.push({ ballot, optional });
  }

  /** Marks all expected votes as optional, because a new election has begun and they may never be logged. */
  makeAllOptional(): void {
    for (const each of this.#expected) each.optional = true;
  }

  forget(): void {
    this.#expected = [];
    this.#last = undefined;
  }

  /**
   * Checks a logged vote against the votes that the algorithm predicted.
   *
   * @returns undefined if it matches; otherwise the predicted vote, or null if none was predicted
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
    // The logged vote was not predicted, so return the vote that the server should have cast, if any.
    return due < 0 ? null : (this.#expected.splice(0, due + 1).at(-1)?.ballot ?? null);
  }
}

function same(a: Ballot, b: Ballot): boolean {
  return a.electionEpoch === b.electionEpoch && sameVote(a.vote, b.vote);
}
