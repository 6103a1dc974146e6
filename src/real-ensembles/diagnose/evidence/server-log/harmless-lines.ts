import type { Harmless } from "../../model/finding-types/general.ts";

const patterns: readonly (readonly [Harmless, RegExp])[] = [
  // A client closed its connection (NIOServerCnxn.doIO, or handleFailedRead since 3.6).
  [
    "hang-up",
    /Unable to read additional data from client|Exception causing close of session\S* ?0x\S*(?: due to \S+)?: Connection reset by peer|caught end of stream exception/,
  ],
  // A client's request failed, for example because a znode exists (PrepRequestProcessor.pRequest).
  ["refusal", /Got user-level KeeperException when processing/],
  // The server expired the session of a disconnected client (ZooKeeperServer.expire).
  ["expiry", /Expiring session 0x[\da-f]+, timeout of \d+ ?ms exceeded/],
  // A connection closed without a session, as after a four-letter word (NIOServerCnxn.closeSock, up to 3.5).
  ["command", /\(no session established for client\)/],
  // This connection error is harmless if the other server has not started yet (QuorumCnxManager.initiateConnection).
  ["early", /Cannot open channel to \d+ at election address/],
  // The AdminServer did not start. A member of an ensemble continues without it (QuorumPeer.start, AdminServerFactory).
  ["admin", /Problem starting AdminServer(?! on address)|Unable to (?:start JettyAdminServer|load jetty)/],
];

export function findHarmlessKind(line: string): Harmless | undefined {
  return patterns.find(([, pattern]) => pattern.test(line))?.[0];
}
