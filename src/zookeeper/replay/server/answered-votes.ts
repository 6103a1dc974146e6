import type { Entry } from "../../../logs/model/record.ts";
import type { TimedRecord } from "../../../logs/timeline/timed.ts";
import { sameVote } from "../../election/vote.ts";
import type { Ballot } from "./context.ts";
import { ballotOf } from "./lookahead.ts";

type Heard = Extract<Entry, { kind: "notification" }>;

const mostKept = 8;
/** How long a server takes at most from one line of its log to the next when nothing holds it up, in ms. */
const soonMs = 1000;

/** The votes that a server answered last, because by its log it was not LOOKING. */
export class AnsweredVotes {
  #kept: readonly { readonly heard: Heard; readonly ms: number }[] = [];

  add(heard: Heard, { ms }: TimedRecord): void {
    if (heard.state === "LOOKING") this.#kept = [...this.#kept.slice(1 - mostKept), { heard, ms }];
  }

  /** The one that the server must have counted after all, for it casts the same vote; once. */
  take(own: Ballot, ms: number): Heard | undefined {
    const late = this.#kept.find(({ heard, ms: heardMs }) => {
      const { vote, electionEpoch } = ballotOf(heard);
      return heardMs > ms - soonMs && electionEpoch === own.electionEpoch && sameVote(vote, own.vote);
    });
    this.#kept = this.#kept.filter((each) => each !== late);
    return late?.heard;
  }
}
