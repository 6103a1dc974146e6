import { advisedRelease } from "../../../../core/messages/advised-release.en.ts";
import { extractInvalidNumber } from "../../../../core/messages/format-numbers.ts";
import { list, pluralForm } from "../../../../core/messages/grammar.en.ts";
import { type Advice, advice, command, numberSteps } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { chooseStandAloneFix } from "../../messages/data-fix.ts";
import { formatImageServerList, hostsIn, timeOf } from "../../messages/format.ts";
import { abortFixes } from "../../messages/phrases.en.ts";
import { joinWithNewFolders, repairData } from "../../messages/procedures.en.ts";
import { initial, launch, restartInTurn, startAgain } from "../../messages/steps.en.ts";
import type { FindingOf } from "../../model/finding.ts";
import type { SettingProblem } from "../../model/finding-types/startup.ts";
import { classifyKeyStoreError, isApacheFolder, parseProcessId } from "../../parse/error-causes.ts";
import { rejectsSecurePort } from "../../parse/startup-errors.ts";
import { messages as bindMessages } from "./cannot-bind.en.ts";

type StandAlone = FindingOf<"stand-alone">;

function describeChange({ unread, listed, image }: StandAlone): string {
  if (unread?.why === "later") return `Check that ${unread.read} now has the server lines.`;
  if (unread?.why === "elsewhere")
    return `Copy the server lines from ${unread.file} into the file that ZooKeeper reads now (${unread.read}). Or change the start command, so that ZooKeeper reads ${unread.file} instead.`;
  if (unread)
    return `The image writes ${unread.read} only if that file is missing. Copy the existing file to a safe place. Then remove the original file from the volume or mount.`;
  const hosts = hostsIn(listed);
  if (image?.list) {
    const example = hosts.length > 0 ? `: ${formatImageServerList(image.id, hosts)}` : "";
    return `Give each container its own ${image.id} (1, 2, …), and give all containers the same ${image.list}${example}.`;
  }
  const serverLines = hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888`);
  const lines = hosts.length === 0 ? "the same server.N lines" : list(serverLines);
  return `Write ${lines} into zoo.cfg on every server (zkServer.sh prints the path after "Using config"). Add initLimit=10 and syncLimit=5 if these settings are missing. Write each server's own number into the myid file in its dataDir.`;
}

const standAlone: Messages["stand-alone"] = {
  what: ({ sids, meant, hosts, unread, listed }, names) => {
    if (!meant) return `${names.first(sids)} runs standalone.`;
    const areSeveral = sids.length + hosts.length > 1;
    const who = hosts.length > 0 ? names.affected(sids, hosts) : names.opening(sids);
    const runs = areSeveral ? `${who} each run standalone` : `${who} runs standalone`;
    if (listed) return `${runs}, although clients are configured to use ${list(listed)}.`;
    if (unread?.why === "elsewhere")
      return `${runs}. The server lines are in ${unread.file}, but ZooKeeper reads a different file: ${unread.read}.`;
    if (unread?.why === "later") return `${runs}: ${unread.read} had no server lines at startup.`;
    if (unread)
      return `${runs}. A server list is set in ${unread.file}, but ZooKeeper reads another file (${unread.read}), which does not contain that list.`;
    return `${runs}: there are no server lines in ${areSeveral ? "their" : "its"} configuration.`;
  },
  effect: ({ meant, sids, hosts }) => {
    if (!meant) return "There are no elections. If the server fails, clients get no service.";
    return sids.length + hosts.length > 1
      ? "The servers are not an ensemble, so each has its own separate data."
      : "The server is not part of the ensemble, and has its own separate data.";
  },
  fix: (finding, names) => {
    const fix = chooseStandAloneFix(finding);
    if (fix === "none") return "No action is needed if you want only one server and no ensemble.";
    const change = describeChange(finding);
    if (fix === "rebuild") return repairData(names, finding, change);
    return advice`If the other servers are already an ensemble with the data that you want, use procedure A. Otherwise use procedure B.\nA: ${joinWithNewFolders(names, finding, change)}\nB: ${repairData(names, finding, change)}`;
  },
};

