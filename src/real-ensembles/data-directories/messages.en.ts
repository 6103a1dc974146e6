import type { Assumption, FirstQuorum } from "../../core/down-ensemble.ts";
import { anyServer, list, plural, pluralForm, servers } from "../../core/messages/grammar.en.ts";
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

function order({ first, later }: StartOrder): string {
  const then = later.length > 0 ? ` Then start ${servers(later)}.` : "";
  return `Start only ${servers(first)}. Wait for a leader.${then}`;
}

function moveOthersAside(source: string): string[] {
  return [
    `Make sure that all servers are stopped. On ${source}, copy the version-2 folders (in dataDir, and in dataLogDir if that is set) to a safe place.`,
    `On all servers other than ${source}, move those folders to a safe place, and keep them. Leave the myid files where they are.`,
  ];
}

export const messages = {
  order,
  doNotStart: "Do not start the servers yet.",
  rescue: ({ source, withHigherEpoch }: Rescue) =>
    `S${source} has every write that was read, but loses to the higher epoch of ${servers(withHigherEpoch)}. To keep these writes:`,
  rescueSteps: (rescue: Rescue) => [...moveOthersAside(`S${rescue.source}`), order(rescue.order)],
  chooseSide: ({ sid, others }: SideChoice) =>
    `No start order keeps all writes: ${servers(others)} logged other writes than S${sid} under the same zxids. A server was probably wiped, or ran standalone. The two sides keep different data after they join, unless the leader happens to send a snapshot. ZooKeeper cannot merge them, so you must choose a side:`,
  sideSteps: [
    "Choose the side whose writes you want to keep (zkTxnLogToolkit.sh shows them). Its server with the highest zxid and no hole is the source server.",
    ...moveOthersAside("the source server"),
    "Start the source server, and only as many other voters as a quorum needs. Wait for a leader. Then start the rest.",
  ],
  checkLogs: (sids: readonly number[]) =>
    `No transaction log was found for ${servers(sids)}. If a dataLogDir was left out, do not continue: pass that folder too.`,
  noQuorum: "Too few servers can start to form a quorum.",
  onlyHoles: "Do not start the servers yet: every first quorum would elect a leader with a hole in its data.",
  unread: (sids: readonly number[]) =>
    `It is unknown which server has the newest data, because the data of ${servers(sids)} could not be read.`,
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
};

export type QuorumMessages = typeof messages;
