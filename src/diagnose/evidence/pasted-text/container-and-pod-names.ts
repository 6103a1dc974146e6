/** Finds the container or pod that a line of docker or kubectl output is about. */
import { sidFromName } from "../../../logs/identity/id-from-name.ts";
import { commandTarget } from "./host-from-shell-command.ts";

export interface WorkloadName {
  readonly name: string;
  readonly sid: number | undefined;
  /** The number of restarts, if the same line shows it. */
  readonly count?: string | undefined;
}

/** Returns the names in all pod lists of a text. */
export function readPodNames(text: string): string[] {
  return Array.from(
    text.matchAll(/^[^\S\n]*(?:[a-z\d][\w-]* +)?(?:pod\/)?([a-z][\w.-]*) +\d+\/\d+ +[A-Z]/gm),
    ([, name = ""]) => name,
  );
}

export const noWorkload: WorkloadName = { name: "", sid: undefined };

/** Matches the indentation and the namespace (`kubectl get pods -A`) before the name of a pod. */
export const podRowPrefix = /^\s*(?:[a-z\d][\w-]* +)?(?=(?:pod\/)?[\w.-]+ +\d+\/\d+ +[A-Z])/;

/** Captures the pod and its restart count in "zk-1  0/1  OOMKilled  5 (2m ago)  1d", or the pod in "pod/zk-1". */
const podReference = /^(?:pod\/)?(\S+) +\d+\/\d+ +\S+ +(\d+)|\bpod\/([\w.-]+)/;
/** Captures the container in "zoo1 exited with code 137". */
const containerExit = /^([\w.-]+) exited with code/;
/**
 * Matches a stopped or restarting container in `docker ps -a` or `docker compose ps`. The container name is the last
 * column in the former and the first column in the latter.
 */
const containerRow = /^(\S+) .*\b(?:Exited|Restarting) \(\d+\) .*?(\S+)\s*$|^(\S+) .* Exit \d+\s*$/;
/** Matches "data-zk-1  Pending". The volume claim of a StatefulSet ends with the name of the pod. */
const volumeClaimRow =
  /^(?:persistentvolumeclaim\/)?[a-z][a-z\d]{0,60}-(?=\S{0,100}(?:zoo|zk))([a-z\d][a-z\d.-]{0,200}-\d{1,4}) +(?:Pending|Lost)\b/;
/** Captures the container in `docker inspect --format … NAME`, whose output does not repeat the name. */
const inspectCommand = /\b(?:docker|podman) (?:container )?inspect\b.* (?:-f|--format)\b.* ([\w.-]+)$/;
/** Matches the hash that Kubernetes appends to the name of a Deployment. Its digits are not a server id. */
const deploymentSuffix = /-[\da-z]{8,10}-[\da-z]{5}$/;

/** Returns the name of a pod without the hash of its Deployment. */
export function stripDeploymentSuffix(pod: string): string {
  return pod.replace(deploymentSuffix, "");
}

/** Returns the name that the pods of one ensemble share: the pod's name without its number and Deployment hash. */
export function workloadOf(pod: string): string {
  return stripDeploymentSuffix(pod).replace(/\d+$/, "");
}

/** Returns whether a pod list shows one Deployment per server, with names that are numbered from 0. */
export function areDeploymentsZeroBased(text: string): boolean {
  return readPodNames(text).some(
    (pod) => deploymentSuffix.test(pod) && sidFromName(stripDeploymentSuffix(pod), false) === 0,
  );
}
/** Matches the names of pods that accompany ZooKeeper but are not servers, such as operators and exporters. */
const helperProgram = /operator|exporter|client|navigator|metrics|\bui\b|\bweb\b|init/i;

/**
 * Returns the pod or container that a line names.
 *
 * @param isFromZero whether the Deployments are numbered from 0
 */
export function workloadNamedInLine(line: string, isFromZero: boolean): WorkloadName | undefined {
  const [, listed, count, event] = podReference.exec(line) ?? [];
  const pod = listed ?? event;
  if (pod !== undefined) return { ...podOf(pod, isFromZero), count };
  const claimed = volumeClaimRow.exec(line)?.[1];
  if (claimed !== undefined) return podOf(claimed, isFromZero);
  const ended = containerExit.exec(line)?.[1];
  if (ended !== undefined) return containerOf(ended);
  const [, first, last, oldComposeName] = containerRow.exec(line) ?? [];
  if (oldComposeName !== undefined) return containerOf(oldComposeName);
  if (first === undefined || last === undefined) return undefined;
  const named = [last, first].map(containerOf).find(({ sid }) => sid !== undefined);
  // If the row has no server id but mentions ZooKeeper, treat it as a server without a name.
  return named ?? (/\bzookeeper\b/.test(line) ? noWorkload : containerOf(last));
}

/**
 * Parses a line that introduces output about one pod or container, such as the "Name:" line of `kubectl describe pod`
 * or a `docker inspect` command.
 */
export function parseWorkloadHeading(line: string, isFromZero: boolean): WorkloadName | undefined {
  const [, indent, described] = /^(\s*)Name: +(\S+)/.exec(line) ?? [];
  const pod = described === undefined ? undefined : podOf(described, isFromZero);
  // Accept an indented name only if it contains a server id, because other indented names are usually volumes.
  if (pod && (indent === "" || pod.sid !== undefined)) return pod;
  const inspected = inspectCommand.exec(line)?.[1];
  if (inspected !== undefined) return containerOf(inspected);
  const target = commandTarget(line);
  return target?.isPod ? podOf(target.host, isFromZero) : undefined;
}

/** Parses the container name from the JSON output of `docker inspect`, such as `"Name": "/zoo1"`. */
export function parseDockerInspectName(line: string): WorkloadName | undefined {
  const name = /"Name": ?"\/([\w.-]+)"/.exec(line)?.[1];
  return name === undefined ? undefined : containerOf(name);
}

/** Returns whether a pod belongs to a ZooKeeper Deployment whose name has no id. */
export function isZooKeeperWorkload(name: string): boolean {
  return deploymentSuffix.test(name) && /(?:^|[-_.])(?:zookeeper|zoo|zk)$/.test(stripDeploymentSuffix(name));
}

function containerOf(name: string): WorkloadName {
  return { name, sid: sidFromName(name, false) };
}

/**
 * Returns a pod's name with the server id that it suggests. StatefulSet pods count from 0, so zk-prod-1 is server 2.
 */
function podOf(name: string, isFromZero: boolean): WorkloadName {
  if (deploymentSuffix.test(name)) return { name, sid: sidFromName(stripDeploymentSuffix(name), isFromZero) };
  const number = /(?:^|[-_.])(?:zookeeper|zoo|zk)[-_.].*-(\d{1,3})$/.exec(name)?.[1];
  const sid =
    sidFromName(name, true) ?? (number === undefined || helperProgram.test(name) ? undefined : Number(number) + 1);
  return { name, sid };
}
