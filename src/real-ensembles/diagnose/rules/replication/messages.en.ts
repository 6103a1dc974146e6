import { advisedRelease } from "../../../../core/messages/advised-release.en.ts";
import { capitalize, list, pluralForm } from "../../../../core/messages/grammar.en.ts";
import { type Advice, advice, command, setting } from "../../messages/advice.ts";
import type { Known, Messages } from "../../messages/catalog.ts";
import { chooseFollowFix } from "../../messages/connection-fix.ts";
import { type Names, serverKey } from "../../messages/names.ts";
import { findWhyStopped, repetition, verb } from "../../messages/phrases.en.ts";
import { joinWithNewFolders, repairData } from "../../messages/procedures.en.ts";
import { findStuckFollowers } from "../../messages/restart-fix.ts";
import {
  askMode,
  findNewestData,
  initial,
  launch,
  restart,
  restartBeforeRejoin,
  restartEach,
  restartInTurn,
} from "../../messages/steps.en.ts";
import type { FindingOf } from "../../model/finding.ts";
import type { FollowCause } from "../../model/finding-types/replication.ts";

const followProblem = (cause: FollowCause, address: string) => {
  if (address === "") return followProblems[cause];
  return cause === "unresolved"
    ? `the host name ${address} does not resolve`
    : `the quorum port ${address} cannot be reached`;
};

const followProblems: Record<FollowCause, string> = {
  "read-timeout": "reading from the leader timed out",
  unreachable: "the leader's quorum port cannot be reached",
  "leader-older": "the leader's epoch is lower than the follower's epoch",
  "no-address": "the leader has no reachable address (IllegalArgumentException)",
  unresolved: "the leader's host name does not resolve",
  closed: "the connection ends before synchronization is complete",
  "too-long": "a packet is longer than jute.maxbuffer",
  tls: "the TLS connection fails",
  gap: "some transactions are missing from the data that the leader sends",
  other: "synchronization does not finish",
};

/** ZooKeeper's list `synced` usually includes the leader itself. */
function syncedText(names: Names, synced: readonly number[] | null, leader: number | undefined): string {
  if (synced === null) return "";
  const others = synced.filter((sid) => sid !== leader);
  if (others.length === 0) return "no follower was synchronized";
  return `${others.length < synced.length ? "apart from the leader, " : ""}only ${names.of(others)} ${pluralForm(others, "was", "were")} synchronized`;
}

const neededText = ({ need, synced }: { readonly need: number; readonly synced: readonly number[] | null }) =>
  need > 1 && (synced?.length ?? 0) < need ? `. A quorum needs ${need} servers, including the leader` : "";

function newerEpochFix(names: Names, finding: FindingOf<"cannot-follow">): Advice {
  const name = names.affected(finding.sids);
  const choice =
    finding.sids.length === 1 ? "" : advice`Keep the newest data among ${name}. ${findNewestData("these servers")} `;
  return advice`Do not restart the other servers yet: ${name} could win the election and overwrite the data of the other servers.\nFirst decide whose data to keep. If the other servers were emptied or restored from an old copy by mistake, keep the data of ${name} (procedure A). If the data on the other servers is right, keep that data (procedure B).\nA: ${choice}${repairData(names, finding)}\nB: ${joinWithNewFolders(names, finding)}`;
}

const portsInBrackets = (ports: readonly number[] | undefined) =>
  ports?.length ? ` (${list(ports.map(String))})` : "";

function lostFollowers(names: Names, sids: readonly number[], hosts: readonly string[], none = "a follower"): string {
  const at = hosts.length === 0 ? [] : [`the ${pluralForm(hosts, "follower", "followers")} at ${list(hosts)}`];
  const all = [...(sids.length === 0 ? [] : [names.of(sids)]), ...at];
  return all.length === 0 ? none : all.join(" and ");
}

