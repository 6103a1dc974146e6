import { isLoopback, isOwnHost } from "../../../../core/formats/hosts.ts";
import { containsTypedCommand, parsePromptHost } from "../../../../core/text/detect-shell-prompt.ts";
import { splitLines } from "../../../../core/text/line-and-column.ts";
import { isHeadingDecoration, parseServerHeading } from "../../../logs/repair/server-headings.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";

/** Pasted text, with the host and file that each line comes from. Line indexes start at 0. */
export class Document {
  readonly file: string;
  readonly text: string;
  #lines: readonly string[] | undefined;
  #targets: readonly (CommandTarget | undefined)[] | undefined;
  #hosts: readonly (string | undefined)[] | undefined;
  #contexts: readonly LineContext[] | undefined;
  #withoutLogLines: Document | undefined;

  constructor(file: string, text: string) {
    this.file = file;
    this.text = text;
  }

  get lines(): readonly string[] {
    this.#lines ??= splitLines(this.text);
    return this.#lines;
  }

  /** ERROR lines and all line numbers are kept. */
  get withoutLogLines(): Document {
    if (!this.#withoutLogLines) {
      const blanked = blankOutLogLines(this.text);
      // An empty string leaves the parsers no lines to scan.
      const text = /\S/.test(blanked) ? blanked : "";
      this.#withoutLogLines = text === this.text ? this : new Document(this.file, text);
    }
    return this.#withoutLogLines;
  }

  evidenceAt(index: number, quoted = this.lines[index]): Evidence {
    return evidenceAt(this.file, index, quoted);
  }

  targetAt(index: number): CommandTarget | undefined {
    this.#targets ??= this.lines.map(commandTarget);
    return this.#targets[index];
  }

  /** The host of the latest target at or above the line. */
  hostAt(index: number): string | undefined {
    let target: CommandTarget | undefined;
    this.#hosts ??= this.lines.map((_, line) => {
      target = this.targetAt(line) ?? target;
      return target?.host;
    });
    return this.#hosts[index];
  }

  contextAt(index: number): LineContext | undefined {
    this.#contexts ??= buildLineContexts(this.lines);
    return this.#contexts[index];
  }
}

export interface LineContext {
  /** Named by a prompt, a command or a heading such as "Server 2". */
  readonly host: string | undefined;
  readonly isPod: boolean;
  /** Such as "zoo.cfg" after `cat zoo.cfg`. */
  readonly path: string | undefined;
  /** The index of the heading or command that introduces the file. */
  readonly from: number;
}

const maxHeadingLength = 160;

const closingQuotes = "['\"`*)]*";
/** Captures the path in `cat /conf/zoo.cfg` or `kubectl exec zk-0 -- cat …`. */
const printCommand = new RegExp(
  `^(?:[\\s\`*"'(>+]*|.*[#$>%❯➜] ?|.*\\b(?:exec|ssh|run)\\b.* ['"]?)(?:sudo )?(?:cat|more|less|type|head|tail|vim?|nano|Get-Content) (?:-\\S+ (?:\\d+ )?)*['"\`]?([^\\s'"\`*|<>;&]+)${closingQuotes}[:：]?\\s*$`,
);
/** As in `cat > zoo.cfg <<EOF` and `cat <<'EOF' | tee zoo.cfg`. */
const hereDocument = /\b(?:cat|tee)\b(?=.*<< ?-?['"]?\w+).*?(?:>{1,2} ?|tee (?:-a )?)['"]?([^\s'"<>|]+)/;
const serverFileName =
  /(?<![\w./\\-])(?:[\w.~$@{}:\\/-]*[\\/])?(?:myid|[\w-]+(?:\.[\w-]+)*\.(?:cfg|conf|properties|dynamic(?:\.[\da-f]{1,16})?))(?![\w/\\-]|\.\w)/gi;

