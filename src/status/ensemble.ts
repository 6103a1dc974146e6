import { isVoter, type Member, type Membership } from "./members.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

export interface EnsembleView {
  readonly reports: readonly ServerReport[];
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
