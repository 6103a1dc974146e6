/** Myid files as a terminal shows them: one, or those of several hosts by one command. */
import { translateOsMessages } from "../../../logs/os-messages/chinese.ts";
import { parsePromptCommand } from "../../../text/shell-prompt.ts";
import { showsMissingMyid } from "../config/myid.ts";
import { commandTarget } from "./command-target.ts";
import type { Document } from "./document.ts";
import { parseShellLoop, type ShellLoop } from "./shell-loops.ts";

export interface PrintedMyid {
  /** 1-based. */
  readonly line: number;
  /** The id, or that there is none. */
  readonly text: string;
  /** "" where nothing says. */
  readonly host: string;
}

/** A command that shows such files, whatever it is wrapped in, and whatever is asked behind it. */
const shows = /\b(?:cat|more|type|head|tail|grep)\b[^|;&]*\bmyid\b["'\s)]*(?:[;&].*)?$/;
/** "zk1: 1", as pdsh, grep and the like have it. */
const named = /^([\w.@/-]+?)(?:\/myid)?: ?(\d{1,15})$/;
/** What kubectl and ssh say before an answer. */
const remark = /^(?:Defaulted container|Defaulting container|Unable to use a TTY|Warning: |Use 'kubectl)/i;

/** What was mended later on is not told. */
export function readPrintedMyids(document: Document): PrintedMyid[] {
  const { lines } = document;
  const shown = lines.flatMap((line, at): PrintedMyid[] => {
    const { host = "", path = "", from } = document.contextAt(at) ?? {};
    if (!shows.test(line)) return from === at && /(?:^|[/\\])myid$/.test(path) ? ofTitle(lines, at + 1, host) : [];
    const loop = parseShellLoop(lines, at);
    if (loop) return ofLoop(lines, loop);
    const below = [...lines.keys()].slice(at + 1).filter((next) => !remark.test(lines[next] ?? ""));
    const own =
      idIn(lines[below[0] ?? -1]) ??
      (one.test(parsePromptCommand(line) ?? "") ? wordsAt(lines, below[0] ?? -1) : undefined);
    return own === undefined ? ofSeveral(lines, below) : [{ line: (below[0] ?? 0) + 1, text: own, host }];
  });
  const isMended = (one: PrintedMyid) => shown.some((later) => later.line > one.line && later.host === one.host);
  // What stands above an answer to one command may look like a heading.
  const once = [...new Map(shown.toReversed().map((one) => [one.line, one])).values()].toReversed();
  return once.filter((one) => !showsMissingMyid(one.text) || !isMended(one));
}

/** Below what names such a file, in a heading or with marks. */
function ofTitle(lines: readonly string[], from: number, host: string): PrintedMyid[] {
  const at = lines.findIndex((line, at) => at >= from && !/^\s*(?:```.*)?$/.test(line));
  const text = at - from > mostBetween ? undefined : idIn(lines[at]);
  return text === undefined ? [] : [{ line: at + 1, text, host }];
}

/** Empty lines and the beginning of code. */
const mostBetween = 2;

/** What a line says of one file. */
function idIn(line = ""): string | undefined {
  const said = translateOsMessages(line.trim());
  // Without a line break at its end the next prompt stands behind the id.
  return /^\d{1,15}(?=$|\[[\w.-]+@)/.exec(said)?.[0] ?? (showsMissingMyid(said) ? said : undefined);
}

/** What a file has in place of an id: a line between two prompts that is no answer of the shell. */
function wordsAt(lines: readonly string[], at: number): string | undefined {
  const said = lines[at]?.trim() ?? "";
  const next = lines[at + 1] ?? "";
  const isAlone = /^\s*(?:```.*)?$/.test(next) || parsePromptCommand(next) !== undefined;
  const isWords =
    /^[\w'"<{$-]/.test(said) && parsePromptCommand(said) === undefined && !named.test(said) && !ofShell.test(said);
  return isAlone && isWords ? said : undefined;
}

const one = /^(?:sudo )?(?:cat|more|head) (?:-\S+ )*\S*myid$/;
/** `cat: …`, `-bash: …`, `Error from server …`, `Password:` */
const ofShell = /^[\w./-]+: |^(?:error|cannot|sudo|permission|password)\b/i;

/** The answers to a loop: of each turn the first, or in the order of the turns if there are as many. */
function ofLoop(lines: readonly string[], { turns, printed, all }: ShellLoop): PrintedMyid[] {
  const idAt = (at: number) => idIn(lines[at]) ?? /^[^=]*[:\s](\d{1,15})$/.exec(lines[at]?.trim() ?? "")?.[1];
  const answers = all.filter((at) => idAt(at) !== undefined);
  if (!printed && answers.length !== turns.length) return [];
  return turns.flatMap(({ item, commands }, turn): PrintedMyid[] => {
    const at = printed ? printed[turn]?.below.find((place) => idAt(place) !== undefined) : answers[turn];
    if (at === undefined) return [];
    return [{ line: at + 1, text: idAt(at) as string, host: commandTarget(commands)?.host || item }];
  });
}

/** Those of hosts that are named beside each, or above it. */
function ofSeveral(lines: readonly string[], below: readonly number[]): PrintedMyid[] {
  const shown: PrintedMyid[] = [];
  for (let at = 0; at < below.length; at++) {
    const line = below[at] as number;
    const said = lines[line]?.trim() ?? "";
    const [, host, id] = named.exec(said) ?? [];
    const next = idIn(lines[below[at + 1] ?? -1]);
    const above = /^==> (?:.*\/)?([^/]+)\/myid <==$/.exec(said)?.[1] ?? commandTarget(said)?.host;
    if (host !== undefined && id !== undefined) shown.push({ line: line + 1, text: id, host });
    else if (above && next !== undefined) shown.push({ line: (below[++at] ?? 0) + 1, text: next, host: above });
    else if (said !== "") break;
  }
  return shown;
}
