import { anyServer, list, plural, pluralForm, servers } from "../../messages/grammar.en.ts";
import type { ZxidRange } from "../../trace/format/events.ts";
import { shortZxid } from "../../zxid.ts";
import type { FirstQuorum } from "./quorums.ts";

const maxRanges = 4;

function ranges(all: readonly ZxidRange[]): string {
  const shown = all
    .slice(0, maxRanges)
    .map(([first, last]) => (first === last ? shortZxid(first) : `${shortZxid(first)} to ${shortZxid(last)}`));
  return list(all.length > maxRanges ? [...shown, "more"] : shown);
}

function writes(all: readonly ZxidRange[]): string {
  const isOne = all.length === 1 && all.every(([first, last]) => first === last);
  return `the ${isOne ? "write" : "writes"} ${ranges(all)}`;
}

function lacked({ lacks, mayLackMore, hasHole }: FirstQuorum): string {
  if (lacks.length > 0) return mayLackMore ? `at least ${ranges(lacks)}` : ranges(lacks);
  return hasHole || mayLackMore ? "unknown" : "none";
}

export const messages = {
  noQuorum: "Too few servers can start to form a quorum.",
  onlyHoles: "Do not start the servers yet: every first quorum would elect a leader with a hole in its data.",
  unread: (sids: readonly number[]) =>
    `It is unknown which server has the newest data, because the data of ${servers(sids)} could not be read.`,
  withoutLogs: (sids: readonly number[]) =>
    `The disks do not show a safe start order, because no transaction log was found for ${servers(sids)}.`,
  onlyReadData: "The following advice covers only the data that was read.",
  startedTogether: "That is the result if the servers start together.",
  otherOrderLoses: "Another start order can lose writes that may have been acknowledged.",
  tooFewDisks: "To find a safe start order, pass the data directories of the other servers too.",
  anyOrder: "The servers can start in any order: every first quorum elects a leader with all the writes.",
  sameLoss: "The start order makes no difference to the data.",
  exclude: (sids: readonly number[]) =>
    `${servers(sids)} must not be in the first quorum: ${pluralForm(sids, "it", "they")} would win with worse data than others have.`,
  include: (sids: readonly number[], only: readonly ZxidRange[]) => {
    const who = pluralForm(sids, `${servers(sids)} has`, "they have");
    const why = only.length > 0 ? `only ${who} ${writes(only)}` : `${who} the newest data`;
    return `${anyServer(sids)} must be in the first quorum: ${why}.`;
  },
  downWithMore: (sids: readonly number[]) =>
    `This advice leaves out ${servers(sids)}, which ${pluralForm(sids, "is down but has", "are down but have")} writes that the leader lacks.`,
  alwaysLacks: ({ leader, lacks }: FirstQuorum, down: readonly number[]) => {
    if (lacks.length === 0) return `Even S${leader} may lack writes that are only in another server's snapshot.`;
    const noLeader = down.length > 0 ? `Without ${servers(down)}, no leader` : "No leader";
    return `${noLeader} has everything: even S${leader} lacks ${writes(lacks)}.`;
  },
  diskColumns: ["", "epoch", "last zxid", "directory", "read from"],
  cannotStart: "cannot start",
  noData: "no data",
  readFrom: (snapshot: string | undefined, transactions: number, hasHole: boolean) => {
    const parts = [snapshot ?? [], transactions > 0 ? plural(transactions, "transaction") : []].flat();
    return `${list(parts)}${hasHole ? ", with a hole" : ""}`;
  },
  quorumColumns: ["first quorum", "leader", "writes that the leader lacks"],
  servers,
  withEnoughOf: (leader: number, others: readonly number[]) => `S${leader}, with enough of ${servers(others)}`,
  lacks: (quorum: FirstQuorum) => {
    const { leader, hasHole, deletedBy, cannotJoin } = quorum;
    const parts = [lacked(quorum)];
    if (hasHole) parts.push(`S${leader} has a hole, and serves with it`);
    if (deletedBy.length > 0) {
      parts.push(
        `${servers(deletedBy)} ${pluralForm(deletedBy, "deletes them when it joins", "delete them when they join")}`,
      );
    }
    if (cannotJoin.length > 0) {
      parts.push(`${servers(cannotJoin)} ${pluralForm(cannotJoin, "keeps", "keep")} them, but cannot join`);
    }
    return parts.join("; ");
  },
  mayBeAcknowledged: (unreliable: readonly number[]) => {
    const why = `: the data of ${servers(unreliable)} is empty, damaged or incomplete, so the disks do not show who had them`;
    return `The writes that a leader lacks may have been acknowledged to clients${unreliable.length > 0 ? why : ""}.`;
  },
  notAcknowledged:
    "No quorum has the writes that a leader lacks, so no client was told that they succeeded. This assumes that the list of voters is right, and that no disk was wiped or restored.",
  unverified: (sids: readonly number[], leader: number) =>
    `The data of ${servers(sids)} ends in an epoch before the snapshot of S${leader}. The disks do not show whether that snapshot has those last writes; this result assumes so.`,
  copyFirst: "Copy the version-2 folders before you start any server.",
  seeLoss: "To see the loss:",
};

export type QuorumMessages = typeof messages;
