import { looking, serverLog } from "../../support/case-inputs.ts";
import type { LogEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const version = (number: number): LogEntry => [1, `Got unrecognized protocol version ${number}`];
const turnedAway = (seconds: number): LogEntry => [
  seconds,
  "Exception handling connection, addr: /10.0.0.2:4000, closing server connection",
];
testInputs("bad-greeting", [
  [
    "a newer protocol during an election",
    serverLog(1, looking, version(-65535)),
    { severity: "error", speaks: "newer" },
  ],
  [
    "an unknown protocol outside an election",
    serverLog(1, version(-5)),
    { severity: "warning", speaks: null, version: "-5" },
  ],
  ["an IPv6 address", serverLog(1, version(-5), [2, "Badly formed address: fd00::2:3888"]), { speaks: "ipv6" }],
  ["two closed connections", serverLog(1, ...[1, 2].map(turnedAway))],
  ["three closed connections", serverLog(1, ...[1, 2, 3].map(turnedAway)), { count: 3 }],
]);

const challenge = (exception: string) => serverLog(1, [1, "Exception reading or writing challenge", exception]);
testInputs("tls", [
  [
    "the caller does not use TLS",
    challenge("javax.net.ssl.SSLException: Unsupported or unrecognized SSL message"),
    { problem: "plain", peers: [], certificate: null },
  ],
  ["the caller hangs up", challenge("java.io.EOFException")],
]);
