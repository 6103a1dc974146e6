import { sameVote } from "../../election/vote.ts";
import type { Ballot } from "./settings.ts";

/** The votes that a server should log next, according to the election algorithm. */
export class ExpectedVotes {
  #expected: { readonly ballot: Ballot; optional: boolean }[] = [];
  #last: Ballot | undefined;

  /** An `optional` vote may be absent from the log. After a timeout, a server may reconnect instead of resending. */
  add(ballot: Ballot, optional: boolean): void {
    this.#expected.push({ ballot, optional });
  }

  /** When a new election begins, the server may never send its remaining votes from the old one. */
  makeAllOptional(): void {
    for (const each of this.#expected) each.optional = true;
  }

  forget(): void {
    this.#expected = [];
    this.#last = undefined;
  }

  /** Returns undefined if the logged vote is correct. Otherwise returns the vote that was due, or null if none was. */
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
    return due < 0 ? null : (this.#expected.splice(0, due + 1).at(-1)?.ballot ?? null);
  }
}

function same(a: Ballot, b: Ballot): boolean {
  return a.electionEpoch === b.electionEpoch && sameVote(a.vote, b.vote);
}
