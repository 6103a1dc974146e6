import { groupBy } from "../../../trace/lists.ts";
import type { PodEnsemble } from "../../model/finding-types/process-problems.ts";
import { workloadOf } from "../pasted-text/container-names.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";
import { parsePodRow } from "./pod-row.ts";

export interface ListedPod {
  readonly namespace: string;
  readonly name: string;
  /** Null if the output is filtered or lists only this pod. */
  readonly ensemble: PodEnsemble | null;
}

const transientState =
  /^(?:Pending|ContainerCreating|PodInitializing|Init:\d|Terminating|ErrImagePull|ImagePullBackOff|Completed)/;
/** With `kubectl -n NAMESPACE`, the output has no namespace column. */
const namespaceOption = /\b(?:kubectl|oc)\b.* (?:-n|--namespace)[ =]?([\w-]+)/;
/** The output may lack servers, unless the filter is for "zoo" or "zk". */
const filteredCommand = /\b(?:kubectl|oc)\b.*\| *(?:grep|awk)\b(?!.*(?:zoo|zk))/i;

const maxRowsPerPod = 20;

/**
 * `kubectl get pods -w` prints a row for each change. A row is outdated if it shows a transient state and the pod is
 * listed again, or if a lower restart count shows that the pod was replaced.
 */
export function findOutdatedRows(document: Document): Set<number> {
  const outdated = new Set<number>();
  const rows = new Map<string, { at: number; state: string; restarts: number }[]>();
  for (const [at, line] of document.lines.entries()) {
    if (/\b(?:kubectl|oc)\b/.test(line)) rows.clear();
    const row = parsePodRow(line);
    if (!row) continue;
    const { state, restarts } = row;
    const key = `${row.namespace}/${row.name}`;
    const before = rows.get(key) ?? [];
    for (const one of before) if (transientState.test(one.state) || restarts < one.restarts) outdated.add(one.at);
    const current = before.filter((one) => !outdated.has(one.at)).slice(-maxRowsPerPod);
    rows.set(key, [...current, { at, state, restarts }]);
  }
  return outdated;
}

/** By line index. */
export function readPodLists(document: Document): Map<number, ListedPod> {
  const rows: { at: number; namespace: string; name: string; isReady: boolean; isWhole: boolean }[] = [];
  let namespace = "";
  let isWhole = true;
  for (const [at, line] of document.lines.entries()) {
    if (/\b(?:kubectl|oc)\b/.test(line))
      [namespace, isWhole] = [namespaceOption.exec(line)?.[1] ?? "", !filteredCommand.test(line)];
    const row = parsePodRow(line);
    if (!row?.isServer) continue;
    rows.push({ at, namespace: row.namespace ?? namespace, name: row.name, isReady: row.isReady, isWhole });
  }
  const ensembles = groupBy(rows, (one) => `${one.namespace}/${workloadOf(one.name)}`);
  return new Map(
    ensembles.flatMap((group) => {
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
