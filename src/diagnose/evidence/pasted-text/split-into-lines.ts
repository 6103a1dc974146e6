/** Splits a pasted text into lines, and works out which host and file each line comes from. */
import { isHeadingDecoration, parseServerHeading } from "../../../logs/repair/server-headings.ts";
import { containsTypedCommand } from "../../../text/detect-shell-prompt.ts";
import { splitLines } from "../../../text/line-and-column.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import { type CommandTarget, commandTarget } from "./command-host.ts";

/**
 * Text that a user pasted, such as a terminal session, with the host and file that each line comes from. Line indexes
 * start at 0.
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

  /**
   * A copy of this document in which most of ZooKeeper's log lines are replaced by empty lines. ERROR lines are kept.
   * Line numbers stay the same.
   */
  get withoutLogLines(): Document {
    if (!this.#withoutLogLines) {
      const blanked = blankOutLogLines(this.text);
      // If blanking out the log lines left only whitespace, use an empty string. The parsers then have no lines to
      // scan.
      const text = /\S/.test(blanked) ? blanked : "";
      this.#withoutLogLines = text === this.text ? this : new Document(this.file, text);
    }
    return this.#withoutLogLines;
  }

  /**
   * Returns the line at `index` as evidence for a finding. Pass `quoted` to show other text, such as only a part of the
   * line.
   */
  evidenceAt(index: number, quoted = this.lines[index]): Evidence {
    return evidenceAt(this.file, index, quoted);
  }

  /** Returns the host name in the line at `index`, if any. Example: "zk1" in a shell prompt, a heading or `ssh zk1`. */
  targetAt(index: number): CommandTarget | undefined {
    this.#targets ??= this.lines.map(commandTarget);
    return this.#targets[index];
  }

  /** Returns the most recent host name at or above the line `index`, or "" if there is none. */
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
  /**
   * The host that the line comes from, as named by a prompt, a command or a heading such as "Server 2". Empty if
   * unknown.
   */
  readonly host: string;
  readonly isPod: boolean;
  /** The path of the pasted file that this line belongs to, such as "zoo.cfg" after `cat zoo.cfg`. Empty if unknown. */
  readonly path: string;
  /** The index of the line that introduces the pasted file: a heading, or a command such as `cat zoo.cfg`. */
  readonly from: number;
}

const maxHeadingLength = 160;

const closingQuotes = "['\"`*)]*";
/**
 * Matches a command that prints a file, such as `cat /conf/zoo.cfg` or `kubectl exec zk-0 -- cat …`, and captures the
 * path.
 */
const printCommand = new RegExp(
  `^(?:[\\s\`*"'(>+]*|.*[#$>%❯➜] ?|.*\\b(?:exec|ssh|run)\\b.* ['"]?)(?:sudo )?(?:cat|more|less|type|head|tail|vim?|nano|Get-Content) (?:-\\S+ (?:\\d+ )?)*['"\`]?([^\\s'"\`*|<>;&]+)${closingQuotes}[:：]?\\s*$`,
);
/** Matches `cat > zoo.cfg <<EOF` and `tee zoo.cfg <<'EOF'`. The lines below are the content of the file. */
const hereDocument = /\b(?:cat|tee)\b(?=.*<< ?-?['"]?\w+).*?(?:>{1,2} ?|tee (?:-a )?)['"]?([^\s'"<>|]+)/;
/** Matches file names such as myid, zoo.cfg and zookeeper.properties. */
const serverFileName =
  /(?<![\w./\\-])(?:[\w.~$@{}:\\/-]*[\\/])?(?:myid|[\w-]+(?:\.[\w-]+)*\.(?:cfg|conf|properties|dynamic(?:\.[\da-f]{1,16})?))(?![\w/\\-]|\.\w)/gi;

/** Matches the start or end of a code block in Markdown, Jira or HTML. */
export const codeFencePattern = /^\s*(?:```|~~~|\{(?:code|noformat)\b|<\/?pre\b)/;

/** Matches a configuration line of the form `key=value`. */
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

/** Returns the file path in a command such as `cat zoo.cfg`, or in a heading such as `== zoo.cfg ==`. */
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
/** Matches a log line that starts a multi-line list of `server.N` entries, which could be mistaken for a zoo.cfg. */
const memberList = /\bserver\.\d+=/;

/**
 * Replaces most of ZooKeeper's log lines with empty lines, but keeps ERROR lines. This speeds up the search for command
 * output in a long log.
 */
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
