/** What follows from another finding, of servers that do not reach or hear each other, and so find no leader. */

import {
  coversSameConnections,
  hasLostThread,
  hasOtherAddress,
  isBlockedByRefusedReconfig,
  isCausedByStalledPeer,
  isDesertedLeader,
  isLeftOut,
  isLoopbackOnUnknownHost,
  isMissingFromMostConfigs,
  isMissingFromOwnList,
  isPortAssignedTwice,
  isReportedWithElection,
  isSameServer,
  isSilentAcrossPartition,
  isUnreachableAcrossPartition,
  listenAtOtherAddress,
  serversNeverStarted,
  showsSwappedIds,
  waitsForPod,
} from "./analysis/relations.ts";
import { apart, type Follows, type Kind, misread, touches, unled } from "./follows.ts";
import type { Finding } from "./model/finding.ts";
import type { MissingCause } from "./model/findings/replication.ts";
import { isNotCalledBack } from "./moved.ts";
import { absentServers, processDownKinds } from "./whom.ts";

/** Whether nothing else is known of a missing server. */
function isUnheard({ why }: { readonly why: MissingCause }): boolean {
  return why === "silent" || why === "mute" || why === "unheard";
}

/** Whether all of them lack a thread for votes: they hear none, and return no call. */
function areDeaf(sids: readonly number[], others: readonly Finding[]): boolean {
  return sids.length > 0 && sids.every((sid) => others.some((other) => hasLostThread(sid, other)));
}

