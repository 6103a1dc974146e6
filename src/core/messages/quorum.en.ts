import { type GroupSupport, isQuorum, listHeavyVoters } from "../trace/cluster/quorum.ts";
import type { TraceServer } from "../trace/format/events.ts";
import type { Stuck } from "../trace/trackers/stuck-servers.ts";
import { formatTooFewGroups, list, pluralForm, shortServers } from "./grammar.en.ts";

/** Returns "" if no voter has a weight above 1. */
export function describeWeights(servers: readonly TraceServer[]): string {
  const texts = listHeavyVoters(servers).map(
    ({ sids, weight }) => `${shortServers(sids)} ${pluralForm(sids, "has", "have")} weight ${weight}`,
  );
  return texts.length === 0 ? "" : `${list(texts)}; the default weight is 1.`;
}

/** Returns a sentence with a leading space, or "". `holder` is text such as "the running servers". */
export function describeGroups(groups: readonly GroupSupport[] | undefined, holder: string, isPast = false): string {
  if (!groups?.length) return "";
  const where = (group: number) => (groups.length > 1 ? ` in group ${group}` : "");
  const texts = groups.map((support) => {
    const verdict = isQuorum(support) ? "a majority" : `${support.need} needed`;
    return `${support.have} of ${support.of}${where(support.group)} (${verdict})`;
  });
  return ` The voting weight of ${holder} ${isPast ? "was" : "is"} ${list(texts)}.`;
}

export function describeStuck({ sids, obstacle }: Stuck, isPast = false): string {
  const stays = `${shortServers(sids)} ${isPast ? "stayed" : pluralForm(sids, "stays", "stay")} LOOKING`;
  const they = pluralForm(sids, "it", "they");
  const theyHave = `${they} ${isPast ? "had" : pluralForm(sids, "has", "have")}`;
  const [have, can, cannot] = isPast ? ["had", "could", "could not"] : ["have", "can", "cannot"];
  switch (obstacle.kind) {
    case "unreachable":
      return `${stays}: ${they} ${cannot} reach the leader, S${obstacle.leader}.`;
    case "unconfirmed": {
      const confirm = isPast
        ? `had to confirm that S${obstacle.leader} led`
        : `must confirm that S${obstacle.leader} leads`;
      return `${stays}: a quorum of other servers ${confirm}, and ${they} ${can} reach too few.`;
    }
    case "ahead":
      return `${stays}: ${theyHave} accepted a higher epoch than the leader, S${obstacle.leader}, so ${they} ${cannot} follow it.`;
    case "not-joined":
      return `${stays}: ${theyHave} not joined the leader, S${obstacle.leader}, yet.`;
    case "too-few": {
      const { support, groups } = obstacle;
      if (groups)
        return `${stays}: the running servers ${have} ${formatTooFewGroups(support)}.${describeGroups(groups, "these servers", isPast)}`;
      return `${stays}: too few voters ${isPast ? "were" : "are"} running (${support.have} of ${support.of}).`;
    }
    case "side": {
      const { support, groups } = obstacle;
      const side = `${stays}: the running servers on ${pluralForm(sids, "its", "their")} side of the network ${have}`;
      if (groups) return `${side} ${formatTooFewGroups(support)}.${describeGroups(groups, "these servers", isPast)}`;
      return `${side} only ${support.have} of ${support.of} votes.`;
    }
  }
}
