import { groupBy, sidsOf } from "../../../core/lists.ts";
import { isKnownSid } from "../../logs/membership/member.ts";
import type { StateRecorder } from "../../logs/server-states/state-recorder.ts";
import { outOfOrderMs } from "../../logs/server-states/timed-record.ts";
import { serverLabelFromName, sidFromName } from "../../logs/sid-from-name.ts";
import { stripDeploymentSuffix } from "../evidence/pasted-text/container-names.ts";
import type { ServerLog } from "../evidence/server-log/summary.ts";
import type { Assumed, ServerName } from "../model/diagnosis.ts";
import type { Facts } from "./facts.ts";
import { isHostOf } from "./hosts.ts";
import { findDuplicateServerLogs, hasGuessedSid } from "./logs.ts";

/** Names the servers whose id is only guessed, so that the report says "zk-1" instead of an id that may be wrong. */
export function collectServerNames(facts: Facts): ServerName[] {
  const { assumed, logs, kills, answers, myids, quiet } = facts;
  const confirmedLogs = logs.filter((log) => !hasGuessedSid(log, assumed));
  // If zk-1.log is known to be from server 1, then zk-2.log is from server 2.
  const numberings = new Set(confirmedLogs.map(({ first, sid }) => numberingOf(first.file, sid)));
  const shown = new Set([...confirmedLogs.map(({ sid }) => sid), ...quiet, ...myids.flatMap(({ id }) => id ?? [])]);
  // A pod that runs may be of another StatefulSet than the one with the same number that has a problem.
  const troubled = new Set([...kills, ...answers.filter(({ mode }) => mode === "unready")].map(({ sid }) => sid));
  const naming = answers.filter(({ mode, sid }) => mode !== "running" || !troubled.has(sid));
  const hosts = naming.flatMap(({ host, sid }) =>
    sid === undefined || host === undefined ? [] : [{ sid, name: stripDeploymentSuffix(host) }],
  );
  const killed = kills.flatMap(({ name, sid }) =>
    sid === undefined || name === undefined ? [] : [{ sid, name: stripDeploymentSuffix(name) }],
  );
  const all = [...assumed, ...killed, ...hosts].flatMap(({ sid, name }): ServerName[] => {
    const label = serverLabelFromName(name);
    if (label === undefined) return [];
    const isKnown = shown.has(sid) || numberings.has(numberingOf(name, sid)) || isHostOf(label, sid, facts);
    return isKnown ? [] : [{ sid, name: label }];
  });
  return groupBy(all, ({ sid }) => String(sid)).map((group) => ({ sid: group[0].sid, name: joinNames(group) }));
}

/** The guessed ids that may stand for several servers. */
export function findMisnamedSids(
  logs: readonly ServerLog[],
  assumed: readonly Assumed[],
  { lastHeard }: StateRecorder,
): Set<number> {
  const isGuessed = (log: ServerLog) => hasGuessedSid(log, assumed);
  const twins = findDuplicateServerLogs(logs).filter((pair) => pair.every(isGuessed));
  const votesAfter = ({ sid, until }: ServerLog) => (lastHeard.get(sid)?.ms ?? until) > until + outOfOrderMs;
  // If an id votes after a log that has no election, nothing but a name connects the two.
  const isOutlived = (log: ServerLog) => isGuessed(log) && log.state === undefined && votesAfter(log);
  const outlived = groupBy(logs, ({ sid }) => String(sid)).filter((own) => own.every(isOutlived));
  return new Set(sidsOf([...twins, ...outlived].flat()));
}

/** Drops the misnamed ids. With only one log and one myid file, that file's id replaces a guessed one. */
export function correctGuessedSids(sids: readonly number[], { assumed, logFiles, myids, misnamed }: Facts): number[] {
  const [guess] = assumed;
  const isOnlyLog = guess !== undefined && logFiles.size === 1 && logFiles.has(guess.file);
  const myid = isOnlyLog && myids.length === 1 ? myids[0]?.id : undefined;
  return sids.map((sid) => (sid === guess?.sid ? (myid ?? sid) : sid)).filter((sid) => !misnamed.has(sid));
}

/** The files that have the log of one server, whose id is unknown. */
export function findUnidentifiedLogs({ logs, misnamed, servers }: Facts): string[] {
  const unknown = logs.filter(({ sid }) => !isKnownSid(sid) || misnamed.has(sid));
  const files = new Set(unknown.flatMap(({ first, last }) => [first.file, last.file]));
  return [...files].filter((file) => servers.serversIn(file).length === 1);
}

/** A key for a numbering scheme. Server 5 named "zk-4" gives "zk-# 1", because its id is higher by 1. */
function numberingOf(name: string, sid: number): string {
  const number = sidFromName(name, false);
  return `${number === undefined ? name : (serverLabelFromName(name) ?? name).replace(String(number), "#")} ${sid - (number ?? 0)}`;
}

/** Of "prod-zk1" and "zk1", keeps only the longer name. */
function joinNames(all: readonly ServerName[]): string {
  const names = [...new Set(all.map(({ name }) => name))];
  return names.filter((name) => !names.some((other) => other !== name && other.includes(name))).join("/");
}
