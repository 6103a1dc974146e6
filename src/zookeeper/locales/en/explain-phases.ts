import { pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Support } from "../../../trace/cluster/quorum.ts";

function quorum({ have, need, of: total, unit }: Support): string {
  const groups = unit === "groups" ? " groups" : "";
  return have >= need
    ? `${have} of ${total}${groups}, a quorum`
    : `${have} of ${total}${groups}, and ${need} are needed`;
}

/** A set of transactions, formatted for a sentence. */
export interface ZxidListText {
  readonly count: number;
  /** One or two zxids. If there are more transactions, these are the first and the last. */
  readonly zxids: readonly string[];
}

function zxidsText({ count, zxids }: ZxidListText): string {
  return count <= 2 ? zxids.join(" and ") : `${zxids[0]} to ${zxids.at(-1)}`;
}

/** Names transactions, such as "transactions 1:9 and 1:10" or "transactions 1:9 to 1:508 (500)". */
function transactions(txns: ZxidListText): string {
  const many = txns.count > 2 ? ` (${txns.count})` : "";
  return `${pluralForm(txns.count, "transaction", "transactions")} ${zxidsText(txns)}${many}`;
}

const Transactions = (txns: ZxidListText) => `T${transactions(txns).slice(1)}`;
const it = ({ count }: ZxidListText) => pluralForm(count, "it", "them");
const was = ({ count }: ZxidListText) => pluralForm(count, "was", "were");

/** How a group of learners is synchronized, with the zxids formatted for a sentence. */
export interface SyncDescription {
  readonly sids: readonly number[];
  readonly leader: number;
  /** The learners' last zxid before synchronization. Undefined if the logs do not show it. */
  readonly from: string | undefined;
  readonly to: string | undefined;
  readonly discarded: ZxidListText | undefined;
  /**
   * Transactions that TRUNC removed from a log but left in the data tree. For SNAP, the snapshot contains such
   * transactions.
   */
  readonly inTree: ZxidListText | undefined;
  readonly received: ZxidListText | undefined;
}

/**
 * The servers that decide whether some transactions survive an election. `sids` had the transactions, `voters` elected
 * the leader, and `both` are in both lists.
 */
export interface Electors {
  readonly leader: number;
  readonly sids: readonly number[];
  readonly voters: readonly number[];
  readonly both: readonly number[];
}

