import { groupBy } from "../lists.ts";
import type { Support } from "../trace/cluster/quorum.ts";
import type { StateReason } from "../trace/format/events.ts";
import type { Fact } from "./explanation.ts";

/** A placeholder for one of `verifiers`. */
const verifier = "QuorumVerifier.containsQuorum";
const verifiers = { votes: "QuorumMaj.containsQuorum", groups: "QuorumHierarchical.containsQuorum" };

/** The methods that run as a server stops following or leading. */
const methodsBeforeLooking: Partial<Record<StateReason, readonly string[]>> = {
  "leader-lost": ["Learner.readPacket", "Follower.followLeader"],
  "leader-silent": ["Learner.readPacket", "Follower.followLeader"],
  "leader-unreachable": ["Learner.connectToLeader", "Follower.followLeader"],
  "leader-behind": ["Learner.registerWithLeader", "Follower.followLeader"],
  "sync-timeout": ["Learner.syncWithLeader", "Follower.followLeader"],
  "quorum-lost": ["LearnerHandler.run", "Leader.lead"],
  "quorum-never": ["Leader.getEpochToPropose", "Leader.waitForNewLeaderAck", "Leader.lead"],
};

/** The methods that ZooKeeper 3.8 runs for a fact, in execution order. */
export function javaReferencesOf(fact: Fact, unit: Support["unit"]): string[] {
  const methods = [...precedingMethods(fact), ...methodsOf[fact.kind]];
  return methods.map((name) => (name === verifier ? verifiers[unit] : name));
}

function precedingMethods(fact: Fact): readonly string[] {
  if (fact.kind === "looking") {
    const methods = methodsBeforeLooking[fact.reason] ?? [];
    if (fact.from !== "OBSERVING") return methods;
    return methods.map((name) => (name === "Follower.followLeader" ? "Observer.observeLeader" : name));
  }
  if (fact.kind !== "reported") return [];
  const hears = ["FastLeaderElection.Messenger.WorkerReceiver.run", "FastLeaderElection.lookForLeader"];
  return fact.state === "LEADING" ? [...hears, "FastLeaderElection.receivedLeadingNotification"] : hears;
}

const methodsOf: Record<Fact["kind"], readonly string[]> = {
  // Where other servers notice that the connection has closed.
  crashed: ["QuorumCnxManager.RecvWorker.run"],
  looking: ["QuorumPeer.run", "FastLeaderElection.lookForLeader"],
  "still-looking": ["FastLeaderElection.lookForLeader"],
  "initial-vote": ["FastLeaderElection.updateProposal", "FastLeaderElection.sendNotifications"],
  "vote-changed": [
    "FastLeaderElection.lookForLeader",
    "FastLeaderElection.totalOrderPredicate",
    "FastLeaderElection.updateProposal",
    "FastLeaderElection.sendNotifications",
  ],
  "election-joined": [
    "FastLeaderElection.lookForLeader",
    "FastLeaderElection.totalOrderPredicate",
    "FastLeaderElection.updateProposal",
    "FastLeaderElection.sendNotifications",
  ],
  "vote-lost": ["FastLeaderElection.lookForLeader", "FastLeaderElection.totalOrderPredicate"],
  agreed: ["FastLeaderElection.lookForLeader", "FastLeaderElection.totalOrderPredicate"],
  "older-election": ["FastLeaderElection.Messenger.WorkerReceiver.run", "FastLeaderElection.lookForLeader"],
  "not-counted": ["FastLeaderElection.Messenger.WorkerReceiver.run", "FastLeaderElection.validVoter"],
  reported: ["FastLeaderElection.receivedFollowingNotification"],
  "quorum-reached": ["FastLeaderElection.getVoteTracker", "SyncedLearnerTracker.hasAllQuorums", verifier],
  "wait-broken": ["FastLeaderElection.lookForLeader"],
  decided: [
    "SyncedLearnerTracker.hasAllQuorums",
    verifier,
    "FastLeaderElection.lookForLeader",
    "FastLeaderElection.setPeerState",
  ],
  joined: [
    "FastLeaderElection.receivedFollowingNotification",
    "FastLeaderElection.checkLeader",
    "FastLeaderElection.setPeerState",
  ],
  waited: [
    "FastLeaderElection.lookForLeader",
    "QuorumCnxManager.haveDelivered",
    "FastLeaderElection.sendNotifications",
    "QuorumCnxManager.connectAll",
  ],
  established: ["Leader.getEpochToPropose", "Leader.waitForNewLeaderAck", "QuorumPeer.updateElectionVote"],
  committed: ["Leader.propose", "Leader.tryToCommit"],
  discovered: ["Leader.getEpochToPropose", "Learner.registerWithLeader", "Leader.waitForEpochAck"],
  refused: ["StateSummary.isMoreRecentThan", "Leader.waitForEpochAck"],
  synchronized: ["LearnerHandler.syncFollower", "Learner.syncWithLeader"],
  acknowledged: ["Learner.syncWithLeader", "Leader.waitForNewLeaderAck"],
  logged: ["Leader.propose", "SyncRequestProcessor.run", "Leader.tryToCommit"],
  survived: ["FastLeaderElection.totalOrderPredicate", "Leader.lead"],
  lost: ["FastLeaderElection.totalOrderPredicate", "LearnerHandler.syncFollower"],
  undone: ["FastLeaderElection.totalOrderPredicate", "Learner.syncWithLeader"],
  "committed-lost": ["Leader.lead"],
  kept: ["SyncedLearnerTracker.hasAllQuorums", verifier, "FastLeaderElection.totalOrderPredicate"],
  "snapshot-vote": ["Leader.lead", "LearnerHandler.run", "FastLeaderElection.getInitLastLoggedZxid"],
  short: ["SyncedLearnerTracker.hasAllQuorums", verifier],
  "too-few": ["SyncedLearnerTracker.hasAllQuorums", verifier],
};

/** Such as "FastLeaderElection: lookForLeader". `kinds` selects the facts that the sentence describes. */
export function formatJavaReferences(
  kinds: readonly Fact["kind"][],
  facts: readonly Fact[],
  unit: Support["unit"],
): string {
  const describedFacts = kinds.flatMap((kind) => facts.filter((fact) => fact.kind === kind));
  const methods = [...new Set(describedFacts.flatMap((fact) => javaReferencesOf(fact, unit)))].map((name) => {
    const dot = name.lastIndexOf(".");
    return { of: name.slice(0, dot), method: name.slice(dot + 1) };
  });
  return groupBy(methods, (name) => name.of)
    .map((group) => `${group[0].of}: ${group.map(({ method }) => method).join(", ")}`)
    .join("; ");
}
