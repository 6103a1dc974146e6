/** Who ended a process from outside, as the system says it: Kubernetes, Docker, systemd, the kernel. The log of the process cannot. */

import { groupBy } from "../../../trace/view/group-by.ts";
import type { Evidence } from "../../model/finding.ts";
import { type ExitCode, exitCodes, type Killer } from "../../model/findings/processes.ts";
import type { Document } from "../document/document.ts";
import {
  areDeploymentsZeroBased,
  isZooKeeperWorkload,
  noWorkload,
  parseDockerInspectName,
  parseWorkloadHeading,
  podRowPrefix,
  readPodNames,
  type WorkloadName,
  workloadNamedInLine,
} from "../document/workload-names.ts";
import { findOutdatedRows, type ListedPod, readPodLists } from "../kubernetes/pod-lists.ts";

export interface SystemKill {
  readonly by: Killer;
  /** As its pod or container is called; undefined where nothing names it. */
  readonly sid: number | undefined;
  /** "" where nothing names it. */
  readonly name: string;
  /** How often it was started again; null where that is not said. */
  readonly restarts: number | null;
  /** With which code it ended, where that tells more than that something was wrong. */
  readonly code: ExitCode | null;
  /** As systemd calls its service, where that is who says it. */
  readonly unit?: string;
  readonly evidence: Evidence;
  /** The last that its container said before, where the same text has that. */
  readonly said?: Evidence | undefined;
  /** Where it stands in a list of pods. */
  readonly pod?: ListedPod | undefined;
}

/** `docker compose up`, a line of a container: "zoo1  | …", but for frames of exceptions. */
const output = /^([\w.-]+) +\| (?!\s*at |\s*\.\.\. \d)(?=.*\S)/;

/** How Docker, Kubernetes, systemd and Supervisor tell that a process ended with one of these codes, of late. */
const endedWith = (codes: string) =>
  `exited with code (?:${codes})\\b|Exited \\((?:${codes})\\) .*(?:second|minute|hour)s? ago|Restarting \\((?:${codes})\\) |` +
  `^\\s*Exit Code: +(?:${codes})\\b|"ExitCode": ?(?:${codes})\\b|^(?=.* Exit (?:${codes})\\s*$)\\S*(?:zoo|zk)|` +
  `exited: \\S*(?:zoo|zk)\\S* \\(exit status (?:${codes})\\b|(?:zoo|zk)\\S*\\.service: Main process exited, code=exited, status=(?:${codes})\\b`;

