/** What follows from another finding, of leaders, of those that follow them, and of servers that do not serve. */

import {
  coversAllNonServing,
  hasOtherAddress,
  isConnectionTarget,
  isLeaderBehindFirewall,
  isSilentAcrossPartition,
  isSoonAfter,
  occurredOnce,
} from "./analysis/relations.ts";
import { graceMs } from "./facts/facts.ts";
import { apart, type Follows, type Kind, type Of, type Others, touches, unled } from "./follows.ts";
import type { Finding } from "./model/finding.ts";
import type { FollowCause } from "./model/findings/replication.ts";
import { processDownKinds } from "./whom.ts";

/** What is seen of servers from outside, whatever the reason. */
const machineStates: ReadonlySet<Kind> = new Set<Kind>([
  ...(["not-running", "not-listening", "not-serving", "no-answer", "firewalled"] as const),
]);

/** What keeps a server from serving. */
const keepsOff: ReadonlySet<Kind> = new Set<Kind>([...apart, ...unled, ...processDownKinds, "left-out", "no-quorum"]);

/** What followers see of a leader that gives up, or takes too long. */
const ofLeader: ReadonlySet<FollowCause> = new Set<FollowCause>(["read-timeout", "closed"]);

/** What zkServer.sh says where nobody answers. */
const ofScript = /Error contacting service/;

/** Whether it is what led to elections that are told as one, and by no other cause. */
function isOfStorm(one: Finding, { others, isExplained }: Others): boolean {
  const storm = others.find(({ kind }) => kind === "repeated-elections");
  const isWithin =
    (one.first?.ms ?? 0) >= (storm?.first?.ms ?? 0) - graceMs &&
    (one.last?.ms ?? 0) <= (storm?.last?.ms ?? 0) + graceMs;
  return storm !== undefined && isWithin && !isExplained(storm);
}

/** Whether a server ends by it. */
function isEndOf(sid: number | null, { kind, severity, sids }: Finding): boolean {
  return sid !== null && severity === "error" && processDownKinds.has(kind) && sids.includes(sid);
}

/** A follower that is busy with a snapshot notices so much later that its leader has gone, in ms. */
const busyMs = 600_000;

/** Whether their leader gave these up before they were synchronised, until about the last time that they failed. */
function isGivenUp(one: Of<"cannot-follow">, other: Of<"follower-silent">): boolean {
  const isOfLeader = one.leader === null || other.sids.includes(one.leader);
  const lasts = (one.last?.ms ?? 0) - (other.last?.ms ?? 0) < busyMs;
  return other.loading === true && isOfLeader && lasts && one.sids.every((sid) => other.followers.includes(sid));
}

const ofLeaderSilent = (one: Of<"leader-silent" | "leader-lost">, about: Others) => {
  const { others } = about;
  if (isOfStorm(one, about)) return true;
  return others.some(
    (other) =>
      ((other.kind === "paused" ||
        other.kind === "slow-disk" ||
        other.kind === "out-of-memory" ||
        other.kind === "disk-failed") &&
        (one.leader === null || other.sids.includes(one.leader))) ||
      (other.kind === "unreachable" &&
        one.leader !== null &&
        other.peers.includes(one.leader) &&
        isSoonAfter(one, other)) ||
      // It was the first sign of what went on.
      (other.kind === "no-quorum" &&
        occurredOnce(one) &&
        one.sids.every((sid) => other.looking.includes(sid)) &&
        other.missing.some(({ sid }) => one.leader === null || sid === one.leader) &&
        isSoonAfter(one, other)) ||
      // The leader tells the same.
      (other.kind === "follower-silent" &&
        other.mutual &&
        other.sids.some((sid) => sid === one.leader) &&
        one.sids.every((sid) => other.followers.includes(sid))),
  );
};

const ofNotListening = (_: Of<"not-listening" | "not-running">, { errors }: Others) =>
  errors.some((other) => !(machineStates.has(other.kind) || other.severity === "note"));

