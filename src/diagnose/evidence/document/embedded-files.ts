/** Finds files inside a longer text. Users paste configurations into issues and emails, next to their logs. */

import { splitLines } from "../../../text/lines.ts";
import { containsFullPrompt } from "../../../text/shell-prompt.ts";
import { buildLineContexts, codeFencePattern, type Document, type LineContext, showsFile } from "./document.ts";
import { readPrintedMyids } from "./printed-myids.ts";

export interface EmbeddedFile {
  readonly kind: "config" | "compose" | "manifest" | "myid";
  /** The number of the file's first line in the surrounding text, starting at 1. */
  readonly line: number;
  /** The content, preceded by empty lines so that its lines keep their numbers. */
  readonly text: string;
  /** For a configuration, the path and the host that the surrounding text names. */
  readonly shown?: LineContext;
  /** For a myid file, its host, or "" if the host is not named. */
  readonly host?: string;
}

/** Matches the code markup of issue trackers. */
const codeMarkup = /^[ \t>]*(?:```|~~~|\{(?:code|noformat)\b|<pre\b)/m;
const logLine = /\[myid[:=]\d*\]|^[ \t[]*\d{4}-\d\d-\d\d .{0,200}\b(?:INFO|WARN|ERROR)\b/m;

/** Returns whether a text contains markup, log lines or commands, and so is more than one plain file. */
export function hasSurroundingText(text: string): boolean {
  return looksPasted(text) || splitLines(text).some(showsFile);
}

/** Returns whether a text contains markup, log lines or shell prompts. Commands in a script do not count. */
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
/** The number of common settings that a pasted zoo.cfg must have. Fewer are probably just quoted in a sentence. */
const minSettings = 3;

export function findEmbeddedFiles(document: Document): EmbeddedFile[] {
  const lines = stripLinePrefixes(document.lines);
  const compose = findYamlBlocks(lines, /^(\s*)services\s*:\s*$/, "compose");
  const manifests = findYamlBlocks(lines, /^(\s*)apiVersion\s*:/, "manifest");
  // Pass the document with its line prefixes, because ids such as 1, 2, 3 would be stripped as line numbers.
  const myids = readPrintedMyids(document).map((one): EmbeddedFile => ({ kind: "myid", ...one }));
  return [...findConfigs(lines), ...compose, ...manifests, ...myids];
}

/** Matches a log message that ends with the first line of a member list. The other members follow on their own lines. */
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

/** Matches a line of a member list as servers log it since 3.5. */
const loggedMember = /^(?:server\.\d+=\S+:(?:participant|observer)(?:;\S+)?|version=[\da-f]+\)?)?\s*$/;

const nearLines = 3;

/** Matches the file names of configurations. Under such a name, a single setting counts as a configuration. */
const configName = /\.(?:cfg|conf|properties|dynamic(?:\.[\da-f]{1,16})?)$/;

/** Finds runs of zoo.cfg settings. Comments and empty lines may be between them. */
function findConfigs(lines: readonly string[]): EmbeddedFile[] {
  const configs: EmbeddedFile[] = [];
  const shown = buildLineContexts(lines);
  let keys: string[] = [];
  let from = 0;
  const end = (to: number) => {
    const own = shown[from];
    // If the settings fill a code block below a host name, one setting fewer is enough.
    const isWhole =
      own !== undefined &&
      own.host !== "" &&
      codeFencePattern.test(lines[from - 1] ?? "") &&
      codeFencePattern.test(lines[to] ?? "");
    const enough = configName.test(own?.path ?? "") ? 1 : isWhole ? minSettings - 1 : minSettings;
    const isConfig =
      keys.filter((key) => commonKey.test(key)).length >= enough && !belongsToMemberList(lines, from, to);
    if (isConfig) configs.push({ ...extractFile("config", lines, from, to, 0), ...(own && { shown: own }) });
    keys = [];
  };
  for (const [at, line] of lines.entries()) {
    // End the configuration at the heading of the next file, which may look like a comment.
    if (shown[at]?.from === at) end(at);
    const key = setting.exec(line)?.[1];
    if (key === undefined) {
      if (!/^\s*(?:#.*)?$/.test(line)) end(at);
      continue;
    }
    if (uniqueKey.test(key) && keys.includes(key)) end(at);
    if (keys.length === 0) from = at;
    // Count every `server.N` on the line, so that a list that was wrongly written on one line still counts as a
    // configuration.
    keys.push(...(key.startsWith("server.") ? (line.match(/\bserver\.\d+(?=\s*=)/g) ?? [key]) : [key]));
  }
  end(lines.length);
  return configs;
}

/**
 * Returns whether these lines are the rest of a server list that a log message began, and so are not a zoo.cfg. In a
 * reversed log, that message is below them.
 */
function belongsToMemberList(lines: readonly string[], from: number, to: number): boolean {
  // Look a few lines up, because empty lines or the rest of a wrapped line may follow the log message.
  const above = lines.slice(0, from).filter((line) => /\S/.test(line));
  // The lines also belong to a log message if the text begins with them and a log line follows.
  if (
    above.length === 0 &&
    logLine.test(lines[to] ?? "") &&
    lines.slice(from, to).every((line) => loggedMember.test(line))
  )
    return true;
  return [...above.slice(-nearLines), lines[to] ?? ""].some((line) => memberListMessage.test(line));
}

/** Finds the YAML around a key such as `services:`: all adjacent lines that are indented at least as far as the key. */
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
