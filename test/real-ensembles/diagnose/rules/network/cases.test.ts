import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import {
  followerEntries,
  leaderEntries,
  looking,
  lostLeaderEntry,
  serverLog,
  srvr,
  stillLooking,
  terminal,
  threeServers,
} from "../../support/case-inputs.ts";
import {
  cfg,
  type LogEntry,
  logOf,
  notificationEntry,
  refusedEntry,
  timedOutEntry,
} from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";
import { diagnoseFiles, testRule } from "../../support/test-rule.ts";

const callFails = (exception: string) =>
  serverLog(1, [0, "Cannot open channel to 3 at election address zk3:3888", exception]);

/** Four LOOKING servers. Each one receives votes only from its own group. */
const splitInto = (...groups: readonly (readonly number[])[]) => ({
  "zoo.cfg": cfg([1, 2, 3, 4]),
  ...Object.fromEntries(groups.flatMap((group) => group.map((sid) => [`zk${sid}.log`, hearsOnly(sid, group)]))),
});

function hearsOnly(sid: number, peers: readonly number[]): string {
  const votes = [0.2, 6, 12, 19].flatMap((seconds) =>
    peers.map((peer) => notificationEntry(seconds, peer, "LOOKING", Math.max(...peers))),
  );
  return logOf(sid, looking, [0.1, `New election. My id = ${sid}, proposed zxid=0x0`], ...votes, [
    20,
    "Notification time out: 12800 ms",
  ]);
}

const openPorts = (ports: string) => terminal("[root@zk2 ~]# firewall-cmd --list-ports", ports);
const hostsFileAndAddress = (own: string) =>
  terminal(
    "[root@zk1 ~]# cat /etc/hosts",
    "10.0.0.2 zk2",
    "[root@zk2 ~]# ip addr",
    `    inet ${own}/24 scope global eth0`,
  );
const ownHostsEntry = (address: string) =>
  terminal("[root@zk1 ~]# cat /etc/hosts", "127.0.0.1 localhost", `${address} zk1`, "10.0.0.2 zk2");
const broken = (seconds: number): LogEntry => [
  seconds,
  "Connection broken for id 1, my id = 2, error = ",
  "java.io.EOFException",
];
const listening = (...rows: readonly string[]) =>
  terminal("[root@zk1 ~]# ss -ltnp | grep 2181", ...rows, "[root@zk1 ~]# ");
const thirdConfig = (text: string) => ({ "a/zoo.cfg": threeServers, "b/zoo.cfg": threeServers, "c/zoo.cfg": text });

testRule("wildcard-address", {
  valid: [
    {
      name: "the server listens on all addresses through quorumListenOnAllIPs",
      files: thirdConfig(cfg([1, 2, 3], "quorumListenOnAllIPs=true")),
    },
  ],
  invalid: [
    {
      name: "a server has 0.0.0.0 in its own server line",
      files: thirdConfig(threeServers.replace("zk3:", "0.0.0.0:")),
      finding: { severity: "note", sids: [3] },
    },
  ],
});

testRule("unreachable", {
  valid: [
    {
      name: "the peer refuses one connection and then leads",
      files: serverLog(1, looking, refusedEntry(0.1, 3), ...followerEntries.slice(1)),
    },
  ],
  invalid: [
    {
      name: "connections to a peer keep timing out",
      files: serverLog(1, timedOutEntry(0, 3), timedOutEntry(20, 3), timedOutEntry(40, 3)),
      finding: { severity: "warning", sids: [1], peers: [3], cause: "timeout" },
    },
  ],
});

testRule("unresolved", {
  valid: [
    {
      name: "the name resolves and the connection is refused",
      files: callFails("java.net.ConnectException: Connection refused"),
    },
  ],
  invalid: [
    {
      name: "the name of a peer does not resolve",
      files: callFails("java.net.UnknownHostException: zk3"),
      finding: { severity: "error", sids: [1], peers: [3], hosts: ["zk3"] },
    },
  ],
});

testRule("one-way", {
  valid: [
    {
      name: "two servers receive each other's votes",
      files: { "zk2.log": hearsOnly(2, [2, 3]), "zk3.log": hearsOnly(3, [2, 3]) },
    },
  ],
  invalid: [
    {
      name: "votes between two servers arrive in only one direction",
      files: { "zoo.cfg": threeServers, "zk2.log": hearsOnly(2, [2]), "zk3.log": hearsOnly(3, [2, 3]) },
      finding: { severity: "error", mutual: false },
      explains: ["no-quorum"],
    },
  ],
});

