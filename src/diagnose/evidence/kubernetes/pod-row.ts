/**
 * Parses a row of `kubectl get pods`, such as `qa2  pod/zk-1  0/1  CrashLoopBackOff  5 (2m ago)  1d`. The namespace is
 * optional.
 */
import { isZooKeeperWorkload, workloadNamedInLine } from "../pasted-text/container-names.ts";

export interface PodRow {
  /** The pod's namespace, or undefined if the list has no namespace column. */
  readonly namespace: string | undefined;
  readonly name: string;
  readonly sid: number | undefined;
  /** Whether the pod runs a ZooKeeper server, judging by its name. This can be true even if `sid` is unknown. */
  readonly isServer: boolean;
  /** Whether the pod is running and all of its containers are ready. */
  readonly isReady: boolean;
  readonly state: string;
  readonly restarts: number;
  /** The pod's age, such as "5m", or "" if the row is cut off. */
  readonly age: string;
}

const row =
  /^\s*(?:([a-z\d][\w-]*) +)?(?:pod\/)?([a-z\d][\w.-]*) +(\d+)\/(\d+) +([A-Z][\w:/]*) +(\d+)(?: +\([^)]*\))?(?: +(\S+))?/;

/**
 * Parses a row of `kubectl get pods`, or returns undefined for any other line.
 *
 * @param isFromZero true if the Kubernetes Deployments are named zk-0, zk-1 and so on. zk-0 is then server 1.
 */
export function parsePodRow(line: string, isFromZero = false): PodRow | undefined {
  const [, namespace, name, ready, all, state = "", restarts, age = ""] = row.exec(line) ?? [];
  if (name === undefined) return undefined;
  const sid = workloadNamedInLine(`pod/${name}`, isFromZero)?.sid;
  const isReady = ready === all && state === "Running";
  const isServer = sid !== undefined || isZooKeeperWorkload(name);
  return { namespace, name, sid, isServer, isReady, state, restarts: Number(restarts), age };
}
