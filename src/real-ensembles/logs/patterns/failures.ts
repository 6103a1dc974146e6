import type { Entry, Pattern } from "../records.ts";
import { connectionErrorPatterns } from "./connection-errors.ts";
import { defineFailure } from "./define.ts";
import { exitErrorPatterns } from "./process-exit-errors.ts";
import { recoverableErrorPatterns } from "./recoverable-errors.ts";
import { replicationErrorPatterns } from "./replication-errors.ts";
import { startupErrorPatterns } from "./startup-errors.ts";

/** A notification that a log viewer or a table has cut off. */
const notification = defineFailure(
  "half-notification",
  ["Notification: "],
  new RegExp(
    "^Notification: (?!.*(?:n\\.config version:0x|\\(my state\\)))" +
      "(?:my state:[A-Z]+(?:; n\\.sid:(?<named>\\d{1,15}),)?|" +
      "(?:[0-9a-f]+ \\(message format version\\), )?-?\\d+ \\(n\\.leader\\),(?:.* (?<listed>\\d{1,15}) \\(n\\.sid\\))?)",
  ),
);

/** Matches a leader's log message "Have quorum of supporters" if it was cut off after the list of sids. */
const quorum = defineFailure(
  "half-quorum",
  ["Have quorum of supporters"],
  /^Have quorum of supporters, sids: \[ ?\[(?<sids>[\d, ]+)\](?!.*processed zxid: 0x)/,
);

/**
 * Matches "LEADING - LEADER ELECTION TOOK" and its variants, which show the server's state (Follower.followLeader,
 * Leader.lead).
 */
const elected = defineFailure(
  "in-office",
  ["ING - LEADER ELECTION TOOK - "],
  /^(?<state>FOLLOWING|LEADING|OBSERVING) - LEADER ELECTION TOOK - \d+/,
);

/** These must be tried after the patterns for the complete messages. */
const truncatedPatterns: readonly Pattern[] = [notification, quorum, elected];

export function isTruncatedEntry(entry: Entry | undefined): boolean {
  return entry?.kind === "failure" && entry.signature.startsWith("half-");
}

export function isMessagePrefix(message: string): boolean {
  return truncatedPatterns.some(({ parse }) => parse(message, "") !== undefined);
}

/** The failure messages of ZooKeeper 3.4 to 3.10, and those that help to explain a failure. */
export const failurePatterns: readonly Pattern[] = [
  ...startupErrorPatterns,
  ...connectionErrorPatterns,
  ...replicationErrorPatterns,
  ...exitErrorPatterns,
  ...recoverableErrorPatterns,
  ...truncatedPatterns,
];
