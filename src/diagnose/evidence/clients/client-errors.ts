/** What clients say of their troubles: ZooKeeper's own in Java and C, Curator, ZkClient, those in Python, Go and JavaScript. */
import type { ClientTrouble } from "../../model/findings/clients.ts";

/** ClientCnxnSocket.readLength: four bytes that are the length of an answer, or the beginning of something else. */
export const packetTooLongPattern = /Packet len ?(-?\d+) is out of range/;
export const connectionSuspendedPattern = /State change: (?:SUSPENDED|LOST)/;

/** That a host name has no address, in the words of Java, C, Go, JavaScript and the system. */
const unresolved =
  /UnknownHostException|Unresolved ?Address|Unable to resolve address|\bnot resolvable\b|Name or service not known|failure in name resolution|nodename nor servname|No address associated with hostname|no such host\b|\bgetaddrinfo\b|\bgaierror\b|\bHost not found\b|Not found address of host|\bCannot resolve \S/i;

/** The name itself, where no address with a port is told. */
export const unresolvedHostPattern =
  /(?:UnknownHostException:|\blookup|\bCannot resolve|\bENOTFOUND|\bEAI_AGAIN|Host not found:|address of host:) ([\w-]+(?:\.[\w-]+)*)/;

const vain =
  "timed out|TIMEOUTconnect|i/o timeout|Layer4 timeout|refused|no route to host|network is unreachable|host is unreachable";
const ofClients = ":(?:2181|2182|2281)\\b";

/**
 * What any program says that cannot connect to a port which ZooKeeper has for clients: a proxy in front of it (stunnel, HAProxy,
 * nginx, socat), an exporter, a probe.
 */
export const connectFailedPattern = new RegExp(`${ofClients}.*(?:${vain})|(?:${vain}).*${ofClients}`, "i");

/** What each is a sign of; the first that a log has is told. */
export const clientErrorPatterns: readonly (readonly [ClientTrouble, RegExp])[] = [
  // Strimzi's operator asks each pod.
  ["leaderless", /[Zz]ookeeper leader could not be found/],
  // These say why, whatever else comes of it.
  ["too-long", packetTooLongPattern],
  [
    "unknown-user",
    /KeeperErrorCode = AuthFailed|state changed \(AuthFailed\)|cannot authenticate using the |SASL authentication .*failed(?:: | using login context)|\bAuthFailedError\b|\bzk: authentication failed/,
  ],
  ["forbidden", /KeeperErrorCode = (?:NoAuth|InvalidACL)\b|\bkazoo\S*\.NoAuthError\b|\bzk: not authenticated/],
  // PrepRequestProcessor, of a request whose type it does not know: containers and TTL nodes came with 3.5.
  ["too-new", /KeeperErrorCode = Unimplemented\b|\bkazoo\S*\.UnimplementedError\b/],
  ["unresolved", unresolved],
  ["refused", /connection refused|ECONNREFUSED/i],
  [
    "closed",
    /likely server has closed socket|Connection reset by peer|socket connection broken|failed while receiving a server response/,
  ],
  [
    "unreached",
    /TIMEOUTconnect|Connection timed out|Operation timed out|\bETIMEDOUT\b|i\/o timeout|Layer4 timeout|no route to host|\bEHOSTUNREACH\b|network is unreachable/i,
  ],
  [
    "silent",
    /^\[zk: \S+\(CONNECTING\) \d+\]|have not heard from server|Timed out waiting (?:for connection|to connect)|exceeded timeout by|ookeeper not connected|Unable to connect to zookeeper server|Connection was not ready in|Could not connect to ZooKeeper|\bzk: could not connect to a server|KazooTimeoutError|\bzk-ready \S.*FAILED/,
  ],
  ["closed", /Session 0x0 for .*closing socket/i],
  // Curator had a connection.
  ["closed", connectionSuspendedPattern],
  [
    "silent",
    /KeeperErrorCode = (?:ConnectionLoss|OperationTimeout|Session ?Expired)|Session expired|session has (?:been )?expired|Operation timeout|\bzk: connection closed/,
  ],
];
