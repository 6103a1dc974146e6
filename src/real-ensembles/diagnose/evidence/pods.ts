/** A row of `kubectl get pods`, such as `qa2 pod/zk-1 0/1 CrashLoopBackOff 5 (2m ago) 1d`. */

import { groupBy } from "../../../core/lists.ts";
import type { Evidence } from "../model/finding.ts";
import type { PodEnsemble } from "../model/finding-types/process.ts";
import {
  areDeploymentsZeroBased,
  isZooKeeperWorkload,
  workloadNamedInLine,
  workloadOf,
} from "./pasted-text/container-names.ts";
import type { Document } from "./pasted-text/document.ts";

export interface PodRow {
  /** Undefined if the list has no namespace column. */
  readonly namespace: string | undefined;
  readonly name: string;
  readonly sid: number | undefined;
  /** Judged by the name. This can be true even if `sid` is unknown. */
  readonly isServer: boolean;
  readonly isReady: boolean;
  readonly state: string;
  readonly restarts: number;
  /** Such as "5m". Undefined if the row is cut off. */
  readonly age: string | undefined;
}

const row =
  /^\s*(?:([a-z\d][\w-]*) +)?(?:pod\/)?([a-z\d][\w.-]*) +(\d+)\/(\d+) +([A-Z][\w:/]*) +(\d+)(?: +\([^)]*\))?(?: +(\S+))?/;

/** @param isFromZero whether Deployments are named zk-0, zk-1 and so on. zk-0 is then server 1. */
export function parsePodRow(line: string, isFromZero = false): PodRow | undefined {
  const [, namespace, name, ready, all, state = "", restarts, age] = row.exec(line) ?? [];
  if (name === undefined) return undefined;
  const sid = workloadNamedInLine(`pod/${name}`, isFromZero)?.sid;
  const isReady = ready === all && state === "Running";
  const isServer = sid !== undefined || isZooKeeperWorkload(name);
  return { namespace, name, sid, isServer, isReady, state, restarts: Number(restarts), age };
}

export interface ListedPod {
  readonly namespace: string | undefined;
  readonly name: string;
  /** Null if the output is filtered or lists only this pod. */
  readonly ensemble: PodEnsemble | null;
  /** The names of the pods that `ensemble` counts as ready. */
  readonly readyPods: readonly string[];
  /** The list has another set of ZooKeeper pods in this namespace. The two may be one ensemble, or two. */
  readonly isInOneOfSeveralSets: boolean;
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
  const rows: { at: number; namespace: string | undefined; name: string; isReady: boolean; isWhole: boolean }[] = [];
  let namespace: string | undefined;
  let isWhole = true;
  for (const [at, line] of document.lines.entries()) {
    if (/\b(?:kubectl|oc)\b/.test(line)) {
      namespace = namespaceOption.exec(line)?.[1];
      isWhole = !filteredCommand.test(line);
    }
    const row = parsePodRow(line);
    if (!row?.isServer) continue;
    rows.push({ at, namespace: row.namespace ?? namespace, name: row.name, isReady: row.isReady, isWhole });
  }
  const ensembles = groupBy(rows, (one) => `${one.namespace}/${workloadOf(one.name)}`);
  const sets = ensembles.filter(
    (group) => /zoo|zk/.test(group[0].name) && group.some(({ name }) => name !== group[0].name),
  );
  return new Map(
    ensembles.flatMap((group) => {
      const isInOneOfSeveralSets = sets.some((other) => other !== group && other[0].namespace === group[0].namespace);
      const last = new Map(group.map((one) => [one.name, one]));
      const readyPods = [...last.values()].filter((one) => one.isReady).map(({ name }) => name);
      const ready = readyPods.length;
      const isKnown = last.size > 1 && group.every((one) => one.isWhole);
      return group.map(({ at, namespace, name }): [number, ListedPod] => [
        at,
        {
          namespace,
          name,
          readyPods,
          isInOneOfSeveralSets,
          ensemble: isKnown ? { namespace: namespace ?? "", ready, of: last.size } : null,
        },
      ]);
    }),
  );
}

export interface UnsafeRollingUpdate {
  /** The pod that had just restarted when Kubernetes stopped the next one. */
  readonly started: { readonly name: string; readonly sid: number | undefined };
  readonly ended: { readonly name: string; readonly sid: number | undefined };
  /** The age at which the restarted pod was ready, in seconds. */
  readonly age: number;
  readonly evidence: Evidence;
}

/** A younger pod has probably not joined the ensemble yet, even if Kubernetes reports it as ready. */
const maxJoiningAgeSeconds = 20;

export function readUnsafeRollingUpdates(document: Document): UnsafeRollingUpdate[] {
  if (!/\bTerminating\b/.test(document.text)) return [];
  const isFromZero = areDeploymentsZeroBased(document.text);
  const terminating = new Set<string>();
  let started: (UnsafeRollingUpdate["started"] & { readonly age: number }) | undefined;
  return document.lines.flatMap((line, at): UnsafeRollingUpdate[] => {
    const row = parsePodRow(line, isFromZero);
    if (!row?.isServer) return [];
    const { name, sid, state } = row;
    const seconds = row.age?.match(/^(\d+)s$/)?.[1];
    if (row.isReady && terminating.has(name) && seconds !== undefined) {
      started = { name, sid, age: Number(seconds) };
      terminating.delete(name);
    }
    if (state !== "Terminating" || terminating.has(name)) return [];
    terminating.add(name);
    const before = started;
    started = undefined;
    if (!before || before.name === name || before.age > maxJoiningAgeSeconds) return [];
    const evidence = document.evidenceAt(at);
    return [{ started: before, ended: { name, sid }, age: before.age, evidence }];
  });
}