/** The full explanation's messages about the phases after an election, in English. */
export const zab = {
  /** Explains the new epoch when a server had already accepted a higher epoch than the one in the winning vote. */
  epochSkipped: (epoch: number, highest: readonly number[], highestEpoch: number) =>
    `The new epoch is ${epoch}: ${servers(highest)} had already accepted epoch ${highestEpoch}, and no epoch is proposed twice.`,
  epochRaised: (epoch: number, responders: readonly number[], highestEpoch: number) =>
    `The highest epoch that ${servers(responders)} had accepted was ${highestEpoch}, so the new one is ${epoch}.`,
  proposesEpoch: (
    leader: number,
    epoch: number,
    responders: readonly number[],
    highestEpoch: number,
    accepted: readonly number[],
  ) =>
    `S${leader} proposes epoch ${epoch}, because the highest epoch that ${servers(responders)} had accepted was ${highestEpoch}. ${
      accepted.length === 0
        ? "No other server has accepted it yet."
        : `${servers(accepted)} ${pluralForm(accepted, "accepts", "accept")} it, but S${leader} has no acknowledgement from a quorum yet.`
    }`,
  refused: (leader: number, from: number, ahead: readonly [string, string] | undefined) =>
    `S${leader} rejects S${from}, because S${from} has a newer epoch or newer data${ahead ? ` (${ahead[0]} > ${ahead[1]})` : ""}: a leader must have everything that its followers have.`,
  acceptedAhead: (sids: readonly number[], leader: number) =>
    `${servers(sids)} ${pluralForm(sids, "has", "have")} accepted a higher epoch (acceptedEpoch) than that of leader S${leader}, so ${pluralForm(sids, "it is", "they are")} rejected repeatedly for as long as S${leader} leads.`,
  epochSign: (epoch: number) => `epoch ${epoch}`,
  zxidSign: (zxid: string) => `zxid ${zxid}`,

  /** Describes a DIFF that sends missing transactions. Returns "" if none were missing. */
  lacked: ({ sids, leader, received }: SyncDescription) =>
    received
      ? `${servers(sids)} ${pluralForm(sids, "lacks", "lack")} ${transactions(received)} and ${pluralForm(sids, "gets", "get")} ${it(received)} from S${leader} (DIFF).`
      : "",
  /** Describes a TRUNC, and the transactions that are sent after it, if any. */
  truncated: ({ sids, leader, discarded, inTree, received, to }: SyncDescription) => {
    const end = to === undefined ? "" : ` to ${to}`;
    const cuts = `${pluralForm(sids, "truncates its log", "truncate their logs")}${end} (TRUNC)`;
    const gets = received ? `, and ${pluralForm(sids, "gets", "get")} ${transactions(received)} instead` : "";
    const keeps = inTree
      ? ` But ${pluralForm(sids, "it keeps", "they keep")} ${transactions(inTree)} in ${pluralForm(sids, "its data tree", "their data trees")} permanently. A TRUNC truncates only the log and then reloads the last snapshot, which contains ${it(inTree)} (ZOOKEEPER-1549).`
      : "";
    return discarded
      ? `${servers(sids)} ${pluralForm(sids, "has", "have")} ${transactions(discarded)}, which leader S${leader} never had, and ${cuts}${gets}.${keeps}`
      : `${servers(sids)} ${cuts}${gets}, to match leader S${leader}.${keeps}`;
  },
  /** Describes a SNAP, and why a DIFF or TRUNC was not possible. */
  snapshot: ({ sids, leader, from, to, discarded, inTree }: SyncDescription, why: string | undefined) => {
    const last = `The last zxid of ${servers(sids)}${from === undefined ? "" : `, ${from},`}`;
    const reasons: Record<string, string> = {
      "too-far": `${last} is older than the transactions that leader S${leader} can still send one by one`,
      "other-epoch": `${last} is not in the log of leader S${leader}. S${leader} has already written in a later epoch and cannot use TRUNC`,
      unknown: `${last} is not a zxid from which leader S${leader} can continue the log`,
    };
    const reason = why === undefined ? undefined : reasons[why];
    const receives = `${pluralForm(sids, "receives", "receive")} leader S${leader}'s snapshot${to === undefined ? "" : `, up to ${to}`} (SNAP)`;
    const drops = discarded ? ` This discards ${transactions(discarded)}, which S${leader} never had.` : "";
    const comes = inTree
      ? ` The snapshot contains ${transactions(inTree)}, which S${leader} once truncated from its log but kept in its data tree.`
      : "";
    return reason === undefined
      ? `${servers(sids)} ${receives}.${drops}${comes}`
      : `${reason}, so ${servers(sids)} ${receives}.${drops}${comes}`;
  },
  snapshotZxid: (sids: readonly number[], zxid: string, epoch: number) =>
    `${zxid} marks the start of epoch ${epoch} and is not a transaction; ${servers(sids)} will vote with this zxid.`,
  notWritten: (sids: readonly number[]) => `${pluralForm(sids, "It has", "They have")} not written this to disk yet.`,

  notEstablished: (leader: number, epoch: number, sids: readonly number[], support: Support) =>
    support.have >= support.need
      ? `${servers(sids)} ${pluralForm(sids, "has", "have")} written epoch ${epoch} to disk (${quorum(support)}), but S${leader} has no acknowledgement from a quorum yet, so the epoch does not begin.`
      : `Only ${servers(sids)} ${pluralForm(sids, "has", "have")} written epoch ${epoch} to disk (${quorum(support)}), so the epoch does not begin.`,
  establishedLater: (leader: number, epoch: number) => `A quorum has answered S${leader}: epoch ${epoch} begins.`,

  logged: (txns: ZxidListText, leader: number, sids: readonly number[], support: Support) => {
    const verb = txns.count === 1 ? "is" : "are";
    const enough = support.have >= support.need;
    return enough
      ? `${Transactions(txns)} ${verb} logged on ${servers(sids)}: ${quorum(support)}. But leader S${leader} does not know that and has not committed ${it(txns)}.`
      : `${Transactions(txns)} ${verb} logged only on ${servers(sids)}: ${quorum(support)}. Nothing is committed.`;
  },
  survived: (txns: ZxidListText, { leader, sids, voters, both }: Electors) =>
    `${Transactions(txns)} ${was(txns)} not committed, but ${servers(sids)} had ${it(txns)}. Among the servers that elected S${leader} (${servers(voters)}), ${servers(both)} had ${it(txns)}. The highest zxid wins, so S${leader} has ${it(txns)} too, and commits ${it(txns)} when it starts to serve.`,
  /**
   * Explains why the new leader lacks some transactions. `doubt` is true if they may have been committed before the
   * trace begins.
   */
  lost: (txns: ZxidListText, { leader, sids, voters, both }: Electors, doubt: boolean) =>
    both.length === 0
      ? `${Transactions(txns)} ${was(txns)} only on ${servers(sids)}, not on any server that elected S${leader} (${servers(voters)}). ${doubt ? `${pluralForm(txns.count, "It", "They")} may still have been committed before the trace begins.` : `${pluralForm(txns.count, "It was", "They were")} not committed, so no committed transaction is lost.`}`
      : `${Transactions(txns)} ${was(txns)} on ${servers(sids)}, but the votes of ${servers(both)} still lost, because the epoch is compared before the zxid. S${leader} begins without ${it(txns)}.`,
  /**
   * Reports committed transactions that are lost because the disks of the servers in `wiped` were replaced by empty
   * ones.
   */
  committedLost: (txns: ZxidListText, leader: number, wiped: readonly number[]) =>
    `${Transactions(txns)} ${was(txns)} committed, and ${pluralForm(txns.count, "is", "are")} lost: the disks of ${servers(wiped)}, which had ${it(txns)}, were replaced by empty ones, and S${leader} begins without ${it(txns)}. Committed transactions are safe only as long as a majority keeps its disks.`,
  kept: (zxid: string, { leader, sids, voters, both }: Electors) =>
    `Nothing committed is lost: a quorum (${servers(sids)}) had logged everything up to ${zxid}, and any two quorums share a server. ${both.length === voters.length ? `All servers that elected S${leader} had these transactions` : `Among the servers that elected S${leader} (${servers(voters)}), ${servers(both)} had these transactions`}. A server of the same epoch that lacks them has a lower zxid and cannot win.`,
  undone: (txns: ZxidListText, { leader, sids, voters, both }: Electors) =>
    `${Transactions(txns)} ${was(txns)} logged by ${servers(sids)} and committed, but ${pluralForm(txns.count, "is", "are")} lost. S${leader} does not have ${it(txns)}, but has a newer epoch, which is compared before the zxid.${both.length === 0 ? "" : ` Among its voters (${servers(voters)}), ${servers(both)} had ${it(txns)}.`} If a server crashes after writing its currentEpoch but before writing the leader's transactions, it appears more up to date than it is. ZooKeeper up to 3.8.4 and 3.9.1 writes in that order; later releases write the transactions first (ZOOKEEPER-4643).`,
  keptAgain: (zxid: string, { leader, both }: Electors) =>
    `Everything committed, up to ${zxid}, is kept: it was on ${servers(both)}, which voted for S${leader}.`,
  snapshotVotes: (sids: readonly number[], zxid: string, leader: number, epoch: number) =>
    `${servers(sids)} ${pluralForm(sids, "votes", "vote")} with ${zxid} because ${pluralForm(sids, "it", "they")} received a snapshot from leader S${leader}. This zxid marks the start of epoch ${epoch} and is not a transaction. A server that was synchronized by DIFF kept the zxid of its last transaction.`,

  fates: {
    lost: (
      txns: ZxidListText,
      leader: number,
      sids: readonly number[],
      dropped: readonly number[],
      left: readonly number[],
      inTree: readonly number[],
      /** True if the transactions may have been committed before the trace begins. */
      doubt: boolean,
    ) => {
      const is = txns.count === 1 ? "is" : "are";
      const only = `${Transactions(txns)}, which only ${servers(sids)} had logged, ${is} ${doubt ? "lost, and may have been committed before" : "never committed"}`;
      if (inTree.length > 0)
        return `${only}: ${servers(inTree)} ${pluralForm(inTree, "has", "have")} truncated ${it(txns)} from the log, but ${pluralForm(inTree, "keeps", "keep")} ${it(txns)} in the data tree.`;
      if (left.length > 0 && dropped.length === 0) return `${only}: leader S${leader} began without ${it(txns)}.`;
      if (left.length > 0)
        return `${only}: ${servers(dropped)} ${pluralForm(dropped, "has", "have")} dropped ${it(txns)}, ${servers(left)} still ${pluralForm(left, "has", "have")} ${it(txns)}.`;
      if (doubt) return `${only}: leader S${leader} began without ${it(txns)}.`;
      return `${only}, and dropped when ${pluralForm(dropped, "it follows", "they follow")} the new leader.`;
    },
    survived: (txns: ZxidListText, leader: number, sids: readonly number[]) =>
      `${Transactions(txns)}, logged by ${servers(sids)} but not committed, ${pluralForm(txns.count, "survives", "survive")}: leader S${leader} had ${it(txns)} and commits ${it(txns)}.`,
    undone: (txns: ZxidListText, leader: number, sids: readonly number[]) =>
      `${Transactions(txns)}, committed on ${servers(sids)}, ${pluralForm(txns.count, "is", "are")} lost: leader S${leader} won with a newer epoch and began without ${it(txns)}.`,
    open: (txns: ZxidListText, sids: readonly number[], support: Support) =>
      `${Transactions(txns)} ${pluralForm(txns.count, "is", "are")} logged only on ${servers(sids)}: ${quorum(support)}${support.have >= support.need ? ", but not committed yet" : ""}.`,
    committedLost: (txns: ZxidListText, wiped: readonly number[]) =>
      `${Transactions(txns)} ${was(txns)} committed, and ${pluralForm(txns.count, "is", "are")} lost: the disks of ${servers(wiped)}, which had ${it(txns)}, were replaced by empty ones.`,
    kept: (zxid: string) => `Everything that was committed, up to ${zxid}, is kept.`,
    snapshot: (sids: readonly number[], zxid: string) =>
      `No transaction has zxid ${zxid}: ${servers(sids)} got it with a snapshot when ${pluralForm(sids, "it", "they")} joined.`,
  },
};

/** The messages about the phases after an election that each language must provide. */
export type ExplainPhasesMessages = typeof zab;
