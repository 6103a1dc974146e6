/**
 * Combines the servers' reports with the ensemble's member list. This shows which voters are serving clients, and which
 * members were not queried.
 */
import { isVoter, type Member, type Membership } from "./parse-ensemble-members.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

export interface EnsembleView {
  readonly reports: readonly ServerReport[];
  /** The leader's answer to the status query. Undefined if no server, or more than one, claims to be the leader. */
  readonly leader: ServerReport | undefined;
  readonly followers: readonly ServerReport[];
  /**
   * The ensemble's member list. It comes from the servers' answers or from the user's zoo.cfg. Undefined if neither has
   * one.
   */
  readonly membership: Membership | undefined;
  /**
   * The ensemble members whose sid did not appear in any answer to the status query. Each one either was not queried,
   * or is not serving clients.
   *
   * Undefined if the member list is unknown, or if a serving server did not reveal its sid.
   */
  readonly unmatched: readonly Member[] | undefined;
  /**
   * The number of voting servers in the ensemble. If it is unknown, the queried servers other than observers are
   * counted.
   */
  readonly voters: number;
  readonly areVotersAssumed: boolean;
  /** At least this many members were not queried, because the user did not give their addresses. */
  readonly notAsked: number;
  /** An estimate of how many voting servers `status` did not query. */
  readonly votersNotAsked: number;
}

/** Combines the servers' answers. `configured` is the member list from the user's zoo.cfg, if one was given. */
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
  const unmatched = membership.members.filter((member) => !reports.some(({ sid }) => sid === member.sid));
  const notAsked = Math.max(0, unmatched.length - withoutSid.length);
  return { ...view, unmatched, notAsked, votersNotAsked: Math.min(notAsked, unmatched.filter(isVoter).length) };
}

/**
 * Returns whether the leader counts fewer synchronized followers than expected. We expect every server that answered as
 * a follower, plus every voter that was not queried.
 */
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
