/** What is told of what a text shows beside the logs of servers, where that needs few words. */

import { sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import { determineLeadership } from "./facts/leadership.ts";
import type { Finding } from "./model/finding.ts";
import { exceptionMessageOf } from "./parse/java-errors.ts";

export function observationFindings(about: Facts): Finding[] {
  return [handKills, vainStarts, neighbours, hastyUpdates].flatMap((findingsOf) => findingsOf(about));
}

function handKills(about: Facts): Finding[] {
  const severity = determineLeadership(about).isSeen ? "warning" : "error";
  return about.handKills.map(({ sid, pid, port, evidence }) =>
    findingFromFiles(severity, sid === undefined ? [] : [sid], [evidence], { kind: "killed-by-hand", pid, port }),
  );
}

/** Whoever tries several times got furthest with the last. */
function vainStarts(about: Facts): Finding[] {
  return about.vainStarts
    .slice(-1)
    .map(({ evidence, ...detail }) => findingFromFiles("error", [], [evidence], { kind: "not-started", ...detail }));
}

/** Of other programs, the first line of each that says why it ended. */
function neighbours(about: Facts): Finding[] {
  const ends = about.neighbours.filter(({ isEnd }) => isEnd);
  return groupBy(ends, ({ name }) => name).map(([{ name, evidence }]) =>
    findingFromFiles("warning", [], [evidence], { kind: "neighbour", name, reason: exceptionMessageOf(evidence.text) }),
  );
}

/** Told where nobody is shown to lead since. */
function hastyUpdates(about: Facts): Finding[] {
  const last = about.hastyUpdates.at(-1);
  const isHarmed =
    about.logs.some(({ looking }) => looking) || about.answers.some(({ mode }) => mode === "not-serving");
  if (!last || !isHarmed || determineLeadership(about).isSeen) return [];
  const { started, ended, age } = last;
  const sids = sortUnique(new Set([started.sid, ended.sid].flatMap((sid) => sid ?? [])));
  const evidence = about.hastyUpdates.map((one) => one.evidence);
  return [
    findingFromFiles("error", sids, evidence, { kind: "hasty-update", started: started.name, ended: ended.name, age }),
  ];
}
