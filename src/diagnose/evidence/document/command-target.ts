/** Commands that ask a server, as a terminal shows them before its answer. */

import { parsePromptHost } from "../../../text/shell-prompt.ts";
import { isLocalTarget } from "../../parse/socket-address.ts";

/** Where one was asked, "" where the command does not say; `isPod`: by the name of a Kubernetes pod. */
export interface CommandTarget {
  readonly host: string;
  readonly isPod: boolean;
}

/** `echo srvr | nc -w 2 zk1 2181`, `java …client.FourLetterWordMain zk1 2181 srvr`, `curl http://zk1:8080/commands/stat` */
const target =
  /\b(?:nc|ncat|telnet) (?:-\S+ (?:\d+ )?)*(\S+) \d+|\bFourLetterWordMain +(\S+) +\d+|\bcurl\b.*?https?:\/\/(?:[^@/\s]*@)?([^:/\s]+)/;
/** `kubectl exec -n kafka zk-0 -- …`, `docker exec zoo1 …`, `ssh zk2 …` */
const within = /\b(kubectl|oc|docker|podman|ssh)\b[^|]*? ((?:[a-z][\w.-]*-)?[a-z]*\d+)(?= |$)/i;
/** `kubectl exec -n mw POD -c zk -- …`, whatever the pod is called: the first word that belongs to no option. */
const pods =
  /\b(?:kubectl|oc)\b(?: -n \S+)? exec(?: (?:-[nc]|--namespace|--container) \S+| -\S+)* ([a-z][\w.-]*)(?= .*-- )/;
/** A heading, such as `--- zk1 ---`, or `== alpha` where marks go before a mere word; a port is no host. */
const heading = /^(?:\W*(?=[a-z]*[\d.-])|[=#*-]{2,} *)((?=[a-z\d])(?!\d{4,}(?![\w.-]))[\w.-]+)(?::\d+)?\W*$/i;
/** `---------- zookeeper hadoop102 状态 ----------`: among other words the one that is a host. */
const framed = /^\s*([=#*~-]{3,})(?=[^=#*~-])(.+?)[=#*~-]{3,}\s*$/;
const hostWord = /(?<![\w.-])(?:[a-z][\w.-]*\d|\d{1,3}(?:\.\d{1,3}){3})(?![\w.-])/gi;
/** `zk1 | CHANGED | rc=0 >>`, as Ansible has it above what a host said. */
const played = /^(\S+) \| (?:CHANGED|SUCCESS|FAILED|UNREACHABLE)\b/;
/** `ZK: zookeeper-0`, as a loop echoes it before each answer. */
const echoed = /^[A-Za-z]+: +((?=[a-z])[\w.-]*[a-z][-_.]?\d{1,3})$/;
/** The port behind that host, or as nc repeats it. */
const portAt = /\b(?:nc|ncat|telnet) (?:-\S+ (?:\d+ )?)*\S+ (\d+)|\bport (?:found: )?(\d+)|^\S+ \[[\d.]+\] (\d+)/;

/** What machines are called to which nobody gave a name: all alike, or by the first number of their address. */
const nobodys = /^(?:localhost(?:\.localdomain)?|\d{1,3})$/;

/** Who is asked in a line; undefined where nobody is. */
export function commandTarget(line: string): CommandTarget | undefined {
  const [, ...hosts] = target.exec(line) ?? [];
  const host = hosts.find(Boolean);
  if (host !== undefined && !isLocalTarget(host) && !host.startsWith("$")) return { host, isPod: false };
  const pod = pods.exec(line)?.[1];
  if (pod !== undefined) return { host: pod, isPod: true };
  const [, by, name] = within.exec(line) ?? [];
  if (name !== undefined) return { host: name, isPod: by === "kubectl" || by === "oc" };
  const named =
    parsePromptHost(line) ??
    [heading, echoed, played].map((one) => one.exec(line)?.[1]).find(Boolean) ??
    framedIn(line);
  if (named !== undefined) return { host: nobodys.test(named) ? "" : named, isPod: false };
  return host === undefined ? undefined : { host: "", isPod: false };
}

/** Which port is asked in a line, or did not answer there. */
export function commandPort(line: string): number | undefined {
  const [, ...ports] = portAt.exec(line) ?? [];
  const port = ports.find(Boolean);
  return port === undefined ? undefined : Number(port);
}

function framedIn(line: string): string | undefined {
  const hosts = framed.exec(line)?.[2]?.match(hostWord) ?? [];
  return hosts.length === 1 ? hosts[0] : undefined;
}
