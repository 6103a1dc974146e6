import { followerEntries, serverLog } from "../../support/case-inputs.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const clientLine = (message: string) => `[2026-11-22 10:00:05,500] INFO ${message} (org.apache.zookeeper.ClientCnxn)\n`;
const standalone = logOf(
  1,
  [1, "Either no config or no quorum defined in config, running in standalone mode"],
  [2, "binding to port 0.0.0.0/0.0.0.0:2181"],
);
const refusedAt = (port: number) => clientLine(`Socket error occurred: zoo/10.0.0.3:${port}: Connection refused`);
const connected = clientLine(
  "Session establishment complete on server zoo/10.0.0.3:2181, session id = 0x1, negotiated timeout = 18000",
);
const accepted: LogEntry = [9, "Accepted socket connection from /10.0.0.7:5000"];
const failedHandshake = (seconds: number): LogEntry => [seconds, "Unsuccessful handshake with session 0x0"];

testRule("client-refused", {
  valid: [{ name: "the server accepts the client", files: serverLog(2, ...followerEntries, accepted) }],
  invalid: [
    {
      name: "TLS handshakes with clients keep failing",
      files: serverLog(2, ...followerEntries, ...[5, 6, 7].map(failedHandshake)),
      finding: { severity: "warning", sids: [2], count: 3 },
    },
  ],
});

testRule("client-log", {
  valid: [{ name: "the log is that of a server", files: { "zk.log": standalone } }],
  invalid: [
    {
      name: "the only log is that of a client",
      files: { "kafka.log": refusedAt(2181) },
      finding: { severity: "note", trouble: "refused", servers: ["zoo/10.0.0.3:2181"] },
    },
  ],
});

testRule("too-many-connections", {
  valid: [
    {
      name: "the server accepts many connections from one host",
      files: serverLog(1, ...followerEntries, accepted, accepted, accepted),
    },
  ],
  invalid: [
    {
      name: "a host reaches maxClientCnxns",
      files: serverLog(1, ...followerEntries, [9, "Too many connections from /10.0.0.7 - max is 60"]),
      finding: { severity: "warning", clients: ["10.0.0.7"], limit: 60 },
    },
  ],
});

testRule("client-ahead", {
  valid: [
    {
      name: "the server accepts the session of a client",
      files: serverLog(2, ...followerEntries, [9, "Client attempting to renew session 0x1 at /10.0.0.9:5000"]),
    },
  ],
  invalid: [
    {
      name: "a client has seen a newer zxid than the server",
      files: {
        "zk2.log": logOf(2, [
          0,
          "Refusing session request for client /10.0.0.9:5000 as it has seen zxid 0x3f1 our last zxid is 0x6b client must try another server",
        ]),
      },
      finding: { severity: "error", sids: [2], seen: "0x3f1", own: "0x6b" },
    },
  ],
});

testRule("client-cut-off", {
  valid: [
    { name: "the client connects after one refusal", files: { "up.txt": standalone + refusedAt(2181) + connected } },
  ],
  invalid: [
    {
      name: "the client calls a port on which the server does not listen",
      files: { "up.txt": standalone + refusedAt(2182) },
      finding: { severity: "error", trouble: "refused", listens: [2181] },
    },
  ],
});
