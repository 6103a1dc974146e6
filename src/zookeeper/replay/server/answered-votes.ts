import type { Entry } from "../../../logs/model/record.ts";
import type { TimedRecord } from "../../../logs/timeline/timed-record.ts";
import { sameVote } from "../../election/vote.ts";
import { ballotOf } from "./log-record-cursor.ts";
import type { Ballot } from "./replay-context.ts";

type NotificationEntry = Extract<Entry, { kind: "notification" }>;

const maxKept = 8;
/** The maximum time between two consecutive log lines of a server that is not blocked, in ms. */
const maxLogLineGapMs = 1000;

/**
 * Remembers the votes that a server recently received while its log says that it was not LOOKING. It should only have
 * replied to them, but its next vote may show that it did count one.
 */
export class AnsweredVotes {
  #kept: readonly { readonly heard: NotificationEntry; readonly ms: number }[] = [];

  add(heard: NotificationEntry, { ms }: TimedRecord): void {
    if (heard.state === "LOOKING") this.#kept = [...this.#kept.slice(1 - maxKept), { heard, ms }];
  }

  /**
   * Removes and returns a recently received vote that equals the server's own new vote. The server must have adopted
   * it.
   */
  take(own: Ballot, ms: number): NotificationEntry | undefined {
    const late = this.#kept.find(({ heard, ms: heardMs }) => {
      const { vote, electionEpoch } = ballotOf(heard);
      return heardMs > ms - maxLogLineGapMs && electionEpoch === own.electionEpoch && sameVote(vote, own.vote);
    });
    this.#kept = this.#kept.filter((each) => each !== late);
    return late?.heard;
  }
}
