import { groupBy, sortUnique } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { Firewall } from "../../evidence/hosts/firewalls.ts";
import type { FailedConnections } from "../../evidence/server-log/peer-tracker.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { isHostServing, isOneHost, peerPorts, serversOnHost, unidentifiedHosts } from "../../facts/hosts.ts";
import { listFailedConnections } from "../../facts/logs.ts";
import { closingResponses } from "../../facts/responses.ts";
import { type Evidence, type FindingOf, isAmong, peersOf } from "../../model/finding.ts";

export const firewalledRule: Rule<"firewalled"> = {
  kind: "firewalled",
  summary: "A host's firewall is on, and does not allow the quorum port or the election port.",
  severities: ["error", "warning"],
  needs: ["host output"],
  // Unless its rules show a closed port, blaming the firewall is a guess.
  basis: ({ ports }) => (ports.length > 0 ? "observed" : "inferred"),
  rank: "link",
  tags: ["seen-from-outside"],
  endsBy: ["closing-status"],
  check: findBlockingFirewalls,
  servers: { absent: peersOf },
};

interface Blocked {
  readonly wall: Firewall;
  readonly sids: readonly number[];
  readonly ports: readonly number[];
  /** The servers that fail to connect to the firewall's host. */
  readonly callers: readonly number[];
  readonly peers: readonly number[];
  readonly evidence: readonly Evidence[];
}

function findBlockingFirewalls(facts: Facts): FindingOf<"firewalled">[] {
  if (isOneHost(facts)) return [];
  const blocked = facts.machines.firewalls.flatMap((wall) => checkFirewall(wall, facts) ?? []);
  return groupBy(blocked, ({ wall, ports, callers }) => `${wall.by} ${ports} ${callers.length > 0}`).map((group) => {
    const [{ wall, ports }] = group;
    const sids = sortUnique(group.flatMap((one) => one.sids));
    const callers = sortUnique(group.flatMap((one) => one.callers));
    const peers = sortUnique(group.flatMap((one) => one.peers));
    const evidence = [...group.map((one) => one.wall.evidence), ...group.flatMap((one) => one.evidence)];
    const isHarmful = callers.length > 0 || facts.answers.some(({ mode }) => mode === "not-serving");
    return findingFromFiles(isHarmful ? "error" : "warning", sids, evidence, {
      kind: "firewalled",
      by: wall.by,
      hosts: unidentifiedHosts(group.map((one) => ({ host: one.wall.host, sids: one.sids }))),
      ports,
      open: peerPorts(sids, facts),
      callers,
      peers,
      standing: facts.members.standing(peers),
    });
  });
}

function checkFirewall(wall: Firewall, facts: Facts): Blocked | undefined {
  const sids = serversOnHost(wall.host, facts);
  // If the servers work after the firewall was stopped, the firewall was the cause.
  const isFixedByStopping = wall.wasStopped && closingResponses(facts).length > 0;
  if (!wall.isOn || (!isFixedByStopping && (wall.isGuessed || isHostServing(wall.host, sids, facts)))) return undefined;
  const all = peerPorts(sids, facts);
  const ports = all.filter((port) => wall.isPortOpen(port) === false);
  // ufw always shows its rules, so there an unknown port has a rule that may allow it.
  const mayGuess = wall.by !== "ufw" || wall.wasStopped;
  const isUnknown = mayGuess && all.every((port) => wall.isPortOpen(port) === undefined);
  const failing = listFailedConnections(facts.logs);
  const cannotReachLeader = facts.logs.flatMap(({ sid, roles }) => {
    const failed = roles.asFollower.failedFollows.get("unreachable");
    const isLeaderOnThisHost =
      isAmong(failed?.leader, sids) || (wall.host !== undefined && failed?.reason.includes(` ${wall.host}/`));
    return failed && isLeaderOnThisHost ? [{ caller: sid, seen: failed.seen }] : [];
  });
  // If elections work but followers cannot reach the leader, the firewall blocks only the quorum port.
  if (cannotReachLeader.length > 0 && ports.length > 0 && !failing.some(({ peer }) => sids.includes(peer))) {
    const callers = sortUnique(cannotReachLeader.map(({ caller }) => caller));
    return { wall, sids, ports, callers, peers: [], evidence: cannotReachLeader.map(({ seen }) => seen.first) };
  }
  // The input may not say which host the firewall runs on.
  const failed = failing.filter(({ peer }) => wall.host === undefined || sids.includes(peer));
  // "Connection refused" usually means that the firewall let the connection through.
  const looksBlocked = ({ cause }: Pick<FailedConnections, "cause">) => cause === "timeout" || cause === "no-route";
  if (failed.some(looksBlocked) && (ports.length > 0 || isUnknown)) {
    const callers = new Set(failed.filter(looksBlocked).map(({ log }) => log.sid));
    const sidsWithoutFirewall = facts.machines.firewalls
      .filter(({ isOn }) => !isOn)
      .flatMap(({ host }) => serversOnHost(host, facts));
    const blockedConnections = failing.filter(
      (one) => looksBlocked(one) && callers.has(one.log.sid) && !sidsWithoutFirewall.includes(one.peer),
    );
    const evidence = failed.filter(looksBlocked).map(({ seen }) => seen.first);
    return { wall, sids, ports, callers: [...callers], peers: blockedConnections.map(({ peer }) => peer), evidence };
  }
  const isHeard = facts.logs.some(({ peers: { heard } }) => sids.some((sid) => heard.has(sid)));
  if (ports.length === 0 || wall.wasStopped || isHeard || (failed.length > 0 && wall.by !== "iptables"))
    return undefined;
  return { wall, sids, ports, callers: [], peers: [], evidence: [] };
}
