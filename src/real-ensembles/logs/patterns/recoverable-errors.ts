import type { Entry, Pattern } from "../records.ts";
import { defineFailure } from "./define.ts";

/** Errors that a server usually survives, but that indicate a fixable problem. */
export const recoverableErrorPatterns: readonly Pattern[] = [
  // The dynamic configuration file could not be written or closed (QuorumPeer.setLastSeenQuorumVerifier and
  // setQuorumVerifier).
  defineFailure(
    "members-unwritten",
    ["Error writing next dynamic config file to disk", "Error closing file"],
    /^Error (?:writing next dynamic config file to disk|closing file):? ?$/,
  ),
  // The server received a member list that is older than its own (QuorumPeer.setLastSeenQuorumVerifier).
  defineFailure(
    "members-stale",
    ["setLastSeenQuorumVerifier called with stale config"],
    /^setLastSeenQuorumVerifier called with stale config /,
  ),
  // An epoch file could not be written or renamed (QuorumPeer.writeLongToFile up to 3.4, AtomicFileOutputStream).
  defineFailure(
    "epoch-unwritten",
    ["Failed to write new file ", "Unable to delete tmp file ", "Unable to abort file "],
    /^(?:Failed to write new file (?<path>\S+)$|Unable to (?:delete tmp file(?: during abort)?|abort file) (?<file>\S+Epoch)\.tmp)/,
  ),
  // A transaction log is damaged (ZKDatabase, TxnLogProposalIterator, Util.readTxnBytes). The server may then fail to
  // start.
  defineFailure(
    "log-damaged",
    ["Last transaction was partial.", "Unable to read txnlog from disk"],
    /^(?:Last transaction was partial\.|Unable to read txnlog from disk)/,
  ),
  // A snapshot file is damaged or unreadable (FileSnap.deserialize and findNValidSnapshots, SnapStream).
  defineFailure(
    "snapshot-damaged",
    [
      "problem reading snap file ",
      "invalid snapshot ",
      "Read incorrect number of bytes from ",
      "Unable to open file snap",
    ],
    /^(?:problem reading snap file|invalid snapshot|Read incorrect number of bytes from|Unable to open file(?= snap)) (?<path>\S+)/,
  ),
  // Enough followers connected, but they did not synchronize within initLimit (Leader.lead).
  defineFailure(
    "init-short",
    ["Perhaps the initTicks need to be increased"],
    /^Enough followers present\. Perhaps the initT/,
  ),
  // The leader refused to synchronize a learner because too many are synchronizing at once (LearnerHandler.run, since
  // 3.5).
  defineFailure("syncs-limited", ["too many concurrent s"], /^too many concurrent (?:snapshots: |sync\.?)/),
  // The automatic purge of old snapshots and logs failed (DatadirCleanupManager.PurgeTask.run).
  defineFailure("unpurged", ["Error occurred while purging."], /^Error occurred while purging\./),
  // A SASL user is unknown or has no password (handleNameCallback and handlePasswordCallback in
  // SaslQuorumServerCallbackHandler and SaslServerCallbackHandler).
  defineFailure(
    "user-unknown",
    ["not found in list of DIGEST-MD5 authenticateable users", "No password found for user: "],
    /^(?:User '(?<user>[^']*)' not found in list of DIGEST-MD5|No password found for user: (?<named>\S+))/,
  ),
  // The server cannot authenticate SASL clients, because it has no SaslServer (ZooKeeperServer.processSasl,
  // SecurityUtils.createSaslServer, ZooKeeperSaslServer before 3.5).
  defineFailure(
    "no-login",
    ["cnxn.saslServer is null", "failed to create a SaslServer", "while creating a SaslServer using"],
    /^(?:cnxn\.saslServer is null|Zookeeper (?:Server|Quorum [Mm]ember) .*(?:failed to create a SaslServer to interact with a client|while creating a SaslServer using a JAAS))/,
  ),
  // The leader received an unexpected handshake packet on its quorum port (LearnerHandler.run).
  defineFailure(
    "learner-strange",
    [" is not FOLLOWERINFO or OBSERVERINFO!", " is not ACKEPOCH"],
    /^(?:First packet .* is not FOLLOWERINFO or OBSERVERINFO!|.* is not ACKEPOCH$)/,
  ),
  // A TLS key store or trust store could not be loaded (X509Util, X509AuthenticationProvider, JettyAdminServer, and
  // FileChangeWatcher when a changed store is reloaded).
  defineFailure(
    "keys-unread",
    [
      "Error from callback",
      "Failed to create key manager",
      "Failed to create trust manager",
      "Error creating SSL context and options",
      "unable to set up SslAuthProvider",
      "No trust manager available to authenticate",
      "Failed to load authentication certificates for admin server",
    ],
    /^(?:Error from callback$|Failed to create (?:key|trust) manager|Error creating SSL context and options|unable to set up SslAuthProvider\b|No trust manager available\b|Failed to load authentication certificates for admin server)/,
  ),
  // The server is not watching its certificate files, so it will not notice when they change. The watched folder was
  // deleted or the watcher thread ended (FileChangeWatcher), or the watcher could not be set up
  // (NettyServerCnxnFactory, since 3.7).
  defineFailure(
    "keys-unwatched",
    ["Watch key no longer valid", "unable to set up client certificate reload filewatcher", "Error in runLoop()"],
    /^(?:Watch key no longer valid|unable to set up client certificate reload filewatcher|Error in runLoop\(\))/,
  ),
  // The Kerberos ticket could not be renewed (the refresh thread of the class Login).
  defineFailure(
    "login-ended",
    [
      "The TGT cannot be renewed beyond the next expiry date",
      "Could not refresh TGT for principal",
      "Failed to refresh TGT: refresh thread exiting now",
      "exiting refresh thread. Check clock sync",
      "This may indicate a clock skew problem",
      "Could not renew TGT due to problem",
    ],
    /^(?:Could not renew TGT due to problem|The TGT cannot be renewed beyond|Could not refresh TGT for principal|Failed to refresh TGT: refresh thread|next ?[Rr]efresh: ?.*(?:is in the past: exiting refresh thread|is later than expiry))/,
  ),
  // An authentication provider class named by authProvider.N could not be loaded (ProviderRegistry.initialize).
  defineFailure("auth-unloaded", ["Problems loading "], /^Problems loading (?<path>[\w$]+(?:\.[\w$]+)+)$/),
  // A client's attempt to authenticate failed (ZooKeeperServer.processPacket).
  defineFailure(
    "auth-refused",
    ["No authentication provider for scheme: ", "Authentication failed for scheme: ", "from AuthenticationProvider: "],
    /^(?:No authentication provider for|Authentication failed for|Caught runtime exception from AuthenticationProvider:)(?: scheme:)? (?<path>\S+)/,
  ),
  // A client asked for an ensemble with a different name (EnsembleAuthenticationProvider.handleAuthentication, since
  // 3.6).
  defineFailure(
    "ensemble-strange",
    ["Unexpected ensemble name: "],
    /^Unexpected ensemble name: ensemble name: (?<path>.*) client ip: /,
  ),
  // The server could not delete a file while truncating its transaction log (FileTxnLog.truncate).
  defineFailure("log-uncut", ["Unable to truncate "], /^Unable to truncate (?<path>\S+)$/),
  // The transaction log ends too early, so the snapshot's checksum ("digest") cannot be verified
  // (FileTxnSnapLog.restore, since 3.6).
  defineFailure(
    "log-short",
    [" is not covering the snapshot digest"],
    /^Highest txn zxid 0x[0-9a-f]+ is not covering the s/,
  ),
  // A follower missed a proposal (Follower.processPacket, Learner.syncWithLeader, FollowerZooKeeperServer.commit).
  { words: ["Got zxid 0x"], parse: parseGap },
  defineFailure(
    "proposal-missed",
    [" without seeing txn", ", but got no proposal", ", but next proposal is "],
    /^Committing (?:0x)?[0-9a-f]+(?: without seeing txn|, but (?:got no|next) proposal)/,
  ),
  // A snapshot was skipped because the previous one is still being written (SyncRequestProcessor.run).
  defineFailure("snapshots-skipped", ["Too busy to snap, skipping"], /^Too busy to snap, skipping/),
  // A znode quota was exceeded (ZooKeeperServer.checkQuota since 3.7, if quotas are enforced; DataTree before that).
  defineFailure(
    "quota-exceeded",
    ["Quota exceeded: "],
    /^(?:(?:\[\d+ times\] )?Message: ?)?Quota exceeded: (?<path>\S+) (?:.*\b(?<hard>hard)(?:Count|Byte)Limit)?/,
  ),
  // A malformed election notification was skipped (FastLeaderElection, since 3.5).
  defineFailure(
    "vote-unread",
    ["partial / malformed response message"],
    /^Skipping the processing of a partial \/ malformed response message sent by sid=(?<from>\d+)/,
  ),
];

/**
 * Parses "Got zxid X expected Y". Returns undefined unless the follower missed a proposal (X > Y in the same epoch).
 */
function parseGap(message: string): Entry | undefined {
  const [, epoch, got, expectedEpoch, expected] =
    /^Got zxid 0x([0-9a-f]+)([0-9a-f]{8}) expected 0x([0-9a-f]+)([0-9a-f]{8})$/.exec(message) ?? [];
  const isGap = epoch !== undefined && epoch === expectedEpoch && Number(`0x${got}`) > Number(`0x${expected}`);
  return isGap ? { kind: "failure", signature: "proposal-missed", args: { text: message } } : undefined;
}
