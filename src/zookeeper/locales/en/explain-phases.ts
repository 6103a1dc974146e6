import { pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Support } from "../../../trace/cluster/quorum.ts";

function quorum({ have, need, of, unit }: Support): string {
  const groups = unit === "groups" ? " groups" : "";
  return have >= need ? `${have} of ${of}${groups}, a quorum` : `${have} of ${of}${groups}, and ${need} are needed`;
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
function transactions(what: ZxidListText): string {
  const many = what.count > 2 ? ` (${what.count})` : "";
  return `${pluralForm(what.count, "transaction", "transactions")} ${zxidsText(what)}${many}`;
}

const Transactions = (what: ZxidListText) => `T${transactions(what).slice(1)}`;
const it = ({ count }: ZxidListText) => pluralForm(count, "it", "them");
const was = ({ count }: ZxidListText) => pluralForm(count, "was", "were");

/** How a group of learners is synchronized, with the zxids formatted for a sentence. */
export interface SyncDescription {
  readonly sids: readonly number[];
  readonly leader: number;
  /** The learners' last zxid before synchronization, and `to` afterwards. Undefined if the logs do not show it. */
  readonly from: string | undefined;
  readonly to: string | undefined;
  readonly discarded: ZxidListText | undefined;
  /** The transactions that TRUNC leaves in the learners' data trees, or that SNAP copies from such a tree. */
  readonly inTree: ZxidListText | undefined;
  readonly received: ZxidListText | undefined;
}

/**
 * The servers that had some transactions (`sids`), those that elected the leader (`voters`), and those in both groups.
 */
export interface Electors {
  readonly leader: number;
  readonly sids: readonly number[];
  readonly voters: readonly number[];
  readonly both: readonly number[];
}

/** The full explanation's messages about the phases after an election, in English. */
export const zab = {
  /** Used only if the highest accepted epoch is higher than the epoch in the winning vote. */
  epochSkipped: (epoch: number, highest: readonly number[], most: number) =>
    `The new epoch is ${epoch}: ${servers(highest)} had accepted epoch ${most} already, and no epoch is proposed twice.`,
  epochRaised: (epoch: number, heard: readonly number[], most: number) =>
    `The highest epoch that ${servers(heard)} had accepted was ${most}, so the new one is ${epoch}.`,
  proposesEpoch: (leader: number, epoch: number, heard: readonly number[], most: number, accepted: readonly number[]) =>
    `S${leader} proposes epoch ${epoch}, as the highest that ${servers(heard)} had accepted was ${most}. ${
      accepted.length === 0
        ? "Nobody else has accepted it yet."
        : `${servers(accepted)} ${pluralForm(accepted, "accepts", "accept")} it, but S${leader} has not heard so from a quorum yet.`
    }`,
  refused: (leader: number, from: number, ahead: readonly [string, string] | undefined) =>
    `S${leader} turns S${from} away, which is ahead of it${ahead ? ` (${ahead[0]} > ${ahead[1]})` : ""}: who leads must have all that its followers have.`,
  acceptedAhead: (sids: readonly number[], leader: number) =>
    `${servers(sids)} ${pluralForm(sids, "has", "have")} accepted a higher epoch (acceptedEpoch) than that of leader S${leader}, so ${pluralForm(sids, "it is", "they are")} turned away again and again, as long as S${leader} leads.`,
  epochSign: (epoch: number) => `epoch ${epoch}`,
  zxidSign: (zxid: string) => `zxid ${zxid}`,

  /** Describes a DIFF that sends missing transactions. Returns "" if none were missing. */
  lacked: ({ sids, leader, received }: SyncDescription) =>
    received
      ? `${servers(sids)} ${pluralForm(sids, "lacks", "lack")} ${transactions(received)} and ${pluralForm(sids, "gets", "get")} ${it(received)} from S${leader} (DIFF).`
      : "",
  /** Describes a TRUNC, and the transactions that are sent after it, if any. */
  truncated: ({ sids, leader, discarded, inTree, received, to }: SyncDescription) => {
    const end = to === undefined ? "" : ` back to ${to}`;
    const cuts = `${pluralForm(sids, "cuts its log", "cut their logs")}${end} (TRUNC)`;
    const gets = received ? `, and ${pluralForm(sids, "gets", "get")} ${transactions(received)} instead` : "";
    const keeps = inTree
      ? ` But ${pluralForm(sids, "it keeps", "they keep")} ${transactions(inTree)} in ${pluralForm(sids, "its tree", "their trees")}, for good: a TRUNC cuts the log alone, then the last snapshot is read again, and that has ${it(inTree)} (ZOOKEEPER-1549).`
      : "";
    return discarded
      ? `${servers(sids)} ${pluralForm(sids, "has", "have")} ${transactions(discarded)}, which leader S${leader} never had, and ${cuts}${gets}.${keeps}`
      : `${servers(sids)} ${cuts}${gets}, to where leader S${leader} agrees.${keeps}`;
  },
  /** Describes a SNAP, and why a DIFF or TRUNC was not possible. */
  snapshot: ({ sids, leader, from, to, discarded, inTree }: SyncDescription, why: string | undefined) => {
    const ends = from === undefined ? "" : ` with zxid ${from}`;
    const reasons: Record<string, string> = {
      "too-far": `${servers(sids)} ${pluralForm(sids, "ends", "end")}${ends}, before everything that leader S${leader} still keeps as single transactions`,
      "other-epoch": `${servers(sids)} ${pluralForm(sids, "ends", "end")}${ends}, which leader S${leader} does not have; S${leader} has already written in a later epoch, and then sends no TRUNC`,
      unknown: `${servers(sids)} ${pluralForm(sids, "ends", "end")}${ends}, from where leader S${leader} knows no way on`,
    };
    const reason = why === undefined ? undefined : reasons[why];
    const takes = `${pluralForm(sids, "takes", "take")} leader S${leader}'s snapshot${to === undefined ? "" : `, up to ${to}`} (SNAP)`;
    const drops = discarded
      ? ` With that ${pluralForm(sids, "it drops", "they drop")} ${transactions(discarded)}, which S${leader} never had.`
      : "";
    const comes = inTree
      ? ` With that ${pluralForm(inTree.count, "comes", "come")} ${transactions(inTree)}, which S${leader} once cut off its log and kept in its tree.`
      : "";
    return reason === undefined
      ? `${servers(sids)} ${takes}.${drops}${comes}`
      : `${reason}: ${servers(sids)} ${takes}.${drops}${comes}`;
  },
  snapshotZxid: (sids: readonly number[], zxid: string, epoch: number) =>
    `${zxid} is the beginning of epoch ${epoch}, no transaction; ${pluralForm(sids, "it", "they")} will vote with that.`,
  notWritten: (sids: readonly number[]) => `${pluralForm(sids, "It has", "They have")} not written that yet.`,

  notEstablished: (leader: number, epoch: number, sids: readonly number[], support: Support) =>
    support.have >= support.need
      ? `${servers(sids)} ${pluralForm(sids, "has", "have")} written epoch ${epoch} (${quorum(support)}), but S${leader} has not heard so from a quorum yet: the epoch does not begin.`
      : `Only ${servers(sids)} ${pluralForm(sids, "has", "have")} written epoch ${epoch} (${quorum(support)}): the epoch does not begin.`,
  establishedLater: (leader: number, epoch: number) => `A quorum has answered S${leader}: epoch ${epoch} begins.`,

  logged: (what: ZxidListText, leader: number, sids: readonly number[], support: Support) => {
    const verb = what.count === 1 ? "is" : "are";
    const on = sids.length === 1 ? `${servers(sids)} alone` : servers(sids);
    const enough = support.have >= support.need;
    return enough
      ? `${Transactions(what)} ${verb} logged on ${on}: ${quorum(support)}; but leader S${leader} has not heard so, and has not committed ${it(what)}.`
      : `${Transactions(what)} ${verb} only logged, on ${on}: ${quorum(support)}. Nothing is committed.`;
  },
  survived: (what: ZxidListText, { leader, sids, voters, both }: Electors) =>
    `${Transactions(what)} ${was(what)} not committed, but ${servers(sids)} had ${it(what)}, and of those who elected S${leader} (${servers(voters)}) ${servers(both)} did. The highest zxid wins, so S${leader} has ${it(what)} too, and commits ${it(what)} as it begins to serve.`,
  /** @param doubt whether the transactions may have been committed before the first event */
  lost: (what: ZxidListText, { leader, sids, voters, both }: Electors, doubt: boolean) =>
    both.length === 0
      ? `${Transactions(what)} ${was(what)} on ${servers(sids)} alone, and not on any of those who elected S${leader} (${servers(voters)}). ${doubt ? `${pluralForm(what.count, "It", "They")} may have been committed all the same, before the trace begins.` : `${pluralForm(what.count, "It was", "They were")} not committed: nothing that was is lost.`}`
      : `${Transactions(what)} ${was(what)} on ${servers(sids)}, but the votes of ${servers(both)} lost all the same: the epoch decides before the zxid. S${leader} begins without ${it(what)}.`,
  /** @param wiped the servers that had the transactions on a disk that was replaced by an empty one */
  committedLost: (what: ZxidListText, leader: number, wiped: readonly number[]) =>
    `${Transactions(what)} ${was(what)} committed, and ${pluralForm(what.count, "is", "are")} lost: the disks of ${servers(wiped)}, which had ${it(what)}, were replaced by empty ones, and S${leader} begins without ${it(what)}. What is committed lasts as long as a majority keeps its disks.`,
  kept: (zxid: string, { leader, sids, voters, both }: Electors) =>
    `Nothing committed is lost: a quorum, ${servers(sids)}, had logged all up to ${zxid}, and any other quorum shares a server with it. ${both.length === voters.length ? `All who elected S${leader} had it` : `Of those who elected S${leader} (${servers(voters)}), ${servers(both)} had it`}; a vote of the same epoch without it has a lower zxid and cannot win.`,
  undone: (what: ZxidListText, { leader, sids, voters, both }: Electors) =>
    `${Transactions(what)} ${was(what)} committed, logged by ${servers(sids)}, and ${pluralForm(what.count, "is", "are")} lost all the same: S${leader} has a newer epoch, which decides before the zxid, and does not have ${it(what)}${both.length === 0 ? "" : `; of its voters (${servers(voters)}) ${servers(both)} did`}. A server that crashes after writing its currentEpoch and before the transactions of that epoch's leader claims more than it has. ZooKeeper up to 3.8.4 and 3.9.1 writes in that order, later releases write the transactions first (ZOOKEEPER-4643).`,
  keptAgain: (zxid: string, { leader, both }: Electors) =>
    `Everything committed, up to ${zxid}, was on ${servers(both)} of those who elected S${leader}, and is kept.`,
  snapshotVotes: (sids: readonly number[], zxid: string, leader: number, epoch: number) =>
    `${servers(sids)} ${pluralForm(sids, "votes", "vote")} with ${zxid} because ${pluralForm(sids, "it", "they")} took a snapshot of leader S${leader}: that is where epoch ${epoch} begins, and no transaction. Who was brought up to date by DIFF kept the zxid of its last transaction.`,

  fates: {
    lost: (
      what: ZxidListText,
      leader: number,
      sids: readonly number[],
      dropped: readonly number[],
      left: readonly number[],
      inTree: readonly number[],
      /** Whether the transactions may have been committed before the first event. */
      doubt: boolean,
    ) => {
      const is = what.count === 1 ? "is" : "are";
      const only = `${Transactions(what)}, which only ${servers(sids)} had logged, ${is} ${doubt ? "lost, and may have been committed before" : "never committed"}`;
      if (inTree.length > 0)
        return `${only}: ${servers(inTree)} ${pluralForm(inTree, "has", "have")} cut ${it(what)} off the log, but ${pluralForm(inTree, "keeps", "keep")} ${it(what)} in the tree.`;
      if (left.length > 0 && dropped.length === 0) return `${only}: leader S${leader} began without ${it(what)}.`;
      if (left.length > 0)
        return `${only}: ${servers(dropped)} ${pluralForm(dropped, "has", "have")} dropped ${it(what)}, ${servers(left)} still ${pluralForm(left, "has", "have")} ${it(what)}.`;
      if (doubt) return `${only}: leader S${leader} began without ${it(what)}.`;
      return `${only}, and dropped when ${pluralForm(dropped, "it follows", "they follow")} the new leader.`;
    },
    survived: (what: ZxidListText, leader: number, sids: readonly number[]) =>
      `${Transactions(what)}, logged by ${servers(sids)} but not committed, ${pluralForm(what.count, "survives", "survive")}: leader S${leader} had ${it(what)} and commits ${it(what)}.`,
    undone: (what: ZxidListText, leader: number, sids: readonly number[]) =>
      `${Transactions(what)}, committed on ${servers(sids)}, ${pluralForm(what.count, "is", "are")} lost: leader S${leader} began without ${it(what)}, by a newer epoch.`,
    open: (what: ZxidListText, sids: readonly number[], support: Support) =>
      `${Transactions(what)} ${pluralForm(what.count, "is", "are")} only logged, on ${servers(sids)}: ${quorum(support)}${support.have >= support.need ? ", but not committed yet" : ""}.`,
    committedLost: (what: ZxidListText, wiped: readonly number[]) =>
      `${Transactions(what)} ${was(what)} committed, and ${pluralForm(what.count, "is", "are")} lost: the disks of ${servers(wiped)}, which had ${it(what)}, were replaced by empty ones.`,
    kept: (zxid: string) => `Everything that was committed, up to ${zxid}, is kept.`,
    snapshot: (sids: readonly number[], zxid: string) =>
      `No transaction has zxid ${zxid}: ${servers(sids)} ${pluralForm(sids, "has", "have")} it from a snapshot that ${pluralForm(sids, "it", "each")} took to join.`,
  },
};

/** The messages about the phases after an election that each language must provide. */
export type ExplainPhasesMessages = typeof zab;
