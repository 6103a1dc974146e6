/** Answers `status --without`: does the ensemble keep serving if some servers stop now? */

import { InputError } from "../../core/errors/input-error.ts";
import { quote, summarizeSids } from "../../core/errors/quote-value.ts";
import { parseSidList } from "../../core/scenario/flags/parse-flags.ts";
import { splitList } from "../../core/text/split-list.ts";
import { countFailuresToLoseQuorum } from "../../core/trace/cluster/quorum.ts";
import { parseTargets } from "./addresses.ts";
import {
  areAbsentVotersDown,
  areSidsKnown,
  type EnsembleView,
  findListDoubts,
  findRivalFiles,
  hasNonVoterWeight,
  isWeightKnown,
  pairLists,
} from "./ensemble.ts";
import type { StatusDocument, StopAnswer, StopDoubt } from "./json-types.ts";
import { findDifferingLines, formatHost, haveSameQuorums } from "./member-lists.ts";
import { isVoter, type Membership } from "./members.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

/** A sid or an address. */
export type ServerName = number | string;

/** @throws InputError if a part is neither a sid nor an address */
export function parseServerNames(text: string): ServerName[] {
  // A password in a URL can contain a comma.
  const parts = text.includes("@") ? [text] : splitList(text);
  try {
    return parts.flatMap(
      (part): ServerName[] => parseSids(part) ?? parseTargets(part, false).map(({ address }) => address),
    );
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.faults.map((fault) => ({ ...fault, path: "--without" })));
  }
}

/** Reads `3`, `server.3` or `1-2`. Other names, even `s3`, are hosts: the number in one need not be its sid. */
function parseSids(text: string): number[] | undefined {
  const sids = /\p{L}/u.test(text.replace(/^server\./, "")) ? undefined : parseSidList(text);
  return sids?.every(Number.isSafeInteger) ? sids : undefined;
}

/** @throws InputError if a name is known not to be one of the servers */
export function assessStop(names: readonly ServerName[], view: EnsembleView, status: StatusDocument): StopAnswer {
  const stopped = names.flatMap((name) => findReports(name, view, status));
  const given = names.filter((name) => typeof name === "number");
  const sids = [...new Set([...given, ...stopped.flatMap(({ sid }) => sid ?? [])])].sort((a, b) => a - b);
  const addresses = [...new Set(stopped.flatMap(({ sid, target }) => (sid === undefined ? target.address : [])))];
  const decision = decide({ sids, stopped }, view, status);
  const missing = decision.keepsServing ? [] : findMissingVoters(sids, view);
  return { sids, addresses, ...decision, ...(missing.length > 0 && { missing }) };
}

function findMissingVoters(stopping: readonly number[], view: EnsembleView) {
  if (!areSidsKnown(view)) return [];
  const isMissing = (sid: number) =>
    !stopping.includes(sid) && !view.reports.some((report) => report.sid === sid && isServing(report));
  const voters = view.membership?.members.filter(isVoter) ?? [];
  return voters.filter(({ sid }) => isMissing(sid)).map((voter) => ({ sid: voter.sid, host: formatHost(voter) }));
}

function findReports(name: ServerName, view: EnsembleView, { quorum }: StatusDocument): ServerReport[] {
  const { reports, membership } = view;
  const addressesOf = ({ target, aliases = [] }: ServerReport) =>
    [target, ...aliases].flatMap(({ address, sharedAddress }) => [address, sharedAddress]);
  const found = reports.filter((report) =>
    typeof name === "number" ? report.sid === name : addressesOf(report).includes(name),
  );
  if (found.length > 0) return found;
  if (typeof name === "string") {
    throw new InputError([{ path: "--without", fault: ["expected", ["queriedServer"], ["written", quote(name)]] }]);
  }
  const sids = membership?.members.map(({ sid }) => sid) ?? [];
  const isInFile = findRivalFiles(view, "all").some((file) => file.membership.members.some(({ sid }) => sid === name));
  if (!quorum || !isWeightKnown(view) || sids.includes(name) || isInFile) return [];
  throw new InputError([{ path: "--without", fault: ["noServer", name, summarizeSids(sids)] }]);
}

