import type { Entry, Pattern } from "../model/record.ts";
import { defineFailure } from "./define-message.ts";

/** Messages that show which ensemble a server belongs to, or that it runs standalone. */
export const ensembleIdentityPatterns: readonly Pattern[] = [
  // QuorumPeerMain.initializeAndRun: there are no server lines, or only one.
  defineFailure(
    "stand-alone",
    ["in standalone mode"],
    /^Either no config or no quorum defined in config, running +in standalone mode/,
  ),
  // QuorumCnxManager.Listener.run; "2 is accepting connections now, my election bind port: " from 3.5.
  defineFailure(
    "listens",
    ["election bind port: "],
    /^(?:My|-?\d+ is accepting connections now, my) election bind port: (?<address>\S+)/,
  ),
];

/** Matches the machine's canonical host name, logged at startup (ZooKeeperServer, Environment.logEnv). */
const hostPattern = defineFailure(
  "host-name",
  ["Server environment:host.name="],
  /^Server environment:host\.name=(?<host>[a-zA-Z][\w.-]*)$/,
);

/**
 * Matches an aborted start. QuorumPeerMain.main and ZooKeeperServerMain.main log it for errors from QuorumPeer.start
 * ("My id 2 not in the peer list"), a data folder or the AdminServer. DataTree.createWatchManager logs it too, as do
 * Solr and Curator's TestingServer for their embedded servers.
 */
export const abortedPattern: Pattern = defineFailure(
  "aborted",
  ["exiting abnormally", "Fatal error starting quorum peer", "ZooKeeper Server ERROR", "From testing server ("],
  /^(?!Invalid config,)(?:Un|Invalid ).*, exiting abnormally|^Fatal error starting quorum peer|^ZooKeeper Server ERROR|^From testing server \(/,
);

const configurationSignatures: ReadonlySet<string> = new Set([
  "no-plain-port",
  "no-secure-port",
  "hierarchical",
  "peer-type",
]);

/** Checks whether an entry is one of the configuration messages that precede "Starting quorum peer". */
export function isBeforeStart(entry: Entry): boolean {
  return entry.kind === "member" || (entry.kind === "failure" && configurationSignatures.has(entry.signature));
}

/** Messages about errors that prevent a server from starting or from taking part in elections. */
export const startupErrorPatterns: readonly Pattern[] = [
  // QuorumHierarchical.parse logs three counts: weights, servers in groups, and groups. Only the class name identifies
  // it.
  defineFailure("hierarchical", ["QuorumHierarchical"], /^\d+, \d+, \d+$/),
  ...ensembleIdentityPatterns,
  hostPattern,
  // ServerCnxnFactory.initMaxCnxns, since 3.6. At log level WARN, it is the only sign of a start.
  defineFailure("begins", ["maxCnxns is not configured"], /^maxCnxns is not configured/),
  // QuorumPeerMain.main: the exception below says what is wrong with zoo.cfg or myid (QuorumPeerConfig.parse).
  defineFailure("invalid-config", ["Invalid config, exiting abnormally"], /^Invalid config, exiting abnormally/),
  abortedPattern,
  // QuorumPeer.start. Some layouts print the exception on the same line as the message.
  defineFailure("not-in-list", ["not in the peer list"], /My id (?<id>-?\d+) not in the peer list/),
  // QuorumPeerConfig.checkValidity from 3.5, parseProperties before.
  defineFailure("myid-missing", ["myid file is missing"], /(?<!\S)(?<path>\S*)\bmyid file is missing/),
  // QuorumPeerConfig.setupMyId, parseProperties before 3.5.
  defineFailure("myid-not-number", [" is not a number"], /\bserverid (?<id>.*) is not a number/),
  // QuorumPeerConfig.setupPeerType.
  defineFailure(
    "peer-type",
    ["Peer type from servers list"],
    /^Peer type from servers list \((?<listed>\w+)\) doesn't match peerType \((?<type>\w+)\)/,
  ),
  // FileTxnSnapLog.restore from 3.6, with db.autocreate=false and without a file "initialize".
  defineFailure("no-database", ["Unexpected empty data tree"], /^Unexpected empty data tree, setting zxid to -1/),
  // ZKDatabase.addCommittedProposal, since 3.9.4. It then throws an exception with the same text.
  defineFailure("log-gap", ["Committed proposal cached out of order"], /^Committed proposal cached out of order: /),
  // QuorumPeer.loadDataBase: the exception says which numbers disagree.
  defineFailure("database", ["Unable to load database on disk"], /^Unable to load database on disk/),
  // QuorumCnxManager.Listener.run; from 3.8 ListenerHandler.acceptConnections, which names the address.
  defineFailure(
    "cannot-listen",
    ["Exception while listening"],
    /^Exception while listening(?: to address (?<address>\S+))?\s*$/,
  ),
  // QuorumCnxManager.Listener.run: with "after 3 errors." in 3.5; from 3.6 ListenerHandler.run, for each address.
  defineFailure(
    "listener-left",
    ["As I'm leaving the listener thread", "Leaving listener thread for address"],
    /^(?:As I'm leaving the listener thread.* any longer:?|Leaving listener thread for address) ?(?<address>\S*?)\.?(?: after \d+ errors\.)?(?: Use .*)?$/,
  ),
  // QuorumPeerConfig.parseProperties. It is also logged if the port is in the server line, so it proves nothing by
  // itself.
  defineFailure("no-plain-port", ["clientPort is not set"], /^clientPort is not set/),
  defineFailure("no-secure-port", ["secureClientPort is not set"], /^secureClientPort is not set/),
  // NIOServerCnxnFactory.configure, NettyServerCnxnFactory.start: the client port.
  defineFailure("client-port", ["binding to port "], /^binding to port (?<address>\S+)$/),
  // Opening any socket or file can fail with this.
  defineFailure("open-files", ["Too many open files"], /\bToo many open files\b/),
  // Leader.<init>, createServerSocket from 3.6: the quorum port.
  defineFailure("cannot-bind", ["Couldn't bind to "], /^Couldn't bind to (?:port )?(?<address>\S+)/),
];
