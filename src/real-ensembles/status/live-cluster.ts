import { toFlowStyle } from "../../core/text/yaml-flow-style.ts";
import { compareZxids, epochOf, hexZxid } from "../../core/zxid.ts";
import { areSidsKnown, type EnsembleView, isHierarchical } from "./ensemble.ts";
import { isVoter, type Member, type Membership } from "./members.ts";
import type { StatusMessages } from "./messages.en.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

interface LiveServer extends Member {
  /** Undefined if no report could be matched to this sid. */
  readonly report: ServerReport | undefined;
  readonly zxid: bigint;
  readonly isDown: boolean;
  /** The server's own list, if the lists differ. */
  readonly members?: readonly number[];
}

/** The queried ensemble as it is now, with the gaps filled in so that it can be simulated or written as a scenario. */
export interface LiveCluster {
  readonly servers: readonly LiveServer[];
  readonly leader: number;
  /** The leader's epoch. Every follower has it as its currentEpoch too, even if the follower's zxid is older. */
  readonly epoch: number;
  /** If false, the servers are numbered in the order in which the user listed them. */
  readonly hasRealSids: boolean;
  readonly timing: Membership["timing"];
}

/** Returns undefined if there is no leader, or if it is unclear who is up. */
export function describeLiveCluster(view: EnsembleView): LiveCluster | undefined {
  const { leader, followers, membership, unmatched } = view;
  if (leader?.zxid === undefined) return undefined;
  // For servers without a zxid, the leader's would be a bad guess: after an election, it jumps to the new epoch while
  // the followers still report the old one.
  const zxids = followers.flatMap(({ zxid }) => zxid ?? []).sort(compareZxids);
  const assumedZxid = zxids.at(-1) ?? leader.zxid;
  const servers = (unmatched ? matchMembers(view) : listGivenServers(view))?.map((server) => ({
    ...server,
    zxid: server.report?.zxid ?? assumedZxid,
  }));
  const leaderSid = servers?.find(({ report }) => report === leader)?.sid;
  if (!servers || leaderSid === undefined) return undefined;
  if (leader.synced !== undefined && !fitsLeadersCount(servers, leader.synced)) return undefined;
  const hasRealSids = areSidsKnown(view);
  return { servers, leader: leaderSid, epoch: epochOf(leader.zxid), hasRealSids, timing: membership?.timing };
}

/** The count may include a voter that is down, because the leader notices a frozen follower only after syncLimit ticks. */
function fitsLeadersCount(servers: readonly LiveServer[], synced: number): boolean {
  const voters = servers.filter(isVoter);
  return voters.filter(({ isDown }) => !isDown).length - 1 <= synced && synced < voters.length;
}

type ServerWithoutZxid = Omit<LiveServer, "zxid">;

/** A member that was not queried is assumed to be up, unless the leader counts only the followers that answered. */
function matchMembers({
  reports,
  leader,
  followers,
  membership,
  notAsked,
  unmatched = [],
}: EnsembleView): ServerWithoutZxid[] | undefined {
  const areOthersDown = leader?.synced === followers.length;
  // A server that is down reveals no sid, so it cannot be told from a member that was never queried.
  if (notAsked > 0 && notAsked < unmatched.length && !areOthersDown) return undefined;
  const members = membership?.members ?? [];
  const unlistedObservers = reports.flatMap(({ sid, state }): Member[] =>
    state === "OBSERVING" && sid !== undefined && !members.some((member) => member.sid === sid)
      ? [{ sid, role: "observer" }]
      : [],
  );
  return [...members, ...unlistedObservers].map((member) => {
    const report = reports.find(({ sid }) => sid === member.sid);
    const isAssumedDown = notAsked === 0 || (areOthersDown && isVoter(member));
    return { ...member, report, isDown: report ? !isServing(report) : isAssumedDown };
  });
}

/** Invents sids where they are unknown. */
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

export function toScenarioData({ servers, epoch, leader, timing }: LiveCluster) {
  const down = servers.filter(({ isDown }) => isDown).map(({ sid }) => sid);
  return {
    servers: servers.map(({ sid, zxid, role, group, weight, members }) => ({
      sid,
      zxid: hexZxid(zxid),
      ...(role === "observer" && { role }),
      ...(group !== undefined && { group, weight }),
      ...(members && { members }),
    })),
    epoch,
    leader,
    ...(down.length > 0 && { down }),
    ...(timing && { timing }),
  };
}

export function renderScenario(live: LiveCluster, caveats: readonly string[], messages: StatusMessages): string {
  const { servers, ...fields } = toScenarioData(live);
  const comments = live.servers.map(({ report }) =>
    [
      report?.target.address,
      report && report.sid === undefined && messages.yaml.assumedSid,
      report?.zxid === undefined && messages.yaml.assumedZxid,
    ]
      .filter(Boolean)
      .join(", "),
  );
  const lines = [
    ...caveats.map((caveat) => `# ${caveat}`),
    "servers:",
    ...servers.map((server, index) => `  - ${toFlowStyle(server)} # ${comments[index]}`),
    ...Object.entries(fields).map(([name, value]) => `${name}: ${toFlowStyle(value)}`),
  ];
  return `${lines.join("\n")}\n`;
}
