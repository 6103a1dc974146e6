import type { JavaBranch } from "../../explain/map-events-to-java-code-branches.ts";
import type { TourStepId } from "../../teaching/content/source-code-tour.ts";

/** The messages of the tour through ZooKeeper's source code, in English. */
export const en = {
  title: "From startup to election in ZooKeeper's source",
  version: "version 3.8.0, in execution order",
  loop: "FastLeaderElection.lookForLeader",
  loopNote: "line numbers in FastLeaderElection.java",
  after:
    "The loop ends here. No result is sent: each server works out the leader by itself. The WorkerReceiver thread replies to servers that are still LOOKING.",
  ran: "Branches of lookForLeader that ran",

  steps: {
    main: "the entry point; its argument is the path of zoo.cfg",
    initializeAndRun:
      "reads zoo.cfg and the myid file. Startup continues if zoo.cfg lists more than one voter (args.length == 1 && config.isDistributed()). Otherwise this method starts a standalone server, which holds no election",
    runFromConfig:
      "creates the QuorumPeer (this server's main thread), passes it the settings from zoo.cfg, and calls quorumPeer.start()",
    loadDataBase: "reads the snapshot and the log, so the server knows its last write (zxid) and its epochs",
    startServerCnxnFactory: "opens the client port (cnxnFactory.start()); votes do not use this port",
    adminServer: "starts the admin web server for operators",
    startLeaderElection:
      "sets the server's stored vote (currentVote) to a vote for itself, with its last zxid and its currentEpoch",
    createElectionAlgorithm:
      "runs once at startup, not at each election. It opens the election port (QuorumCnxManager.Listener) and starts the two threads of FastLeaderElection (Messenger: WorkerSender, WorkerReceiver)",
    superStart: "starts the QuorumPeer thread, which calls run()",
    looking:
      "runs the election: setCurrentVote(makeLEStrategy().lookForLeader()). With -Dreadonlymode.enabled=true, a ReadOnlyZooKeeperServer serves reads during the election, but only after at least 2 s",
    following: "calls makeFollower(), then runs followLeader() until the server loses its leader",
    leading:
      "calls makeLeader() with a LeaderZooKeeperServer, and runs Leader.lead() until too few servers follow. Then it clears the leader role with setLeader(null)",
    observing: "calls makeObserver(), then observeLeader(). Only observers take this branch",
  } satisfies Record<TourStepId, string>,

  /** Describes each branch of the loop in ZooKeeper's Java method lookForLeader. */
  branches: {
    begin:
      "increments the election number (logicalclock), votes for itself (updateProposal) and notifies every voter (sendNotifications)",
    timeout:
      "if no vote arrived within the timeout (notTimeout), the server resends its vote and doubles the wait. If its earlier messages were not delivered (haveDelivered), the server reconnects instead of resending",
    invalid: "ignores the vote unless both the sender and the proposed leader are voters (validVoter)",
    newer:
      "a vote from a newer election: the server joins that election and clears its counted votes (recvset). It compares the vote with its own initial vote, and sends the better one",
    older: "a vote from an older election: the loop ignores it, and the WorkerReceiver thread replies to the sender",
    better: "a better vote (totalOrderPredicate): the server adopts it and notifies every voter",
    count:
      "stores the vote with the other received votes (recvset) and counts it (getVoteTracker), even if the server did not adopt it",
    wait: "once there is a quorum (hasAllQuorums), waits 200 ms (finalizeWait) for a better vote. Votes that are not better are dropped",
    decide:
      "if no better vote arrived, the server decides (setPeerState). It becomes LEADING if it votes for itself, and FOLLOWING otherwise",
    report:
      "a notification from a server that has already decided: it is stored with this election's votes (recvset) or with the reports of a leader (outofelection). This server joins a leader once a majority names that leader and the leader reports LEADING (checkLeader)",
  } satisfies Record<JavaBranch, string>,
};

/** The source tour messages that each language must provide. */
export type SourceTourMessages = typeof en;