const killers: readonly (readonly [Killer, RegExp])[] = [
  [
    "memory",
    /\bOOMKilled(?!"? ?: ?false)|(?:[Oo]ut of memory|oom).*Kill(?:ed)? process \d+ \(java\)|result 'oom-kill'|by the OOM killer/,
  ],
  // By SIGABRT or SIGSEGV: a shell adds 128 to the number of a signal.
  [
    "crashed",
    new RegExp(
      `${endedWith("134|139")}|(?:zoo|zk)\\S*\\.service: Main process exited, code=(?:dumped|killed), status=(?:6|11)/|` +
        "terminated by SIG(?:ABRT|SEGV)|^qemu\\S*: uncaught target signal",
    ),
  ],
  ["probe", /Liveness probe failed|failed liveness probe/],
  ["evicted", /The node was low on resource|^(?:pod\/)?\S+ +\d+\/\d+ +Evicted\b|\bReason: +Evicted\b/],
  ["node", /^(?:pod\/)?\S+ +\d+\/\d+ +(?:Unknown|NodeLost)\b|\bNodeNotReady\b.*pod/],
  ["unit", /(?:zoo|zk|ExecStart).*status=2\d\d\/[A-Z]+/],
  [
    "signal",
    /code=killed, status=9\b|exited with code 137\b|Exited \(137\)(?! \d+ (?:week|month|year)s? ago)|^\s*Exit Code: +137\b|"ExitCode": ?137\b|^(?=.* Exit 137\s*$)\S*(?:zoo|zk)/,
  ],
  // Within its pod Kubernetes ends a container by SIGTERM for a probe alone.
  ["probe", /^\s*Exit Code: +143\b/],
  // What says why goes before the states that come of it.
  [
    "image",
    /Failed to pull image|trying and failing to pull image|manifest (?:for \S+ not found|unknown)|pull access denied/,
  ],
  ["image", /\b(?:ImagePullBackOff|ErrImagePull|InvalidImageName)\b/],
  ["volume", /\b(?:FailedAttachVolume|FailedMount)\b|Multi-Attach error/],
  ["setup", /\b(?:CreateContainerConfigError|CreateContainerError|RunContainerError)\b/],
  // For so long that something is missing.
  ["setup", /^(?:pod\/)?\S+ +0\/\d+ +(?:ContainerCreating|PodInitializing|Init:\d+\/\d+) +0 +(?:\d\d+m|\d+[hd])/],
  ["forbidden", /\bFailedCreate\b.*\bpods? .*/i],
  ["pending", /\bFailedScheduling\b|nodes are available: /],
  // What a StatefulSet claims for a pod is called after that: its volume, a stroke, the pod.
  [
    "pending",
    /^(?:persistentvolumeclaim\/)?(?=\S{0,100}(?:zoo|zk))[a-z\d][a-z\d.-]{0,200}-\d{1,4} +(?:Pending|Lost)\b(?!.* \d{1,2}s\b)/,
  ],
  // A new one is pending for a moment.
  ["pending", /^(?:pod\/)?\S+ +0\/\d+ +Pending\b(?! +\d+ +1?\ds\b)/],
  // Docker names the container before it, if any, and Podman has no "requested".
  [
    "emulated",
    /^(?:\W*\S*(?:zoo|zk)\S* |\W*WARNING:? )?\W*(?:The requested )?image(?:'s)? platform \(\S+\) does not match the (?:detected host|expected) platform/i,
  ],
  ["uncalled", new RegExp(endedWith("126|127"))],
  ["stopped", /exited with code (?:130|143)\b/],
  // Nobody else: why, its own log tells.
  ["itself", /^(?:pod\/)?\S+ +(\d+)\/(?!\1 )\d+ +(?:(?:Init:)?(?:CrashLoopBackOff|Error)|Running +(?:[5-9]|\d{2,}))\b/],
  // Whoever stops a container leaves it at 0, 130 or 143.
  ["itself", /\bExited \((?!0\)|130\)|143\))\d+\) .*(?:second|minute|hour)s? ago/],
  ["itself", /^(?=.* Exit (?!0|130|143)\d+\s*$)\S*(?:zoo|zk)/],
  ["itself", /\bRestarting \([1-9]\d*\) |exited with code [1-9]|exited: \S*(?:zookeeper|zk)\S* \(exit status [1-9]/],
  // Whom systemd stops ends with 143.
  ["itself", /(?:zoo|zk)\S*\.service: Main process exited, code=exited, status=(?!143|130)[1-9]/],
  ["itself", /gave up: \S*(?:zoo|zk)\S* entered FATAL state|^\S*(?:zoo|zk)\S* +(?:FATAL|BACKOFF) +Exited too quickly/],
  ["itself", /^\s*Active: failed \(Result: exit-code\)/],
  ["itself", /^\s*(?:Reason: +CrashLoopBackOff|Exit Code: +[1-9]\d*)\b|\bBack-off restarting failed container\b/],
  ["stopped", /^\s*Active: inactive \(dead\)|systemd\[\d+\]: Stopped .*(?:zoo ?keeper|\bzk)/i],
  ["stopped", /\bExited \((?:0|130|143)\) .*(?:second|minute|hour|day|week|month)s? ago/],
];

