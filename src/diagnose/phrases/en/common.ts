/** English phrases that the messages of several topics share. */

import { formatSupport, list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { ForeignProtocol } from "../../model/findings/connections.ts";
import type { FirewallTool } from "../../model/findings/hosts.ts";
import type { Supervisor } from "../../model/findings/processes.ts";
import type { QuorumState } from "../../model/findings/quorum-state.ts";
import type { AbortProblem } from "../../model/findings/startup.ts";
import { restart } from "./procedures.ts";

export const protocolNames: Readonly<Record<ForeignProtocol, string>> = {
  http: "HTTP",
  tls: "TLS",
  ssh: "SSH",
  text: "another protocol",
};

/** The effect of a startup failure that is over. */
export const servedAfterRestart = "It was gone until it started again; after that it served.";

/** Returns the fix for votes that only travel in one direction. */
export function reconnectFix(from: readonly number[], to: readonly number[]): string {
  return `See that ${servers(from)} can connect to ${servers(to)} at the election port (3888 by default), and the other way round, then ${restart(from)}: the old connection is dead. Where a firewall drops idle connections, let it keep them longer, or set the system property zookeeper.tcpKeepAlive=true. No data need be deleted.`;
}

export const portPurposes = {
  admin: "AdminServer's port",
  metrics: "port for metrics",
  client: "client port",
  quorum: "quorum port",
  election: "election port",
};

export const isMutual = (sids: readonly number[], peers: readonly number[]) =>
  peers.length > 1 && peers.every((peer) => sids.includes(peer));

export const hearsOnlyItself = "Each of them hears its own vote alone: nobody can be elected.";

export const Servers = (sids: readonly number[]) =>
  sids.length === 0 ? "A server" : `${pluralForm(sids, "Server", "Servers")} ${servers(sids)}`;

/** Chooses singular or plural. An empty list stands for one unidentified server. */
export const verb = (sids: readonly number[], one: string, many: string) =>
  pluralForm(Math.max(1, sids.length), one, many);

export const first = (sids: readonly number[]) => (sids[0] === undefined ? "A server" : `S${sids[0]}`);

export const leaderName = (leader: number | null) => (leader === null ? "the leader" : `leader S${leader}`);

/** "800 ms", "3.9 s", "1 min 20 s", "6 h 30 min" */
export function duration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (ms < 1000) return `${ms} ms`;
  if (ms < 9950) return `${Number((ms / 1000).toFixed(1))} s`;
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min${seconds % 60 === 0 ? "" : ` ${seconds % 60} s`}`;
  return `${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? "" : ` ${minutes % 60} min`}`;
}

/** The time of day of a timestamp. */
export const timeOf = (at: string) => /\d\d:\d\d:\d\d/.exec(at)?.[0] ?? at;

/** Describes the quorum without the absent servers. */
function quorumStateText({ without, left, support, elsewhere, leader }: QuorumState): string {
  if (without.length === 0 || support.guessed) return "";
  if (elsewhere.length > 0 && support.have < support.need) {
    const few = `${left.length === 0 ? "the others are" : `${servers(left)} ${pluralForm(left, "is", "are")}`} no quorum`;
    return leader === null
      ? `${few}, and whether ${servers(elsewhere)} have a leader only their logs tell`
      : `${few}, and ${servers(elsewhere)} serve without ${left.length === 1 ? "it" : "them"}`;
  }
  const { have, need, of, unit } = support;
  const spare = have - need;
  if (unit === "groups") {
    if (spare < 0)
      return `without ${servers(without)} only ${formatSupport(support)} can be had, ${need} are needed: nobody can be elected`;
    return spare === 0 ? `${servers(left)} are a bare quorum` : `${servers(left)} still have a quorum of ${of} groups`;
  }
  if (spare < 0)
    return `${have === 0 ? "nobody is" : `only ${servers(left)} ${pluralForm(left, "is", "are")}`} left of ${of}, and ${need} are needed: nobody can be elected`;
  if (spare === 0) return `${servers(left)} are a bare quorum, so the next failure stops the ensemble`;
  return `${servers(left)} still have a quorum, and ${plural(spare, "more server")} may fail`;
}

export const withQuorumState = (text: string, standing: QuorumState) => {
  const more = quorumStateText(standing);
  return more === "" ? `${text}.` : `${text}; ${more}.`;
};

/** The command that opens ports, for each firewall. */
export const openPortCommands: Readonly<Record<FirewallTool, (ports: readonly number[]) => string>> = {
  firewalld: (ports) =>
    `firewall-cmd --permanent ${ports.map((port) => `--add-port=${port}/tcp`).join(" ")}, then firewall-cmd --reload`,
  ufw: (ports) => `ufw allow ${ports.join(",")}/tcp`,
  iptables: (ports) =>
    `iptables -I INPUT -p tcp -m multiport --dports ${ports.join(",")} -j ACCEPT, and save the rules`,
};

/** The default quorum and election ports. */
export const usualPorts = [2888, 3888];

/** Returns commands that open the closed ports, or all peer ports, since logs may only name the election port. */
export const openPortsFix = (
  open: readonly number[] = usualPorts,
  by: FirewallTool = "firewalld",
  closed: readonly number[] = [],
) =>
  closed.length > 0 || open.length > 1
    ? openPortCommands[by](closed.length > 0 ? closed : open)
    : `${openPortCommands[by](open)}; and so with the quorum port, the first one in the server lines`;

/** Returns the hint for hosts that were pinged. */
export const pingHint = (sids: readonly number[], pinged: "all" | "none", open?: readonly number[]) =>
  pinged === "none"
    ? `${servers(sids)} ${pluralForm(sids, "does", "do")} not answer a ping: ${pluralForm(sids, "it is", "they are")} off, or ${pluralForm(sids, "has another address", "have other addresses")} by now. See ip addr there, and correct /etc/hosts.`
    : `${servers(sids)} ${pluralForm(sids, "answers", "answer")} a ping, so a firewall or security group turns the connection away: open the election and the quorum port there (${openPortsFix(open)}).`;

/** Returns the hint for hosts whose firewalls are off. */
export const noFirewallHint = (sids: readonly number[]) =>
  `The firewall of ${servers(sids)} is off, so it is something else: see that the ${pluralForm(sids, "machine is", "machines are")} up and ${pluralForm(sids, "answers", "answer")} a ping, that the address in that line is ${pluralForm(sids, "its own", "their own")} (/etc/hosts), and what stands between (security group, network of the virtual machines).`;

/** Returns the hint for a running host with no route, which is how firewalld rejects connections. */
export const noRouteHint = (sids: readonly number[], unwalled?: true, open?: readonly number[]) =>
  unwalled
    ? noFirewallHint(sids)
    : `Check that ${servers(sids)} ${pluralForm(sids, "is", "are")} up. If ping gets an answer, a firewall there turns the connection away: open the election and the quorum port (${openPortsFix(open)}).`;

/** "S1, S2 and zk3", "a machine" */
export function serversAndHosts(sids: readonly number[], hosts: readonly string[]): string {
  const all = [...(sids.length > 0 ? [servers(sids)] : []), ...hosts];
  return all.length === 0 ? "a machine" : list(all);
}

export const abortFixes: Readonly<Record<AbortProblem, string>> = {
  sources:
    "Install the package that has the program: its name ends in -bin.tar.gz, that of Kafka begins with kafka_2. The other one has the sources alone.",
  "old-java": "Start it with a newer Java: set JAVA_HOME, and see java -version.",
  "no-java": "Install Java, or set JAVA_HOME to the folder of the one that there is.",
  jars: "Jars of another version are on its class path, or some are missing: unpack the whole release (apache-zookeeper-VERSION-bin.tar.gz) into an empty folder, or use the official image.",
  kdc: "The Kerberos server does not answer: start it, open its port 88 for UDP and TCP, or correct its address (kdc) in krb5.conf.",
  jaas: "Check that section of its JAAS file (java.security.auth.login.config), Server for clients, QuorumServer and QuorumLearner between servers: module, user and password, or keytab and principal.",
  cgroups:
    "Its Java is too old for the cgroups of that machine: use an image with a newer one. Until then set JAVA_TOOL_OPTIONS=-XX:-UseContainerSupport.",
  option:
    "Correct that option among those for its JVM (SERVER_JVMFLAGS, JVMFLAGS, conf/java.env, KAFKA_OPTS), or take it out: this version of Java does not take it.",
  agent: "Correct the path of that agent (-javaagent) in the options for its JVM, or take it out.",
  "agent-port":
    "Give JMX or the agent (-javaagent) another port, or none: something else has it, maybe a server that runs already.",
  cpu: "Use an image for the CPU of that machine (arm64 or amd64): a newer one, or docker pull --platform.",
  shell: "Start the script by itself or with bash, not with sh: it is written for bash.",
  script:
    "Save the script with line ends of Linux (LF, not CRLF) and build the image anew, or correct the path of the command.",
  ordinal: "Run it as a StatefulSet: its id comes from the number at the end of the name of its pod.",
  arguments:
    "Start it with the path of zoo.cfg alone: of several arguments it takes the first for a port. On Windows that is zkServer.cmd with nothing behind it; only zkServer.sh knows start.",
  running:
    "See whether that process is a ZooKeeper server (ps -p PID). If not, remove zookeeper_server.pid from dataDir, and start again.",
  variable:
    "Set the variable that it names for that container: environment in a compose file or pod, -e NAME=VALUE with docker run.",
  netty:
    "Set serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory in zoo.cfg, or take secureClientPort out of it.",
  program:
    "The folder of that path is not there, or has another version in it: start script and image do not fit each other. Take an image with a tag of its own in place of latest, and pull it anew; by hand, correct the path.",
  missing: "Make the folder that it names (mkdir -p), and give it to the user that runs ZooKeeper.",
  quotes:
    "Set JAVA_HOME without quotes, and to a path without brackets, such as C:\\PROGRA~2\\Java\\jre8 for C:\\Program Files (x86).",
  output:
    "See the end of its output (logs/zookeeper-*.out, or zookeeper.out): the reason stands there. Give that file, too.",
  daemon: "Mend what Docker names: a path to be mounted, a command, a network, a port; then start the container again.",
  "name-taken":
    "Start the container that there is (docker start). To replace the container, first copy its dataDir and dataLogDir to a safe place (docker cp), then remove the container (docker rm).",
  supervisor:
    "Mend the unit of systemd: Type=forking with PIDFile= as zkServer.sh start writes it (zookeeper_server.pid in dataDir), or Type=simple with zkServer.sh start-foreground.",
  "own-name": "Write its own host name into /etc/hosts, with the address of that machine.",
  "large-id":
    "Give it a smaller id, in its myid file and in server.N on all servers; or take zookeeper.extendedTypesEnabled away where nobody needs nodes with a TTL.",
  authority:
    "None of the CA certificates that its pod has signed its own: see in the log of the operator whether it renews them (with Strimzi the secrets CLUSTER-cluster-ca-cert and CLUSTER-zookeeper-nodes belong together).",
  other: "Mend what that line names, then start it again.",
};

/** Where to find the log of a server that each supervisor starts. */
export const serverLogLocations: Readonly<Record<Supervisor, string>> = {
  Exhibitor: "zookeeper.out, in the folder of ZooKeeper or from which Exhibitor was started",
  Supervisor: "supervisorctl tail -100000 zookeeper",
  Monit: "zookeeper*.out or *.log in its folder of logs",
};
