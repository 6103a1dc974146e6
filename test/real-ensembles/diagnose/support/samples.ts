/** Findings that exercise variants of the messages. A new kind needs no sample: `testRule` runs the same checks on its cases. */
import type { Detail, Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { addressAndStatusSamples, leaderSamples, processSamples } from "./message-samples.ts";

const line = { file: "zk1.log", line: 7, at: "2026-11-22 10:00:00,000", ms: 0, text: "as it is" };
const common = { severity: "error", sids: [1, 2], evidence: [line], first: line, last: line, count: 2 } as const;

const votes = (have: number, left: number[]) =>
  ({
    without: [3],
    left,
    support: { unit: "votes", have, need: 2, of: 3 },
    mayFail: Math.max(0, have - 2),
    elsewhere: have < 2 ? [2, 3] : [],
    leader: have === 1 ? 3 : null,
  }) as const;
const groups = (have: number) =>
  ({
    without: [3],
    left: [1, 2],
    support: { unit: "groups", have, need: 2, of: 3 },
    mayFail: 0,
    elsewhere: [],
    leader: null,
  }) as const;

const setup = { id: "ZOO_SERVER_ID", list: "ZOO_SERVERS", isIdSet: true, isListSet: true, isNumbered: true };

const handshake = {
  kind: "tls",
  peer: 3,
  peers: [3],
  address: "zk3:3888",
  standing: votes(2, [1, 2]),
} as const;

const details: readonly Detail[] = [
  ...[{ sid: 3, zxid: "0x200000003" }, null].flatMap((holder) => [
    { kind: "data-lost", lost: [{ sid: 1, had: "0x100000003", now: "0x0" }], holder } as const,
    {
      kind: "data-lost",
      lost: [
        { sid: 1, had: "0x100000003", now: "0x0" },
        { sid: 2, had: "0x100000004", now: "0x0" },
      ],
      holder,
    } as const,
  ]),
  { kind: "overwritten", had: "0x5", leader: 3, taken: "0x0", isCut: false },
  { kind: "overwritten", had: "0x200000015", leader: 1, taken: "0x100000006", isCut: true },
  { kind: "log-copy", files: [{ file: "a.log.gz", of: "a.log" }] },
  {
    kind: "other-times",
    spans: [
      { sid: 1, from: "2026-11-20 10:00:00,000", to: "2026-11-20 11:00:00,000" },
      { sid: 2, from: "2026-11-22 10:00:00,000", to: "2026-11-22 10:10:00,000" },
    ],
  },
  {
    kind: "log-copy",
    files: [
      { file: "a.log.gz", of: "a.log" },
      { file: "b.log.gz", of: "b.log" },
    ],
  },
  ...(["refused", "timeout", "no-route", "other"] as const).flatMap((cause) =>
    [votes(2, [1, 2]), votes(1, [1]), votes(0, []), groups(1), groups(2), groups(3)].flatMap((standing) =>
      [true, false].map(
        (peerRuns) =>
          ({
            ...{ kind: "unreachable", peer: 3, peers: [3], address: "zk3:3888", cause, peerRuns, standing },
            movedTo: peerRuns && cause === "timeout" ? "zk3/10.0.0.9:3888" : null,
          }) as const,
      ),
    ),
  ),
  {
    kind: "unreachable",
    peer: 1,
    peers: [1],
    address: "zk1/10.0.0.1:3888",
    cause: "no-route",
    peerRuns: true,
    movedTo: "zk1/10.0.0.9:3888",
    uncalled: { sids: [1], by: [3, 4] },
    standing: votes(2, [1, 2]),
  },
  {
    kind: "unreachable",
    peer: 1,
    peers: [1],
    address: "zk1/10.0.0.1:3891",
    cause: "refused",
    peerRuns: true,
    movedTo: null,
    port: 3981,
    standing: votes(2, [2, 3]),
  },
  {
    kind: "unreachable",
    peer: 1,
    peers: [1, 2, 3],
    address: "zk1/10.0.3.6:3888",
    cause: "refused",
    peerRuns: true,
    movedTo: null,
    fronted: true,
    standing: votes(0, []),
  },
  {
    kind: "unreachable",
    peer: 2,
    peers: [2],
    address: "zk2/127.0.1.1:3888",
    cause: "refused",
    peerRuns: false,
    movedTo: null,
    standing: votes(0, []),
  },
  {
    kind: "unreachable",
    peer: 1,
    peers: [1, 2],
    address: "zk1:3888",
    cause: "refused",
    peerRuns: false,
    movedTo: null,
    standing: votes(0, []),
  },
  {
    kind: "unresolved",
    peer: 3,
    peers: [3],
    host: "zk3",
    hosts: ["zk3"],
    unanswered: false,
    standing: votes(3, [1, 2, 4]),
  },
  {
    kind: "unresolved",
    peer: 1,
    peers: [1, 3],
    host: "zk-0.zk.prod.svc",
    hosts: ["zk-0.zk.prod.svc", "zk-2.zk.prod.svc"],
    unanswered: false,
    standing: votes(1, [2]),
  },
  {
    kind: "unresolved",
    peer: null,
    peers: [],
    host: "zk3",
    hosts: ["zk3"],
    unanswered: false,
    standing: { ...votes(3, [1]), without: [] },
  },
  ...(["plain", "version", "other"] as const).map((problem) => ({ ...handshake, problem, certificate: null })),
  ...(["untrusted", "refused", "name", "time"] as const).flatMap((problem) => [
    { ...handshake, problem, certificate: { of: [3], by: [1, 2], ends: null, begins: null } },
    { ...handshake, problem, certificate: { of: [2, 3], by: [1], ends: "2026-11-22", begins: null } },
    { ...handshake, problem, certificate: { of: [], by: [], ends: null, begins: "2026-11-22" } },
  ]),
  { kind: "server-down", since: "09:53:45", until: null, standing: votes(2, [1, 2]) },
  { kind: "server-down", since: "09:53:45", until: "09:54:45", standing: votes(2, [1, 2]) },
  { kind: "server-down", since: null, until: null, standing: votes(3, [1, 2, 4]) },
  { kind: "server-down", since: null, until: null, standing: groups(2) },
  ...[null, 18_000].flatMap((silentMs) => [
    { kind: "one-way", peers: [3], peer: 3, mutual: false, silentMs, isHeard: false, longestWaitMs: 60_000 } as const,
    { kind: "one-way", peers: [3], peer: 3, mutual: false, silentMs, isHeard: true, longestWaitMs: 0 } as const,
    { kind: "one-way", peers: [2], peer: 2, mutual: true, silentMs, isHeard: false, longestWaitMs: 0 } as const,
  ]),
  {
    kind: "one-way",
    peer: 2,
    peers: [2, 3],
    mutual: true,
    silentMs: null,
    isHeard: false,
    longestWaitMs: 0,
  },
  {
    kind: "partition",
    leader: 5,
    groups: [
      [1, 5],
      [2, 3, 4],
    ],
    halved: false,
  },
  {
    kind: "partition",
    leader: 4,
    groups: [
      [3, 4],
      [1, 2],
    ],
    halved: true,
  },
  {
    kind: "partition",
    leader: null,
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
    halved: false,
  },
  { kind: "wildcard-address", peer: null, peers: [], proven: true },
  { kind: "wildcard-address", peer: null, peers: [], proven: true, spreads: true },
  { kind: "wildcard-address", peer: 3, peers: [3, 4], proven: true },
  { kind: "wildcard-address", peer: 3, peers: [3], proven: false },
  { kind: "bad-greeting", version: "1", speaks: null },
  { kind: "bad-greeting", version: null, speaks: null },
  { kind: "bad-greeting", version: null, speaks: "ipv6" },
  { kind: "bad-greeting", version: "-65535", speaks: "newer" },
  { kind: "bad-greeting", version: "-65536", speaks: "much-newer" },
  ...(["http", "tls", "ssh", "text"] as const).map(
    (speaks) => ({ kind: "bad-greeting", version: "7", speaks }) as const,
  ),
  { kind: "znodes-differ", hosts: [], nodes: 5, usual: 7, zxid: "0x500000002" },
  { kind: "znodes-differ", hosts: ["zk1.lan"], nodes: 5, usual: 7, zxid: "0x500000002" },
  { kind: "not-in-list", id: 4, ids: [4], listed: [1, 2, 3] },
  { kind: "not-in-list", id: 4, ids: [4], listed: [1, 2, 3], removed: true },
  { kind: "not-in-list", id: 4, ids: [4], listed: [1, 2, 3], refused: true },
  { kind: "not-in-list", id: 4, ids: [4], listed: [] },
  ...[0, 1].map(
    (from) =>
      ({
        ...{ kind: "not-in-list", id: 0, ids: [0], listed: [1, 2, 3] },
        pods: { set: "zk", count: 3, from, wanted: 1 },
      }) as const,
  ),
  { kind: "not-in-list", id: 4, ids: [4, 7], listed: [1, 2, 3], setup },
  { kind: "not-in-list", id: 4, ids: [4], listed: [1, 2, 3], setup: { ...setup, isNumbered: false } },
  { kind: "duplicate-sid", how: "files", files: ["a", "b"], free: [2], setup },
  ...(["logs", "files", "connection"] as const).map(
    (how) => ({ kind: "duplicate-sid", how, files: ["a.log", "b.log"], free: how === "files" ? [3] : [] }) as const,
  ),
  { kind: "myid-missing", cut: false },
  { kind: "myid-missing", cut: true },
  { kind: "myid-not-number", found: "one" },
  { kind: "myid-not-number", found: "ï»¿1" },
  { kind: "myid-not-number", found: "" },
  { kind: "myid-not-number", found: "zk-0", variable: "ZOO_MY_ID", field: "metadata.name" },
  ...(
    [
      "client-port",
      "port",
      "number",
      "line",
      "no-file",
      "template",
      "addresses",
      "class",
      "folder",
      "unreadable",
      "service-link",
      "nobody",
      "other",
    ] as const
  ).map((problem) => ({ kind: "invalid-config", reason: "initLimit is not set", problem }) as const),
  ...(
    [
      ...([
        "sources",
        "old-java",
        "no-java",
        "jars",
        "jaas",
        "kdc",
        "cgroups",
        "option",
        "agent",
        "agent-port",
      ] as const),
      ...([
        "cpu",
        "shell",
        "script",
        "ordinal",
        "running",
        "missing",
        "program",
        "variable",
        "quotes",
        "output",
        "daemon",
        "name-taken",
        "supervisor",
        "own-name",
        "authority",
        "large-id",
        "other",
      ] as const),
    ] as const
  ).map((problem) => ({ kind: "aborted", reason: "Unable to run quorum server", problem }) as const),
  ...[
    { image: "", path: "" },
    { image: "zookeeper:3.4.13", path: "/apache-zookeeper-*" },
  ].map((unfit) => ({ kind: "aborted", reason: "no main class", problem: "sources", unfit }) as const),
  ...["", "infra"].map(
    (namespace) =>
      ({
        ...({ kind: "scaled-down", set: "zk", namespace, count: 1, wanted: 3, missing: [2, 3] } as const),
        standing: votes(1, [1]),
      }) as const,
  ),
  ...(["changed", "elsewhere", "unknown"] as const).flatMap((how) =>
    ["", "zk3"].map((host) => ({ kind: "id-not-read", host, file: 3, how }) as const),
  ),
  { kind: "addresses-exchanged", peers: [2, 3] },
  { kind: "ids-moved", hosts: [{ host: "zk1", id: 2, wanted: 1 }] },
  {
    kind: "ids-moved",
    hosts: [
      { host: "zk-0", id: 2, wanted: 1 },
      { host: "zk-1", id: 1, wanted: 2 },
    ],
  },
  { kind: "cannot-bind", port: "election", address: "zk-0.zk.mq.svc.x/10.0.0.1:3888", inUse: false, why: "foreign" },
  { kind: "cannot-bind", port: "election", address: "zk-0.zk.mq.svc.x:3888", inUse: false, why: "unresolved" },
  { kind: "cannot-bind", port: "election", address: "", inUse: false, why: "other" },
  { kind: "cannot-bind", port: "client", address: "0.0.0.0/0.0.0.0:218", inUse: false, why: "denied" },
  { kind: "cannot-bind", port: "election", address: "zoo1/10.0.0.1:3888", inUse: false, why: "foreign" },
  { kind: "cannot-bind", port: "election", address: "zoo1/10.0.0.1:3888", inUse: false, why: "foreign", swapped: true },
  { kind: "cannot-bind", port: "election", address: "", inUse: false, why: "foreign", unset: "ZOO_MY_ID" },
  { kind: "cannot-bind", port: "client", address: "", inUse: true, why: "in-use", serves: true },
  { kind: "cannot-bind", port: "client", address: "", inUse: true, why: "in-use", loner: "zookeeper.out" },
  ...[
    { apart: { list: "ZOO_SERVERS" } },
    { services: { names: ["a", "b"], list: "ZOO_SERVERS", id: "ZOO_MY_ID" } },
  ].map(
    (remedy) =>
      ({
        ...{ kind: "cannot-bind", port: "election", address: "192.0.2.7:3888", inUse: false, why: "foreign" },
        ...remedy,
      }) as const,
  ),
  ...(
    [
      "epoch-large",
      "current-epoch",
      "accepted-epoch",
      "no-snapshot",
      "cut-short",
      "too-long",
      "newer",
      "mixed-up",
      "uncut",
      "log",
      "snapshot",
      "epoch-file",
      "inconsistent",
      "gap",
      "other",
    ] as const
  ).map((problem) => ({ kind: "database", problem, reason: "reason" }) as const),
  { kind: "database", problem: "no-snapshot", reason: "reason", leader: 3 },
  { kind: "database", problem: "cut-short", reason: "reason", empty: ["log.5"] },
  { kind: "data-hole", after: "0x100000002", upTo: "0x100000005" },
  ...(["no-snapshot", "log", "snapshot", "gap"] as const).map(
    (problem) => ({ kind: "database", problem, reason: "reason", alone: true }) as const,
  ),
  {
    kind: "no-quorum",
    looking: [1],
    missing: (
      ["refused", "timeout", "no-route", "other", "unresolved", "tls", "exited", "silent", "mute", "unheard"] as const
    ).map((why, at) => ({ sid: at + 2, why })),
    support: { unit: "votes", have: 1, need: 5, of: 9 },
    ms: 90_000,
    perhaps: [2, 3, 4, 5, 6],
  },
  ...(["no-route", "timeout"] as const).map(
    (why) =>
      ({
        ...{ kind: "no-quorum", looking: [1], missing: [{ sid: 2, why }], support: votes(1, []).support, ms: 90_000 },
        ...{ perhaps: [], unwalled: true, pinged: why === "timeout" ? "none" : "all" },
      }) as const,
  ),
  { kind: "no-quorum", looking: [1, 2], missing: [], support: votes(2, []).support, ms: 15_000, perhaps: [] },
  {
    kind: "no-quorum",
    looking: [1, 2],
    missing: [{ sid: 3, why: "local" }],
    support: groups(1).support,
    ms: 120_000,
    perhaps: [],
  },
  {
    kind: "no-quorum",
    looking: [1],
    missing: [],
    support: { unit: "votes", have: 1, need: 1, of: 1 },
    ms: 15_000,
    perhaps: [],
  },
  {
    ...{ kind: "no-quorum", looking: [1], missing: [{ sid: 2, why: "mute" }], support: votes(1, []).support },
    ...{ ms: 90_000, perhaps: [] },
  },
  {
    kind: "no-quorum",
    looking: [4, 5],
    missing: [1, 2, 3].map((sid) => ({ sid, why: "refused" })),
    support: { unit: "votes", have: 0, need: 2, of: 3 },
    ms: 15_000,
    perhaps: [],
  },
  ...[true, false].flatMap((isStatic) =>
    [3, 4].map(
      (sid) =>
        ({
          ...{ kind: "no-quorum", looking: [sid], missing: [{ sid: 1, why: "refused" }], ms: 15_000, perhaps: [] },
          ...{ support: votes(4 - sid, []).support, voteless: { sids: [4], isStatic } },
        }) as const,
    ),
  ),
  { kind: "left-out", leader: 3, ms: 20_000, why: null },
  { kind: "left-out", leader: 3, ms: 20_000, why: { is: "old-list", removed: [1, 2] } },
  { kind: "left-out", leader: null, ms: 20_000, why: null },
  { kind: "no-vote", leader: 3, isStatic: true },
  { kind: "no-vote", leader: 3, isStatic: false },
  { kind: "observer-counted", leader: 3 },
  { kind: "left-out", leader: 3, ms: 60_000, why: { is: "waits", asksInMs: 25_000 } },
  ...[3, null].map((leader) => ({ kind: "left-out", leader, ms: 30_000, why: { is: "leads" } }) as const),
  {
    kind: "left-out",
    leader: 3,
    ms: 60_000,
    why: {
      is: "rounds",
      rounds: [
        { sid: 2, round: 8 },
        { sid: 3, round: 7 },
      ],
    },
  },
  ...[[], [5], [5, 6]].map(
    (unheard) =>
      ({ kind: "left-out", leader: 3, ms: 60_000, why: { is: "few", followers: unheard, unheard } }) as const,
  ),
  ...[[], [1]].map(
    (late) =>
      ({ kind: "never-synchronised", synced: null, need: 3, deaf: [], late, deserted: { by: [2], to: 4 } }) as const,
  ),
  ...[[3], [], null].flatMap((synced) => [
    { kind: "never-synchronised", synced, need: 2, deaf: synced ?? [], late: synced ? [] : [1, 2] } as const,
    { kind: "quorum-lost", synced, need: 2, late: synced === null } as const,
  ]),
  ...(
    [
      "read-timeout",
      "unreachable",
      "leader-older",
      "no-address",
      "unresolved",
      "closed",
      "too-long",
      "tls",
      "gap",
      "other",
    ] as const
  ).flatMap((cause) =>
    [true, false].map(
      (wildcard) =>
        ({
          kind: "cannot-follow",
          leader: 3,
          address: "",
          cause,
          newer: false,
          wildcard,
          observes: wildcard,
          reason: "reason",
        }) as const,
    ),
  ),
  ...(
    [
      ["", "leader-older"],
      ["zk3/10.0.0.3:2888", "unreachable"],
      ["0.0.0.0:2888", "unreachable"],
    ] as const
  ).map(
    ([address, cause]) =>
      ({
        kind: "cannot-follow",
        leader: 3,
        address,
        cause,
        newer: true,
        wildcard: false,
        observes: false,
        reason: "reason",
      }) as const,
  ),
  {
    ...{ kind: "cannot-follow", leader: 3, address: "zk3/10.0.0.33:2888", cause: "unreachable", reason: "" },
    ...{ newer: false, wildcard: false, observes: false, elsewhere: { name: "zk3", address: "10.0.0.3" } },
  },
  ...[[], [2888]].map(
    (ports) =>
      ({
        ...{ kind: "cannot-follow", leader: null, address: "", cause: "unreachable", reason: "" },
        ...{ newer: false, wildcard: false, observes: false, elected: [2, 3], ports },
      }) as const,
  ),
  { kind: "leader-silent", leader: null },
  { kind: "leader-silent", leader: 3 },
  { kind: "leader-silent", leader: 3, observed: true },
  { kind: "leader-silent", leader: 3, alone: true, ticks: 2 },
  ...[
    { followers: [], hosts: [], ended: false, late: false, mutual: false },
    { followers: [1], hosts: [], ended: false, late: false, mutual: false },
    { followers: [1, 4], hosts: [], ended: false, late: false, mutual: true },
    { followers: [1], hosts: [], ended: false, late: false, loading: true as const, mutual: false },
    { followers: [], hosts: ["10.0.0.4"], ended: false, late: true, mutual: false },
    { followers: [1], hosts: ["10.0.0.4"], ended: true, late: false, mutual: false },
  ].map((detail) => ({ kind: "follower-silent", ...detail }) as const),
  { kind: "follower-returns", follower: 4 },
  ...["", "EOFException"].map((reason) => ({ kind: "follower-returns", follower: 4, reason }) as const),
  { kind: "slow-disk", longestMs: 3932, lost: null },
  { kind: "slow-disk", longestMs: 932, lost: { leader: 1, at: "10:00:00" } },
  { kind: "ahead-of-leader", reason: "reason" },
  ...(["sender", "vote", "target", "leader"] as const).map(
    (how) => ({ kind: "members-disagree", stranger: 4, how }) as const,
  ),
  { kind: "members-disagree", stranger: 1, how: "vote" },
  { kind: "members-disagree", stranger: 4, how: "vote", twoLeaders: false },
  { kind: "repeated-elections", elections: 5, withinMs: 400_000, triggers: [], slowDisks: [] },
  {
    kind: "repeated-elections",
    elections: 5,
    withinMs: 400_000,
    triggers: [
      { reason: "leader-lost", times: 3 },
      { reason: "leader-silent", times: 2 },
    ],
    slowDisks: [2],
  },
  { kind: "zxid-rollover" },
  { kind: "voter-left" },
  { kind: "command-blocked", commands: ["mntr", "ruok"], probed: false },
  { kind: "command-blocked", commands: ["ruok"], probed: true },
  ...(["ZOO_4LW_COMMANDS_WHITELIST", "KAFKA_OPTS", "fourlwCommandsWhitelist"] as const).map(
    (variable) => ({ kind: "command-blocked", commands: ["mntr", "ruok"], probed: false, variable }) as const,
  ),
  { kind: "client-refused", plain: false },
  { kind: "client-refused", plain: true },
  ...(["server", "client"] as const).flatMap((by) =>
    (["untrusted", "refused", "name", "time", "version", "missing", "other"] as const).map(
      (problem) =>
        ({
          ...{ kind: "client-refused", plain: false },
          tls: { problem, by, ends: by === "server" ? "2026-03-09" : null, begins: null, reason: "reason" },
        }) as const,
    ),
  ),
  ...[
    { problem: "time", begins: "2026-03-09", reason: "reason" } as const,
    { problem: "other", begins: null, reason: null } as const,
  ].map((one) => ({ kind: "client-refused", plain: false, tls: { by: "server", ends: null, ...one } }) as const),
  { kind: "too-many-connections", clients: ["10.0.0.7"], limit: 60 },
  { kind: "too-many-connections", clients: ["10.0.0.7", "0:0:0:0:0:0:0:1"], limit: 60 },
  { kind: "bad-server-line", key: "server.1", value: "zk1:2888", keys: ["server.1"], bare: false },
  {
    kind: "bad-server-line",
    key: "server.1",
    value: "2001:db8::1:2888:3888",
    keys: ["server.1", "server.2"],
    bare: true,
  },
  ...["zk1:2888:3888,zk2:2888:3888", "zk1:2888:3888;server.2=zk2:2888:3888"].map(
    (value) => ({ kind: "bad-server-line", key: "server.1", value, keys: ["server.1"], bare: false }) as const,
  ),
  { kind: "misread-key", key: "initLimit", keys: ["initLimit"], read: "ï»¿initLimit" },
  { kind: "misread-key", key: "clientPort", keys: ["clientPort"], read: "ClientPort" },
  { kind: "misread-key", key: "server.2", keys: ["server.2"], read: "sever.2" },
  { kind: "misread-key", key: "server.1", keys: ["server.1"], read: "Â\u00a0server.1" },
  { kind: "misread-key", key: "initLimit", keys: ["initLimit", "syncLimit"], read: "InitLimit" },
  ...[["tickTime"], ["tickTime", "initLimit"]].flatMap((keys) =>
    (["number", "switch", "path", "text"] as const).flatMap((want) =>
      [true, false].map(
        (comment) => ({ kind: "misread-value", key: "tickTime", keys, read: "2000 # ms", want, comment }) as const,
      ),
    ),
  ),
  { kind: "misplaced-line", key: "server.1", keys: ["server.1", "server.2"] },
  { kind: "line-ends" },
  { kind: "id-twice", id: 2, times: 2, alone: false },
  { kind: "id-twice", id: 1, times: 3, alone: true },
  ...(["missing", "role", "address"] as const).map(
    (how) => ({ kind: "members-differ", id: 3, ids: [3], how, files: ["zoo.cfg"] }) as const,
  ),
  { kind: "members-differ", id: 1, ids: [1, 2, 3], how: "address", files: ["zoo.cfg"] },
  { kind: "members-differ", id: 1, ids: [1, 2, 3], how: "address", files: ["zoo.cfg"], ports: true },
  {
    ...{ kind: "members-differ", id: 3, ids: [3, 4], how: "id", files: ["zoo.cfg"] },
    ...{ renamed: [{ host: "zk3", id: 4, other: 3 }], right: "server.3=zk3:2888:3888" },
  },
  {
    ...{ kind: "members-differ", id: 0, ids: [0, 1, 2], how: "id", files: ["zoo.cfg"] },
    renamed: [0, 1].map((id) => ({ host: `zk${id + 1}`, id, other: id + 1 })),
  },
  {
    ...{ kind: "members-differ", id: 1, ids: [1], how: "address", files: ["zoo.cfg"] },
    right: "server.1=zk1:2888:3888",
    standing: votes(2, [2, 3]),
  },
  {
    kind: "port-collision",
    host: "zk1",
    port: 2888,
    uses: [
      { id: 1, what: "quorum" },
      { id: null, what: "client" },
      { id: 2, what: "election" },
    ],
  },
  ...[[1], [1, 2, 3]].map(
    (lines) => ({ kind: "port-collision", host: "zk1", port: 2888, uses: [{ id: 1, what: "quorum" }], lines }) as const,
  ),
  { kind: "tiny-ensemble", participants: 1 },
  { kind: "tiny-ensemble", participants: 2 },
  { kind: "even-ensemble", participants: 4, need: 3, mayFail: 1 },
  { kind: "observer-votes" },
  { kind: "observer-untold" },
  { kind: "groupless", ids: [3] },
  { kind: "weightless-group", group: 2, ids: [3, 4] },
  {
    ...{ kind: "pods-unnamed", why: "selector", set: "zk", service: "zk-hs", wanted: "app: zk", has: "app: zoo" },
    ...{ ids: [1, 2], hosts: ["zk-0.zk-hs", "zk-1.zk-hs"] },
  },
  {
    ...{ kind: "pods-unnamed", why: "selector", set: "zk", service: "zk-hs", wanted: "app: zk", has: "" },
    ...{ ids: [], hosts: [] },
  },
  {
    ...{ kind: "pods-unnamed", why: "service", set: "zk", service: "zk-hs", wanted: "zk", has: "zk-hs" },
    ...{ ids: [1], hosts: ["zk-0.zk"] },
  },
  {
    ...{ kind: "pods-unnamed", why: "address", set: "zk", service: "zk", wanted: "", has: "" },
    ...{ ids: [1], hosts: ["zk-0.zk"] },
  },
  { kind: "no-such-host", ids: [2], hosts: ["zookeeper2"], self: false, contained: true, known: ["zoo1", "zoo2"] },
  { kind: "no-such-host", ids: [1, 2], hosts: ["localhost"], self: true, contained: true, known: ["zoo1", "zoo2"] },
  { kind: "no-such-host", ids: [1, 2], hosts: ["localhost"], self: true, contained: true, known: [] },
  { kind: "no-such-host", ids: [1, 2], hosts: ["zk1", "zk2"], self: false, contained: true, known: [] },
  { kind: "no-such-host", ids: [2, 3], hosts: ["0.0.0.0"], self: true, contained: false, known: [] },
  { kind: "short-ticks", tickMs: 2, ms: 10 },
  { kind: "ticks-differ", tickMs: 150, otherTickMs: 2000, timeoutMs: 750 },
  ...(
    [
      "zero",
      "port-range",
      "peer-type",
      "election-algorithm",
      "needs",
      "session-timeouts",
      "client-address",
      "no-voter",
      "one-voter",
      "several-addresses",
      "group-twice",
      "group-member",
      "no-data-dir",
    ] as const
  ).map((problem) => ({ kind: "refused-setting", problem, key: "syncLimit", value: "1", other: "2" }) as const),
  ...(
    [
      "list-format",
      "bare-addresses",
      "client-port-suffix",
      "empty-entry",
      "line-break",
      "several-lines",
      "no-client-port",
      "no-id",
    ] as const
  ).map(
    (problem) =>
      ({
        kind: "bad-variable",
        problem,
        name: "ZOO_SERVERS",
        id: "ZOO_MY_ID",
        containers: ["zk1"],
        addresses: [],
      }) as const,
  ),
  { kind: "groupless", ids: [1, 2, 3], weightsOnly: true },
  { kind: "ignored-variable", name: "ZOO_MY_ID", wanted: "ZOOKEEPER_SERVER_ID", isRequired: true },
  { kind: "no-such-host", ids: [3], hosts: ["zk1", "zk2"], self: false, contained: true, known: [], isolated: ["zk3"] },
  { kind: "long-limit", key: "syncLimit", keys: ["syncLimit"], ticks: 2000, ms: 4_000_000 },
  { kind: "long-limit", key: "initLimit", keys: ["initLimit", "syncLimit"], ticks: 2000, ms: 4_000_000 },
  { kind: "shared-folder", folder: "/data" },
  { kind: "no-server-list", hosts: ["zk1", "zk2"], id: "", list: "" },
  ...(["service", "Deployment", "StatefulSet"] as const).flatMap((as) => {
    const scaled = { as, name: "zk" };
    const setup = {
      id: "ZOO_MY_ID",
      list: "ZOO_SERVERS",
      commands: "",
      isIdSet: true,
      isListSet: true,
      isNumbered: false,
    };
    return [
      { kind: "no-server-list", hosts: ["zk"], id: "", list: "", scaled } as const,
      { kind: "duplicate-sid", how: "files", files: ["a", "b"], free: [], setup, scaled } as const,
    ];
  }),
  { kind: "no-server-list", hosts: ["zk1", "zk2"], id: "ZOO_SERVER_ID", list: "ZOO_SERVERS" },
  { kind: "no-server-list", hosts: ["zk1", "zk2"], id: "ZOOKEEPER_SERVER_ID", list: "ZOOKEEPER_SERVERS" },
  { kind: "host-port", addresses: ["zk2:2182"], port: 2181 },
  { kind: "ignored-variable", name: "ZOO_MY_ID", wanted: "ZOO_SERVER_ID" },
  { kind: "ignored-variable", name: "ZOOKEEPER_SERVERS", wanted: "ZOO_SERVERS" },
  {
    ...{ kind: "ignored-variable", name: "ZOO_SERVER_1", wanted: "ZOO_SERVERS" },
    servers: { names: ["ZOO_SERVER_1", "ZOO_SERVER_2"], places: ["zk1:2888:3888", "zk2:2888:3888"], id: "ZOO_MY_ID" },
  },
  { kind: "setting-missing", key: "initLimit", keys: ["initLimit"] },
  { kind: "setting-missing", key: "initLimit", keys: ["initLimit", "syncLimit"] },
  { kind: "commands-closed", allowed: [] },
  { kind: "commands-closed", allowed: ["ruok"] },
  ...processSamples,
  ...leaderSamples,
  ...addressAndStatusSamples,
];

/** The kinds of finding that can occur without a known server. */
const kindsWithoutServer: ReadonlySet<Finding["kind"]> = new Set([
  ...(["myid-missing", "myid-not-number", "invalid-config", "aborted", "cannot-bind", "database"] as const),
  ...(["misread-key", "misread-value", "misplaced-line"] as const),
  ...(["bad-server-line", "id-twice", "members-differ", "port-collision", "setting-missing"] as const),
  ...(["tiny-ensemble", "even-ensemble", "observer-votes", "groupless", "weightless-group"] as const),
  ...(["ended", "out-of-memory", "key-store", "stand-alone", "no-client-port", "empty-dynamic"] as const),
  ...(["tls-differs", "answer", "not-serving", "commands-closed"] as const),
]);

/** Each sample with several servers, with one, as a warning, and with no server if its kind allows that. */
export const samples: readonly Finding[] = details.flatMap((detail) => [
  { ...common, ...detail },
  { ...common, count: 1, sids: [1], ...detail },
  { ...common, severity: "warning", ...detail },
  ...(kindsWithoutServer.has(detail.kind) ? [{ ...common, sids: [], ...detail }] : []),
]);
