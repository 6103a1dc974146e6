/** A row of `kubectl get pods`: `qa2  pod/zk-1  0/1  CrashLoopBackOff  5 (2m ago)  1d`, with or without the first column. */
import { isZooKeeperWorkload, workloadNamedInLine } from "../document/workload-names.ts";

export interface PodRow {
  /** Undefined where the list has no such column. */
  readonly namespace: string | undefined;
  readonly name: string;
  readonly sid: number | undefined;
  /** Whether it is one of ZooKeeper, though its name may have no id. */
  readonly isServer: boolean;
  /** Whether it runs, with all of its containers. */
  readonly isReady: boolean;
  readonly state: string;
  readonly restarts: number;
  /** "" where the row is cut off. */
  readonly age: string;
}

const row =
  /^\s*(?:([a-z\d][\w-]*) +)?(?:pod\/)?([a-z\d][\w.-]*) +(\d+)\/(\d+) +([A-Z][\w:/]*) +(\d+)(?: +\([^)]*\))?(?: +(\S+))?/;

/** @param isFromZero whether Deployments count their servers from there */
export function parsePodRow(line: string, isFromZero = false): PodRow | undefined {
  const [, namespace, name, ready, all, state = "", restarts, age = ""] = row.exec(line) ?? [];
  if (name === undefined) return undefined;
  const sid = workloadNamedInLine(`pod/${name}`, isFromZero)?.sid;
  const isReady = ready === all && state === "Running";
  const isServer = sid !== undefined || isZooKeeperWorkload(name);
  return { namespace, name, sid, isServer, isReady, state, restarts: Number(restarts), age };
}
