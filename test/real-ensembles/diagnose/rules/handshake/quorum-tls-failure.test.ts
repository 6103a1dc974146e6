/** Tests rejected peer certificates. One finding names the certificate's owner and all affected servers. */
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const expired = [
  "javax.net.ssl.SSLHandshakeException: PKIX path validation failed: validity check failed",
  "\tat java.base/sun.security.ssl.Alert.createSSLException(Alert.java:131)",
  "Caused by: java.security.cert.CertificateExpiredException: NotAfter: Sat Nov 21 09:00:00 UTC 2026",
];
const untrusted = ["javax.net.ssl.SSLHandshakeException: PKIX path building failed: unable to find valid path"];
const alert = "javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown";
const brokenPipe = "java.net.SocketException: Broken pipe";

const connectFailureLine = (at: number, to: number, below: readonly string[]): LogEntry => [
  at,
  `Cannot open channel to ${to} at election address zk${to}/10.0.0.${to}:3888`,
  ...below,
];
const timeoutLine = (at: number): LogEntry => [at, "Notification time out: 25600 ms"];

test("an expired certificate explains the other connection errors", async () => {
  const pipe = [brokenPipe];
  const { findings } = await diagnoseTexts({
    "zk1.log": logOf(
      1,
      [0, "LOOKING"],
      refusedEntry(1, 3),
      connectFailureLine(2, 3, expired),
      notificationEntry(2.1, 2),
      [3, "FOLLOWING"],
    ),
    "zk3.log": logOf(
      3,
      [1.5, "LOOKING"],
      [2, "Connection broken for id 2, my id = 3", alert],
      connectFailureLine(3, 1, pipe),
      connectFailureLine(3, 2, pipe),
      connectFailureLine(20, 1, pipe),
      connectFailureLine(20, 2, pipe),
      timeoutLine(30),
    ),
  });
  expect(findings).toMatchObject([
    {
      kind: "tls",
      problem: "time",
      certificate: { of: [3], by: [1, 2], ends: "2026-11-21" },
      standing: { left: [1, 2], support: { have: 2, need: 2 } },
    },
  ]);
  expect(findings[0]?.evidence.map(({ file, line }) => `${file}:${line}`)).toEqual([
    "zk1.log:5",
    "zk1.log:8",
    "zk3.log:2",
  ]);
});

test("expired certificates on all servers leave no quorum", async () => {
  const log = (sid: number) =>
    logOf(
      sid,
      [0, "LOOKING"],
      ...[1, 20].flatMap((at) => [1, 2, 3].filter((to) => to !== sid).map((to) => connectFailureLine(at, to, expired))),
      timeoutLine(30),
    );
  const { findings } = await diagnoseTexts({ "zk1.log": log(1), "zk2.log": log(2), "zk3.log": log(3) });
  expect(findings).toMatchObject([{ kind: "tls", certificate: { of: [1, 2, 3] }, standing: { left: [] } }]);
});

sampleEach([
  [{ "zk1.log": [2, 3] }, { of: [2, 3], by: [1] }, [2, 3]],
  [{ "zk1.log": [3], "zk2.log": [3] }, { of: [3], by: [1, 2] }, [1, 2]],
  // S3 uses a different CA from the other servers.
  [{ "zk1.log": [3], "zk2.log": [3], "zk3.log": [1, 2] }, { of: [3], by: [1, 2] }, [1, 2]],
])(
  "the server that trusts no peer, or that no peer trusts, is the one left out: %o",
  async (called, certificate, left) => {
    const files = Object.entries(called).map(([file, peers]) => {
      const sid = Number(file[2]);
      const others = [1, 2, 3].filter((one) => one !== sid && !peers.includes(one));
      const said = [
        ...peers.map((to) => connectFailureLine(1, to, untrusted)),
        ...others.map((from) => notificationEntry(2, from)),
      ];
      return [file, logOf(sid, [0, "LOOKING"], ...said, ...(others.length > 0 ? [] : [timeoutLine(30)]))];
    });
    const { findings } = await diagnoseTexts(Object.fromEntries(files));
    expect(findings).toMatchObject([{ kind: "tls", problem: "untrusted", certificate, standing: { left } }]);
  },
);

test("a certificate that was renewed is not reported", async () => {
  const log = logOf(
    1,
    [0, "LOOKING"],
    connectFailureLine(1, 3, expired),
    notificationEntry(2, 2),
    [3, "FOLLOWING"],
    notificationEntry(60, 3),
  );
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toEqual([]);
});

test("only the last of several reasons is reported", async () => {
  const name = [
    "javax.net.ssl.SSLHandshakeException: General problem",
    "Caused by: java.security.cert.CertificateException: No subject alternative DNS name matching zk3 found.",
  ];
  const log = logOf(
    1,
    [0, "LOOKING"],
    connectFailureLine(1, 3, expired),
    connectFailureLine(9, 3, expired),
    connectFailureLine(60, 3, name),
    connectFailureLine(90, 3, name),
  );
  const { findings } = await diagnoseTexts({ "zk1.log": log });
  expect(findings[0]).toMatchObject({ kind: "tls", problem: "name" });
});

test("a fix that offers to turn off host name verification says what that costs", async () => {
  const mismatch = ["javax.net.ssl.SSLHandshakeException: Failed to verify both host address and host name"];
  const log = logOf(1, [0, "LOOKING"], connectFailureLine(1, 3, mismatch), connectFailureLine(30, 3, mismatch));
  const { out } = await run(["diagnose", "zk1.log"], { files: { "zk1.log": log } });
  expect(out.replace(/\s+/g, " ")).toMatch(
    /hostnameVerification=false also works, but then anyone .* pose as a server/,
  );
});

