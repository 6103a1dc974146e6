import type { JavaBranch } from "../../explain/java-branches.ts";
import type { TourStepId } from "./stops.ts";

export const messages = {
  title: "From startup to election in ZooKeeper's source",
  version: "The methods of version 3.8.0 are listed in the order in which they run.",
  loop: "FastLeaderElection.lookForLeader",
  loopNote: "line numbers in FastLeaderElection.java",
  after:
    "The loop ends here. No result is sent: each server works out the leader by itself. The WorkerReceiver thread replies to servers that are still LOOKING.",
  ran: "Code that ran in the election loop (lookForLeader)",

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
      "runs once at startup, not at each election. It opens the election port (QuorumCnxManager.Listener). It also starts the two Messenger threads: WorkerSender sends votes, and WorkerReceiver receives them",
    superStart: "starts the QuorumPeer thread, which calls run()",
    looking:
      "the server runs the election with makeLEStrategy().lookForLeader(), and stores the winning vote (setCurrentVote). If the election lasts at least 2 s and -Dreadonlymode.enabled=true is set, a ReadOnlyZooKeeperServer serves reads",
    following: "the server creates a Follower object (makeFollower), and runs followLeader() until it loses its leader",
    leading:
      "the server creates a Leader object (makeLeader), which wraps a LeaderZooKeeperServer. It runs Leader.lead() until too few servers follow, and then gives up the role with setLeader(null)",
    observing:
      "the server creates an Observer object (makeObserver), and runs observeLeader(). Only observers take this branch",
  } satisfies Record<TourStepId, string>,

  branches: {
    begin:
      "the server increments its election number (logicalclock), votes for itself (updateProposal) and notifies every voter (sendNotifications)",
    timeout:
      "if no vote arrives in time (notTimeout), the server resends its vote and doubles the wait. If its earlier messages were not delivered (haveDelivered), the server reconnects instead of resending",
    invalid: "the server ignores a vote unless both the sender and the proposed leader are voters (validVoter)",
    newer:
      "a vote from a newer election: the server joins that election and clears its counted votes (recvset). It then votes for the proposed server or for itself, whichever is better",
    older: "a vote from an older election: the server ignores it, and the WorkerReceiver thread replies to the sender",
    better: "a better vote (totalOrderPredicate): the server adopts it and notifies every voter",
    count:
      "the server stores the received vote (recvset) and counts it (getVoteTracker), even if it did not adopt that vote",
    wait: "once the server has a quorum (hasAllQuorums), it waits 200 ms (finalizeWait) for a better vote. It drops votes that are not better",
    decide:
      "if no better vote arrived, the server decides (setPeerState). It becomes LEADING if it votes for itself, and FOLLOWING otherwise",
    report:
      "the sender has already chosen a leader: the server stores the sender's vote (recvset or outofelection). The server joins that leader once a majority has chosen it and the leader reports LEADING (checkLeader)",
  } satisfies Record<JavaBranch, string>,
};

export type SourceTourMessages = typeof messages;
