/** What is wrong with leaders, whoever follows them. */

import { sidsOf, sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { hexZxid } from "../zxid.ts";
import type { FailureCount } from "./evidence/server-log/failure-counts.ts";
import { isFragment } from "./evidence/server-log/fragments.ts";
import type { LeaderTerm } from "./evidence/server-log/role-tracker.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "./facts/facts.ts";
import { lastLogs } from "./facts/leadership.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import { reconfigRefusals } from "./model/findings/leaders.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { isKnownSid } from "./model/server-id.ts";
import { hasSubsecondPrecision } from "./parse/timestamp-precision.ts";

/** A JVM that stands still for longer than this loses sessions, in ms. */
const longPauseMs = 4000;
/** Followers notice a leader that ends within this time of each other, in ms. */
const sameMs = 2000;
/** So often a leader is lost by accident. */
const fewLosses = 2;

export function leaderFindings(about: Facts): Finding[] {
  const { tallies, logs } = about;
  const idle = tallies.of("not-designated");
  const otherEpoch = groupBy(tallies.of("other-epoch"), ({ args }) => String(args["from"]));
  return [
    ...twoLeaders(about),
    ...(idle.length > 0 ? [findingFromLogs("error", sidsOf(idle), idle, { kind: "cannot-commit" } as const)] : []),
    ...refusedChanges(about),
    ...otherEpoch.map((group) =>
      findingFromLogs("error", sidsOf(group), group, {
        kind: "other-epoch",
        from: Number(group[0].args["from"]),
      } as const),
    ),
    ...lostLeaders(logs),
    ...diverged(about),
    ...otherDigests(about),
    ...pauses(logs),
  ];
}

/** Changes of members that were refused, by the leader's log or by that of who asked. */
function refusedChanges({ tallies, kills, logs }: Facts): Finding[] {
  const whyOf = ({ args }: FailureCount) => reconfigRefusals.find((why) => args[why]) ?? "quorum";
  return groupBy(tallies.of("reconfig-refused"), whyOf).map((group) => {
    const waiting = sortUnique(sidsOf(lastLogs(logs).filter(({ looking, exit }) => looking && !exit)));
    const joins = sidsOf(group).some((sid) => kills.some((one) => one.by === "itself" && one.sid === sid));
    const detail = { kind: "reconfig-refused", why: whyOf(group[0]), ...(joins && { joins, waiting }) } as const;
    return findingFromLogs(joins ? "error" : "warning", sidsOf(group), group, detail);
  });
}

interface Leading extends LeaderTerm {
  readonly log: ServerLog;
}

/**
 * Servers that lead at the same time to the end, each with a quorum. One that was paused or cut off steps down when it
 * notices, and one that was killed has no more lines: neither counts.
 */
function twoLeaders({ logs }: Facts): Finding[] {
  const leading = logs.flatMap((log): Leading[] => {
    const term = log.service.terms.at(-1);
    return term && term.to === undefined && !log.exit && isKnownSid(log.sid) ? [{ ...term, log }] : [];
  });
  const rivals = leading.filter((one) =>
    leading.some((other) => other.log.sid !== one.log.sid && meet(one, other) && meet(other, one)),
  );
  if (rivals.length < 2) return [];
  const leaders = sidsOf(rivals.map(({ log }) => log));
  const all = rivals.flatMap(({ sids }) => [...new Set(sids)]);
  const both = sortUnique(all.filter((sid, index) => all.indexOf(sid) !== index));
  return [
    findingFromLogs(
      "error",
      leaders,
      rivals.map(({ from }) => singleOccurrence(from)),
      { kind: "two-leaders", leaders, hosts: [], both },
    ),
  ];
}

/** Whether one still wrote when the other had its quorum: within a second that a log does not divide nobody can tell. */
function meet({ log }: Leading, { from }: Leading): boolean {
  const { at, ms } = from;
  return at !== null && at !== "" && log.until >= (ms ?? 0) + (hasSubsecondPrecision(at) ? 0 : 1000);
}

/** Followers whose log has warnings alone: that they found a leader again each time it does not tell. */
function lostLeaders(logs: readonly ServerLog[]): Finding[] {
  const lost = logs.flatMap((log) => {
    const { sid, service } = log;
    return service.leaderLost ? [{ sid, isChosen: isFragment(log), ...service.leaderLost }] : [];
  });
  const told = lost.filter((one) => one.count > fewLosses || lost.some((other) => isSameLoss(one, other)));
  return groupBy(told, ({ leader }) => String(leader)).map((group) => {
    const times = Math.max(...group.map(({ count }) => count));
    const isTogether = group.some((one) => group.some((other) => isSameLoss(one, other)));
    const together = isTogether ? ({ together: true } as const) : {};
    return findingFromLogs("warning", sidsOf(group), group, {
      kind: "leader-lost",
      leader: group[0].leader,
      times,
      ...together,
    });
  });
}

interface Loss extends Occurrence {
  readonly sid: number;
  readonly isChosen: boolean;
}

/**
 * Whether two servers lost their leader at the same moments, again and again: it is the leader that went away. That counts the
 * second time where somebody chose these lines.
 */
function isSameLoss(one: Loss, other: Loss): boolean {
  const isAt = (a: Evidence, b: Evidence) => Math.abs((a.ms ?? 0) - (b.ms ?? 0)) < sameMs;
  const isAgain = one.count > 1 && other.count > 1 && one.isChosen && other.isChosen;
  return one.sid !== other.sid && isAgain && isAt(one.first, other.first) && isAt(one.last, other.last);
}

/** Servers that hold what their leader had them cut off: nobody notices, and clients there see other data. */
function diverged({ data }: Facts): Finding[] {
  return [...data].flatMap(([sid, { remnant }]): Finding[] => {
    if (!remnant) return [];
    const { snapshot, cut } = remnant;
    const detail = { kind: "diverged", snapshot: hexZxid(snapshot.zxid), truncated: hexZxid(cut.zxid) } as const;
    return [
      findingFromLogs("error", [sid], [singleOccurrence(snapshot.evidence), singleOccurrence(cut.evidence)], detail),
    ];
  });
}

function otherDigests({ tallies }: Facts): Finding[] {
  return groupBy(tallies.of("digest"), ({ sid }) => String(sid)).map((group) =>
    findingFromLogs("error", sidsOf(group), group, { kind: "digest" }),
  );
}

function pauses(logs: readonly ServerLog[]): Finding[] {
  return logs.flatMap(({ sid, service: { pause } }): Finding[] => {
    if (!pause || pause.longestMs < longPauseMs) return [];
    return [findingFromLogs("warning", [sid], [pause], { kind: "paused", longestMs: pause.longestMs })];
  });
}