test("a server that rejects all certificates is the only problem, despite earlier refusals and slow peers", async () => {
  const notYet = [
    "javax.net.ssl.SSLHandshakeException: PKIX path validation failed: validity check failed",
    "Caused by: java.security.cert.CertificateNotYetValidException: NotBefore: Sun Nov 22 06:40:29 UTC 2026",
  ];
  const log = (sid: number, other: number, state: string) =>
    logOf(
      sid,
      [0, "LOOKING"],
      refusedEntry(1, 3),
      refusedEntry(6, 3),
      [7, "Notification time out: 6400 ms"],
      refusedEntry(13, 3),
      notificationEntry(13.5, other),
      [14, state],
      [15, `Peer state changed: ${state.toLowerCase()} - broadcast`],
      ...(sid === 2
        ? [
            [
              15,
              "Have quorum of supporters, sids: [[1, 2],[1, 2]]; starting up and setting last processed zxid: 0x100000000",
            ] as LogEntry,
          ]
        : []),
      [112, "Expiring session 0x3000a3f5e2b0001, timeout of 40000ms exceeded"],
    );
  const late = logOf(
    3,
    [80, "LOOKING"],
    connectFailureLine(81, 1, notYet),
    connectFailureLine(82, 2, notYet),
    timeoutLine(110),
  );
  const files = { "zk1.log": log(1, 2, "FOLLOWING"), "zk2.log": log(2, 1, "LEADING"), "zk3.log": late };
  const { out } = await run(["diagnose", ...Object.keys(files)], { files });
  expect(out).toMatch(/^The certificates of S1 and S2 .* S3\srejects/ms);
  expect(out).toContain("1 problem found");
});

test("a certificate for another host name explains why no votes arrive", async () => {
  const other =
    "javax.net.ssl.SSLPeerUnverifiedException: Certificate for <10-0-0-1.clients.example> doesn't match any of the subject alternative names: [zk1.example]";
  const log = logOf(
    2,
    [0, "LOOKING"],
    [1, "Failed to verify hostname: 10-0-0-1.clients.example", other],
    connectFailureLine(2, 1, ["java.net.SocketException: Broken pipe"]),
    connectFailureLine(9, 1, ["java.net.SocketException: Broken pipe"]),
    [13, "Notification time out: 12800 ms"],
    connectFailureLine(25, 1, ["java.net.SocketException: Broken pipe"]),
  );
  const { out } = await run(["diagnose", "zk2.log"], { files: { "zk2.log": log } });
  expect(out).toMatch(/host\sname\sdoes\snot\smatch/);
  expect(out).toContain("1 problem found");
});

/** Three servers that call each other twice. `errorOf` gives the exception of a call. */
function failingCalls(errorOf: (from: number, to: number, at: number) => string): Record<string, string> {
  const sids = [1, 2, 3];
  const calls = (from: number) =>
    [1, 20].flatMap((at) =>
      sids.filter((to) => to !== from).map((to) => connectFailureLine(at, to, [errorOf(from, to, at)])),
    );
  return Object.fromEntries(
    sids.map((sid) => [`zk${sid}.log`, logOf(sid, [0, "LOOKING"], ...calls(sid), timeoutLine(30))]),
  );
}

async function printReport(files: Record<string, string>, language = "en"): Promise<string> {
  return (await run(["diagnose", ...Object.keys(files), "-f", "markdown", "--lang", language], { files })).out;
}

// As on real 3.9.6 servers whose certificates lack the IP addresses: 20 of 21 calls ended with a broken pipe.
sampleEach([1, 20])(
  "broken pipes and one alert, at second %i, are one finding about all certificates",
  async (when) => {
    const files = failingCalls((from, to, at) => (from === 1 && to === 3 && at === when ? alert : brokenPipe));
    const { findings } = await diagnoseTexts(files);
    expect(findings).toMatchObject([
      { kind: "tls", problem: "refused", certificate: { of: [1, 2, 3], by: [1, 2, 3] } },
    ]);
    expect(findings[0]?.evidence[0]?.text).toContain("certificate_unknown");
    expect(await printReport(files)).toMatch(/IP address.*restart S1, S2 and S3/s);
  },
);

test("an alert is quoted only once, even if later calls to that peer end with a broken pipe", async () => {
  const log = logOf(1, [0, "LOOKING"], connectFailureLine(1, 3, [alert]), connectFailureLine(20, 3, [brokenPipe]));
  const { findings } = await diagnoseTexts({ "zk1.log": log });
  expect(findings).toMatchObject([
    { kind: "tls", evidence: [{ text: expect.stringContaining("certificate_unknown") }] },
  ]);
});

slowTest("broken pipes without an alert are a TLS failure, and no certificate or firewall is blamed", async () => {
  const files = failingCalls(() => brokenPipe);
  expect((await diagnoseTexts(files)).findings).toMatchObject([{ kind: "tls", sids: [1, 2, 3], certificate: null }]);
  expect(await printReport(files)).toContain("IP address");
  expect(await printReport(files)).not.toContain("firewall");
});

test("calls that time out are no TLS failure, even next to an alert", async () => {
  const timeout = "java.net.SocketTimeoutException: connect timed out";
  const { findings } = await diagnoseTexts(failingCalls((from, to) => (from === 1 && to === 3 ? alert : timeout)));
  expect(findings.filter(({ kind }) => kind === "tls")).toMatchObject([{ certificate: { of: [1], by: [3] } }]);
});

sampleEach([
  ["en", "IP address"],
  ["zh-CN", "IP 地址"],
])("in %s, a certificate with the wrong host name is reissued with the IP address too", async (language, address) => {
  const files = failingCalls((_, to) => `javax.net.ssl.SSLHandshakeException: No name matching zk${to} found`);
  expect(await printReport(files, language)).toContain(address);
});