export const ofConnections: Follows = {
  "no-quorum": (one, { away, of, others }) => {
    const missing = one.missing.map(({ sid }) => sid);
    // Those that they lack cannot come.
    if (missing.some((sid) => others.some((other) => isBlockedByRefusedReconfig([sid], other)))) return true;
    // Without the thread that did it they hear nobody, whoever is up.
    if (areDeaf(one.looking, others)) return true;
    if (others.some((other) => listenAtOtherAddress(one.looking, other))) return true;
    // Who cannot listen for elections hears nobody either.
    const cannotListen = (sid: number) =>
      others.some((other) => other.kind === "cannot-bind" && other.port === "election" && other.sids.includes(sid));
    if (one.looking.every(cannotListen) && one.missing.every(isUnheard)) return true;
    // Who is turned away by one of them hears nobody.
    if (others.some((other) => other.kind === "sasl-refused" && one.looking.every((sid) => sid === other.peer)))
      return true;
    const free = others.flatMap((other) => (other.kind === "duplicate-sid" ? other.free : []));
    if (missing.some((sid) => free.includes(sid))) return true;
    if (others.some(isLoopbackOnUnknownHost) && one.missing.some(({ why }) => why === "refused")) return true;
    // What one host does not publish, the others do not either.
    if (others.some(({ kind }) => kind === "unpublished") && one.missing.every(({ why }) => why === "refused"))
      return true;
    // Whoever has no certificate of its own reaches nobody.
    if (others.some((other) => other.kind === "key-store" && one.looking.every((sid) => other.sids.includes(sid))))
      return true;
    if (others.some((other) => isMissingFromOwnList(other) && one.looking.every((sid) => other.sids.includes(sid))))
      return true;
    // Those that it does not hear cannot reach it.
    const isShut = others.some(
      (other) =>
        other.kind === "unreachable" &&
        other.peerRuns &&
        one.looking.every((sid) => other.peers.includes(sid)) &&
        missing.every((sid) => other.sids.includes(sid)),
    );
    if (isShut && missing.length > 0) return true;
    const isIgnored = others.some(
      (other) =>
        other.kind === "members-differ" &&
        (other.how === "missing" || other.how === "id") &&
        one.looking.some((sid) => other.ids.includes(sid)),
    );
    if (isIgnored && one.missing.every(isUnheard)) return true;
    if (missing.length > 0 && one.support.have < one.support.need) {
      const isOut = one.missing.every((other) => away.has(other.sid) || isUnheard(other));
      return (
        (isOut && missing.some((sid) => away.has(sid))) ||
        touches(of(new Set<Kind>(["loopback", "duplicate-sid"])), one.looking)
      );
    }
    const causes = [...of(apart), ...of(unled), ...of(new Set<Kind>(["duplicate-sid", "ids-moved"]))];
    return touches(
      causes.filter((other) => !isCausedByStalledPeer(other, one)),
      one.looking,
    );
  },
  "left-out": (one, { of, others }) => {
    // A leader that cannot write the epoch leads nobody.
    if (others.some((other) => other.kind === "disk-failed" && other.sids.includes(one.leader ?? -1))) return true;
    if (others.some((other) => other.kind === "partition" && other.groups.flat().includes(one.sids[0] ?? -1)))
      return true;
    return touches(
      [...of(processDownKinds), ...of(apart), ...of(new Set<Kind>(["cannot-bind"]))].filter(
        (other) => other.kind !== "one-way" || !isLeftOut(other, one),
      ),
      one.sids,
    );
  },
  unreachable: (one, { errors, of, others }) => {
    if (one.cause === "refused" && others.some(isLoopbackOnUnknownHost)) return true;
    // Their own configurations keep them from their start.
    const isMisread = (peer: number) => errors.some(({ kind, sids }) => misread.has(kind) && sids.includes(peer));
    if (one.cause === "refused" && !one.peerRuns && one.peers.every(isMisread)) return true;
    // Nobody is there by that id.
    if (one.peers.every((peer) => others.some((other) => other.kind === "duplicate-sid" && other.free.includes(peer))))
      return true;
    // Who is in an old list alone is not there any more.
    if (!one.peerRuns && one.peers.every((peer) => others.some((other) => isMissingFromMostConfigs(peer, other))))
      return true;
    const isMisled = others.some((other) =>
      one.peerRuns
        ? hasOtherAddress(one.sids, one.peers, other)
        : one.cause === "refused" && listenAtOtherAddress(one.peers, other),
    );
    if (isMisled) return true;
    // What they say of these is told, and the way is broken in both directions.
    if (others.some((other) => other.kind === "unreachable" && coversSameConnections(one, other))) return true;
    if (
      one.peers.every((peer) =>
        others.some(
          (other) =>
            ["firewalled", "unpublished", "other-address"].includes(other.kind) && absentServers(other).includes(peer),
        ),
      )
    )
      return true;
    return (
      others.some((other) => other.kind === "partition" && isUnreachableAcrossPartition(one, other)) ||
      one.peers.every((peer) =>
        errors.some((other) => processDownKinds.has(other.kind) && other.sids.includes(peer)),
      ) ||
      touches(of(new Set<Kind>(["loopback", "cannot-bind", "duplicate-sid"])), [...one.peers, ...one.sids])
    );
  },
  unresolved: (one, { of, others }) => {
    if (one.peers.length > 0 && one.peers.every((peer) => serversNeverStarted(others).includes(peer))) return true;
    if (one.hosts.length > 0 && one.hosts.every((host) => waitsForPod(host, others))) return true;
    // A name that is nobody else's is its own.
    const isOwn = one.peers.length === 0 && one.hosts.length === 1;
    if (
      isOwn &&
      others.some((other) => other.kind === "cannot-bind" && other.why === "unresolved" && isSameServer(one, other))
    )
      return true;
    // What gives names shows why these have none.
    const isNameless = (host: string) =>
      others.some(
        (other) => (other.kind === "no-such-host" || other.kind === "pods-unnamed") && other.hosts.includes(host),
      );
    if (one.hosts.length > 0 && one.hosts.every(isNameless)) return true;
    return touches(of(new Set<Kind>(["duplicate-sid"])), one.sids);
  },
  "wildcard-address": (one, { of, others }) => {
    if (isNotCalledBack(one) && others.some((other) => other.kind === "unreachable" && other.uncalled)) return true;
    if (areDeaf(one.peers, others)) return true;
    // Whoever is to call back does so at the wrong port.
    const isMisled = others.some(
      (other) =>
        (one.peers.length > 0 && hasOtherAddress(one.peers, one.sids, other)) ||
        (other.kind === "unreachable" && other.port !== undefined && one.sids.every((sid) => sid === other.peer)),
    );
    if (isMisled) return true;
    // The address alone is no news where harm is told.
    if (one.peer === null) {
      return others.some(
        (other) =>
          (other.kind === "wildcard-address" && (other.peer !== null || isSameServer(one, other))) ||
          (other.kind === "cannot-follow" && other.wildcard),
      );
    }
    return touches(of(new Set<Kind>(["sasl-refused", "duplicate-sid", "ends-at-once", "tls-differs"])), one.sids);
  },
  "one-way": (one, { of, others }) => {
    if (
      others.some(
        (other) =>
          isReportedWithElection(one, other) ||
          listenAtOtherAddress(one.sids, other) ||
          listenAtOtherAddress(one.peers, other),
      )
    )
      return true;
    if (areDeaf(one.peers, others)) return true;
    // It was busy all the while.
    if (others.some((other) => other.kind === "standstill" && one.peers.every((peer) => other.sids.includes(peer))))
      return true;
    // Who has found a leader, or become one, sends no votes unasked.
    if (others.some((other) => isDesertedLeader(one, other))) return true;
    if (others.some((other) => other.kind === "partition" && isSilentAcrossPartition(one, other))) return true;
    return (
      others.some((other) => isLeftOut(one, other)) ||
      touches(
        of(
          new Set<Kind>([
            "wildcard-address",
            "sasl-refused",
            "loopback",
            "ends-at-once",
            "duplicate-sid",
            "tls-differs",
          ]),
        ),
        one.sids,
      )
    );
  },
  partition: (one, { others }) =>
    one.leader === null && others.some((other) => other.kind === "partition" && other.leader !== null),
  // One port for another is what some of the server lines say.
  "other-protocol": (one, { others }) =>
    others.some(
      (other) =>
        hasOtherAddress(other.sids, one.sids, other) ||
        // It read its own disk.
        (other.kind === "database" && one.sids.every((sid) => other.sids.includes(sid))),
    ),
  "ends-at-once": (one, { of, others }) => {
    if (others.some((other) => hasOtherAddress(one.sids, one.peers, other))) return true;
    // Those say why they end it.
    if (others.some((other) => other.kind === "bad-greeting" && other.sids.some((sid) => one.peers.includes(sid))))
      return true;
    return touches(of(new Set<Kind>(["sasl-refused", "duplicate-sid", "tls-differs", ...processDownKinds])), one.peers);
  },
  "sasl-failed": (_, { of }) => of(new Set<Kind>(["sasl-refused"])).length > 0,
  "bad-greeting": (one, { of }) =>
    of(new Set<Kind>(["tls-differs", "sasl-refused"])).length > 0 ||
    (one.speaks === "tls" && of(new Set<Kind>(["tls"])).length > 0),
  // Whoever has no certificate of its own ends each handshake.
  tls: (one, { of }) =>
    touches(of(new Set<Kind>(["tls-differs"])), one.sids) ||
    // No key fits what the other one asks for.
    (/^(?:other|version)$/.test(one.problem) && touches(of(new Set<Kind>(["key-store"])), [...one.sids, ...one.peers])),
  "cannot-bind": (one, { of, others }) => {
    if (one.why === "foreign" && others.some(showsSwappedIds)) return true;
    if (one.why === "other" && touches(of(new Set<Kind>(["tls-differs"])), one.sids)) return true;
    if (touches(of(new Set<Kind>(["open-files"])), one.sids)) return true;
    if (others.some((other) => other.kind === "port-collision" && isPortAssignedTwice(one, other))) return true;
    // Two ports that are taken are those of one other server.
    return others.some(
      (other) =>
        other.kind === "cannot-bind" &&
        other.port === "election" &&
        one.port === "quorum" &&
        other.why === one.why &&
        one.sids.every((sid) => other.sids.includes(sid)),
    );
  },
};
