import { expect, test } from "vitest";
import { followerEntries, serverLog } from "../../support/case-inputs.ts";
import type { LogEntry } from "../../support/log-builder.ts";
import { finding, listed, testWording } from "../../support/near-misses.ts";

testWording(finding("client-ahead", { begun: true }), ["from a newer leader", "新 Leader 的 zxid"], {
  begun: undefined,
});
const expired = { problem: "time", by: "client", ends: null, begins: null, reason: null } as const;
testWording(
  finding("client-refused", { tls: expired }),
  ["ssl.keyStore.location of S1", "S1 的 ssl.keyStore.location"],
  { tls: { ...expired, by: "server" } },
);

const refusal = (seconds: number, seen: string, own: string): LogEntry => [
  seconds,
  `Refusing session request for client /10.0.0.9:5000 as it has seen zxid ${seen} our last zxid is ${own} client must try another server`,
];

test.each([
  ["0x9", "0x5", [{ alone: true }]],
  ["0x100000009", "0x5", [{}]],
  ["0x200000009", "0x100000005", [{}]],
  ["0x200000000", "0x100000005", [{ begun: true }]],
  ["0x200000000", "0x0", [{}]],
  ["0x100000009", "0x100000005", []],
])("one refusal in an excerpt is judged by its zxids: %s and %s", async (seen, own, expected) => {
  const found = await listed("client-ahead", serverLog(1, refusal(0, seen, own)));
  expect(found.map(({ alone, begun, fresh }) => ({ alone, begun, fresh }))).toEqual(expected);
});

test("only the server that lags behind its clients for a minute is named", async () => {
  const lagsFor = (sid: number, seconds: number) =>
    serverLog(
      sid,
      ...followerEntries,
      ...[10, 10 + seconds].map((time) => refusal(time, "0x100000009", "0x100000005")),
    );
  expect(await listed("client-ahead", { ...lagsFor(1, 59), ...lagsFor(2, 60) })).toMatchObject([{ sids: [2] }]);
});

test.each([
  ["Empty client certificate chain", 1],
  ["handshake timed out", 0],
])("a failed handshake counts only if a certificate may be the reason: %s", async (reason, count) => {
  const exception = `io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: ${reason}`;
  const failures = [1, 2, 3].map((seconds): LogEntry => [seconds, "Exception caught", exception]);
  expect(await listed("client-refused", serverLog(1, ...failures))).toHaveLength(count);
});
