/** What is told of what a text shows beside the logs of servers, where that needs few words. */

import { ascending } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type Case, configured } from "./facts/facts.ts";
import { leadershipOf } from "./facts/leadership.ts";
import type { Finding } from "./model/finding.ts";
import { messageOf } from "./parse/java-errors.ts";

export function besidesFindings(about: Case): Finding[] {
  return [handKills, vainStarts, neighbours, hastyUpdates].flatMap((findingsOf) => findingsOf(about));
}

function handKills(about: Case): Finding[] {
  const severity = leadershipOf(about).isSeen ? "warning" : "error";
  return about.handKills.map(({ sid, pid, port, evidence }) =>
    configured(severity, sid === undefined ? [] : [sid], [evidence], { kind: "killed-by-hand", pid, port }),
  );
}

/** Whoever tries several times got furthest with the last. */
function vainStarts(about: Case): Finding[] {
  return about.vainStarts
    .slice(-1)
    .map(({ evidence, ...detail }) => configured("error", [], [evidence], { kind: "not-started", ...detail }));
}

/** Of other programs, the first line of each that says why it ended. */
function neighbours(about: Case): Finding[] {
  const ends = about.neighbours.filter(({ isEnd }) => isEnd);
  return groupBy(ends, ({ name }) => name).map(([{ name, evidence }]) =>
    configured("warning", [], [evidence], { kind: "neighbour", name, reason: messageOf(evidence.text) }),
  );
}

/** Told where nobody is shown to lead since. */
function hastyUpdates(about: Case): Finding[] {
  const last = about.hastyUpdates.at(-1);
  const isHarmed =
    about.logs.some(({ looking }) => looking) || about.answers.some(({ mode }) => mode === "not-serving");
  if (!last || !isHarmed || leadershipOf(about).isSeen) return [];
  const { started, ended, age } = last;
  const sids = ascending(new Set([started.sid, ended.sid].flatMap((sid) => sid ?? [])));
  const evidence = about.hastyUpdates.map((one) => one.evidence);
  return [configured("error", sids, evidence, { kind: "hasty-update", started: started.name, ended: ended.name, age })];
}
