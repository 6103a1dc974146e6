/** Finds names for servers whose id is unknown. A number in a name may count from 0, or mean nothing. */

import { serverLabelFromName, sidFromName } from "../../logs/identity/id-from-name.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import { stripDeploymentSuffix } from "../evidence/document/workload-names.ts";
import type { ServerName } from "../model/diagnosis.ts";
import type { Facts } from "./facts.ts";

/** Returns the names of the servers whose id no log line, myid file or configuration shows. */
export function collectServerNames(facts: Facts): ServerName[] {
  const { assumed, logs, kills, answers, myids, quiet } = facts;
  const isAssumed = (file: string, sid: number) => assumed.some((one) => one.file === file && one.sid === sid);
  const sure = logs.filter(({ first, sid }) => !isAssumed(first.file, sid));
  // If the log zk-1 is from S1, then zk-2 is from S2.
  const counts = new Set(sure.map(({ first, sid }) => numberingOf(first.file, sid)));
  const shown = new Set([...sure.map(({ sid }) => sid), ...[...quiet, ...myids.flatMap(({ id }) => id ?? [])]]);
  const hosts = answers.flatMap(({ host, sid }) =>
    sid === undefined ? [] : [{ sid, name: stripDeploymentSuffix(host) }],
  );
  const killed = kills.flatMap(({ name, sid }) =>
    sid === undefined ? [] : [{ sid, name: stripDeploymentSuffix(name) }],
  );
  const all = [...assumed, ...killed, ...hosts].flatMap(({ sid, name }): ServerName[] => {
    const called = serverLabelFromName(name);
    const isKnown = shown.has(sid) || counts.has(numberingOf(name, sid)) || isListed(called ?? "", sid, facts);
    return called === undefined || isKnown ? [] : [{ sid, name: called }];
  });
  return groupBy(all, ({ sid }) => String(sid)).map((group) => ({ sid: group[0].sid, name: joinNames(group) }));
}

/** Returns the offset between the number in a name and the id. A name without a number matches no other. */
function numberingOf(name: string, sid: number): string {
  const number = sidFromName(name, false);
  return `${number === undefined ? name : (serverLabelFromName(name) ?? name).replace(String(number), "#")} ${sid - (number ?? 0)}`;
}

/** Returns whether a configuration gives the host name this id. */
function isListed(name: string, id: number, { configs }: Facts): boolean {
  return configs.some(({ servers }) =>
    servers.get(id)?.endpoints.some(({ host }) => host === name || host.startsWith(`${name}.`)),
  );
}

/** A name that is part of a longer one is the same server. Other names may be different servers, so all are kept. */
function joinNames(all: readonly ServerName[]): string {
  const names = [...new Set(all.map(({ name }) => name))];
  return names.filter((name) => !names.some((other) => other !== name && other.includes(name))).join("/");
}

/** Replaces server ids in a sentence with these names. */
export function replaceIdsWithNames(text: string, names: readonly ServerName[]): string {
  return names.reduce((said, { sid, name }) => said.replace(new RegExp(`\\bS${sid}\\b`, "g"), () => name), text);
}
