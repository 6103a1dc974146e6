/** English messages of the network rules. */

import { list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { ConnectCause } from "../../model/findings/connections.ts";
import { mayBeRefused } from "../../parse/java-errors.ts";
import {
  duration,
  first,
  hearsOnlyItself,
  isMutual,
  noFirewallHint,
  noRouteHint,
  openPortsFix,
  pingHint,
  reconnectFix,
  Servers,
  serversAndHosts,
  verb,
  withQuorumState,
} from "../../phrases/en/common.ts";
import { oneAtATime, restart } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";
import { isOfPod, loopbackOf } from "../../phrases/shared/addresses.ts";

const connectionErrors: Record<ConnectCause, string> = {
  refused: "the connection is refused",
  timeout: "the connection times out",
  "no-route": "there is no route",
  other: "the connection cannot be opened",
};

/** Names what may block a server's port. */
const firewallsFor = (address: string) => (isOfPod(address) ? "NetworkPolicy" : "firewall, security group");

/** "S1 cannot reach S2 and S3", "S1, S2 and S3 cannot reach each other" */
function cannotReachText(sids: readonly number[], peers: readonly number[]): string {
  if (isMutual(sids, peers)) return `${servers(sids)} cannot reach each other`;
  const others = peers.filter((peer) => peer !== sids[0]);
  return `${first(sids)} cannot reach ${others.length === 0 ? "a peer" : servers(others)}`;
}

export const messages: Messages<
  | "ends-at-once"
  | "firewalled"
  | "loopback"
  | "not-listening"
  | "one-way"
  | "other-address"
  | "partition"
  | "unreachable"
  | "unresolved"
  | "wildcard-address"
> = {
  "ends-at-once": {
    what: ({ sids, peers, count }) =>
      `S${sids[0]} connects to ${servers(peers)} and loses the connection at once${count > 1 ? `, ${plural(count, "time")}` : ""}, before a vote comes.`,
    effect: ({ sids, peers }) => `S${sids[0]} exchanges no votes with ${servers(peers)}.`,
    cure: () =>
      "See what stands between them: a proxy or sidecar takes the connection and finds nobody behind it. With Istio exclude the ports 2888 and 3888, or set quorumListenOnAllIPs=true.",
  },
  firewalled: {
    what: ({ sids, hosts, ports, callers }) => {
      const closed =
        ports.length === 0 ? "" : ` and does not open ${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}`;
      const cut = callers.length === 0 ? "" : `: ${servers(callers)} cannot connect there`;
      return `The firewall of ${serversAndHosts(sids, hosts)} is on${closed}${cut}.`;
    },
    effect: ({ sids, hosts, callers, peers, standing }) =>
      callers.length > 0 && peers.length === 0
        ? `${serversAndHosts(sids, hosts)} may be elected, and nobody can follow: the next election begins.`
        : peers.length > 0
          ? withQuorumState(`${servers(peers)} cannot vote`, standing)
          : "Other servers cannot connect there, unless a rule that is not shown lets them in.",
    cure: ({ by, ports, open }) =>
      `Open the quorum and the election port on every server: ${openPortsFix(open, by, ports)}.`,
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
  "not-listening": {
    what: ({ sids, hosts, ports, isUp }) => {
      const where = `${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}`;
      return isUp
        ? `On ${serversAndHosts(sids, hosts)} a server listens for clients, and none on ${where}, for elections.`
        : `Nobody listens on ${where} of ${serversAndHosts(sids, hosts)}.`;
    },
    effect: ({ isUp }) =>
      isUp ? "It takes no part in elections: it runs stand-alone, or could not listen there." : "No server runs there.",
    cure: ({ isUp }) =>
      isUp
        ? "See whether the file that zkServer.sh names behind Using config has the server lines, and the log for why it could not listen."
        : "Start it; if it ends at once, the end of its log (logs/zookeeper-*.out) says why. Give that log, too.",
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
        ? reconnectFix(peers, sids)
        : "Check the election port in both directions (firewall, NAT); against connections that die in silence set tcpKeepAlive=true.",
  },
  "other-address": {
    what: ({ name, called, own }) => `${name} is looked for at ${called}, and has the address ${list(own)}.`,
    effect: () => "No other server finds it there.",
    cure: ({ name }) =>
      `Correct the entry of ${name} in /etc/hosts on every machine, and restart the servers ${oneAtATime}. Give virtual machines an address that stays (static, or reserved by DHCP).`,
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
  unreachable: {
    what: ({ sids, peer, peers, cause, peerRuns, movedTo, port, uncalled }) =>
      port !== undefined
        ? `${cannotReachText(sids, peers)}: S${peer} listens for elections on port ${port}, and is called at another one.`
        : movedTo !== null
          ? `${cannotReachText(sids, peers)}: it calls an address that S${peer} had before; S${peer} listens at ${movedTo} now.${uncalled ? ` Nor ${pluralForm(uncalled.by, "does", "do")} ${servers(uncalled.by)} call ${servers(uncalled.sids)} back.` : ""}`
          : `${cannotReachText(sids, peers)}: ${connectionErrors[cause]}${peerRuns ? `, though ${servers(peers)} ${pluralForm(peers, "runs", "run")}` : ""}.`,
    effect: ({ sids, peers, peerRuns, standing, uncalled }) =>
      uncalled
        ? `${servers(uncalled.sids)} ${pluralForm(uncalled.sids, "hears", "hear")} nothing from ${servers(uncalled.by)}, and ${pluralForm(uncalled.sids, "is", "are")} left out.`
        : isMutual(sids, peers)
          ? hearsOnlyItself
          : peerRuns
            ? withQuorumState(`No vote gets to ${servers(peers)} this way`, standing)
            : withQuorumState(`${servers(peers)} cannot vote`, standing),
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
      if (peerRuns && !mayBeRefused(cause) && isMutual(sids, peers))
        return `Something between them drops it: open the election and the quorum port between all (${firewallsFor(address)}).`;
      if (peerRuns)
        return `Open ${address} to the others (${firewallsFor(address)}), and compare server.${peer} in zoo.cfg with where S${peer} listens.`;
      if (pinged && !mayBeRefused(cause) && !(unwalled && pinged === "all")) return pingHint(peers, pinged, open);
      if (unwalled && !mayBeRefused(cause)) return noFirewallHint(peers);
      if (cause === "no-route") return noRouteHint(peers, unwalled, open);
      const self = loopbackOf(address);
      if (self)
        return `If S${peer} is another machine, correct /etc/hosts on ${servers(sids)}: it has the name of S${peer} at ${self}, which is that machine itself. If all run on one, start ${servers(peers)}.`;
      return mayBeRefused(cause)
        ? `Start ${servers(peers)}, or see ${pluralForm(peers, "its log", "their logs")} for why ${pluralForm(peers, "it", "they")} ended; if S${peer} runs, check that it listens on ${address}.`
        : `Check that ${servers(peers)} ${pluralForm(peers, "is", "are")} up and that nothing (firewall, network policy, route) stands between, as to ${address}.`;
    },
  },
  unresolved: {
    what: ({ sids, peers, hosts }) =>
      `${peers.length === 0 && hosts.length > 1 ? `${Servers(sids)} cannot reach ${pluralForm(sids, "its", "their")} peers` : cannotReachText(sids, peers)}: ${pluralForm(hosts, `the host name ${hosts[0]} does`, `the host names ${list(hosts)} do`)} not resolve.`,
    effect: ({ sids, peers, hosts, standing }) =>
      isMutual(sids, peers)
        ? hearsOnlyItself
        : withQuorumState(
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
};
