import {
  capitalize,
  formatSupport,
  list,
  plural,
  pluralForm,
  servers,
  spellOutCount,
} from "../../../locales/en/grammar.ts";
import { expandExponent, extractInvalidNumber } from "../../../locales/shared/numbers.ts";
import type { StateReason } from "../../../trace/format/events.ts";
import type { Diagnosis, Doubt, LeaderChange, Leadership } from "../../model/diagnosis.ts";
import type { Severity } from "../../model/finding.ts";
import type { PortUse } from "../../model/findings/configs.ts";
import type { ConnectCause, TlsProblem } from "../../model/findings/connections.ts";
import type { DiskProblem, FollowCause, MissingCause } from "../../model/findings/replication.ts";
import type { DatabaseProblem } from "../../model/findings/startup.ts";
import { anywhere, isOfPod, loopbackOf, partedPlaces, portSettings, rootPort, twoPorts } from "../shared/addresses.ts";
import { chartValue, commandsFor, listFor } from "../shared/containers.ts";
import { certificateText } from "./certificates.ts";
import { clientTlsText } from "./client-tls.ts";
import {
  afterPing,
  behindNoWall,
  duration,
  first,
  leaderName,
  lostFollowers,
  type Sentences,
  Servers,
  timeOf,
  turnedAway,
  verb,
  withStanding,
} from "./common.ts";
import { leftOutFinding } from "./left-out.ts";
import { machineFindings } from "./machine-findings.ts";
import { mishapFindings } from "./mishaps.ts";
import { inPast } from "./past-tense.ts";
import {
  changeFiles,
  folders,
  freeDiskSpace,
  joinIfUsed,
  nameServers,
  oneAtATime,
  rebuildFrom,
  rescueOverwritten,
  restart,
  restoreLostData,
  resyncFromLeader,
} from "./procedures.ts";
import { copiesOf, oneByOne } from "./replicas.ts";
import { serverFindings, serves, speech } from "./server-findings.ts";
import { abortCures, settingCures, unfitCure } from "./start-cures.ts";
import { doubtText } from "./undecided.ts";

const connect: Record<ConnectCause, string> = {
  refused: "the connection is refused",
  timeout: "the connection times out",
  "no-route": "there is no route",
  other: "the connection cannot be opened",
};

const missingCause: Record<MissingCause, string> = {
  refused: "connection refused",
  timeout: "no answer",
  "no-route": "no route",
  other: "no connection",
  unresolved: "host name does not resolve",
  tls: "TLS fails",
  exited: "process ended",
  silent: "not heard",
  local: "connection refused at 127.0.0.1",
  mute: "reached, and no call back",
  unheard: "runs and hears the others, but is not heard",
};

/** What to do where votes get through in one direction alone. */
function freed(from: readonly number[], to: readonly number[]): string {
  return `See that ${servers(from)} can connect to ${servers(to)} at the election port (3888 by default), and the other way round, then ${restart(from)}: the old connection is dead. Where a firewall drops idle connections, let it keep them longer, or set the system property zookeeper.tcpKeepAlive=true. No data need be deleted.`;
}

/** "3, 4 and 5 (connection refused)" */
function missingText(all: readonly { readonly sid: number; readonly why: MissingCause }[]): string {
  const reasons = [...new Set(all.map(({ why }) => why))];
  return list(
    reasons.map(
      (why) => `${servers(all.filter((one) => one.why === why).map(({ sid }) => sid))} (${missingCause[why]})`,
    ),
  );
}

const databases: Record<DatabaseProblem, string> = {
  "current-epoch": "its currentEpoch file is older than the data",
  "accepted-epoch": "its acceptedEpoch file is older than its currentEpoch",
  "no-snapshot": "there are transaction logs but no snapshot",
  "cut-short": "a file of it is empty, cut short or damaged, as after a full disk",
  "too-long": "a transaction is longer than jute.maxbuffer",
  newer: "a newer version wrote them",
  "mixed-up": "transaction logs and snapshots lie in one folder, though dataLogDir is another than dataDir",
  uncut: "its transaction log cannot be cut back to what the leader has",
  gap: "transactions are missing in its log",
  log: "a transaction log is damaged",
  snapshot: "its snapshots are damaged",
  "epoch-large": "its epoch is too large",
  "epoch-file": "its currentEpoch or acceptedEpoch file has no number in it, as after a full disk",
  inconsistent: "its snapshot and its transaction logs do not fit together",
  other: "the files cannot be read",
};

/** These are told with what the exception says. */
const showsReason: ReadonlySet<DatabaseProblem> = new Set(["other", "log", "snapshot", "inconsistent", "gap"]);

/** Of a server that runs alone nobody else has the data. */
const curedAlone = (sids: readonly number[], problem: DatabaseProblem) => {
  const name = nameServers(sids);
  const restore = `Replace the version-2 folders of ${name} with those of an earlier backup.`;
  if (problem === "gap")
    return `Releases up to 3.9.3 read such a log to its end and write a new snapshot. The missing transactions stay lost.${changeFiles(sids, `Switch ${name} to 3.9.3, or to its previous version, for one start.`)}`;
  const withoutBackup =
    problem === "log" || problem === "cut-short"
      ? "Without a backup, remove only the last log.* file: what was written to that file since the last snapshot is lost (nothing, if the file has 0 bytes)."
      : `Without a backup, ${name} can only start with empty folders, and all data is lost.`;
  const upgraded = problem === "no-snapshot" ? `${trustEmpty(sids)} ` : "";
  return `${upgraded}No other server has this data, so restore a backup:${changeFiles(sids, `${restore} ${withoutBackup}`)}`;
};

const trustEmpty = (sids: readonly number[]) =>
  `If ${nameServers(sids)} was upgraded from 3.4, start ${nameServers(sids)} once with snapshot.trust.empty=true, and skip the steps below.`;

const followProblem = (cause: FollowCause, address: string) => {
  if (address === "") return follows[cause];
  return cause === "unresolved"
    ? `the host name ${address} does not resolve`
    : `its quorum port ${address} cannot be reached`;
};
const follows: Record<FollowCause, string> = {
  "read-timeout": "nothing comes from it until the time is over",
  unreachable: "its quorum port cannot be reached",
  "leader-older": "that leader's epoch is lower than its own",
  "no-address": "it finds no address of it that it can reach (IllegalArgumentException)",
  unresolved: "its host name does not resolve",
  closed: "the connection ends before it is synchronised",
  "too-long": "a packet is longer than jute.maxbuffer",
  tls: "the TLS connection to it fails",
  gap: "some of the changes that it sends are missing",
  other: "it gives up before it is synchronised",
};

const triggers: Partial<Record<StateReason, string>> = {
  "leader-lost": "the leader was lost",
  "leader-silent": "the leader was silent for syncLimit ticks",
  "leader-unreachable": "the leader could not be connected to",
  "quorum-lost": "the leader lost its quorum",
  "quorum-never": "the leader never got a quorum",
};

const uses = {
  admin: "AdminServer's port",
  metrics: "port for metrics",
  client: "client port",
  quorum: "quorum port",
  election: "election port",
};
const disks: Record<Exclude<DiskProblem, "broken">, string> = {
  full: "its disk is full",
  "read-only": "its disk is read-only",
  denied: "it may not write there",
  unreadable: "its user may not",
  gone: "their folder is gone",
  sealed: "they are read-only",
  relative: "its folder is given by a relative path",
};
const useText = ({ id, what }: PortUse) => (id === null ? `the ${uses[what]}` : `the ${uses[what]} of S${id}`);
const syncedText = (synced: readonly number[] | null) =>
  synced === null
    ? ""
    : synced.length === 0
      ? "none was synchronised"
      : `only ${servers(synced)} ${pluralForm(synced, "was", "were")} synchronised`;

const tlsProblems: Partial<Record<TlsProblem, string>> = {
  plain: ": what answers there speaks no TLS",
  version: ": they have no protocol or cipher in common",
};

/** Where as many were synchronised and it was no quorum, there are more members than are known. */
const neededText = ({ need, synced }: { readonly need: number; readonly synced: readonly number[] | null }) =>
  need > 1 && (synced?.length ?? 0) < need ? `; ${need} are needed` : "";

/** Returns the fix for servers whose epoch is higher than the leader's. Only the user knows which side has the right data. */
function chooseSide(sids: readonly number[]): string {
  const name = nameServers(sids);
  const [only] = sids.length === 1 ? sids : [];
  const rebuild = rebuildFrom(only ?? `Of ${name}, choose the server with the newest data. This is the source server.`);
  return `Do not restart the other servers yet: ${name} could win the election and overwrite their data. If the other servers were emptied or set back by mistake, use procedure A. If their data is right, use B.\nA: Rebuild the ensemble from the data of ${name}:${rebuild}\nB: ${resyncFromLeader(sids)}`;
}

/** Whether it is the server itself that its list does not have. */
const isRemoved = (sids: readonly number[], stranger: number) => sids.length === 1 && sids[0] === stranger;

/** What may shut a port of a server. */
const wallOf = (address: string) => (isOfPod(address) ? "NetworkPolicy" : "firewall, security group");

const isMutual = (sids: readonly number[], peers: readonly number[]) =>
  peers.length > 1 && peers.every((peer) => sids.includes(peer));
const alone = "Each of them hears its own vote alone: nobody can be elected.";

/** "S1 cannot reach S2 and S3", "S1, S2 and S3 cannot reach each other" */
function reaching(sids: readonly number[], peers: readonly number[]): string {
  if (isMutual(sids, peers)) return `${servers(sids)} cannot reach each other`;
  const others = peers.filter((peer) => peer !== sids[0]);
  return `${first(sids)} cannot reach ${others.length === 0 ? "a peer" : servers(others)}`;
}

/** "0x100000003 before, 0x0 after", of each where they differ. */
function zxidText(lost: readonly { readonly sid: number; readonly had: string; readonly now: string }[]): string {
  const pairs = lost.map(({ had, now }) => `${had} before, ${now} now`);
  if (new Set(pairs).size <= 1) return `zxid ${pairs[0]}`;
  return lost.map(({ sid }, at) => `S${sid} zxid ${pairs[at]}`).join("; ");
}

/** How servers that run get a vote. */
const joining = ({ sids, isStatic }: { readonly sids: readonly number[]; readonly isStatic: boolean }) =>
  isStatic
    ? `Then write ${list(sids.map((sid) => `server.${sid}`))} into the zoo.cfg of all servers, and restart the servers ${oneAtATime}.`
    : `Once there is a leader, add ${servers(sids)} (reconfig -add in zkCli.sh); only then take old servers away, one by one.`;

const among = (ports: readonly number[] | undefined) => (ports?.length ? ` (${list(ports.map(String))})` : "");

