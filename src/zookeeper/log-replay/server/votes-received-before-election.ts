import type { Entry } from "../../../logs/model/log-record-types.ts";
import type { TimedRecord } from "../../../logs/timeline/timestamped-log-record.ts";
import { sameVote } from "../../election/vote.ts";
import { ballotOf } from "./log-record-iterator.ts";
import type { Ballot } from "./state-shared-by-all-servers.ts";

type NotificationEntry = Extract<Entry, { kind: "notification" }>;

const maxKept = 8;
/** The longest expected time between the log lines for receiving a vote and for adopting it, in ms. */
const maxLogLineGapMs = 1000;

/**
 * Remembers the last few votes that a server received while it was not LOOKING. It may still adopt one of them if an
 * election starts at that moment.
 */
export class VotesBeforeElection {
  #kept: readonly { readonly heard: NotificationEntry; readonly ms: number }[] = [];

  add(heard: NotificationEntry, { ms }: TimedRecord): void {
    if (heard.state === "LOOKING") this.#kept = [...this.#kept.slice(1 - maxKept), { heard, ms }];
  }

  /** Removes and returns the recently received vote that equals `own`, the server's new vote. */
  take(own: Ballot, ms: number): NotificationEntry | undefined {
    const late = this.#kept.find(({ heard, ms: heardMs }) => {
      const { vote, electionEpoch } = ballotOf(heard);
      return heardMs > ms - maxLogLineGapMs && electionEpoch === own.electionEpoch && sameVote(vote, own.vote);
    });
    this.#kept = this.#kept.filter((each) => each !== late);
    return late?.heard;
  }
}
