import { sidFromName } from "../../../logs/sid-from-name.ts";
import { commandTarget } from "./document.ts";

export interface WorkloadName {
  readonly name: string | undefined;
  readonly sid: number | undefined;
  /** The restart count in a row of `kubectl get pods`. */
  readonly count?: string | undefined;
}

export function readPodNames(text: string): string[] {
  // A quick check, because the pattern below is tried on each line of a log.
  if (!/\/\d+ +[A-Z]/.test(text)) return [];
  return Array.from(
    text.matchAll(/^[^\S\n]*(?:[a-z\d][\w-]* +)?(?:pod\/)?([a-z][\w.-]*) +\d+\/\d+ +[A-Z]/gm),
    ([, name = ""]) => name,
  );
}

export const noWorkload: WorkloadName = { name: undefined, sid: undefined };

/** The indentation and the namespace (`kubectl get pods -A`). */
export const podRowPrefix = /^\s*(?:[a-z\d][\w-]* +)?(?=(?:pod\/)?[\w.-]+ +\d+\/\d+ +[A-Z])/;

/** As in "zk-1 0/1 OOMKilled 5 (2m ago) 1d" and "pod/zk-1". */
const podReference = /^(?:pod\/)?(\S+) +\d+\/\d+ +\S+ +(\d+)|\bpod\/([\w.-]+)/;
const containerExit = /^([\w.-]+) exited with code/;
/** The name is the last column of `docker ps -a`, or the first of `docker compose ps`. */
const containerRow = /^(\S+) .*\b(?:Exited|Restarting) \(\d+\) .*?(\S+)\s*$|^(\S+) .* Exit \d+\s*$/;
/** As in "data-zk-1 Pending", from `kubectl get pvc`. */
const volumeClaimRow =
  /^(?:persistentvolumeclaim\/)?[a-z][a-z\d]{0,60}-(?=\S{0,100}(?:zoo|zk))([a-z\d][a-z\d.-]{0,200}-\d{1,4}) +(?:Pending|Lost)\b/;
/** The output of `docker inspect --format … NAME` does not repeat the name. */
const inspectCommand = /\b(?:docker|podman) (?:container )?inspect\b.* (?:-f|--format)\b.* ([\w.-]+)$/;
/** As in "-5d9c7b6f4d-x2k8p". Its digits are not a server id. */
const deploymentSuffix = /-[\da-z]{8,10}-[\da-z]{5}$/;

export function stripDeploymentSuffix(pod: string): string {
  return pod.replace(deploymentSuffix, "");
}

/** What the pods of one ensemble share: "zk-" for "zk-1". */
export function workloadOf(pod: string): string {
  return stripDeploymentSuffix(pod).replace(/\d+$/, "");
}

/** As in "zk-0-5d9c7b6f4d-x2k8p". */
export function areDeploymentsZeroBased(text: string): boolean {
  return readPodNames(text).some(
    (pod) => deploymentSuffix.test(pod) && sidFromName(stripDeploymentSuffix(pod), false) === 0,
  );
}
/** Pods that accompany ZooKeeper but are not servers. */
const helperProgram = /operator|exporter|client|navigator|metrics|\bui\b|\bweb\b|init/i;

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
  // Without an id in its name, a container whose row mentions "zookeeper" counts as an unknown server.
  return named ?? (/\bzookeeper\b/.test(line) ? noWorkload : containerOf(last));
}

/** Parses a line such as "Name: zk-0" from `kubectl describe pod`, or a `docker inspect` command. */
export function parseWorkloadHeading(line: string, isFromZero: boolean): WorkloadName | undefined {
  const [, indent, described] = /^(\s*)Name: +(\S+)/.exec(line) ?? [];
  const pod = described === undefined ? undefined : podOf(described, isFromZero);
  // An indented "Name:" may name a volume, so it must contain a server id.
  if (pod && (indent === "" || pod.sid !== undefined)) return pod;
  const inspected = inspectCommand.exec(line)?.[1];
  if (inspected !== undefined) return containerOf(inspected);
  const target = commandTarget(line);
  return target?.isPod && target.host !== undefined ? podOf(target.host, isFromZero) : undefined;
}

export function parseDockerInspectName(line: string): WorkloadName | undefined {
  const name = /"Name": ?"\/([\w.-]+)"/.exec(line)?.[1];
  return name === undefined ? undefined : containerOf(name);
}

/** A pod such as "zookeeper-5d9c7b6f4d-x2k8p" is a server, although its name has no id. */
export function isZooKeeperWorkload(name: string): boolean {
  return deploymentSuffix.test(name) && /(?:^|[-_.])(?:zookeeper|zoo|zk)$/.test(stripDeploymentSuffix(name));
}

function containerOf(name: string): WorkloadName {
  return { name, sid: sidFromName(name, false) };
}

/** StatefulSet pods count from 0, so zk-prod-1 is server 2. */
function podOf(name: string, isFromZero: boolean): WorkloadName {
  if (deploymentSuffix.test(name)) return { name, sid: sidFromName(stripDeploymentSuffix(name), isFromZero) };
  const number = /(?:^|[-_.])(?:zookeeper|zoo|zk)[-_.].*-(\d{1,3})$/.exec(name)?.[1];
  const sid =
    sidFromName(name, true) ?? (number === undefined || helperProgram.test(name) ? undefined : Number(number) + 1);
  return { name, sid };
}
