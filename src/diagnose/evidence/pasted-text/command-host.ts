import { parsePromptHost } from "../../../text/detect-shell-prompt.ts";
import { isLocalTarget } from "../../parse/addresses.ts";

/** The host or pod of a command, prompt or heading, and so of the output below it. "" is an unnamed local machine. */
export interface CommandTarget {
  readonly host: string;
  readonly isPod: boolean;
}

/** As in `echo srvr | nc zk1 2181`, `FourLetterWordMain zk1 2181 srvr` and `curl http://zk1:8080/…`. */
const networkCommand =
  /\b(?:nc|ncat|telnet) (?:-\S+ (?:\d+ )?)*(\S+) \d+|\bFourLetterWordMain +(\S+) +\d+|\bcurl\b.*?https?:\/\/(?:[^@/\s]*@)?([^:/\s]+)/;
/** As in `kubectl exec zk-0 -- …`, `docker exec zoo1 …` and `ssh zk2 …`. The name must end with a number. */
const remoteCommand = /\b(kubectl|oc|docker|podman|ssh)\b[^|]*? ((?:[a-z][\w.-]*-)?[a-z]*\d+)(?= |$)/i;
/** Here the pod's name needs no number. */
const kubectlExec =
  /\b(?:kubectl|oc)\b(?: -n \S+)? exec(?: (?:-[nc]|--namespace|--container) \S+| -\S+)* ([a-z][\w.-]*)(?= .*-- )/;
/** As in `--- zk1 ---` or `== alpha`, but not a plain word or a port number. */
const heading = /^(?:\W*(?=[a-z]*[\d.-])|[=#*-]{2,} *)((?=[a-z\d])(?!\d{4,}(?![\w.-]))[\w.-]+)(?::\d+)?\W*$/i;
/** As in `---------- zookeeper hadoop102 状态 ----------`. */
const framedHeading = /^\s*([=#*~-]{3,})(?=[^=#*~-])(.+?)[=#*~-]{3,}\s*$/;
const hostWord = /(?<![\w.-])(?:[a-z][\w.-]*\d|\d{1,3}(?:\.\d{1,3}){3})(?![\w.-])/gi;
/** As in `zk1 | CHANGED | rc=0 >>`. */
const ansibleHeading = /^(\S+) \| (?:CHANGED|SUCCESS|FAILED|UNREACHABLE)\b/;
/** As in `ZK: zookeeper-0`, which a shell loop may print before each response. */
const echoedHeading = /^[A-Za-z]+: +((?=[a-z])[\w.-]*[a-z][-_.]?\d{1,3})$/;
/** In a command, or in an error message of nc. */
const portPattern = /\b(?:nc|ncat|telnet) (?:-\S+ (?:\d+ )?)*\S+ (\d+)|\bport (?:found: )?(\d+)|^\S+ \[[\d.]+\] (\d+)/;

/** These could be any machine: "localhost", or the "192" in `[root@192 ~]#`. */
const genericHostName = /^(?:localhost(?:\.localdomain)?|\d{1,3})$/;

export function commandTarget(line: string): CommandTarget | undefined {
  const [, ...hosts] = networkCommand.exec(line) ?? [];
  const host = hosts.find(Boolean);
  if (host !== undefined && !isLocalTarget(host) && !host.startsWith("$")) return { host, isPod: false };
  const pod = kubectlExec.exec(line)?.[1];
  if (pod !== undefined) return { host: pod, isPod: true };
  const [, by, name] = remoteCommand.exec(line) ?? [];
  if (name !== undefined) return { host: name, isPod: by === "kubectl" || by === "oc" };
  const named =
    parsePromptHost(line) ??
    [heading, echoedHeading, ansibleHeading].map((one) => one.exec(line)?.[1]).find(Boolean) ??
    parseFramedHost(line);
  if (named !== undefined) return { host: genericHostName.test(named) ? "" : named, isPod: false };
  return host === undefined ? undefined : { host: "", isPod: false };
}

export function commandPort(line: string): number | undefined {
  const [, ...ports] = portPattern.exec(line) ?? [];
  const port = ports.find(Boolean);
  return port === undefined ? undefined : Number(port);
}

function parseFramedHost(line: string): string | undefined {
  const hosts = framedHeading.exec(line)?.[2]?.match(hostWord) ?? [];
  return hosts.length === 1 ? hosts[0] : undefined;
}
