/** More samples for samples.ts: processes, leaders, addresses and status output. */

import type { Detail } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { recoverableErrorNames } from "../../../../src/real-ensembles/diagnose/model/finding-types/general.ts";
import { reconfigRefusals } from "../../../../src/real-ensembles/diagnose/model/finding-types/membership.ts";
import { exitCodes } from "../../../../src/real-ensembles/diagnose/model/finding-types/process.ts";

const fullSupport = { unit: "votes", have: 3, need: 2, of: 3 } as const;

const cannotBindSample = (
  port: "election" | "quorum" | "admin" | "client",
  why: "in-use" | "foreign" | "unresolved" | "denied" | "other",
) => ({ kind: "cannot-bind", port, address: "/10.0.0.1:2888", inUse: why === "in-use", why }) as const;

function podEnsemble(namespace: string, ready: number, of: number) {
  const support = { unit: "votes", have: ready, need: of === 2 ? 2 : 3, of } as const;
  return { namespace, ready, of, standing: { support, mayFail: Math.max(0, ready - support.need) } };
}

export const processSamples: readonly Detail[] = [
  { ...cannotBindSample("client", "in-use"), holder: "java (PID 1874)" },
  { kind: "myid-missing", cut: false, swept: true },
  { kind: "ended", code: 1, said: "Unexpected exception", reason: "it broke", thread: false, flaw: null },
  { kind: "ended", code: null, said: "Thread Thread[main] died", reason: null, thread: true, flaw: "old-java" },
  { kind: "ended", code: null, said: 'In "WorkerSender"', reason: "it broke", thread: true, flaw: "bug" },
  { kind: "ended", code: 13, said: null, reason: null, thread: false, flaw: null },
  ...(["out-of-step", "bug"] as const).map(
    (flaw) => ({ kind: "ended", code: 12, said: "It broke", reason: null, thread: false, flaw }) as const,
  ),
  { kind: "fips-digest" },
  { kind: "start-unfinished", since: "2026-11-22 09:53:45,123" },
  { kind: "unknown-error", said: "It went wrong", reason: null },
  { kind: "unknown-error", said: "It went wrong", reason: "it broke" },
  { kind: "unknown-error", said: "It went wrong", reason: "it broke", serves: true },
  { kind: "out-of-memory", reason: "Java heap space" },
  { kind: "out-of-memory", reason: "unable to create native thread" },
  { kind: "key-store", reason: "keystore password was incorrect" },
  ...[true, false].flatMap((led) =>
    [true, false].map((mute) => ({ kind: "stopped-outside", starts: 5, withinMs: 8_000_000, led, mute }) as const),
  ),
  ...(
    [
      "memory",
      "probe",
      "signal",
      "stopped",
      "pending",
      "forbidden",
      "image",
      "volume",
      "setup",
      "unit",
      "evicted",
      "node",
      "itself",
      "crashed",
      "emulated",
      "uncalled",
    ] as const
  ).flatMap((by) =>
    [null, 59].map((restarts) => ({ kind: "killed", by, restarts, code: null, pod: null, ensemble: null }) as const),
  ),
  ...exitCodes.flatMap((code) =>
    [null, 59].map(
      (restarts) => ({ kind: "killed", by: "itself", restarts, code, pod: null, ensemble: null }) as const,
    ),
  ),
  ...(["", "kafka"] as const).flatMap((namespace) =>
    [0, 1, 2, 4].flatMap((ready) =>
      (["itself", "pending", "setup"] as const).map(
        (by) =>
          ({
            ...{ kind: "killed", by, restarts: 9, code: null, pod: "zk-1 -n kafka" },
            ensemble: podEnsemble(namespace, ready, ready === 1 ? 2 : 5),
          }) as const,
      ),
    ),
  ),
  ...([null, "4187"] as const).flatMap((pid) =>
    [null, 8080, 2181].map((port) => ({ kind: "killed-by-hand", pid, port }) as const),
  ),
  ...(["usage", "path", "unknown"] as const).map(
    (why) => ({ kind: "not-started", why, script: "zkServer.sh", call: "zkServer.sh start" }) as const,
  ),
  ...["insufficient memory", "it broke"].map((reason) => ({ kind: "neighbour", name: "kafka_1", reason }) as const),
  ...[1, 3].map((age) => ({ kind: "hasty-update", started: "zk-2", ended: "zk-1", age }) as const),
  ...(["unread", "handed-on", "dynamic"] as const).flatMap((how) =>
    [[5], [4, 5]].flatMap((strangers) =>
      [true, false].map((isLed) => ({ kind: "old-list", how, strangers, isLed }) as const),
    ),
  ),
  { kind: "sidecar" },
  { kind: "no-database" },
  { kind: "stand-alone", meant: true, hosts: [] },
  { kind: "stand-alone", meant: true, hosts: ["10.0.0.1", "10.0.0.2"] },
  { kind: "stand-alone", meant: false, hosts: [] },
  ...(["elsewhere", "later", "kept"] as const).map(
    (why) =>
      ({
        kind: "stand-alone",
        meant: true,
        hosts: [],
        unread: { read: "/conf/zoo.cfg", file: "zoo.cfg", why },
      }) as const,
  ),
  { kind: "stand-alone", meant: true, hosts: [], listed: ["zk1:2181", "zk2:2181"] },
  { kind: "stand-alone", meant: true, hosts: [], listed: ["localhost:2181", "localhost:2182"] },
  {
    ...{ kind: "stand-alone", meant: true, hosts: [], listed: ["zk1", "zk2"] },
    image: { id: "ZOO_SERVER_ID", list: "ZOO_SERVERS" },
  },
  ...(["nameless", "together", "down"] as const).flatMap((problem) =>
    [1, 3].map((servers) => {
      const said = { list: "1:unavailable", from: "01:56:40", to: "01:57:10" };
      return { kind: "supervised", by: "Exhibitor", problem, servers, ...said } as const;
    }),
  ),
  { kind: "digest" },
  { kind: "no-client-port" },
  { kind: "open-files" },
  { kind: "empty-dynamic", file: "zoo.cfg.dynamic" },
  ...(["election", "quorum", "admin", "client"] as const).flatMap((port) =>
    (["in-use", "foreign", "unresolved", "denied", "family", "other"] as const).map((why) =>
      cannotBindSample(port, why),
    ),
  ),
  ...(["full", "read-only", "sealed", "denied", "unreadable", "gone", "relative", "broken"] as const).map(
    (problem) =>
      ({
        ...{ kind: "disk-failed", full: problem === "full", problem, reason: "Input/output error" },
        runs: problem === "read-only",
      }) as const,
  ),
  { kind: "disk-failed", full: false, problem: "denied", reason: "./zookeeper.out: Permission denied", runs: false },
];

