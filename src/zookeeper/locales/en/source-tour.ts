import type { JavaBranch } from "../../explain/look-for-leader-branches.ts";
import type { TourStepId } from "../../teaching/content/source-tour.ts";

/** The messages of the tour through ZooKeeper's source code, in English. */
export const en = {
  title: "From startup to election in ZooKeeper's source",
  version: "version 3.8.0, in execution order",
  loop: "FastLeaderElection.lookForLeader",
  loopNote: "line numbers in FastLeaderElection.java",
  after:
    "The loop ends here. No result is sent: each server works out the leader by itself. WorkerReceiver replies to servers that are still LOOKING.",
  ran: "Branches of lookForLeader that ran",

  steps: {
    main: "the entry point; its argument is the path of zoo.cfg",
    initializeAndRun:
      "reads zoo.cfg and the myid file. It continues if args.length == 1 && config.isDistributed(), which means more than one voter. Otherwise it starts a standalone server, which holds no election",
    runFromConfig: "creates the QuorumPeer, passes it the settings from zoo.cfg, and calls quorumPeer.start()",
    loadDataBase: "reads the snapshot and the log, so the server knows its last write (zxid) and its epochs",
    startServerCnxnFactory: "opens the client port (cnxnFactory.start()); votes do not use this port",
    adminServer: "starts the admin web server for operators",
    startLeaderElection: "sets currentVote to a vote for itself, with its last zxid and its currentEpoch",
    createElectionAlgorithm:
      "runs once, not at each election. It opens the election port (QuorumCnxManager.Listener) and starts the two threads of FastLeaderElection (Messenger: WorkerSender, WorkerReceiver)",
    superStart: "starts the QuorumPeer thread, which calls run()",
    looking:
      "setCurrentVote(makeLEStrategy().lookForLeader()). If -Dreadonlymode.enabled=true is set, a ReadOnlyZooKeeperServer serves reads in the meantime, after at least 2 s",
    following: "makeFollower(), then followLeader() until the server loses its leader",
    leading:
      "makeLeader() with a LeaderZooKeeperServer, then Leader.lead() until too few servers follow, then setLeader(null)",
    observing: "makeObserver(), then observeLeader(); for a server that does not vote",
  } satisfies Record<TourStepId, string>,

  /** The branches of the loop in lookForLeader. */
  branches: {
    begin: "increments logicalclock, votes for itself (updateProposal) and notifies every voter (sendNotifications)",
    timeout:
      "if nothing arrived for notTimeout ms, resends its vote, or reconnects if nothing was delivered (haveDelivered), and doubles the wait",
    invalid: "ignores the vote unless both the sender and the proposed leader are voters (validVoter)",
    newer:
      "a vote from a newer election: adopts its number, clears recvset, and sends the better of that vote and its own initial vote",
    older: "a vote from an older election: ignored here; WorkerReceiver replies to the sender",
    better: "a better vote (totalOrderPredicate): adopts it and notifies every voter",
    count: "stores the vote in recvset and counts it (getVoteTracker), whether or not it was adopted",
    wait: "once there is a quorum (hasAllQuorums), waits 200 ms (finalizeWait) for a better vote, and drops all other votes",
    decide: "if no better vote arrived, becomes LEADING if its vote is for itself, otherwise FOLLOWING (setPeerState)",
    report:
      "a notification from a server that has decided: stored in recvset or outofelection. The server joins once a majority names the same leader and that leader reports LEADING (checkLeader)",
  } satisfies Record<JavaBranch, string>,
};

/** The source tour messages that each language must provide. */
export type SourceTourMessages = typeof en;
