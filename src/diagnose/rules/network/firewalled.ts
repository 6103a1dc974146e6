/** Firewalls that stand between servers, and those that do not. */

import { sortUnique } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { Firewall } from "../../evidence/hosts/firewalls.ts";
import type { Unreachable } from "../../evidence/server-log/server-log.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { isHostServing, isOneHost, peerPorts, serversOnHost, unidentifiedHosts } from "../../facts/hosts.ts";
import { closingResponses } from "../../facts/leadership.ts";
import type { Evidence, Finding } from "../../model/finding.ts";

interface Blocked {
  readonly wall: Firewall;
  readonly sids: readonly number[];
  readonly ports: readonly number[];
  /** Servers whose connections there fail. */
  readonly callers: readonly number[];
  /** All to which those cannot connect for a reason like that. */
  readonly peers: readonly number[];
  readonly evidence: readonly Evidence[];
}

export function firewallFindings(about: Facts): Finding[] {
  if (isOneHost(about)) return [];
  const blocked = about.machines.firewalls.flatMap((wall) => blockedBy(wall, about) ?? []);
  return groupBy(blocked, ({ wall, ports, callers }) => `${wall.by} ${ports} ${callers.length > 0}`).map((group) => {
    const [{ wall, ports }] = group;
    const sids = sortUnique(new Set(group.flatMap((one) => one.sids)));
    const callers = sortUnique(new Set(group.flatMap((one) => one.callers)));
    const peers = sortUnique(new Set(group.flatMap((one) => one.peers)));
    const evidence = [...group.map((one) => one.wall.evidence), ...group.flatMap((one) => one.evidence)];
    // That servers run and find no leader is what comes of it.
    const isHarmful = callers.length > 0 || about.answers.some(({ mode }) => mode === "not-serving");
    return findingFromFiles(isHarmful ? "error" : "warning", sids, evidence, {
      kind: "firewalled",
      by: wall.by,
      hosts: unidentifiedHosts(group.map((one) => ({ host: one.wall.host, sids: one.sids }))),
      ports,
      open: peerPorts(sids, about),
      callers,
      peers,
      standing: about.members.standing(peers),
    });
  });
}

/** Undefined where nothing shows that it does harm, or something that it does none. */
function blockedBy(wall: Firewall, about: Facts): Blocked | undefined {
  const sids = serversOnHost(wall.host, about);
  // Whoever serves once it is off shows that it was the cause.
  const isMended = wall.isStopped && closingResponses(about).length > 0;
  if (!wall.isOn || (!isMended && (wall.isGuessed || isHostServing(wall.host, sids, about)))) return undefined;
  const all = peerPorts(sids, about);
  const ports = all.filter((port) => wall.admits(port) === false);
  const isUntold = all.every((port) => wall.admits(port) === undefined);
  const failing = about.logs.flatMap((log) =>
    [...log.unreachable].map(([peer, one]) => ({ caller: log.sid, peer, ...one })),
  );
  const unled = about.logs.flatMap(({ sid, service }) => {
    const failed = service.failedFollows.get("unreachable");
    const isThere =
      sids.includes(failed?.leader ?? -1) || (wall.host !== "" && failed?.reason.includes(` ${wall.host}/`));
    return failed && isThere ? [{ caller: sid, seen: failed.seen }] : [];
  });
  // Who is elected is heard, but at its other port nobody gets in.
  if (unled.length > 0 && ports.length > 0 && !failing.some(({ peer }) => sids.includes(peer))) {
    const callers = sortUnique(new Set(unled.map(({ caller }) => caller)));
    return { wall, sids, ports, callers, peers: [], evidence: unled.map(({ seen }) => seen.first) };
  }
  // Of one without a name it may be any of them: virtual machines are copies of one, as a rule.
  const failed = failing.filter(({ peer }) => (wall.host === "" ? true : sids.includes(peer)));
  // A connection that is refused has come through, unless iptables is told to refuse it.
  const isShut = ({ cause }: Pick<Unreachable, "cause">) => cause === "timeout" || cause === "no-route";
  if (failed.some(isShut) && (ports.length > 0 || isUntold)) {
    const callers = new Set(failed.filter(isShut).map(({ caller }) => caller));
    const off = about.machines.firewalls.filter(({ isOn }) => !isOn).flatMap(({ host }) => serversOnHost(host, about));
    const alike = failing.filter((one) => isShut(one) && callers.has(one.caller) && !off.includes(one.peer));
    const evidence = failed.filter(isShut).map(({ seen }) => seen.first);
    return { wall, sids, ports, callers: [...callers], peers: alike.map(({ peer }) => peer), evidence };
  }
  const isHeard = about.logs.some(({ heard }) => sids.some((sid) => heard.has(sid)));
  if (ports.length === 0 || wall.isStopped || isHeard || (failed.length > 0 && wall.by !== "iptables"))
    return undefined;
  return { wall, sids, ports, callers: [], peers: [], evidence: [] };
}

/** The same findings, where what they say of firewalls is known to be wrong: those of the servers that are missed are off. */
export function withOpenHosts(findings: readonly Finding[], about: Facts): Finding[] {
  const { pings } = about.machines;
  const off = about.machines.firewalls.filter(({ isOn, isStopped }) => !isOn && !isStopped);
  const free = new Set(off.flatMap(({ host }) => serversOnHost(host, about)));
  const isFree = (sids: readonly number[]) => sids.length > 0 && sids.every((sid) => free.has(sid));
  return findings.map((one) => {
    const away =
      one.kind === "no-quorum" ? one.missing.map(({ sid }) => sid) : one.kind === "unreachable" ? one.peers : [];
    const pinged = away.map(
      (sid) => pings.findLast(({ target }) => serversOnHost(target, about).includes(sid))?.answers,
    );
    const [first] = pinged;
    const isAlike = first !== undefined && pinged.every((answers) => answers === first);
    const more = {
      ...(away.length > 0 && { open: peerPorts(away, about) }),
      ...(isFree(away) && { unwalled: true }),
      ...(isAlike && { pinged: first ? "all" : "none" }),
    };
    return { ...one, ...more } as Finding;
  });
}
