/** Answers `status --without`: does the ensemble keep serving if some servers stop now? */
import { InputError } from "../errors/input-error.ts";
import { quote, summarizeSids } from "../errors/quote-value.ts";
import { parseTargets } from "./addresses.ts";
import { areAbsentVotersDown, type EnsembleView, findListDoubts, isWeightKnown, pairLists } from "./ensemble.ts";
import { countFailuresToLoseQuorum } from "./health.ts";
import type { StatusDocument, StopAnswer, StopDoubt } from "./json-types.ts";
import { findDifferingLines } from "./member-lists.ts";
import { isVoter, type Member } from "./members.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

/** A sid or an address. */
export type ServerName = number | string;

/** @throws InputError if a part is neither a sid nor an address */
export function parseServerNames(text: string): ServerName[] {
  // A password in a URL can contain a comma.
  const parts = text.includes("@") ? [text] : text.split(",").map((part) => part.trim());
  try {
    return parts.flatMap((part): ServerName[] =>
      /^\d{1,15}$/.test(part) ? [Number(part)] : parseTargets(part, false).map(({ address }) => address),
    );
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.faults.map((fault) => ({ ...fault, path: "--without" })));
  }
}

/** @throws InputError if a name is known not to be one of the servers */
export function assessStop(names: readonly ServerName[], view: EnsembleView, status: StatusDocument): StopAnswer {
  const stopped = names.flatMap((name) => findReports(name, view, status));
  const given = names.filter((name) => typeof name === "number");
  const sids = [...new Set([...given, ...stopped.flatMap(({ sid }) => sid ?? [])])].sort((a, b) => a - b);
  const addresses = [...new Set(stopped.flatMap(({ sid, target }) => (sid === undefined ? target.address : [])))];
  return { sids, addresses, ...decide({ sids, stopped }, view, status) };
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
  if (!quorum || !isWeightKnown(view) || sids.includes(name)) return [];
  throw new InputError([{ path: "--without", fault: ["noServer", name, summarizeSids(sids)] }]);
}

interface Stop {
  readonly sids: readonly number[];
  /** A sid has no report if its server was not queried or did not tell its sid. */
  readonly stopped: readonly ServerReport[];
}

type Decision = Pick<StopAnswer, "keepsServing" | "election" | "doubts">;

const undecided = (...doubts: StopDoubt[]): Decision => ({ keepsServing: null, election: null, doubts });

function decide(stop: Stop, view: EnsembleView, { quorum, verdict }: StatusDocument): Decision {
  const { reports, leader, membership, unmatched } = view;
  if (view.isKeeper) return undecided("keeper");
  if (verdict === "healthy" && reports[0]?.state === "STANDALONE") {
    return stop.stopped.length > 0 ? { keepsServing: false, election: false, doubts: [] } : undecided("sids");
  }
  if (hasLostQuorum(view)) return { keepsServing: false, election: true, doubts: ["zoo-cfg"] };
  if (!reports.some(({ state }) => state === "LEADING")) return undecided("no-leader");
  if (!leader || !quorum) return undecided(view.areVotersAssumed && view.voters === 1 ? "members" : "conflict");

  const withoutSid = reports.filter(({ sid }) => sid === undefined);
  // With more such addresses than missing members, one of them is a second name of some server.
  const mayBeAlias = stop.stopped.some(({ sid }) => sid === undefined) && withoutSid.length > (unmatched?.length ?? 0);
  if (membership && isWeightKnown(view) && unmatched && !mayBeAlias) {
    return countVotes(stop.sids, membership.members.filter(isVoter), leader, view);
  }
  if (verdict === "healthy" && areOnlyObservers(stop)) return { keepsServing: true, election: false, doubts: [] };
  if (isWeightKnown(view)) return undecided("sids");
  // Any voter could have enough weight to break the quorum, or to keep it.
  return undecided(view.areVotersAssumed ? "members" : "majority");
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

function countVotes(
  sids: readonly number[],
  voters: readonly Member[],
  leader: ServerReport,
  view: EnsembleView,
): Decision {
  const { reports, followers, votersNotAsked } = view;
  const { synced } = leader;
  const remaining = voters.map(({ sid }) => sid).filter((sid) => !sids.includes(sid));
  const seen = [leader, ...followers].filter(({ sid }) => sid !== undefined && remaining.includes(sid));
  const marginOfSeen = countFailuresToLoseQuorum(voters, (sid) => seen.some((report) => report.sid === sid));
  const marginOfAll = countFailuresToLoseQuorum(voters, (sid) => remaining.includes(sid));
  const isFollowerCutOff = synced !== undefined && synced < followers.length;
  // The leader's count does not say which followers it includes, and a frozen follower stays in it for a while.
  const silent = reports.filter((report) => !isServing(report)).length;
  const maxMissing = voters.length - 1 - Math.max(0, (synced ?? 0) - silent);
  const holds = (marginOfSeen > 0 && !isFollowerCutOff) || marginOfAll > maxMissing;
  const mayHold = (areAbsentVotersDown(view) ? marginOfSeen : marginOfAll) > 0;
  const election = !holds || !seen.includes(leader);

  // Without an election, only the leader's member list counts, and no server opens a new connection.
  const doubts: StopDoubt[] = findListDoubts(election ? seen : [leader], view);
  const mayOthersVote = remaining.length > seen.length && votersNotAsked > 0;
  if (holds && election) {
    if (doLinesDiffer(seen, remaining)) doubts.push("lines-differ");
    if (mayOthersVote && synced !== followers.length) doubts.push("not-asked");
  } else if (!holds && mayHold) {
    if (mayOthersVote) doubts.push("not-asked");
    if (isFollowerCutOff) doubts.push("unsynced");
    if (silent > 0) doubts.push("not-serving");
  }
  const isDecided = (holds || !mayHold) && doubts.every((doubt) => doubt === "zoo-cfg");
  if (isDecided) return { keepsServing: holds, election, doubts };
  return { ...undecided(...doubts), election: seen.includes(leader) ? null : true };
}

/** One wrong address can be enough: a winner that its followers cannot reach wins every following election too. */
function doLinesDiffer(reports: readonly ServerReport[], sids: readonly number[]): boolean {
  return pairLists(reports).some(([a, b]) => findDifferingLines(a, b).some((sid) => sids.includes(sid)));
}
