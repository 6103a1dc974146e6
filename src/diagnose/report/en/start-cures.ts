/** What to do about a process that does not start. */
import type { ExitCause } from "../../model/findings/processes.ts";
import type { AbortProblem, SettingProblem } from "../../model/findings/startup.ts";
import { nameServers, resyncFromLeader } from "./procedures.ts";

export const settingCures: Readonly<Record<SettingProblem, string>> = {
  "client-port":
    "Versions before 3.5 know no client port at the end of a server line: leave out ;2181 and set clientPort, or run a newer version.",
  "no-file":
    "In a container a folder, or an old volume, that is mounted over conf hides the files of the image: take that mount away, or put the file there. Else write it (cp zoo_sample.cfg zoo.cfg in conf is a beginning), or start with the path of the one that there is.",
  template: "What was to fill in its template did not: see the lines before, and correct zoo.cfg.",
  port: "See what stands behind the port in that line, and take it away: a blank at the end of the line is enough.",
  line: "Write each of them as server.N=host:2888:3888, on a line of its own, alike on all servers.",
  number:
    "Find the line that has it, and leave the number alone there: no unit, no bracket, no comment behind it. Where a start script writes that file from variables of the container, correct the variable.",
  addresses:
    "Leave one address in each server line, or set multiAddress.enabled=true, on all servers alike, and all of 3.6 or later.",
  class: "Add the jar that has the class to lib, as the whole release does, or take that setting out of zoo.cfg.",
  folder:
    "Docker makes a folder where the file to be mounted is not on the host: remove that empty folder (rmdir), write the file there, and create the container again.",
  unreadable: "Let the user that runs ZooKeeper read that file (chown, chmod; with SELinux :z behind the volume).",
  "service-link":
    "Kubernetes sets such a variable for each service, here for one that is called like a setting: set enableServiceLinks: false for the pods, or rename the service.",
  dynamic: "Move the server lines to the file that dynamicConfigFile names, or take dynamicConfigFile out of zoo.cfg.",
  voters: "Observers have no vote: add server lines without :observer, three at best, on all servers alike.",
  nobody:
    "Its list of members is empty: see the file that dynamicConfigFile names (zoo.cfg.dynamic), and copy the server lines from a server that runs. Under an operator, copy that file to a safe place and then remove the original: the operator's script writes a new one.",
  other: "Correct zoo.cfg, then start it again.",
};

/** Where an image and who starts it do not fit. */
export function unfitCure({ image, path }: { readonly image: string; readonly path: string }): string {
  const has = `its image${image === "" ? "" : ` (${image})`} has no ZooKeeper ${path === "" ? "where its start script looks" : `at ${path}`}`;
  const since = path.includes("apache-zookeeper") ? ", which is the folder of images from 3.5.5 on" : "";
  return `The image and the chart or script that starts it do not fit: ${has}${since}. Set the image tag that the chart comes with, or take the chart of the time of that image. A volume over that folder hides it, too.`;
}

export const abortCures: Readonly<Record<AbortProblem, string>> = {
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

export const flawCures: Readonly<Record<ExitCause, (sids: readonly number[]) => string>> = {
  jars: () => abortCures.jars,
  "old-java": () => abortCures["old-java"],
  "out-of-step": (sids) =>
    `Start ${nameServers(sids)} again, to fetch the missing writes from the leader. Continue only if the same error returns. ${resyncFromLeader(sids)}`,
  bug: (sids) =>
    `Restart ${nameServers(sids)}. This is a bug in ZooKeeper: if the exception returns, search for its text, and run the newest release.`,
};
