/** Finds files inside a longer text. Users paste configurations into issues and emails, next to their logs. */

import { containsFullPrompt } from "../../../text/detect-shell-prompt.ts";
import { splitLines } from "../../../text/line-and-column.ts";
import { readPrintedMyids } from "./myid-file-contents.ts";
import { buildLineContexts, codeFencePattern, type Document, type LineContext, showsFile } from "./split-into-lines.ts";

export interface EmbeddedFile {
  readonly kind: "config" | "compose" | "manifest" | "myid";
  /** The line (counted from 1) of the pasted text at which this embedded file starts. */
  readonly line: number;
  /**
   * The content of the embedded file. Except for a myid file, empty lines are added at the top, so that its line
   * numbers match those of the pasted text.
   */
  readonly text: string;
  /** Where a pasted zoo.cfg comes from: its host and path, taken from a line above it such as `ssh zk1 cat zoo.cfg`. */
  readonly shown?: LineContext;
  /** The host that a pasted myid file comes from, or "" if the text names no host. Set only for myid files. */
  readonly host?: string;
}

/** Matches markup for a code block in Markdown, Jira or HTML, such as `{code}` or `<pre>`. */
const codeMarkup = /^[ \t>]*(?:```|~~~|\{(?:code|noformat)\b|<pre\b)/m;
const logLine = /\[myid[:=]\d*\]|^[ \t[]*\d{4}-\d\d-\d\d .{0,200}\b(?:INFO|WARN|ERROR)\b/m;

/** Returns whether the input contains Markdown or Jira code blocks, log lines, or commands such as `cat zoo.cfg`. */
export function hasSurroundingText(text: string): boolean {
  return looksPasted(text) || splitLines(text).some(showsFile);
}

/** Returns whether a text contains code blocks, log lines or shell prompts. A plain shell script has none of these. */
export function looksPasted(text: string): boolean {
  return codeMarkup.test(text) || logLine.test(text) || containsFullPrompt(text);
}

/** Returns whether a text contains several configurations, such as those of all servers of an ensemble. */
export function hasMultipleConfigs(text: string): boolean {
  return findConfigs(stripLinePrefixes(splitLines(text))).length > 1;
}

const setting = /^\s*([A-Za-z][\w.-]*)\s*=\s*\S/;
const commonKey = /^(?:server\.\d+|clientPort|dataDir|tickTime|initLimit|syncLimit|dynamicConfigFile)$/;
/** Keys that occur once per configuration. A second occurrence starts the next configuration. */
const uniqueKey = /^(?:clientPort|dataDir|tickTime)$/;
/**
 * Minimum number of typical settings, such as `dataDir`, for pasted text to count as a zoo.cfg. Fewer are enough if a
 * file name or host name above the text marks it as a configuration.
 */
const minSettings = 3;

export function findEmbeddedFiles(document: Document): EmbeddedFile[] {
  const lines = stripLinePrefixes(document.lines);
  const compose = findYamlBlocks(lines, /^(\s*)services\s*:\s*$/, "compose");
  const manifests = findYamlBlocks(lines, /^(\s*)apiVersion\s*:/, "manifest");
  // Use the original lines here. `stripLinePrefixes` would mistake the server ids 1, 2, 3 for line numbers.
  const myids = readPrintedMyids(document).map((one): EmbeddedFile => ({ kind: "myid", ...one }));
  return [...findConfigs(lines), ...compose, ...manifests, ...myids];
}

/** Matches the first line of a log message that lists the servers, one `server.N=…` per line. */
const memberListMessage = /^[\s#]*[^\s#].*\bserver\.\d+=/;

/** Removes line numbers, and the `>` of a quoted email or of a shell's continuation prompt. */
function stripLinePrefixes(lines: readonly string[]): string[] {
  return stripLineNumbers(lines.map((line) => line.replace(/^(?:> ?)+/, "")));
}

/** Removes the line numbers that `cat -n` and editors add. */
function stripLineNumbers(lines: readonly string[]): string[] {
  const numbered = lines.map((line) => /^\s*(\d+)(?:\t| {2}|$)(.*)$/.exec(line));
  const numberAt = (at: number) => Number(numbered[at]?.[1] ?? Number.NaN);
  return lines.map((line, at) => {
    const isConsecutive = numberAt(at) === numberAt(at - 1) + 1 || numberAt(at) + 1 === numberAt(at + 1);
    return isConsecutive ? (numbered[at]?.[2] as string) : line;
  });
}

/** Matches a line such as `server.2=zk2:2888:3888:participant`, which servers log since 3.5. */
const loggedMember = /^(?:server\.\d+=\S+:(?:participant|observer)(?:;\S+)?|version=[\da-f]+\)?)?\s*$/;

const nearLines = 3;

/** Matches the name of a configuration file, such as zoo.cfg. */
const configName = /\.(?:cfg|conf|properties|dynamic(?:\.[\da-f]{1,16})?)$/;

/** Finds blocks of consecutive zoo.cfg settings. A block may include comments and empty lines. */
function findConfigs(lines: readonly string[]): EmbeddedFile[] {
  const configs: EmbeddedFile[] = [];
  const contexts = buildLineContexts(lines);
  let keys: string[] = [];
  let from = 0;
  const end = (to: number) => {
    const context = contexts[from];
    // True if the pasted zoo.cfg settings are the only content of a code block, and the text above names their host.
    // Fewer settings are then enough to recognize a zoo.cfg.
    const fillsCodeBlock =
      context !== undefined &&
      context.host !== "" &&
      codeFencePattern.test(lines[from - 1] ?? "") &&
      codeFencePattern.test(lines[to] ?? "");
    const requiredSettings = configName.test(context?.path ?? "") ? 1 : fillsCodeBlock ? minSettings - 1 : minSettings;
    const isConfig =
      keys.filter((key) => commonKey.test(key)).length >= requiredSettings && !belongsToMemberList(lines, from, to);
    if (isConfig) configs.push({ ...extractFile("config", lines, from, to, 0), ...(context && { shown: context }) });
    keys = [];
  };
  for (const [at, line] of lines.entries()) {
    // End the current zoo.cfg at a heading such as `# zk2/zoo.cfg`, even though the heading looks like a comment.
    if (contexts[at]?.from === at) end(at);
    const key = setting.exec(line)?.[1];
    if (key === undefined) {
      if (!/^\s*(?:#.*)?$/.test(line)) end(at);
      continue;
    }
    if (uniqueKey.test(key) && keys.includes(key)) end(at);
    if (keys.length === 0) from = at;
    // Count every `server.N` on the line. A user may have written all servers on one line by mistake.
    keys.push(...(key.startsWith("server.") ? (line.match(/\bserver\.\d+(?=\s*=)/g) ?? [key]) : [key]));
  }
  end(lines.length);
  return configs;
}

/** Returns whether the `server.N` lines between `from` and `to` belong to a log message rather than a zoo.cfg. */
function belongsToMemberList(lines: readonly string[], from: number, to: number): boolean {
  // A server can log its member list as one message with several `server.N` lines. Collect the non-empty lines above
  // the `server.N` lines, to look for the start of such a message.
  const above = lines.slice(0, from).filter((line) => /\S/.test(line));
  // A pasted log can start in the middle of a message that lists the members. The text then begins with `server.N`
  // lines, directly followed by the next log line.
  if (
    above.length === 0 &&
    logLine.test(lines[to] ?? "") &&
    lines.slice(from, to).every((line) => loggedMember.test(line))
  )
    return true;
  return [...above.slice(-nearLines), lines[to] ?? ""].some((line) => memberListMessage.test(line));
}

/** Finds YAML files in pasted text by a top-level key such as `services:`. */
function findYamlBlocks(lines: readonly string[], key: RegExp, kind: "compose" | "manifest"): EmbeddedFile[] {
  return lines.flatMap((line, at) => {
    const indent = key.exec(line)?.[1]?.length;
    if (indent === undefined) return [];
    const isPart = (one: string | undefined) =>
      one !== undefined &&
      (/^\s*$/.test(one) || (/^\s*$/.test(one.slice(0, indent)) && /^(?:[\w.-]+\s*:|\s|#|- )/.test(one.slice(indent))));
    let [from, to] = [at, at + 1];
    while (isPart(lines[from - 1])) from--;
    while (isPart(lines[to])) to++;
    return [extractFile(kind, replaceTabs(lines), from, to, indent)];
  });
}

/** Replaces tab indentation, which YAML forbids, with the indentation of a neighbouring line. */
function replaceTabs(lines: readonly string[]): string[] {
  const indentOf = (line = "") => /^ */.exec(line)?.[0] ?? "";
  return lines.map((line, at) => {
    if (!/^ *\t/.test(line)) return line;
    const above = lines[at - 1] ?? "";
    return indentOf(/:\s*$/.test(above) ? lines[at + 1] : above) + line.trimStart();
  });
}

function extractFile(
  kind: EmbeddedFile["kind"],
  lines: readonly string[],
  from: number,
  to: number,
  indent: number,
): EmbeddedFile {
  const own = lines.slice(from, to).map((line) => line.slice(indent));
  return { kind, line: from + 1, text: "\n".repeat(from) + own.join("\n") };
}
