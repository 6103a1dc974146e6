import { epochOf, hexZxid, isEpochStart } from "../../core/zxid.ts";
import { type EnsembleView, findRivalFiles, hasUnsyncedFollowers, isWeightKnown, pairLists } from "./ensemble.ts";
import type { StatusDocument, StatusNote } from "./json-types.ts";
import { areDifferentEnsembles, findDifferingLines, formatLine, haveSameQuorums } from "./member-lists.ts";
import { hasWildcardHost, isVoter } from "./members.ts";
import { allowTwoLeaders } from "./own-lists.ts";
import { predictNextLeader, predictWithOwnLists } from "./predict.ts";
import { isServing, type ServerReport } from "./query-servers.ts";
import { assessQuorum } from "./tolerance.ts";
import { findZnodeDifferences } from "./znode-counts.ts";

/** Notes that are not listed here are harmless. */
const verdictByNote: Partial<Record<StatusNote["kind"], "problems" | "undecided">> = {
  "several-leaders": "problems",
  standalone: "problems",
  "other-leader": "problems",
  "different-ensembles": "problems",
  "members-differ": "problems",
  "followers-missing": "problems",
  "znodes-differ": "problems",
  "members-mismatch": "undecided",
  "duplicate-sid": "undecided",
  "leader-not-seen": "undecided",
};

export function assessEnsemble(view: EnsembleView): StatusDocument {
  const { reports, leader } = view;
  const conflicts = findConflicts(view);
  const notes = [
    ...conflicts,
    ...(conflicts.length === 0 ? [...findLineDifference(reports), ...findZnodeDifferences(reports)] : []),
    ...findProblems(view, conflicts.length > 0),
    ...findFileNotes(view),
    ...findHints(view),
  ];
  const isLoneAddress = view.areVotersAssumed && view.voters === 1;
  const canCount = leader !== undefined && conflicts.length === 0 && !isLoneAddress && !view.isKeeper;
  const onlyListsDiffer = conflicts.length === 1 && conflicts[0]?.kind === "members-differ";
  let next: StatusDocument["next"] = null;
  if (canCount) next = predictNextLeader(view);
  else if (onlyListsDiffer) next = predictWithOwnLists(view);
  return {
    type: "status",
    version: 1,
    verdict: chooseVerdict(reports, notes),
    leader: leader?.target.address ?? null,
    epoch: leader?.zxid === undefined || leader.isKeeper ? null : epochOf(leader.zxid),
    servers: reports.map(({ target, sid, state, zxid, error }) => ({
      address: target.address,
      sid: sid ?? null,
      state,
      zxid: zxid === undefined ? null : hexZxid(zxid),
      error: error ?? null,
    })),
    quorum: canCount ? assessQuorum(view) : null,
    next,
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

/** With a conflict, `status` counts no quorum. It predicts the next leader only if the lists are the only conflict. */
function findConflicts(view: EnsembleView): StatusNote[] {
  const { reports, leader, membership } = view;
  const serving = reports.filter(isServing);
  const leaders = reports.filter(({ state }) => state === "LEADING");
  const standalone = reports.filter(({ state }) => state === "STANDALONE");
  const duplicates = serving.filter((one) => serving.some((other) => other !== one && isSameSid(one, other)));
  const strangers = findStrangers(reports);
  if (strangers) return [{ kind: "different-ensembles", addresses: addressesOf(strangers) }];
  const followersOfOtherLeader =
    leader && !view.isKeeper ? serving.filter((report) => followsAnotherLeader(report, leader)) : [];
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
  if (pairLists(reports).some(([a, b]) => !haveSameQuorums(a.membership, b.membership))) {
    const twoLeaders = allowTwoLeaders(reports);
    notes.push({ kind: "members-differ", ...(twoLeaders !== undefined && { twoLeaders }) });
  } else if (duplicates.length === 0 && !fitsMembership(view)) notes.push({ kind: "members-mismatch" });
  return notes;
}

function isSameSid(a: ServerReport, b: ServerReport): boolean {
  return a.sid !== undefined && a.sid === b.sid;
}

function followsAnotherLeader({ zxid = 0n, leaderSid }: ServerReport, leader: ServerReport): boolean {
  const namesAnother = leaderSid !== undefined && leader.sid !== undefined && leaderSid !== leader.sid;
  return namesAnother || epochOf(zxid) > epochOf(leader.zxid ?? 0n);
}

/** Returns two servers that cannot be in the same ensemble. */
function findStrangers(reports: readonly ServerReport[]): readonly ServerReport[] | undefined {
  const keeper = reports.find(({ isKeeper }) => isKeeper);
  const other = reports.find((report) => isServing(report) && !report.isKeeper);
  return keeper && other ? [keeper, other] : pairLists(reports).find(([a, b]) => areDifferentEnsembles(a, b));
}

/** Differing `server.N` lines are no conflict, because two addresses can reach the same port, as through a proxy. */
function findLineDifference(reports: readonly ServerReport[]): StatusNote[] {
  for (const pair of pairLists(reports)) {
    const [sid] = findDifferingLines(...pair);
    if (sid === undefined) continue;
    return [
      { kind: "lines-differ", sid, addresses: addressesOf(pair), lines: pair.map((one) => formatLine(one, sid)) },
    ];
  }
  return [];
}

function fitsMembership(view: EnsembleView): boolean {
  const { reports, leader, followers, membership, voters } = view;
  // Only an answer to `conf` can replace a wrong zoo.cfg.
  if (view.file === "contradicted" && !isWeightKnown(view)) return false;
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

function findFileNotes(view: EnsembleView): StatusNote[] {
  const notes: StatusNote[] = [];
  const rivals = findRivalFiles(view, "serving");
  if (rivals.length > 0) notes.push({ kind: "files-differ", files: rivals.map(({ name }) => name) });
  if (view.notAsked === 0 && view.unmatched) return notes;
  const known = new Set(view.reports.flatMap(({ sid, target }) => [sid, target.sid]));
  for (const { name, membership } of view.files) {
    for (const { sid } of membership.members.filter(hasWildcardHost)) {
      if (!known.has(sid)) notes.push({ kind: "skipped", sid, file: name });
      known.add(sid);
    }
  }
  return notes;
}

function findHints({ reports, leader, followers, membership, notAsked, isKeeper }: EnsembleView): StatusNote[] {
  const notes: StatusNote[] = [];
  const withoutSid = reports.filter((report) => isServing(report) && report.sid === undefined);
  const leaderZxid = leader?.zxid ?? 0n;
  if (reports.every(({ state, target }) => state === "NO_ANSWER" && !target.tls)) notes.push({ kind: "maybe-tls" });
  if (notAsked > 0) notes.push({ kind: "not-asked", count: notAsked });
  for (const { target, aliases } of reports) {
    if (aliases) notes.push({ kind: "same-server", addresses: [target, ...aliases].map(({ address }) => address) });
  }
  if (isKeeper) return [...notes, { kind: "keeper" }];
  if (withoutSid.length > 0) notes.push({ kind: "no-sids", refused: withoutSid.some((one) => one.isConfRefused) });
  if (isEpochStart(leaderZxid) && followers.some(({ zxid = 0n }) => zxid < leaderZxid))
    notes.push({ kind: "new-epoch" });
  if (reports.some(isServing)) {
    const timing = membership?.timing;
    notes.push({ kind: "partition-delay", ms: timing ? timing.tickTime * timing.syncLimit : null });
  }
  return notes;
}
