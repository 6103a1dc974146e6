/** Tests terminal output about hosts: firewalls, ports and processes. */
import { describe, expect, test } from "vitest";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { cfg, type LogEntry, logOf } from "../support/log-builder.ts";

/** Returns one line per finding (severity, kind, servers, hosts, ports and first evidence line), then the exit code. */
async function summariseFindings(text: string): Promise<string[]> {
  const { out, code } = await run(["diagnose", "post.txt", "--json"], { files: { "post.txt": text } });
  if (out === "") return [`exit ${code}`];
  const { findings } = JSON.parse(out) as { findings: (Finding & { explained?: true })[] };
  const own = findings.filter(({ explained }) => !explained);
  return [
    ...own.map((one) => {
      const { severity, kind, sids, evidence } = one;
      const where = "hosts" in one ? ` ${one.hosts}` : "";
      const ports = "ports" in one ? ` ${one.ports}` : "";
      return `${severity} ${kind} [${sids}]${where}${ports} :${evidence[0]?.line}`;
    }),
    `exit ${code}`,
  ];
}

const promptLine = (host: string, command: string) => `[root@${host} ~]# ${command}\n`;
const firewalldZone = (ports: string, more = "") =>
  `public (active)\n  target: default\n  interfaces: ens33\n  sources: \n  services: ssh\n  ports: ${ports}\n  rich rules: ${more}\n`;

/** Returns a log in which S1 is LOOKING and cannot connect to the other two servers. */
const buildUnreachableLog = (cause: string) =>
  logOf(
    1,
    ...[0, 30, 60].flatMap((seconds): LogEntry[] =>
      [2, 3].map((to) => [
        seconds,
        `Cannot open channel to ${to} at election address zk${to}/10.0.0.${to}:3888`,
        `java.net.${cause}`,
      ]),
    ),
    [70, "Notification time out: 51200"],
  );
const noRoute = buildUnreachableLog("NoRouteToHostException: No route to host");

