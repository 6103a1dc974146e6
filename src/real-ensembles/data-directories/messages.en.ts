import type { Assumption, FirstQuorum } from "../../core/down-ensemble.ts";
import { anyServer, list, plural, pluralForm, servers } from "../../core/messages/grammar.en.ts";
import { logTool, rebuildSteps, stopEverything } from "../../core/messages/rebuild.en.ts";
import type { Rebuild } from "../../core/messages/rebuild.ts";
import type { ZxidRange } from "../../core/trace/format/events.ts";
import { shortZxid } from "../../core/zxid.ts";
import type { Rescue, SideChoice, StartOrder } from "./start-plan.ts";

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

function lacked({ lacks, mayLackMore, hasHole, assumes }: FirstQuorum): string {
  if (lacks.length > 0) return mayLackMore ? `at least ${ranges(lacks)}` : ranges(lacks);
  if (hasHole || mayLackMore) return "unknown";
  return assumes.includes("snapshots-agree") ? "none, if the snapshots agree on older writes" : "none";
}

const conditions: Record<Assumption, string> = {
  "all-voters-given": "they are all the voters",
  "snapshots-agree": "they agree on the older writes in their snapshots",
};

function order({ stopped, first, later }: StartOrder): string {
  const then = later.length > 0 ? ` Then start ${servers(later)}.` : "";
  return `Stop ${servers(stopped)}, if running. Start only ${servers(first)}. Wait for a leader.${then}`;
}

export const messages = (program: string) => ({
  order,
  doNotStart: "Do not start the servers yet.",
  rescue: ({ source, withHigherEpoch }: Rescue) => {
    const why =
      withHigherEpoch.length > 0
        ? `loses to the higher epoch of ${servers(withHigherEpoch)}`
        : "no start order makes sure that it leads";
    return `S${source} has every write that was read, but ${why}. To keep these writes, give every server its data:`;
  },
  giveUp: (start: StartOrder | undefined) =>
    start
      ? `If you can give up those writes, copy the version-2 folders, and keep to this order. ${order(start)}`
      : "If you can give up those writes, copy the version-2 folders, and start the servers in any order.",
  chooseSource:
    "The disks do not show that one server has every write. To keep the data of one server, and discard the writes that it lacks:",
  chooseSide: ({ sid, others }: SideChoice) =>
    `No start order keeps all writes: ${servers(others)} logged other writes than S${sid} under the same zxids. A server was probably wiped, or ran standalone. The two sides keep different data after they join, unless the leader happens to send a snapshot. ZooKeeper cannot merge them, so you must choose a side:`,
  copy: (sid: number, zxid: bigint, readFrom: string) => `S${sid} ends at zxid ${shortZxid(zxid)} (${readFrom}).`,
  choose: (copies: readonly string[]) =>
    `Choose the server whose data you want to keep. This is the source, and must have no hole. ${copies.join(" ")} To see the writes, print the log.* files with ${logTool}.`,
  rebuild: (rebuild: Rebuild) => [stopEverything, ...rebuildSteps(rebuild)],
  seeRebuild: `In that case, do not start the servers yet: "${program} rules rebuild" shows how to keep the data of one.`,
  checkLogs: (sids: readonly number[]) =>
    `No transaction log was found for ${servers(sids)}. If a dataLogDir was left out, do not continue: pass that folder too.`,
  noQuorum: "Too few servers can start to form a quorum.",
  onlyHoles: "Do not start the servers yet: every first quorum would elect a leader with a hole in its data.",
  unread: (sids: readonly number[]) =>
    `It is unknown which server has the newest data, because the data of ${servers(sids)} could not be read.`,
  partlyRead: (sids: readonly number[]) =>
    `It is unknown which server has the newest data, because damage hides part of the transaction log of ${servers(sids)}.`,
  withoutLogs: (sids: readonly number[]) =>
    `The disks do not show a safe start order, because no transaction log was found for ${servers(sids)}.`,
  unverified: (leader: number, sids: readonly number[]) =>
    `The disks do not show a safe start order: a snapshot hides whether S${leader} has the writes of ${servers(sids)}. That is normal after a server was down or behind. But if a server was wiped or ran standalone, starting can delete acknowledged writes.`,
  onlyReadData: "The following advice covers only the zxids that were read.",
  otherOrderLoses: "Another order, or starting all servers at once, can lose writes that may have been acknowledged.",
  tooFewDisks: "To find a safe start order, pass the data directories of the other servers too.",
  anyOrder: (assumes: readonly Assumption[]) => {
    const condition = assumes.length > 0 ? `, if ${assumes.map((one) => conditions[one]).join(", and if ")}` : "";
    return `The servers can start in any order${condition}: every first quorum elects a leader with all the writes on these disks.`;
  },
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
  quorumColumns: ["first quorum", "leader", "writes on these disks that the leader lacks"],
  servers,
  withEnoughOf: (leader: number, others: readonly number[]) => `S${leader}, with enough of ${servers(others)}`,
  lacks: (quorum: FirstQuorum) => {
    const { leader, hasHole, deletedBy, cannotJoin } = quorum;
    const parts = [lacked(quorum)];
    if (hasHole) parts.push(`S${leader} has a hole, and serves with it`);
    if (deletedBy.length > 0) {
      parts.push(
        `${servers(deletedBy)} ${pluralForm(deletedBy, "may delete them when it joins", "may delete them when they join")}`,
      );
    }
    if (cannotJoin.length > 0) {
      parts.push(`${servers(cannotJoin)} cannot join at first, and may delete them later`);
    }
    return parts.join("; ");
  },
  mayBeAcknowledged: "The writes that a leader lacks may have been acknowledged to clients.",
  onNoQuorum:
    "No quorum has the writes that a leader lacks. They may have been acknowledged all the same: a server may have lost its data, run standalone, or been copied while it ran.",
  mayKeepInSnapshot: (sids: readonly number[]) =>
    `Some of those writes are in a snapshot of ${servers(sids)}, and can stay there. Such a server then serves other data than the leader (ZOOKEEPER-1549).`,
  copyFirst: "Copy the version-2 folders before you start any server.",
  seeLoss: "To see the loss:",
});

export type QuorumMessages = ReturnType<typeof messages>;
