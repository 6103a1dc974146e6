/** Checks the diagnosis of a cut recording against the whole logs, and against what was done to the servers. */

import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { lastLeaderWithQuorum, type Recording, ranThrough, statesDuring } from "./recording.ts";

type Kind = Finding["kind"];

/** The findings that a peer that is down can cause, whatever the reason. */
const peerDown: readonly Kind[] = ["server-down", "unreachable", "no-quorum", "quorum-lost"];
/** The findings that dropped packets or a paused peer can cause. */
const silence: readonly Kind[] = [...peerDown, "leader-silent", "follower-silent", "one-way", "left-out"];
const unloadable: readonly Kind[] = [...peerDown, "database", "aborted"];
const wrongList: readonly Kind[] = [...peerDown, "members-differ", "members-disagree", "left-out", "no-vote"];

/**
 * The problems that may be reported for each recording with a fault, written from its .observed.txt and
 * test/suites/recordings/README.md. In all other recordings, servers were only started, killed and reconfigured.
 */
const faults: Readonly<Record<string, readonly Kind[]>> = {
  "3.4.14-pause3-restart": silence,
  "3.5.9-restarts-and-pauses": [...silence, "repeated-elections"],
  "3.8.0-leader-disk-full": [...peerDown, "disk-failed"],
  "accepted-epoch-behind": unloadable,
  "cut-in-halves": [...silence, "partition", "even-ensemble"],
  "damaged-log": unloadable,
  "deposed-leader": silence,
  "deposed-leader-killed": silence,
  "deposed-leader-late": silence,
  "duplicate-myid": [...peerDown, "duplicate-sid", "cannot-bind"],
  "epoch-older-than-zxid": unloadable,
  hierarchical: peerDown,
  "id-not-in-list": [...peerDown, "not-in-list"],
  "joined-between-epochs": ["members-differ"],
  "leader-port-blocked": ["cannot-follow", "never-synchronised", "repeated-elections"],
  "left-behind": [...peerDown, "left-out"],
  "members-disagree": wrongList,
  "missing-myid": [...peerDown, "myid-missing"],
  "no-quorum": peerDown,
  "one-way": [...silence, "cannot-follow", "never-synchronised"],
  partition: [...silence, "partition"],
  "paused-leader": silence,
  "port-taken": [...peerDown, "cannot-bind"],
  "removed-member": peerDown,
  "restored-copy": [...peerDown, "overwritten", "data-lost"],
  "rolling-upgrade-without-snapshot": unloadable,
  "slow-snapshot": [...peerDown, "never-synchronised", "cannot-follow", "follower-silent", "data-lost"],
  "started-twice": ["cannot-bind"],
  "swapped-ids": [...peerDown, "cannot-bind", "ids-moved"],
  "swapped-ports": [...wrongList, "other-protocol", "too-long", "one-way"],
  "unlisted-follower": wrongList,
  "unresolved-host": [...peerDown, "unresolved"],
  "wiped-majority": [...peerDown, "data-lost", "cannot-follow", "ahead-of-leader"],
  "with-promoted-observers": ["observer-untold", "server-down"],
  "with-restarted-members": [...wrongList, "repeated-elections", "cannot-follow"],
};

/** Notes that starting, killing and reconfiguring servers can give. */
const routineNotes: readonly Kind[] = ["server-down", "stopped-outside", "no-vote", "harmless", "other-times"];

/** A script restarts S1 again and again, which looks like a crash loop. Nothing else is wrong. */
const restartLoops: ReadonlySet<string> = new Set(["follower-restarts", "lagging-follower"]);

/** In these recordings, the number in the name of a log is not always the id of its server. */
const mixedIds: ReadonlySet<string> = new Set(["duplicate-myid", "started-twice", "swapped-ids"]);

/** Another server or thread may log an event this much earlier or later, in ms. */
const slackMs = 100;

export function isHealthy({ name }: Recording): boolean {
  return faults[name] === undefined;
}

/**
 * Returns the claims of a diagnosis that the recording disproves.
 *
 * @param endMs the time of the last line that was diagnosed
 */