describe("firewalls", () => {
  sampleEach([
    ["firewalld, by its ports", `${promptLine("zk2", "firewall-cmd --list-ports")}2181/tcp\n`, "zk2", ":1"],
    ["firewalld, by its zone", promptLine("zk2", "firewall-cmd --list-all") + firewalldZone("2181/tcp"), "zk2", ":7"],
    [
      "ufw",
      `${promptLine("zk2", "ufw status")}Status: active\n\nTo       Action   From\n--       ------   ----\n2181/tcp ALLOW    Anywhere\n`,
      "zk2",
      ":2",
    ],
    [
      "iptables -L -n on CentOS 6",
      `${promptLine("zk2", "iptables -L -n")}Chain INPUT (policy ACCEPT)\ntarget     prot opt source               destination\nACCEPT     all  --  0.0.0.0/0            0.0.0.0/0           state RELATED,ESTABLISHED\nACCEPT     all  --  0.0.0.0/0            0.0.0.0/0\nACCEPT     tcp  --  0.0.0.0/0            0.0.0.0/0           state NEW tcp dpt:2181\nREJECT     all  --  0.0.0.0/0            0.0.0.0/0           reject-with icmp-host-prohibited\n`,
      "zk2",
      ":2",
    ],
    [
      "iptables -S",
      `${promptLine("zk2", "iptables -S")}-P INPUT DROP\n-A INPUT -i lo -j ACCEPT\n-A INPUT -p tcp -m tcp --dport 22 -j ACCEPT\n`,
      "zk2",
      ":2",
    ],
  ])("%s: a closed port by itself is a warning", async (_, text, __, line) => {
    expect(await summariseFindings(text)).toEqual([`warning firewalled [2]  2888,3888 ${line}`, "exit 1"]);
  });

  test("a firewall is the cause if other servers find no route", async () => {
    const text = `${noRoute}${promptLine("zk2", "firewall-cmd --list-ports")}2181/tcp\n`;
    expect(await summariseFindings(text)).toEqual(["error firewalled [2]  2888,3888 :14", "exit 1"]);
  });

  test("a firewall is not blamed if the connection was refused", async () => {
    const text = `${buildUnreachableLog("ConnectException: Connection refused")}${promptLine("zk2", "firewall-cmd --list-ports")}2181/tcp\n`;
    expect((await summariseFindings(text)).join()).not.toContain("firewalled");
  });

  sampleEach([
    [
      "a port range includes the quorum and election ports",
      `${promptLine("zk2", "firewall-cmd --list-ports")}2181/tcp 2888-3888/tcp\n`,
    ],
    [
      "a rule opens all ports to some hosts",
      promptLine("zk2", "firewall-cmd --list-all") +
        firewalldZone("", '\n\trule family="ipv4" source address="10.0.0.0/24" accept'),
    ],
    [
      "Kubernetes rules drop only some connections",
      `${promptLine("zk2", "iptables -L -n")}Chain INPUT (policy ACCEPT)\ntarget     prot opt source               destination\nKUBE-FIREWALL  all  --  0.0.0.0/0            0.0.0.0/0\n\nChain KUBE-FIREWALL (2 references)\ntarget     prot opt source               destination\nDROP       all  -- !127.0.0.0/8          127.0.0.0/8          /* block */ ! ctstate RELATED,ESTABLISHED,DNAT\nDROP       all  --  0.0.0.0/0            0.0.0.0/0            mark match 0x8000/0x8000\n`,
    ],
    ["firewalld is not running", `${promptLine("zk2", "firewall-cmd --state")}not running\n`],
    [
      "the firewalld unit is inactive",
      `${promptLine("zk2", "systemctl status firewalld")}● firewalld.service - firewalld\n   Loaded: loaded\n   Active: inactive (dead)\n`,
    ],
    [
      "iptables has no rules",
      `${promptLine("zk2", "iptables -L -n")}Chain INPUT (policy ACCEPT)\ntarget     prot opt source               destination\n`,
    ],
  ])("a firewall that is not shown to block ZooKeeper gives no finding: %s", async (_, text) => {
    expect(await summariseFindings(text)).toEqual(["exit 4"]);
  });

  test.each([
    ["every interface opens the ports", "", ["exit 4"]],
    ["the loopback interface does not open the ports", " -i lo", ["warning firewalled [2]  2888,3888 :2", "exit 1"]],
  ])("in iptables -S, an ACCEPT rule for %s", async (_, condition, expected) => {
    const rules = `-P INPUT ACCEPT\n-A INPUT${condition} -j ACCEPT\n-A INPUT -j REJECT\n`;
    expect(await summariseFindings(promptLine("zk2", "iptables -S") + rules)).toEqual(expected);
  });

  sampleEach([
    ["NEW,ESTABLISHED", ["exit 4"]],
    ["NEW,RELATED,ESTABLISHED", ["exit 4"]],
    ["ESTABLISHED,NEW", ["exit 4"]],
    ["RELATED,ESTABLISHED", ["warning firewalled [2]  2888,3888 :2", "exit 1"]],
  ])("an iptables ACCEPT rule opens a port only if its states include NEW: %s", async (states, expected) => {
    const rule = `-A INPUT -p tcp -m multiport --dports 2888,3888 -m state --state ${states} -j ACCEPT`;
    expect(await summariseFindings(`${promptLine("zk2", "iptables -S")}-P INPUT DROP\n${rule}\n`)).toEqual(expected);
  });

  describe("an iptables RETURN rule", () => {
    const rules = (policy: string, condition: string) =>
      `${promptLine("zk2", "iptables -S")}-P INPUT ${policy}\n-N ZK\n-A INPUT -j ZK\n-A ZK ${condition} -j RETURN\n-A ZK -j DROP\n`;
    const bothPorts = "-p tcp -m multiport --dports 2888,3888";

    test("skips the rest of its chain", async () => {
      expect(await summariseFindings(rules("ACCEPT", bothPorts))).toEqual(["exit 4"]);
    });

    test("does not accept the connection, so the policy of INPUT decides", async () => {
      expect(await summariseFindings(rules("DROP", bothPorts))).toEqual([
        "warning firewalled [2]  2888,3888 :2",
        "exit 1",
      ]);
    });

    test("does not apply to other ports", async () => {
      const text = rules("ACCEPT", "-p tcp -m tcp --dport 2888");
      expect(await summariseFindings(text)).toEqual(["warning firewalled [2]  3888 :2", "exit 1"]);
    });

    test("that applies only to some hosts leaves the result unknown", async () => {
      expect(await summariseFindings(rules("ACCEPT", "-s 10.0.0.0/24"))).toEqual(["exit 4"]);
    });
  });

  test("a firewall that is off is not blamed", async () => {
    const off = ["zk2", "zk3"].map((host) => `${promptLine(host, "firewall-cmd --state")}not running\n`).join("");
    const { out } = await run(["diagnose", "post.txt"], { files: { "post.txt": noRoute + off } });
    expect(out).toContain("The firewall of S2 and S3 is off");
    const stopped = off.replaceAll("firewall-cmd --state", "systemctl stop firewalld; firewall-cmd --state");
    const later = await run(["diagnose", "post.txt"], { files: { "post.txt": noRoute + stopped } });
    expect(later.out).not.toContain("is off");
  });
});

