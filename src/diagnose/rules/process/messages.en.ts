/** English messages of the process rules. */

import { formatSupport, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { ExitCause, ExitCode, Killer, NotStartedCause, PodEnsemble } from "../../model/findings/processes.ts";
import {
  abortFixes,
  duration,
  first,
  Servers,
  servedAfterRestart,
  serverLogLocations,
  serversAndHosts,
  timeOf,
  verb,
  withQuorumState,
} from "../../phrases/en/common.ts";
import { joinIfUsed, nameServers, resyncFromLeader } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

const isUnstarted = (by: Killer): by is NotStartedCause => Object.hasOwn(notStartedReasons, by);

const notStartedReasons: Readonly<Record<NotStartedCause, (its: string, areMany: boolean) => string>> = {
  pending: (its, areMany) => `no node takes ${its} ${areMany ? "pods" : "pod"}`,
  forbidden: (its, areMany) => `${its} ${areMany ? "pods" : "pod"} may not be created`,
  image: (its) => `${its} image cannot be pulled`,
  volume: (its, areMany) => `${its} ${areMany ? "volumes" : "volume"} cannot be attached or mounted`,
  unit: (its, areMany) => `systemd cannot run what ${its} ${areMany ? "units name" : "unit names"}`,
  setup: (its, areMany) => `${its} ${areMany ? "containers" : "container"} cannot be created as set up`,
};

const exitCodeMeanings: Readonly<Record<ExitCode, string>> = {
  2: "a configuration that it does not accept",
  3: "a dataDir that it may not use",
  4: "an AdminServer whose port (8080) is taken",
  10: "a disk that it cannot write to",
  12: "writes that do not fit those of its leader",
  13: "data that do not fit those of its leader",
  14: "an election port that it cannot listen on",
};

/** Describes the remaining ensemble from a pod list alone. */
function readyText({ namespace, ready, of }: PodEnsemble): string {
  const need = Math.floor(of / 2) + 1;
  const where = namespace === "" ? "" : ` in ${namespace}`;
  const left = `${ready === 0 ? "None" : ready} of the ${of} servers${where} ${ready > 1 ? "are" : "is"} ready, and ${of === 2 ? "both" : need} are needed`;
  return `${left}: ${ready < need ? "nobody is served" : ready === need ? "the next failure stops the ensemble" : "the others go on"}.`;
}

const timesText = (count: number) => (count > 1 ? ` ${count} times` : "");

const exitFixes: Readonly<Record<ExitCause, (sids: readonly number[]) => string>> = {
  jars: () => abortFixes.jars,
  "old-java": () => abortFixes["old-java"],
  "out-of-step": (sids) =>
    `Start ${nameServers(sids)} again, to fetch the missing writes from the leader. Continue only if the same error returns. ${resyncFromLeader(sids)}`,
  bug: (sids) =>
    `Restart ${nameServers(sids)}. This is a bug in ZooKeeper: if the exception returns, search for its text, and run the newest release.`,
};

export const messages: Messages<
  | "ended"
  | "killed"
  | "killed-by-hand"
  | "neighbour"
  | "not-running"
  | "open-files"
  | "out-of-memory"
  | "paused"
  | "server-down"
  | "stopped-outside"
  | "supervised"
  | "unit-returns"
> = {
  ended: {
    what: ({ sids, code, said, reason, thread, count }) => {
      const why = reason ?? said;
      const told = why === null ? "" : `: ${why}`;
      if (thread) return `A thread of ${first(sids)} died${told}.`;
      return `${first(sids)} ended${timesText(count)}${code === null ? "" : ` with exit code ${code}`}${told}.`;
    },
    effect: ({ thread, severity, said }) =>
      severity === "warning" && !thread
        ? servedAfterRestart
        : thread
          ? /Worker(?:Receiver|Sender)\b/.test(said ?? "")
            ? "It sends or hears no votes any more: until it is restarted it finds no leader, whoever is up."
            : "The server may go on without it, and not do what it should."
          : "It does not serve, and does not count towards a quorum.",
    cure: ({ sids, said, flaw }) =>
      /^#? ?SIG/.test(said ?? "")
        ? "Its JVM crashed: the file hs_err_pid*.log says more. SIGBUS comes as a rule of a full disk, /tmp among them; else update Java."
        : said === null
          ? "See the lines before that one for its last error."
          : flaw === null
            ? "Mend what the exception names, then start it again; the lines before it may say more."
            : exitFixes[flaw](sids),
  },
  killed: {
    what: ({ sids, by, restarts, severity, code }) => {
      // That is how often it was started again, for whatever reason.
      const often = (restarts ?? 1) > 1 ? `, and started again ${restarts} times` : "";
      if (by === "memory")
        return `${Servers(sids)} ${verb(sids, "was", "were")} killed for using too much memory${often}.`;
      if (isUnstarted(by))
        return `${Servers(sids)} ${verb(sids, "was", "were")} never started: ${notStartedReasons[by](verb(sids, "its", "their"), sids.length > 1)}.`;
      if (by === "evicted")
        return `${Servers(sids)} ${verb(sids, "was", "were")} evicted: ${verb(sids, "its node", "their nodes")} had too little memory or disk left.`;
      if (by === "node")
        return `${Servers(sids)} ${verb(sids, "is", "are")} on ${verb(sids, "a node that does", "nodes that do")} not answer.`;
      if (by === "stopped") return `${Servers(sids)} ${verb(sids, "was", "were")} stopped, and not started again.`;
      if (by === "crashed")
        return `${Servers(sids)} crashed${often}: Java itself ended ${verb(sids, "it", "them")}, and not ZooKeeper.`;
      if (by === "emulated")
        return `${sids.length === 0 ? "An image" : `The image of ${servers(sids)}`} is for another CPU than its machine has: it is emulated${severity === "error" ? ", and crashed" : ""}.`;
      if (by === "uncalled")
        return `${Servers(sids)} ${verb(sids, "was", "were")} never started: a command that was to start ${verb(sids, "it", "them")} is not there, or cannot be run.`;
      if (by === "signal")
        return `${Servers(sids)} ${verb(sids, "was", "were")} killed from outside (SIGKILL)${often}.`;
      if (by === "itself")
        return `${Servers(sids)} ${verb(sids, "does", "do")} not stay up${restarts === null ? "" : `: started again ${plural(restarts, "time")}`}${code === null ? "" : `; exit code ${code} is ZooKeeper's for ${exitCodeMeanings[code]}`}.`;
      return `${Servers(sids)} did not answer ${verb(sids, "its liveness probe, and was", "their liveness probes, and were")} restarted${timesText(restarts ?? 1)}.`;
    },
    effect: ({ by, sids, restarts, severity, ensemble }) =>
      by === "emulated" && severity !== "error"
        ? "It runs slowly, and Java may crash (exit code 139)."
        : ensemble
          ? readyText(ensemble)
          : isUnstarted(by) || by === "stopped" || by === "uncalled"
            ? `${verb(sids, "It does", "They do")} not vote.`
            : by === "itself" && restarts === null
              ? "While it is gone it does not vote."
              : "Each time it is gone until it has started and is synchronised again.",
    cure: ({ by, unit, pod }) =>
      ({
        pending: `See why in the events of the pod${pod ? ` (kubectl describe pod ${pod})` : ""}: too few nodes for its anti-affinity (podAntiAffinity, in many charts a setting), too little memory, a volume claim that is not bound, a volume that only another node can use.`,
        forbidden:
          "Mend what that event names: a quota, a security policy (PodSecurity, SCC), or a service account that is missing.",
        image:
          "Correct the name and the tag of the image, or the secret with which it is pulled. Old images of Bitnami are in docker.io/bitnamilegacy now.",
        volume:
          "See who holds the volume (kubectl get pod -o wide, kubectl get volumeattachment): a node that is gone, or an old pod there, must let go of it first.",
        setup: `See in the events of the pod${pod ? ` (kubectl describe pod ${pod})` : ""} which ConfigMap, Secret, volume or command is missing, and create or correct it.`,
        unit: "Correct the unit (systemctl cat): the path of the command, the user or the folder that it names does not exist, or may not be used.",
        evicted:
          "Give its pod requests that fit (memory, ephemeral-storage) and a volume for data and logs, and free the node.",
        node: "Bring that node back. Only if the node is switched off for good, delete the pod by force (kubectl delete pod --force), so that a new pod can replace it. Keep the volume claim, which holds the data.",
        memory:
          "Raise the memory limit of its container or machine, or keep the heap well below it (-Xmx in SERVER_JVMFLAGS, or ZK_SERVER_HEAP).",
        probe:
          "If its log shows that it served meanwhile, mend the probe: ask ruok alone, since srvr and mntr fail without a quorum, and raise timeoutSeconds and failureThreshold. If it still read its data, give it more time to start: a startupProbe, or a larger initialDelaySeconds.",
        itself: `The end of its log says why: ${
          unit === undefined
            ? `kubectl logs --previous ${pod ?? "POD, or docker logs CONTAINER"}`
            : `journalctl -u ${unit}, or the newest file in its folder of logs (zookeeper*.out, *.log). Where neither does, run zkServer.sh start-foreground as the user of the service`
        }. Give that log, too.`,
        crashed:
          "Look for hs_err_pid*.log where it runs: it names the fault. An image for another CPU, a very old Java on a new kernel, and a full disk do that; take a newer image, or update Java.",
        emulated:
          "Take an image that is made for the CPU of that machine: the official one (zookeeper) is there for amd64 and arm64. See platform: in the compose file, too, and pull it anew.",
        uncalled:
          "The last line of its output names the command (docker logs CONTAINER, kubectl logs --previous POD). Correct the command or entrypoint; a script must be executable (chmod +x) and have line ends of Linux (LF).",
        stopped:
          "Start it: systemctl start, with the name of its unit, or docker start. With systemctl enable it starts with its machine.",
        signal: "Find who killed it: the OOM killer (dmesg), the limit of its container, a supervisor, a person.",
      })[by],
  },
  "killed-by-hand": {
    what: ({ sids, pid, port }) => {
      const held = port === null ? "" : `${pid === null ? "what" : ", which"} held port ${port}`;
      const process = pid === null ? held || "that process" : `process ${pid}${held}${port === null ? "" : ","}`;
      return `${Servers(sids)} was killed by hand: ${process} was ZooKeeper itself.`;
    },
    effect: () => "It has not been started again, and clients find nobody there.",
    cure: ({ port }) =>
      port === 8080
        ? "Set admin.serverPort=8081 in zoo.cfg, or admin.enableServer=false: its AdminServer takes 8080, which the other program wants. Then start it again (zkServer.sh start)."
        : "Start it again (zkServer.sh start).",
  },
  neighbour: {
    what: ({ name, reason }) => `${name} ended, which is not ZooKeeper: ${reason}.`,
    effect: () => "ZooKeeper has no part in it.",
    cure: ({ reason }) =>
      /memory|reserve/i.test(reason)
        ? "Give the machine of its container more memory, or its JVM a smaller heap (for Kafka KAFKA_HEAP_OPTS)."
        : "Mend what that line names, and start that container again.",
  },
  "not-running": {
    what: ({ sids, hosts }) =>
      `No ZooKeeper server runs on ${serversAndHosts(sids, hosts)}: there is no QuorumPeerMain among the processes.`,
    effect: ({ sids, hosts }) =>
      `${pluralForm(Math.max(1, sids.length + hosts.length), "It does", "They do")} not vote.`,
    cure: () =>
      "Start it (zkServer.sh start). If it ends at once, the end of its log (logs/zookeeper-*.out) says why: give that log, too. jps shows the processes of its own user alone, unless root calls it.",
  },
  "open-files": {
    what: ({ sids }) => `${first(sids)} may not open any more files or connections.`,
    effect: () => "It takes no connections, neither of clients nor of other servers, and may end.",
    cure: () =>
      "Raise its limit (ulimit -n, LimitNOFILE in systemd), and see which clients open so many connections: echo cons | nc HOST 2181.",
  },
  "out-of-memory": {
    what: ({ sids, reason, count }) =>
      `${first(sids)} ${/thread/i.test(reason) ? "could start no more threads" : "ran out of memory"}${timesText(count)}: ${reason}.`,
    effect: ({ severity }) =>
      severity === "warning" ? servedAfterRestart : "It ends, or stands still again and again before it does.",
    cure: ({ reason }) =>
      /thread/i.test(reason)
        ? "Raise the number of threads that its user or container may have (ulimit -u, pids limit). With EPERM in a container, update Docker to 20.10.10 or later: older ones refuse threads to new images."
        : /insufficient memory|reserve enough|[Cc]annot allocate/.test(reason)
          ? "Its machine or container has less free memory than its JVM wants: lower the heap (-Xmx in SERVER_JVMFLAGS or ZK_SERVER_HEAP), or give it more memory."
          : "Give its JVM a larger heap (-Xmx in SERVER_JVMFLAGS or ZK_SERVER_HEAP, below the limit of its container), and see what made the data grow.",
  },
  paused: {
    what: ({ sids, longestMs, count }) =>
      `${first(sids)} stood still for ${pluralForm(count, "", "up to ")}${duration(longestMs)}: its JVM, or its machine.`,
    effect: () => "Beyond syncLimit ticks leader and followers part, and sessions expire.",
    cure: () =>
      "See the garbage collector's log (heap too small, swapping), and whether the machine was paused or overloaded.",
  },
  "server-down": {
    what: ({ sids, since, until, standing: { support } }) => {
      if (until !== null) {
        return `${servers(sids)} was down from ${timeOf(since ?? until)} to ${timeOf(until)} at least; logs with warnings alone do not show whether it came back.`;
      }
      const down =
        since === null
          ? `${pluralForm(sids, "was", "were")} never there`
          : `${pluralForm(sids, "is", "are")} down since ${timeOf(since)}`;
      const left = support.guessed ? "" : `; ${formatSupport(support)} are up, and ${support.need} are needed`;
      return `${servers(sids)} ${down}${left}.`;
    },
    effect: ({ sids, until, standing }) =>
      until !== null
        ? `While it is down, ${servers(sids)} does not vote.`
        : withQuorumState(`${servers(sids)} ${pluralForm(sids, "does", "do")} not vote`, standing),
    cure: ({ sids, until }) =>
      until !== null
        ? `Ask it: echo srvr | nc HOST 2181 answers with its mode if it is up.`
        : `Start ${servers(sids)}, or see ${pluralForm(sids, "its log for why it", "their logs for why they")} ended.`,
  },
  "stopped-outside": {
    what: ({ sids, starts, withinMs, led }) =>
      `${servers(sids)} started ${starts} times within ${duration(withinMs)}, and no error goes before: ${led ? "each leader is" : pluralForm(sids, "it is", "they are")} stopped from outside.`,
    effect: ({ led }) =>
      led ? "Each time a new election follows, and nobody is served." : "Each time it has to be synchronised anew.",
    cure: ({ mute }) =>
      mute
        ? "Remove leaderServes=no: with it a leader answers srvr as if it were ill, and health checks have it restarted; or let them ask ruok."
        : "Find who stops it: a liveness probe (kubectl describe pod), the OOM killer (exit code 137, dmesg), a supervisor; give a probe more time.",
  },
  supervised: {
    what: ({ by, problem, servers: count, list: managed }) => {
      if (problem === "nameless")
        return `${by} does not know the name of its own host: the servers that it manages are ${managed}.`;
      if (problem === "together") return `${by} stopped ${count} servers at about the same time.`;
      return `${count === 1 ? "A server does" : `${count} servers do`} not serve, as ${by} says.`;
    },
    effect: ({ problem, from, to }) => {
      if (problem === "nameless") return "Each server runs alone, and has data of its own.";
      return problem === "together"
        ? `Without a quorum nobody was served from ${from} to ${to}.`
        : "Clients there are turned away.";
    },
    cure: ({ by, problem }) => {
      if (problem === "nameless")
        return joinIfUsed(
          `Start ${by} with --hostname and a name that the other hosts resolve, then correct its server list.`,
        );
      return problem === "together"
        ? "Let one server restart after another, the next only when the one before says leader or follower (echo srvr | nc HOST 2181); a change of the configuration does it to all."
        : `ZooKeeper's own log says why. Give that, too: ${serverLogLocations[by]}.`;
    },
  },
  "unit-returns": {
    what: ({ by }) =>
      `${by === "systemd" ? "systemd" : "Supervisor"} is told to run zkServer.sh start, which returns as soon as the server runs.`,
    effect: () => "It takes the server for ended, and ends what is left of it or starts it again.",
    cure: ({ by }) =>
      by === "systemd"
        ? "Write Type=forking into the [Service] part of the unit, or let it run zkServer.sh start-foreground; then systemctl daemon-reload."
        : "Let it run zkServer.sh start-foreground.",
  },
};