/** The servers that the user wants to stop. */
interface Stop {
  readonly sids: readonly number[];
  /** A sid has no report if its server was not queried or did not tell its sid. */
  readonly stopped: readonly ServerReport[];
}

type Decision = Pick<StopAnswer, "keepsServing" | "election" | "doubts" | "files">;

/** The answer "unknown". Each doubt is defined at `Doubt` or `StopDoubt`. */
const undecided = (...doubts: StopDoubt[]): Decision => ({ keepsServing: null, election: null, doubts });

function decide(stop: Stop, view: EnsembleView, status: StatusDocument): Decision {
  // ClickHouse Keeper answers the same commands, but elects with Raft.
  if (view.isKeeper) return undecided("keeper");
  const isStandalone = status.verdict === "healthy" && view.reports[0]?.state === "STANDALONE";
  if (isStandalone) return decideForStandalone(stop);
  if (hasLostQuorum(view)) return { keepsServing: false, election: true, doubts: ["zoo-cfg"] };
  // `status.quorum` is set only if the answers describe one ensemble with one leader.
  if (!view.leader || !status.quorum) return undecided(whyLeaderIsUnclear(view));
  return decideWithLeader(stop, view.leader, view, status);
}

/** The usual case. Counts the votes that remain, if the answers show enough for that. */
function decideWithLeader(stop: Stop, leader: ServerReport, view: EnsembleView, status: StatusDocument): Decision {
  if (hasNonVoterWeight(view)) return undecided("non-voter-weight");
  if (view.membership && isWeightKnown(view) && areServersIdentified(stop, view)) {
    return countVotes(stop.sids, view.membership, leader, view);
  }
  // Observers do not vote, so stopping them needs no count.
  if (status.verdict === "healthy" && areOnlyObservers(stop) && areAllVotersServing(view)) {
    return { keepsServing: true, election: false, doubts: [] };
  }
  return undecided(whyVotesCannotBeCounted(stop, view));
}

function decideForStandalone({ stopped }: Stop): Decision {
  // The user named a sid that the server did not report, so it may mean another server.
  if (stopped.length === 0) return undecided("sids");
  return { keepsServing: false, election: false, doubts: [] };
}

function whyLeaderIsUnclear({ reports, voters, areVotersAssumed }: EnsembleView): StopDoubt {
  if (!reports.some(({ state }) => state === "LEADING")) return "no-leader";
  const isOnlyLeaderKnown = areVotersAssumed && voters === 1;
  return isOnlyLeaderKnown ? "members" : "conflict";
}

/** Whether the servers that serve, and those that stop, can be matched to the member list. */
function areServersIdentified({ stopped }: Stop, { reports, unmatched: membersWithoutAnswer }: EnsembleView): boolean {
  if (!membersWithoutAnswer) return false;
  if (stopped.every(({ sid }) => sid !== undefined)) return true;
  // With more such addresses than missing members, one of them is a second name of some server.
  const addressesWithoutSid = reports.filter(({ sid }) => sid === undefined);
  return addressesWithoutSid.length <= membersWithoutAnswer.length;
}

function whyVotesCannotBeCounted(stop: Stop, view: EnsembleView): StopDoubt {
  // The member list is complete, so what is missing is which server is which.
  if (isWeightKnown(view)) return "sids";
  if (areOnlyObservers(stop) && view.votersNotAsked > 0) return "not-asked";
  // Any voter could have enough weight to break the quorum, or to keep it.
  return view.areVotersAssumed ? "members" : "majority";
}

/** Only a zoo.cfg can show that every member was queried, because a LOOKING server does not answer `conf`. */
function hasLostQuorum({ reports, file, unmatched }: EnsembleView): boolean {
  const isLooking = ({ state }: ServerReport) => state === "NOT_SERVING" || state === "READ_ONLY";
  const isOut = (report: ServerReport) => isLooking(report) || report.error?.detail === "ECONNREFUSED";
  return file === "trusted" && unmatched?.length === 0 && reports.some(isLooking) && reports.every(isOut);
}