describe("ports", () => {
  const listing = (...addresses: string[]) =>
    promptLine("zk1", "netstat -tlnp") +
    addresses.map((one) => `tcp6       0      0 ${one}     :::*       LISTEN      3122/java\n`).join("");

  test("an election port on loopback is reported", async () => {
    expect(await summariseFindings(listing(":::2181", "127.0.0.1:3888"))).toEqual(["error loopback [1] :3", "exit 1"]);
  });

  test("an ensemble on one host may listen on loopback", async () => {
    expect(await summariseFindings(listing(":::2181", "127.0.0.1:3888", "127.0.0.1:3889", "127.0.0.1:3890"))).toEqual([
      "exit 4",
    ]);
  });

  test("a missing quorum port is not reported, because only a leader has one", async () => {
    expect(await summariseFindings(cfg([1, 2, 3]) + listing(":::2181", ":::3888"))).toEqual(["exit 4"]);
  });

  test("the only host with a quorum port is the leader", async () => {
    const other = listing(":::2181", ":::3888").replaceAll("zk1", "zk2");
    const { out } = await run(["diagnose", "p"], { files: { p: listing(":::2181", ":::2888", ":::3888") + other } });
    expect(out).toContain("zk1 is the leader");
  });

  test("a missing election port is reported if there are other members", async () => {
    expect(await summariseFindings(cfg([1, 2, 3]) + listing(":::2181"))).toEqual([
      "error not-listening [1]  3888 :10",
      "exit 1",
    ]);
  });

  test("an empty list of listeners is reported", async () => {
    const text = `${promptLine("zk1", "ss -ltnp | grep 2181")}${promptLine("zk1", "")}`;
    expect(await summariseFindings(text)).toEqual(["error not-listening [1]  2181 :1", "exit 1"]);
  });

  sampleEach([
    ["netstat -ant | grep ':2181 .*ESTABLISHED' | awk '{print $5}' | sort | uniq -c", "   12 10.0.0.7\n"],
    ["netstat -an | grep 2181 | grep -c TIME_WAIT", "4\n"],
    ["ss -tn | grep 2181", "ESTAB 0 0 10.0.0.1:2181 10.0.0.7:41200\n"],
    ["netstat -anp | grep 2181 | wc -l", "17\n"],
    ["lsof -i:2181 -sTCP:ESTABLISHED", ""],
  ])("a list or count of connections does not show which ports listen: %s", async (command, shown) => {
    const limit = logOf(1, [0, "Too many connections from /10.0.0.7 - max is 60"]);
    const found = (
      await summariseFindings(`${limit}${promptLine("zk1", command)}${shown}${promptLine("zk1", "")}`)
    ).join();
    expect(found).toContain("too-many-connections");
    expect(found).not.toContain("not-listening");
  });
});