export const ofService: Follows = {
  "never-synchronised": (one, { others }) =>
    others.some(
      (other) =>
        (other.kind === "cannot-follow" &&
          !other.observes &&
          !ofLeader.has(other.cause) &&
          other.leader === one.sids[0]) ||
        // Times in whole seconds do not tell whom they follow.
        (other.kind === "cannot-follow" &&
          (other.cause === "unreachable" || other.cause === "no-address") &&
          !other.observes) ||
        ((other.kind === "cannot-bind" || other.kind === "one-way" || other.kind === "disk-failed") &&
          other.sids.includes(one.sids[0] ?? -1)) ||
        // It is one that nobody follows by that id.
        (other.kind === "duplicate-sid" && other.sids.includes(one.sids[0] ?? -1)),
    ),
  "cannot-follow": (one, { leader, others }) =>
    others.some(
      (other) =>
        // Whoever still looks for votes does not lead, whatever a server thinks that it does not hear.
        (other.kind === "no-quorum" &&
          other.looking.includes(one.leader ?? -1) &&
          other.missing.some(({ sid, why }) => why === "unheard" && one.sids.includes(sid))) ||
        (other.kind === "partition" &&
          ofLeader.has(one.cause) &&
          isSilentAcrossPartition({ ...one, peers: [one.leader ?? -1] }, other)) ||
        (one.cause === "unreachable" && one.leader !== null && hasOtherAddress(one.sids, [one.leader], other)) ||
        (other.kind === "never-synchronised" && ofLeader.has(one.cause) && one.leader === other.sids[0]) ||
        (other.kind === "cannot-bind" &&
          other.port === "quorum" &&
          (one.leader === null || other.sids.includes(one.leader))) ||
        (other.kind === "firewalled" && one.cause === "unreachable" && isLeaderBehindFirewall(one.leader, other)) ||
        // The leader says why it ends the connection.
        (other.kind === "follower-silent" && ofLeader.has(one.cause) && isGivenUp(one, other)) ||
        (other.kind === "too-long" && one.cause === "too-long") ||
        // That its name does not resolve is told of all who call it.
        (other.kind === "unresolved" &&
          one.cause === "unresolved" &&
          other.peers.includes(one.leader ?? -1) &&
          one.sids.every((sid) => other.sids.includes(sid))) ||
        // It ends each time that it leads.
        (one.cause === "closed" && isEndOf(one.leader ?? leader, other)) ||
        // It cannot take their connections.
        (other.kind === "open-files" && other.sids.includes(one.leader ?? leader ?? -1)),
    ),
  "leader-silent": ofLeaderSilent,
  "leader-lost": ofLeaderSilent,
  "quorum-lost": (one, about) => {
    const { others } = about;
    if (isOfStorm(one, about)) return true;
    return others.some(
      (other) =>
        (other.kind === "slow-disk" && other.lost?.leader === one.sids[0]) ||
        (other.kind === "leader-silent" && other.leader !== null && other.leader === one.sids[0]) ||
        (other.kind === "paused" && other.sids.includes(one.sids[0] ?? -1)) ||
        (other.kind === "no-quorum" && occurredOnce(one) && isSoonAfter(one, other)) ||
        // Without those that are gone there is none.
        (other.kind === "unreachable" &&
          other.standing.support.have < other.standing.support.need &&
          other.sids.includes(one.sids[0] ?? -1) &&
          occurredOnce(one) &&
          isSoonAfter(one, other)) ||
        (other.kind === "stopped-outside" && !one.sids.every((sid) => other.sids.includes(sid))),
    );
  },
  "follower-silent": (one, { others }) =>
    others.some(
      ({ kind, sids }) =>
        (kind === "paused" || kind === "slow-disk") &&
        (one.followers.length === 0 || one.followers.some((sid) => sids.includes(sid))),
    ),
  "follower-returns": (one, { others }) =>
    others.some(
      (other) =>
        other.sids.includes(one.follower) ||
        (other.kind === "follower-silent" && other.followers.includes(one.follower)),
    ),
  "repeated-elections": (one, { of }) => touches(of(unled), one.sids),
  "no-answer": (one, { errors, others }) => {
    // Where others were to connect there in vain, that is told.
    if (one.hosts.length > 0 && one.hosts.every((host) => others.some((other) => isConnectionTarget(other, host))))
      return true;
    // Those that look for a leader miss the same servers.
    const isMissed = (asked: number) =>
      others.some((other) => other.kind === "no-quorum" && other.missing.some(({ sid }) => sid === asked));
    if (one.sids.length > 0 && one.sids.every(isMissed)) return true;
    // Why it does not run is told.
    return (
      one.sids.length > 0 &&
      one.sids.every((sid) => errors.some((other) => processDownKinds.has(other.kind) && other.sids.includes(sid)))
    );
  },
  "not-listening": ofNotListening,
  "not-running": ofNotListening,
  "not-ready": (_, { errors }) => errors.some(({ kind }) => kind !== "not-ready"),
  "followers-missing": (_, { others }) => others.length > 0,
  "not-serving": (one, { errors, leader, of, others }) => {
    if (others.some((other) => other.kind === "killed-by-hand" && one.sids.every((sid) => other.sids.includes(sid))))
      return true;
    // That no process is there says more, and so does a disk that is full.
    if (
      others.some(
        (other) => (other.kind === "not-running" || other.kind === "disk-full") && coversAllNonServing(one, other),
      )
    )
      return true;
    if (others.some((other) => other.kind === "stopped-outside" && other.mute)) return true;
    // Its log shows why.
    const isShown = (asked: number) => errors.some(({ kind, sids }) => keepsOff.has(kind) && sids.includes(asked));
    if (one.sids.length > 0 && one.sids.every(isShown)) return true;
    // It was asked at a port that is no number.
    if (others.some(({ kind }) => kind === "line-ends") && one.evidence.some(({ text }) => ofScript.test(text)))
      return true;
    return leader === null
      ? // Who runs alone keeps nobody else from serving.
        errors.some(({ kind }) => kind !== "not-serving" && kind !== "stand-alone") || of(apart).length > 0
      : // What keeps it from the others, or them from it.
        touches([...of(new Set<Kind>(["stopped-outside"])), ...of(apart)], one.sids) ||
          // One that did not start, whoever it is.
          (one.sids.length + one.hosts.length < 2 &&
            errors.some(({ kind, sids }) => processDownKinds.has(kind) && kind !== "stand-alone" && sids.length === 0));
  },
  "server-down": (one, { away }) => one.sids.every((sid) => away.has(sid)),
};
