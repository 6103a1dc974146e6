/** English messages of the data rules. */

import { list, plural, pluralForm } from "../../../locales/en/grammar.ts";
import { first, Servers } from "../../phrases/en/common.ts";
import {
  electNewestData,
  nameServers,
  rebuildFrom,
  rescueOverwritten,
  restart,
  restoreLostData,
  resyncFromLeader,
} from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

/** "0x100000003 before, 0x0 after", of each where they differ. */
function zxidText(lost: readonly { readonly sid: number; readonly had: string; readonly now: string }[]): string {
  const pairs = lost.map(({ had, now }) => `${had} before, ${now} now`);
  if (new Set(pairs).size <= 1) return `zxid ${pairs[0]}`;
  return lost.map(({ sid }, at) => `S${sid} zxid ${pairs[at]}`).join("; ");
}

export const messages: Messages<
  | "ahead-of-leader"
  | "data-lost"
  | "digest"
  | "diverged"
  | "other-epoch"
  | "overwritten"
  | "znodes-differ"
  | "zxid-rollover"
> = {
  "ahead-of-leader": {
    what: ({ sids }) => `A follower has newer data than leader S${sids[0]}.`,
    effect: () => "The leader turns it away.",
    cure: ({ sids }) =>
      `If you restored data by hand, check that it is the same on all servers. Then force an election:${electNewestData(sids)}`,
  },
  "data-lost": {
    what: ({ sids, lost }) =>
      `${Servers(sids)} came back without data that ${pluralForm(sids, "it", "they")} had: ${zxidText(lost)}.`,
    effect: ({ severity, holder }) => {
      if (severity !== "error") return "The others have it, and bring it up to date from theirs.";
      const kept = holder === null ? "" : `; S${holder.sid} holds newer data (zxid ${holder.zxid})`;
      return `A quorum without that data elects a leader without it, and serves as if it had never been written${kept}.`;
    },
    cure: ({ sids, severity, holder }) => {
      const why = `Check whether dataDir of ${nameServers(sids)} is on a disk that does not outlive the process.`;
      if (severity !== "error") return `Nothing, if the data was removed on purpose. ${why}`;
      return holder === null
        ? `${why} ${restoreLostData()}`
        : `Do not empty S${holder.sid}. ${why} Rebuild the ensemble from the data of S${holder.sid}. Writes made since the loss will remain only in the copies:${rebuildFrom(holder.sid)}`;
    },
  },
  digest: {
    what: ({ sids }) =>
      `${first(sids)} has other data than its leader after the same transactions: their digests differ.`,
    effect: () => "Clients there read other data than elsewhere, and if it comes to lead, all do.",
    cure: ({ sids }) => resyncFromLeader(sids),
  },
  diverged: {
    what: ({ sids, snapshot, truncated }) =>
      `S${sids[0]} holds data that its leader had it cut off: it was cut back to zxid ${truncated}, and its snapshot has ${snapshot}.`,
    effect: ({ sids }) => `Clients of S${sids[0]} may see what no other server has (ZOOKEEPER-1549).`,
    cure: ({ sids }) => resyncFromLeader(sids),
  },
  "other-epoch": {
    what: ({ sids, from }) => `S${from} acknowledges another epoch than that of leader S${sids[0]}.`,
    effect: () => "Its acknowledgement does not count, and the leader may miss its quorum.",
    cure: ({ from }) => `First ${restart([from])}. Continue only if the error returns. ${resyncFromLeader([from])}`,
  },
  overwritten: {
    what: ({ sids, had, leader, taken }) =>
      `${first(sids)} gave up its data (zxid ${had}) for those of leader S${leader}, which was elected with ${taken === "0x0" ? "none" : `older ones (${taken})`}.`,
    effect: ({ taken }) =>
      taken === "0x0"
        ? "What had been written before is gone from the ensemble, as if it had never been."
        : "What had been written since is gone from the ensemble, as if it had never been: a majority was emptied, or got an older copy.",
    cure: (finding) =>
      finding.isCut
        ? `The log of ${nameServers(finding.sids)} was truncated, so you need a backup, or a server that has not followed S${finding.leader} yet. Stop such a server now. ${restoreLostData()}`
        : rescueOverwritten(finding),
  },
  "znodes-differ": {
    what: ({ sids, hosts, nodes, usual, zxid }) => {
      const who = [...sids.map((sid) => `S${sid}`), ...hosts];
      return `${who.length === 0 ? "A server" : list(who)} ${pluralForm(who, "holds", "hold")} ${plural(nodes, "znode")} and the others ${usual}, after the same last write (zxid ${zxid}).`;
    },
    effect: () =>
      "Their data are not the same: clients read other data there, and if such a server comes to lead, all do.",
    cure: ({ sids, hosts }) =>
      `Ask again: during writes the numbers may differ for a moment. Continue only if they still differ. ${resyncFromLeader(sids, { hosts })}`,
  },
  "zxid-rollover": {
    what: ({ sids }) => `Leader S${sids[0]} ran out of zxids in its epoch.`,
    effect: () => "It resigns so that a new epoch begins: a short election every 4,294,967,295 transactions.",
    cure: () =>
      "None is needed. To choose the time of the next such election, restart the leader beforehand, while all other servers are up.",
  },
};
