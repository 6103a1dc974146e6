/** Converts a running ensemble to a scenario. `status` uses it to predict the next leader and for `--format yaml`. */
import { compareZxids, epochOf, hexZxid } from "../zxid.ts";
import { areSidsKnown, type EnsembleView, isHierarchical } from "./merge-server-reports.ts";
import type { Member, Membership } from "./parse-ensemble-members.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

export interface SnapshotServer extends Member {
  /** The status that this server reported. Undefined if no report could be matched to its sid. */
  readonly report: ServerReport | undefined;
  readonly zxid: bigint;
  readonly isDown: boolean;
}

export interface Snapshot {
  readonly servers: readonly SnapshotServer[];
  readonly leader: number;
  /** The leader's epoch. Every follower has it as its currentEpoch too, even if the follower's zxid is older. */
  readonly epoch: number;
  /** False if the real sids are unknown. The servers are then numbered in the order in which the user listed them. */
  readonly hasRealSids: boolean;
  readonly timing: Membership["timing"];
}

/** Captures the ensemble's current state. Returns undefined if there is no leader, or if it is unclear who is up. */
export function takeSnapshot(view: EnsembleView): Snapshot | undefined {
  const { leader, followers, membership, unmatched } = view;
  if (leader?.zxid === undefined) return undefined;
  // Some servers report no zxid, so assume the highest zxid among the followers. The leader's would be a bad guess:
  // after an election, it jumps to the new epoch while the followers still report the old one.
  const zxids = followers.flatMap(({ zxid }) => zxid ?? []).sort(compareZxids);
  const assumedZxid = zxids.at(-1) ?? leader.zxid;
  const servers = (unmatched ? matchMembers(view) : listGivenServers(view))?.map((server) => ({
    ...server,
    zxid: server.report?.zxid ?? assumedZxid,
  }));
  const leaderSid = servers?.find(({ report }) => report === leader)?.sid;
  if (!servers || leaderSid === undefined) return undefined;
  const hasRealSids = areSidsKnown(view);
  return { servers, leader: leaderSid, epoch: epochOf(leader.zxid), hasRealSids, timing: membership?.timing };
}

type ServerWithoutZxid = Omit<SnapshotServer, "zxid">;

/**
 * Pairs each ensemble member with its answer to the `status` command. A member that was not queried is assumed to be
 * up.
 */
function matchMembers({
  reports,
  membership,
  notAsked,
  unmatched = [],
}: EnsembleView): ServerWithoutZxid[] | undefined {
  // A server that is down does not reveal its sid, so it looks the same as a member that was never queried. If the
  // ensemble has both kinds, we cannot tell which members are down.
  if (notAsked > 0 && notAsked < unmatched.length) return undefined;
  const members = membership?.members ?? [];
  const unlistedObservers = reports.flatMap(({ sid, state }): Member[] =>
    state === "OBSERVING" && sid !== undefined && !members.some((member) => member.sid === sid)
      ? [{ sid, role: "observer" }]
      : [],
  );
  return [...members, ...unlistedObservers].map((member) => {
    const report = reports.find(({ sid }) => sid === member.sid);
    return { ...member, report, isDown: report ? !isServing(report) : notAsked === 0 };
  });
}

/** Builds the ensemble's server list from the servers that `status` queried, inventing sids where they are unknown. */
function listGivenServers(view: EnsembleView): ServerWithoutZxid[] | undefined {
  const { reports, voters } = view;
  const givenVoters = reports.filter(({ state }) => state !== "OBSERVING").length;
  if (givenVoters !== voters || isHierarchical(view)) return undefined;
  const sids = areSidsKnown(view) ? reports.map(({ sid }) => sid) : [];
  const highest = Math.max(0, ...sids.map((sid) => sid ?? 0));
  return reports.map((report, index) => ({
    sid: sids[index] ?? highest + index + 1,
    role: report.state === "OBSERVING" ? "observer" : "participant",
    report,
    isDown: !isServing(report),
  }));
}

/** Converts the captured state of an ensemble to the fields of a scenario file. */
export function toScenarioData({ servers, epoch, leader, timing }: Snapshot) {
  const down = servers.filter(({ isDown }) => isDown).map(({ sid }) => sid);
  return {
    servers: servers.map(({ sid, zxid, role, group, weight }) => ({
      sid,
      zxid: hexZxid(zxid),
      ...(role === "observer" && { role }),
      ...(group !== undefined && { group, weight }),
    })),
    epoch,
    leader,
    ...(down.length > 0 && { down }),
    ...(timing && { timing }),
  };
}
