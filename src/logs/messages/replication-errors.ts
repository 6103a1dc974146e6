import type { Pattern } from "../model/record.ts";
import { defineFailure } from "./define-message.ts";

/** How a leader loses a server, and its office to another one. */
export const departurePatterns: readonly Pattern[] = [
  // LearnerHandler.closeSocket, from 3.6: tells which follower that was.
  defineFailure(
    "learner-closed",
    ["closing socket to learner "],
    /^(?:Synchronously|Asynchronously) closing socket to learner (?<id>\d{1,15})\.?$/,
  ),
  // Leader.tryToCommit: a reconfiguration gives its office to another one.
  defineFailure(
    "handed-over",
    ["designated leader anymore"],
    /^Committing a reconfiguration .*; this leader is not the designated leader anymore/,
  ),
];

/** What goes wrong once a leader is elected. */
export const replicationErrorPatterns: readonly Pattern[] = [
  // QuorumPeer.run: the exception says what Leader.getEpochToPropose or waitForEpochAck waited for.
  defineFailure("peer-exception", ["Unexpected exception"], /^Unexpected exception$/),
  // Learner.connectToLeader, LeaderConnector.connectToLeader from 3.6: the quorum port of the leader.
  defineFailure(
    "leader-refused",
    [", connecting to "],
    /^Unexpected exception, ?(?:[\w ]+\. ?)?tries=\d+, (?:remaining init limit=-?\d+, )?connecting to (?<address>\S+)$/,
  ),
  // LearnerHandler.run: the leader on one of its followers.
  defineFailure(
    "learner-broken",
    ["Unexpected exception causing shutdown while sock", "Unexpected exception in LearnerHandler"],
    /^Unexpected exception (?:causing shutdown while sock still open|in LearnerHandler)/,
  ),
  // LearnerHandler.run, up to 3.5: a follower has all that the leader has.
  defineFailure(
    "synchronised",
    ["Received NEWLEADER-ACK message from "],
    /^Received NEWLEADER-ACK message from (?<id>\d{1,15})$/,
  ),
  // Learner.syncWithLeader, from 3.6: it has all that the leader has, and serves.
  defineFailure("up-to-date", ["Learner received UPTODATE message"], /^Learner received UPTODATE message$/),
  ...departurePatterns,
  // LearnerHandler.run: the last that it says of a learner, in every release.
  defineFailure("goodbye", ["******* GOODBYE "], /^\*+ GOODBYE (?<address>\S+) /),
  // NIOServerCnxn, NettyServerCnxn, to a client: it has no leader, or has not started.
  defineFailure("not-running", ["ZooKeeperServer not running", ": ZK down"], /ZooKeeperServer not running|: ZK down$/),
  // PrepRequestProcessor.run, when the server shuts down; up to 3.4.6 also after an exception, while the leader leads on.
  defineFailure("requests-end", ["PrepRequestProcessor exited loop!"], /^PrepRequestProcessor exited loop!$/),
  // NettyServerCnxnFactory.CnxnChannelHandler: 3.6.0 to 3.6.3 and 3.7.0 do not bear clients while there is no leader.
  defineFailure(
    "netty-exception",
    ["Exception caught", "Unexpected exception in receive"],
    /^(?:Exception caught|Unexpected exception in receive)$/,
  ),
  // NettyServerCnxnFactory.CertificateVerifier, from 3.5: with TLS the exception comes in the line above.
  defineFailure(
    "client-handshake",
    ["Unsuccessful handshake with session"],
    /^Unsuccessful handshake with session 0x[0-9a-f]+$/,
  ),
  // CertificateVerifier and X509AuthenticationProvider: TLS itself worked, or did without a certificate.
  defineFailure(
    "client-certificate",
    ["Error getting peer certificates", "Failed to trust certificate", "No certificate chain available"],
    /^(?:Error getting peer certificates|No certificate chain available to authenticate\b.*|Failed to trust certificate(?: for session 0x[0-9a-f]+)?)$/,
  ),
  // ZooKeeperServer.processConnectRequest, to a client that comes from another server.
  defineFailure(
    "client-ahead",
    [" as it has seen zxid 0x"],
    /^(?:[\w.$]+: )?Refusing session.* as it has seen zxid 0x[0-9a-f]+ our last zxid is 0x[0-9a-f]+/,
  ),
  // LearnerMaster, LearnerHandler.ping: a proposal was not acknowledged within syncLimit ticks.
  defineFailure(
    "transaction-timeout",
    ["due to transaction timeout"],
    /^Closing connection to peer due to transaction timeout/,
  ),
  // Leader.startZkServer and Leader.tryToCommit, with reconfigEnabled.
  defineFailure(
    "not-designated",
    ["is not the designated leader"],
    /^This leader is not the designated leader, it will be initialized with allowedToCommit = false/,
  ),
  // QuorumPeer.updateVote: a reconfiguration names who leads from now on, and nobody looks for a leader.
  defineFailure("suggested-leader", ["Suggested leader: "], /^Suggested leader: (?<leader>\d{1,15})$/),
  // ZooKeeperServer, Environment.logEnv: releases that answer clients from before 3.4 with a byte that these do not expect
  // (ZOOKEEPER-4814); ZooKeeperServer.processConnectRequest, of each such client.
  defineFailure(
    "odd-answers",
    ["zookeeper.version=3.9."],
    /^Server environment:zookeeper\.version=(?<release>3\.9\.[0-2])\b/,
  ),
  defineFailure(
    "old-client",
    ["Connection request from old client"],
    /^Connection request from old client \/?(?<client>\S+):\d+; will be dropped/,
  ),
  // PrepRequestProcessor, from 3.5; below it what the client that asked is told, as operators log it.
  defineFailure(
    "reconfig-refused",
    [
      "Reconfig operation requested",
      "Reconfig failed - ",
      "Incremental reconfiguration requested but",
      "NewConfigNoQuorum",
      "No quorum of new config is",
      "NoAuth for /zookeeper/config",
    ],
    /^(?:Reconfig operation requested but reconfig feature is (?<off>disabled)|Reconfig failed - .*must include (?<few>at least).*|Reconfig failed - .*|Incremental reconfiguration requested but .* has a (?<groups>non-majority) quorum system|No quorum of new config is connected.*|(?:org\.apache\.zookeeper\.)?KeeperException.* = (?:NewConfigNoQuorum|(?<auth>NoAuth) for \/zookeeper\/config))/,
  ),
  // Leader.waitForNewLeaderAck.
  defineFailure(
    "other-epoch",
    [" is from a different epoch"],
    /^NEWLEADER ACK from sid: (?<from>\d+) is from a different epoch - current (?<current>\S+) rece?ie?ved (?<received>\S+)/,
  ),
  // FileTxnSnapLog.save.
  defineFailure("snapshot", ["Snapshotting: 0x"], /^Snapshotting: (?<zxid>0x[0-9a-f]{1,16}) to /),
  // JvmPauseMonitor, from 3.6.
  defineFailure(
    "pause",
    ["Detected pause in JVM or host machine"],
    /^Detected pause in JVM or host machine \(eg GC\): pause of approximately (?<ms>\d+) ?ms/,
  ),
  // BinaryInputArchive.checkLength: more than jute.maxbuffer.
  defineFailure("too-long", ["Unreasonable length"], /Unreasonable length ?= ?(?<length>-?\d+)/),
  // NIOServerCnxn.readLength, NettyServerCnxn.receiveMessage: on the port for clients; from 3.8 with the client's address.
  defineFailure(
    "len-error",
    ["Len error"],
    /Len error\.? +(?:A message from \/?(?<client>\S+?):\d+ with advertised length of )?(?<length>-?\d+)/,
  ),
  // Leader.getEpochToPropose and waitForEpochAck, where the message itself says it.
  defineFailure(
    "epoch-timeout",
    ["Timeout while waiting for epoch"],
    /Timeout while waiting for epoch (?:from quorum|to be acked by quorum)/,
  ),
  // Follower.followLeader, Observer.observeLeader.
  defineFailure(
    "old-epoch",
    ["is less than our accepted epoch"],
    /^Proposed leader epoch (?<leader>\S+) is less than our accepted epoch (?<accepted>\S+)/,
  ),
  // X509Util.createSSLContextAndOptionsFromConfig. Without a trust store that of Java is taken, and clients need no keys.
  defineFailure(
    "no-key-store",
    ["ssl.quorum.keyStore.location not specified"],
    /^(?:zookeeper\.)?ssl\.quorum\.keyStore\.location not specified$/,
  ),
  // Netty, for each client that comes: NettyServerCnxnFactory.initSSL cannot read the stores.
  defineFailure("client-store", ["Failed to initialize a channel"], /^Failed to initialize a channel\b/),
  // Learner.enforceContinuousProposal, from 3.9.4; below it "Exception when following the leader".
  defineFailure("sync-gap", ["DIFF sync got proposal 0x"], /^DIFF sync got proposal (?<got>0x[0-9a-f]+), last queued /),
  // DataTree.compareDigest, from 3.6: after the same transactions it has other data than the leader; compareSnapshotDigests
  // says no more than reportDigestMismatch, by way of RateLogger.
  defineFailure(
    "digest",
    ["First digest mismatch on txn", "Digests are not matching"],
    /^(?:First digest mismatch on txn: |(?:\[\d+ times\] )?Message: ?Digests are not matching)/,
  ),
  // FileTxnSnapLog.fastForwardFromEdits, ZKDatabase.fastForwardDataBase, ZooKeeperServer.takeSnapshot: only where it took long.
  defineFailure(
    "slow-data",
    [" txns loaded in ", "fastForwardFromEdits elapsed", "Snapshot taken in "],
    /^(?:\d+ txns loaded|fastForwardFromEdits elapsed|Snapshot taken)(?: in)? (?<ms>\d{5,15}) ?ms$/,
  ),
  // FileTxnLog.commit.
  defineFailure(
    "slow-fsync",
    ["fsync-ing the write ahead log in "],
    /^fsync-ing the write ahead log in .* took (?<ms>\d+)ms/,
  ),
  // Leader.propose, XidRolloverException.
  defineFailure("zxid-rollover", ["zxid lower 32 bits have rolled over"], /zxid lower 32 bits have rolled over/),
  // Leader.reportLookingSid, from 3.6.
  defineFailure("voter-left", ["Quit leading due to voter changed mind"], /^Quit leading due to voter changed mind/),
  // NIOServerCnxn and NettyServerCnxn, from 3.4.10: AbstractFourLetterCommand.
  defineFailure(
    "command-blocked",
    ["is not executed because it is not in the whitelist"],
    /^Command (?<command>\w+) is not executed because it is not in the whitelist/,
  ),
  // ZooKeeperServer.processSasl, from 3.6; AuthenticationHelper.enforceAuthentication, from 3.7.
  defineFailure(
    "client-refused",
    ["Closing client connection due to ", "does not match with any of the expected"],
    /^(?:Closing client connection due to .*SASL authentication|Client authentication scheme\(s\) .* does not match with any)/,
  ),
  // NIOServerCnxnFactory.run, from 3.5 AcceptThread.doAccept, which says before it that it is an error and how often it
  // came; from 3.6 NettyServerCnxnFactory.
  defineFailure(
    "too-many-connections",
    ["Too many connections from "],
    /Too many connections from [^\s/]*\/(?<client>\S+) - max is (?<limit>\d+)/,
  ),
];
