import type { JavaBranch } from "../../explain/java-branches.ts";
import type { TourStepId } from "../../teaching/content/source-tour.ts";

/** The walk through ZooKeeper's source, in English. */
export const en = {
  title: "How a server comes to elect, in ZooKeeper's source",
  version: "version 3.8.0, in the order in which it runs",
  loop: "FastLeaderElection.lookForLeader",
  loopNote: "lines of FastLeaderElection.java",
  after:
    "The loop ends there, and no result is sent: each server finds the leader by itself. Those that still look are answered (WorkerReceiver).",
  ran: "What ran of lookForLeader",

  steps: {
    main: "begins, with the path of zoo.cfg",
    initializeAndRun:
      "reads zoo.cfg and the file myid. With args.length == 1 && config.isDistributed(), which is more than one voter, it goes on; else a standalone server starts, without any election",
    runFromConfig: "makes the QuorumPeer, hands it what zoo.cfg says, and calls quorumPeer.start()",
    loadDataBase: "reads snapshot and log: from now on it knows its last write (zxid) and its epochs",
    startServerCnxnFactory: "opens the port for clients (cnxnFactory.start()); votes do not come this way",
    adminServer: "opens a page for operators",
    startLeaderElection: "its vote (currentVote) is itself, with its last zxid and its currentEpoch",
    createElectionAlgorithm:
      "once, not at each election: opens the port for votes (QuorumCnxManager.Listener) and starts the two threads of FastLeaderElection (Messenger: WorkerSender, WorkerReceiver)",
    superStart: "QuorumPeer is a thread: run() begins",
    looking:
      "setCurrentVote(makeLEStrategy().lookForLeader()). Only with -Dreadonlymode.enabled=true a ReadOnlyZooKeeperServer serves reads meanwhile, from 2 s on",
    following: "makeFollower(), followLeader(): until it loses the leader",
    leading: "makeLeader(), with a LeaderZooKeeperServer; Leader.lead(): until too few follow; setLeader(null)",
    observing: "makeObserver(), observeLeader(): a server without a vote",
  } satisfies Record<TourStepId, string>,

  /** Turns of its loop. */
  branches: {
    begin: "logicalclock + 1; it votes for itself (updateProposal) and tells every voter (sendNotifications)",
    timeout:
      "nothing came for notTimeout ms: it sends its vote again, or reconnects where nothing got through (haveDelivered), and waits twice as long",
    invalid: "sender and proposed leader must both have a vote (validVoter), else the vote is ignored",
    newer:
      "a newer election: it takes over its number, empties recvset, and sends the better of that vote and its own first one",
    older: "an older election: ignored here; WorkerReceiver answers its sender",
    better: "a better vote (totalOrderPredicate): it takes it over, and tells every voter",
    count: "whether it changed or not, the vote goes into recvset and is counted (getVoteTracker)",
    wait: "enough votes (hasAllQuorums): for 200 ms (finalizeWait) a better one can still come; others are dropped",
    decide: "none came: it is LEADING if the vote is for itself, else FOLLOWING (setPeerState)",
    report:
      "from a server that has decided: goes into recvset or outofelection. Once a majority names one leader, and that one says LEADING (checkLeader), it joins",
  } satisfies Record<JavaBranch, string>,
};

/** What a language must provide. */
export type SourceTourMessages = typeof en;
