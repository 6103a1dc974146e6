import type { Pattern } from "../model/record.ts";
import { defineFailure } from "./define-message.ts";

/** Messages about votes that are ignored because they are from or for a non-member (FastLeaderElection.validVoter). */
export const nonMemberVotePatterns: readonly Pattern[] = [
  defineFailure(
    "vote-for-stranger",
    ["Ignoring notification for non-cluster member"],
    /^Ignoring notification for non-cluster member sid (?<leader>-?\d+) from sid (?<from>-?\d+)/,
  ),
  defineFailure(
    "vote-of-stranger",
    ["Ignoring notification for sid "],
    /^Ignoring notification for sid (?<leader>-?\d+) from non-quorum member sid (?<from>-?\d+)/,
  ),
];

/** Messages about errors that prevent votes from arriving or being counted. */
export const connectionErrorPatterns: readonly Pattern[] = [
  // QuorumCnxManager.initiateConnection, from 3.5.
  defineFailure(
    "no-secure-channel",
    ["Cannot open secure channel to "],
    /^Cannot open secure channel to (?<to>\d+) at election address (?<address>\S+)/,
  ),
  // QuorumPeer.QuorumServer.recreateSocketAddresses, 3.4 and 3.5.
  defineFailure("unresolved", ["Failed to resolve address: "], /^Failed to resolve address: (?<host>[^\s"]+)/),
  // QuorumCnxManager.handleConnection (3.5.8, 3.6).
  defineFailure(
    "own-id",
    ["We got a connection request from a server with our own ID"],
    /^We got a connection request from a server with our own ID/,
  ),
  // QuorumCnxManager.RecvWorker.run: earlier versions accept a connection from their own id.
  defineFailure("own-id", ["Connection broken for id"], /^Connection broken for id (\d+), my id = \1(?!\d)/),
  // QuorumCnxManager.startConnection from 3.5; initiateConnection before, which names the other server first.
  defineFailure(
    "smaller-id",
    ["Have smaller server identifier"],
    /^Have smaller server identifier, so dropping the connection: \((?:myId:(?<my>\d+) --> sid:(?<sid>\d+)|(?<to>\d+), \d+)\)/,
  ),
  ...nonMemberVotePatterns,
  // QuorumCnxManager.connectOne.
  defineFailure("unknown-sid", ["Invalid server id: "], /^Invalid server id: (?<to>-?\d+)/),
  // Learner.findLeader.
  defineFailure(
    "unknown-leader",
    ["Couldn't find the leader with id"],
    /^Couldn't find the leader with id ?= ?(?<leader>-?\d+)/,
  ),
  // ZKTrustManager.performHostVerification, on the verifying side. The other side only sees its certificate rejected.
  defineFailure("host-unverified", ["Failed to verify host"], /^Failed to verify host(?:name| address): (?<host>\S+)$/),
  // QuorumCnxManager.handleConnection, startConnection: TLS failed on the first read, or the peer disconnected.
  defineFailure(
    "challenge",
    ["exception reading or writing challenge", "Exception reading or writing challenge"],
    /xception reading or writing challenge/,
  ),
  // SaslQuorumServerCallbackHandler.handleAuthorizeCallback: with Kerberos, the peer's host must be in a server line.
  defineFailure(
    "sasl-stranger",
    ["SASL authorization completed, "],
    /^SASL authorization completed, (?<principal>\S+) is not authorized to connect$/,
  ),
  // SaslQuorumAuthServer.authenticate, if peers must authenticate; LearnerHandler.authenticateLearner.
  defineFailure(
    "sasl-refused",
    ["Failed to authenticate using SASL", "Server failed to authenticate quorum learner"],
    /^(?:Failed to authenticate using SASL$|Server failed to authenticate quorum learner, addr: (?<address>[^\s,]+))/,
  ),
  // QuorumCnxManager.receiveConnection: names the peer that is disconnected after a SASL or TLS failure.
  defineFailure(
    "turned-away",
    [", closing server connection"],
    /^Exception handling connection, addr: (?<address>[^\s,]+), closing server connection/,
  ),
  // SecurityUtils.createSaslClient, since 3.9. Clients such as zkCli.sh log it as "Client" and are excluded.
  // The pattern after it is QuorumCnxManager.initiateConnection: the connecting server failed to authenticate.
  defineFailure(
    "fips-digest",
    ["because FIPS mode is enabled"],
    /^(?!Client\b)\S+ will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled\.?$/,
  ),
  defineFailure(
    "sasl-failed",
    [", closing learner connection"],
    /^Exception while connecting, id: \[?(?<to>\d+)\b.*, closing learner connection/,
  ),
  // QuorumCnxManager.handleConnection, since 3.5, on InitialMessageException. Other versions log the exception's text.
  defineFailure("bad-greeting", ["Initial message parsing error"], /^Initial message parsing error/),
  defineFailure("bad-greeting", ["Badly formed address"], /\bBadly formed address: (?<address>\S+)/),
  defineFailure(
    "bad-greeting",
    ["Got unrecognized protocol version"],
    /Got unrecognized protocol version (?<version>\S+)/,
  ),
];