sampleEach([
  ["a former leader hears nobody", { "zoo.cfg": threeServers, "zk3.log": hearsOnly(3, [3]) }],
  ["votes arrive in one direction", { "zk2.log": hearsOnly(2, [2]), "zk3.log": hearsOnly(3, [2, 3]) }],
  ["two servers do not hear each other", { ...splitInto([1, 2, 3], [4]), "zk1.log": hearsOnly(1, [1]) }],
  ["two halves do not hear each other", splitInto([1, 2], [3, 4])],
])("without a failed connection, advice about firewalls also names the server lists: %s", async (_, files) => {
  const { out } = await run(["diagnose", ...Object.keys(files)], { files });
  const paragraphs = out.split("\n\n").map((one) => one.replace(/\s+/g, " "));
  const aboutFirewalls = paragraphs.filter((one) => one.includes("firewall"));
  expect(aboutFirewalls).not.toEqual([]);
  for (const paragraph of aboutFirewalls) expect(paragraph).toContain("Compare the server lines");
});

test("the network is not blamed for the lost votes of a server that the others no longer list", async () => {
  const ignored = logOf(2, [20, "Ignoring notification for non-cluster member sid 3 from sid 1"]);
  const files = { "zk2.log": hearsOnly(2, [2]) + ignored, "zk3.log": hearsOnly(3, [2, 3]) };
  const { findings, explained } = await diagnoseFiles(files);
  expect(findings.map(({ kind }) => kind)).toEqual(["members-disagree"]);
  expect(explained.map(({ kind }) => kind)).toContain("one-way");
});

testRule("partition", {
  valid: [{ name: "all servers receive votes from each other", files: splitInto([1, 2, 3, 4]) }],
  invalid: [
    {
      name: "two halves of the ensemble receive no votes from each other",
      files: splitInto([1, 2], [3, 4]),
      finding: {
        severity: "error",
        groups: [
          [1, 2],
          [3, 4],
        ],
        halved: true,
      },
      explains: ["no-quorum", "one-way"],
    },
  ],
});

testRule("firewalled", {
  valid: [{ name: "the firewall allows all ports", files: openPorts("2181/tcp 2888/tcp 3888/tcp") }],
  invalid: [
    {
      name: "the firewall allows only the client port",
      files: openPorts("2181/tcp"),
      finding: { severity: "warning", sids: [2], by: "firewalld", ports: [2888, 3888] },
    },
  ],
});

testRule("other-address", {
  valid: [{ name: "/etc/hosts has the address of the peer", files: hostsFileAndAddress("10.0.0.2") }],
  invalid: [
    {
      name: "/etc/hosts gives a server an address that the server does not have",
      files: hostsFileAndAddress("10.0.0.12"),
      finding: { severity: "error", name: "zk2", called: "10.0.0.2", own: ["10.0.0.12"] },
    },
  ],
});

testRule("loopback", {
  valid: [
    {
      name: "a host resolves its name to its network address",
      files: { ...ownHostsEntry("10.0.0.1"), "status.txt": srvr("zk2", "leader") },
    },
  ],
  invalid: [
    {
      name: "a host resolves its name to a loopback address",
      files: ownHostsEntry("127.0.1.1"),
      finding: { severity: "error", addresses: ["zk1/127.0.1.1"] },
    },
  ],
});

testRule("ends-at-once", {
  valid: [
    {
      name: "one connection ends and the server then follows",
      files: serverLog(2, looking, broken(0.1), ...followerEntries.slice(1)),
    },
  ],
  invalid: [
    {
      name: "every connection to a peer ends before a vote arrives",
      files: serverLog(2, looking, broken(1), broken(2), stillLooking),
      finding: { severity: "error", sids: [2], peers: [1] },
      explains: ["no-quorum"],
    },
  ],
});

testRule("not-listening", {
  valid: [
    {
      name: "a process listens on the client port",
      files: listening('LISTEN 0 50 *:2181 *:* users:(("java",pid=2311,fd=50))'),
    },
  ],
  invalid: [
    {
      name: "nothing listens on the client port",
      files: listening(),
      finding: { severity: "error", sids: [1], ports: [2181] },
    },
  ],
});

test.each(["first", "last"])(
  "a partition explains failed connections in a log without an id that is given %s",
  async (place) => {
    const leader = logOf(3, ...leaderEntries, [
      20,
      "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3, 1] ]",
    ]);
    const calls = [25, 45, 65].map((seconds) => timedOutEntry(seconds, 3));
    const timeout = lostLeaderEntry(20, "java.net.SocketTimeoutException: Read timed out");
    const follower = logOf(5, timeout, ...calls).replaceAll("[myid:5]", "[myid:]");
    const logs = place === "first" ? { "a.log": follower, "b.log": leader } : { "b.log": leader, "a.log": follower };
    const { findings, explained } = await diagnoseTexts({ "zoo.cfg": cfg([1, 2, 3, 4, 5]), ...logs });
    expect(findings).toMatchObject([{ kind: "partition" }]);
    expect(explained).toMatchObject([{ kind: "unreachable", sids: [], peers: [3] }]);
  },
);