const securePortFix =
  "A secure client port in a server line needs ZooKeeper 3.10 or later. Remove the second semicolon and what follows it from each server line. Set secureClientPort to that port instead.";

const settingFixes: Readonly<Record<SettingProblem, Advice>> = {
  "client-port": `Versions before 3.5 do not accept a client port at the end of a server line. Remove ;2181 from the server lines and set clientPort instead, or upgrade to ${advisedRelease}.`,
  "no-file": advice`Create the file (for example, run ${command("cp zoo_sample.cfg zoo.cfg")} in conf), or ${launch("start the server")} with the path of an existing file. In a container, check whether a folder or an old volume is mounted over conf. Such a mount hides the image's files. Remove that mount, or put the file into the mounted folder.`,
  template:
    "A template variable in zoo.cfg was not replaced with its value. Look for the reason in the preceding log lines, and correct zoo.cfg.",
  port: "Remove whatever follows the port number in the line that the error names. Even a trailing space causes this error.",
  line: "Write one server.N=host:2888:3888 line per server. Use the same lines on all servers.",
  number:
    "The error message quotes a value that is not a number. Find that value in zoo.cfg. Keep only the digits, and remove any bracket or trailing comment. If the value has a unit, convert it: tickTime and the session timeouts are in milliseconds, initLimit and syncLimit in ticks, and autopurge.purgeInterval in whole hours. If a start script generates zoo.cfg from container variables, correct the variable.",
  addresses: advice`Use only one address in each server line, or ${launch("start all servers")} with the JVM option -Dzookeeper.multiAddress.enabled=true (all must run 3.6 or later).`,
  class:
    "Find the jar file that contains the missing Java class, and add it to ZooKeeper's lib folder. The full ZooKeeper release includes that jar. Or, in zoo.cfg, remove the setting that names the class.",
  folder: advice`Docker creates a folder if the file to be mounted does not exist on the host.${numberSteps([
    "On the host, remove that empty folder (rmdir).",
    "Create the configuration file at the same path.",
    advice`${launch("Create the container again")}.`,
  ])}`,
  unreadable:
    "Give the user that runs ZooKeeper read access to the file in the error (chown or chmod). With SELinux, add :z to the volume option.",
  "service-link":
    "Kubernetes sets environment variables for each Service. One of these variables has the same name as a ZooKeeper setting. Set enableServiceLinks: false for the pods, or rename the Service.",
  dynamic: "Move the server lines to the file that dynamicConfigFile names, or remove dynamicConfigFile from zoo.cfg.",
  voters:
    "Observers do not vote, so the ensemble needs voting servers, preferably three. On all servers, add a server line without :observer for each voting server.",
  nobody:
    "The member list is empty. Copy the server lines from a running server into the file that dynamicConfigFile names (zoo.cfg.dynamic). If a Kubernetes operator manages the servers, do this instead: copy that file to a safe place, then remove the original. The operator's script then writes a new file.",
  other: "Correct zoo.cfg.",
};

function imageMismatchFix({ image, path }: { readonly image: string; readonly path: string }): string {
  const which = image === "" ? "" : ` (${image})`;
  const where = path === "" ? "in the folder that the start script uses" : `at ${path}`;
  const since = isApacheFolder(path) ? " Only images of version 3.5.5 or later have an apache-zookeeper folder." : "";
  return `The image${which} has no ZooKeeper ${where}.${since} Use the image tag that comes with the Helm chart or start script, or use a chart that matches the image. Also check that no volume is mounted over that folder.`;
}

function describeSettingError(problem: SettingProblem, reason: string): string {
  if (problem === "port") return `a port is not a number (${reason})`;
  return problem === "number" ? `"${extractInvalidNumber(reason)}" is not a number` : reason;
}