function cannotFollowFix(finding: FindingOf<"cannot-follow">, names: Names, { mayHave }: Known): Advice {
  const { sids, leader, address, ports, refused } = finding;
  const causes =
    refused === "unknown"
      ? "A refused connection has two possible causes: the leader has stepped down, or its quorum port is closed. Only a leader opens that port, so first check in the leader's log whether it was leading at that time.\nIf it was leading: "
      : "";
  const fix = chooseFollowFix(finding);
  switch (fix.kind) {
    case "not-leading":
      return `At that time, ${names.leader(leader)} was not leading, and only a leader opens its quorum port. Read the leader's log to see why the leader stepped down or exited.`;
    case "open-all-ports":
      return `${causes}Allow connections to ${ports?.length ? list(ports.map(String)) : "the quorum port (2888 by default)"} between all servers (firewall, security group, network policy). Check that each server listens on the address in its server line.`;
    case "wrong-host":
      return advice`Find the real address of ${fix.name}, and correct /etc/hosts or DNS, starting with ${names.of(sids)}.\nThen ${restart(names, sids)}.`;
    case "leader-wildcard":
      return advice`${address} is a local address on ${names.of(sids)}, not the leader's address. Put the real address in ${serverKey(leader)} in zoo.cfg on all servers, including the leader.\nThen ${restartInTurn()}.${mayHave("announces-wildcard") ? "\nIf a server has 0.0.0.0 in its own server line, it tells the other servers to connect to 0.0.0.0. This happens in ZooKeeper 3.5.0 to 3.5.7 and in 3.6.0." : ""}`;
    case "open-port":
      return `${causes}${address === "" ? "Open the leader's quorum port (2888 by default)" : `Allow ${names.of(sids)} to connect to ${address} (firewall, security group)`}. Check that the leader's server line is the same on the leader and its followers. The leader's host name must also resolve to the same address on all these servers.`;
    case "own-wildcard":
      return advice`In each server's own configuration, replace 0.0.0.0 in the server line with the real address. If a server cannot listen on that address, also set ${setting("quorumListenOnAllIPs", true)}.\nThen ${restartInTurn()}.`;
    case "no-address":
      return advice`${mayHave("pings-leader") ? advice`In ZooKeeper 3.6.0, a follower connects to the leader only if the leader answers a ping. Upgrade to ${advisedRelease}. As a workaround, allow ping (ICMP), or ${launch("start")} with -Dzookeeper.multiAddress.reachabilityCheckEnabled=false. ` : ""}If ${serverKey(leader)} is 0.0.0.0 in any zoo.cfg, use the real address.`;
    case "unresolved":
      return `Correct ${serverKey(leader)} in zoo.cfg on ${names.of(sids)}, or correct the host's entry in /etc/hosts or DNS.`;
    case "closed":
      return advice`Check what ${names.leader(leader)} logged at the times of these failures. If the leader timed out waiting for the follower, raise ${setting("initLimit")}. If that log has no error, a proxy or sidecar probably closes the connection. In that case, let the quorum port (2888 by default) bypass the proxy.`;
    case "too-long":
      return "Raise jute.maxbuffer, and use the same value on all servers.";
    case "tls":
      return "Use the same sslQuorum setting on all servers, and compare their certificates, host names and trust stores (ssl.quorum.*).";
    case "gap":
      return advice`Check that the servers other than the leader are a quorum.\nThen ${restart(names, leader === null ? [] : [leader], `restart ${names.leader(leader)}`)}, so that the leader reloads its transactions from disk. ZooKeeper 3.9.3 has a bug that causes missing transactions. If a server runs that release, ${restartEach("upgrade all servers")} to ${advisedRelease}.`;
    case "no-exception":
      return `The input lacks the exception that follows the quoted log line. Provide the full log of ${names.of(sids)}, and the log of ${names.leader(leader)} for the same time.`;
    case "other":
      return "Fix the problem that the exception names, and check what the leader logged at that time.";
    case "leader-older":
      return newerEpochFix(names, finding);
    case "read-timeout":
      return advice`If the snapshot is large, raise ${setting("initLimit")}. Check the leader for a slow disk, a slow network and long GC pauses. To test whether large packets get through, run ${command("ping -M do -s 1472")}. If only small packets get through, correct the MTU of the network.`;
  }
}

function restartWithNewLimit(stuck: readonly number[], names: Names): Advice {
  if (stuck.length === 0) return advice`${initial(restartInTurn())}.`;
  const restartServing = restartBeforeRejoin("Restart the servers that serve clients");
  const restartStuck = restart(names, stuck, `restart ${names.of(stuck)}`);
  return advice`${restartServing}, the leader last. After each restart, wait until they all serve again (${askMode}), but do not wait for ${names.of(stuck)}.\nThen ${restartStuck}.`;
}