export const leaderSamples: readonly Detail[] = [
  { kind: "two-leaders", leaders: [4, 5], hosts: [], both: [1] },
  ...[[4], []].map(
    (sids) =>
      ({
        ...{ kind: "two-leaders", leaders: [4, 5], hosts: [], both: [1] },
        lists: { files: ["n4/zoo.cfg"], sids, ports: sids.length > 0 },
      }) as const,
  ),
  { kind: "two-leaders", leaders: [], hosts: ["10.0.0.1", "10.0.0.2"], both: [] },
  { kind: "two-leaders", leaders: [4, 5], hosts: [], both: [], ended: { afterMs: 60_000, sids: [1, 4] } },
  { kind: "cannot-commit" },
  ...([...reconfigRefusals, "quorum"] as const).map((why) => ({ kind: "reconfig-refused", why }) as const),
  { kind: "reconfig-refused", why: "quorum", joins: true, waiting: [1] },
  { kind: "leader-lost", leader: 3, times: 4 },
  { kind: "leader-lost", leader: null, times: 4 },
  { kind: "leader-lost", leader: null, times: 2, together: true },
  { kind: "other-epoch", from: 2 },
  { kind: "diverged", snapshot: "0x100000006", truncated: "0x100000005" },
  { kind: "paused", longestMs: 12_000 },
];

