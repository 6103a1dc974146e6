/** A pasted text, split into lines once, with the host and the file that each line belongs to. */
import { isHeadingDecoration, parseServerHeading } from "../../../logs/repair/server-name-headings.ts";
import { splitLines } from "../../../text/lines.ts";
import { containsTypedCommand } from "../../../text/shell-prompt.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/repeated-log-message.ts";
import { type CommandTarget, commandTarget } from "./host-from-shell-command.ts";

/**
 * A pasted text with its lines, and the host and file of each line. These are computed on first use and shared by all
 * readers. Line indexes start at 0.
 */
export class Document {
  readonly file: string;
  readonly text: string;
  #lines: readonly string[] | undefined;
  #targets: readonly (CommandTarget | undefined)[] | undefined;
  #hosts: readonly string[] | undefined;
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

  /** A copy of this document in which ZooKeeper's log lines are replaced by empty lines. Line numbers stay the same. */
  get withoutLogLines(): Document {
    if (!this.#withoutLogLines) {
      const blanked = blankOutLogLines(this.text);
      // If only empty lines remain, use an empty text, so that the readers have no lines to scan.
      const text = /\S/.test(blanked) ? blanked : "";
      this.#withoutLogLines = text === this.text ? this : new Document(this.file, text);
    }
    return this.#withoutLogLines;
  }

  /** Returns a line as evidence. `quoted` replaces the text of the line, for example with a part of it. */
  evidenceAt(index: number, quoted = this.lines[index]): Evidence {
    return evidenceAt(this.file, index, quoted);
  }

  /**
   * Returns the host named on the line at `index`, in a prompt, a heading or a command such as `ssh`. Earlier lines are
   * not considered.
   */
  targetAt(index: number): CommandTarget | undefined {
    this.#targets ??= this.lines.map(commandTarget);
    return this.#targets[index];
  }

  /** Returns the host last named in this line or above it, or "" if there is none. */
  hostAt(index: number): string {
    let host = "";
    this.#hosts ??= this.lines.map((_, line) => {
      host = this.targetAt(line)?.host ?? host;
      return host;
    });
    return this.#hosts[index] ?? "";
  }

  /**
   * Returns which file and host the line at `index` comes from, for example after `cat zoo.cfg` in a terminal session.
   */
  contextAt(index: number): LineContext | undefined {
    this.#contexts ??= buildLineContexts(this.lines);
    return this.#contexts[index];
  }
}

export interface LineContext {
  /** The host, or "" if none is named. Unlike `Document.hostAt`, this also accepts headings such as "Server 2". */
  readonly host: string;
  /** Whether `host` is the name of a Kubernetes pod. */
  readonly isPod: boolean;
  /** The file that a command or a heading names, or "" if there is none. */
  readonly path: string;
  /**
   * The index of the command or heading that introduces the file. This value identifies the file within the document.
   */
  readonly from: number;
}

const maxHeadingLength = 160;

const closingQuotes = "['\"`*)]*";
/** Matches `cat /conf/zoo.cfg`: bare, in markup, at a prompt, or run remotely (`kubectl exec zk-0 -- cat …`). */
const printCommand = new RegExp(
  `^(?:[\\s\`*"'(>+]*|.*[#$>%❯➜] ?|.*\\b(?:exec|ssh|run)\\b.* ['"]?)(?:sudo )?(?:cat|more|less|type|head|tail|vim?|nano|Get-Content) (?:-\\S+ (?:\\d+ )?)*['"\`]?([^\\s'"\`*|<>;&]+)${closingQuotes}[:：]?\\s*$`,
);
/** Matches `cat > zoo.cfg <<EOF` and `tee zoo.cfg <<'EOF'`. The lines below are the content of the file. */
const hereDocument = /\b(?:cat|tee)\b(?=.*<< ?-?['"]?\w+).*?(?:>{1,2} ?|tee (?:-a )?)['"]?([^\s'"<>|]+)/;
/** Matches the name of a file that a server reads. */
const serverFileName =
  /(?<![\w./\\-])(?:[\w.~$@{}:\\/-]*[\\/])?(?:myid|[\w-]+(?:\.[\w-]+)*\.(?:cfg|conf|properties|dynamic(?:\.[\da-f]{1,16})?))(?![\w/\\-]|\.\w)/gi;

/** Matches the code fences of issue trackers. A closing fence ends the file that is being shown. */
export const codeFencePattern = /^\s*(?:```|~~~|\{(?:code|noformat)\b|<\/?pre\b)/;

/** Matches a `key=value` line, which must not be mistaken for a heading even if its value names a file or a host. */
const setting = /[\w\]] ?= ?\S/;

/** Returns the file and the host that each line belongs to. */
export function buildLineContexts(lines: readonly string[]): LineContext[] {
  let context: LineContext = { host: "", isPod: false, path: "", from: 0 };
  let isFenced = false;
  return lines.map((line, from) => {
    if (codeFencePattern.test(line)) {
      if (isFenced) context = { ...context, path: "", from };
      isFenced = !isFenced;
    } else if (line.length <= maxHeadingLength && !setting.test(line)) {
      const path = parseShownPath(line);
      const target = parseShownHost(path === undefined ? line : line.replace(path, ""));
      if (target) context = { ...context, ...target };
      if (path !== undefined || containsTypedCommand(line)) context = { ...context, path: path ?? "", from };
    }
    return context;
  });
}

/** Returns whether a line is a command that prints or writes a file. */
export function showsFile(line: string): boolean {
  return line.length <= maxHeadingLength && (printCommand.test(line) || hereDocument.test(line));
}

/** Returns the file whose content follows this command or heading. */
function parseShownPath(line: string): string | undefined {
  const argument = (printCommand.exec(line) ?? hereDocument.exec(line))?.[1];
  if (argument !== undefined) return argument;
  const [name, ...others] = line.match(serverFileName) ?? [];
  if (name === undefined || others.length > 0) return undefined;
  const rest = line.replace(name, " ").replace(/==+/g, " ");
  return isHeadingDecoration(rest) || parseServerHeading(rest) !== undefined ? name : undefined;
}

/** Returns the host that a line names. A bare number is the content of a myid file, not a host. */
function parseShownHost(line: string): CommandTarget | undefined {
  if (/^\W*\d*\W*$/.test(line)) return undefined;
  const target = commandTarget(line);
  if (target) return target;
  const [, pod, host] = /^(pod\/)?(.+)$/.exec(parseServerHeading(line) ?? "") ?? [];
  return host === undefined ? undefined : { host, isPod: pod !== undefined };
}

/** Strings that occur in ZooKeeper's log lines and in Java stack frames. */
const logLineMarkers = [" - INFO  [", " - WARN  [", " - DEBUG [", " - TRACE [", "\tat "];
/**
 * Matches the start of a server list in a log line. Such a line is not blanked out, because the rest of the list would
 * then look like a zoo.cfg.
 */
const memberList = /\bserver\.\d+=/;

/** Replaces ZooKeeper's log lines with empty lines. This speeds up the readers that only look for command output. */
export function blankOutLogLines(text: string): string {
  let result = "";
  let copiedUpTo = 0;
  for (let start = 0; start < text.length; ) {
    const next = text.indexOf("\n", start);
    const end = next < 0 ? text.length : next;
    const line = text.slice(start, end);
    if (logLineMarkers.some((marker) => line.includes(marker)) && !memberList.test(line)) {
      result += text.slice(copiedUpTo, start);
      copiedUpTo = end;
    }
    start = end + 1;
  }
  return copiedUpTo === 0 ? text : result + text.slice(copiedUpTo);
}