test("a port that is in use is reported with the process that holds it", async () => {
  const taken = logOf(1, [
    0,
    "Unexpected exception, exiting abnormally",
    "java.net.BindException: Address already in use",
  ]);
  const text = `${taken}${promptLine("zk1", "netstat -nltp | grep 2181")}tcp6  0  0 :::2181  :::*  LISTEN  1874/java\n`;
  const { out } = await run(["diagnose", "post.txt"], { files: { "post.txt": text } });
  expect(out).toContain("java (PID 1874) holds the port");
});

describe("containers", () => {
  const ps = (ports: string, name = "my-zk") =>
    `3b1f8a6c92d0   zookeeper:3.7.1   "/docker-entrypoint.…"   12 minutes ago   Up 12 minutes   ${ports}   ${name}\n`;
  const refused = buildUnreachableLog("ConnectException: Connection refused");

  test("unpublished ports are reported if other hosts cannot connect", async () => {
    const text = ps("2888/tcp, 3888/tcp, 0.0.0.0:2181->2181/tcp") + refused;
    expect(await summariseFindings(text)).toEqual(["error unpublished [] my-zk 2888,3888 :1", "exit 1"]);
    const open = ps("0.0.0.0:2181->2181/tcp, 0.0.0.0:2888->2888/tcp, 0.0.0.0:3888->3888/tcp") + refused;
    expect((await summariseFindings(open)).join()).not.toContain("unpublished");
    // Containers on the same Docker network do not need published ports.
    const near = ps("2888/tcp, 3888/tcp") + refused.replaceAll("/10.0.0.", "/172.18.0.");
    expect((await summariseFindings(near)).join()).not.toContain("unpublished");
  });

  test("an exited container explains why its name does not resolve", async () => {
    const gone = ps("", "zk2").replace("Up 12 minutes", "Exited (2) 4 minutes ago");
    const text =
      gone + buildUnreachableLog("UnknownHostException: zk2").replaceAll("zk3", "zk2").replaceAll("to 3 at", "to 2 at");
    expect(await summariseFindings(text)).toEqual(["error killed [2] :1", "exit 1"]);
  });
});

describe("processes", () => {
  const jps = (host: string, ...names: string[]) =>
    `=============== ${host} ===============\n${[...names, "Jps"].map((name, at) => `${2300 + at} ${name}\n`).join("")}`;

  test("a host without a server is reported if the other hosts have one", async () => {
    const text = jps("hadoop102", "QuorumPeerMain") + jps("hadoop103", "QuorumPeerMain") + jps("hadoop104", "NameNode");
    expect(await summariseFindings(text)).toEqual(["error not-running [] hadoop104 :9", "exit 1"]);
  });

  test("jps output is not counted as a log", async () => {
    const { out } = await run(["diagnose", "a", "--json"], { files: { a: jps("a1", "QuorumPeerMain") } });
    expect(JSON.parse(out)).toMatchObject({ looked: { logs: 0, answers: 1 } });
  });

  test("the grep process in ps output is not a server", async () => {
    const ps = (...rows: string[]) => `${promptLine("zk1", "ps -ef | grep zookeeper")}${rows.join("\n")}\n`;
    const itself = "root      3311  3120  0 15:02 pts/0    00:00:00 grep --color=auto zookeeper";
    const own =
      "root      2290     1  0 14:50 ?        00:00:09 /usr/bin/java -cp x org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg";
    expect(await summariseFindings(ps(itself))).toEqual(["error not-running [1]  :2", "exit 1"]);
    expect(await summariseFindings(ps(own, itself))).toEqual(["exit 4"]);
  });

  test("no server is reported missing on a spare host, or if jps cannot see a process", async () => {
    const all = ["a1", "a2", "a3"].map((host) => jps(host, "QuorumPeerMain")).join("");
    expect(await summariseFindings(all + jps("a4", "DataNode"))).toEqual(["exit 4"]);
    expect(await summariseFindings(jps("a1", "-- process information unavailable"))).toEqual(["exit 2"]);
  });
});

