/** English messages of the startup rules. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import { extractInvalidNumber } from "../../../locales/shared/numbers.ts";
import type { FindingOf } from "../../model/finding-helpers.ts";
import type { SettingProblem } from "../../model/findings/startup.ts";
import { abortFixes, first, portPurposes, Servers, timeOf, verb } from "../../phrases/en/common.ts";
import {
  joinServers,
  nameServers,
  oneAtATime,
  replaceStandalone,
  restart,
  resyncFromLeader,
} from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";
import { isOfPod, portSettings, rootPort } from "../../phrases/shared/addresses.ts";
import { hostsIn, listFor } from "../../phrases/shared/containers.ts";

type StandAlone = FindingOf<"stand-alone">;

/** Returns the configuration change that makes the servers members of one ensemble. */
function describeChange({ unread, listed, image }: StandAlone): string {
  if (unread?.why === "later") return `Check that ${unread.read} now has the server lines.`;
  if (unread?.why === "elsewhere")
    return `Write the server lines into ${unread.read}, or make the start command use ${unread.file}.`;
  if (unread)
    return `The image writes ${unread.read} only if that file is missing. Copy the old file to a safe place, then remove the file from the volume or mount.`;
  const hosts = hostsIn(listed);
  if (image?.list)
    return `Give each container its own ${image.id} (1, 2, …), and all the same ${image.list}${hosts.length > 0 ? `: ${listFor(image.id, hosts)}` : ""}.`;
  const lines = list(hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888`)) || "the same server.N lines";
  return `Write ${lines} into zoo.cfg on every server (zkServer.sh prints the path after "Using config"), with initLimit=10 and syncLimit=5 if these are not set. Write each server's own number into the myid file in its dataDir.`;
}

const standAlone: Messages["stand-alone"] = {
  what: ({ sids, meant, hosts, unread, listed }) => {
    if (!meant) return `${first(sids)} runs stand-alone.`;
    const all = [...sids.map((sid) => `S${sid}`), ...hosts];
    const who = hosts.length > 0 ? list(all) : all.length > 0 ? Servers(sids) : first(sids);
    const runs = all.length > 1 ? `${who} each run stand-alone` : `${who} runs stand-alone`;
    if (listed) return `${runs}, though clients are to call ${list(listed)}.`;
    if (unread?.why === "elsewhere") return `${runs}: it reads ${unread.read}; the server lines are in ${unread.file}.`;
    if (unread?.why === "later") return `${runs}: ${unread.read} had no server lines when it started.`;
    if (unread) return `${runs}: the servers that ${unread.file} sets are not in ${unread.read}, which it reads.`;
    return `${runs}: there are no server lines in ${all.length > 1 ? "their" : "its"} configuration.`;
  },
  effect: ({ meant, sids, hosts }) => {
    if (!meant) return "There are no elections; when it fails, nobody is served.";
    return sids.length + hosts.length > 1
      ? "They are no ensemble: each has data of its own."
      : "It is no part of the ensemble, and has data of its own.";
  },
  cure: (finding) => {
    const { meant, sids, hosts } = finding;
    if (!meant) return "Nothing, if it is meant to be alone.";
    const change = describeChange(finding);
    if (sids.length + hosts.length > 1) return joinServers(change);
    // The other servers may be a working ensemble, which should stay up.
    return `If the other servers are already an ensemble with the data that you want, use procedure A. Otherwise use B.\nA: ${resyncFromLeader(sids, { hosts, change })}\nB: ${joinServers(change)}`;
  },
};

const settingFixes: Readonly<Record<SettingProblem, string>> = {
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

/** Returns the fix for a start command that does not match the image. */
function imageMismatchFix({ image, path }: { readonly image: string; readonly path: string }): string {
  const has = `its image${image === "" ? "" : ` (${image})`} has no ZooKeeper ${path === "" ? "where its start script looks" : `at ${path}`}`;
  const since = path.includes("apache-zookeeper") ? ", which is the folder of images from 3.5.5 on" : "";
  return `The image and the chart or script that starts it do not fit: ${has}${since}. Set the image tag that the chart comes with, or take the chart of the time of that image. A volume over that folder hides it, too.`;
}

export const messages: Messages<
  | "aborted"
  | "cannot-bind"
  | "empty-dynamic"
  | "invalid-config"
  | "key-store"
  | "no-client-port"
  | "not-started"
  | "stand-alone"
  | "start-unfinished"
> = {
  aborted: {
    what: ({ sids, reason }) => `${first(sids)} gave up starting: ${reason}.`,
    effect: () => "It does not run.",
    cure: ({ problem, program, reason, unfit }) =>
      unfit
        ? imageMismatchFix(unfit)
        : program
          ? `Process ${/\d+/.exec(reason)?.[0]} is ${program}, and no ZooKeeper: leave it alone. Remove zookeeper_server.pid from dataDir, and nothing else there; then start again.`
          : abortFixes[problem],
  },
  "cannot-bind": {
    what: ({ sids, port, address, why, holder, loner, swapped, serves }) => {
      if (serves) return `${first(sids)} was started a second time while it runs: its client port is in use.`;
      if (loner)
        return `${first(sids)} cannot listen on its client port: a server without server lines runs there, and has it.`;
      if (swapped)
        return sids.length === 1
          ? `${first(sids)} has the id of another server: it cannot listen on the address in its server line.`
          : `${Servers(sids)} have the ids of other servers: none can listen on the address in its server line.`;
      if (why === "foreign" && sids.length > 1)
        return `${Servers(sids)} cannot listen on their ${portPurposes[port]}s: the addresses in their server lines${address === "" ? "" : `, such as ${address},`} are not their own.`;
      const where = address === "" ? "" : ` ${address}`;
      if (why === "unresolved")
        return `${Servers(sids)} cannot open ${verb(sids, "its", "their")} ${portPurposes[port]}: ${verb(sids, "its", "their")} own host name did not resolve at the start.`;
      const told = {
        "in-use": holder === undefined ? ": it is in use" : `: ${holder} has it`,
        foreign: ", which is no address of its own",
        denied: ": it may not have that port",
        family: ": its JVM and that address differ in IPv4 and IPv6",
        other: "",
      }[why];
      return why === "other" && port === "election" && sids.length > 1
        ? `${Servers(sids)} listen no longer on their ${portPurposes[port]}s, and do not say why.`
        : `${first(sids)} cannot listen on its ${portPurposes[port]}${where}${told}.`;
    },
    effect: ({ port, sids, serves }) => {
      if (serves) return "The second process ends; the first goes on.";
      if (port === "election")
        return `${verb(sids, "It", "They")} cannot take part in elections, and ${verb(sids, "ends", "end")}.`;
      if (port !== "quorum") return "It does not start.";
      return `Elected, ${verb(sids, "it", "each of them")} cannot lead: nobody can follow, and the next election begins.`;
    },
    cure: ({ sids, port, address, why, loner, swapped, serves, unset, services, apart }) => {
      if (loner) return replaceStandalone(sids, loner);
      if (services)
        return `Name the services in ${services.list}, as containers of one file reach each other by these: ${listFor(services.id, services.names)}. The address of the host is none of theirs.`;
      if (apart)
        return `In ${apart.list} of each container write 0.0.0.0 for its own entry (0.0.0.0:2888:3888), and leave the others: the address of the host is not the container's. Or give each the network of its host (network_mode: host, --network host).`;
      if (unset)
        return `Give each host its own id (-e ${unset}=N, the number of its own server line), and recreate its container, keeping the data volumes: ${unset} is not set, so that all have the id 1.`;
      if (serves) return `Use zkServer.sh restart, or the service manager, to ${restart(sids)}.`;
      if (swapped)
        return `Write into ${verb(sids, "its myid file", "the myid file of each")} the number of the server line that has its own address, then restart ${nameServers(sids)}. Where disks came to other hosts, give each its own again.`;
      if (why === "foreign" && sids.length > 1)
        return "Set quorumListenOnAllIPs=true, as in containers and behind NAT. Where each host has its address, their myid files are mixed up: each must have the number of the server line with that address.";
      if (why === "unresolved")
        return `When the ${verb(sids, "name resolves", "names resolve")}, ${restart(sids)}: a server keeps what it found at its start. quorumListenOnAllIPs=true, or 3.8.4, 3.9.2 or later, avoids it.${isOfPod(address) ? " Where it never does, this Kubernetes has another domain than the one in that name (search in /etc/resolv.conf of any pod): set clusterDomain to it for ZooKeeper, too (zookeeper.clusterDomain in a chart that contains it)." : ""}`;
      if (why === "family")
        return "Take -Djava.net.preferIPv4Stack=true out of the options for its JVM, or write a name or address of IPv4 into the server lines.";
      if (why === "denied" && rootPort(address) !== undefined)
        return `Set ${portSettings[port]} in zoo.cfg, or any port from 1024 up: those below are for root alone. Then start it again.`;
      if (why === "denied")
        return "Ports below 1024 are for root alone: use another one. SELinux may refuse others (ausearch -m avc -ts recent shows it, semanage port allows them), and Windows reserves some (netsh interface ipv4 show excludedportrange protocol=tcp).";
      if (port === "admin")
        return "Set another admin.serverPort in zoo.cfg (8080 is the default), or admin.enableServer=false.";
      if (port === "metrics") return "Set another metricsProvider.httpPort in zoo.cfg (7000 is the default).";
      if (port === "client")
        return "Find what else uses the port (ss -ltnp): a ZooKeeper that runs already, or the one that HBase starts itself (HQuorumPeer in jps; HBASE_MANAGES_ZK=false turns that off). Stop that process, or set another clientPort; then start the server again.";
      if (why === "other")
        return `A server does not listen again by itself, so ${restart(sids)}. If it comes again, mend what the exception names; without one, and with sslQuorum=true, see that the jars of netty are there.`;
      return why === "in-use"
        ? `Find what else uses the port: another server on that host, or one with the same id; then ${restart(sids)}.`
        : isOfPod(address)
          ? `That address is of another pod, or one that this pod had before. Compare its myid file with its number (by custom pod 0 has the id 1), and correct it; if the file is right, delete the pod of ${nameServers(sids)} (keep its volume claim), so that a new pod starts with the new address.`
          : `Set quorumListenOnAllIPs=true, as in containers and behind NAT, or write an address of that host into server.${sids[0] ?? "N"} in zoo.cfg; if that line is meant for another host, its myid is wrong.`;
    },
  },
  "empty-dynamic": {
    what: ({ sids, file }) => `${file} is empty, and ${first(sids)} takes its server lines from there.`,
    effect: () => "The server knows no members, and does not start.",
    cure: ({ sids }) => `Copy the dynamic file from a server that is serving, then start ${nameServers(sids)} again.`,
  },
  "invalid-config": {
    what: ({ sids, reason, problem }) =>
      `${first(sids)} does not accept its configuration: ${problem === "port" ? `a port in it is no number (${reason})` : problem === "number" ? `a number is wanted where "${extractInvalidNumber(reason)}" stands` : reason}.`,
    effect: () => "It does not start.",
    cure: ({ problem }) => settingFixes[problem],
  },
  "key-store": {
    what: ({ sids, reason }) => `${first(sids)} cannot use its key store or trust store: ${reason}.`,
    effect: () => "It can open no TLS connection, so it does not start, or hears nobody.",
    cure: ({ reason }) =>
      /trustAnchors/.test(reason)
        ? `The trust store holds no certificate that Java trusts, as one made with openssl pkcs12 -nokeys: import that of your CA with keytool -importcert -alias ca -file ca.crt -keystore TRUSTSTORE, on each server, and restart the servers ${oneAtATime}.`
        : "Check path, password and type of ssl.quorum.keyStore and ssl.quorum.trustStore (ssl.keyStore for clients), and that its user may read the files.",
  },
  "no-client-port": {
    what: ({ sids }) =>
      sids.length === 0
        ? "No port for clients is set."
        : `${servers(sids)} ${pluralForm(sids, "has", "have")} no port for clients.`,
    effect: () => "It runs, and no client can connect.",
    cure: () =>
      "Set clientPort=2181 in zoo.cfg, or write ;2181 at the end of every server line (in Docker, of each server in ZOO_SERVERS).",
  },
  "not-started": {
    what: ({ why, script }) =>
      ({
        usage: `Nothing was started: ${script} only says how it is called.`,
        path: `Nothing was started: Windows cannot run the program that ${script} calls, which is java as a rule.`,
        unknown: `Nothing was started: the shell does not find ${script}.`,
      })[why],
    effect: () => "No server runs by that command, and none has written a log.",
    cure: ({ why, script, call }) =>
      why === "path"
        ? "See what echo %JAVA_HOME% says: it must be the plain path of a JDK, without quotation marks, without a blank at its end, and without \\bin. Open a new window after you have changed it."
        : why === "unknown"
          ? `Change to the folder that has it (bin, for Kafka bin\\windows), and call it as .\\${script}.`
          : `Say what it is to do: ${call}.`,
  },
  "stand-alone": standAlone,
  "start-unfinished": {
    what: ({ sids, since }) =>
      `${first(sids)} started at ${timeOf(since)}, and its log ends before it looks for a leader, while the others go on.`,
    effect: () => "It does not vote.",
    cure: () =>
      "See whether its process runs. If not, its console says why, and its log does not: zookeeper.out, docker logs, journalctl. If it does, it may still read its data, or wait for a disk or a name server (jstack PID).",
  },
};
