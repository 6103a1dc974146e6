import { capitalize, plural } from "../../../../core/messages/grammar.en.ts";
import { advice } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { findHolderToName, findSenderToRepair } from "../../messages/data-fix.ts";
import type { Names } from "../../messages/names.ts";
import { electNewestData, repairData, rescueOverwritten } from "../../messages/procedures.en.ts";
import { restart, start } from "../../messages/steps.en.ts";

function zxidText(
  names: Names,
  lost: readonly { readonly sid: number; readonly had: string; readonly now: string }[],
): string {
  const pairs = lost.map(({ had, now }) => `went back from ${had} to ${now}`);
  if (new Set(pairs).size <= 1) return `the last zxid ${pairs[0]}`;
  return lost.map(({ sid }, at) => `the last zxid of ${names.of(sid)} ${pairs[at]}`).join("; ");
}

const wrongDataMaySpread =
  "Clients of the affected server may see wrong data. Whenever that server leads, its data can spread to other servers.";

const repairLacksWrites = "A later repair kept data that lacks some or all of the lost writes.";

const lookInSavedFolders =
  "Unless you gave up those writes on purpose, look for them in the folders that you saved before the repair, or in a backup.";

export const messages = {
  "ahead-of-leader": {
    what: ({ sids, membership }, names) =>
      `A follower has ${membership ? "a later version of the member list" : "newer data"} than ${names.leader(sids[0])}.`,
    effect: ({ membership }) =>
      `The leader rejects the follower that has the ${membership ? "later member list" : "newer data"}.`,
    fix: ({ sids, membership }, names) =>
      membership
        ? `Compare the dynamic configuration files (zoo.cfg.dynamic.*) of all servers: the name of the latest file ends in the highest hexadecimal number. Ignore a file that ends in .next. Find out why ${names.of(sids[0])} uses an earlier file. For example, a start script may overwrite dynamicConfigFile in zoo.cfg. Do not change any data.`
        : advice`If you restored data by hand, check that the restored data is the same on all servers. The next election can replace the leader's data with that follower's, and after a wipe or a restore the newer data may lack writes. If the follower has all the data that you need, force an election:${electNewestData(names, sids)}`,
  },
  "data-lost": {
    what: ({ sids, lost }, names) =>
      `${names.opening(sids)} restarted with less data than before: ${zxidText(names, lost)}.`,
    effect: (finding, names) => {
      const { severity, abandoned } = finding;
      const holder = findHolderToName(finding);
      if (abandoned) return repairLacksWrites;
      if (severity !== "error")
        return "The other servers probably still have the data. If so, the leader sends it to each restarted server.";
      const kept =
        holder === null
          ? ""
          : ` ${names.of(holder.sid)} still has newer data than those servers (zxid ${holder.zxid}).`;
      return `If the servers that lost the data form a quorum, they elect a leader. The ensemble then serves clients as if the lost data had never been written.${kept}`;
    },
    fix: (finding, names, { hasStartOrder }) => {
      const { sids, severity, dataAdvice } = finding;
      const check = `whether dataDir of ${names.affected(sids)} is on temporary storage, which is emptied at a restart.`;
      if (finding.abandoned) return `${lookInSavedFolders} If nobody removed the data, check ${check}`;
      if (hasStartOrder && !dataAdvice) return advice`Check ${check} Then ${start(names, sids)}.`;
      if (severity !== "error") return `Unless the data was removed on purpose, check ${check}`;
      return advice`Check ${check}\n${repairData(names, finding)}`;
    },
  },
  digest: {
    what: ({ sids }, names) =>
      `${names.first(sids)} has data that does not match the digest (checksum) recorded with its transactions.`,
    effect: () => wrongDataMaySpread,
    fix: (finding, names) => {
      if (finding.dataAdvice?.action === "replace") return repairData(names, finding);
      return advice`If the data comes from a repaired transaction log, this error is expected: correct the znode of the repaired write, and skip the steps below. ${repairData(names, finding)}`;
    },
  },
  diverged: {
    what: ({ sids, snapshot, truncated, past }, names) =>
      `${names.subject(sids[0])} ${past ? "kept" : "still has"} transactions that its leader discarded. The transaction log of ${names.of(sids[0])} was truncated to zxid ${truncated}. However, a snapshot of ${names.of(sids[0])} contains later transactions, up to zxid ${snapshot}.`,
    effect: ({ sids }, names) =>
      `Clients of ${names.of(sids[0])} may see data that no other server has (ZOOKEEPER-1549).`,
    fix: (finding, names) => repairData(names, finding),
  },
  "other-epoch": {
    what: ({ sids, from, count }, names) =>
      `${names.of(from)} ${count === 1 ? "sent" : "sends"} ${names.leader(sids[0])} an acknowledgement for the wrong epoch (leadership term).`,
    effect: ({ from }, names) =>
      `The acknowledgement of ${names.of(from)} does not count, so the leader may not reach a quorum.`,
    fix: (finding, names) => {
      const sender = findSenderToRepair(finding);
      if (!sender) return "If the line repeats, run diagnose again. Do not change any data because of this one line.";
      return advice`First ${restart(names, sender.sids)}. Follow the steps below only if the error returns. ${repairData(names, sender)}`;
    },
  },
  overwritten: {
    what: ({ sids, had, leader, taken, reusedEpoch, past }, names) => {
      const replaced = `${past ? "" : "Writes are lost: "}${names.first(sids)} replaced its data (zxid ${had}) with the data of leader ${names.of(leader)}.`;
      const data = taken === "0x0" ? "no data" : `older data (zxid ${taken})`;
      if (reusedEpoch === undefined) return `${replaced} ${names.of(leader)} had ${data} when it was elected.`;
      return `${replaced} Before that, a leader with ${data} began epoch ${reusedEpoch}, which the ensemble had already reached.`;
    },
    effect: ({ taken, had, leader, emptyVoters, heldBy, abandoned }, names, { mayHave }) => {
      if (abandoned) return repairLacksWrites;
      if (taken === "0x0") return "The ensemble has lost all earlier writes.";
      const lost = `The ensemble has lost the writes after zxid ${taken}, up to ${had}, even if clients had seen them succeed.`;
      if (heldBy && mayHave("saves-epoch-first"))
        return `${lost} A quorum (${names.of(heldBy)}) had newer data, so ${names.of(leader)} probably won through a bug in ZooKeeper (ZOOKEEPER-4643).`;
      if (heldBy)
        return `${lost} A quorum (${names.of(heldBy)}) had newer data, and the logs do not show why ${names.of(leader)} still won.`;
      if (!emptyVoters)
        return `The ensemble has lost the writes after zxid ${taken}. On a majority of the servers, the data was probably removed or restored from an older copy.`;
      return `${lost} ${names.of(leader)} won only with the vote of ${names.of(emptyVoters)}, which had no data at all.`;
    },
    fix: (finding, names) => {
      if (finding.abandoned) return lookInSavedFolders;
      return finding.isCut
        ? advice`The transaction log of ${names.affected(finding.sids)} was truncated. To recover the data, you need a backup, or a server that has not followed ${names.of(finding.leader)} yet. If there is such a server, stop that server now.\n${repairData(names, finding)}`
        : rescueOverwritten(names, finding);
    },
  },
  "znodes-differ": {
    what: ({ sids, hosts, nodes, usual, zxid }, names) => {
      const who = hosts.length === 0 ? names.subject(sids) : names.affected(sids, hosts);
      return `${who} ${sids.length + hosts.length > 1 ? "have" : "has"} ${plural(nodes, "znode")}, but the other servers have ${usual} at the same zxid (${zxid}).`;
    },
    effect: () => wrongDataMaySpread,
    fix: (finding, names) =>
      advice`Query all servers again, because their znode counts can differ briefly during writes. Follow the steps below only if the znode counts still differ. ${repairData(names, finding)}`,
  },
  "zxid-rollover": {
    what: ({ sids }, names) =>
      `${capitalize(names.leader(sids[0]))} used up all the zxids (transaction ids) that are available in one epoch.`,
    effect: () =>
      "The leader steps down to start a new epoch. An epoch has room for 4,294,967,295 transactions, so a short election occurs each time that number is reached.",
    fix: (_, names) =>
      advice`This election is normal. Another one occurs when the new epoch also reaches its limit on transactions.\nTo choose the time of that election yourself, ${restart(names, [], "restart the leader")} before then. All other servers must be up during that restart.`,
  },
} satisfies Partial<Messages>;
