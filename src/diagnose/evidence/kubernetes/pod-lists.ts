/** Lists of pods, as `kubectl get pods` has them: which of them are one ensemble, and how many of these are ready. */

import { groupBy } from "../../../trace/view/group-by.ts";
import type { PodEnsemble } from "../../model/findings/processes.ts";
import type { Document } from "../document/document.ts";
import { workloadOf } from "../document/workload-names.ts";
import { parsePodRow } from "./pod-rows.ts";

export interface ListedPod {
  readonly namespace: string;
  readonly name: string;
  /** null where it is the only one of its kind. */
  readonly ensemble: PodEnsemble | null;
}

/** How a pod is until it runs, or for want of what comes later. */
const passing =
  /^(?:Pending|ContainerCreating|PodInitializing|Init:\d|Terminating|ErrImagePull|ImagePullBackOff|Completed)/;
/** Whoever asks for one namespace gets no column for it. */
const asked = /\b(?:kubectl|oc)\b.* (?:-n|--namespace)[ =]?([\w-]+)/;
/** Who looks for those that fail sees no others. */
const sifted = /\b(?:kubectl|oc)\b.*\| *(?:grep|awk)\b(?!.*(?:zoo|zk))/i;

/** So many of one pod are compared with a later one. */
const mostRows = 20;

/**
 * Rows that do not hold any more, by line from 0: with `-w` kubectl writes one for each change. That a pod fails holds until it
 * is another pod, which counts its starts anew.
 */
export function findOutdatedRows(document: Document): Set<number> {
  const outdated = new Set<number>();
  const rows = new Map<string, { at: number; state: string; restarts: number }[]>();
  for (const [at, line] of document.lines.entries()) {
    if (/\b(?:kubectl|oc)\b/.test(line)) rows.clear();
    const row = parsePodRow(line);
    if (!row) continue;
    const { state, restarts } = row;
    const place = `${row.namespace}/${row.name}`;
    const before = rows.get(place) ?? [];
    for (const one of before) if (passing.test(one.state) || restarts < one.restarts) outdated.add(one.at);
    const holding = before.filter((one) => !outdated.has(one.at)).slice(-mostRows);
    rows.set(place, [...holding, { at, state, restarts }]);
  }
  return outdated;
}

/** By line, from 0. */
export function readPodLists(document: Document): Map<number, ListedPod> {
  const rows: { at: number; namespace: string; name: string; isReady: boolean; isWhole: boolean }[] = [];
  let namespace = "";
  let isWhole = true;
  for (const [at, line] of document.lines.entries()) {
    if (/\b(?:kubectl|oc)\b/.test(line)) [namespace, isWhole] = [asked.exec(line)?.[1] ?? "", !sifted.test(line)];
    const row = parsePodRow(line);
    if (!row?.isServer) continue;
    rows.push({ at, namespace: row.namespace ?? namespace, name: row.name, isReady: row.isReady, isWhole });
  }
  const ensembles = groupBy(rows, (one) => `${one.namespace}/${workloadOf(one.name)}`);
  return new Map(
    ensembles.flatMap((group) => {
      // A list that is given twice shows how they are by the last.
      const last = new Map(group.map((one) => [one.name, one]));
      const ready = [...last.values()].filter((one) => one.isReady).length;
      const isKnown = last.size > 1 && group.every((one) => one.isWhole);
      return group.map(({ at, namespace, name }): [number, ListedPod] => [
        at,
        { namespace, name, ensemble: isKnown ? { namespace, ready, of: last.size } : null },
      ]);
    }),
  );
}
