import type { Pattern } from "../records.ts";
import { defineFailure } from "./define.ts";

/** A vote is ignored if its sender or its candidate is not a voter (FastLeaderElection.validVoter). */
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

/**
 * The server drops its connection to a peer with a larger sid, and waits for that peer to connect back
 * (QuorumCnxManager.startConnection, or initiateConnection in older releases).
 */
export const smallerIdPattern = defineFailure(
  "smaller-id",
  ["Have smaller server identifier"],
  /^Have smaller server identifier, so dropping the connection: \((?:myId:(?<my>\d+) --> sid:(?<sid>\d+)|(?<to>\d+), \d+)\)/,
);

const fipsServerPattern = defineFailure(
  "fips-server",
  ["because FIPS mode is enabled"],
  /^SaslServer will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled/,
);

/** The threads that accept the connections of other servers. */
const quorumThread = /^(?:QuorumConnectionThread|ListenerHandler|LearnerCnxAcceptor|LearnerHandler)/;

/** Messages about errors that prevent votes from arriving or being counted. */
export const connectionErrorPatterns: readonly Pattern[] = [
  // A TLS connection to a peer's election port failed (QuorumCnxManager.initiateConnection, since 3.5).
  defineFailure(
    "no-secure-channel",
    ["Cannot open secure channel to "],
    /^Cannot open secure channel to (?<to>\d+) at election address (?<address>\S+)/,
  ),
  // A peer's host name could not be resolved (QuorumPeer.QuorumServer.recreateSocketAddresses, 3.4 and 3.5).
  defineFailure("unresolved", ["Failed to resolve address: "], /^Failed to resolve address: (?<host>[^\s"]+)/),
  // The server received a connection that claims its own sid, usually because two servers use the same sid
  // (QuorumCnxManager.handleConnection, since 3.5.8 and 3.6.1).
  defineFailure(
    "own-id",
    ["We got a connection request from a server with our own ID"],
    /^We got a connection request from a server with our own ID/,
  ),
  // A connection broke, and the peer has the same sid as this server (QuorumCnxManager.RecvWorker.run). This reveals a
  // duplicate sid in older releases, which do not reject such connections.
  defineFailure("own-id", ["Connection broken for id"], /^Connection broken for id (\d+), my id = \1(?!\d)/),
  smallerIdPattern,
  ...nonMemberVotePatterns,
  // The server tried to connect to a sid that is not in its configuration (QuorumCnxManager.connectOne).
  defineFailure("unknown-sid", ["Invalid server id: "], /^Invalid server id: (?<to>-?\d+)/),
  // The elected leader's sid is not in this server's configuration (Learner.findLeader).
  defineFailure(
    "unknown-leader",
    ["Couldn't find the leader with id"],
    /^Couldn't find the leader with id ?= ?(?<leader>-?\d+)/,
  ),
  // A peer's TLS certificate does not match its host name (ZKTrustManager.performHostVerification). Only the server
  // that checks the certificate logs this; the peer does not learn the reason. A DEBUG message about a first attempt
  // begins with the same words.
  defineFailure("host-unverified", ["Failed to verify host"], /^Failed to verify host(?:name| address): (?<host>\S+)$/),
  // The first read or write on an election connection failed, because of TLS or because the peer disconnected
  // (QuorumCnxManager.handleConnection, startConnection).
  defineFailure(
    "challenge",
    ["exception reading or writing challenge", "Exception reading or writing challenge"],
    /xception reading or writing challenge/,
  ),
  // Kerberos authorization rejected a peer, because no `server.N` line contains the peer's host
  // (SaslQuorumServerCallbackHandler.handleAuthorizeCallback).
  defineFailure(
    "sasl-stranger",
    ["SASL authorization completed, "],
    /^SASL authorization completed, (?<principal>\S+) is not authorized to connect/,
  ),
  // A connecting peer failed the required SASL authentication (SaslQuorumAuthServer.authenticate, LearnerHandler's
  // constructor).
  defineFailure(
    "sasl-refused",
    ["Failed to authenticate using SASL", "Server failed to authenticate quorum learner"],
    /^(?:Failed to authenticate using SASL$|Server failed to authenticate quorum learner, addr: (?<address>[^\s,]+))/,
  ),
  // The server closed a peer's connection after a SASL or TLS failure. The message contains the peer's address
  // (QuorumCnxManager.receiveConnection).
  defineFailure(
    "turned-away",
    [", closing server connection"],
    /^Exception handling connection, addr: (?<address>[^\s,]+), closing server connection/,
  ),
  // The server cannot use DIGEST-MD5 authentication in FIPS mode (SecurityUtils.createSaslClient, since 3.8.5 and
  // 3.9.4).
  defineFailure(
    "fips-digest",
    ["because FIPS mode is enabled"],
    /^(?!Client\b|SaslServer\b)\S+ will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled/,
  ),
  // 3.9.6 logs this for each connection that it accepts, also for one from a client that does not use SASL.
  {
    words: fipsServerPattern.words,
    parse(message, thread) {
      const entry = fipsServerPattern.parse(message, thread);
      return entry?.kind === "failure" && quorumThread.test(thread) ? { ...entry, signature: "fips-digest" } : entry;
    },
  },
  // A client then tried to log in (ZooKeeperSaslServer.evaluateResponse).
  defineFailure("fips-client", ["FIPS mode may have blocked"], /^SaslServer failed to initialize \(FIPS mode/),
  // This server failed to authenticate to the peer that it connected to (QuorumCnxManager.initiateConnection).
  defineFailure(
    "sasl-failed",
    [", closing learner connection"],
    /^Exception while connecting, id: \[?(?<to>\d+)\b.*, closing learner connection/,
  ),
  // The first message on an election connection was invalid (InitialMessageException in
  // QuorumCnxManager.handleConnection, since 3.5). Releases word this in different ways, so there are three patterns.
  defineFailure("bad-greeting", ["Initial message parsing error"], /^Initial message parsing error/),
  defineFailure("bad-greeting", ["Badly formed address"], /\bBadly formed address: (?<address>\S+)/),
  defineFailure(
    "bad-greeting",
    ["Got unrecognized protocol version"],
    /Got unrecognized protocol version (?<version>\S+)/,
  ),
];
