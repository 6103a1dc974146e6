import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { srvr } from "../../support/case-inputs.ts";
import { cfg } from "../../support/log-builder.ts";
import {
  aborts,
  acknowledged,
  broadcast,
  broken,
  type Case,
  cannotOpen,
  config,
  connectTimeout,
  election,
  eof,
  findAll,
  findingsOf,
  findWith,
  follower,
  type Line,
  leaves,
  logText,
  looks,
  maxCnxns,
  readTimeout,
  refused,
  repeat,
  reportOn,
  smallerId,
  start,
  timeout,
  vote,
} from "./lines.ts";

const tlsError = "javax.net.ssl.SSLHandshakeException: PKIX path building failed";
const noSecureChannel = "Cannot open secure channel to 3 at election address zk3/10.0.0.3:3888";
const noRoute = "java.net.NoRouteToHostException: No route to host";
const cutVote = "Notification: my state:LOOKING";

sampleEach<Case<number[]>>([
  ["a vote", vote(3), [1]],
  ["a vote that is cut off", `${cutVote}; n.sid:3, n.st`, [1]],
  ["a vote of an unknown sender", cutVote, [1, 3]],
  ["a follower's connection", follower(3), [1]],
  ["a follower's acknowledgement", acknowledged(3), [1]],
  ["an opened connection", smallerId(3), [1]],
  ["an opened connection after a TLS error", [noSecureChannel, smallerId(3)], [1, 3]],
  ["a failure to reach the server itself", repeat(cannotOpen(2, noRoute), 60, 90, 120), [1, 3]],
  ["a start", start, []],
  ["a start at level WARN", maxCnxns, []],
  ["a lost leader at level WARN", leaves(eof), []],
  ["a lost leader at level INFO", ["FOLLOWING", leaves(eof), looks], [1, 3]],
  ["an election after missing lines", election(), []],
])("S1 and S3 stay unreachable until a line says otherwise: %s", async (_, lines, peers) => {
  const findings = await findingsOf(repeat([cannotOpen(1, noRoute), cannotOpen(3, noRoute)], 0, 30, 60), lines);
  expect(findings.flatMap((finding) => ("peers" in finding ? finding.peers : [])).sort()).toEqual(peers);
});

test.each([
  [connectTimeout, 5, ["warning"]],
  [connectTimeout, 4.9, ["note"]],
  [refused, 5, []],
])("an attempt that timed out began 5 s before its line: %s, again after %d s", async (cause, seconds, severities) => {
  const findings = await findAll("unreachable", start, repeat(cannotOpen(3, cause), 0, seconds));
  expect(findings.map(({ severity }) => severity)).toEqual(severities);
});

const fiveServers = { "zoo.cfg": cfg([1, 2, 3, 4, 5]) };
const following = vote(1, { state: "FOLLOWING", leader: 3 });

sampleEach<Case<string>>([
  ["a repeated vote", [start, vote(1), 5, vote(1)], "unheard"],
  ["a higher round", [following, 5, vote(1, { round: 2 })], "unheard"],
  ["a repeated report of a leader", [following, 5, following], "unheard"],
  ["a connection between votes", [vote(1), follower(1), 5, vote(1)], "unheard"],
  ["a repeated connection", repeat(follower(1), 0, 5), "unheard"],
  ["a lower round", [vote(1, { round: 2 }), follower(1), 5, vote(1)], "silent"],
  ["a new election in the same round", [following, 5, vote(1)], "silent"],
  ["a broken connection", [vote(1), broken(1), 5, vote(1)], "silent"],
  ["the server's own restart", [vote(1), 4, start, 5, vote(1)], "silent"],
])("contact with a peer begins anew only after a restart or a break: %s", async (_, lines, why) => {
  // S2 counts as unheard once S1 has been in contact with it for 10 s.
  const peer = logText(1, "LOOKING", 12, timeout(12800));
  const [finding] = await findWith({ ...fiveServers, "zk1.log": peer }, "no-quorum", lines, "LOOKING");
  expect(finding?.missing).toContainEqual({ sid: 2, why });
});

test("a broken connection proves only a lower id, and counts only if the peer closed it", async () => {
  const breaks = [broken(0), broken(1, "java.net.SocketException: Socket closed"), broken(3)];
  const lines = [looks, repeat(breaks, 1, 10, 20)];
  expect(await findAll("no-quorum", lines)).toMatchObject([{ missing: [{ sid: 0 }, { sid: 1 }] }]);
  expect(await findWith(config, "ends-at-once", lines)).toMatchObject([{ peers: [3] }]);
});

sampleEach([
  ["new", 1],
  ["own", 2],
  ["secure", 3],
])("a status response belongs to the server whose latest address, other than a wildcard, is %s", async (host, sid) => {
  const lines = [
    ["own/10.0.0.2", "/0.0.0.0"].map((address) => `My election bind port: ${address}:3888`),
    cannotOpen(1),
    cannotOpen(1, refused, "new/10.0.0.9"),
    noSecureChannel.replace("zk3", "secure"),
  ];
  const status = { "status.txt": `${srvr(host, "leader")}\n${srvr("unknown", "leader")}` };
  expect(await findWith(status, "two-leaders", lines)).toMatchObject([{ leaders: [sid], hosts: ["unknown"] }]);
});

const leading = vote(3, { state: "LEADING" });