export const addressAndStatusSamples: readonly Detail[] = [
  { kind: "loopback", addresses: ["zk1/127.0.1.1:3888"] },
  { kind: "loopback", addresses: ["10.0.7.6:3888"], reached: ["10.0.7.7"] },
  { kind: "loopback", addresses: ["zk1/127.0.1.1"], unlisted: true },
  { kind: "sasl-refused", peer: 3, addresses: ["10.0.0.3"], observes: true, principal: null, reason: null },
  { kind: "sasl-refused", peer: null, addresses: ["10.0.0.3"], observes: false, principal: null, reason: null },
  { kind: "sasl-refused", peer: null, addresses: [], observes: false, principal: null, reason: null },
  { kind: "sasl-refused", peer: 2, addresses: [], observes: false, principal: "zk/zk2.example@EXAMPLE", reason: null },
  ...["Checksum failed", "Clock skew too great", "DIGEST-MD5: Mismatched response"].map(
    (reason) =>
      ({ kind: "sasl-refused", peer: null, addresses: [], observes: false, principal: null, reason }) as const,
  ),
  { kind: "sasl-refused", peer: 1, addresses: [], observes: false, principal: null, reason: "DIGEST-MD5: Mismatched" },
  { kind: "sasl-failed", peers: [2, 3], reason: null },
  { kind: "sasl-failed", peers: [2], reason: "Server not found in Kerberos database" },
  { kind: "tls-differs", with: [3], without: [1, 2] },
  { kind: "tls-differs", with: [], without: [] },
  { kind: "ends-at-once", peers: [3] },
  { kind: "too-long", length: 5_242_880 },
  ...(["http", "tls", "ssh", "text"] as const).flatMap((speaks) =>
    (["client", "quorum"] as const).map(
      (port) => ({ kind: "other-protocol", speaks, port, clients: speaks === "http" ? ["10.0.0.9"] : [] }) as const,
    ),
  ),
  ...(["firewalld", "ufw", "iptables"] as const).flatMap((by) =>
    [[], [2888, 3888]].map(
      (ports) =>
        ({
          ...{ kind: "firewalled", by, hosts: ["hadoop102"], ports, open: [4999], callers: ports.slice(2), peers: [] },
          standing: { without: [], left: [1, 2, 3], support: fullSupport, mayFail: 1, elsewhere: [], leader: null },
        }) as const,
    ),
  ),
  {
    ...{
      kind: "firewalled",
      by: "firewalld",
      hosts: [],
      ports: [3888],
      open: [2888, 3888],
      callers: [1],
      peers: [2, 3],
    },
    standing: {
      without: [2, 3],
      left: [1],
      support: { ...fullSupport, have: 1 },
      mayFail: 0,
      elsewhere: [],
      leader: null,
    },
  },
  { kind: "not-listening", hosts: ["hadoop102"], ports: [2181], isUp: false },
  { kind: "not-listening", hosts: [], ports: [3888], isUp: true },
  { kind: "not-running", hosts: ["hadoop103"] },
  { kind: "other-address", name: "node2", called: "10.0.0.22", own: ["10.0.0.2"], peers: [2] },
  { kind: "unit-returns", by: "systemd" },
  { kind: "disk-full", hosts: ["zk2"], mounts: ["/"] },
  { kind: "disk-full", hosts: [], mounts: ["/", "/data"] },
  { kind: "unit-returns", by: "supervisor" },
  { kind: "unpublished", hosts: [], ports: [2888, 3888], peers: [2] },
  { kind: "unpublished", hosts: ["my-zk"], ports: [3888], peers: [] },
  ...recoverableErrorNames.flatMap((what) => [
    { kind: "mishap", what, about: "", reason: null } as const,
    { kind: "mishap", what, about: "/data/file.1", reason: "Permission denied" } as const,
    { kind: "mishap", what, about: "/data/file.1", reason: "No space left on device" } as const,
  ]),
  { kind: "probed", ports: ["election", "quorum"] },
  { kind: "probed", ports: ["client"] },
  ...(["hang-up", "refusal", "expiry", "command", "early", "admin"] as const).map(
    (what) => ({ kind: "harmless", what }) as const,
  ),
  { kind: "not-serving", isUp: true, hosts: [] },
  { kind: "not-serving", isUp: false, hosts: [] },
  { kind: "not-serving", isUp: false, hosts: ["hadoop102", "hadoop103"] },
  ...(
    [
      "leaderless",
      "refused",
      "closed",
      "silent",
      "unresolved",
      "none",
      "too-long",
      "unknown-user",
      "too-new",
      "forbidden",
    ] as const
  ).flatMap((trouble) =>
    [[], ["zk1/10.0.0.4:2181"]].map(
      (servers) => ({ kind: "client-log", trouble, servers, speaks: null, hadSession: servers.length > 0 }) as const,
    ),
  ),
  { kind: "client-log", trouble: "paused", servers: [], speaks: null, hadSession: true, pausedMs: 431_000 },
  ...(["http", "tls"] as const).map(
    (speaks) =>
      ({ kind: "client-log", trouble: "foreign", servers: ["zk1/10.0.0.4:2181"], speaks, hadSession: false }) as const,
  ),
  ...(["refused", "unreached", "silent"] as const).flatMap((trouble) =>
    [[], [2182]].map(
      (listens) => ({ kind: "client-cut-off", trouble, servers: ["zk1/10.0.0.4:2181"], listens }) as const,
    ),
  ),
  { kind: "standstill", ms: 90_000, dataMs: 90_000, left: false },
  { kind: "standstill", ms: 900_000, dataMs: 837_000, left: true },
  { kind: "standstill", ms: 900_000, dataMs: null, left: true },
  ...(["closed", "silent"] as const).map(
    (trouble) =>
      ({ kind: "client-log", trouble, servers: [], speaks: null, hadSession: true, expiredMs: 5000 }) as const,
  ),
  { kind: "no-answer", hosts: ["10.0.0.3"], ports: [2181, 3888], blocked: true },
  { kind: "no-answer", hosts: [], ports: [], blocked: false },
  { kind: "not-ready", hosts: [] },
  { kind: "not-ready", hosts: ["zookeeper-7d9f8b6c5-x2k9z"] },
  { kind: "followers-missing", host: "db7.example", synced: 2, voters: 5, mayFail: 0 },
  { kind: "followers-missing", host: "", synced: 3, voters: 5, mayFail: 1 },
  { kind: "followers-missing", host: "", synced: 3, voters: 5, mayFail: 0, isLowerBound: true },
  { kind: "client-ahead", seen: "0x500000001", own: "0x300000001" },
  { kind: "client-ahead", seen: "0x500000000", own: "0x400000001", begun: true },
  { kind: "client-ahead", seen: "0x3f1", own: "0x6b", alone: true },
  { kind: "client-ahead", seen: "0x3f1", own: "0x6b", fresh: true },
  {
    kind: "answer",
    answers: [
      { sid: 1, host: "zk1", mode: "follower", zxid: "0x900000009", leader: null },
      { sid: null, host: "db7.example", mode: "leader", zxid: null, leader: null },
      { sid: 5, host: "", mode: "leader", zxid: null, leader: null, mute: true },
      { sid: null, host: "", mode: "observer", zxid: null, leader: null },
      { sid: 4, host: "zk4", mode: "alive", zxid: null, leader: null },
      { sid: 5, host: "zk5", mode: "follower", zxid: null, leader: 3 },
    ],
  },
];
