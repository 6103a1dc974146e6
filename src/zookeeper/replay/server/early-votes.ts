import type { Entry } from "../../../logs/records.ts";
import type { TimedRecord } from "../../../logs/timeline/timed-record.ts";
import { sameVote } from "../../election/vote.ts";
import { ballotOf } from "./log-record-iterator.ts";
import type { Ballot } from "./settings.ts";

type NotificationEntry = Extract<Entry, { kind: "notification" }>;

const maxKept = 8;
/** A server that adopts a received vote is expected to log the change within this many ms. */
const maxLogLineGapMs = 1000;

/**
 * The last few votes that arrived while the server was not LOOKING. An election that starts just then can count one.
 */
export class VotesBeforeElection {
  #kept: readonly { readonly heard: NotificationEntry; readonly ms: number }[] = [];

  add(heard: NotificationEntry, { ms }: TimedRecord): void {
    if (heard.state === "LOOKING") this.#kept = [...this.#kept.slice(1 - maxKept), { heard, ms }];
  }

  /** Removes and returns the vote from the last second that explains why the server now votes for `own`. */
  take(own: Ballot, ms: number): NotificationEntry | undefined {
    const late = this.#kept.find(({ heard, ms: heardMs }) => {
      const { vote, electionEpoch } = ballotOf(heard);
      return heardMs > ms - maxLogLineGapMs && electionEpoch === own.electionEpoch && sameVote(vote, own.vote);
    });
    this.#kept = this.#kept.filter((each) => each !== late);
    return late?.heard;
  }
}