slowTest("a host is reported if other hosts use an address that it does not have", async () => {
  const hosts = (address: string) => `${promptLine("zk1", "cat /etc/hosts")}10.0.0.1 zk1\n${address} zk2\n`;
  const own = `${promptLine("zk2", "ip addr")}    inet 127.0.0.1/8 scope host lo\n    inet 10.0.0.12/24 brd 10.0.0.255 scope global ens33\n`;
  expect(await summariseFindings(noRoute + hosts("10.0.0.2") + own)).toEqual([
    "error other-address [2] :16",
    "error no-quorum [1] :1",
    "exit 1",
  ]);
  expect((await summariseFindings(hosts("10.0.0.12") + own)).join()).not.toContain("other-address");
  // A cloud host does not list its public address on any interface.
  expect((await summariseFindings(hosts("47.96.0.2") + own)).join()).not.toContain("other-address");
});

sampleEach([
  ["systemd without Type=forking", "[Service]\nExecStart=/opt/zk/bin/zkServer.sh start\n", true],
  ["systemd with Type=forking", "[Service]\nType=forking\nExecStart=/opt/zk/bin/zkServer.sh start\n", false],
  ["systemd with start-foreground", "[Service]\nExecStart=/opt/zk/bin/zkServer.sh start-foreground\n", false],
  ["Supervisor", "[program:zk]\ncommand=/opt/zk/bin/zkServer.sh start\nautorestart=true\n", true],
])(
  "a start command that returns immediately is reported unless the supervisor expects it: %s",
  async (_, text, isTold) => {
    expect((await summariseFindings(text)).join().includes("unit-returns")).toBe(isTold);
  },
);

describe("other host output", () => {
  slowTest("a full disk is reported, but not a full CD, loop device or tmpfs", async () => {
    const df = (device: string) =>
      `${promptLine("zk2", "df -h")}文件系统  容量  已用  可用 已用% 挂载点\n${device}  40G  40G  20K  100% /\n`;
    expect(await summariseFindings(df("/dev/vda1"))).toEqual(["error disk-full [2]  :3", "exit 1"]);
    for (const full of ["/dev/sr0", "/dev/loop3", "tmpfs"])
      expect(await summariseFindings(df(full))).toEqual(["exit 2"]);
  });

  test.each([
    [
      "2023-05-04T10:11:02.315+0800: 86412.108: [Full GC (Ergonomics) 4K->4K(9K), 14.21 secs] [Times: user=41.02 sys=0.31, real=14.22 secs]",
      "14 s",
    ],
    ["[2023-05-04T10:11:02.315+0800] GC(12) Pause Full (Allocation Failure) 349M->349M(349M) 6215.487ms", "6.2 s"],
  ])("a long GC pause is reported: %s", async (line, time) => {
    const { out } = await run(["diagnose", "gc.log"], { files: { "gc.log": `${line}\n` } });
    expect(out).toContain(time);
  });

  test("ping results select the fix for a missing route", async () => {
    const ping = (loss: number) =>
      ["zk2", "zk3"]
        .map((to) => `--- ${to} ping statistics ---\n2 packets transmitted, 0 received, ${loss}% packet loss\n`)
        .join("");
    const said = async (text: string) => (await run(["diagnose", "p"], { files: { p: noRoute + text } })).out;
    expect(await said(ping(100))).toContain("do not answer a ping");
    expect(await said(ping(0))).toContain("answer a ping, so a firewall");
  });

  test("a firewall that blocks only the quorum port explains why followers cannot connect", async () => {
    const lost: LogEntry = [
      9,
      "Exception when following the leader",
      "java.io.IOException: Failed connect to zk3/10.0.0.3:2888",
    ];
    const log = logOf(
      1,
      [0, "LOOKING"],
      [1, "FOLLOWING"],
      lost,
      [10, "LOOKING"],
      [11, "FOLLOWING"],
      [20, lost[1], lost[2] as string],
    );
    const wall = `${promptLine("zk3", "firewall-cmd --list-ports")}2181/tcp 3888/tcp\n`;
    expect((await summariseFindings(log + wall))[0]).toMatch(/^error firewalled \[3\] {2}2888/);
  });
});