export const codeFencePattern = /^\s*(?:```|~~~|\{(?:code|noformat)\b|<\/?pre\b)/;

const setting = /[\w\]] ?= ?\S/;

export function buildLineContexts(lines: readonly string[]): LineContext[] {
  let context: LineContext = { host: undefined, isPod: false, path: undefined, from: 0 };
  let isFenced = false;
  return lines.map((line, from) => {
    if (codeFencePattern.test(line)) {
      if (isFenced) context = { ...context, path: undefined, from };
      isFenced = !isFenced;
    } else if (line.length <= maxHeadingLength && !setting.test(line)) {
      const path = parseShownPath(line);
      const target = parseShownHost(path === undefined ? line : line.replace(path, ""));
      if (target) context = { ...context, ...target };
      if (path !== undefined || containsTypedCommand(line)) context = { ...context, path, from };
    }
    return context;
  });
}

export function showsFile(line: string): boolean {
  return line.length <= maxHeadingLength && (printCommand.test(line) || hereDocument.test(line));
}

function parseShownPath(line: string): string | undefined {
  const argument = (printCommand.exec(line) ?? hereDocument.exec(line))?.[1];
  if (argument !== undefined) return argument;
  const [name, ...others] = line.match(serverFileName) ?? [];
  if (name === undefined || others.length > 0) return undefined;
  const rest = line.replace(name, " ").replace(/==+/g, " ");
  return isHeadingDecoration(rest) || parseServerHeading(rest) !== undefined ? name : undefined;
}

/** A bare number is the content of a myid file, not a host. */
function parseShownHost(line: string): CommandTarget | undefined {
  if (/^\W*\d*\W*$/.test(line)) return undefined;
  const target = commandTarget(line);
  if (target) return target;
  const [, pod, host] = /^(pod\/)?(.+)$/.exec(parseServerHeading(line) ?? "") ?? [];
  return host === undefined ? undefined : { host, isPod: pod !== undefined };
}

const logLineMarkers = [" - INFO  [", " - WARN  [", " - DEBUG [", " - TRACE [", "\tat "];
/** Keeps the start of a logged list of `server.N` lines, which could otherwise be mistaken for a zoo.cfg. */
const memberList = /\bserver\.\d+=/;

const kafkaLogLine = /^\[\d{4}-[\d :-]+,\d{3}\] (?:INFO|WARN|DEBUG|TRACE) /;
/** At each start, the broker logs its hundreds of settings, one per line. */
const kafkaSetting = /^\t[a-z]+(?:\.[a-z]+)+ = /;
/** The broker logs its connect string. */
const addressList = /:\d{2,5}, ?[\w.-]+:\d/;
/** Since Java 9, as in `[2026-11-22T10:00:00.000+0000][gc,heap]` or `[0.003s][info][gc]`. Prompts and `dmesg` can begin alike. */
const gcLogLine = /^(?:\[\d[\dT:.,+-]*s?\])+(?:\[(?:info|debug|trace) *\])?\[(?:gc|safepoint)\b/;
const gcPause = /\bPause |\bstopped: /;

function isOnlyLogLine(line: string): boolean {
  if (gcLogLine.test(line)) return !gcPause.test(line);
  const isKafkaLine = (kafkaLogLine.test(line) || kafkaSetting.test(line)) && !addressList.test(line);
  return (isKafkaLine || logLineMarkers.some((marker) => line.includes(marker))) && !memberList.test(line);
}

/** Speeds up the search for command output in a long log. Keeps ERROR lines. */
export function blankOutLogLines(text: string): string {
  let result = "";
  let copiedUpTo = 0;
  for (let start = 0; start < text.length;) {
    const next = text.indexOf("\n", start);
    const end = next < 0 ? text.length : next;
    const line = text.slice(start, end);
    if (isOnlyLogLine(line)) {
      result += text.slice(copiedUpTo, start);
      copiedUpTo = end;
    }
    start = end + 1;
  }
  return copiedUpTo === 0 ? text : result + text.slice(copiedUpTo);
}

/** The host or pod of a command, prompt or heading, and so of the output below it. */
export interface CommandTarget {
  /** Undefined for a local machine without a name, such as localhost. */
  readonly host: string | undefined;
  readonly isPod: boolean;
}

/** As in `echo srvr | nc zk1 2181`, `FourLetterWordMain zk1 2181 srvr` and `curl http://zk1:8080/…`. */
const networkCommand =
  /\b(?:nc|ncat|telnet) (?:-\S+ (?:\d+ )?)*(\S+) \d+|\bFourLetterWordMain +(\S+) +\d+|\bcurl\b.*?https?:\/\/(?:[^@/\s]*@)?([^:/\s]+)/;
/** As in `kubectl exec zk-0 -- …`, `docker exec zoo1 …` and `ssh zk2 …`. The name must end with a number. */
const remoteCommand = /\b(kubectl|oc|docker|podman|ssh)\b[^|]*? ((?:[a-z][\w.-]*-)?[a-z]*\d+)(?= |$)/i;
/** After `kubectl exec`, the pod's name needs no number. */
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
function isGenericName(host: string): boolean {
  return isLoopback(host) || /^\d{1,3}$/.test(host);
}

export function commandTarget(line: string): CommandTarget | undefined {
  const [, ...hosts] = networkCommand.exec(line) ?? [];
  const host = hosts.find(Boolean);
  if (host !== undefined && !isOwnHost(host) && !host.startsWith("$")) return { host, isPod: false };
  const pod = kubectlExec.exec(line)?.[1];
  if (pod !== undefined) return { host: pod, isPod: true };
  const [, by, name] = remoteCommand.exec(line) ?? [];
  if (name !== undefined) return { host: name, isPod: by === "kubectl" || by === "oc" };
  const named =
    parsePromptHost(line) ??
    [heading, echoedHeading, ansibleHeading].map((one) => one.exec(line)?.[1]).find(Boolean) ??
    parseFramedHost(line);
  if (named !== undefined) return { host: isGenericName(named) ? undefined : named, isPod: false };
  return host === undefined ? undefined : { host: undefined, isPod: false };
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