const isSoCalled = /zoo|zk/i;
/** What `systemctl status` calls the unit of which it tells. */
const unitIn = /^[^\w\s]? ?([\w@.-]+)\.service(?: - |$)/;
const ofSystemd = /^\s*Active: |systemd\[\d+\]|\.service\b/;
const startedAgain = /systemd\[\d+\]: Started .*(?:zoo ?keeper|\bzk)/i;
/** ZooKeeper's own layout: such lines are most of a long log, and the system says nothing in them. */
const logged = / - (?:INFO|WARN|DEBUG|TRACE) +\[/;
/** No system says more in a line; what is longer would take the patterns long. */
const longest = 4000;

/** The last exit of a container may be months old: it counts where it was started again as often as that. */
const manyRestarts = 5;

interface Line {
  /** 0-based. */
  readonly at: number;
  readonly line: string;
  /** How often its container was started again, where it says so. */
  readonly started?: string | undefined;
}

/** Lines, but for exit codes: such a one stands for the line below it that says how often the container was started. */
function* linesOf(document: Document): Generator<Line> {
  let exit: Line | undefined;
  for (const [at, line] of document.lines.entries()) {
    if (line === "" || line.length > longest) continue;
    const started = /^\s*Restart Count: +(\d+)/.exec(line)?.[1];
    if (/^\s*Exit Code: /.test(line)) exit = { at, line };
    else yield exit && Number(started) >= manyRestarts ? { ...exit, started } : { at, line, started };
    if (started) exit = undefined;
  }
  // Who copies a part of it may leave that out.
  if (exit) yield exit;
}

function codeIn(line: string): ExitCode | undefined {
  const code = /\b(?:exited with code |Exited \(|Restarting \(|Exit Code: +|exit status |status=|Exit )(\d+)/.exec(
    line,
  )?.[1];
  return exitCodes.find((one) => one === Number(code));
}

/** What the system says of each process in a text: kubectl describe, get and events, docker, journalctl, dmesg. */
export function readSystemKills(document: Document): SystemKill[] {
  const kills = new Map<string, SystemKill & { readonly rank: number }>();
  const restarts = new Map<string, number>();
  let current: WorkloadName = noWorkload;
  let unit = "zookeeper";
  const said = new Map<string, Evidence>();
  const codes = new Map<string, ExitCode>();
  const isFromZero = areDeploymentsZeroBased(document.text);
  const listed = readPodLists(document);
  const outdated = findOutdatedRows(document);
  // Another namespace may have another pod of that name.
  const homes = groupBy([...listed.values()], ({ name }) => name).filter(
    (group) => new Set(group.map(({ namespace }) => namespace)).size > 1,
  );
  // Beside pods that are called so, "pinot-server-0" is a server of something else.
  const isCalledSo = readPodNames(document.text).some((pod) => isSoCalled.test(pod));
  const isShared = (name: string) => homes.some(([one]) => one.name === name);
  for (const { at, line: raw, started } of linesOf(document)) {
    if (outdated.has(at)) continue;
    const line = raw.replace(podRowPrefix, "");
    const evidence = document.evidenceAt(at);
    const speaker = output.exec(line)?.[1];
    if (speaker !== undefined) said.set(speaker, evidence);
    if (logged.test(line)) continue;
    unit = unitIn.exec(line.trim())?.[1] ?? unit;
    if (/^\s*Active: /.test(line) && !/zoo|zk|exhibitor/i.test(unit)) continue;
    if (startedAgain.test(line)) for (const [key, { by }] of kills) if (by === "stopped") kills.delete(key);
    current = parseWorkloadHeading(line, isFromZero) ?? current;
    const inspected = parseDockerInspectName(line);
    const before = inspected && kills.get("");
    if (before) {
      // docker inspect tells first how a container ended, and then what it is called.
      kills.delete("");
      if (inspected.sid !== undefined) kills.set(inspected.name, { ...before, ...inspected });
    }
    const { name, sid, count } = workloadNamedInLine(line, isFromZero) ?? inspected ?? current;
    const pod = listed.get(at);
    const place = pod && isShared(name) ? `${pod.namespace}/${name}` : name;
    const again = started ?? count;
    if (again) restarts.set(place, Number(again));
    const code = codeIn(line);
    if (code !== undefined) codes.set(place, code);
    const rank = killers.findIndex(([, pattern]) => pattern.test(line));
    const by = killers[rank]?.[0];
    // That it is emulated does not end it.
    const key = by === "emulated" ? `${place} ${by}` : place;
    if (!by || rank >= (kills.get(key)?.rank ?? killers.length)) continue;
    // What else runs there is no server of ours.
    if (name !== "" && sid === undefined && !isZooKeeperWorkload(name)) continue;
    if (pod && isCalledSo && !isSoCalled.test(name)) continue;
    const service = ofSystemd.test(line) && { unit: /([\w@.-]+)\.service\b/.exec(line)?.[1] ?? unit };
    const known = pod ?? kills.get(key)?.pod ?? [...listed.values()].find((one) => one.name === name);
    const found = { by, sid, name, restarts: null, code: null, ...service };
    kills.set(key, { ...found, evidence, rank, said: said.get(name), pod: known });
  }
  return [...kills].map(([key, { rank, ...kill }]) => {
    const place = kill.by === "emulated" ? kill.name : key;
    return { ...kill, restarts: restarts.get(place) ?? null, code: codes.get(place) ?? null };
  });
}
