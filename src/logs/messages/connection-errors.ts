import type { Pattern } from "../model/record.ts";
import { failure } from "./define-message.ts";

/** Votes that do not count, since those they are of, or for, belong to no member (FastLeaderElection.validVoter). */
export const strangerPatterns: readonly Pattern[] = [
  failure(
    "vote-for-stranger",
    ["Ignoring notification for non-cluster member"],
    /^Ignoring notification for non-cluster member sid (?<leader>-?\d+) from sid (?<from>-?\d+)/,
  ),
  failure(
    "vote-of-stranger",
    ["Ignoring notification for sid "],
    /^Ignoring notification for sid (?<leader>-?\d+) from non-quorum member sid (?<from>-?\d+)/,
  ),
];

/** What keeps votes from arriving or from counting. */
export const voteFailures: readonly Pattern[] = [
  // QuorumCnxManager.initiateConnection, from 3.5.
  failure(
    "no-secure-channel",
    ["Cannot open secure channel to "],
    /^Cannot open secure channel to (?<to>\d+) at election address (?<address>\S+)/,
  ),
  // QuorumPeer.QuorumServer.recreateSocketAddresses, 3.4 and 3.5.
  failure("unresolved", ["Failed to resolve address: "], /^Failed to resolve address: (?<host>[^\s"]+)/),
  // QuorumCnxManager.handleConnection (3.5.8, 3.6).
  failure(
    "own-id",
    ["We got a connection request from a server with our own ID"],
    /^We got a connection request from a server with our own ID/,
  ),
  // QuorumCnxManager.RecvWorker.run: earlier versions take such a connection.
  failure("own-id", ["Connection broken for id"], /^Connection broken for id (\d+), my id = \1(?!\d)/),
  // QuorumCnxManager.startConnection from 3.5; initiateConnection before, which names the other server first.
  failure(
    "smaller-id",
    ["Have smaller server identifier"],
    /^Have smaller server identifier, so dropping the connection: \((?:myId:(?<my>\d+) --> sid:(?<sid>\d+)|(?<to>\d+), \d+)\)/,
  ),
  ...strangerPatterns,
  // QuorumCnxManager.connectOne.
  failure("unknown-sid", ["Invalid server id: "], /^Invalid server id: (?<to>-?\d+)/),
  // Learner.findLeader.
  failure(
    "unknown-leader",
    ["Couldn't find the leader with id"],
    /^Couldn't find the leader with id ?= ?(?<leader>-?\d+)/,
  ),
  // ZKTrustManager.performHostVerification, on the side that checks: the other only learns that its certificate is refused.
  failure("host-unverified", ["Failed to verify host"], /^Failed to verify host(?:name| address): (?<host>\S+)$/),
  // QuorumCnxManager.handleConnection, startConnection: TLS fails with the first byte that is read, or the other side is gone.
  failure(
    "challenge",
    ["exception reading or writing challenge", "Exception reading or writing challenge"],
    /xception reading or writing challenge/,
  ),
  // SaslQuorumServerCallbackHandler.handleAuthorizeCallback: with Kerberos its host must be one of the server lines.
  failure(
    "sasl-stranger",
    ["SASL authorization completed, "],
    /^SASL authorization completed, (?<principal>\S+) is not authorized to connect$/,
  ),
  // SaslQuorumAuthServer.authenticate, where who connects must authenticate; LearnerHandler.authenticateLearner.
  failure(
    "sasl-refused",
    ["Failed to authenticate using SASL", "Server failed to authenticate quorum learner"],
    /^(?:Failed to authenticate using SASL$|Server failed to authenticate quorum learner, addr: (?<address>[^\s,]+))/,
  ),
  // QuorumCnxManager.receiveConnection: whose connection it closes after that, or after TLS failed.
  failure(
    "turned-away",
    [", closing server connection"],
    /^Exception handling connection, addr: (?<address>[^\s,]+), closing server connection/,
  ),
  // QuorumCnxManager.initiateConnection: the one that connected could not authenticate.
  // SecurityUtils.createSaslClient, from 3.9; zkCli.sh and others are called Client.
  failure(
    "fips-digest",
    ["because FIPS mode is enabled"],
    /^(?!Client\b)\S+ will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled\.?$/,
  ),
  failure(
    "sasl-failed",
    [", closing learner connection"],
    /^Exception while connecting, id: \[?(?<to>\d+)\b.*, closing learner connection/,
  ),
  // QuorumCnxManager.handleConnection, from 3.5; the exception is InitialMessageException. Others log its text.
  failure("bad-greeting", ["Initial message parsing error"], /^Initial message parsing error/),
  failure("bad-greeting", ["Badly formed address"], /\bBadly formed address: (?<address>\S+)/),
  failure("bad-greeting", ["Got unrecognized protocol version"], /Got unrecognized protocol version (?<version>\S+)/),
];
