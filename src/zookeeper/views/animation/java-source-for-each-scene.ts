/** For each kind of animation scene, the Java code that it illustrates (FastLeaderElection.lookForLeader, 3.8.0). */
export const sceneSourceCode = {
  looking: "logicalclock.incrementAndGet(), updateProposal(getInitId(), …)",
  sent: "sendNotifications()",
  newerElection: "n.electionEpoch > logicalclock: recvset.clear(), updateProposal(…), sendNotifications()",
  taken: "totalOrderPredicate(…) is true: updateProposal(n.leader, …), sendNotifications()",
  refused: "totalOrderPredicate(…) is false: recvset.put(n.sid, …)",
  majority: "getVoteTracker(recvset, …).hasAllQuorums()",
  wait: "recvqueue.poll(finalizeWait, …) returns null",
  leads: "setPeerState(proposedLeader, …), leaveInstance(endVote)",
} as const;
