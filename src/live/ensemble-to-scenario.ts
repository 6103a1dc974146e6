/** Converts a live ensemble to a scenario, for the prediction and for `--format yaml`. */
import { compareZxids, epochOf, hexZxid } from "../zxid.ts";
import type { Member, Membership } from "./membership.ts";
import { areSidsKnown, type EnsembleView, isHierarchical } from "./merge-server-reports.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

export interface SnapshotServer extends Member {
  /** This ensemble member's status report. Undefined if none of the queried addresses is known to be this member. */
  readonly report: ServerReport | undefined;
  readonly zxid: bigint;
  readonly isDown: boolean;
}

export interface Snapshot {
  readonly servers: readonly SnapshotServer[];
  readonly leader: number;
  /** The leader's epoch. It is also each follower's currentEpoch, even if the follower's zxid is from an earlier one. */
  readonly epoch: number;
  /** False if the real sids are unknown. The servers are then numbered in the order in which the user listed them. */
  readonly hasRealSids: boolean;
  readonly timing: Membership["timing"];
}

/** Returns the ensemble as a scenario. Returns undefined without a leader, or if it is not known which members are up. */
export function takeSnapshot(view: EnsembleView): Snapshot | undefined {
  const { leader, followers, membership, unmatched } = view;
  if (leader?.zxid === undefined) return undefined;
  // If a server reported no zxid, assume that it has the highest zxid of any follower. The leader's zxid is only a
  // fallback, because a newly elected leader can be ahead of all followers.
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

type Listed = Omit<SnapshotServer, "zxid">;

/** Pairs each member with its report. A member that was not asked is assumed to be up. */
function matchMembers({ reports, membership, notAsked, unmatched = [] }: EnsembleView): Listed[] | undefined {
  // Give up if the members without a report are a mix of down servers and servers that were not queried. There is no
  // way to tell which member is in which group.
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

/**
 * Builds the member list from the queried servers themselves. If their sids are not known, they are numbered from 1.
 */
function listGivenServers(view: EnsembleView): Listed[] | undefined {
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

/** Returns the snapshot in the form of a scenario file. */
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
