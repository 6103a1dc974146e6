import { epochOf, hexZxid, isEpochStart } from "../zxid.ts";
import { assessQuorum } from "./fault-tolerance.ts";
import { type EnsembleView, hasUnsyncedFollowers } from "./merge-server-reports.ts";
import { isVoter, type Member } from "./parse-ensemble-members.ts";
import { predictNextLeader } from "./predict-next-leader.ts";
import { isServing, type ServerReport } from "./query-servers.ts";
import type { StatusDocument, StatusNote } from "./status-json-types.ts";

/** Notes that are not listed here are harmless. */
const verdictByNote: Partial<Record<StatusNote["kind"], "problems" | "undecided">> = {
  "several-leaders": "problems",
  standalone: "problems",
  "other-leader": "problems",
  "members-differ": "problems",
  "followers-missing": "problems",
  "members-mismatch": "undecided",
  "duplicate-sid": "undecided",
  "leader-not-seen": "undecided",
};

export function assessEnsemble(view: EnsembleView): StatusDocument {
  const { reports, leader } = view;
  const conflicts = findConflicts(view);
  const notes = [...conflicts, ...findProblems(view, conflicts.length > 0), ...findHints(view)];
  const isLoneAddress = view.areVotersAssumed && view.voters === 1;
  const canCount = leader !== undefined && conflicts.length === 0 && !isLoneAddress;
  return {
    type: "status",
    version: 1,
    verdict: chooseVerdict(reports, notes),
    leader: leader?.target.address ?? null,
    epoch: leader?.zxid === undefined ? null : epochOf(leader.zxid),
    servers: reports.map(({ target, sid, state, zxid, error }) => ({
      address: target.address,
      sid: sid ?? null,
      state,
      zxid: zxid === undefined ? null : hexZxid(zxid),
      error: error ?? null,
    })),
    quorum: canCount ? assessQuorum(view) : null,
    next: canCount ? predictNextLeader(view) : null,
    notes,
  };
}

function chooseVerdict(reports: readonly ServerReport[], notes: readonly StatusNote[]): StatusDocument["verdict"] {
  const verdicts = notes.map(({ kind }) => verdictByNote[kind]);
  const isFailing = (report: ServerReport) =>
    !isServing(report) && report.state !== null && report.state !== "STANDALONE";
  if (verdicts.includes("problems") || reports.some(isFailing)) return "problems";
  return verdicts.includes("undecided") || reports.some(({ state }) => state === null) ? "undecided" : "healthy";
}

const addressesOf = (reports: readonly ServerReport[]) => reports.map(({ target }) => target.address);

/** With a conflict, `status` does not predict the next leader. */
function findConflicts(view: EnsembleView): StatusNote[] {
  const { reports, leader, membership } = view;
  const serving = reports.filter(isServing);
  const leaders = reports.filter(({ state }) => state === "LEADING");
  const standalone = reports.filter(({ state }) => state === "STANDALONE");
  const duplicates = serving.filter((one) => serving.some((other) => other !== one && isSameSid(one, other)));
  const followersOfOtherLeader = leader ? serving.filter((report) => followsAnotherLeader(report, leader)) : [];
  const notes: StatusNote[] = [];
  if (leaders.some((one) => leaders.some((other) => other !== one && !isSameSid(one, other)))) {
    notes.push({ kind: "several-leaders", addresses: addressesOf(leaders) });
  }
  if (standalone.length > 0 && Math.max(reports.length, membership?.members.length ?? 0) > 1) {
    notes.push({ kind: "standalone", addresses: addressesOf(standalone) });
  }
  if (followersOfOtherLeader.length > 0)
    notes.push({ kind: "other-leader", addresses: addressesOf(followersOfOtherLeader) });
  if (duplicates.length > 0) notes.push({ kind: "duplicate-sid", addresses: addressesOf(duplicates) });
  if (doMembersDiffer(reports)) notes.push({ kind: "members-differ" });
  else if (duplicates.length === 0 && !fitsMembership(view)) notes.push({ kind: "members-mismatch" });
  return notes;
}

function isSameSid(a: ServerReport, b: ServerReport): boolean {
  return a.sid !== undefined && a.sid === b.sid;
}

function followsAnotherLeader({ zxid = 0n, leaderSid }: ServerReport, leader: ServerReport): boolean {
  const namesAnother = leaderSid !== undefined && leader.sid !== undefined && leaderSid !== leader.sid;
  return namesAnother || epochOf(zxid) > epochOf(leader.zxid ?? 0n);
}

/** Addresses are ignored, because a server may list itself as 0.0.0.0. */
function doMembersDiffer(reports: readonly ServerReport[]): boolean {
  const voterSids = (members: readonly Member[]) => members.flatMap((member) => (isVoter(member) ? member.sid : []));
  return (
    new Set(reports.flatMap(({ membership }) => (membership ? voterSids(membership.members).join() : []))).size > 1
  );
}

function fitsMembership({ reports, leader, followers, membership, voters }: EnsembleView): boolean {
  const hasListedRole = ({ sid, state }: ServerReport) =>
    !membership ||
    sid === undefined ||
    membership.members.some((member) => member.sid === sid && isVoter(member)) === (state !== "OBSERVING");
  const voting = followers.length + (leader ? 1 : 0);
  return reports.filter(isServing).every(hasListedRole) && voting <= voters && (leader?.voters ?? voters) === voters;
}

function findProblems(view: EnsembleView, hasConflicts: boolean): StatusNote[] {
  const { reports, leader, voters } = view;
  if (leader?.synced !== undefined && !hasConflicts && hasUnsyncedFollowers(view)) {
    return [{ kind: "followers-missing", synced: leader.synced, followers: voters - 1 }];
  }
  if (reports.some(({ state }) => state === "LEADING") || !reports.some(isServing)) return [];
  const [sid = null, ...others] = new Set(reports.flatMap(({ leaderSid }) => leaderSid ?? []));
  return [{ kind: "leader-not-seen", sid: others.length === 0 ? sid : null }];
}

function findHints({ reports, leader, followers, membership, notAsked }: EnsembleView): StatusNote[] {
  const notes: StatusNote[] = [];
  const withoutSid = reports.filter((report) => isServing(report) && report.sid === undefined);
  const leaderZxid = leader?.zxid ?? 0n;
  if (reports.every(({ state, target }) => state === "NO_ANSWER" && !target.tls)) notes.push({ kind: "maybe-tls" });
  if (notAsked > 0) notes.push({ kind: "not-asked", count: notAsked });
  if (withoutSid.length > 0) notes.push({ kind: "no-sids", refused: withoutSid.some((one) => one.isConfRefused) });
  if (isEpochStart(leaderZxid) && followers.some(({ zxid = 0n }) => zxid < leaderZxid))
    notes.push({ kind: "new-epoch" });
  if (reports.some(isServing)) {
    const timing = membership?.timing;
    notes.push({ kind: "partition-delay", ms: timing ? timing.tickTime * timing.syncLimit : null });
  }
  return notes;
}
