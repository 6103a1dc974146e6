/** Determines the members of the ensemble, and whether a quorum remains when some of them are missing. */

import type { MemberTracker } from "../../logs/membership/trackers.ts";
import { type Support, supportOf } from "../../trace/cluster/quorum.ts";
import type { TraceServer } from "../../trace/format/events.ts";
import { type ConfigFile, membersOf, selectActiveConfigs, versionOf } from "../evidence/config/zoo-cfg.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { Member } from "../model/ensemble-member.ts";
import type { QuorumState } from "../model/finding-types/quorum-state.ts";
import { isKnownSid } from "../model/unknown-sid.ts";

/** The members of the ensemble as far as the input shows them, with methods to count quorums. */
export class Members {
  readonly #all: readonly TraceServer[];

  constructor(members: Iterable<Member>) {
    const all = [...members].map((member) => ({ ...member, zxid: 0n, epoch: 0, electionEpoch: 0 }));
    this.#all = all.sort((a, b) => a.sid - b.sid);
  }

  get sids(): readonly number[] {
    return this.#all.map(({ sid }) => sid);
  }

  get participants(): readonly number[] {
    return this.#all.filter(({ role }) => role === "participant").map(({ sid }) => sid);
  }

  has(sid: number): boolean {
    return this.sids.includes(sid);
  }

  /**
   * Returns how many votes these servers have, and how many a quorum needs. If the configuration has `group.N` lines,
   * counts groups instead of votes.
   */
  supportOf(sids: Iterable<number>): Support {
    return supportOf({ servers: this.#all }, sids);
  }

  /** Returns which voters remain without the given servers, and whether they have enough votes for a quorum. */
  standing(without: readonly number[]): QuorumState {
    const left = this.participants.filter((sid) => !without.includes(sid));
    return { without, left, support: this.supportOf(left), elsewhere: [], leader: null };
  }
}

/** The members of the ensemble, as far as the logs show them. */
interface LoggedMembership {
  /** The members in the `server.N` lines that servers print in their logs, by id. */
  readonly echoed: ReadonlyMap<number, Member>;
  readonly lists: MemberTracker;
  readonly logs: readonly ServerLog[];
  /** The ids of the servers whose logs have no election messages. */
  readonly quiet: readonly number[];
  readonly isWeighted: boolean;
}

/** Returns the configuration with the newest version of the server list. On a tie, the longest list wins. */
export function findLatestMemberList(configs: readonly ConfigFile[]): ConfigFile | undefined {
  const listed = selectActiveConfigs(configs).filter(({ servers }) => servers.size > 0);
  return listed.sort((a, b) => Number(versionOf(b) - versionOf(a)) || b.servers.size - a.servers.size)[0];
}

/**
 * Determines the members of the ensemble from the first of these sources that exists:
 * 1. A configuration file.
 * 2. The `server.N` lines that servers print in their logs.
 * 3. All server ids that appear in the logs.
 */
export function determineMembers(
  list: ConfigFile | undefined,
  { echoed, lists, logs, quiet, isWeighted }: LoggedMembership,
): Members {
  const { outsiders } = lists;
  // A member list can be outdated, because a later reconfiguration removed a server. This function drops such servers
  // from `members`. `version` is the configuration version that the list comes from.
  const without = (members: readonly Member[], version: bigint) =>
    members.filter(({ sid }) => !outsiders.some((one) => one.sid === sid && (one.version ?? 0n) > version));
  if (list) return new Members(without(membersOf(list), versionOf(list)));
  const unknownFields = isWeighted ? ["weight"] : [];
  if (echoed.size > 0)
    return new Members(without([...echoed.values()], 0n).map((one) => ({ ...one, inferred: unknownFields })));
  const named = new Set([
    ...logs.flatMap(({ sid, knownPeers: others }) => [sid, ...others]).filter(isKnownSid),
    ...quiet,
  ]);
  const removed = new Set([
    ...outsiders.map(({ sid }) => sid),
    ...logs.flatMap(({ uncontactedPeers }) => uncontactedPeers),
  ]);
  // Leave out servers that seem to have been removed from the ensemble, for example because no election contacted them.
  // Keep observers: an election may skip an observer that is still a member.
  const seen = [...named].filter((sid) => !removed.has(sid) || lists.roleOf(sid) === "observer");
  // Guess whether the logs mention every member of the ensemble. A server contacts all voting members at the start of
  // an election, so a log must include that moment. At least three servers must appear, too.
  const isComplete = named.size > 2 && logs.some(({ hasElectionStart }) => hasElectionStart);
  const inferred = isComplete || isWeighted ? unknownFields : ["role"];
  const observes = (sid: number) => logs.some((log) => log.sid === sid && log.observes);
  const roleOf = (sid: number) => (observes(sid) ? "observer" : (lists.roleOf(sid) ?? "participant"));
  return new Members(seen.map((sid) => ({ sid, role: roleOf(sid), inferred })));
}