export function findFalseClaims(diagnosis: Diagnosis, recording: Recording, endMs: number): string[] {
  const claims = diagnosis.findings.flatMap((finding) => checkKind(finding, recording));
  if (diagnosis.ensembles) claims.push("there are several ensembles");
  if (mixedIds.has(recording.name)) return claims;
  return [
    ...claims,
    ...checkService(diagnosis, recording, endMs),
    ...diagnosis.findings.flatMap((finding) => (finding.past ? [] : checkFinding(finding, recording, endMs))),
  ];
}

function checkKind({ kind, severity, sids }: Finding, recording: Recording): string[] {
  if (kind === "stopped-outside" && restartLoops.has(recording.name) && sids.join() === "1") return [];
  const allowed = faults[recording.name] ?? (severity === "warning" ? peerDown : []);
  return allowed.includes(kind) || (severity === "note" && routineNotes.includes(kind))
    ? []
    : [`${severity} ${kind} of ${sids} is not the fault`];
}

/** Returns whether a server's own log shows that it was in none of these states at that time. */
function wasNot(states: readonly string[], sid: number, recording: Recording, ms: number): boolean {
  const own = statesDuring(recording, sid, ms - slackMs, ms + slackMs);
  return recording.logs.has(sid) && !own.some((state) => states.includes(state));
}

function checkService({ service, verdict }: Diagnosis, recording: Recording, endMs: number): string[] {
  const { leader, following, missing } = service;
  // An undecided report makes no claim about which servers are serving.
  if (leader === null || verdict.kind === "undecided") return [];
  const latest = [endMs - slackMs, endMs + slackMs].map((ms) => lastLeaderWithQuorum(recording, ms)?.sid ?? leader);
  const isReplaced =
    recording.logs.has(leader) && !latest.includes(leader) && !wasNot(["LEADING"], latest[1] ?? 0, recording, endMs);
  const follows = (sid: number) =>
    ranThrough(recording, sid, endMs - 1000, endMs) &&
    statesDuring(recording, sid, endMs - 1000, endMs + 1000).join() === "FOLLOWING";
  return [
    ...(isReplaced || wasNot(["LEADING"], leader, recording, endMs) ? [`S${leader} leads`] : []),
    ...following
      .filter((sid) => wasNot(["FOLLOWING", "OBSERVING"], sid, recording, endMs))
      .map((sid) => `S${sid} follows`),
    ...missing.filter(follows).map((sid) => `S${sid} is missing`),
  ];
}

function checkFinding(finding: Finding, recording: Recording, endMs: number): string[] {
  const { kind, sids, first } = finding;
  const notLooking = (all: readonly number[]) =>
    all.filter((sid) => wasNot(["LOOKING"], sid, recording, endMs)).map((sid) => `${kind}: S${sid} is LOOKING`);
  switch (finding.kind) {
    case "server-down":
      return sids
        .filter((sid) => finding.until === null && ranThrough(recording, sid, endMs - slackMs, endMs))
        .map((sid) => `${kind}: S${sid} is down`);
    case "left-out":
      return finding.why?.is === "leads" ? [] : notLooking(sids);
    case "no-quorum": {
      const leader = lastLeaderWithQuorum(recording, endMs - slackMs);
      const leads =
        leader !== undefined &&
        ranThrough(recording, leader.sid, leader.ms, endMs) &&
        statesDuring(recording, leader.sid, leader.ms, endMs + 1000).join() === "LEADING";
      const saysNoLeader = finding.perhaps.length === 0 && !finding.support.guessed;
      return [...notLooking(finding.looking), ...(leads && saysNoLeader ? [`${kind}: there is no leader`] : [])];
    }
    case "leader-silent":
    case "cannot-follow": {
      const { leader } = finding;
      const neverLed =
        leader !== null &&
        recording.logs.has(leader) &&
        !statesDuring(recording, leader, 0, Number.POSITIVE_INFINITY).includes("LEADING");
      return first && neverLed ? [`${kind}: S${leader} was the leader`] : [];
    }
    default:
      return [];
  }
}