test("output that was saved per host takes the host from the file name", async () => {
  const files = { "jps-zk1.txt": "2311 QuorumPeerMain\n2398 Jps\n", "jps-zk2.txt": "2290 Jps\n" };
  const { out } = await run(["diagnose", ...Object.keys(files)], { files });
  expect(out).toContain("No ZooKeeper server is running on S2");
});

test("the firewall commands open the port that the log names", async () => {
  const { out } = await run(["diagnose", "p"], { files: { p: noRoute.replaceAll(":3888", ":4999") } });
  expect(out).toContain("--add-port=4999/tcp");
  expect(out).not.toContain("=3888");
});

describe("a server that listens on an address that the others do not use", () => {
  const card = (name: string, address: string) =>
    `${name}      Link encap:x\n          inet addr:${address}  Mask:255.0.0.0\n`;
  const at1 = "[root@m ~]# docker exec -it f3 bash\n";
  const shown = (address: string) =>
    `${at1}bash# netstat -ln\ntcp  0  0 0.0.0.0:2181  0.0.0.0:*  LISTEN\ntcp  0  0 ${address}:3888  0.0.0.0:*  LISTEN\n\nbash# ifconfig\n${card("eth0", "10.0.7.7")}${card("lo", "127.0.0.1")}          inet addr:10.0.7.6  Mask:255.255.255.255\n`;

  test("is reported for the address of a swarm service", async () => {
    expect(await summariseFindings(shown("10.0.7.6"))).toEqual(["error loopback [] :4", "exit 1"]);
    expect(await summariseFindings(shown("10.0.7.7"))).toEqual(["exit 4"]);
  });

  test("is reported if ping or getent shows its own name as 127.0.0.1", async () => {
    const refused = buildUnreachableLog("ConnectException: Connection refused");
    const ping = (address: string) => `${promptLine("zk7", "ping zk7")}PING zk7 (${address}) 56(84) bytes of data.\n`;
    expect(await summariseFindings(refused + ping("127.0.0.1"))).toEqual(["error loopback [] :15", "exit 1"]);
    expect(await summariseFindings(`${refused}${promptLine("zk7", "getent hosts zk7")}127.0.1.1       zk7\n`)).toEqual([
      "error loopback [] :15",
      "exit 1",
    ]);
    expect((await summariseFindings(refused + ping("10.0.0.7"))).join()).not.toContain("loopback");
  });
});

describe("a correct systemd unit", () => {
  const unit = (start: string, type = "forking") =>
    `[Unit]\nDescription=ZooKeeper\n\n[Service]\nType=${type}\nUser=zookeeper\nLimitNOFILE=1024\nExecStart=${start}\nRestart=on-failure\n`;
  const diagnose = (files: Record<string, string>) => run(["diagnose", ...Object.keys(files)], { files });

  sampleEach([
    ["/opt/zookeeper/bin/zkServer.sh start /etc/zookeeper/zoo.cfg", "forking"],
    ["/opt/zookeeper/bin/zkServer.sh start-foreground", "simple"],
    ["/opt/kafka/bin/zookeeper-server-start.sh /opt/kafka/config/zookeeper.properties", "simple"],
  ])("causes no error next to a configuration: %s", async (start, type) => {
    const service = unit(start, type);
    const both = await diagnose({ "zookeeper.service": service, "zoo.cfg": cfg([1, 2, 3]) });
    expect(both).toMatchObject({ code: 0, err: "" });
    // Without other input, a unit file shows nothing about the state of a server.
    expect(await diagnose({ "zookeeper.service": service })).toMatchObject({ code: 4, err: "" });
  });

  test("has its file limit quoted if the server runs out of files", async () => {
    const log = logOf(1, [0, "Accept failed", "java.io.IOException: Too many open files"]);
    const { out } = await diagnose({ "zookeeper.service": unit("zkServer.sh start"), "zk1.log": log });
    expect(out).toContain("zookeeper.service:7  LimitNOFILE=1024");
  });
});
