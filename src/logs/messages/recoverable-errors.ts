import type { Entry, Pattern } from "../model/record.ts";
import { defineFailure } from "./define-message.ts";

/** Errors that a server survives but that indicate a fixable problem. */
export const recoverableErrorPatterns: readonly Pattern[] = [
  // QuorumPeer.setLastSeenQuorumVerifier, and setQuorumVerifier, whose "Error closing file" names no file.
  defineFailure(
    "members-unwritten",
    ["Error writing next dynamic config file to disk", "Error closing file"],
    /^Error (?:writing next dynamic config file to disk|closing file):? ?$/,
  ),
  // QuorumPeer.setLastSeenQuorumVerifier.
  defineFailure(
    "members-stale",
    ["setLastSeenQuorumVerifier called with stale config"],
    /^setLastSeenQuorumVerifier called with stale config /,
  ),
  // QuorumPeer.writeLongToFile up to 3.4; AtomicFileOutputStream, if it cannot write or rename a file.
  defineFailure(
    "epoch-unwritten",
    ["Failed to write new file ", "Unable to delete tmp file ", "Unable to abort file "],
    /^(?:Failed to write new file (?<path>\S+)$|Unable to (?:delete tmp file(?: during abort)?|abort file) (?<file>\S+Epoch)\.tmp)/,
  ),
  // Util.readTxnBytes, which also logs it before a failed start; LearnerHandler, TxnLogProposalIterator.
  defineFailure(
    "log-damaged",
    ["Last transaction was partial.", "Unable to read txnlog from disk"],
    /^(?:Last transaction was partial\.|Unable to read txnlog from disk)$/,
  ),
  // FileSnap.deserialize and findNValidSnapshots, SnapStream.isValidCheckedStream.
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
  // Leader.lead.
  defineFailure(
    "init-short",
    ["Perhaps the initTicks need to be increased"],
    /^Enough followers present\. Perhaps the initT/,
  ),
  // LearnerHandler.run, from 3.5.
  defineFailure("syncs-limited", ["too many concurrent s"], /^too many concurrent (?:snapshots: |sync\.?)/),
  // DatadirCleanupManager.PurgeTask.run.
  defineFailure("unpurged", ["Error occurred while purging."], /^Error occurred while purging\.$/),
  // SaslQuorumServerCallbackHandler and SaslServerCallbackHandler.handleNameCallback, handlePasswordCallback.
  defineFailure(
    "user-unknown",
    ["not found in list of DIGEST-MD5 authenticateable users", "No password found for user: "],
    /^(?:User '(?<user>[^']*)' not found in list of DIGEST-MD5|No password found for user: (?<named>\S+))/,
  ),
  // ZooKeeperServer.processSasl; SecurityUtils.createSaslServer, ZooKeeperSaslServer before 3.5.
  defineFailure(
    "no-login",
    ["cnxn.saslServer is null", "failed to create a SaslServer", "while creating a SaslServer using"],
    /^(?:cnxn\.saslServer is null|Zookeeper (?:Server|Quorum [Mm]ember) .*(?:failed to create a SaslServer to interact with a client|while creating a SaslServer using a JAAS))/,
  ),
  // LearnerHandler.run, on the quorum port.
  defineFailure(
    "learner-strange",
    [" is not FOLLOWERINFO or OBSERVERINFO!", " is not ACKEPOCH"],
    /^(?:First packet .* is not FOLLOWERINFO or OBSERVERINFO!|.* is not ACKEPOCH)$/,
  ),
  // FileChangeWatcher, when X509Util reloads a changed store; X509AuthenticationProvider; X509Util; JettyAdminServer.
  defineFailure(
    "keys-unread",
    [
      ...["Error from callback", "Failed to create key manager", "Failed to create trust manager"],
      ...["Error creating SSL context and options", "unable to set up SslAuthProvider"],
      "No trust manager available to authenticate",
      "Failed to load authentication certificates for admin server",
    ],
    /^(?:Error from callback$|Failed to create (?:key|trust) manager$|Error creating SSL context and options$|unable to set up SslAuthProvider\b|No trust manager available\b|Failed to load authentication certificates for admin server)/,
  ),
  // FileChangeWatcher, if its folder is deleted or its thread ends; NettyServerCnxnFactory, since 3.7.
  defineFailure(
    "keys-unwatched",
    ["Watch key no longer valid", "unable to set up client certificate reload filewatcher", "Error in runLoop()"],
    /^(?:Watch key no longer valid|unable to set up client certificate reload filewatcher|Error in runLoop\(\))/,
  ),
  // Login: the thread that renews the Kerberos ticket.
  defineFailure(
    "login-ended",
    [
      ...["The TGT cannot be renewed beyond the next expiry date", "Could not refresh TGT for principal"],
      ...["Failed to refresh TGT: refresh thread exiting now", "exiting refresh thread. Check clock sync"],
      ...["This may indicate a clock skew problem", "Could not renew TGT due to problem"],
    ],
    /^(?:Could not renew TGT due to problem|The TGT cannot be renewed beyond|Could not refresh TGT for principal|Failed to refresh TGT: refresh thread|next ?[Rr]efresh: ?.*(?:is in the past: exiting refresh thread|is later than expiry))/,
  ),
  // ProviderRegistry.initialize: a class named by authProvider.N cannot be loaded.
  defineFailure("auth-unloaded", ["Problems loading "], /^Problems loading (?<path>[\w$]+(?:\.[\w$]+)+)$/),
  // ZooKeeperServer.processPacket, when a client tries to authenticate.
  defineFailure(
    "auth-refused",
    ["No authentication provider for scheme: ", "Authentication failed for scheme: ", "from AuthenticationProvider: "],
    /^(?:No authentication provider for|Authentication failed for|Caught runtime exception from AuthenticationProvider:)(?: scheme:)? (?<path>\S+)/,
  ),
  // EnsembleAuthenticationProvider.handleAuthentication, from 3.6.
  defineFailure(
    "ensemble-strange",
    ["Unexpected ensemble name: "],
    /^Unexpected ensemble name: ensemble name: (?<path>.*) client ip: /,
  ),
  // FileTxnLog.truncate: it failed to delete a log file that is newer than the truncation point.
  defineFailure("log-uncut", ["Unable to truncate "], /^Unable to truncate (?<path>\S+)$/),
  // FileTxnSnapLog.restore, from 3.6.
  defineFailure(
    "log-short",
    [" is not covering the snapshot digest"],
    /^Highest txn zxid 0x[0-9a-f]+ is not covering the s/,
  ),
  // Follower.processPacket, Learner.syncWithLeader; FollowerZooKeeperServer.commit.
  { words: ["Got zxid 0x"], parse: parseGap },
  defineFailure(
    "proposal-missed",
    [" without seeing txn", ", but got no proposal", ", but next proposal is "],
    /^Committing (?:0x)?[0-9a-f]+(?: without seeing txn|, but (?:got no|next) proposal)/,
  ),
  // SyncRequestProcessor.run: the previous snapshot is still being written.
  defineFailure("snapshots-skipped", ["Too busy to snap, skipping"], /^Too busy to snap, skipping$/),
  // ZooKeeperServer.checkQuota since 3.7, if quotas are enforced; DataTree.checkQuota before that.
  defineFailure(
    "quota-exceeded",
    ["Quota exceeded: "],
    /^(?:(?:\[\d+ times\] )?Message: ?)?Quota exceeded: (?<path>\S+) (?:.*\b(?<hard>hard)(?:Count|Byte)Limit)?/,
  ),
  // FastLeaderElection, from 3.5.
  defineFailure(
    "vote-unread",
    ["partial / malformed response message"],
    /^Skipping the processing of a partial \/ malformed response message sent by sid=(?<from>\d+)/,
  ),
];

/** Parses "Got zxid … expected …" if it shows a gap within an epoch. A first or repeated proposal is harmless. */
function parseGap(message: string): Entry | undefined {
  const [, epoch, got, next, due] =
    /^Got zxid 0x([0-9a-f]+)([0-9a-f]{8}) expected 0x([0-9a-f]+)([0-9a-f]{8})$/.exec(message) ?? [];
  const isGap = epoch !== undefined && epoch === next && Number(`0x${got}`) > Number(`0x${due}`);
  return isGap ? { kind: "failure", signature: "proposal-missed", args: { text: message } } : undefined;
}
