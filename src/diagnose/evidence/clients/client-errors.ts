/** Errors of ZooKeeper's Java and C clients, Curator, ZkClient, and the Python, Go and JavaScript clients. */
import type { ClientTrouble } from "../../model/finding-types/client-problems.ts";

/** ClientCnxnSocket.readLength. */
export const packetTooLongPattern = /Packet len ?(-?\d+) is out of range/;
export const connectionSuspendedPattern = /State change: (?:SUSPENDED|LOST)/;

/** As Java, C, Go, JavaScript and the operating system report it. */
const unresolved =
  /UnknownHostException|Unresolved ?Address|Unable to resolve address|\bnot resolvable\b|Name or service not known|failure in name resolution|nodename nor servname|No address associated with hostname|no such host\b|\bgetaddrinfo\b|\bgaierror\b|\bHost not found\b|Not found address of host|\bCannot resolve \S/i;

export const unresolvedHostPattern =
  /(?:UnknownHostException:|\blookup|\bCannot resolve|\bENOTFOUND|\bEAI_AGAIN|Host not found:|address of host:) ([\w-]+(?:\.[\w-]+)*)/;

const connectError =
  "timed out|TIMEOUTconnect|i/o timeout|Layer4 timeout|refused|no route to host|network is unreachable|host is unreachable";
const clientPort = ":(?:2181|2182|2281)\\b";

/** In the log of any program, such as a proxy, an exporter or a probe. */
export const connectFailedPattern = new RegExp(
  `${clientPort}.*(?:${connectError})|(?:${connectError}).*${clientPort}`,
  "i",
);

/** The first match wins, so specific errors come before generic ones. */
export const clientErrorPatterns: readonly (readonly [ClientTrouble, RegExp])[] = [
  // Strimzi's operator has asked every pod and found no leader.
  ["leaderless", /[Zz]ookeeper leader could not be found/],
  ["too-long", packetTooLongPattern],
  [
    "unknown-user",
    /KeeperErrorCode = AuthFailed|state changed \(AuthFailed\)|cannot authenticate using the |SASL authentication .*failed(?:: | using login context)|\bAuthFailedError\b|\bzk: authentication failed/,
  ],
  ["forbidden", /KeeperErrorCode = (?:NoAuth|InvalidACL)\b|\bkazoo\S*\.NoAuthError\b|\bzk: not authenticated/],
  // For a feature such as container or TTL nodes, added in 3.5 (UnimplementedRequestProcessor).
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
  // Curator logs this when an established connection ends.
  ["closed", connectionSuspendedPattern],
  [
    "silent",
    /KeeperErrorCode = (?:ConnectionLoss|OperationTimeout|Session ?Expired)|Session expired|session has (?:been )?expired|Operation timeout|\bzk: connection closed/,
  ],
];
