import type { Outage } from "../trace/trackers/outages.ts";
import { shortServers } from "./grammar.en.ts";
import { type RevivedOutages, splitOutages, sumOutages } from "./outages.ts";

function timeText(outages: readonly Outage[]): string {
  const { ms, times, areAllEqual, isLowerBound } = sumOutages(outages);
  const time = `for ${isLowerBound ? "at least " : ""}${ms} ms`;
  return times === 1 ? time : `${times} times, ${time} ${areAllEqual ? "each time" : "in total"}`;
}

const couldNot = (hadReads: boolean) => `could not ${hadReads ? "write" : "read or write"}`;

const remedies = {
  start: "started",
  restart: "came back",
  return: "came back",
  running: "were running",
  network: "reached each other again",
};

function revivedText(revived: RevivedOutages): string {
  const { sids, endedBy, ms, times, areAllEqual, hadReadsBefore, hadReadsAfter } = revived;
  const who = sids.length > 0 ? shortServers(sids) : "enough servers";
  const onlyWrites = hadReadsAfter && !hadReadsBefore ? `${couldNot(true)} ` : "";
  const after = ms === "0" ? "" : `, and ${onlyWrites}for ${areAllEqual ? "" : "up to "}${ms} ms after that`;
  return `until ${who} ${remedies[endedBy]}${after}${times === 1 ? "" : ` (${times} times)`}`;
}

/** Shared by ZooKeeper's election table and its short explanation. */
export const messages = {
  noService: (outages: readonly Outage[]) => {
    const { timed, revived } = splitOutages(outages);
    const hadReads = timed.some((outage) => outage.hadReads);
    if (!revived) return `clients ${couldNot(hadReads)} ${timeText(timed)}`;
    if (timed.length === 0) return `clients ${couldNot(revived.hadReadsBefore)} ${revivedText(revived)}`;
    const again = revived.hadReadsBefore === hadReads ? "again" : couldNot(revived.hadReadsBefore);
    return `clients ${couldNot(hadReads)} ${timeText(timed)}, and ${again} ${revivedText(revived)}`;
  },
};

export type OutageMessages = typeof messages;
