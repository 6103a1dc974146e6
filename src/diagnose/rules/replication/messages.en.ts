/** English messages of the replication rules. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { FollowCause } from "../../model/findings/replication.ts";
import { first, leaderName, Servers, verb } from "../../phrases/en/common.ts";
import { nameServers, oneAtATime, rebuildFrom, restart, resyncFromLeader } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";
import { anywhere } from "../../phrases/shared/addresses.ts";

const followProblem = (cause: FollowCause, address: string) => {
  if (address === "") return followFixes[cause];
  return cause === "unresolved"
    ? `the host name ${address} does not resolve`
    : `its quorum port ${address} cannot be reached`;
};

const followFixes: Record<FollowCause, string> = {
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

const syncedText = (synced: readonly number[] | null) =>
  synced === null
    ? ""
    : synced.length === 0
      ? "none was synchronised"
      : `only ${servers(synced)} ${pluralForm(synced, "was", "were")} synchronised`;

/** Omits the quorum size if that many servers were synchronized, because then there are more members than are known. */
const neededText = ({ need, synced }: { readonly need: number; readonly synced: readonly number[] | null }) =>
  need > 1 && (synced?.length ?? 0) < need ? `; ${need} are needed` : "";

/** Returns the fix for servers whose epoch is higher than the leader's. Only the user knows which side has the right data. */
function chooseSide(sids: readonly number[]): string {
  const name = nameServers(sids);
  const [only] = sids.length === 1 ? sids : [];
  const rebuild = rebuildFrom(only ?? `Of ${name}, choose the server with the newest data. This is the source server.`);
  return `Do not restart the other servers yet: ${name} could win the election and overwrite their data. If the other servers were emptied or set back by mistake, use procedure A. If their data is right, use B.\nA: Rebuild the ensemble from the data of ${name}:${rebuild}\nB: ${resyncFromLeader(sids)}`;
}

const portsInBrackets = (ports: readonly number[] | undefined) =>
  ports?.length ? ` (${list(ports.map(String))})` : "";

/** "S1 and S2", "S1 and the follower at 10.0.0.4"; `none` where nobody is known. */
function lostFollowers(sids: readonly number[], hosts: readonly string[], none = "a follower"): string {
  const at = hosts.length === 0 ? [] : [`the ${pluralForm(hosts, "follower", "followers")} at ${list(hosts)}`];
  const all = [...(sids.length === 0 ? [] : [servers(sids)]), ...at];
  return all.length === 0 ? none : all.join(" and ");
}

export const messages: Messages<
  | "cannot-commit"
  | "cannot-follow"
  | "follower-returns"
  | "follower-silent"
  | "leader-lost"
  | "leader-silent"
  | "never-synchronised"
  | "quorum-lost"
> = {
  "cannot-commit": {
    what: ({ sids }) =>
      `${servers(sids)} leads, but may not commit anything: it takes another server for the leader that the configuration wants.`,
    effect: () => "Nobody can write, or open a session.",
    cure: ({ sids }) =>
      `Restart ${servers(sids)} when its own host name resolves; where the members never change, set reconfigEnabled=false.`,
  },
  "cannot-follow": {
    what: ({ sids, leader, cause, reason, address, elsewhere, elected, ports }) =>
      elected
        ? `Nobody can follow whoever is elected: ${servers(elected)} ${verb(elected, "was", "were")}, and ${pluralForm(elected, "its quorum port", "their quorum ports")}${portsInBrackets(ports)} cannot be reached.`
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
  "follower-returns": {
    what: ({ sids, follower, count }) => `S${follower} came to leader S${sids[0]} ${count} times, and went again.`,
    effect: ({ follower }) => `Each time S${follower} is missing until it is synchronised again.`,
    cure: ({ sids, follower, reason }) =>
      reason === undefined
        ? `See the log of S${follower} at those times for why it ends, or leaves. Give that log, too.`
        : `${reason === "" ? `See the exceptions in the log of S${follower}, and` : `S${follower} says: ${reason}. See`} the log of leader S${sids[0]} at the same times; if that has no error, see what stands between them (proxy, firewall), and compare their versions.`,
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
  "leader-lost": {
    what: ({ sids, leader, times: count, together }) =>
      `${servers(sids)} lost ${leaderName(leader)} ${count} times${together ? ", each time at the same moment: it went away itself" : ""}.`,
    effect: () =>
      "Each time nobody is served until a new election has ended. Only warnings are logged: who leads since then is not in these logs.",
    cure: ({ leader, together }) =>
      `See why ${leaderName(leader)} ended, or was restarted, at those times; ${together ? "give its log, too, that of the process before included (kubectl logs --previous POD, and kubectl describe pod)" : "log at level INFO to see the elections"}.`,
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
};
