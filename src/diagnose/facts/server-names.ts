/** What people call servers of which nothing shows the id: a number in a name may count from 0, or mean nothing. */

import { serverLabelFromName, sidFromName } from "../../logs/identity/id-from-name.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import { stripDeploymentSuffix } from "../evidence/document/workload-names.ts";
import type { ServerName } from "../model/diagnosis.ts";
import type { Facts } from "./facts.ts";

/** The names of those whose ids no line of theirs, no myid file and no configuration shows. */
export function collectServerNames(about: Facts): ServerName[] {
  const { assumed, logs, kills, answers, myids, quiet } = about;
  const isAssumed = (file: string, sid: number) => assumed.some((one) => one.file === file && one.sid === sid);
  const sure = logs.filter(({ first, sid }) => !isAssumed(first.file, sid));
  // Where the log zk-1 is that of S1, zk-2 is that of S2.
  const counts = new Set(sure.map(({ first, sid }) => countOf(first.file, sid)));
  const shown = new Set([...sure.map(({ sid }) => sid), ...[...quiet, ...myids.flatMap(({ id }) => id ?? [])]]);
  const hosts = answers.flatMap(({ host, sid }) =>
    sid === undefined ? [] : [{ sid, name: stripDeploymentSuffix(host) }],
  );
  const killed = kills.flatMap(({ name, sid }) =>
    sid === undefined ? [] : [{ sid, name: stripDeploymentSuffix(name) }],
  );
  const all = [...assumed, ...killed, ...hosts].flatMap(({ sid, name }): ServerName[] => {
    const called = serverLabelFromName(name);
    const isKnown = shown.has(sid) || counts.has(countOf(name, sid)) || isListed(called ?? "", sid, about);
    return called === undefined || isKnown ? [] : [{ sid, name: called }];
  });
  return groupBy(all, ({ sid }) => String(sid)).map((group) => ({ sid: group[0].sid, name: together(group) }));
}

/** From where names like this one count the ids; one that has no number is like no other. */
function countOf(name: string, sid: number): string {
  const number = sidFromName(name, false);
  return `${number === undefined ? name : (serverLabelFromName(name) ?? name).replace(String(number), "#")} ${sid - (number ?? 0)}`;
}

/** Whether a configuration has the id beside that name. */
function isListed(name: string, id: number, { configs }: Facts): boolean {
  return configs.some(({ servers }) =>
    servers.get(id)?.endpoints.some(({ host }) => host === name || host.startsWith(`${name}.`)),
  );
}

/** A name within a longer one is the same server's; others may be of several, and none of them is left out. */
function together(all: readonly ServerName[]): string {
  const names = [...new Set(all.map(({ name }) => name))];
  return names.filter((name) => !names.some((other) => other !== name && other.includes(name))).join("/");
}

/** A sentence with those names in place of the ids. */
export function replaceIdsWithNames(text: string, names: readonly ServerName[]): string {
  return names.reduce((said, { sid, name }) => said.replace(new RegExp(`\\bS${sid}\\b`, "g"), () => name), text);
}