function areOnlyObservers({ sids, stopped }: Stop): boolean {
  const areAllFound = sids.every((sid) => stopped.some((report) => report.sid === sid));
  return areAllFound && stopped.every(({ state }) => state === "OBSERVING");
}

/** All voters together are a quorum with any weights. */
function areAllVotersServing(view: EnsembleView): boolean {
  return !view.areVotersAssumed && areSidsKnown(view) && view.followers.length + 1 === view.voters;
}

/**
 * Only voters that answered as serving count towards a quorum. The leader's count can lower their number, but never
 * raises it, because it includes a follower that is paused or still synchronizing (LearnerHandler.synced).
 */
function countVotes(
  sids: readonly number[],
  membership: Membership,
  leader: ServerReport,
  view: EnsembleView,
): Decision {
  const { reports, followers, votersNotAsked } = view;
  const remaining = membership.members
    .filter(isVoter)
    .map(({ sid }) => sid)
    .filter((sid) => !sids.includes(sid));
  const seen = [leader, ...followers].filter(({ sid }) => sid !== undefined && remaining.includes(sid));
  const outcome = countUnderList(membership, sids, view);
  const election = outcome !== "quorum" || !seen.includes(leader);

  // Without an election, only the leader's member list counts, and no server opens a new connection.
  const doubts: StopDoubt[] = findListDoubts(election ? seen : [leader], view);
  const mayOthersVote = remaining.length > seen.length && votersNotAsked > 0;
  const needsWinner = outcome === "quorum" && election;
  if (needsWinner) {
    if (doLinesDiffer(seen, remaining)) doubts.push("lines-differ");
    if (mayOthersVote && leader.synced !== followers.length) doubts.push("not-asked");
  } else if (outcome === "unknown") {
    if (mayOthersVote) doubts.push("not-asked");
    if (countCutOffFollowers(view) > 0) doubts.push("unsynced");
    if (!reports.every(isServing)) doubts.push("not-serving");
  }

  // Servers with different lists may elect nobody, even if they are a quorum under each list.
  const mayBlockElection = (other: Membership) =>
    !haveSameQuorums(other, membership) ||
    findDifferingLines({ membership: other }, { membership }).some((sid) => remaining.includes(sid));
  const files = findRivalFiles(view, "all")
    .filter(
      (file) =>
        countUnderList(file.membership, sids, view) !== outcome || (needsWinner && mayBlockElection(file.membership)),
    )
    .map(({ name }) => name);
  if (files.length > 0) doubts.push("files-differ");

  if (outcome !== "unknown" && doubts.every((doubt) => doubt === "zoo-cfg")) {
    return { keepsServing: outcome === "quorum", election, doubts };
  }
  return { ...undecided(...doubts), election: seen.includes(leader) ? null : true, ...(files.length > 0 && { files }) };
}

function countUnderList(
  { members }: Membership,
  stopping: readonly number[],
  view: EnsembleView,
): "quorum" | "no-quorum" | "unknown" {
  const voters = members.filter(isVoter);
  const isRemaining = (sid: number) => !stopping.includes(sid);
  const serving = [view.leader, ...view.followers].map((report) => report?.sid);
  const marginOfSeen = countFailuresToLoseQuorum(voters, (sid) => isRemaining(sid) && serving.includes(sid));
  if (marginOfSeen > countCutOffFollowers(view)) return "quorum";
  const bestMargin = areAbsentVotersDown(view) ? marginOfSeen : countFailuresToLoseQuorum(voters, isRemaining);
  return bestMargin > 0 ? "unknown" : "no-quorum";
}

/** The most servers that may have lost the leader although they answered as followers. */
function countCutOffFollowers({ leader, followers, voters }: EnsembleView): number {
  if (leader?.synced === undefined || leader.synced >= followers.length) return 0;
  // The leader's count does not say which followers it includes.
  const unseen = voters - 1 - followers.length;
  return followers.length - Math.max(0, leader.synced - unseen);
}

/** One wrong address can be enough: a winner that its followers cannot reach wins every following election too. */
function doLinesDiffer(reports: readonly ServerReport[], sids: readonly number[]): boolean {
  return pairLists(reports).some(([a, b]) => findDifferingLines(a, b).some((sid) => sids.includes(sid)));
}
