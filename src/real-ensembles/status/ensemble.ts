import { mergeAliases } from "./aliases.ts";
import type { Doubt } from "./json-types.ts";
import { areSameLists, type OwnedList } from "./member-lists.ts";
import { type ConfigFile, isVoter, type Member, type Membership } from "./members.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

export interface EnsembleView {
  /** One for each server, also if it was given under several names. */
  readonly reports: readonly ServerReport[];
  /** Some server is a ClickHouse Keeper. */
  readonly isKeeper: boolean;
  readonly files: readonly ConfigFile[];
  /** If the answers contradict every zoo.cfg, the files supply no sids and no members. */
  readonly file: "none" | "trusted" | "contradicted";
  /** Undefined unless exactly one server claims to be the leader. */
  readonly leader: ServerReport | undefined;
  readonly followers: readonly ServerReport[];
  /** From the servers' answers, or else from the user's zoo.cfg. */
  readonly membership: Membership | undefined;
  /**
   * The members whose sid is in no answer: not queried, or not serving. Undefined if the member list or the sid of a
   * serving server is unknown.
   */
  readonly unmatched: readonly Member[] | undefined;
  /** If the number is unknown, the queried servers other than observers are counted. */
  readonly voters: number;
  readonly areVotersAssumed: boolean;
  /** At least this many members were not queried. */
  readonly notAsked: number;
  /** An estimate. */
  readonly votersNotAsked: number;
}

export function buildEnsembleView(answers: readonly ServerReport[], files: readonly ConfigFile[]): EnsembleView {
  const configured = chooseFile(answers, files)?.membership;
  const isFileTrusted = configured !== undefined;
  const reports = mergeAliases(
    answers.map((report) => ({ ...report, sid: report.sid ?? (isFileTrusted ? report.target.sid : undefined) })),
  );
  const isKeeper = reports.some((report) => report.isKeeper);
  const leaders = reports.filter(({ state }) => state === "LEADING");
  const leader = leaders.length === 1 ? leaders[0] : undefined;
  const followers = reports.filter(({ state }) => state === "FOLLOWING");
  const lists = [...listsOf(reports).map((list) => list.membership), ...(isFileTrusted ? [configured] : [])];
  const membership = lists.find(({ votersOnly }) => !votersOnly) ?? lists[0];
  const givenVoters = reports.filter(({ state }) => state !== "OBSERVING").length;
  const knownVoters = membership?.members.filter(isVoter).length ?? leader?.voters;
  const voters = knownVoters ?? givenVoters;
  const areVotersAssumed = knownVoters === undefined;
  let file: EnsembleView["file"] = "none";
  if (files.length > 0) file = isFileTrusted ? "trusted" : "contradicted";
  const view = { reports, isKeeper, files, file, leader, followers, membership, voters, areVotersAssumed };

  const withoutSid = reports.filter(({ sid }) => sid === undefined);
  if (!membership || withoutSid.some(isServing)) {
    const notAsked = Math.max(0, voters - givenVoters);
    return { ...view, unmatched: undefined, notAsked, votersNotAsked: notAsked };
  }
  const unmatched = membership.members.filter((member) => !reports.some(({ sid }) => sid === member.sid));
  const notAsked = Math.max(0, unmatched.length - withoutSid.length);
  return { ...view, unmatched, notAsked, votersNotAsked: Math.min(notAsked, unmatched.filter(isVoter).length) };
}

/** During a resize, the longest list has the most of the servers that answer. */
function chooseFile(answers: readonly ServerReport[], files: readonly ConfigFile[]): ConfigFile | undefined {
  const possible = files.filter(({ membership }) => !contradictFile(answers, membership));
  return possible.sort((a, b) => b.membership.members.length - a.membership.members.length)[0];
}

function contradictFile(reports: readonly ServerReport[], membership: Membership): boolean {
  return (
    reports.some(({ sid, target }) => sid !== undefined && sid !== (target.sid ?? sid)) ||
    listsOf(reports).some((list) => !areSameLists(list, { membership }))
  );
}

export function listsOf(reports: readonly ServerReport[]): (ServerReport & OwnedList)[] {
  return reports.flatMap(({ membership, ...report }) => (membership ? { ...report, membership } : []));
}

export function pairLists(reports: readonly ServerReport[]) {
  const lists = listsOf(reports);
  return lists.flatMap((one, index) => lists.slice(index + 1).map((other) => [one, other] as const));
}

/** Returns the files that differ from `view.membership`, unless all of these voters have reported their own lists. */
export function findRivalFiles(view: EnsembleView, voters: "serving" | "all"): ConfigFile[] {
  const { reports, leader, followers, membership, files } = view;
  if (!membership) return [];
  const listed = voters === "all" ? membership.members.filter(isVoter) : [];
  const voting = [...(leader ? [leader] : []), ...followers];
  const hasReported = (report: ServerReport | undefined) => report?.membership?.votersOnly === false;
  const haveAllReported =
    voting.every(hasReported) && listed.every(({ sid }) => hasReported(reports.find((one) => one.sid === sid)));
  return haveAllReported ? [] : files.filter((file) => !areSameLists(file, { membership }));
}

/** Returns what is assumed about the member lists of these servers. */
export function findListDoubts(reports: readonly ServerReport[], view: EnsembleView): Doubt[] {
  if (reports.every(({ membership }) => membership?.votersOnly === false)) return [];
  if (view.file === "trusted") return ["zoo-cfg"];
  if (isWeightKnown(view)) return ["lists"];
  return view.membership && reports.some(({ membership }) => !membership) ? ["majority", "lists"] : ["majority"];
}

export function isWeightKnown({ membership }: EnsembleView): boolean {
  return membership?.votersOnly === false;
}

export function hasNonVoterWeight({ reports }: EnsembleView): boolean {
  return reports.some(({ membership }) => membership?.hasNonVoterWeight);
}

/** A voter that serves no clients may still be running, and could then vote. */
export function areAbsentVotersDown({ reports, leader, followers, votersNotAsked }: EnsembleView): boolean {
  const isDown = ({ error }: ServerReport) => error?.kind === "connect" || error?.kind === "silent";
  return (
    leader?.synced === followers.length &&
    votersNotAsked === 0 &&
    reports.every((report) => isServing(report) || isDown(report))
  );
}

/** The leader should count every server that answered as a follower, plus every voter that was not queried. */
export function hasUnsyncedFollowers({ leader, followers, votersNotAsked }: EnsembleView): boolean {
  return leader?.synced !== undefined && leader.synced < followers.length + votersNotAsked;
}

export function areSidsKnown({ reports }: EnsembleView): boolean {
  return reports.every((report) => !isServing(report) || report.sid !== undefined);
}

export function isHierarchical({ membership }: EnsembleView): boolean {
  return membership?.members.some(({ group }) => group !== undefined) ?? false;
}
