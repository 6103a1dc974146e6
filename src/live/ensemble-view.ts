/** Combines the servers' reports with the member list, to find which voters serve and which were not asked. */
import { isVoter, type Member, type Membership } from "./membership.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

export interface EnsembleView {
  readonly reports: readonly ServerReport[];
  /** The only server that answers as the leader. */
  readonly leader: ServerReport | undefined;
  readonly followers: readonly ServerReport[];
  /** The members according to the servers, or else according to the user's zoo.cfg. */
  readonly membership: Membership | undefined;
  /** The members that no report has the sid of. Undefined unless the members and all serving servers' sids are known. */
  readonly unmatched: readonly Member[] | undefined;
  /** The number of voters. Without a member list or mntr, every given server except an observer counts as one. */
  readonly voters: number;
  readonly areVotersAssumed: boolean;
  /** The number of members that were certainly not given. */
  readonly notAsked: number;
  /** How many of the members that were not given can be voters. */
  readonly votersNotAsked: number;
}

/** @param configured the members in the user's zoo.cfg, if one was given */
export function buildEnsembleView(reports: readonly ServerReport[], configured: Membership | undefined): EnsembleView {
  const leaders = reports.filter(({ state }) => state === "LEADING");
  const leader = leaders.length === 1 ? leaders[0] : undefined;
  const followers = reports.filter(({ state }) => state === "FOLLOWING");
  const lists = [...reports.map((report) => report.membership), configured].filter((list) => list !== undefined);
  const membership = lists.find(({ votersOnly }) => !votersOnly) ?? lists[0];
  const givenVoters = reports.filter(({ state }) => state !== "OBSERVING").length;
  const knownVoters = membership?.members.filter(isVoter).length ?? leader?.voters;
  const voters = knownVoters ?? givenVoters;
  const view = { reports, leader, followers, membership, voters, areVotersAssumed: knownVoters === undefined };

  const withoutSid = reports.filter(({ sid }) => sid === undefined);
  if (!membership || withoutSid.some(isServing)) {
    const notAsked = Math.max(0, voters - givenVoters);
    return { ...view, unmatched: undefined, notAsked, votersNotAsked: notAsked };
  }
  // A server that does not serve cannot report its sid, so each such address accounts for one unmatched member.
  const unmatched = membership.members.filter((member) => !reports.some(({ sid }) => sid === member.sid));
  const notAsked = Math.max(0, unmatched.length - withoutSid.length);
  return { ...view, unmatched, notAsked, votersNotAsked: Math.min(notAsked, unmatched.filter(isVoter).length) };
}

/** Returns whether the leader counts fewer synchronized followers than answered as followers or were not asked. */
export function hasUnsyncedFollowers({ leader, followers, votersNotAsked }: EnsembleView): boolean {
  return leader?.synced !== undefined && leader.synced < followers.length + votersNotAsked;
}

/** Returns whether the sid of every serving server is known. */
export function areSidsKnown({ reports }: EnsembleView): boolean {
  return reports.every((report) => !isServing(report) || report.sid !== undefined);
}

export function isHierarchical({ membership }: EnsembleView): boolean {
  return membership?.members.some(({ group }) => group !== undefined) ?? false;
}