export const messages = {
  "cannot-commit": {
    what: ({ sids }, names) =>
      `${names.subject(sids)} ${verb(sids, "is the leader, but is", "each became the leader, but are")} not allowed to commit writes. According to ${verb(sids, "its", "each server's")} own configuration, another server should be the leader.`,
    effect: () => "Clients cannot write or open sessions.",
    fix: ({ sids }, names) =>
      advice`Wait until the host name of ${names.of(sids)} resolves, then ${restart(names, sids, `restart ${names.of(sids)}`)}. If you never add or remove servers at run time, also set reconfigEnabled=false.`,
  },
  "cannot-follow": {
    what: (finding, names) => {
      const { sids, leader, cause, reason, address, elsewhere, elected, ports, repeats } = finding;
      if (elected)
        return `The servers cannot follow any leader that they elect. ${names.of(elected)} ${verb(elected, "was", "were")} elected, but ${pluralForm(elected, "its quorum port", "their quorum ports")}${portsInBrackets(ports)} cannot be reached.`;
      if (elsewhere)
        return `${names.opening(sids)} cannot follow ${names.leader(leader)} at ${address}. On another host, the name ${elsewhere.name} resolves to a different address: ${elsewhere.address}.`;
      const howOften = repeats ? ` The synchronization broke off ${repetition(finding)}.` : "";
      return `${names.opening(sids)} cannot follow ${names.leader(leader)}: ${cause === "other" && reason !== "" ? reason : followProblem(cause, address)}.${howOften}`;
    },
    effect: ({ sids, observes, elected }, names) => {
      if (elected) return "No leader gets a quorum of followers, so elections repeat and no client is served.";
      if (observes)
        return `${names.opening(sids)} ${verb(sids, "serves", "serve")} no clients. The other servers are not affected, because ${names.of(sids)} ${verb(sids, "is an observer and does", "are observers and do")} not vote.`;
      return `${names.opening(sids)} ${verb(sids, "starts", "start")} looking for a leader again. If that leaves the leader without a quorum of followers, the leader steps down.`;
    },
    fix: cannotFollowFix,
  },
  "follower-returns": {
    what: ({ sids, follower, count }, names) =>
      `${names.of(follower)} repeatedly disconnected from ${names.leader(sids[0])}, and joined ${count} times.`,
    effect: ({ follower }, names) =>
      `After each disconnection, ${names.of(follower)} is unavailable until it has synchronized with the leader again.`,
    fix: ({ sids, follower, reason }, names) =>
      reason === undefined
        ? `Run diagnose again with the log of ${names.of(follower)}. That log should show why ${names.of(follower)} exits or disconnects.`
        : `${reason === "" ? `Check the exceptions in the log of ${names.of(follower)}.` : `${names.of(follower)} logged: ${reason}.`} Check what ${names.leader(sids[0])} logged at the same times. If there is no error in the logs, look for a proxy or firewall between the two servers, and compare their versions.`,
  },
  "follower-silent": {
    what: ({ sids, followers, hosts, ended, late, loading, isLimitUnknown, mutual }, names) => {
      const whom = lostFollowers(names, followers, hosts);
      if (isLimitUnknown)
        return `${capitalize(names.leader(sids[0]))} dropped ${whom} after a timeout. The logs do not show whether that was during synchronization (initLimit) or after it (syncLimit).`;
      if (loading)
        return `${capitalize(names.leader(sids[0]))} dropped ${whom}: synchronization did not finish within the initLimit timeout.`;
      if (mutual)
        return `${capitalize(names.leader(sids[0]))} received nothing from ${whom} within the syncLimit timeout. In the opposite direction, ${whom} received nothing from the leader either.`;
      if (ended) return `${capitalize(names.leader(sids[0]))} lost its connections to ${whom}.`;
      return late
        ? `${capitalize(names.leader(sids[0]))} dropped ${whom}: a write was not acknowledged within the syncLimit timeout.`
        : `${capitalize(names.leader(sids[0]))} received nothing from ${whom} within the syncLimit timeout.`;
    },
    effect: ({ followers, hosts }) =>
      `${followers.length + hosts.length > 1 ? "The disconnected followers" : "The disconnected follower"} must reconnect and synchronize again.`,
    fix: (finding, names, known) => {
      const { sids, followers, hosts, loading, isLimitUnknown, mutual } = finding;
      const whom = lostFollowers(names, followers, hosts, "that follower");
      if (isLimitUnknown)
        return advice`Check in the log of ${whom} whether synchronization had finished. If it had not, raise ${setting("initLimit")}. Otherwise, check for long pauses (GC, a stopped process), a slow disk or network problems.`;
      if (loading)
        return advice`Raise ${setting("initLimit")} in zoo.cfg on all servers. Synchronization takes longer with a large snapshot, a slow network or a slow disk.\n${restartWithNewLimit(findStuckFollowers(finding, known), names)}`;
      if (mutual)
        return advice`Check the network that connects ${names.leader(sids[0])} to ${whom}, in both directions. Look for packet loss, and for a firewall or VPN that drops connections. You can also raise ${setting("syncLimit")}.`;
      return followers.length + hosts.length > 1
        ? `First check the network that connects ${names.leader(sids[0])} to ${whom}. Disconnections at regular intervals suggest that a network policy, firewall or NAT drops open connections. Then check whether ${names.of(sids[0])} had GC pauses, or the followers were restarted.`
        : advice`Check ${whom} for long pauses (GC, a stopped process), a slow disk or network problems. You can also raise ${setting("syncLimit")}.`;
    },
  },
  "leader-lost": {
    what: ({ sids, leader, times: count, together }, names) =>
      `${names.subject(sids)} lost the connection to ${names.leader(leader)} ${count} times${together ? ". They always lost the connection at the same moment, so the leader itself probably failed" : ""}.`,
    effect: () =>
      "Each time the leader is lost, no client is served until a new leader is elected. These logs contain only warnings, so they do not show the new leader.",
    fix: ({ leader, together }, names) =>
      advice`Check whether ${names.leader(leader)} exited or was restarted at those times. ${together ? advice`Provide the leader's log, including the log from before its restart (${command("kubectl logs --previous POD")}, and ${command("kubectl describe pod")})` : "Set the log level to INFO to see the elections"}.`,
  },
  "leader-silent": {
    what: ({ sids, leader, alone: isAlone }, names) =>
      isAlone
        ? `Leader ${names.of(leader)} lost all its followers at once: ${names.of(sids)} received nothing from ${names.of(leader)} within the syncLimit timeout.`
        : `${names.opening(sids)} received nothing from ${names.leader(leader)} within the syncLimit timeout.`,
    effect: ({ sids, observed }) =>
      observed
        ? "The observers serve no clients until they reconnect. The other servers are not affected."
        : `${verb(sids, "The follower disconnects and starts", "The followers disconnect and start")} a new election.`,
    fix: ({ leader, ticks }, names) =>
      advice`Check ${names.leader(leader)} for long pauses (GC, a stopped process), a slow disk or network problems. You can also raise ${setting("syncLimit")}${ticks === undefined ? "" : `, which is currently ${ticks}. The usual value is 5, and distant sites need more`}.`,
  },
  "never-synchronised": {
    what: ({ sids, synced, count, deserted, late }, names) => {
      if (deserted)
        return `${names.first(sids)} was elected leader, but ${late.length === 0 ? "no server" : `only ${names.of(late)}`} connected as a follower. At the end of the election, ${names.of(deserted.by)} voted for ${names.of(deserted.to)} instead.`;
      const known = syncedText(names, synced, sids[0]);
      return `${names.first(sids)} was elected${count === 1 ? "" : ` ${count} times`}, but too few followers synchronized within the initLimit timeout${known === "" ? "" : `: ${known}`}.`;
    },
    effect: (finding, names) =>
      finding.deserted
        ? `${names.subject(finding.sids[0])} steps down when the initLimit timeout expires, and a new election begins. Until then, no client is served${neededText(finding)}.`
        : `${names.subject(finding.sids[0])} steps down, and a new election begins${neededText(finding)}.`,
    fix: ({ sids, deaf, late, deserted }, names, { mayBeAtLeast }) => {
      if (deserted)
        return advice`The servers recover in the next election. To make that election start sooner, lower initLimit, but leave enough time for a full synchronization. Usually, ${setting("initLimit", 10)} is enough.${mayBeAtLeast("3.6.0") ? " From 3.6 on, you can also set the system property zookeeper.leader.maxTimeToWaitForEpoch=5000 (in ms)." : ""}`;
      if (deaf.length > 0)
        return `First find out why ${names.of(sids[0])} receives no votes from ${names.of(deaf)}. Without those votes, ${names.of(sids[0])} learns too late that it was elected.`;
      if (late.length > 0)
        return advice`${names.of(late)} connected, but did not finish synchronizing in time. Check for a large snapshot, a slow disk or a slow network, and raise ${setting("initLimit")} if needed.`;
      return advice`Check whether the quorum port is blocked, or a follower's disk is slow. If the snapshot is large, raise ${setting("initLimit")}.`;
    },
  },
  "quorum-lost": {
    what: ({ sids, synced }, names) => {
      const known = syncedText(names, synced, sids[0]);
      return `${capitalize(names.leader(sids[0]))} lost its quorum of followers${known === "" ? "" : `: ${known}`}.`;
    },
    effect: ({ sids }, names) =>
      `${names.subject(sids[0])} steps down, and serves no clients until it leads or follows again.`,
    fix: ({ late, stopped }, names) => {
      if (stopped) return findWhyStopped(stopped, names);
      return late
        ? "The followers did not acknowledge writes within the syncLimit timeout. Check the followers' disks and the network."
        : "Check the followers' logs to see why they disconnected. Possible reasons are a shutdown, long GC pauses, network problems, or a syncLimit that is too small.";
    },
  },
} satisfies Partial<Messages>;