const findings: Sentences = {
  ...serverFindings,
  ...machineFindings,
  ...leftOutFinding,
  ...mishapFindings,
  "data-lost": {
    what: ({ sids, lost }) =>
      `${Servers(sids)} came back without data that ${pluralForm(sids, "it", "they")} had: ${zxidText(lost)}.`,
    effect: ({ severity, holder }) => {
      if (severity !== "error") return "The others have it, and bring it up to date from theirs.";
      const kept = holder === null ? "" : `; S${holder.sid} holds newer data (zxid ${holder.zxid})`;
      return `A quorum without that data elects a leader without it, and serves as if it had never been written${kept}.`;
    },
    cure: ({ sids, severity, holder }) => {
      const why = `Check whether dataDir of ${nameServers(sids)} is on a disk that does not outlive the process.`;
      if (severity !== "error") return `Nothing, if the data was removed on purpose. ${why}`;
      return holder === null
        ? `${why} ${restoreLostData()}`
        : `Do not empty S${holder.sid}. ${why} Rebuild the ensemble from the data of S${holder.sid}. Writes made since the loss will remain only in the copies:${rebuildFrom(holder.sid)}`;
    },
  },
  overwritten: {
    what: ({ sids, had, leader, taken }) =>
      `${first(sids)} gave up its data (zxid ${had}) for those of leader S${leader}, which was elected with ${taken === "0x0" ? "none" : `older ones (${taken})`}.`,
    effect: ({ taken }) =>
      taken === "0x0"
        ? "What had been written before is gone from the ensemble, as if it had never been."
        : "What had been written since is gone from the ensemble, as if it had never been: a majority was emptied, or got an older copy.",
    cure: (finding) =>
      finding.isCut
        ? `The log of ${nameServers(finding.sids)} was truncated, so you need a backup, or a server that has not followed S${finding.leader} yet. Stop such a server now. ${restoreLostData()}`
        : rescueOverwritten(finding),
  },
  "other-times": {
    what: ({ spans }) =>
      `The logs have no time in common: ${list(spans.map(({ sid, from, to }) => `S${sid} from ${from} to ${to}`))}.`,
    effect: () => "What one of them shows says nothing of the others.",
    cure: () => "Give the logs of all servers from the same time.",
  },
  "log-copy": {
    what: ({ files }) =>
      `${pluralForm(files, "A log was", "Some logs were")} given twice: ${list(files.map(({ file, of }) => `${file} repeats ${of}`))}.`,
    effect: () => "What is said twice is counted once.",
    cure: () => "Nothing need be done.",
  },
  unreachable: {
    what: ({ sids, peer, peers, cause, peerRuns, movedTo, port, uncalled }) =>
      port !== undefined
        ? `${reaching(sids, peers)}: S${peer} listens for elections on port ${port}, and is called at another one.`
        : movedTo !== null
          ? `${reaching(sids, peers)}: it calls an address that S${peer} had before; S${peer} listens at ${movedTo} now.${uncalled ? ` Nor ${pluralForm(uncalled.by, "does", "do")} ${servers(uncalled.by)} call ${servers(uncalled.sids)} back.` : ""}`
          : `${reaching(sids, peers)}: ${connect[cause]}${peerRuns ? `, though ${servers(peers)} ${pluralForm(peers, "runs", "run")}` : ""}.`,
    effect: ({ sids, peers, peerRuns, standing, uncalled }) =>
      uncalled
        ? `${servers(uncalled.sids)} ${pluralForm(uncalled.sids, "hears", "hear")} nothing from ${servers(uncalled.by)}, and ${pluralForm(uncalled.sids, "is", "are")} left out.`
        : isMutual(sids, peers)
          ? alone
          : peerRuns
            ? withStanding(`No vote gets to ${servers(peers)} this way`, standing)
            : withStanding(`${servers(peers)} cannot vote`, standing),
    cure: ({
      sids,
      peer,
      peers,
      cause,
      peerRuns,
      address,
      movedTo,
      port,
      fronted,
      uncalled,
      unwalled,
      pinged,
      open,
    }) => {
      if (fronted)
        return `S${peer} listens on just that address, so something before it refuses. In Docker Swarm the address is that of the service: write 0.0.0.0 in place of its own name into each server's own server line (or set quorumListenOnAllIPs=true), or give the services endpoint_mode: dnsrr. Elsewhere look for a firewall that rejects connections to ${address}.`;
      if (port !== undefined)
        return `Compare server.${peer} in all zoo.cfg files. If the others all have port ${/\d+$/.exec(address)?.[0]}, correct it on S${peer}, and restart S${peer} alone.`;
      if (movedTo !== null && uncalled) {
        const all = [...new Set([...sids, ...uncalled.by])].sort((a, b) => a - b);
        return `See what the name of S${peer} gives on ${servers(all)} (getent hosts NAME). If it is the old address, mend DNS; if the new one, ${restart(all)}: Java and older versions keep the address that they found first (networkaddress.cache.ttl). Leave the data as they are.`;
      }
      if (movedTo !== null)
        return `Check that the name resolves to the new address on ${servers(sids)}, then ${restart(sids)}: Java and older versions keep the address that they found first (networkaddress.cache.ttl).`;
      if (peerRuns && cause !== "refused" && isMutual(sids, peers))
        return `Something between them drops it: open the election and the quorum port between all (${wallOf(address)}).`;
      if (peerRuns)
        return `Open ${address} to the others (${wallOf(address)}), and compare server.${peer} in zoo.cfg with where S${peer} listens.`;
      if (pinged && cause !== "refused" && !(unwalled && pinged === "all")) return afterPing(peers, pinged, open);
      if (unwalled && cause !== "refused") return behindNoWall(peers);
      if (cause === "no-route") return turnedAway(peers, unwalled, open);
      const self = loopbackOf(address);
      if (self)
        return `If S${peer} is another machine, correct /etc/hosts on ${servers(sids)}: it has the name of S${peer} at ${self}, which is that machine itself. If all run on one, start ${servers(peers)}.`;
      return cause === "refused"
        ? `Start ${servers(peers)}, or see ${pluralForm(peers, "its log", "their logs")} for why ${pluralForm(peers, "it", "they")} ended; if S${peer} runs, check that it listens on ${address}.`
        : `Check that ${servers(peers)} ${pluralForm(peers, "is", "are")} up and that nothing (firewall, network policy, route) stands between, as to ${address}.`;
    },
  },
  unresolved: {
    what: ({ sids, peers, hosts }) =>
      `${peers.length === 0 && hosts.length > 1 ? `${Servers(sids)} cannot reach ${pluralForm(sids, "its", "their")} peers` : reaching(sids, peers)}: ${pluralForm(hosts, `the host name ${hosts[0]} does`, `the host names ${list(hosts)} do`)} not resolve.`,
    effect: ({ sids, peers, hosts, standing }) =>
      isMutual(sids, peers)
        ? alone
        : withStanding(
            `${peers.length > 0 ? servers(peers) : hosts.length > 1 ? "Those servers" : "A server"} cannot vote`,
            standing,
          ),
    cure: ({ sids, peers, hosts, unanswered }) => {
      if (unanswered)
        return `The name server of ${servers(sids)} does not answer: see nameserver in /etc/resolv.conf there, and whether DNS runs (CoreDNS in Kubernetes).`;
      if (hosts.some(isOfPod))
        return "See that those pods exist (kubectl get pods). If so, set publishNotReadyAddresses: true in the headless service, and podManagementPolicy: Parallel in the StatefulSet: no pod is ready without a quorum, and until then its name does not resolve. If both are set, compare the end of that name with the domain of the cluster (/etc/resolv.conf in a pod).";
      const lines = peers.length === 0 ? "the server line" : list(peers.map((peer) => `server.${peer}`));
      const correct = `Correct ${lines} in zoo.cfg on ${servers(sids)}, or ${pluralForm(peers, "its entry", "their entries")} in /etc/hosts or DNS.`;
      // As Docker has them.
      return hosts.every((host) => /^[a-z][\w-]*$/i.test(host))
        ? `${correct} Between containers a name resolves only while the other one runs, and in a network that both are in.`
        : correct;
    },
  },
  tls: {
    what: ({ sids, peers, problem, certificate }) =>
      certificate
        ? certificateText.what(certificate, problem)
        : isMutual(sids, peers)
          ? `${servers(sids)} cannot open TLS connections to each other${tlsProblems[problem] ?? ""}.`
          : `${first(sids)} ${peers.length === 0 ? "refuses TLS connections" : `cannot open a TLS connection to ${servers(peers)}`}${tlsProblems[problem] ?? ""}.`,
    effect: ({ sids, peers, standing, certificate }) =>
      certificate
        ? certificateText.effect(standing.without, standing)
        : peers.length === 0
          ? "Whoever calls it so cannot reach it."
          : isMutual(sids, peers)
            ? standing.support.have < standing.support.need
              ? alone
              : "They exchange no votes."
            : withStanding(`S${sids[0]} exchanges no votes with ${servers(peers)}`, standing),
    cure: ({ peers, problem, certificate }) => {
      if (certificate) return certificateText.cure(certificate, problem);
      if (problem === "plain")
        return "Set sslQuorum alike on all servers; to change it without a stop, set portUnification=true on all first.";
      if (problem === "version")
        return "Set ssl.quorum.protocol, ssl.quorum.enabledProtocols and ssl.quorum.ciphersuites alike on all, and compare their versions of Java.";
      return `Give all the same sslQuorum setting, and check certificates, host names and trust stores (ssl.quorum.*) of ${servers(peers)} and those that call ${pluralForm(peers, "it", "them")}.`;
    },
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
        : withStanding(`${servers(sids)} ${pluralForm(sids, "does", "do")} not vote`, standing),
    cure: ({ sids, until }) =>
      until !== null
        ? `Ask it: echo srvr | nc HOST 2181 answers with its mode if it is up.`
        : `Start ${servers(sids)}, or see ${pluralForm(sids, "its log for why it", "their logs for why they")} ended.`,
  },
  "one-way": {
    what: ({ sids, peers, mutual, silentMs, isHeard }) => {
      const time = silentMs === null ? "" : ` for ${duration(silentMs)}`;
      const hear = time === "" ? "hear" : "heard";
      if (mutual && peers.length > 1)
        return `S${sids[0]} and the others (${servers(peers)}) ${hear} nothing of each other${time}, though all run.`;
      if (mutual) return `${servers(sids)} ${hear} nothing of each other${time}, though both run.`;
      const runs = isHeard
        ? `${pluralForm(peers, "runs and hears", "run and hear")} S${sids[0]}`
        : pluralForm(peers, "runs", "run");
      return `${first(sids)} ${time === "" ? "never hears" : "did not hear"} ${servers(peers)}${time}, though ${servers(peers)} ${runs}.`;
    },
    effect: ({ sids, peers, longestWaitMs }) =>
      `Votes between ${servers([...sids, ...peers])} are lost${longestWaitMs > 0 ? `; the wait between two tries has grown to ${duration(longestWaitMs)}` : ""}.`,
    cure: ({ sids, peers, mutual, isHeard }) =>
      isHeard && !mutual
        ? freed(peers, sids)
        : "Check the election port in both directions (firewall, NAT); against connections that die in silence set tcpKeepAlive=true.",
  },
  "wildcard-address": {
    what: ({ sids, peers, proven }) =>
      peers.length === 0
        ? `${Servers(sids)} ${verb(sids, "has", "have")} 0.0.0.0 as ${verb(sids, "its", "their")} own election address.`
        : proven
          ? `${first(sids)} has 0.0.0.0 as its own address, so that ${servers(peers)} cannot call it back.`
          : `${first(sids)} drops its connections to ${servers(peers)} again and again, and ${pluralForm(peers, "that one never calls", "they never call")} back.`,
    effect: ({ sids, peers }) =>
      peers.length === 0
        ? "From 3.5.0 to 3.5.7, and in 3.6.0, servers with larger sids cannot call back there; later versions can."
        : `S${sids[0]} hears nothing from ${servers(peers)}, and is left out.`,
    cure: ({ sids, peers, proven }) => {
      const own = `server.${sids.length === 1 ? sids[0] : "N"}`;
      return proven || peers.length === 0
        ? `Write the real address in ${own} of ${verb(sids, "its", "each one's")} own zoo.cfg (with quorumListenOnAllIPs=true if need be), or run 3.5.8, 3.6.1 or later.`
        : `Check that ${servers(peers)} can connect to S${sids[0]}'s election port (firewall, NAT, network policy). In 3.5.0 to 3.5.7 and 3.6.0 they cannot where ${own} is 0.0.0.0 in its own zoo.cfg: write the real address there. If S${sids[0]} has moved to another address, as a new pod does, ${restart(peers)}.`;
    },
  },
  "bad-greeting": {
    what: ({ sids, version, speaks }) =>
      speaks === "much-newer"
        ? `${Servers(sids)} ${verb(sids, "is", "are")} older than 3.4.6, and ${verb(sids, "does", "do")} not understand connections of newer servers.`
        : speaks === "ipv6"
          ? `${Servers(sids)} cannot read the IPv6 addresses that other servers introduce themselves with.`
          : speaks === "newer"
            ? `${Servers(sids)} ${verb(sids, "does", "do")} not understand connections of a server of 3.6 or later.`
            : speaks === null || speaks === "text"
              ? `${Servers(sids)} got a connection that does not speak ZooKeeper's election protocol${version === null ? "" : ` (version ${version})`}.`
              : `${Servers(sids)} got connections to the election port that speak ${speech[speaks]}.`,
    effect: ({ speaks }) =>
      speaks === "tls"
        ? "They are dropped: another server wants TLS, this one does not, and they do not hear each other."
        : speaks === "ipv6"
          ? "The connections are dropped, and they do not hear each other."
          : "The connection is dropped; a server that speaks another version, or TLS, is not heard.",
    cure: ({ speaks }) => {
      if (speaks === "much-newer")
        return "Upgrade all servers to the last release of 3.4 first, one by one, and only then to 3.5 or later: from 3.4.6 on they understand both.";
      if (speaks === "ipv6")
        return "Run 3.5.7 or later, or write host names in place of the addresses into the server lines of all servers.";
      if (speaks === "newer")
        return "Set multiAddress.enabled=false on the newer servers, until all are of 3.6 or later.";
      if (speaks === "tls")
        return "Set sslQuorum alike on all servers; to change it without a stop, set portUnification=true on all first.";
      if (speaks === "http" || speaks === "ssh")
        return "Find who connects there: a health check, monitoring or a port scanner; no server does.";
      return "Find who connects to the election port: another version, TLS on one side only, or a port scanner.";
    },
  },
  "not-in-list": {
    what: ({ ids, listed }) =>
      `${servers(ids)} ${pluralForm(ids, "does not find its own id", "do not find their own ids")} in the list of servers${listed.length === 0 ? "" : ` (${servers(listed)})`}.`,
    effect: ({ ids }) => `${servers(ids)} ${pluralForm(ids, "does", "do")} not start.`,
    cure: ({ id, ids, setup, dynamic, refused, removed, pods, listed }) => {
      if (pods)
        return pods.from === pods.wanted
          ? `The StatefulSet ${pods.set} has ${pods.count} pods: list all of them (server lines, or --servers), or set replicas: ${listed.length}.`
          : `The start script gives ${pods.set}-0 the id ${pods.from}, and its line is server.${pods.wanted}: let it write the number of the pod${pods.wanted === 0 ? "" : ` plus ${pods.wanted}`} into myid.`;
      if (refused)
        return `If ${servers(ids)} ${pluralForm(ids, "was", "were")} to join by the change that was refused, see there, and ask for it again. If not, correct ${pluralForm(ids, "its myid file", "their myid files")}.`;
      if (setup?.isNumbered)
        return `${setup.list} numbers its addresses from 1: ${setup.id === "ZOO_SERVER_ID" ? `write the id behind each, as HOST:2888:3888::${id}, or set` : "set"} ${setup.id} to the place of the server in that list.`;
      if (setup)
        return `Correct ${setup.id}, or add the missing ${pluralForm(ids, "server", "servers")} to ${setup.list}, alike on all.`;
      if (removed)
        return `It was a member before, so its myid file is right. To have it back, write server.${id} into the list that it reads, beside the members, start it, and add it in zkCli.sh on one of them: reconfig -add "server.${id}=…"; without reconfiguration write it into zoo.cfg on every server. If it is to stay away, do not start it.`;
      if (dynamic)
        return `Correct ${pluralForm(ids, "its myid file", "their myid files")}. If S${id} is to join, write server.${id} into the dynamic file that it reads, beside the members, start it, and add it in zkCli.sh on one of them: reconfig -add "server.${id}=…".`;
      return `Correct ${pluralForm(ids, "its myid file", "their myid files")}, or add ${list(ids.map((one) => `server.${one}`))} to zoo.cfg on every server.`;
    },
  },
  "addresses-exchanged": {
    what: ({ sids, peers }) => `${first(sids)} has the addresses of ${servers(peers)} exchanged.`,
    effect: () =>
      "It takes each for the other: its votes go to the wrong server, and it follows one that does not lead. So one of them may find no leader.",
    cure: ({ sids, peers }) =>
      `Correct ${list(peers.map((sid) => `server.${sid}`))} in zoo.cfg of ${first(sids)}, as the others have them, or its /etc/hosts; then ${restart(sids)}.`,
  },
  "ids-moved": {
    what: ({ hosts }) =>
      `${hosts.length === 1 ? "A server has the id of another one" : "Servers have each other's ids"}: ${list(hosts.map(({ host, id, wanted }) => `${host} has ${id} in place of ${wanted}`))}.`,
    effect: () =>
      "Each takes the address of another server for its own: it cannot listen there, or is taken for that one, and has no part in elections.",
    cure: ({ hosts }) =>
      `Stop ZooKeeper on ${list(hosts.map(({ host }) => host))}, write ${list(hosts.map(({ host, wanted }) => `${wanted} into myid on ${host}`))}, and start those servers again; remove no data. Where disks or volumes changed places, bind each to its own host or pod, or it comes again.`,
  },
  "scaled-down": {
    what: ({ set, count, missing }) =>
      `${Servers(missing)} ${verb(missing, "does", "do")} not run: StatefulSet ${set} is scaled to ${count}, and the configuration has more servers.`,
    effect: ({ missing, standing }) => withStanding(`${servers(missing)} cannot vote`, standing),
    cure: ({ set, namespace, wanted }) =>
      `Scale it up again: kubectl ${namespace === "" ? "" : `-n ${namespace} `}scale statefulset ${set} --replicas=${wanted}. Where an operator or a chart made it, set the same number there. Leave the data and the server lines as they are.`,
  },
  "id-not-read": {
    what: ({ sids, host, file, how }) => {
      const who = host === "" ? "A server" : `The server on ${host}`;
      const now = `${who} runs as S${sids[0]}, though its myid file says ${file}`;
      if (how === "changed") return `${now} now: it has not been restarted since that was changed.`;
      return how === "elsewhere"
        ? `${now}, and said so before it started: it reads another file.`
        : `The log is that of S${sids[0]}, and the myid file says ${file}.`;
    },
    effect: ({ sids, file, how }) =>
      how === "unknown"
        ? `Either the file is that of another server, or it was changed, and the server still runs as S${sids[0]}.`
        : `It takes the address and the votes of S${sids[0]} for its own, and nobody is S${file}.`,
    cure: ({ sids, host, how }) => {
      const where = host === "" ? "" : ` on ${host},`;
      if (how === "changed")
        return `A server reads myid only at its start, so${where} ${restart(sids)}. The file need not be changed.`;
      return how === "elsewhere"
        ? "See which dataDir the zoo.cfg names with which it was started (ps shows its path): the myid file there counts."
        : `If the file belongs to ${nameServers(sids)} and is right, ${restart(sids)}: a server reads myid only at its start.`;
    },
  },
  "duplicate-sid": {
    what: ({ sids, how, files, scaled }) => {
      if (how === "connection") return `${first(sids)} is called by a server with its own id.`;
      if (scaled) return `The ${copiesOf(scaled)} all have the id S${sids[0]}.`;
      return how === "logs"
        ? `${capitalize(spellOutCount(files.length))} servers run with the id ${sids[0]}: ${list(files)}.`
        : sids.length > 1
          ? `The ids ${servers(sids)} are each given twice: ${list(partedPlaces(files))}.`
          : `The id S${sids[0]} is given ${files.length > 2 ? `${spellOutCount(files.length)} times` : "twice"}: ${list(partedPlaces(files))}.`;
    },
    effect: ({ sids, free }) => {
      const nobody = free.length === 0 ? "" : ` No server has the ${pluralForm(free, "id", "ids")} ${servers(free)}.`;
      return sids.length > 1
        ? `Only one of each two has a part in elections.${nobody}`
        : `Only one of them has a part in elections; the others take each for S${sids[0]}.${nobody}`;
    },
    cure: ({ how, setup, scaled }) =>
      setup && scaled
        ? oneByOne(scaled, setup)
        : setup
          ? `Give each container its own ${setup.id}. Where a volume keeps a myid file, correct that, too: an image does not write it anew.`
          : how === "connection"
            ? "Compare the myid files of all servers (in containers ZOO_MY_ID). If each id is there once, it calls itself: the host name of another one has its address there (/etc/hosts, DNS), or another has 0.0.0.0 as its own address, which 3.5.0 to 3.5.7 and 3.6.0 do not bear."
            : `Correct the myid files (in containers ZOO_MY_ID) so that each id is there once, then restart the servers that had the wrong id, ${oneAtATime}.`,
  },
  "myid-missing": {
    what: ({ sids }) => `${first(sids)} finds no myid file.`,
    effect: () => "It does not start.",
    cure: ({ sids, cut, swept, variable }) =>
      variable
        ? `The image writes it from ${variable} into its own data folder, and the zoo.cfg that is mounted has another dataDir: set that to the folder of the image (/data in the official one), and mount the volume there.`
        : swept
          ? `Set dataDir of ${nameServers(sids)} to a folder that stays, copy the version-2 folder there if it still exists, and write the server's id into the file myid there: /tmp is emptied when the system starts, and myid and data are gone with it.`
          : cut
            ? "Write / or \\\\ in the dataDir of zoo.cfg: a single \\ is lost there, and the path is another one."
            : "Write the server's id into the file myid in its dataDir.",
  },
  "myid-not-number": {
    what: ({ sids, found, field, variable }) =>
      field
        ? `${variable} is set to ${field} of the pod, and "${found}" is no number.`
        : `${sids.length === 0 ? "A myid file" : `The myid file of S${sids[0]}`} ${found === "" ? "is empty" : `holds no number: "${found}"`}.`,
    effect: () => "The server does not start.",
    cure: ({ sids, found, variable, field }) =>
      field
        ? `Take the number of the pod (fieldPath: metadata.labels['apps.kubernetes.io/pod-index'], from Kubernetes 1.28 on), or the end of its host name in its start command (\${HOSTNAME##*-}). It counts from 0, and so must the server lines. Then copy the wrong myid file of ${nameServers(sids)} to a safe place, and remove only that file from dataDir: the image does not overwrite an existing one.`
        : found.startsWith("ï»¿")
          ? "Save myid without a byte-order mark (BOM), as echo 1 > myid does."
          : variable
            ? `Give ${variable} a number, that of its own server line (of a pod its start command can take it from the end of the host name). Then copy the wrong myid file of ${nameServers(sids)} to a safe place, and remove only that file from dataDir: the image does not overwrite an existing one.`
            : "Write the server's id, digits only and no blank, into the first line of myid.",
  },
  "invalid-config": {
    what: ({ sids, reason, problem }) =>
      `${first(sids)} does not accept its configuration: ${problem === "port" ? `a port in it is no number (${reason})` : problem === "number" ? `a number is wanted where "${extractInvalidNumber(reason)}" stands` : reason}.`,
    effect: () => "It does not start.",
    cure: ({ problem }) => settingCures[problem],
  },
  aborted: {
    what: ({ sids, reason }) => `${first(sids)} gave up starting: ${reason}.`,
    effect: () => "It does not run.",
    cure: ({ problem, program, reason, unfit }) =>
      unfit
        ? unfitCure(unfit)
        : program
          ? `Process ${/\d+/.exec(reason)?.[0]} is ${program}, and no ZooKeeper: leave it alone. Remove zookeeper_server.pid from dataDir, and nothing else there; then start again.`
          : abortCures[problem],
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
        return `${Servers(sids)} cannot listen on their ${uses[port]}s: the addresses in their server lines${address === "" ? "" : `, such as ${address},`} are not their own.`;
      const where = address === "" ? "" : ` ${address}`;
      if (why === "unresolved")
        return `${Servers(sids)} cannot open ${verb(sids, "its", "their")} ${uses[port]}: ${verb(sids, "its", "their")} own host name did not resolve at the start.`;
      const told = {
        "in-use": holder === undefined ? ": it is in use" : `: ${holder} has it`,
        foreign: ", which is no address of its own",
        denied: ": it may not have that port",
        family: ": its JVM and that address differ in IPv4 and IPv6",
        other: "",
      }[why];
      return why === "other" && port === "election" && sids.length > 1
        ? `${Servers(sids)} listen no longer on their ${uses[port]}s, and do not say why.`
        : `${first(sids)} cannot listen on its ${uses[port]}${where}${told}.`;
    },
    effect: ({ port, sids, serves }) => {
      if (serves) return "The second process ends; the first goes on.";
      if (port === "election")
        return `${verb(sids, "It", "They")} cannot take part in elections, and ${verb(sids, "ends", "end")}.`;
      if (port !== "quorum") return "It does not start.";
      return `Elected, ${verb(sids, "it", "each of them")} cannot lead: nobody can follow, and the next election begins.`;
    },
    cure: ({ sids, port, address, why, loner, swapped, serves, unset, services, apart }) => {
      if (loner)
        return `Stop the stand-alone server, which somebody may have started by hand (its log is ${loner}). What clients wrote there is not in the ensemble, so copy its ${folders} to a safe place. If ${nameServers(sids)} has other folders, just start ${nameServers(sids)}. Continue only if the two share their folders. ${resyncFromLeader(sids)}`;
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
  database: {
    what: ({ sids, problem, reason }) =>
      problem === "epoch-large"
        ? `${first(sids)} has an epoch after which there is none (${reason}).`
        : `${first(sids)} cannot load its data: ${databases[problem]}${showsReason.has(problem) && reason !== "" ? ` (${reason})` : ""}.`,
    effect: ({ problem }) =>
      problem === "epoch-large"
        ? "It starts, and with it no leader can be followed: the next epoch does not fit into a zxid."
        : "It does not start.",
    cure: ({ sids, problem, leader, empty, alone }) => {
      const name = nameServers(sids);
      if (empty)
        return `${list(empty)} ${pluralForm(empty, "has", "have")} 0 bytes, so nothing is lost:${changeFiles(sids, `On ${name}, remove only ${list(empty)} from version-2, and make room on the disk.`)}`;
      if (problem === "too-long")
        return `Start ${name} with the system property jute.maxbuffer above that length (in SERVER_JVMFLAGS), and then set the same value on all servers.`;
      if (problem === "newer")
        return `Start ${name} with the version that wrote the data: an older one cannot read its transactions.`;
      if (problem === "mixed-up")
        return `Put each file into the right folder:${changeFiles(sids, `On ${name}, move log.* to the version-2 folder in dataLogDir, and snapshot.* to the one in dataDir. If all files are in dataDir, you can remove dataLogDir from zoo.cfg instead.`)}`;
      if (leader !== undefined) return `S${leader} is the leader. ${resyncFromLeader(sids)}`;
      if (alone) return curedAlone(sids, problem);
      if (problem === "no-snapshot") return `${trustEmpty(sids)} ${resyncFromLeader(sids)}`;
      return problem === "cut-short"
        ? `If a log.* file of ${name} has 0 bytes, use procedure A. Otherwise use B.\nA: Remove the empty file:${changeFiles(sids, `On ${name}, remove only the empty log.* file from version-2.`)}\nB: ${resyncFromLeader(sids)}`
        : resyncFromLeader(sids);
    },
  },
  "no-quorum": {
    what: ({ looking, missing, support, ms, voteless }) => {
      const look = `${pluralForm(looking, "has", "have")} looked for a leader for ${duration(ms)}`;
      const away = missing.length === 0 ? "" : `; missing: ${missingText(missing)}`;
      if (support.of === 1 && away === "") return `${first(looking)} ${look}, and hears no other server.`;
      if (support.guessed) return `${Servers(looking)} ${look} in vain${away}.`;
      if (support.have >= support.need) {
        const mute = missing.flatMap(({ sid, why }) => (why === "timeout" ? [sid] : []));
        const held =
          mute.length === 0
            ? ""
            : `: they wait for ${servers(mute)}, which ${pluralForm(mute, "does", "do")} not answer`;
        return `${Servers(looking)} ${look} in vain, though they would be a quorum${held}.`;
      }
      const others = voteless?.sids.filter((sid) => !looking.includes(sid)) ?? [];
      const more =
        others.length === 0
          ? ""
          : ` ${servers(others)} ${pluralForm(others, "runs, too, but is no member and has", "run, too, but are no members and have")} no vote.`;
      if (voteless && support.have === 0)
        return `No quorum: ${servers(looking)} ${look}, but ${pluralForm(looking, "is no member and has", "are no members and have")} no vote${away}.`;
      // Who votes counts for one at least.
      if (support.have === 0 && support.unit === "votes")
        return `No quorum: ${servers(looking)} ${look}, but only ${pluralForm(looking, "observes", "observe")}, and ${support.need} of ${support.of} voting servers are needed${away}.`;
      const only = `${pluralForm(looking, "it is", "they are")} only ${formatSupport(support)}`;
      return `No quorum: ${servers(looking)} ${look}, but ${only}, and ${support.need} are needed${away}.${more}`;
    },
    effect: ({ looking, perhaps, support }) => {
      if (support.guessed)
        return `${servers(looking)} ${pluralForm(looking, "serves", "serve")} nobody; whether others have a leader only their logs tell.`;
      return perhaps.length === 0
        ? "There is no leader: the ensemble serves nobody."
        : `${servers(looking)} ${pluralForm(looking, "serves", "serve")} nobody; unless ${servers(perhaps)} serve without ${pluralForm(looking, "it", "them")}, there is no leader.`;
    },
    cure: ({ looking, missing, support, voteless, unwalled, pinged, open }) => {
      const short = support.need - support.have;
      if (support.of === 1 && missing.length === 0)
        return "Check that the others run, and that the election port (3888 by default) is open between all, in both directions. Give its zoo.cfg and the logs of the others, too.";
      const sids = missing.map(({ sid }) => sid);
      if (support.guessed === "weights" && sids.length > 0)
        return `Bring up ${servers(sids)}. There are groups or weights: which of them are enough, only zoo.cfg tells; give it, too.`;
      if (short <= 0)
        return missing.some(({ why }) => why === "timeout")
          ? `Start ${servers(sids)}, or use 3.5.8, 3.6.1 or later: before, who waits for a server that does not answer holds up the votes to the others. Until then set the system property zookeeper.cnxTimeout=500.`
          : `Restart ${servers(looking)} one by one: they connect and vote anew. If they go on like that, compare their server lines and their versions; where zoo.cfg has groups or weights, give it, too.`;
      const isShut = missing.every(({ why }) => why === "timeout" || why === "no-route");
      if (pinged && isShut && !(unwalled && pinged === "all")) return afterPing(sids, pinged, open);
      if (missing.every(({ why }) => why === "no-route")) return turnedAway(sids, unwalled, open);
      const mute = missing.flatMap(({ sid, why }) => (why === "mute" ? [sid] : []));
      if (mute.length > 0) {
        const others = sids.filter((sid) => !mute.includes(sid));
        return `${others.length === 0 ? "" : `Bring up ${servers(others)}. `}${servers(mute)} ${pluralForm(mute, "takes a connection", "take connections")}, and must call back: make the server lines equal on all servers, then restart ${servers(mute)}${mute.length === 1 ? ": it" : " one by one: they"} may still have an older list. If they are equal, see that the election port of ${servers(looking)} can be reached from there.`;
      }
      const unheard = missing.flatMap(({ sid, why }) => (why === "unheard" ? [sid] : []));
      if (unheard.length > 0) {
        const others = sids.filter((sid) => !unheard.includes(sid));
        return `${freed(unheard, looking)}${others.length === 0 ? "" : ` Bring up ${servers(others)}, too.`}`;
      }
      // Where nobody runs a connection is refused, or ends.
      if (missing.every(({ why }) => why === "timeout" || why === "no-route" || why === "silent"))
        return unwalled
          ? behindNoWall(sids)
          : `Check that ${servers(sids)} ${pluralForm(sids, "is", "are")} up, and that nothing stands between: firewall, security group, route, for the election and the quorum port.`;
      const some = support.unit === "votes" && short < sids.length ? `${plural(short, "more server")} of ` : "";
      const isLocal = missing.every(({ why }) => why === "local");
      const elsewhere = ` ${first(looking)} calls ${pluralForm(sids, "it", "them")} on its own machine: if ${pluralForm(sids, "it runs", "they run")} elsewhere, start what forwards these ports (a sidecar, stunnel), or write real addresses into the server lines.`;
      return `Bring up ${some}${servers(sids)}.${isLocal ? elsewhere : ""}${voteless ? ` ${joining(voteless)}` : ""}`;
    },
  },
  "never-synchronised": {
    what: ({ sids, synced, count, deserted, late }) => {
      if (deserted)
        return `${first(sids)} was elected, and ${late.length === 0 ? "nobody" : `only ${servers(late)}`} followed it: ${servers(deserted.by)} went over to S${deserted.to} as the election ended.`;
      const known = syncedText(synced);
      return `${first(sids)} was elected ${count === 1 ? "" : `${count} times `}but no quorum was synchronised within initLimit ticks${known === "" ? "" : `: ${known}`}.`;
    },
    effect: (finding) =>
      finding.deserted
        ? `Nobody is served until S${finding.sids[0]} gives up, after initLimit ticks; then the next election begins${neededText(finding)}.`
        : `It gives up, and the next election begins${neededText(finding)}.`,
    cure: ({ sids, deaf, late, deserted }) =>
      deserted
        ? "It mends itself with the next election. Set initLimit no longer than a follower needs for all data (10 as a rule), or run 3.6 or later with the system property zookeeper.leader.maxTimeToWaitForEpoch=5000, in ms: then such a leader gives up sooner."
        : deaf.length > 0
          ? `Mend first that S${sids[0]} does not hear ${servers(deaf)}: it learns too late that it is elected.`
          : late.length > 0
            ? `${servers(late)} did come, and had not taken over the data in time: raise initLimit, and see whether a large snapshot, the disk or the network is slow.`
            : "See why the followers do not come: blocked quorum port, slow disk; for a large snapshot raise initLimit.",
  },
  "quorum-lost": {
    what: ({ sids, synced }) => {
      const known = syncedText(synced);
      return `Leader S${sids[0]} lost its quorum of followers${known === "" ? "" : `: ${known}`}.`;
    },
    effect: (finding) => `It stops leading, and nobody is served until a new election has ended${neededText(finding)}.`,
    cure: ({ late }) =>
      late
        ? "They did not acknowledge writes within syncLimit ticks: look for slow disks and a slow network on the followers."
        : "See in the logs of the followers why they left: stopped, long pauses (GC), network, or syncLimit too short.",
  },
  "cannot-follow": {
    what: ({ sids, leader, cause, reason, address, elsewhere, elected, ports }) =>
      elected
        ? `Nobody can follow whoever is elected: ${servers(elected)} ${verb(elected, "was", "were")}, and ${pluralForm(elected, "its quorum port", "their quorum ports")}${among(ports)} cannot be reached.`
        : elsewhere
          ? `${Servers(sids)} cannot follow ${leaderName(leader)}: ${pluralForm(sids, "it calls", "they call")} ${address}, but elsewhere ${elsewhere.name} is ${elsewhere.address}.`
          : `${Servers(sids)} cannot follow ${leaderName(leader)}: ${cause === "other" && reason !== "" ? reason : followProblem(cause, address)}.`,
    effect: ({ sids, observes, elected }) =>
      elected
        ? "No leader has a quorum of followers: one election comes after the other, and nobody is served."
        : observes
          ? `${pluralForm(sids, "It serves", "They serve")} nobody. Observers have no vote: the others can do without.`
          : `${pluralForm(sids, "It goes", "They go")} back to LOOKING, and without a quorum of followers the leader does, too.`,
    cure: ({ sids, leader, cause, newer, wildcard, address, reason, elsewhere, elected, ports }) => {
      if (elected)
        return `Open ${ports?.length ? list(ports.map(String)) : "the quorum port (2888 by default)"} between all servers, as the port for elections is (firewall, security group, network policy), and see that each listens there on the address in its server line.`;
      if (elsewhere)
        return `See which address ${elsewhere.name} has itself, correct it where it differs (/etc/hosts or DNS, on ${servers(sids)} first), and ${restart(sids)}.`;
      if (cause === "no-address")
        return wildcard
          ? `Write the real address in place of 0.0.0.0 into the server line of each server's own zoo.cfg (with quorumListenOnAllIPs=true if need be), and restart the servers ${oneAtATime}.`
          : `3.6.0 pings its leader before it calls it: run 3.6.1 or later. Until then let pings through (ICMP), or start with -Dzookeeper.multiAddress.reachabilityCheckEnabled=false. If server.${leader ?? "N"} is 0.0.0.0 in any zoo.cfg, write the real address there.`;
      if (cause === "unresolved")
        return `Correct server.${leader ?? "N"} in zoo.cfg on ${servers(sids)}, or its entry in /etc/hosts or DNS.`;
      if (cause === "closed")
        return `See the log of ${leaderName(leader)} at those times; if it has no error, a proxy or sidecar between them ends the connection: exclude the quorum port (2888 by default).`;
      if (cause === "too-long") return "Set jute.maxbuffer larger, and alike on all servers.";
      if (cause === "tls")
        return "Set sslQuorum alike on all servers, and compare their certificates, host names and trust stores (ssl.quorum.*).";
      if (cause === "gap")
        return `Check that the other servers are a quorum, then restart ${leaderName(leader)}: what is missing in its memory is read anew from its disk, or another one leads. 3.9.3 leaves such gaps: bring all servers to 3.9.4 or later.`;
      if (cause === "other" && reason === "")
        return `See the exception below that line in the log of ${servers(sids)}: it is missing here. Give it, too, and the log of ${leaderName(leader)} at the same time.`;
      if (cause === "other") return "Mend what the exception names; see the leader's log at the same time.";
      if (cause === "leader-older" && newer)
        return `The data of ${nameServers(sids)} is newer than that of ${leaderName(leader)}. ${chooseSide(sids)}`;
      if (cause === "unreachable" && anywhere.test(address))
        return `${address} is ${servers(sids)} ${pluralForm(sids, "itself", "themselves")}: write the real address into server.${leader ?? "N"} in zoo.cfg on all servers. From 3.5.0 to 3.5.7, and in 3.6.0, a server passes 0.0.0.0 on to the others where its own line has that: run a later version, or write the real address there, too.`;
      if (cause === "unreachable")
        return `Open ${address === "" ? "the leader's quorum port (2888 by default)" : `${address} to ${servers(sids)} (firewall, security group)`}, and compare the leader's server line, and the address that its name has, on both.`;
      if (cause === "leader-older") return chooseSide(sids);
      return "Raise initLimit if the snapshot is large; look for a slow disk or network, and long pauses (GC), on the leader. If small packets come through and large ones do not (ping -M do -s 1472), correct the MTU.";
    },
  },
  partition: {
    what: ({ leader, groups }) =>
      `The network parted ${groups.map((group) => servers(group)).join(" from ")}${leader === null ? ", and neither side hears the other" : `: leader S${leader} kept only its own side`}.`,
    effect: ({ halved }) =>
      halved
        ? "No side is a quorum: nobody is served until they hear each other again."
        : "Only a side that has a quorum can serve, once it has elected a leader.",
    cure: ({ leader }) =>
      `Look for what is broken between the two sides (switch, firewall, route)${leader === null ? "" : ": a leader that pauses would have lost all of them"}.`,
  },
  "leader-silent": {
    what: ({ sids, leader, alone: isAlone }) =>
      isAlone
        ? `Leader S${leader} lost all its followers at once: ${servers(sids)} heard nothing from it for syncLimit ticks.`
        : `${Servers(sids)} heard nothing from ${leaderName(leader)} for syncLimit ticks.`,
    effect: ({ sids, observed }) =>
      observed
        ? "Observers serve nobody until they find it again; the others go on."
        : `${pluralForm(Math.max(1, sids.length), "It leaves that one, and looks", "They leave it, and look")} for a leader anew.`,
    cure: ({ leader, ticks }) =>
      `Look for long pauses (GC, a stopped process), a slow disk or a broken network on ${leaderName(leader)}; or raise syncLimit${ticks === undefined ? "" : `, which is ${ticks}: 5 is usual, and more between distant sites`}.`,
  },
  "follower-silent": {
    what: ({ sids, followers, hosts, ended, late, loading, mutual }) => {
      const whom = lostFollowers(followers, hosts);
      if (loading) return `Leader S${sids[0]} gave up ${whom}, not synchronised within initLimit ticks.`;
      if (mutual) return `Leader S${sids[0]} and ${whom} heard nothing of each other for syncLimit ticks.`;
      if (ended) return `Leader S${sids[0]} lost its connections to ${whom}.`;
      return late
        ? `Leader S${sids[0]} dropped ${whom}: no acknowledgement of a write came for syncLimit ticks.`
        : `Leader S${sids[0]} heard nothing from ${whom} for syncLimit ticks.`;
    },
    effect: ({ followers, hosts }) =>
      `It drops ${followers.length + hosts.length > 1 ? "those followers, which have" : "that follower, which has"} to be synchronised again.`,
    cure: ({ sids, followers, hosts, loading, mutual }) => {
      const whom = lostFollowers(followers, hosts, "that follower");
      if (loading)
        return `Raise initLimit in the zoo.cfg of all, and restart S${sids[0]}, then the others, ${oneAtATime}: to take over much data, over a slow network or onto a slow disk, ${whom} needs longer.`;
      if (mutual)
        return `Look at the network between S${sids[0]} and ${whom}: losses, a firewall or VPN that drops connections; or raise syncLimit.`;
      return followers.length + hosts.length > 1
        ? `Look first at what ${whom} have in common, the network to S${sids[0]}: a network policy, firewall or NAT that forgets open connections (does it come at equal intervals?). Then at pauses (GC) of S${sids[0]}, and whether somebody restarted them.`
        : `Look for long pauses (GC, a stopped process), a slow disk or a broken network on ${whom}; or raise syncLimit.`;
    },
  },
  "follower-returns": {
    what: ({ sids, follower, count }) => `S${follower} came to leader S${sids[0]} ${count} times, and went again.`,
    effect: ({ follower }) => `Each time S${follower} is missing until it is synchronised again.`,
    cure: ({ sids, follower, reason }) =>
      reason === undefined
        ? `See the log of S${follower} at those times for why it ends, or leaves. Give that log, too.`
        : `${reason === "" ? `See the exceptions in the log of S${follower}, and` : `S${follower} says: ${reason}. See`} the log of leader S${sids[0]} at the same times; if that has no error, see what stands between them (proxy, firewall), and compare their versions.`,
  },
  "disk-failed": {
    what: ({ sids, problem, reason, count, runs, severity }) => {
      const text = `${first(sids)} ${runs ? "cannot" : `ended${count > 1 ? ` ${count} times` : ""} because it could not`} ${problem === "unreadable" ? "read" : "write"} its files: ${problem === "broken" ? reason : disks[problem]}.`;
      return severity === "warning" ? inPast(text, reason) : text;
    },
    effect: ({ severity, runs }) =>
      runs
        ? "It can neither lead nor follow for long, or it acknowledges no write."
        : severity === "warning"
          ? serves
          : "It does not serve, and does not count towards a quorum.",
    cure: ({ sids, problem, reason }) =>
      ({
        full: freeDiskSpace(sids),
        "read-only": "See in dmesg why the disk became read-only, mend it, and mount it for writing; then start it.",
        sealed:
          "In a container nobody writes to a ConfigMap, nor to the image with readOnlyRootFilesystem: mount a volume there that takes files (emptyDir), or leave out what wants to write.",
        denied: /zookeeper\S*\.(?:out|log)\b/.test(reason)
          ? "Set ZOO_LOG_DIR, where its log goes, to a folder that its user may write to; then start it."
          : /\.cfg\b|\/conf\//.test(reason)
            ? "Let the user that runs ZooKeeper write that file and its folder (chown), or mount a volume there that takes files; then start it."
            : "Give dataDir and dataLogDir to the user that runs ZooKeeper (chown; in Kubernetes fsGroup), then start it.",
        unreadable:
          "Give dataDir and dataLogDir with all that is in them back to the user that runs ZooKeeper (chown -R), and start it as that user: a start as root leaves files of root there. Remove no data.",
        gone: `Find out what removed the folder: the system empties /tmp. ${resyncFromLeader(sids, { change: "Set dataDir (and dataLogDir) to a new, empty folder that is not cleaned up, and write the myid file into dataDir." })}`,
        relative:
          "Write the whole path into dataDir (and dataLogDir), such as /var/lib/zookeeper: else it is sought from where the server is started. Give that folder to its user.",
        broken: "Mend the disk, then start it.",
      })[problem],
  },
  "slow-disk": {
    what: ({ sids, longestMs, count, lost }) =>
      `The ${pluralForm(sids, "disk", "disks")} of ${servers(sids)} ${pluralForm(sids, "is", "are")} slow: writing the transaction log took ${pluralForm(count, "", "up to ")}${duration(longestMs)}${lost ? `, and leader S${lost.leader} lost its followers at ${timeOf(lost.at)}` : ""}.`,
    effect: () => "Every write waits for it, and beyond syncLimit ticks leader and followers part.",
    cure: () => "Put dataLogDir on a disk of its own, and see what else writes there.",
  },
  "ahead-of-leader": {
    what: ({ sids }) => `A follower has newer data than leader S${sids[0]}.`,
    effect: () => "The leader turns it away.",
    cure: ({ sids }) =>
      `On every server, copy the ${folders} to a safe place. Then, with all servers up, restart ${nameServers(sids)}, so that the server with the newest data is elected. Data that was restored by hand must be the same everywhere.`,
  },
  "members-disagree": {
    what: ({ sids, stranger, how }) => {
      if (isRemoved(sids, stranger)) return `S${stranger} is no voting member by its own list of servers.`;
      const does = {
        sender: "hear votes from",
        vote: "hear votes for",
        target: "are to send to",
        leader: "were to follow",
      }[how];
      const one = {
        sender: "hears votes from",
        vote: "hears votes for",
        target: "is to send to",
        leader: "was to follow",
      }[how];
      return `${Servers(sids)} ${verb(sids, one, does)} S${stranger}, which ${verb(sids, "it does", "they do")} not take for a ${how === "target" || how === "leader" ? "server" : "voting member"}.`;
    },
    effect: ({ sids, stranger }) =>
      isRemoved(sids, stranger)
        ? "It can elect nobody, not even itself."
        : `Its votes do not count, and the servers count quorums of different ensembles; S${stranger} may be left out, or two leaders be possible.`,
    cure: ({ sids, stranger }) =>
      isRemoved(sids, stranger)
        ? `If a reconfiguration removed S${stranger} on purpose, stop S${stranger}. Otherwise add S${stranger} again (reconfig -add in zkCli.sh, at a server that serves), or correct server.${stranger} in its configuration, the dynamic file too, and restart S${stranger}.`
        : `Make the server lines equal on all, ${servers(sids)} first, and restart the servers ${oneAtATime}.`,
  },
  "no-vote": {
    what: ({ sids, leader }) => `${first(sids)} follows S${leader} without a vote: it is not on the list of members.`,
    effect: ({ sids }) => `S${sids[0]} serves clients, and counts neither in elections nor towards a quorum.`,
    cure: ({ sids, isStatic }) =>
      isStatic
        ? `If S${sids[0]} is to vote, write server.${sids[0]} into the zoo.cfg of all servers, and restart the servers ${oneAtATime}.`
        : `If S${sids[0]} was removed, stop S${sids[0]}. To give S${sids[0]} a vote, use reconfig -add in zkCli.sh.`,
  },
  "observer-counted": {
    what: ({ sids, leader }) => `${first(sids)} is an observer, and S${leader} takes it for a voting member.`,
    effect: ({ sids }) =>
      `Writes need a quorum in which S${sids[0]} is counted, and it acknowledges none: they stop when fewer servers fail.`,
    cure: ({ sids }) =>
      `Write :observer at the end of server.${sids[0]} on all servers, and restart the servers ${oneAtATime}; or let it vote: take that from its own line, and peerType=observer from its zoo.cfg.`,
  },
  "repeated-elections": {
    what: ({ elections, withinMs, triggers: why }) => {
      const reasons = why.map(({ reason, times }) => `${triggers[reason] ?? reason} (${times})`);
      return `${elections} elections within ${duration(withinMs)}${reasons.length === 0 ? "" : `: ${list(reasons)}`}.`;
    },
    effect: () => "During each, nobody is served, and sessions may expire.",
    cure: ({ slowDisks }) =>
      slowDisks.length > 0
        ? `Begin with the slow ${pluralForm(slowDisks, "disk", "disks")} of ${servers(slowDisks)}.`
        : "Look for long pauses (GC), network losses and slow disks at those times.",
  },
  "zxid-rollover": {
    what: ({ sids }) => `Leader S${sids[0]} ran out of zxids in its epoch.`,
    effect: () => "It resigns so that a new epoch begins: a short election every 4,294,967,295 transactions.",
    cure: () =>
      "None is needed. To choose the time of the next such election, restart the leader beforehand, while all other servers are up.",
  },
  "voter-left": {
    what: ({ sids }) => `Leader S${sids[0]} gave up, because servers that had voted for it were LOOKING again.`,
    effect: () => "Another election follows.",
    cure: () => "See why those servers changed their mind: lost connections, or restarts.",
  },
  "command-blocked": {
    what: ({ sids, commands }) =>
      `${sids.length === 0 ? "The servers refuse" : `${Servers(sids)} ${verb(sids, "refuses", "refuse")}`} the four-letter ${pluralForm(commands, "word", "words")} ${list(commands)}.`,
    effect: ({ probed }) =>
      probed
        ? "A liveness probe that asks so fails though all is well, and the server is restarted each time."
        : "Monitoring that asks so gets no answer, and may take a healthy server for dead.",
    cure: ({ commands, variable }) =>
      variable
        ? `Set ${commandsFor(variable, commands)} ${variable === chartValue ? "in the values of the chart, and apply them (helm upgrade)" : "in the environment of each server, and recreate the containers one at a time, keeping their data volumes (docker compose up -d SERVICE, kubectl apply)"}.`
        : `Add ${list(commands)} to 4lw.commands.whitelist in the zoo.cfg of each server and restart the servers ${oneAtATime}, or ask ${commands.includes("srvr") ? "" : "srvr, which is allowed by default, or "}the AdminServer.`,
  },
  "client-refused": {
    what: ({ sids, plain, tls }) =>
      tls
        ? clientTlsText.what(sids, tls)
        : `${Servers(sids)} ${verb(sids, "turns", "turn")} away clients that ${plain ? "do not speak TLS, at the port for it" : "do not authenticate"}.`,
    effect: () => "They get no session; others are served.",
    cure: ({ sids, plain, tls }) =>
      tls
        ? clientTlsText.cure(sids, tls)
        : plain
          ? "Let them call clientPort, or use TLS: zookeeper.client.secure=true, zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty, and a trust store. Health checks that only open a connection belong to clientPort, too."
          : "Give those clients a JAAS file (java.security.auth.login.config) whose Client part has a user that the servers know. If none need authenticate, take sessionRequireClientSASLAuth and enforce.auth.enabled away on all servers.",
  },
  "too-many-connections": {
    what: ({ sids, clients, limit }) =>
      `${Servers(sids)} ${verb(sids, "refuses", "refuse")} connections from ${list(clients)}: maxClientCnxns allows ${limit} from each address.`,
    effect: () => "Clients there must find another server that takes them, or their sessions expire.",
    cure: () =>
      "Find the client there that does not close its connections; if so many are needed, raise maxClientCnxns in zoo.cfg.",
  },
  "bad-server-line": {
    what: ({ key, value, keys }) =>
      keys.length > 1
        ? `The lines of ${list(keys)} are none that ZooKeeper understands: ${key}=${value}.`
        : `${key}=${value} is not a line that ZooKeeper understands.`,
    effect: () => "The server does not start.",
    cure: ({ value, bare }) =>
      bare
        ? "Put each IPv6 address in brackets: server.1=[2001:db8::1]:2888:3888."
        : /[,;\s]server\.\d+=/.test(value)
          ? "In zoo.cfg give each server a line of its own. In ZOO_SERVERS put a blank between them: neither a comma nor a semicolon parts them."
          : /^server\.\d+=|,[^,]+:\d+:\d+/.test(value)
            ? "Give each server a line of its own. ZOOKEEPER_SERVERS takes addresses alone, with a semicolon between them: zk1:2888:3888;zk2:2888:3888."
            : /[^\x20-\x7e]/.test(value)
              ? "Type that line anew in ASCII: characters stand there that cannot be seen, or look like : and digits."
              : "Write server.N=host:2888:3888, with :observer behind it where it is one.",
  },
  "misread-key": {
    what: ({ key, keys, read }) =>
      keys.length > 1
        ? `ZooKeeper does not know ${list(keys)} as they are written: it reads the first as "${read}".`
        : `ZooKeeper reads ${key} as "${read}", a setting that it does not know.`,
    effect: ({ keys }) =>
      keys.every((key) => /^server\./.test(key))
        ? `To the server ${list(keys)} ${pluralForm(keys, "does", "do")} not exist: it counts quorums of another ensemble.`
        : `${list(keys)} ${pluralForm(keys, "is", "are")} not set.`,
    cure: ({ key, keys, read }) =>
      /^[\x21-\x7e]+$/.test(read)
        ? `Write ${list(keys)}${read.toLowerCase() === key.toLowerCase() ? ", with just these capitals" : ""}.`
        : `Type the ${pluralForm(keys, "line", "lines")} of ${list(keys)} anew: ${pluralForm(keys, "a character stands", "characters stand")} there that cannot be seen. Save the file as UTF-8 without a byte-order mark (BOM).`,
  },
  "misread-value": {
    what: ({ key, keys, read, want, comment }) => {
      if (want === "port")
        return `${pluralForm(keys, "A blank stands", "Blanks stand")} beside a port in the ${pluralForm(keys, "line", "lines")} of ${list(keys)}.`;
      if (keys.length > 1)
        return comment
          ? `ZooKeeper takes the comments behind ${list(keys)} for a part of their values.`
          : `ZooKeeper cannot use the values of ${list(keys)} as they are written: ${key} is "${read}".`;
      const is = { path: "", text: "", number: ", which is not a number", switch: ", which is not true or false" };
      return `ZooKeeper reads ${key} as "${read}"${is[want]}.`;
    },
    effect: ({ want }) =>
      want === "path"
        ? "It looks for its files there, and finds none."
        : want === "port"
          ? "From 3.5 on the server takes it for a part of the number, and does not start."
          : "The server does not start.",
    cure: ({ want, comment, read }) =>
      comment
        ? "Give each comment a line of its own: behind a value it is a part of that."
        : want === "port"
          ? "Delete each blank there, also at the end of the line, where nobody sees it (sed -i 's/[[:blank:]]*$//' zoo.cfg)."
          : want === "path"
            ? "Write the path alone: no quotes, and / or \\\\ in place of a single backslash."
            : expandExponent(read)
              ? `Write it out, ${expandExponent(read)}; Helm shortens large numbers unless they stand in quotes in its values.`
              : "Write the value alone: no unit, no quotes.",
  },
  "line-ends": {
    what: () => "zoo.cfg has line ends of Windows (CRLF).",
    effect: () =>
      "On Linux the server reads it, and zkServer.sh does not: it keeps the process id in a folder of another name, and status and stop fail though the server runs.",
    cure: ({ sids }) =>
      `Take them away (sed -i 's/\\r$//' zoo.cfg), then ${restart(sids)}, and ask for the status once more.`,
  },
  "misplaced-line": {
    what: ({ keys }) => `${list(keys)} ${pluralForm(keys, "stands", "stand")} beside dynamicConfigFile.`,
    effect: () => "The server does not start: its members may stand in the dynamic file alone.",
    cure: ({ keys }) => `Move ${list(keys)} to the dynamic file, or remove dynamicConfigFile.`,
  },
  "no-such-host": {
    what: ({ ids, hosts, self, contained, known }) => {
      const lines = `The server ${pluralForm(ids, "line", "lines")} of ${servers(ids)} ${pluralForm(ids, "names", "name")} ${list(hosts)}`;
      return self
        ? `${lines}, which ${contained ? "in a container is that container itself" : "is the very machine that reads it"}.`
        : known.length === 0
          ? `${lines}, and containers without a --network do not find each other by name.`
          : `${lines}, and no container of the file is called so: ${list(known)}.`;
    },
    effect: ({ ids }) => `${servers(ids)} cannot be reached.`,
    cure: ({ self, contained, known }) =>
      !contained
        ? "Write the address or host name of each server into its line, alike on all; 0.0.0.0 can stand for none but the one that reads it."
        : known.length === 0
          ? "Make a network (docker network create zk), start all containers with --network zk, and write their names (--name) in the server lines; every container may then have the ports 2888 and 3888."
          : self
            ? "Write the names of the services in the server lines, or give all network_mode: host."
            : "Write the name of the service, or give it that name as a network alias.",
  },
  "pods-unnamed": {
    what: ({ why, set, service, wanted, has }) =>
      why === "selector"
        ? `The Service ${service} selects pods with ${wanted}, and those of the StatefulSet ${set} have ${has || "no such label"}.`
        : why === "service"
          ? `The server lines have names by the Service ${wanted}, but that of the StatefulSet ${set} is ${has}.`
          : `The Service ${service} of the StatefulSet ${set} is not headless.`,
    effect: ({ set, service, ids, hosts }) =>
      `Names such as ${hosts[0] ?? `${set}-0.${service}`} do not resolve: ${ids.length === 0 ? "the servers" : servers(ids)} cannot be reached.`,
    cure: ({ why, set, service, wanted, has }) =>
      why === "selector"
        ? `Give the Service the labels of the pods${has ? ` (${has})` : ""}; kubectl get endpoints ${service} then shows them. The pods need no restart.`
        : why === "service"
          ? `Write ${has} in place of ${wanted} in the server lines, as in ${set}-0.${has}.`
          : `Set clusterIP: None in it; for that it must be deleted and created anew (its pods stay).`,
  },
  "id-twice": {
    what: ({ id, times }) => `server.${id} is written ${times === 2 ? "twice" : `${spellOutCount(times)} times`}.`,
    effect: ({ times, alone }) =>
      alone
        ? "Only the last one counts, and a list of one is no ensemble: each server runs alone, with data of its own."
        : `Only the last one counts: the other ${times === 2 ? "server does" : "servers do"} not belong to the ensemble.`,
    cure: ({ id, times, free, alone }) => {
      const fix =
        free !== undefined
          ? `Write server.${free} in the ${free > id ? "second" : "first"} of these lines, alike on all, and ${free} into the myid file of that server.`
          : `Give each server an id of its own (server.1, server.2${times > 2 ? ", server.3" : ""}, …), alike on all, and write that number into its myid file.`;
      return alone ? joinIfUsed(fix) : fix;
    },
  },
  "no-server-list": {
    what: ({ hosts, scaled }) =>
      scaled
        ? `The ${copiesOf(scaled)} each run alone: nothing tells them of each other.`
        : `${list(hosts)} each run alone: nothing tells their containers of the others.`,
    effect: ({ scaled }) =>
      scaled
        ? "They are no ensemble: each has data of its own, and clients meet now one, now another."
        : "They are no ensemble: each has data of its own.",
    cure: ({ hosts, id, list: variable, scaled }) =>
      joinIfUsed(
        scaled
          ? `${oneByOne(scaled, { id, list: variable })} To try things out one is enough.`
          : id === ""
            ? `This image can only run a server alone. Take one that can do more, such as zookeeper:3.9, and give each its own ZOO_MY_ID and all ZOO_SERVERS: ${listFor("ZOO_MY_ID", hosts)}. To try things out one server is enough.`
            : `Give each its own ${id} (1, 2, …), and all the same ${variable}: ${listFor(id, hosts)}. To try things out one server is enough.`,
      ),
  },
  "host-port": {
    what: ({ addresses, port }) =>
      `${list(addresses)} ${pluralForm(addresses, "is a port", "are ports")} of the host: between containers it is ${port}.`,
    effect: () => "Clients in other containers are refused there.",
    cure: ({ addresses, port }) =>
      `Write ${list(addresses.map((one) => one.replace(/:\d+$/, `:${port}`)))}; ports of the host are for clients outside.`,
  },
  "ignored-variable": {
    what: ({ name, wanted, servers }) =>
      `The image does not read ${list(servers?.names ?? [name])}: it takes ${servers ? "all servers in " : ""}${wanted}.`,
    effect: ({ wanted }) =>
      wanted.endsWith("_ID")
        ? "Every container runs with the id 1."
        : "Each container runs stand-alone, without the others.",
    cure: ({ name, wanted, servers }) => {
      if (servers)
        return joinIfUsed(
          `Set the same on all: ${wanted}="${listFor(servers.id, servers.places)}". Each keeps its own id.`,
        );
      const fix = `Write ${wanted} in place of ${name}. Where a volume keeps a myid file, correct that, too: an image does not write it anew.`;
      return wanted.endsWith("_ID") ? fix : joinIfUsed(fix);
    },
  },
  "members-differ": {
    what: ({ ids, how, files, ports, renamed = [] }) => {
      const [one] = renamed;
      if (one && renamed.length === 1)
        return `${one.host} is server.${one.id} in ${list(files)}, and server.${one.other} elsewhere.`;
      if (how === "id")
        return `${list(renamed.map(({ host }) => host))} have other ids in ${list(files)} than elsewhere: ${list(renamed.map(({ id }) => String(id)))}, not ${list(renamed.map(({ other }) => String(other)))}.`;
      const lines = ids.length > 2 ? `The server lines of ${servers(ids)}` : list(ids.map((id) => `server.${id}`));
      if (how === "missing") return `${lines} ${pluralForm(ids, "is", "are")} missing in ${list(files)}.`;
      const other =
        how === "role"
          ? pluralForm(ids, "another role", "other roles")
          : ports
            ? "other ports"
            : pluralForm(ids, "another address", "other addresses");
      return `${lines} ${pluralForm(ids, "has", "have")} ${other} in ${list(files)}.`;
    },
    effect: ({ ids, how, standing }) => {
      if (standing)
        return withStanding(
          `The others call ${servers(standing.without)} where nobody listens, and hear nothing from ${pluralForm(standing.without, "it", "them")}`,
          standing,
        );
      if (how === "missing")
        return `Those servers ignore the votes of ${servers(ids)}, and count quorums of another ensemble.`;
      if (how === "id")
        return "A server ignores votes from an id that its own list does not have, and does not start when its own is missing there.";
      return how === "role"
        ? "The servers count quorums of different ensembles."
        : `Some servers may look for ${servers(ids)} in the wrong place.`;
    },
    cure: ({ sids, files, right, how, renamed = [] }) => {
      const [one] = renamed;
      if (how === "id")
        return one && right !== undefined
          ? `Write ${right} in ${list(files)}, as the others have it, and ${one.other} into the myid file of ${one.host} if it is not there; then restart the changed servers ${oneAtATime}.`
          : `Make the server lines equal in all files, write each server's number there into its myid file, and restart the changed servers ${oneAtATime}.`;
      return right === undefined
        ? "Make the server lines equal in all files."
        : `Write ${right} in ${list(files)}, as the others have it, and ${restart(sids)}; the others can stay up.`;
    },
  },
  sidecar: {
    what: () =>
      "The pods have an Istio sidecar, and zoo.cfg has no quorumListenOnAllIPs=true: that is probably why the servers do not reach each other.",
    effect: () =>
      "ZooKeeper listens for the other servers at the address of its pod alone, and the sidecar (before Istio 1.10) calls it at 127.0.0.1.",
    cure: () =>
      `Add quorumListenOnAllIPs=true to zoo.cfg (the ConfigMap) for all servers, and restart the pods ${oneAtATime}; or keep the sidecar away from these ports: traffic.sidecar.istio.io/excludeInboundPorts and excludeOutboundPorts: "2888,3888". If that changes nothing, give the log of a server.`,
  },
  "old-list": {
    what: ({ sids, strangers, how }) =>
      how === "unread"
        ? `${servers(sids)} still ${pluralForm(sids, "runs", "run")} with an old list of members: ${pluralForm(sids, "it calls", "they call")} ${servers(strangers)}, which ${pluralForm(strangers, "is", "are")} in no zoo.cfg any more.`
        : `${servers(sids)} ${pluralForm(sids, "calls", "call")} ${servers(strangers)}, which ${pluralForm(strangers, "is", "are")} in no zoo.cfg: the others have handed on an old list of members.`,
    effect: ({ sids, strangers, isLed }) =>
      isLed
        ? `${servers(strangers)} still ${pluralForm(strangers, "counts", "count")} as down, so that fewer others may fail.`
        : `${pluralForm(sids, "It counts", "They count")} ${servers(strangers)} as down, so that a quorum takes more of the others, and ${pluralForm(sids, "hears", "hear")} nobody who is new.`,
    cure: ({ sids, strangers, how }) =>
      how === "unread"
        ? `To load the new zoo.cfg, ${restart(sids)}. The data stay as they are.`
        : how === "dynamic"
          ? `Remove ${servers(strangers)} in zkCli.sh on a member: reconfig -remove ${strangers.join(",")}. With reconfigEnabled=true a change of zoo.cfg alone does not do that.`
          : "Upgrade all servers to 3.5.9, 3.6.2 or later, one after the other, the leader last: before that they keep the old list through restarts (ZOOKEEPER-3829). No data and no host name need be changed.",
  },
  "short-ticks": {
    what: ({ tickMs }) => `tickTime is ${tickMs} ms: it is given in ms, not in seconds.`,
    effect: ({ ms }) => `Leader and followers part when they hear nothing of each other for ${ms} ms.`,
    cure: () => "Set tickTime=2000, alike on all servers.",
  },
  "long-limit": {
    what: ({ key, ticks, ms, keys }) =>
      `${list(keys)} ${pluralForm(keys, "is", "are")} given in ticks, not in ms: ${key}=${ticks} is ${duration(ms)}.`,
    effect: () => "For so long servers wait for one that is gone, or hangs, before they elect another leader.",
    cure: ({ keys }) =>
      `Set ${list(keys.map((key) => `${key}=${key === "initLimit" ? 10 : 5}`))}, alike on all servers; large data need a larger initLimit.`,
  },
  "shared-folder": {
    what: ({ sids, folder }) =>
      `${sids.length < 2 ? "Several servers" : Servers(sids)} are on one host, and keep their data in one folder: ${folder}.`,
    effect: () => "There is one myid file for all, and they overwrite each other's data.",
    cure: ({ sids, folder }) =>
      `Stop ${sids.length < 2 ? "those servers" : servers(sids)}, and copy ${folder} to a safe place. Give each server its own dataDir (and dataLogDir, if that is set), with its own myid file. Do not start the servers on empty folders unless the data is not needed, or a quorum of other servers has the data.`,
  },
  "port-collision": {
    what: ({ host, port, uses: all, lines }) =>
      lines
        ? `${list(lines.map((id) => `server.${id}`))} ${lines.length > 1 ? "each name" : "names"} port ${port} twice: followers and elections each need their own.`
        : `Port ${port} of ${host} is given ${all.length > 2 ? `${all.length} times` : "twice"}: ${list(all.map(useText))}.`,
    effect: () => "Only one can listen there; the other does not start or has no part in elections.",
    cure: ({ lines, port }) =>
      lines
        ? `Write ${lines.length > 1 ? "each" : "it"} as server.N=HOST:${twoPorts(port)} on all servers, open both ports in their firewalls, then restart the servers ${oneAtATime}.`
        : "Correct the host of one, or give each its own port.",
  },
  "tiny-ensemble": {
    what: ({ participants }) => `The ensemble has ${plural(participants, "voting server")}.`,
    effect: ({ participants }) =>
      participants === 2 ? "Both are needed: when one fails, nobody is served." : "When it fails, nobody is served.",
    cure: () => "Use three.",
  },
  "even-ensemble": {
    what: ({ participants }) => `The ensemble has an even number of voting servers, ${participants}.`,
    effect: ({ participants: n }) =>
      `A quorum needs ${n / 2 + 1}, so ${n / 2 - 1} may fail: no more than with ${n - 1}.`,
    cure: ({ participants: n }) => `Use ${n - 1} or ${n + 1}, or make one an observer.`,
  },
  "observer-votes": {
    what: () => "A server has peerType=observer, but its server line does not say :observer.",
    effect: () => "The list of servers decides: it votes, and counts towards the quorum.",
    cure: () => "Write :observer at the end of its server line, on every server.",
  },
  "observer-untold": {
    what: ({ sids }) => `${first(sids)} is an observer by its server line; peerType=observer is not set.`,
    effect: () => "It observes all the same; ZooKeeper logs a warning at each start.",
    cure: () => "Set peerType=observer in its zoo.cfg.",
  },
  groupless: {
    what: ({ ids }) => `${Servers(ids)} ${pluralForm(ids, "belongs", "belong")} to no group, though there are groups.`,
    effect: () => "ZooKeeper does not start with such a file: every server must be in exactly one group.",
    cure: () => "Add them to a group.N line.",
  },
  "weightless-group": {
    what: ({ group, ids }) => `Every server of group ${group} (${servers(ids)}) has weight 0.`,
    effect: () => "The group has no say in elections, and none of them can lead.",
    cure: () => "Give at least one of them a weight, or make them observers.",
  },
  "setting-missing": {
    what: ({ keys }) => `${list(keys)} ${pluralForm(keys, "is", "are")} not set.`,
    effect: ({ keys }) => `ZooKeeper does not start as part of an ensemble without ${pluralForm(keys, "it", "them")}.`,
    cure: ({ keys }) => `Write ${list(keys.map((key) => `${key}=${key === "initLimit" ? 10 : 5}`))}.`,
  },
  "commands-closed": {
    what: ({ allowed }) =>
      `4lw.commands.whitelist allows ${allowed.length === 0 ? "nothing" : `only ${list(allowed)}`}.`,
    effect: () => "srvr and mntr, by which monitoring tells the leader, are not answered.",
    cure: () => "Add srvr and mntr, or ask the AdminServer.",
  },
};

/** Everything a diagnosis says, in English. The other languages have the same keys. */
export const texts = {
  findings,
  /** A sentence about a server of which no id is known: it has "S-1" for it. `isFirst`: it is the first of three. */
  nameless: (text: string, isFirst: boolean) =>
    text
      .replace(/^(?:Servers? )?S-1\b/, isFirst ? "A server" : "It")
      .replace(/^Leader S-1\b/, "A leader")
      .replace(/\bleader S-1\b/gi, "the leader")
      .replace(/\bserver\.-1\b/g, "server.N")
      .replace(/\bS-1\b/g, "the server"),
  /** Of what kept a server from its start, where it has started since. */
  past: { what: inPast, effect: serves, cure: "None is needed: it was mended." },
  /** Of what passed by itself. */
  over: {
    effect: (sids: readonly number[]) =>
      `That is over: in the end ${sids.length === 0 ? "all" : servers(sids)} ${pluralForm(sids, "serves", "serve")}.`,
    cure: (text: string) => `If it comes again: ${text}`,
  },
  effect: (text: string) => `Effect: ${text}`,
  cure: (text: string) => `Cure: ${text}`,
  notes: "Notes",
  /** How bad it is, and when it was seen; "" where that is not known. */
  /** How bad it is, when it was seen, and who else has the same. */
  weight: (severity: Severity, seen: string, others: readonly number[]) => {
    const weight = [{ error: "Error", warning: "Warning", note: "Note" }[severity], seen].filter(Boolean).join(", ");
    return others.length === 0
      ? weight
      : `${weight}; ${servers(others)} ${pluralForm(others, "reports", "report")} the same`;
  },
  /** When a line came first and last, and how often. */
  seen: (from: string, to: string, count: number) =>
    count === 1 ? `at ${from}` : `first ${from}, last ${to}, ${count} times`,
  /** The closing line, or the only one; null where it is not known whether there are problems. */
  looked: (
    problems: number | null,
    { logs, configs, myids, answers, dataFiles, servers: sids, elections }: Diagnosis["looked"],
  ) => {
    const parts = [
      ...(logs > 0 ? [`${plural(logs, "log")}${sids.length > 0 ? ` of ${plural(sids.length, "server")}` : ""}`] : []),
      ...(configs > 0 ? [plural(configs, "configuration")] : []),
      ...(myids > 0 ? [plural(myids, "myid file")] : []),
      ...(answers > 0 ? [plural(answers, "answer")] : []),
      ...(dataFiles > 0 ? [plural(dataFiles, "data file")] : []),
    ];
    const what = problems === 0 ? "No problem" : plural(problems ?? 0, "problem");
    return `${problems === null ? "Looked at" : `${what} found in`} ${list(parts)}${elections > 0 ? ` (${plural(elections, "election")})` : ""}.`;
  },
  /** Where logs of several were given, the first line; and the title of each. */
  ensembles: (names: readonly string[]) =>
    `These are logs of ${names.length} ensembles, and each is told by itself: ${list(names)}.`,
  ensemble: (name: string) => `Ensemble ${name}`,
  undecided: (why: string) => `Not decided: ${why}`,
  /** Between two sentences. */
  space: " ",
  /** Who serves, and of whom nothing is known. */
  service: ({ leader, elected, isSeen, following, missing, missingSince, unlogged }: Leadership) => {
    const follow =
      following.length === 0 ? "" : `, ${servers(following)} ${pluralForm(following, "follows", "follow")}`;
    const gone =
      missingSince === null
        ? `${pluralForm(missing, "is", "are")} missing`
        : `${pluralForm(missing, "has", "have")} been gone since ${timeOf(missingSince)}`;
    const away = missing.length === 0 ? "" : `; ${servers(missing)} ${gone}`;
    const led =
      leader === null
        ? elected === null
          ? isSeen
            ? "By their own answers one server leads, and the others follow."
            : "As the logs end, nobody is shown to lead with a quorum."
          : `As the logs end, S${elected} is elected, but no quorum is shown to follow it.`
        : `${isSeen ? "As the logs end" : "By its own log"}, S${leader} leads${follow}${away}.`;
    const unseen = unlogged.length === 0 ? "" : `There is no log of ${servers(unlogged)}.`;
    return [led, unseen].filter(Boolean).join(" ");
  },
  /** Why nothing can be said for sure, and how to get what is missing. */
  doubt: (doubt: Doubt, service: Leadership) => doubtText(doubt, service),
  /** Many changes as one line. */
  changes: (count: number, from: string, to: string, longestMs: number) =>
    `The leader changed ${count} times, from ${from} to ${to}${longestMs === 0 ? "" : `; service was gone for up to ${duration(longestMs)}`}. --json has them all.`,
  change: (at: string, { leader, before, recoveryMs }: LeaderChange) =>
    `${at}  ${before === null ? `S${leader} was elected` : before === leader ? `S${leader} was elected again` : `the leader changed to S${leader}`}${recoveryMs === null ? "" : `; service was back after ${recoveryMs < 10_000 ? `${recoveryMs} ms` : duration(recoveryMs)}`}.`,
};

/** What a language must provide to tell a diagnosis. */
export type DiagnoseMessages = typeof texts;
