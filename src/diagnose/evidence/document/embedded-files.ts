/** Configurations within a longer text: people paste them into issues and mails, beside their logs. */

import { splitLines } from "../../../text/lines.ts";
import { containsFullPrompt } from "../../../text/shell-prompt.ts";
import { buildLineContexts, codeFencePattern, type Document, type LineContext, showsFile } from "./document.ts";
import { readPrintedMyids } from "./printed-myids.ts";

export interface EmbeddedFile {
  readonly kind: "config" | "compose" | "manifest" | "myid";
  /** 1-based, where it begins. */
  readonly line: number;
  /** With an empty line for each one before it, so that its own keep their numbers. */
  readonly text: string;
  /** Of a configuration: how the text calls it, and where. */
  readonly shown?: LineContext;
  /** Of a myid file: where it is shown, "" where nothing says. */
  readonly host?: string;
}

/** How issue trackers mark what is code, and how lines of a server's log begin. */
const marks = /^[ \t>]*(?:```|~~~|\{(?:code|noformat)\b|<pre\b)/m;
const logged = /\[myid[:=]\d*\]|^[ \t[]*\d{4}-\d\d-\d\d .{0,200}\b(?:INFO|WARN|ERROR)\b/m;

/** Whether there is more in a text than a configuration. */
export function hasSurroundingText(text: string): boolean {
  return marks.test(text) || logged.test(text) || containsFullPrompt(text) || splitLines(text).some(showsFile);
}

/** Whether a text has several configurations, one below the other, as of the servers of an ensemble. */
export function hasMultipleConfigs(text: string): boolean {
  return settingsIn(linesOf(splitLines(text))).length > 1;
}

const setting = /^\s*([A-Za-z][\w.-]*)\s*=\s*\S/;
const known = /^(?:server\.\d+|clientPort|dataDir|tickTime|initLimit|syncLimit|dynamicConfigFile)$/;
/** What a configuration has once: with the second one another begins. */
const single = /^(?:clientPort|dataDir|tickTime)$/;
/** Fewer lines of a zoo.cfg are a sentence about it. */
const fewest = 3;

export function findEmbeddedFiles(document: Document): EmbeddedFile[] {
  const lines = linesOf(document.lines);
  const compose = yamlIn(lines, /^(\s*)services\s*:\s*$/, "compose");
  const manifests = yamlIn(lines, /^(\s*)apiVersion\s*:/, "manifest");
  // Ids that follow each other are no numbers of lines.
  const myids = readPrintedMyids(document).map((one): EmbeddedFile => ({ kind: "myid", ...one }));
  return [...settingsIn(lines), ...compose, ...manifests, ...myids];
}

/** A message that begins to list the members, the first behind its text; each of the others has a line of its own. */
const listed = /^[\s#]*[^\s#].*\bserver\.\d+=/;

/** Without what a mail, or a shell that waits for more of a text, puts before lines. */
function linesOf(lines: readonly string[]): string[] {
  return unnumbered(lines.map((line) => line.replace(/^(?:> ?)+/, "")));
}

/** Without the numbers that `cat -n` and editors put before lines. */
function unnumbered(lines: readonly string[]): string[] {
  const numbered = lines.map((line) => /^\s*(\d+)(?:\t| {2}|$)(.*)$/.exec(line));
  const numberAt = (at: number) => Number(numbered[at]?.[1] ?? Number.NaN);
  return lines.map((line, at) => {
    const isOne = numberAt(at) === numberAt(at - 1) + 1 || numberAt(at) + 1 === numberAt(at + 1);
    return isOne ? (numbered[at]?.[2] as string) : line;
  });
}

/** As servers write them, from 3.5. */
const member = /^(?:server\.\d+=\S+:(?:participant|observer)(?:;\S+)?|version=[\da-f]+\)?)?\s*$/;

const nearLines = 3;

/** What is called so is a configuration, however short. */
const configName = /\.(?:cfg|conf|properties|dynamic(?:\.[\da-f]{1,16})?)$/;

/** Lines of a zoo.cfg that follow each other; comments and empty lines may be between. */
function settingsIn(lines: readonly string[]): EmbeddedFile[] {
  const passages: EmbeddedFile[] = [];
  const shown = buildLineContexts(lines);
  let keys: string[] = [];
  let from = 0;
  const end = (to: number) => {
    const own = shown[from];
    // All that a host has in a fence of its own is its list of members, however short.
    const isWhole =
      own !== undefined &&
      own.host !== "" &&
      codeFencePattern.test(lines[from - 1] ?? "") &&
      codeFencePattern.test(lines[to] ?? "");
    const enough = configName.test(own?.path ?? "") ? 1 : isWhole ? fewest - 1 : fewest;
    const isConfig = keys.filter((key) => known.test(key)).length >= enough && !isListed(lines, from, to);
    if (isConfig) passages.push({ ...passage("config", lines, from, to, 0), ...(own && { shown: own }) });
    keys = [];
  };
  for (const [at, line] of lines.entries()) {
    // What names the next file may look like a comment.
    if (shown[at]?.from === at) end(at);
    const key = setting.exec(line)?.[1];
    if (key === undefined) {
      if (!/^\s*(?:#.*)?$/.test(line)) end(at);
      continue;
    }
    if (single.test(key) && keys.includes(key)) end(at);
    if (keys.length === 0) from = at;
    // Several of them on one line are a mistake to be told.
    keys.push(...(key.startsWith("server.") ? (line.match(/\bserver\.\d+(?=\s*=)/g) ?? [key]) : [key]));
  }
  end(lines.length);
  return passages;
}

/** Whether lines belong to a message about the members, above them or, where the newest line comes first, below. */
function isListed(lines: readonly string[], from: number, to: number): boolean {
  // An empty line may be between, or a part of a line that was broken.
  const above = lines.slice(0, from).filter((line) => /\S/.test(line));
  // A log that begins within such a message.
  if (above.length === 0 && logged.test(lines[to] ?? "") && lines.slice(from, to).every((line) => member.test(line)))
    return true;
  return [...above.slice(-nearLines), lines[to] ?? ""].some((line) => listed.test(line));
}

/** The lines around one such as `services:` that are indented as far, or farther: a docker-compose file, or a manifest. */
function yamlIn(lines: readonly string[], key: RegExp, kind: "compose" | "manifest"): EmbeddedFile[] {
  return lines.flatMap((line, at) => {
    const indent = key.exec(line)?.[1]?.length;
    if (indent === undefined) return [];
    const isPart = (one: string | undefined) =>
      one !== undefined &&
      (/^\s*$/.test(one) || (/^\s*$/.test(one.slice(0, indent)) && /^(?:[\w.-]+\s*:|\s|#|- )/.test(one.slice(indent))));
    let [from, to] = [at, at + 1];
    while (isPart(lines[from - 1])) from--;
    while (isPart(lines[to])) to++;
    return [passage(kind, withoutTabs(lines), from, to, indent)];
  });
}

/** YAML has no tabs: where an editor has put one, the line stands with its neighbours. */
function withoutTabs(lines: readonly string[]): string[] {
  const blanksOf = (line = "") => /^ */.exec(line)?.[0] ?? "";
  return lines.map((line, at) => {
    if (!/^ *\t/.test(line)) return line;
    const above = lines[at - 1] ?? "";
    return blanksOf(/:\s*$/.test(above) ? lines[at + 1] : above) + line.trimStart();
  });
}

function passage(
  kind: EmbeddedFile["kind"],
  lines: readonly string[],
  from: number,
  to: number,
  indent: number,
): EmbeddedFile {
  const own = lines.slice(from, to).map((line) => line.slice(indent));
  return { kind, line: from + 1, text: "\n".repeat(from) + own.join("\n") };
}
