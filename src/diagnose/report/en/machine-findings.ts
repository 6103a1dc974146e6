/** Sentences about the machines on which servers run: firewalls, ports, processes. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import { opened, type Sentences, withStanding } from "./common.ts";
import { freeDiskSpace, joinIfUsed, oneAtATime } from "./procedures.ts";
import { ownLog } from "./undecided.ts";

/** "S1, S2 and zk3", "a machine" */
function places(sids: readonly number[], hosts: readonly string[]): string {
  const all = [...(sids.length > 0 ? [servers(sids)] : []), ...hosts];
  return all.length === 0 ? "a machine" : list(all);
}

type Kinds =
  | "firewalled"
  | "not-listening"
  | "not-running"
  | "unpublished"
  | "other-address"
  | "unit-returns"
  | "disk-full"
  | "supervised";

export const machineFindings: Pick<Sentences, Kinds> = {
  firewalled: {
    what: ({ sids, hosts, ports, callers }) => {
      const closed =
        ports.length === 0 ? "" : ` and does not open ${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}`;
      const cut = callers.length === 0 ? "" : `: ${servers(callers)} cannot connect there`;
      return `The firewall of ${places(sids, hosts)} is on${closed}${cut}.`;
    },
    effect: ({ sids, hosts, callers, peers, standing }) =>
      callers.length > 0 && peers.length === 0
        ? `${places(sids, hosts)} may be elected, and nobody can follow: the next election begins.`
        : peers.length > 0
          ? withStanding(`${servers(peers)} cannot vote`, standing)
          : "Other servers cannot connect there, unless a rule that is not shown lets them in.",
    cure: ({ by, ports, open }) => `Open the quorum and the election port on every server: ${opened(open, by, ports)}.`,
  },
  "not-listening": {
    what: ({ sids, hosts, ports, isUp }) => {
      const where = `${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}`;
      return isUp
        ? `On ${places(sids, hosts)} a server listens for clients, and none on ${where}, for elections.`
        : `Nobody listens on ${where} of ${places(sids, hosts)}.`;
    },
    effect: ({ isUp }) =>
      isUp ? "It takes no part in elections: it runs stand-alone, or could not listen there." : "No server runs there.",
    cure: ({ isUp }) =>
      isUp
        ? "See whether the file that zkServer.sh names behind Using config has the server lines, and the log for why it could not listen."
        : "Start it; if it ends at once, the end of its log (logs/zookeeper-*.out) says why. Give that log, too.",
  },
  unpublished: {
    what: ({ sids, hosts, ports }) =>
      `The ${pluralForm(Math.max(1, sids.length + hosts.length), "container", "containers")} of ${places(sids, hosts)} ${pluralForm(Math.max(1, sids.length + hosts.length), "does", "do")} not publish ${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}.`,
    effect: () => "Servers on other hosts cannot connect there, so no votes come in.",
    cure: ({ ports }) =>
      `Start every container with ${ports.map((port) => `-p ${port}:${port}`).join(" ")} (in a docker-compose file: ports), or all with --network host.`,
  },
  "other-address": {
    what: ({ name, called, own }) => `${name} is looked for at ${called}, and has the address ${list(own)}.`,
    effect: () => "No other server finds it there.",
    cure: ({ name }) =>
      `Correct the entry of ${name} in /etc/hosts on every machine, and restart the servers ${oneAtATime}. Give virtual machines an address that stays (static, or reserved by DHCP).`,
  },
  "disk-full": {
    what: ({ sids, hosts, mounts }) =>
      `Nothing is left on the ${pluralForm(mounts, "disk", "disks")} ${list(mounts)} of ${places(sids, hosts)}.`,
    effect: () => "A server that has its data or its log there ends, and does not start again.",
    cure: ({ sids, hosts }) => freeDiskSpace(sids, hosts),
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
        : `ZooKeeper's own log says why. Give that, too: ${ownLog[by]}.`;
    },
  },
  "not-running": {
    what: ({ sids, hosts }) =>
      `No ZooKeeper server runs on ${places(sids, hosts)}: there is no QuorumPeerMain among the processes.`,
    effect: ({ sids, hosts }) =>
      `${pluralForm(Math.max(1, sids.length + hosts.length), "It does", "They do")} not vote.`,
    cure: () =>
      "Start it (zkServer.sh start). If it ends at once, the end of its log (logs/zookeeper-*.out) says why: give that log, too. jps shows the processes of its own user alone, unless root calls it.",
  },
};
