import type { Outage } from "../trace/trackers/outages.ts";
import { shortServers } from "./grammar.en.ts";
import { type RevivedOutages, splitOutages, sumOutages } from "./outages.ts";

function timeText(outages: readonly Outage[]): string {
  const { ms, times, areAllEqual, isLowerBound } = sumOutages(outages);
  const time = `for ${isLowerBound ? "at least " : ""}${ms} ms`;
  return times === 1 ? time : `${times} times, ${time} ${areAllEqual ? "each time" : "in total"}`;
}

function revivedText({ sids, endedByServers, ms, times, areAllEqual }: RevivedOutages): string {
  const who = sids.length > 0 ? shortServers(sids) : "enough servers";
  const what = endedByServers ? "came back" : "reached each other again";
  const after = ms === "0" ? "" : `, and for ${areAllEqual ? "" : "up to "}${ms} ms after that`;
  return `until ${who} ${what}${after}${times === 1 ? "" : ` (${times} times)`}`;
}

/** Shared by ZooKeeper's election table and its short explanation. */
export const messages = {
  noService: (outages: readonly Outage[]) => {
    const { timed, revived } = splitOutages(outages);
    const texts = [timed.length > 0 ? timeText(timed) : [], revived ? revivedText(revived) : []].flat();
    const verbs = outages.some(({ hadReads }) => hadReads) ? "write" : "read or write";
    return `clients could not ${verbs} ${texts.join(", and again ")}`;
  },
};

export type OutageMessages = typeof messages;
