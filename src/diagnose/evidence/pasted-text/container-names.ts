/** Finds the container or pod that a line of docker or kubectl output is about. */
import { sidFromName } from "../../../logs/sid-from-name.ts";
import { commandTarget } from "./command-host.ts";

export interface WorkloadName {
  readonly name: string;
  readonly sid: number | undefined;
  /** How often the pod has restarted, if its `kubectl get pods` row shows that. */
  readonly count?: string | undefined;
}

/** Returns the pod names in any `kubectl get pods` output that a text contains. */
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
 * Matches a stopped or restarting container. Its name is the last column of `docker ps -a`, or the first column of
 * `docker compose ps`.
 */
const containerRow = /^(\S+) .*\b(?:Exited|Restarting) \(\d+\) .*?(\S+)\s*$|^(\S+) .* Exit \d+\s*$/;
/** Captures the pod name "zk-1" in "data-zk-1  Pending", a row of `kubectl get pvc`. */
const volumeClaimRow =
  /^(?:persistentvolumeclaim\/)?[a-z][a-z\d]{0,60}-(?=\S{0,100}(?:zoo|zk))([a-z\d][a-z\d.-]{0,200}-\d{1,4}) +(?:Pending|Lost)\b/;
/** Captures the container in `docker inspect --format … NAME`, whose output does not repeat the name. */
const inspectCommand = /\b(?:docker|podman) (?:container )?inspect\b.* (?:-f|--format)\b.* ([\w.-]+)$/;
/** Matches the random end of a Deployment's pod name, such as "-5d9c7b6f4d-x2k8p". Its digits are not a server id. */
const deploymentSuffix = /-[\da-z]{8,10}-[\da-z]{5}$/;

/** Removes the random end of a pod name. Example: "zk-1-5d9c7b6f4d-x2k8p" becomes "zk-1". */
export function stripDeploymentSuffix(pod: string): string {
  return pod.replace(deploymentSuffix, "");
}

/** Returns the name prefix that all pods of one ensemble share. Example: "zk-" for the pod "zk-1". */
export function workloadOf(pod: string): string {
  return stripDeploymentSuffix(pod).replace(/\d+$/, "");
}

/** Returns whether `kubectl get pods` shows Deployments that are numbered from 0, as in "zk-0-5d9c7b6f4d-x2k8p". */
export function areDeploymentsZeroBased(text: string): boolean {
  return readPodNames(text).some(
    (pod) => deploymentSuffix.test(pod) && sidFromName(stripDeploymentSuffix(pod), false) === 0,
  );
}
/** Matches the names of pods that accompany ZooKeeper but are not servers, such as operators and exporters. */
const helperProgram = /operator|exporter|client|navigator|metrics|\bui\b|\bweb\b|init/i;

/**
 * Returns the pod or container that a line of `kubectl` or `docker` output is about.
 *
 * @param isFromZero true if the Kubernetes Deployments are named zk-0, zk-1 and so on. zk-0 is then server 1.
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
  // Prefer a container name that contains a server id, such as "zoo1". Without one, the row may still contain the word
  // "zookeeper", for example as the image. The container then counts as a server whose id is unknown.
  return named ?? (/\bzookeeper\b/.test(line) ? noWorkload : containerOf(last));
}

/**
 * Parses a line that introduces the output for one pod or container. Examples are "Name: zk-0" from `kubectl describe
 * pod`, and a `docker inspect` command.
 */
export function parseWorkloadHeading(line: string, isFromZero: boolean): WorkloadName | undefined {
  const [, indent, described] = /^(\s*)Name: +(\S+)/.exec(line) ?? [];
  const pod = described === undefined ? undefined : podOf(described, isFromZero);
  // In the output of `kubectl describe pod`, an indented "Name:" line may name a volume instead of a pod. Accept an
  // indented name only if it contains a server id, as "zk-1" does.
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

/**
 * Returns whether a pod belongs to a Kubernetes Deployment whose name ends in "zookeeper", "zoo" or "zk". Example:
 * "zookeeper-5d9c7b6f4d-x2k8p". Such a pod is a server, although its name contains no server id.
 */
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
