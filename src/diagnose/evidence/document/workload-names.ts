/** Whose container, pod or process it is that the system ended, as docker and kubectl name it. */
import { sidFromName } from "../../../logs/identity/id-from-name.ts";
import { commandTarget } from "./command-target.ts";

export interface WorkloadName {
  readonly name: string;
  readonly sid: number | undefined;
  /** How often it was started again, where the same line says so. */
  readonly count?: string | undefined;
}

/** The pods in a list of them, by their names. */
export function readPodNames(text: string): string[] {
  return Array.from(
    text.matchAll(/^[^\S\n]*(?:[a-z\d][\w-]* +)?(?:pod\/)?([a-z][\w.-]*) +\d+\/\d+ +[A-Z]/gm),
    ([, name = ""]) => name,
  );
}

export const noWorkload: WorkloadName = { name: "", sid: undefined };

/** What stands before the row of a pod: blanks of a pasted text, and its namespace (`kubectl get pods -A`). */
export const podRowPrefix = /^\s*(?:[a-z\d][\w-]* +)?(?=(?:pod\/)?[\w.-]+ +\d+\/\d+ +[A-Z])/;

/** "zk-1  0/1  OOMKilled  5 (2m ago)  1d", "pod/zk-1". */
const podIn = /^(?:pod\/)?(\S+) +\d+\/\d+ +\S+ +(\d+)|\bpod\/([\w.-]+)/;
/** "zoo1 exited with code 137". */
const endedIn = /^([\w.-]+) exited with code/;
/** A row of `docker ps -a`, whose last column is the name, or of `docker compose ps`, old or new, whose first is. */
const row = /^(\S+) .*\b(?:Exited|Restarting) \(\d+\) .*?(\S+)\s*$|^(\S+) .* Exit \d+\s*$/;
/** "data-zk-1  Pending": what a StatefulSet claims for a pod has its name at the end. */
const claim =
  /^(?:persistentvolumeclaim\/)?[a-z][a-z\d]{0,60}-(?=\S{0,100}(?:zoo|zk))([a-z\d][a-z\d.-]{0,200}-\d{1,4}) +(?:Pending|Lost)\b/;
/** With a format its answer has no name. */
const inspecting = /\b(?:docker|podman) (?:container )?inspect\b.* (?:-f|--format)\b.* ([\w.-]+)$/;
/** What Kubernetes puts behind the name of a Deployment: a number in it is none of a server. */
const hashed = /-[\da-z]{8,10}-[\da-z]{5}$/;

/** The name of a pod without what Kubernetes puts behind that of a Deployment. */
export function stripDeploymentSuffix(pod: string): string {
  return pod.replace(hashed, "");
}

/** What the pods of one ensemble have in common: their name without their number. */
export function workloadOf(pod: string): string {
  return stripDeploymentSuffix(pod).replace(/\d+$/, "");
}

/** Whether Deployments count their servers from 0, where each server is one of its own; pods of a StatefulSet always do. */
export function areDeploymentsZeroBased(text: string): boolean {
  return readPodNames(text).some((pod) => hashed.test(pod) && sidFromName(stripDeploymentSuffix(pod), false) === 0);
}
/** Programs beside the servers. */
const helper = /operator|exporter|client|navigator|metrics|\bui\b|\bweb\b|init/i;

/**
 * Whose line it is, where it says so itself.
 *
 * @param isFromZero whether Deployments count from there
 */
export function workloadNamedInLine(line: string, isFromZero: boolean): WorkloadName | undefined {
  const [, listed, count, event] = podIn.exec(line) ?? [];
  const pod = listed ?? event;
  if (pod !== undefined) return { ...podOf(pod, isFromZero), count };
  const claimed = claim.exec(line)?.[1];
  if (claimed !== undefined) return podOf(claimed, isFromZero);
  const ended = endedIn.exec(line)?.[1];
  if (ended !== undefined) return containerOf(ended);
  const [, first, last, early] = row.exec(line) ?? [];
  if (early !== undefined) return containerOf(early);
  if (first === undefined || last === undefined) return undefined;
  const named = [last, first].map(containerOf).find(({ sid }) => sid !== undefined);
  // The image tells a server whose name does not.
  return named ?? (/\bzookeeper\b/.test(line) ? noWorkload : containerOf(last));
}

/** Of whom the next lines are: `kubectl describe pod`, or a command that asks for one. */
export function parseWorkloadHeading(line: string, isFromZero: boolean): WorkloadName | undefined {
  const [, blanks, described] = /^(\s*)Name: +(\S+)/.exec(line) ?? [];
  const pod = described === undefined ? undefined : podOf(described, isFromZero);
  // Further in stand the names of its volumes.
  if (pod && (blanks === "" || pod.sid !== undefined)) return pod;
  const inspected = inspecting.exec(line)?.[1];
  if (inspected !== undefined) return containerOf(inspected);
  const asked = commandTarget(line);
  return asked?.isPod ? podOf(asked.host, isFromZero) : undefined;
}

/** The name in the JSON of `docker inspect`, which has a slash before it. */
export function parseDockerInspectName(line: string): WorkloadName | undefined {
  const name = /"Name": ?"\/([\w.-]+)"/.exec(line)?.[1];
  return name === undefined ? undefined : containerOf(name);
}

/** Whether it is a server, though its name has no id. */
export function isZooKeeperWorkload(name: string): boolean {
  return hashed.test(name) && /(?:^|[-_.])(?:zookeeper|zoo|zk)$/.test(stripDeploymentSuffix(name));
}

function containerOf(name: string): WorkloadName {
  return { name, sid: sidFromName(name, false) };
}

/** Pods count from 0; between what they are and their number others words may stand, as in zk-prod-1. */
function podOf(name: string, isFromZero: boolean): WorkloadName {
  if (hashed.test(name)) return { name, sid: sidFromName(stripDeploymentSuffix(name), isFromZero) };
  const number = /(?:^|[-_.])(?:zookeeper|zoo|zk)[-_.].*-(\d{1,3})$/.exec(name)?.[1];
  const sid = sidFromName(name, true) ?? (number === undefined || helper.test(name) ? undefined : Number(number) + 1);
  return { name, sid };
}
