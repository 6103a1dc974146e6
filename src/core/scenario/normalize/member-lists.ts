import type { Path } from "../../errors/field-path.ts";
import { sortUnique } from "../../lists.ts";
import { initialConditions } from "../beginning.ts";
import type { Server, Step } from "../model/cluster.ts";
import type { Report } from "../model/description.ts";
import type { ClusterData } from "../schema/cluster-schema.ts";
import type { Course } from "./initial-leader.ts";
import { checkSidList } from "./steps.ts";

/** A member list, and the field that gave it. */
interface WrittenList {
  readonly path: Path;
  readonly sids: readonly number[];
}

/**
 * Validates the member lists, and gives each server the list with which it first runs. If every server always lists all
 * servers, the result has no lists.
 */
export function normalizeMemberLists(
  data: Partial<ClusterData>,
  { beginning, servers, steps }: Course,
  report: Report,
): { servers: Server[]; steps: Step[] } {
  const { leader } = beginning;
  const all = servers.map(({ sid }) => sid);
  const bySid = new Map(servers.map((server) => [server.sid, server]));
  const written: WrittenList[] = [];
  const read = (owner: Path, sids: readonly number[] | undefined): WrittenList | undefined => {
    if (sids) written.push({ path: [...owner, "members"], sids });
    return sids && written.at(-1);
  };

  const common = read([], data.members) ?? { path: ["members"], sids: all };
  const current = new Map(all.map((sid) => [sid, common]));
  for (const [index, { sid, members }] of (Array.isArray(data.servers) ? data.servers : []).entries()) {
    current.set(sid, read(["servers", index], members) ?? common);
  }
  const first = new Map<number, readonly number[]>();
  let isAnyPartial = false;
  const run = (sid: number): void => {
    const list = current.get(sid);
    if (!list) return;
    if (!first.has(sid)) first.set(sid, list.sids);
    isAnyPartial ||= list.sids.length < all.length;
    if (!list.sids.includes(sid)) report({ path: list.path, fault: ["notInOwnList", sid] });
  };

  for (const [sid, condition] of initialConditions(beginning)) {
    const { path, sids } = current.get(sid) ?? common;
    if (condition === "up") run(sid);
    // Under an initial leader, a server in `down` runs until a generated step crashes it.
    if (condition === "crashed" && sids.includes(sid) && sids.includes(leader ?? sid)) run(sid);
    else if (condition === "crashed") first.set(sid, all);
    if (condition === "up" && leader !== null && bySid.has(leader) && sid !== leader && !sids.includes(leader)) {
      report({ path, fault: ["leaderUnlisted", sid, leader] });
    }
  }
  const listedSteps = steps.map((step, index): Step => {
    const { action } = step;
    if (action.kind !== "start" && action.kind !== "restart") return step;
    const list = read(["steps", index], action.members);
    for (const sid of action.sids) {
      if (list && current.has(sid)) current.set(sid, list);
      run(sid);
    }
    return list ? { ...step, action: { ...action, members: sortUnique(list.sids) } } : step;
  });

  for (const list of written) checkList(list, bySid, report);
  if (!isAnyPartial) return { servers: [...servers], steps: steps.map(withoutList) };
  const firstListOf = (sid: number) => sortUnique(first.get(sid) ?? all);
  return { servers: servers.map((server) => ({ ...server, members: firstListOf(server.sid) })), steps: listedSteps };
}

function checkList({ path, sids }: WrittenList, servers: ReadonlyMap<number, Server>, report: Report): void {
  checkSidList(path, sids, servers, report);
  if (sids.every((sid) => servers.get(sid)?.role === "observer")) report({ path, fault: ["onlyObservers"] });
  if (sids.some((sid) => servers.get(sid)?.group !== undefined)) report({ path, fault: ["membersWithGroups"] });
}

function withoutList(step: Step): Step {
  if (!("members" in step.action)) return step;
  const { members, ...action } = step.action;
  return { ...step, action };
}