test("a peer that is LOOKING again no longer supports its leader", async () => {
  const votes = [following, leading, vote(4, { state: "FOLLOWING", leader: 3 }), vote(1)];
  expect(await findWith(fiveServers, "left-out", looks, votes, 20, timeout(25600))).toMatchObject([
    { leader: 3, why: { is: "few", followers: [4], unheard: [5] } },
  ]);
});

test("the votes of a finished election show who else follows", async () => {
  const { service } = await reportOn([
    looks,
    following,
    leading,
    "FOLLOWING",
    broadcast,
    5,
    "Established session 0x1 with negotiated timeout 30000 for client /10.0.0.9:5000",
  ]);
  expect(service).toMatchObject({ leader: 3, following: [1, 2] });
});

test.each([
  [10, 1],
  [11, 0],
])(
  "a server was left out if it joined two minutes after a peer first named the leader: at %i s",
  async (seconds, count) => {
    const lines = [
      looks,
      seconds,
      following,
      repeat(timeout(60000), 70, 130),
      following,
      leading,
      "FOLLOWING",
      broadcast,
    ];
    expect(await findAll("left-out", lines)).toHaveLength(count);
  },
);

/** S2 and S1 are both LOOKING for a minute. S1 hears S2, and logs its own vote each time that it sends one. */
async function silencesOf(lines: Line, sentAt = [0, 10, 20, 30, 40, 50, 60]) {
  const everySecond = Array.from({ length: 61 }, (_, seconds) => [
    seconds,
    vote(2),
    repeat(vote(1), ...sentAt.filter((time) => Math.floor(time) === seconds)),
  ]);
  const peer = logText(1, "LOOKING", timeout(400), everySecond);
  const findings = await findWith(
    { ...config, "zk1.log": peer },
    "one-way",
    looks,
    timeout(51200),
    lines,
    60,
    timeout(51200),
  );
  return findings.filter(({ peer, isHeard }) => peer === 1 && isHeard).map(({ silentMs }) => silentMs);
}

sampleEach<Case<(number | null)[]>>([
  ["no vote", vote(3), [null]],
  ["a late first vote", repeat(vote(1), 40, 50), [40_000]],
  ["a gap between votes", [2, vote(1), 20, vote(3), repeat(vote(1), 40, 50)], [38_000]],
  ["an early last vote", repeat(vote(1), 2, 15), [45_000]],
  ["a failed connection", [vote(1), 5, cannotOpen(1), 50, vote(1)], [45_000]],
  ["a vote of an unknown sender", cutVote, []],
  ["a peer that had a leader, and so only answered", [following, repeat(vote(1), 20, 40)], []],
])("a peer's longest silence is reported: %s", async (_, lines, silences) => {
  expect(await silencesOf(lines)).toEqual(silences);
});

sampleEach<[string, receivedAt: number[], sentAt: number[], silences: number[]]>([
  ["it sent often", [0, 30], [0, 20, 40], [30_000]],
  ["it paused as long", [0, 30], [0, 35, 40, 50], []],
  ["it stopped as long before the end", [0, 45], [0, 10], []],
  ["it sent nothing in that time", [40], [0, 40], []],
  ["it only repeated a vote within a second", [40], [0, 0.5, 40], []],
  ["it sent again after a second", [40], [0, 1, 40], [40_000]],
  ["its log lacks the earlier votes", [40], [40], [40_000]],
])("a silence is normal if the peer was not sending: %s", async (_, receivedAt, sentAt, silences) => {
  expect(await silencesOf(repeat(vote(1), ...receivedAt), sentAt)).toEqual(silences);
});

sampleEach<Case<number[][]>>([
  ["outgoing connections", [cannotOpen(1, tlsError), `${noSecureChannel}\n${tlsError}`], [[1, 3]]],
  ["a broken connection", [broken(1, tlsError), broken(3)], [[1]]],
  ["a broken connection after one without TLS", [broken(1), 5, broken(1, tlsError)], [[1]]],
  ["an incoming connection", `Exception reading or writing challenge: ${tlsError}`, [[]]],
  ["other messages", [cannotOpen(1), leaves(tlsError), aborts(tlsError), `Exception caught\n${tlsError}`], []],
  ["a later vote", [broken(1, tlsError), broken(3, tlsError), vote(1)], [[3]]],
  ["a later start", [broken(1, tlsError), start], []],
])("failed TLS handshakes name the peers whose certificates were rejected: %s", async (_, lines, peers) => {
  expect((await findAll("tls", lines)).map(({ certificate }) => certificate?.of)).toEqual(peers);
});

const alert = "Exception caught\njavax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown";
const causedBy = (cause: string) => `\nCaused by: ${cause}\n\t... 17 more`;
const expired = causedBy("java.security.cert.CertPathValidatorException: validity check failed");
const untrusted = causedBy(tlsError);
const detail = causedBy("java.security.cert.CertificateException: last cause");

test.each<Case<object>>([
  ["one attempt", alert + expired, { reason: "validity check failed", by: "client" }],
  ["two attempts", [alert + expired, alert + untrusted + detail], { problem: "untrusted", reason: "last cause" }],
  ["another error", [alert + untrusted, broken(1, readTimeout) + detail], { reason: "PKIX path building failed" }],
])("a failed handshake has the causes of its last attempt: %s", async (_, lines, tls) => {
  expect(await findAll("client-refused", lines)).toMatchObject([{ tls }]);
});
