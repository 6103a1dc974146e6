/** Messages of which a viewer or a table kept only the beginning, and what that still tells. */

import type { Entry, Pattern } from "../model/record.ts";
import { defineFailure } from "./define-message.ts";

/** Of the vote nothing is known, but that somebody was heard, and who it was where that is left. */
const notification = defineFailure(
  "half-notification",
  ["Notification: "],
  new RegExp(
    "^Notification: (?!.*(?:n\\.config version:0x|\\(my state\\)))" +
      "(?:my state:[A-Z]+(?:; n\\.sid:(?<named>\\d{1,15}),)?|" +
      "(?:[0-9a-f]+ \\(message format version\\), )?-?\\d+ \\(n\\.leader\\),(?:.* (?<listed>\\d{1,15}) \\(n\\.sid\\))?)",
  ),
);

/** Who follows a new leader, without the zxid at which it begins. */
const quorum = defineFailure(
  "half-quorum",
  ["Have quorum of supporters"],
  /^Have quorum of supporters, sids: \[ ?\[(?<sids>[\d, ]+)\](?!.*processed zxid: 0x)/,
);

/**
 * Follower.followLeader and Leader.lead: whoever seeks "leader" in a log finds this line, and not the one that is nothing but
 * the state.
 */
const elected = defineFailure(
  "in-office",
  ["ING - LEADER ELECTION TOOK - "],
  /^(?<state>FOLLOWING|LEADING|OBSERVING) - LEADER ELECTION TOOK - \d+/,
);

/** Behind those that know the whole messages. */
export const truncatedPatterns: readonly Pattern[] = [notification, quorum, elected];

export function isTruncatedEntry(entry: Entry | undefined): boolean {
  return entry?.kind === "failure" && entry.signature.startsWith("half-");
}

/** Whether a message that no pattern knows is the beginning of one. */
export function isMessagePrefix(message: string): boolean {
  return truncatedPatterns.some(({ parse }) => parse(message, "") !== undefined);
}
