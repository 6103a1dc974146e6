/** Sentences about processes, leaders, where servers listen, and what they answer. */

import { list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { ForeignProtocol } from "../../model/findings/connections.ts";
import type { ExitCode, Killer, NotStartedCause, PodEnsemble } from "../../model/findings/processes.ts";
import { duration, first, leaderName, type Sentences, Servers, timeOf, turnedAway, verb } from "./common.ts";
import {
  folders,
  joinServers,
  nameServers,
  oneAtATime,
  restart,
  restoreLostData,
  resyncFromLeader,
} from "./procedures.ts";
import { standAlone } from "./stand-alone.ts";
import { flawCures } from "./start-cures.ts";

type Kinds =
  | (
      | "ended"
      | "unknown-error"
      | "out-of-memory"
      | "key-store"
      | "stopped-outside"
      | "killed"
      | "killed-by-hand"
      | "not-started"
      | "neighbour"
      | "hasty-update"
      | "stand-alone"
      | "no-database"
      | "no-client-port"
      | "open-files"
      | "empty-dynamic"
    )
  | (
      | "two-leaders"
      | "cannot-commit"
      | "reconfig-refused"
      | "leader-lost"
      | "other-epoch"
      | "diverged"
      | "digest"
      | "paused"
      | "standstill"
    )
  | (
      | "loopback"
      | "sasl-refused"
      | "sasl-failed"
      | "fips-digest"
      | "start-unfinished"
      | "tls-differs"
      | "ends-at-once"
      | "too-long"
      | "other-protocol"
      | "not-serving"
      | "no-answer"
      | "not-ready"
      | "followers-missing"
      | "znodes-differ"
      | "answer"
      | "client-ahead"
      | "client-log"
      | "client-cut-off"
      | "probed"
      | "harmless"
    );

/** What to do where a server authenticates, and that fails. */
function saslCure(sids: readonly number[], peer: number | null, reason: string): string {
  if (/clock skew/i.test(reason)) return clocks;
  return /digest/i.test(reason)
    ? `Give the QuorumLearner part of ${peer === null ? "its" : `S${peer}'s`} JAAS file a user and a password that the QuorumServer part of the others has (user_NAME), and the other way round.`
    : `Make the keytab of ${servers(sids)} anew: the key in it is not the one that the Kerberos server has now (compare klist -kt KEYTAB with kvno PRINCIPAL), or its host name is not that of its principal.`;
}

const clocks = "Set the clocks of all machines right (NTP), that of the Kerberos server among them.";

export const speech: Readonly<Record<ForeignProtocol, string>> = {
  http: "HTTP",
  tls: "TLS",
  ssh: "SSH",
  text: "another protocol",
};

const roles: Readonly<Record<string, string>> = {
  leader: "is the leader",
  follower: "is a follower",
  observer: "is an observer",
  standalone: "is stand-alone",
  "read-only": "is read-only: it has no leader",
};

const isUnstarted = (by: Killer): by is NotStartedCause => Object.hasOwn(unstarted, by);
const unstarted: Readonly<Record<NotStartedCause, (its: string, areMany: boolean) => string>> = {
  pending: (its, areMany) => `no node takes ${its} ${areMany ? "pods" : "pod"}`,
  forbidden: (its, areMany) => `${its} ${areMany ? "pods" : "pod"} may not be created`,
  image: (its) => `${its} image cannot be pulled`,
  volume: (its, areMany) => `${its} ${areMany ? "volumes" : "volume"} cannot be attached or mounted`,
  unit: (its, areMany) => `systemd cannot run what ${its} ${areMany ? "units name" : "unit names"}`,
  setup: (its, areMany) => `${its} ${areMany ? "containers" : "container"} cannot be created as set up`,
};

const refusals = {
  off: "reconfiguration is switched off",
  auth: "who asked for it may not",
  few: "too few voting members would be left",
  groups: "with groups or weights members cannot be added or removed one by one",
  quorum: "too few of the new members are connected and up to date",
};

const exits: Readonly<Record<ExitCode, string>> = {
  2: "a configuration that it does not accept",
  3: "a dataDir that it may not use",
  4: "an AdminServer whose port (8080) is taken",
  10: "a disk that it cannot write to",
  12: "writes that do not fit those of its leader",
  13: "data that do not fit those of its leader",
  14: "an election port that it cannot listen on",
};

/** What is left of an ensemble of which only a list of its pods is there. */
function readyText({ namespace, ready, of }: PodEnsemble): string {
  const need = Math.floor(of / 2) + 1;
  const where = namespace === "" ? "" : ` in ${namespace}`;
  const left = `${ready === 0 ? "None" : ready} of the ${of} servers${where} ${ready > 1 ? "are" : "is"} ready, and ${of === 2 ? "both" : need} are needed`;
  return `${left}: ${ready < need ? "nobody is served" : ready === need ? "the next failure stops the ensemble" : "the others go on"}.`;
}

/** Of what is over. */
export const serves = "It was gone until it started again; after that it served.";
const longer =
  " A client that asks for a session timeout of 15 s or more (maxSessionTimeout allows it) outlives an election.";
const reachedCure =
  "See what stands between its machine and that address: firewall, security group; in Kubernetes kube-proxy on its node, NetworkPolicy, and the endpoints of the Service (kubectl get endpoints).";
const times = (count: number) => (count > 1 ? ` ${count} times` : "");

export const serverFindings: Pick<Sentences, Kinds> = {
  ended: {
    what: ({ sids, code, said, reason, thread, count }) => {
      const why = reason ?? said;
      const told = why === null ? "" : `: ${why}`;
      if (thread) return `A thread of ${first(sids)} died${told}.`;
      return `${first(sids)} ended${times(count)}${code === null ? "" : ` with exit code ${code}`}${told}.`;
    },
    effect: ({ thread, severity, said }) =>
      severity === "warning" && !thread
        ? serves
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
            : flawCures[flaw](sids),
  },
  "unknown-error": {
    what: ({ sids, said, reason }) => `${first(sids)} logged an error that is not known here: ${reason ?? said}.`,
    effect: ({ serves }) =>
      serves ? "It went on; what it was about to do may not be done." : "It may be why nobody is shown to serve.",
    cure: () => "See what stands below that line, and mend what it names; search for its text, too.",
  },
  "out-of-memory": {
    what: ({ sids, reason, count }) =>
      `${first(sids)} ${/thread/i.test(reason) ? "could start no more threads" : "ran out of memory"}${times(count)}: ${reason}.`,
    effect: ({ severity }) =>
      severity === "warning" ? serves : "It ends, or stands still again and again before it does.",
    cure: ({ reason }) =>
      /thread/i.test(reason)
        ? "Raise the number of threads that its user or container may have (ulimit -u, pids limit). With EPERM in a container, update Docker to 20.10.10 or later: older ones refuse threads to new images."
        : /insufficient memory|reserve enough|[Cc]annot allocate/.test(reason)
          ? "Its machine or container has less free memory than its JVM wants: lower the heap (-Xmx in SERVER_JVMFLAGS or ZK_SERVER_HEAP), or give it more memory."
          : "Give its JVM a larger heap (-Xmx in SERVER_JVMFLAGS or ZK_SERVER_HEAP, below the limit of its container), and see what made the data grow.",
  },
  "key-store": {
    what: ({ sids, reason }) => `${first(sids)} cannot use its key store or trust store: ${reason}.`,
    effect: () => "It can open no TLS connection, so it does not start, or hears nobody.",
    cure: ({ reason }) =>
      /trustAnchors/.test(reason)
        ? `The trust store holds no certificate that Java trusts, as one made with openssl pkcs12 -nokeys: import that of your CA with keytool -importcert -alias ca -file ca.crt -keystore TRUSTSTORE, on each server, and restart the servers ${oneAtATime}.`
        : "Check path, password and type of ssl.quorum.keyStore and ssl.quorum.trustStore (ssl.keyStore for clients), and that its user may read the files.",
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
  killed: {
    what: ({ sids, by, restarts, severity, code }) => {
      // That is how often it was started again, for whatever reason.
      const often = (restarts ?? 1) > 1 ? `, and started again ${restarts} times` : "";
      if (by === "memory")
        return `${Servers(sids)} ${verb(sids, "was", "were")} killed for using too much memory${often}.`;
      if (isUnstarted(by))
        return `${Servers(sids)} ${verb(sids, "was", "were")} never started: ${unstarted[by](verb(sids, "its", "their"), sids.length > 1)}.`;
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
        return `${Servers(sids)} ${verb(sids, "does", "do")} not stay up${restarts === null ? "" : `: started again ${plural(restarts, "time")}`}${code === null ? "" : `; exit code ${code} is ZooKeeper's for ${exits[code]}`}.`;
      return `${Servers(sids)} did not answer ${verb(sids, "its liveness probe, and was", "their liveness probes, and were")} restarted${times(restarts ?? 1)}.`;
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
  "hasty-update": {
    what: ({ started, ended, age }) =>
      `The rolling update was too fast: ${ended} was ended when ${started}, ${plural(age, "second")} old, was not back in the ensemble.`,
    effect: () => "Both were missing at once, and without a quorum nobody is served until one of them is back.",
    cure: () =>
      "Wait until the pods run: the servers elect a leader by themselves. Delete no data. Before the next update give the StatefulSet a readinessProbe that fails unless srvr answers with a Mode, or set updateStrategy OnDelete and delete one pod at a time, the leader last, and wait for each to rejoin.",
  },
  "stand-alone": standAlone,
  "no-database": {
    what: ({ sids }) =>
      `${Servers(sids)} may not vote: ${pluralForm(sids, "its database is", "their databases are")} empty, and db.autocreate=false lets no server begin like that.`,
    effect: () => "Without their votes nobody is elected, though the servers hear each other.",
    cure: () =>
      `If there should be data, initialize nothing: see that dataDir is the right folder, and its disk mounted. Only for a new ensemble: stop all servers, and copy their ${folders} to a safe place. Run zkServer-initialize.sh --force --myid=N on each server, with its own id: this empties those folders, and allows an empty database once. Then start all servers.`,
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
  "open-files": {
    what: ({ sids }) => `${first(sids)} may not open any more files or connections.`,
    effect: () => "It takes no connections, neither of clients nor of other servers, and may end.",
    cure: () =>
      "Raise its limit (ulimit -n, LimitNOFILE in systemd), and see which clients open so many connections: echo cons | nc HOST 2181.",
  },
  "empty-dynamic": {
    what: ({ sids, file }) => `${file} is empty, and ${first(sids)} takes its server lines from there.`,
    effect: () => "The server knows no members, and does not start.",
    cure: ({ sids }) => `Copy the dynamic file from a server that is serving, then start ${nameServers(sids)} again.`,
  },
  "two-leaders": {
    what: ({ leaders, hosts, both, lists }) => {
      const why = lists
        ? `, since ${list(lists.files)} ${pluralForm(lists.files, "has", "have")} other ${lists.ports ? "ports in the server lines" : "server lines"} than the rest`
        : "";
      return `${list([...(leaders.length > 0 ? [servers(leaders)] : []), ...hosts])} lead at the same time${both.length === 0 ? "" : `, and ${servers(both)} ${pluralForm(both, "follows", "follow")} both`}: there are two ensembles${why}.`;
    },
    effect: () => "What clients write to one is missing in the other.",
    cure: ({ leaders, lists }) => {
      const [odd, ...others] = lists?.sids ?? [];
      const right = leaders.filter((sid) => sid !== odd);
      return lists && odd !== undefined && others.length === 0
        ? `Stop S${odd} now, before more is written. The data of ${servers(right)} will be kept. ${resyncFromLeader([odd], { change: `Write the server lines into ${list(lists.files)} as the other servers have them.` })}`
        : joinServers("Make the server lines, ports included, equal on all servers.");
    },
  },
  "cannot-commit": {
    what: ({ sids }) =>
      `${servers(sids)} leads, but may not commit anything: it takes another server for the leader that the configuration wants.`,
    effect: () => "Nobody can write, or open a session.",
    cure: ({ sids }) =>
      `Restart ${servers(sids)} when its own host name resolves; where the members never change, set reconfigEnabled=false.`,
  },
  "reconfig-refused": {
    what: ({ why, joins, sids }) =>
      joins
        ? `${first(sids)} does not start: the change of members that is to add it is refused, as ${refusals[why]}.`
        : `A change of members was refused: ${refusals[why]}.`,
    effect: ({ why, joins, waiting = [] }) =>
      joins
        ? `It ends again and again.${waiting.length === 0 ? "" : ` ${servers(waiting)} ${pluralForm(waiting, "looks", "look")} for a leader meanwhile and ${pluralForm(waiting, "is", "are")} no quorum: nobody is served, and it does not mend itself.`}`
        : `The members stay as they were${why === "few" ? "" : ": a server that was to join does not vote"}.`,
    cure: ({ why, joins }) =>
      joins && why === "quorum"
        ? "Bring up a quorum without that step: start the servers that are away with their old data and the old list of members, or update the operator whose script asks for the change. Keep all data. From then on delete one pod at a time, and wait until it is ready."
        : {
            off: `Set reconfigEnabled=true on all servers, or change the server lines on all servers. Then restart the servers ${oneAtATime}.`,
            few: "Leave two voting members at least; with standaloneEnabled=false one is enough.",
            groups: "Give the whole new list: reconfig -members, or -file, in zkCli.sh.",
            auth: "Ask as the super user (zookeeper.DigestAuthenticationProvider.superDigest), or give that user the rights to /zookeeper/config.",
            quorum:
              "See first why the other members are not up: a change needs a quorum of the old ones and of the new ones. Take out who is gone for good, while a quorum still runs: reconfig -remove ID. Let the servers that join start as observers, and add them one by one.",
          }[why],
  },
  "leader-lost": {
    what: ({ sids, leader, times: count, together }) =>
      `${servers(sids)} lost ${leaderName(leader)} ${count} times${together ? ", each time at the same moment: it went away itself" : ""}.`,
    effect: () =>
      "Each time nobody is served until a new election has ended. Only warnings are logged: who leads since then is not in these logs.",
    cure: ({ leader, together }) =>
      `See why ${leaderName(leader)} ended, or was restarted, at those times; ${together ? "give its log, too, that of the process before included (kubectl logs --previous POD, and kubectl describe pod)" : "log at level INFO to see the elections"}.`,
  },
  "other-epoch": {
    what: ({ sids, from }) => `S${from} acknowledges another epoch than that of leader S${sids[0]}.`,
    effect: () => "Its acknowledgement does not count, and the leader may miss its quorum.",
    cure: ({ from }) => `First ${restart([from])}. Continue only if the error returns. ${resyncFromLeader([from])}`,
  },
  digest: {
    what: ({ sids }) =>
      `${first(sids)} has other data than its leader after the same transactions: their digests differ.`,
    effect: () => "Clients there read other data than elsewhere, and if it comes to lead, all do.",
    cure: ({ sids }) => resyncFromLeader(sids),
  },
  diverged: {
    what: ({ sids, snapshot, truncated }) =>
      `S${sids[0]} holds data that its leader had it cut off: it was cut back to zxid ${truncated}, and its snapshot has ${snapshot}.`,
    effect: ({ sids }) => `Clients of S${sids[0]} may see what no other server has (ZOOKEEPER-1549).`,
    cure: ({ sids }) => resyncFromLeader(sids),
  },
  paused: {
    what: ({ sids, longestMs, count }) =>
      `${first(sids)} stood still for ${pluralForm(count, "", "up to ")}${duration(longestMs)}: its JVM, or its machine.`,
    effect: () => "Beyond syncLimit ticks leader and followers part, and sessions expire.",
    cure: () =>
      "See the garbage collector's log (heap too small, swapping), and whether the machine was paused or overloaded.",
  },
  loopback: {
    what: ({ sids, addresses, reached, unlisted }) =>
      reached
        ? `${first(sids)} listens for elections at ${list(addresses)} alone, and the others come to ${list(reached)}.`
        : unlisted
          ? `A machine finds its own name at an address that no other can reach: ${list(addresses)}.`
          : `${sids.length === 0 ? "A server" : servers(sids)} ${verb(sids, "listens", "listen")} for elections on the loopback interface alone: ${list(addresses)}.`,
    effect: ({ unlisted }) =>
      unlisted
        ? "Where its server line has that name, its server listens there alone, and no votes come in."
        : "The other servers cannot connect there, and no votes come in.",
    cure: ({ sids, reached }) =>
      reached
        ? `Set quorumListenOnAllIPs=true, or write 0.0.0.0 into its own server line (from 3.5.8 and 3.6.1 on), then ${restart(sids)}. In a Docker swarm endpoint_mode: dnsrr makes the name of a service that of its container.`
        : `Let no server have localhost in its own server line, and correct /etc/hosts, so that a host's own name is not 127.0.1.1 or 127.0.0.1; or set quorumListenOnAllIPs=true. Then ${restart(sids)}.`,
  },
  "sasl-refused": {
    what: ({ sids, peer, addresses, principal, reason }) =>
      `${servers(sids)} ${pluralForm(sids, "turns", "turn")} away ${peer === null ? (addresses.length === 0 ? "a server" : list(addresses)) : `S${peer}`}: ${principal === null ? (reason === null ? "SASL is required, and it does not authenticate" : `it cannot be authenticated (${reason})`) : `it authenticates as ${principal}, and no server line has that host`}.`,
    effect: ({ peer }) => `${peer === null ? "It" : `S${peer}`} hears no votes, and is left out.`,
    cure: ({ sids, peer, observes, principal, reason }) =>
      principal !== null
        ? "Write each host into the server lines just as its principal has it (service/host@REALM), on all servers."
        : reason !== null
          ? saslCure(sids, peer, reason)
          : observes
            ? `Use 3.8.5, 3.9.4 or later: before, an observer whose sid is smaller than those of the others does not authenticate. Until then give S${peer} the largest sid.`
            : `Set quorum.auth.enableSasl=true and quorum.auth.learnerRequireSasl=true on ${peer === null ? "that server" : `S${peer}`}, and check the QuorumLearner part of its JAAS file.`,
  },
  "start-unfinished": {
    what: ({ sids, since }) =>
      `${first(sids)} started at ${timeOf(since)}, and its log ends before it looks for a leader, while the others go on.`,
    effect: () => "It does not vote.",
    cure: () =>
      "See whether its process runs. If not, its console says why, and its log does not: zookeeper.out, docker logs, journalctl. If it does, it may still read its data, or wait for a disk or a name server (jstack PID).",
  },
  "fips-digest": {
    what: ({ sids }) =>
      `${Servers(sids)} cannot authenticate to the others: in FIPS mode, which is on from 3.9, they may not use DIGEST-MD5.`,
    effect: () => "They hear no votes.",
    cure: ({ sids }) =>
      `Start ${sids.length === 0 ? "it" : servers(sids)} with -Dzookeeper.fips-mode=false (in SERVER_JVMFLAGS), and upgrade no other server before ${verb(sids, "it follows", "they follow")}; or let all authenticate with Kerberos, or with TLS.`,
  },
  "sasl-failed": {
    what: ({ sids, peers, reason }) =>
      `${Servers(sids)} cannot authenticate (SASL) to ${servers(peers)}${reason === null ? "" : `: ${reason}`}.`,
    effect: () => "It is turned away, and no votes come.",
    cure: ({ reason }) =>
      /clock skew/i.test(reason ?? "")
        ? clocks
        : "Check the QuorumLearner part of its JAAS file against the QuorumServer part of the others; with Kerberos, also quorum.auth.kerberos.servicePrincipal, and that each host name is the one in its principal.",
  },
  "tls-differs": {
    what: ({ with: secure, without }) =>
      secure.length === 0 || without.length === 0
        ? "sslQuorum=true is set on some servers, and not on others."
        : `${servers(secure)} ${pluralForm(secure, "wants", "want")} TLS between servers (sslQuorum=true), ${servers(without)} ${pluralForm(without, "does", "do")} not.`,
    effect: () => "They cannot talk to each other.",
    cure: () => "Set sslQuorum alike on all; to change it without a stop, set portUnification=true on all first.",
  },
  "ends-at-once": {
    what: ({ sids, peers, count }) =>
      `S${sids[0]} connects to ${servers(peers)} and loses the connection at once${count > 1 ? `, ${plural(count, "time")}` : ""}, before a vote comes.`,
    effect: ({ sids, peers }) => `S${sids[0]} exchanges no votes with ${servers(peers)}.`,
    cure: () =>
      "See what stands between them: a proxy or sidecar takes the connection and finds nobody behind it. With Istio exclude the ports 2888 and 3888, or set quorumListenOnAllIPs=true.",
  },
  "too-long": {
    what: ({ sids, length }) => `${servers(sids)} got a packet of ${length} bytes, longer than jute.maxbuffer allows.`,
    effect: () => "The connection is dropped: a follower is never synchronised, or a client loses its session.",
    cure: () =>
      "Set the system property jute.maxbuffer above that, alike on all servers and clients, and find the znode that has so much data or so many children.",
  },
  "other-protocol": {
    what: ({ sids, speaks, port, clients }) =>
      `Something speaks ${speech[speaks]} to the ${port} port of ${servers(sids)}${clients.length === 0 ? "" : `: ${list(clients)}`}.`,
    effect: ({ port }) =>
      port === "client"
        ? "It gets no answer, and each try is a line in the log; other clients are served."
        : "It gets no answer, and each try is a line in the log.",
    cure: ({ speaks, port }) => {
      if (port === "client" && speaks === "tls")
        return "Connect without TLS there, or set secureClientPort and use that port.";
      if (speaks === "http")
        return "Find the browser, health check or monitoring that asks there: HTTP is for the AdminServer (port 8080, /commands/ruok) and the port of metricsProvider; let a load balancer check the port by TCP. Leave jute.maxbuffer as it is.";
      return "Find who connects there: it is no ZooKeeper client. Leave jute.maxbuffer as it is.";
    },
  },
  probed: {
    what: ({ sids, ports }) =>
      ports.includes("client")
        ? `${Servers(sids)} ${verb(sids, "logs", "log")} a NullPointerException for each connection of a client while there is no leader.`
        : `Something connects to the ${list(ports)} ${pluralForm(ports, "port", "ports")} of ${servers(sids)} and hangs up without a word: a health check, a load balancer, monitoring or a port scanner.`,
    effect: ({ sids, ports }) =>
      ports.includes("client")
        ? "Such a connection hangs: a health check there fails until there is a leader."
        : `Each time an exception is logged; elections and clients take no harm.${ports.includes("quorum") ? ` Only a leader listens at the quorum port: ${servers(sids)} led then.` : ""}`,
    cure: ({ ports }) =>
      ports.includes("client")
        ? "Run 3.6.4, 3.7.1 or later: 3.6.0 to 3.6.3 and 3.7.0 do so with Netty (serverCnxnFactory)."
        : "None is needed. For quiet logs let a load balancer have the client port alone, and not 2888 and 3888; a health check may ask the AdminServer (from 3.5): http://HOST:8080/commands/ruok.",
  },
  harmless: {
    what: ({ sids, what }) =>
      ({
        "hang-up": `Clients of ${sids.length === 0 ? "the server" : servers(sids)} hang up without closing their session: these lines say no more than that.`,
        refusal:
          "Such a KeeperException is an answer to a client: it asked for a node that is there already, or is not.",
        expiry: "Sessions of clients expire: nothing was heard from them for that long.",
        command: "Somebody connects without opening a session, as health checks do (ruok, srvr, or the port alone).",
        early: "Servers were called that had not started yet: whoever starts calls all others at once.",
        admin: `${sids.length === 0 ? "A server runs" : `${Servers(sids)} ${verb(sids, "runs", "run")}`} without an AdminServer: it could not start one, as a rule since its port is taken.`,
      })[what],
    effect: ({ what }) =>
      what === "expiry"
        ? "Their ephemeral nodes are removed; the server takes no harm."
        : what === "early"
          ? "None, once they run: they call back."
          : what === "admin"
            ? "Elections and clients take no harm; only its commands over HTTP are missing."
            : "The server takes no harm, nor do other clients.",
    cure: ({ what }) =>
      ({
        "hang-up":
          "None is needed. Let programs close their client when they end; health checks that only try the port leave such lines, too.",
        refusal: "None is needed, unless a client complains itself.",
        expiry:
          "None, where these clients ended. If they run, look there for long pauses (GC) and a slow network, or give them a longer session timeout.",
        command: "None is needed.",
        early: "None is needed where all have been started since; zkServer.sh status on each shows it.",
        admin:
          "None is needed. To have it, give it another port than 8080 (admin.serverPort); without it admin.enableServer=false keeps the log quiet.",
      })[what],
  },
  "not-serving": {
    what: ({ sids, isUp, hosts }) => {
      const all = [...sids.map((sid) => `S${sid}`), ...hosts];
      const who = hosts.length > 0 ? list(all) : Servers(sids);
      const isOne = all.length < 2;
      return isUp
        ? `${who} ${isOne ? "tells clients that it does" : "tell clients that they do"} not serve.`
        : `${who} ${isOne ? "does" : "do"} not serve, or not even run: zkServer.sh gets no answer.`;
    },
    effect: () => "Clients there are turned away.",
    cure: ({ isUp }) =>
      isUp
        ? "See its log: it has no leader, still starts, or leads with leaderServes=no."
        : "See whether it runs: jps shows QuorumPeerMain. If it does, it finds no leader: more than half of the servers must run, and it must reach them. If not, the end of its log (logs/zookeeper-*.out) says why. Give that log, too.",
  },
  "not-ready": {
    what: ({ sids, hosts }) => {
      const all = [...sids.map((sid) => `S${sid}`), ...hosts];
      const run = all.length > 1 ? "run, but are" : "runs, but is";
      return `${hosts.length > 0 ? list(all) : Servers(sids)} ${run} not ready.`;
    },
    effect: () => "No clients are sent there.",
    cure: () =>
      "Its log says why: as a rule it finds no leader. Give the logs of all servers: kubectl logs --tail=-1 POD, or docker logs CONTAINER.",
  },
  "followers-missing": {
    what: ({ sids, host, synced, voters }) => {
      const who = sids.length > 0 ? `Leader ${servers(sids)}` : host === "" ? "The leader" : `Leader ${host}`;
      return `${who} has ${plural(synced, "follower")} in step, of ${voters - 1}.`;
    },
    effect: ({ synced, voters }) => {
      const spare = synced + 1 - (Math.floor(voters / 2) + 1);
      return spare > 0 ? `${spare} more may fail.` : "The next failure stops the ensemble.";
    },
    cure: () => "Ask each of the others (echo srvr | nc HOST 2181), and see the log of those that do not follow.",
  },
  "znodes-differ": {
    what: ({ sids, hosts, nodes, usual, zxid }) => {
      const who = [...sids.map((sid) => `S${sid}`), ...hosts];
      return `${who.length === 0 ? "A server" : list(who)} ${pluralForm(who, "holds", "hold")} ${plural(nodes, "znode")} and the others ${usual}, after the same last write (zxid ${zxid}).`;
    },
    effect: () =>
      "Their data are not the same: clients read other data there, and if such a server comes to lead, all do.",
    cure: ({ sids, hosts }) =>
      `Ask again: during writes the numbers may differ for a moment. Continue only if they still differ. ${resyncFromLeader(sids, { hosts })}`,
  },
  "no-answer": {
    what: ({ sids, hosts, ports, left }) =>
      `${left ? `No quorum: only ${left.sids.length} of ${left.of} servers ${pluralForm(left.sids, "runs", "run")}, and ${left.need} are needed. ` : ""}Nobody answers at ${ports.length === 0 ? "the client port" : `${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}`} of ${sids.length > 0 ? servers(sids) : hosts.length > 0 ? list(hosts) : "a server"}.`,
    effect: ({ sids, left }) =>
      left
        ? `There is no leader, and ${servers(left.sids)} ${pluralForm(left.sids, "serves", "serve")} nobody.`
        : `Either ${sids.length > 1 ? "they do" : "it does"} not run, or the port is another one, or blocked.`,
    cure: ({ sids, blocked, left }) =>
      blocked && sids.length > 0
        ? turnedAway(sids)
        : left
          ? `Start ${servers(sids)}; where one ends at once, the end of its log says why. Leave the server lines as they are: the others may have newer data.`
          : "See whether the process runs there, which ports its zoo.cfg has, and the last lines of its log.",
  },
  "client-log": {
    what: ({ trouble, speaks, hadSession, servers: called, expiredMs, pausedMs = 0 }) => {
      const at = called.length === 0 ? "its servers" : list(called);
      if (expiredMs !== undefined)
        return `A client lost its connection to ${at}, and then its session, which lasts ${duration(expiredMs)} without one.`;
      return {
        "too-long": `A client drops its connection to ${at}: an answer is longer than its jute.maxbuffer allows.`,
        "unknown-user": `A client cannot authenticate (SASL) to ${at}.`,
        forbidden: `A client may not do what it asks of ${at}: the ACL of a znode does not allow it.`,
        paused: `A client stood still for ${duration(pausedMs)}, longer than its sessions last: its process, or its machine.`,
        "too-new": `A client asks ${at} for something that this ZooKeeper does not know (Unimplemented): it needs a newer server.`,
        foreign: `A client calls ${at}, where ${speech[speaks ?? "text"]} is spoken: that is no port of ZooKeeper for it.`,
        leaderless: "An operator asked all servers, and none of them leads.",
        refused: `A client is refused at ${at}: nobody listens there.`,
        closed: hadSession
          ? `A client lost its connection to ${at}.`
          : `A client gets a connection to ${at} and loses it before it has a session.`,
        unreached: `A client cannot connect to ${at}: nobody answers there, and nobody refuses it.`,
        silent: `A client hears nothing from ${at} in time.`,
        unresolved: `A client cannot resolve the host name of ${at}.`,
        none: `A client calls ${at}.`,
      }[trouble];
    },
    effect: ({ trouble, hadSession, expiredMs }) => {
      if (expiredMs !== undefined)
        return "Its ephemeral nodes are gone: it must open a new session, and register anew.";
      if (trouble === "none") return "Nothing is wrong in what it says.";
      if (trouble === "too-new" || trouble === "forbidden") return "It is connected, and cannot do its work.";
      if (trouble === "paused") return "Its sessions have expired, and their ephemeral nodes are gone.";
      return hadSession
        ? "Its session expires unless it finds a server in time."
        : "It has no session, and can neither read nor write.";
    },
    cure: ({ trouble, speaks, hadSession, expiredMs }) =>
      ({
        "too-long":
          "Set the system property jute.maxbuffer of the client above that length, and alike on the servers; then find the znode that has so much data or so many children.",
        "unknown-user":
          "Check the Client part of its JAAS file (java.security.auth.login.config) against the Server part of the servers; with Kerberos, also the keytab, the clocks, and that the server's principal is zookeeper/HOST.",
        "too-new":
          "Upgrade the servers to 3.5 or later, one at a time, followers first and the leader last (from 3.4 a server without a snapshot needs snapshot.trust.empty=true once); or take a release of the client's program that still works with these. srvr tells their version.",
        forbidden:
          "Let it authenticate as the user that made the znode; getAcl PATH in zkCli.sh says who may do what, and setAcl changes it.",
        paused:
          "Restart its program if it does not come back by itself. Then see what held it at that time: sleep or suspend of a laptop or virtual machine, a long GC, swap.",
        foreign:
          speaks === "tls"
            ? "Let the client use TLS (zookeeper.client.secure=true and a trust store), or call clientPort in place of secureClientPort."
            : "Write the clientPort of the servers into its connect string, 2181 as a rule.",
        leaderless: "See the logs of the servers: too few of them run, or they do not reach each other.",
        refused: "See whether the server runs, whether its clientPort is that port, and its log for why it ended.",
        closed: hadSession
          ? `See the log of the server at that time: it ended, or lost its leader.${expiredMs === undefined ? "" : longer}`
          : "See the log of the server: as a rule it has no leader, and turns clients away until there is one.",
        unreached: reachedCure,
        silent: `See the log of the server for long pauses, and what stands between: firewall, load balancer.${expiredMs === undefined ? "" : longer}`,
        unresolved:
          "Correct the connect string of the client, or the DNS entry. That of a container or pod is missing while it does not run, or is in another network: docker compose ps -a, kubectl get svc,pods.",
        none: "Nothing need be done.",
      })[trouble],
  },
  standstill: {
    what: ({ sids, ms, dataMs, left }) => {
      const data = dataMs === null ? "" : `reading or writing its data${left ? ` took ${duration(dataMs)}` : ""}`;
      return left
        ? `${first(sids)} stood still for ${duration(ms)} before it looked for a leader again${data === "" ? ": it was slow to shut down" : `: ${data}`}.`
        : `${first(sids)} took ${duration(ms)} for ${data}.`;
    },
    effect: ({ left }) =>
      left
        ? "It neither voted nor served meanwhile; the others had no quorum if they needed it."
        : "Whenever it starts, or its leader changes, it is missing for as long.",
    cure: () =>
      "Look at its disk (iostat -x), its memory and swap, and pauses (GC) at that time. Give it less to read: a smaller snapCount, and fewer or smaller znodes (zk_znode_count, zk_approximate_data_size in mntr).",
  },
  "client-cut-off": {
    what: ({ trouble, servers: called, listens }) => {
      const at = called.length === 0 ? "its server" : list(called);
      if (trouble === "unreached")
        return `A client cannot connect to ${at}: nobody answers there in time, though the server runs.`;
      const how = trouble === "refused" ? `is refused at ${at}` : `hears nothing from ${at}`;
      return listens.length > 0
        ? `A client ${how}: ${pluralForm(listens, "the server listens", "the servers listen")} on ${list(listens.map(String))}.`
        : `A client ${how}, though the server runs and listens on its port.`;
    },
    effect: () => "It has no session, and can neither read nor write.",
    cure: ({ listens, trouble }) => {
      if (trouble === "unreached") return reachedCure;
      if (listens.length > 0)
        return `Write port ${listens[0]} into the client's connect string. A port that Docker publishes is for other machines; containers call each other at the server's own.`;
      return "Write the server's name into the client's connect string as the client's machine knows it: in a container localhost is the container itself, and names of services hold in their own network alone. If it is right, see what stands between: firewall, security group, or a proxy, whose own log says whether it gets to the server.";
    },
  },
  "client-ahead": {
    what: ({ sids, seen, own, begun, alone, fresh }) =>
      fresh
        ? `${Servers(sids)} began with empty data, and clients come that know older ones: they have seen zxid ${seen}, and it is at ${own}.`
        : begun
          ? `${Servers(sids)} ${verb(sids, "turns", "turn")} clients away, which have seen the beginning of a newer epoch: zxid ${seen}, and not ${own}. A new leader has begun it.`
          : alone
            ? `${servers(sids)} runs alone, and has other data than the server that its clients come from: they have seen zxid ${seen}, and it is at ${own}.`
            : `Clients that come to ${servers(sids)} have seen newer data than there is: zxid ${seen}, and not ${own}.`,
    effect: ({ sids, begun, alone, fresh }) =>
      fresh
        ? "It runs, and serves others; those clients it turns away each time they come."
        : begun
          ? `${servers(sids)} ${pluralForm(sids, "has", "have")} nothing of that epoch yet: ${pluralForm(sids, "it does", "they do")} not follow that leader, or nothing is written through it.`
          : alone
            ? "It turns them away, and gets nothing of what other servers write."
            : "They are turned away until the server has that zxid.",
    cure: ({ sids, begun, alone, fresh }) =>
      fresh
        ? `If you do not need the old data, restart the clients at the addresses in these lines (127.0.0.1 is an older process on the same machine), so that they forget the old zxid. Continue only if you need the old data. ${restoreLostData()}`
        : begun
          ? "Ask each server who leads (echo srvr | nc HOST 2181), and see the log of the leader from its election on. If nothing changes, restart the leader while the others run; delete no data."
          : alone
            ? `To keep ${nameServers(sids)} stand-alone, give each client the address of only one server. Continue only if you want an ensemble. ${joinServers("Write the same server.N lines into zoo.cfg on all servers, and a myid file into each dataDir.")}`
            : "See whether data were lost or restored from a backup, or the clients came from another ensemble; if that is as it should be, restart the clients: they forget what they have seen.",
  },
  answer: {
    what: ({ answers }) => {
      const whoOf = ({ sid, host }: (typeof answers)[number]) => (sid === null ? host || "a server" : `S${sid}`);
      const alive = answers.filter(({ mode }) => mode === "alive").map(whoOf);
      const told = answers
        .filter(({ mode }) => mode !== "alive")
        .map((answer) => {
          const { mode, zxid, leader, mute } = answer;
          const who = whoOf(answer);
          if (mute) return `${who} is the leader, which serves no clients (leaderServes=no)`;
          return `${who} ${mode === "follower" && leader !== null ? `follows S${leader}` : (roles[mode] ?? mode)}${zxid === null ? "" : ` (zxid ${zxid})`}`;
        });
      const run = `${list(alive)} ${pluralForm(alive, "runs", "run")} (imok), which is no word of a leader`;
      const parts = [...(told.length > 0 ? [list(told)] : []), ...(alive.length > 0 ? [run] : [])];
      return `By ${pluralForm(answers, "its own answer", "their own answers")} ${parts.join("; ")}.`;
    },
    effect: () => "That holds for the moment of the answer.",
    cure: () => "To see what happened before, give the logs of all servers.",
  },
};
