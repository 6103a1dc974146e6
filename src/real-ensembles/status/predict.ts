import { InputError } from "../../core/errors/input-error.ts";
import { normalize } from "../../core/scenario/normalize/normalize.ts";
import { simulate } from "../../core/simulation/simulate.ts";
import { hasOwnLists } from "../../core/trace/cluster/member-lists.ts";
import type { TraceEvent } from "../../core/trace/format/events.ts";
import { isEpochStart } from "../../core/zxid.ts";
import {
  areAbsentVotersDown,
  areSidsKnown,
  type EnsembleView,
  findListDoubts,
  findRivalFiles,
  hasNonVoterWeight,
  hasUnsyncedFollowers,
  isWeightKnown,
  pairLists,
} from "./ensemble.ts";
import type { Doubt, Prediction } from "./json-types.ts";
import { describeLiveCluster, type LiveCluster, toScenarioData } from "./live-cluster.ts";
import { findDifferingLines, formatLine } from "./member-lists.ts";
import { isVoter } from "./members.ts";
import { describeListedCluster } from "./own-lists.ts";
import { isServing } from "./query-servers.ts";

export function predictNextLeader(view: EnsembleView): Prediction {
  const live = hasNonVoterWeight(view) ? undefined : describeLiveCluster(view);
  const winner = live && simulateCrash(live);
  const doubts = findDoubts(view);
  const noWinner = { address: null, sid: null, candidates: [], decidedBy: null, doubts };
  if (!live || winner === undefined) return { outcome: "unknown", ...noWinner };
  const elected = live.servers.find(({ sid }) => sid === winner);
  // Writes in progress and unknown sids affect only who wins, so they do not apply to "no quorum".
  const quorumDoubts = doubts.filter((doubt) => doubt !== "writes" && doubt !== "sids");
  if (!elected) return { outcome: "no-quorum", ...noWinner, doubts: quorumDoubts };

  const best = live.servers.filter(
    (server) =>
      isVoter(server) &&
      server.weight !== 0 &&
      !server.isDown &&
      server.sid !== live.leader &&
      server.zxid === elected.zxid,
  );
  const candidates = best.flatMap(({ report }) => report?.target.address ?? []);
  const decidedBy = best.length > 1 ? "sid" : "zxid";
  if (decidedBy === "sid" && !live.hasRealSids) return { outcome: "tie", ...noWinner, candidates, decidedBy };
  return {
    outcome: "elected",
    address: elected.report?.target.address ?? null,
    sid: live.hasRealSids ? elected.sid : null,
    candidates,
    decidedBy,
    doubts: doubts.filter((doubt) => doubt !== "sids"),
  };
}

/** The best vote need not win here, because a server ignores a candidate that it does not list. */
export function predictWithOwnLists(view: EnsembleView): Prediction | null {
  const live = describeListedCluster(view);
  if (!live) return null;
  const winner = simulateCrash(live);
  const hasOtherLine = pairLists(view.reports).some((pair) =>
    findDifferingLines(...pair).some((sid) => pair.every((list) => formatLine(list, sid) !== null)),
  );
  const doubts: Doubt[] = [];
  if (typeof winner === "number" && mayBeWriting(view)) doubts.push("writes");
  if ((view.leader?.synced ?? Number.POSITIVE_INFINITY) < view.followers.length) doubts.push("unsynced");
  if (hasOtherLine) doubts.push("lines-differ");
  let outcome: Prediction["outcome"] = "elected";
  if (winner === undefined) outcome = "unknown";
  else if (winner === null) outcome = "no-quorum";
  const address = live.servers.find(({ sid }) => sid === winner)?.report?.target.address ?? null;
  return { outcome, address, sid: winner ?? null, candidates: [], decidedBy: null, doubts };
}

/**
 * Returns the next leader, or null if none is elected. Returns undefined if the reported ensemble is invalid, gets two
 * leaders, or never settles.
 */
function simulateCrash(live: LiveCluster): number | null | undefined {
  // `timing` does not matter: a crash closes the leader's connections, and the followers notice that at once.
  const { timing, ...scenario } = toScenarioData(live);
  // With differing lists, the first server that is elected may not get a quorum, or may not be the only one.
  const listsDiffer = hasOwnLists(live);
  const data = { ...scenario, ...(!listsDiffer && { until: "elected" }), steps: [{ fail: [live.leader] }] };
  let isEndless = false;
  const watch = (event: TraceEvent) => {
    if (event.type === "settled") isEndless = event.repeats !== undefined || event.replying !== undefined;
  };
  try {
    const cluster = normalize({ data, faults: [], place: () => ({}) }, {});
    const { leader, leaders } = simulate(cluster, listsDiffer ? watch : undefined);
    return leaders || (isEndless && leader === null) ? undefined : leader;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

function findDoubts(view: EnsembleView): Doubt[] {
  const { reports, leader, followers, voters, votersNotAsked } = view;
  const notServing = voters - 1 - followers.length - votersNotAsked;
  const doubts: Partial<Record<Doubt, boolean>> = {
    writes: mayBeWriting(view),
    sids: !areSidsKnown(view),
    members: view.areVotersAssumed,
    aliases: followers.length > 1 && followers.some(({ sid }) => sid === undefined),
    "not-asked": votersNotAsked > 0,
    "not-serving": notServing > 0 && !areAbsentVotersDown(view),
    "silent-voter": notServing > 0 && !isWeightKnown(view) && !reports.every(isServing),
    unsynced: hasUnsyncedFollowers(view),
    "lines-differ": pairLists(reports).some(([a, b]) => findDifferingLines(a, b).length > 0),
    "files-differ": findRivalFiles(view, "serving").length > 0,
    "non-voter-weight": hasNonVoterWeight(view),
  };
  const voting = leader ? [leader, ...followers] : followers;
  return [...(Object.keys(doubts) as Doubt[]).filter((doubt) => doubts[doubt]), ...findListDoubts(voting, view)];
}

function mayBeWriting({ leader, followers }: EnsembleView): boolean {
  const zxid = leader?.zxid ?? 0n;
  // A lower zxid right after an election is normal.
  const differs = (own = 0n) => (isEpochStart(zxid) ? own > zxid : own !== zxid);
  return leader?.isBusy === true || followers.some((follower) => follower.isBusy || differs(follower.zxid));
}
