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
 * Remembers the last few votes that a server logged while it was not LOOKING. If the server starts an election just
 * then, it can still count one of these votes.
 */
export class VotesBeforeElection {
  #kept: readonly { readonly heard: NotificationEntry; readonly ms: number }[] = [];

  add(heard: NotificationEntry, { ms }: TimedRecord): void {
    if (heard.state === "LOOKING") this.#kept = [...this.#kept.slice(1 - maxKept), { heard, ms }];
  }

  /**
   * Finds the received vote that explains why the server now votes for `own`: an equal vote from the last second.
   * Returns it and removes it from the remembered votes, or returns undefined.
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
