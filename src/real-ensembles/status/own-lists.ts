/** Conclusions for servers that list different voters, as during a resize. */

import { sidsOf, sortUnique } from "../../core/lists.ts";
import { findDisjointMajorities } from "../../core/trace/cluster/member-lists.ts";
import { epochOf } from "../../core/zxid.ts";
import { type EnsembleView, listsOf } from "./ensemble.ts";
import type { LiveCluster } from "./live-cluster.ts";
import { isVoter, type Membership } from "./members.ts";
import type { ServerReport } from "./query-servers.ts";

/** The AdminServer's list does not show whether there are groups. */
const isPlainMajority = ({ votersOnly, members }: Membership) =>
  !votersOnly && members.every(({ group }) => group === undefined);

const listMembers = (reports: readonly ServerReport[]) =>
  listsOf(reports).flatMap(({ membership }) => membership.members);

/** True if every voter in any list has shown its sid and its own list, or is down. */
function areAllListsKnown(reports: readonly ServerReport[]): boolean {
  const running = reports.filter(({ error }) => error?.detail !== "ECONNREFUSED");
  const isKnown = ({ sid, state, membership }: ServerReport) =>
    sid !== undefined && (state === "OBSERVING" || (membership !== undefined && isPlainMajority(membership)));
  const absent = listMembers(reports).filter(({ sid }) => !running.some((report) => report.sid === sid));
  // A server that is down shows no sid, so an absent observer could be the one that refused.
  const areAbsentDown = sortUnique(sidsOf(absent)).length <= reports.length - running.length;
  return running.every(isKnown) && (areAbsentDown || !absent.some(isVoter));
}

/** Returns undefined if that depends on groups, or on a list that was not shown. */
export function allowTwoLeaders(reports: readonly ServerReport[]): boolean | undefined {
  const lists = listsOf(reports).filter(
    ({ state, membership }) => state !== "OBSERVING" && isPlainMajority(membership),
  );
  if (findDisjointMajorities(lists.map(({ membership }) => sidsOf(membership.members.filter(isVoter))))) return true;
  return areAllListsKnown(reports) ? false : undefined;
}

/** Returns undefined unless all lists are known. They must agree on each server's role, as a scenario does. */
export function describeListedCluster({ reports, leader }: EnsembleView): LiveCluster | undefined {
  if (leader?.sid === undefined || leader.zxid === undefined || !areAllListsKnown(reports)) return undefined;
  const roles = [
    ...listMembers(reports),
    ...reports.flatMap(({ sid, state }) =>
      sid === undefined ? [] : ({ sid, role: state === "OBSERVING" ? "observer" : "participant" } as const),
    ),
  ];
  const roleBySid = new Map(roles.map(({ sid, role }) => [sid, role]));
  if (roles.some(({ sid, role }) => roleBySid.get(sid) !== role)) return undefined;
  const servers = Array.from(roleBySid, ([sid, role]) => {
    const report = reports.find((one) => one.sid === sid);
    const members = report?.membership && sidsOf(report.membership.members);
    return { sid, role, report, zxid: report?.zxid ?? 0n, isDown: !report, ...(members && { members }) };
  });
  return { servers, leader: leader.sid, epoch: epochOf(leader.zxid), hasRealSids: true, timing: undefined };
}
