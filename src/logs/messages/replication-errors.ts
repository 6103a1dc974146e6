import type { Pattern } from "../model/record.ts";
import { defineFailure } from "./define-message.ts";

/** Messages in which a leader loses a learner or hands over the leadership. */
export const departurePatterns: readonly Pattern[] = [
  // LearnerHandler.closeSocket, since 3.6. It identifies the learner.
  defineFailure(
    "learner-closed",
    ["closing socket to learner "],
    /^(?:Synchronously|Asynchronously) closing socket to learner (?<id>\d{1,15})\.?$/,
  ),
  // Leader.tryToCommit: a reconfiguration makes another server the leader.
  defineFailure(
    "handed-over",
    ["designated leader anymore"],
    /^Committing a reconfiguration .*; this leader is not the designated leader anymore/,
  ),
];

/** Messages about problems after a leader has been elected. */
export const replicationErrorPatterns: readonly Pattern[] = [
  // QuorumPeer.run. The exception shows what Leader.getEpochToPropose or waitForEpochAck was waiting for.
  defineFailure("peer-exception", ["Unexpected exception"], /^Unexpected exception$/),
  // Learner.connectToLeader (LeaderConnector since 3.6): the connection to the leader's quorum port failed.
  defineFailure(
    "leader-refused",
    [", connecting to "],
    /^Unexpected exception, ?(?:[\w ]+\. ?)?tries=\d+, (?:remaining init limit=-?\d+, )?connecting to (?<address>\S+)$/,
  ),
  // LearnerHandler.run: the leader's connection to a learner failed.
  defineFailure(
    "learner-broken",
    ["Unexpected exception causing shutdown while sock", "Unexpected exception in LearnerHandler"],
    /^Unexpected exception (?:causing shutdown while sock still open|in LearnerHandler)/,
  ),
  // LearnerHandler.run, up to 3.5: a follower has finished synchronizing.
  defineFailure(
    "synchronised",
    ["Received NEWLEADER-ACK message from "],
    /^Received NEWLEADER-ACK message from (?<id>\d{1,15})$/,
  ),
  // Learner.syncWithLeader, since 3.6: the learner has finished synchronizing and starts serving.
  defineFailure("up-to-date", ["Learner received UPTODATE message"], /^Learner received UPTODATE message$/),
  ...departurePatterns,
  // LearnerHandler.run: the leader's last message about a learner, in every release.
  defineFailure("goodbye", ["******* GOODBYE "], /^\*+ GOODBYE (?<address>\S+) /),
  // NIOServerCnxn, NettyServerCnxn: a client is rejected because the server has no leader or has not started.
  defineFailure("not-running", ["ZooKeeperServer not running", ": ZK down"], /ZooKeeperServer not running|: ZK down$/),
  // PrepRequestProcessor.run, at shutdown. Up to 3.4.6 it also exits on an exception while the leader keeps leading.
  defineFailure("requests-end", ["PrepRequestProcessor exited loop!"], /^PrepRequestProcessor exited loop!$/),
  // NettyServerCnxnFactory.CnxnChannelHandler: 3.6.0 to 3.6.3 and 3.7.0 fail if clients connect while there is no
  // leader.
  defineFailure(
    "netty-exception",
    ["Exception caught", "Unexpected exception in receive"],
    /^(?:Exception caught|Unexpected exception in receive)$/,
  ),
  // NettyServerCnxnFactory.CertificateVerifier, since 3.5. The TLS exception is in the preceding entry.
  defineFailure(
    "client-handshake",
    ["Unsuccessful handshake with session"],
    /^Unsuccessful handshake with session 0x[0-9a-f]+$/,
  ),
  // CertificateVerifier and X509AuthenticationProvider: the TLS handshake succeeded, possibly without a certificate.
  defineFailure(
    "client-certificate",
    ["Error getting peer certificates", "Failed to trust certificate", "No certificate chain available"],
    /^(?:Error getting peer certificates|No certificate chain available to authenticate\b.*|Failed to trust certificate(?: for session 0x[0-9a-f]+)?)$/,
  ),
  // ZooKeeperServer.processConnectRequest: the client has seen newer data on another server.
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
  // QuorumPeer.updateVote: a reconfiguration names the new leader without an election.
  defineFailure("suggested-leader", ["Suggested leader: "], /^Suggested leader: (?<leader>\d{1,15})$/),
  // Environment.logEnv, for releases that send pre-3.4 clients an unexpected byte (ZOOKEEPER-4814).
  // The pattern after it is ZooKeeperServer.processConnectRequest, logged for each such client.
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
  // PrepRequestProcessor, since 3.5. The last keywords are the client's errors, which Kubernetes operators log.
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
  // BinaryInputArchive.checkLength: a packet exceeds jute.maxbuffer.
  defineFailure("too-long", ["Unreasonable length"], /Unreasonable length ?= ?(?<length>-?\d+)/),
  // NIOServerCnxn.readLength, NettyServerCnxn.receiveMessage, on the client port. It names the client since 3.8.
  defineFailure(
    "len-error",
    ["Len error"],
    /Len error\.? +(?:A message from \/?(?<client>\S+?):\d+ with advertised length of )?(?<length>-?\d+)/,
  ),
  // Leader.getEpochToPropose and waitForEpochAck, if the exception text is in the message itself.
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
  // X509Util.createSSLContextAndOptionsFromConfig. Only this store is required: the trust store defaults to Java's, and
  // clients need no keys.
  defineFailure(
    "no-key-store",
    ["ssl.quorum.keyStore.location not specified"],
    /^(?:zookeeper\.)?ssl\.quorum\.keyStore\.location not specified$/,
  ),
  // Netty, for each connecting client: NettyServerCnxnFactory.initSSL cannot read the stores.
  defineFailure("client-store", ["Failed to initialize a channel"], /^Failed to initialize a channel\b/),
  // Learner.enforceContinuousProposal, since 3.9.4. "Exception when following the leader" follows it.
  defineFailure("sync-gap", ["DIFF sync got proposal 0x"], /^DIFF sync got proposal (?<got>0x[0-9a-f]+), last queued /),
  // DataTree.compareDigest, since 3.6: the data differs from the leader's after the same transactions.
  // compareSnapshotDigests logs only the message of reportDigestMismatch, through RateLogger.
  defineFailure(
    "digest",
    ["First digest mismatch on txn", "Digests are not matching"],
    /^(?:First digest mismatch on txn: |(?:\[\d+ times\] )?Message: ?Digests are not matching)/,
  ),
  // FileTxnSnapLog.fastForwardFromEdits, ZKDatabase.fastForwardDataBase, ZooKeeperServer.takeSnapshot: 10 s or longer.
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
  // NIOServerCnxnFactory.run; since 3.5 AcceptThread.doAccept, which prefixes an error label and a repeat count; since
  // 3.6 also NettyServerCnxnFactory.
  defineFailure(
    "too-many-connections",
    ["Too many connections from "],
    /Too many connections from [^\s/]*\/(?<client>\S+) - max is (?<limit>\d+)/,
  ),
];
