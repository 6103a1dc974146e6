/** Predicts the next leader by simulating a crash of the current one. */
import { InputError } from "../errors/input-error.ts";
import { normalize } from "../scenario/normalize/normalize.ts";
import { simulate } from "../zookeeper/simulation/simulate.ts";
import { isEpochStart } from "../zxid.ts";
import { type Snapshot, takeSnapshot, toScenarioData } from "./ensemble-to-scenario.ts";
import { isVoter } from "./membership.ts";
import { areSidsKnown, type EnsembleView, hasUnsyncedFollowers } from "./merge-server-reports.ts";
import type { Doubt, Prediction } from "./status-json-types.ts";

export function predictNextLeader(view: EnsembleView): Prediction {
  const snapshot = takeSnapshot(view);
  const winner = snapshot && simulateCrash(snapshot);
  const doubts = findDoubts(view);
  const nobody = { address: null, sid: null, candidates: [], decidedBy: null, doubts };
  if (!snapshot || winner === undefined) return { outcome: "unknown", ...nobody };
  const elected = snapshot.servers.find(({ sid }) => sid === winner);
  // If no quorum is left, doubts about zxids ("writes") and sids are irrelevant. They only affect which server wins.
  const ofQuorum = doubts.filter((doubt) => doubt !== "writes" && doubt !== "sids");
  if (!elected) return { outcome: "no-quorum", ...nobody, doubts: ofQuorum };

  const best = snapshot.servers.filter(
    (server) =>
      isVoter(server) &&
      server.weight !== 0 &&
      !server.isDown &&
      server.sid !== snapshot.leader &&
      server.zxid === elected.zxid,
  );
  const candidates = best.flatMap(({ report }) => report?.target.address ?? []);
  const decidedBy = best.length > 1 ? "sid" : "zxid";
  if (decidedBy === "sid" && !snapshot.hasRealSids) return { outcome: "tie", ...nobody, candidates, decidedBy };
  return {
    outcome: "elected",
    address: elected.report?.target.address ?? null,
    sid: snapshot.hasRealSids ? elected.sid : null,
    candidates,
    decidedBy,
    doubts: doubts.filter((doubt) => doubt !== "sids"),
  };
}

/** Returns the sid of the next leader, null if none is elected, or undefined if the servers reported an invalid ensemble. */
function simulateCrash(snapshot: Snapshot): number | null | undefined {
  // Leave out the servers' timeout settings. They do not matter, because the followers notice a crash at once.
  const { timing, ...scenario } = toScenarioData(snapshot);
  const data = { ...scenario, until: "elected", steps: [{ fail: [snapshot.leader] }] };
  try {
    return simulate(normalize({ data, faults: [], place: () => ({}) }, {})).leader;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

function findDoubts(view: EnsembleView): Doubt[] {
  const { reports, leader, followers, voters, votersNotAsked } = view;
  const notServing = voters - 1 - followers.length - votersNotAsked;
  // Treat the missing voters as down only if the leader does not count them as synchronized followers. A server that is
  // running but not serving may be LOOKING, so it could still vote.
  const areConfirmedDown =
    leader?.synced === followers.length &&
    !reports.some(({ state }) => state === "NOT_SERVING" || state === "READ_ONLY");
  const doubts: Record<Doubt, boolean> = {
    writes: mayBeWriting(view),
    sids: !areSidsKnown(view),
    members: view.areVotersAssumed,
    "not-asked": votersNotAsked > 0,
    "not-serving": notServing > 0 && !areConfirmedDown,
    unsynced: hasUnsyncedFollowers(view),
  };
  return (Object.keys(doubts) as Doubt[]).filter((doubt) => doubts[doubt]);
}

/**
 * Returns whether a write may be in progress. The reported zxids are then unreliable for a prediction: a server reports
 * its last processed zxid, but votes with its last logged zxid.
 */
function mayBeWriting({ leader, followers }: EnsembleView): boolean {
  const zxid = leader?.zxid ?? 0n;
  // Before the first write of an epoch, a follower's zxid may be lower than the leader's without any write in progress.
  // The follower keeps its old zxid unless it was synchronized with a snapshot.
  const differs = (own = 0n) => (isEpochStart(zxid) ? own > zxid : own !== zxid);
  return leader?.isBusy === true || followers.some((follower) => follower.isBusy || differs(follower.zxid));
}
