import { expect, test } from "vitest";
import { readFirewalls } from "../../../../src/real-ensembles/diagnose/evidence/hosts/firewalls.ts";
import { on, paste } from "./paste.ts";

const running = ["$ firewall-cmd --state", "running"];
const notRunning = ["$ firewall-cmd --state", "not running"];
const ports = (list: string) => ["$ firewall-cmd --list-ports", "", list];
const unit = (name: string, state: string) => [`● ${name}.service - daemon`, `Active: ${state}`];
const stop = "$ systemctl stop firewalld";

function describeFirewalls(lines: string[]): string[] {
  return readFirewalls(paste(...lines)).map(({ host, by, isOn, wasStopped, isGuessed }) =>
    [host, by, isOn ? "on" : "off", wasStopped && "stopped", isGuessed && "guessed"].filter(Boolean).join(" "),
  );
}

test.each<[string[], string[]]>([
  [[...running, ...running], ["firewalld on"]],
  [[...running, ...notRunning], ["firewalld off"]],
  [[...notRunning, "", "", "running"], ["firewalld off"]],
  [[...running, stop, ...notRunning], ["firewalld on stopped"]],
  [[stop], ["firewalld on stopped guessed"]],
  [
    [...running, "Status: inactive", "iptables: Firewall is not running."],
    ["firewalld on", "ufw off", "iptables off"],
  ],
  [["FirewallD is not running"], ["firewalld off"]],
  [unit("firewalld", "active (running)"), ["firewalld on"]],
  [[...unit("zk", "active (running)"), "firewalld.service"], []],
  [unit("firewalld", "inactive (dead)"), ["firewalld off"]],
  [
    [...running, on("b", "ls"), ...unit("firewalld", "inactive (dead) since Mon")],
    ["firewalld on", "b firewalld off stopped"],
  ],
  [
    [on("a", "ls"), ...running, on("b", "ufw disable"), on("c", "ls"), ...running],
    ["a firewalld on", "b ufw on stopped guessed", "c firewalld on"],
  ],
  [[on("a", "ufw disable"), on("a", "ufw status"), "Status: inactive"], ["a ufw on stopped guessed"]],
  [["$ firewall-cmd --list-ports | grep 2181"], []],
  [["-P INPUT ACCEPT", "-N OTHER"], ["iptables off"]],
  [["-P INPUT DROP", "-N INPUT_ZONES"], ["firewalld on"]],
])("%j shows the firewalls %j", (lines, expected) => {
  expect(describeFirewalls(lines)).toEqual(expected);
});

const zone = (...settings: string[]) => [
  "$ firewall-cmd --list-all",
  "public",
  "  target: default",
  ...settings.map((line) => `  ${line}`),
];
const rules = (policy: string, ...list: string[]) => [`-P INPUT ${policy}`, ...list.map((rule) => `-A INPUT ${rule}`)];
const table = (...rows: string[]) => ["Chain INPUT (policy DROP)", ...rows];
const acceptAll = "ACCEPT all -- anywhere anywhere";
const rejectAll = "REJECT all -- anywhere anywhere";
const verbose = (device: string, source = "0.0.0.0/0") => `0 0 ACCEPT all -- ${device} * ${source} 0.0.0.0/0`;

test.each<[boolean | undefined, string[]]>([
  [true, [...ports("22/tcp"), ...ports("22/tcp 2888-3888/tcp")]],
  [false, [...running, ...ports("2888/udp 2889-3888/tcp 2887/tcp")]],
  [false, ports("$ nc a 2888")],
  [true, zone("ports: 2888/tcp")],
  [true, zone("services: zookeeper")],
  [true, [...zone(), "trusted (active)", "  target: ACCEPT"]],
  [false, zone("sources: ", 'rule port port="22" accept')],
  [undefined, zone('rule port port="22" accept', 'rule port port="2888" accept')],
  [undefined, zone('rule source address="10.0.0.2" accept')],
  [undefined, zone("sources: 10.0.0.0/24")],
  [true, ["$ ufw status verbose", "Status: active", "Default: allow (incoming)", ""]],
  [true, rules("DROP", "-j LOG", "-p tcp", "-j f2b-sshd", "-p tcp --dports 22,2888:3888 -j ACCEPT")],
  [false, rules("DROP", "-p udp -j ACCEPT", "-i lo -j ACCEPT", "-p tcp --dports 2887,2889:3888,nosuch -j ACCEPT")],
  [true, rules("ACCEPT", "-s 10.0.0.9 -j DROP")],
  [true, rules("DROP", "-j ACCEPT", "-j DROP")],
  [undefined, rules("DROP", "-j UNLISTED")],
  [undefined, rules("DROP", "-j INPUT")],
  [true, [...rules("ACCEPT", "-j EMPTY"), "-N EMPTY"]],
  [false, [...rules("DROP"), on("b", "cat rules"), "-A INPUT -j ACCEPT"]],
  [true, table(acceptAll)],
  [false, table(acceptAll, rejectAll)],
  [true, table("ACCEPT tcp -- anywhere anywhere tcp dpt:2888", rejectAll)],
  [undefined, table("ACCEPT all -- 10.0.0.2 anywhere")],
  [undefined, table("ACCEPT all -- anywhere 10.0.0.1")],
  [true, table(verbose("*"))],
  [true, table(verbose("any"))],
  [false, table(verbose("lo"))],
  [undefined, table(verbose("eth1"))],
  [undefined, table(verbose("*", "10.0.0.2"))],
])("whether port 2888 is open is %s with %j", (expected, lines) => {
  expect(readFirewalls(paste(...lines)).map(({ isPortOpen }) => isPortOpen(2888))).toEqual([expected]);
});

test("a zone is quoted by its ports, and outlasts a state without rules", () => {
  expect(readFirewalls(paste(...zone("ports: 22/tcp"), ...running))[0]?.evidence.text).toBe("ports: 22/tcp");
});
