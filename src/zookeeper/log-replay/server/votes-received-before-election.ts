import type { Entry } from "../../../logs/model/log-record-types.ts";
import type { TimedRecord } from "../../../logs/timeline/timestamped-log-record.ts";
import { sameVote } from "../../election/vote.ts";
import { ballotOf } from "./log-record-iterator.ts";
import type { Ballot } from "./replay-settings-and-callbacks.ts";

type NotificationEntry = Extract<Entry, { kind: "notification" }>;

const maxKept = 8;
/** A server that adopts a received vote is expected to log the change within this many ms. */
const maxLogLineGapMs = 1000;

/** Remembers the votes that a server received just before an election, because it may still adopt one of them. */
export class VotesBeforeElection {
  #kept: readonly { readonly heard: NotificationEntry; readonly ms: number }[] = [];

  add(heard: NotificationEntry, { ms }: TimedRecord): void {
    if (heard.state === "LOOKING") this.#kept = [...this.#kept.slice(1 - maxKept), { heard, ms }];
  }

  /** Removes and returns the recently received vote that equals the server's own vote, if there is one. */
  take(own: Ballot, ms: number): NotificationEntry | undefined {
    const late = this.#kept.find(({ heard, ms: heardMs }) => {
      const { vote, electionEpoch } = ballotOf(heard);
      return heardMs > ms - maxLogLineGapMs && electionEpoch === own.electionEpoch && sameVote(vote, own.vote);
    });
    this.#kept = this.#kept.filter((each) => each !== late);
    return late?.heard;
  }
}
