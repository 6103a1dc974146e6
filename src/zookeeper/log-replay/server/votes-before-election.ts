import type { Entry } from "../../../logs/model/record.ts";
import type { TimedRecord } from "../../../logs/timeline/timed-record.ts";
import { sameVote } from "../../election/vote.ts";
import { ballotOf } from "./log-record-cursor.ts";
import type { Ballot } from "./replay-context.ts";

type NotificationEntry = Extract<Entry, { kind: "notification" }>;

const maxKept = 8;
/** The longest expected gap between two related log lines of one server, in ms. */
const maxLogLineGapMs = 1000;

/**
 * Remembers recent votes that a server logged while it was not LOOKING. A server normally does not count such votes. If
 * an election starts at that moment, however, the server may still adopt one.
 */
export class AnsweredVotes {
  #kept: readonly { readonly heard: NotificationEntry; readonly ms: number }[] = [];

  add(heard: NotificationEntry, { ms }: TimedRecord): void {
    if (heard.state === "LOOKING") this.#kept = [...this.#kept.slice(1 - maxKept), { heard, ms }];
  }

  /**
   * Finds the recently received vote that the server must have adopted, because it equals the server's new vote.
   * Removes that vote from the list and returns it.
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
