/** From FastLeaderElection.lookForLeader in release 3.8.0. */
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
