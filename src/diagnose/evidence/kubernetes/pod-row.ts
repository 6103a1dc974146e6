/** A row of `kubectl get pods`, such as `qa2 pod/zk-1 0/1 CrashLoopBackOff 5 (2m ago) 1d`. */
import { isZooKeeperWorkload, workloadNamedInLine } from "../pasted-text/container-names.ts";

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
  /** Such as "5m", or "" if the row is cut off. */
  readonly age: string;
}

const row =
  /^\s*(?:([a-z\d][\w-]*) +)?(?:pod\/)?([a-z\d][\w.-]*) +(\d+)\/(\d+) +([A-Z][\w:/]*) +(\d+)(?: +\([^)]*\))?(?: +(\S+))?/;

/** @param isFromZero whether Deployments are named zk-0, zk-1 and so on. zk-0 is then server 1. */
export function parsePodRow(line: string, isFromZero = false): PodRow | undefined {
  const [, namespace, name, ready, all, state = "", restarts, age = ""] = row.exec(line) ?? [];
  if (name === undefined) return undefined;
  const sid = workloadNamedInLine(`pod/${name}`, isFromZero)?.sid;
  const isReady = ready === all && state === "Running";
  const isServer = sid !== undefined || isZooKeeperWorkload(name);
  return { namespace, name, sid, isServer, isReady, state, restarts: Number(restarts), age };
}