export const messages = {
  aborted: {
    what: ({ sids, reason }, names) => `${names.first(sids)} failed to start: ${reason}.`,
    effect: () => "The server is not running.",
    fix: ({ sids, problem, program, reason, unfit }, names) => {
      if (unfit) return imageMismatchFix(unfit);
      if (!program) return abortFixes[problem];
      return advice`Process ${parseProcessId(reason)} is the program "${program}", not ZooKeeper, so leave that process running.${numberSteps(
        [
          "Remove zookeeper_server.pid from dataDir. Keep all other files.",
          advice`${initial(startAgain(names, sids))}.`,
        ],
      )}`;
    },
  },
  ...bindMessages,
  "empty-dynamic": {
    what: ({ sids, file }, names) => `${names.first(sids)} reads its server lines from ${file}, which is empty.`,
    effect: () => "The server has no member list, and does not start.",
    fix: ({ sids }, names) =>
      advice`Copy the dynamic configuration file from a server that is serving clients, then ${startAgain(names, sids)}.`,
  },
  "invalid-config": {
    what: ({ sids, reason, problem }, names) =>
      `${names.first(sids)} does not accept its configuration: ${describeSettingError(problem, reason)}.`,
    effect: () => "The server does not start.",
    fix: ({ problem, reason }) => (rejectsSecurePort(reason) ? securePortFix : settingFixes[problem]),
  },
  "key-store": {
    what: ({ sids, reason }, names) => `${names.first(sids)} cannot use its key store or trust store: ${reason}.`,
    effect: () => "The server cannot open TLS connections, so it fails to start or cannot talk to the other servers.",
    fix: ({ reason }) =>
      classifyKeyStoreError(reason) === "nothing-trusted"
        ? advice`The trust store has no certificate that Java trusts. This happens if the store was created with ${command("openssl pkcs12 -nokeys")}.${numberSteps(
            [
              advice`On each server, import your CA certificate: ${command("keytool -importcert -alias ca -file ca.crt -keystore TRUSTSTORE")}.`,
              advice`${initial(restartInTurn())}.`,
            ],
          )}`
        : "Check the path, password and type of ssl.quorum.keyStore and ssl.quorum.trustStore. For client connections, check ssl.keyStore. The user that runs ZooKeeper must be able to read these files.",
  },
  "no-client-port": {
    what: ({ sids }, names) =>
      sids.length === 0
        ? "No client port is configured."
        : `${names.subject(sids)} ${pluralForm(sids, "has", "have")} no client port.`,
    effect: () => "The server runs, but clients have no port to connect to.",
    fix: () =>
      "Set clientPort=2181 in zoo.cfg, or add ;2181 to the end of every server line (in Docker, to each entry of ZOO_SERVERS).",
  },
  "not-started": {
    what: ({ why, script }) =>
      ({
        usage: `No server was started: ${script} only printed its usage message.`,
        path: `No server was started: Windows cannot run a program that ${script} calls. That program is usually java.`,
        unknown: `No server was started: the shell cannot find ${script}.`,
      })[why],
    effect: () => "That command started no process, so no server log was written.",
    fix: ({ why, script, call }) => {
      if (why === "path")
        return advice`Check the output of ${command("echo %JAVA_HOME%")}. JAVA_HOME must be the path of a JDK. The path must have no quotes, and must not end with a space or with \\bin. Open a new terminal window after you change JAVA_HOME.`;
      if (why === "unknown")
        return `Change to the script's folder (bin, or bin\\windows for Kafka), and run .\\${script}.`;
      return advice`Add the missing argument to the command: ${command(call)}.`;
    },
  },
  "stand-alone": standAlone,
  "start-unfinished": {
    what: ({ sids, since }, names) =>
      `${names.first(sids)} probably did not finish starting. Its log shows a start at ${timeOf(since)}, but no election afterwards. The logs of the other servers continue after that time.`,
    effect: () => "The server cannot vote until it has started.",
    fix: ({ sids }, names) =>
      advice`Check whether the process of ${names.affected(sids)} is running. If the process is not running, look for the reason in the console output (zookeeper.out, ${command("docker logs")} or journalctl). If the process is running, the server may still be loading its data, or waiting for a disk or DNS. Run ${command("jstack PID")} to see what the server is doing.`,
  },
} satisfies Partial<Messages>;
