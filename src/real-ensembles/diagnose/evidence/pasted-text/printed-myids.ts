import { parsePromptCommand } from "../../../../core/text/detect-shell-prompt.ts";
import { translateOsMessages } from "../../../logs/os-messages.ts";
import { commandTarget, type Document } from "./document.ts";
import { parseShellLoop, type ShellLoop } from "./for-loops.ts";

export interface PrintedMyid {
  /** Counted from 1. */
  readonly line: number;
  /** The content, or the "No such file" error that was printed instead. */
  readonly text: string;
  readonly host: string | undefined;
}

const printsMyid = /\b(?:cat|more|type|head|tail|grep)\b[^|;&]*\bmyid\b["'\s)]*(?:[;&].*)?$/;
/** "zk1: 1" from pdsh, or "zk1/myid:1" from grep. */
const idWithHost = /^([\w.@/-]+?)(?:\/myid)?: ?(\d{1,15})$/;
/** kubectl and ssh print these before the output. */
const toolNotice = /^(?:Defaulted container|Defaulting container|Unable to use a TTY|Warning: |Use 'kubectl)/i;

/** A "No such file" error is returned too, unless a later command on the same host shows the file. */
export function readPrintedMyids(document: Document): PrintedMyid[] {
  const { lines } = document;
  const shown = lines.flatMap((line, at): PrintedMyid[] => {
    const { host, path, from } = document.contextAt(at) ?? {};
    if (!printsMyid.test(line)) {
      const isMyidHeading = from === at && path !== undefined && /(?:^|[/\\])myid$/.test(path);
      return isMyidHeading ? readBelowHeading(lines, at + 1, host) : [];
    }
    const loop = parseShellLoop(lines, at);
    if (loop) return readLoopOutput(lines, loop);
    const below = [...lines.keys()].slice(at + 1).filter((next) => !toolNotice.test(lines[next] ?? ""));
    const [first] = below;
    if (first === undefined) return [];
    const isSingleFile = printsSingleMyid.test(parsePromptCommand(line) ?? "");
    const own = parseId(lines[first]) ?? (isSingleFile ? parseNonNumericContent(lines, first) : undefined);
    return own === undefined ? readIdsOfSeveralHosts(lines, below) : [{ line: first + 1, text: own, host }];
  });
  const isShownAgain = (one: PrintedMyid) => shown.some((later) => later.line > one.line && later.host === one.host);
  // A line can match both as the output of `cat myid` and as text below a "myid:" heading.
  const once = [...new Map(shown.toReversed().map((one) => [one.line, one])).values()].toReversed();
  return once.filter((one) => !showsMissingMyid(one.text) || !isShownAgain(one));
}

function readBelowHeading(lines: readonly string[], from: number, host: string | undefined): PrintedMyid[] {
  const at = lines.findIndex((line, at) => at >= from && !/^\s*(?:```.*)?$/.test(line));
  const text = at - from > maxLinesBetween ? undefined : parseId(lines[at]);
  return text === undefined ? [] : [{ line: at + 1, text, host }];
}

/** Empty lines and code fences between a heading such as "myid:" and the id. */
const maxLinesBetween = 2;

/** Returns the id that `cat myid` printed, or its "No such file" error. */
function parseId(line = ""): string | undefined {
  const content = translateOsMessages(line.trim());
  // A prompt directly follows the id if the file has no final line break.
  return /^\d{1,15}(?=$|\[[\w.-]+@)/.exec(content)?.[0] ?? (showsMissingMyid(content) ? content : undefined);
}

/** Undefined if the output has several lines, or is a prompt or an error. */
function parseNonNumericContent(lines: readonly string[], at: number): string | undefined {
  const content = lines[at]?.trim() ?? "";
  const next = lines[at + 1] ?? "";
  const isSingleLine = /^\s*(?:```.*)?$/.test(next) || parsePromptCommand(next) !== undefined;
  const isFileContent =
    /^[\w'"<{$-]/.test(content) &&
    parsePromptCommand(content) === undefined &&
    !idWithHost.test(content) &&
    !shellMessage.test(content);
  return isSingleLine && isFileContent ? content : undefined;
}

const printsSingleMyid = /^(?:sudo )?(?:cat|more|head) (?:-\S+ )*\S*myid$/;
/** As in `cat: …`, `-bash: …`, `Error from server …` and `Password:`. */
const shellMessage = /^[\w./-]+: |^(?:error|cannot|sudo|permission|password)\b/i;

function readLoopOutput(
  lines: readonly string[],
  { iterations, outputByIteration, outputLines }: ShellLoop,
): PrintedMyid[] {
  const idAt = (at: number) => parseId(lines[at]) ?? /^[^=]*[:\s](\d{1,15})$/.exec(lines[at]?.trim() ?? "")?.[1];
  const answers = outputLines.filter((at) => idAt(at) !== undefined);
  if (!outputByIteration && answers.length !== iterations.length) return [];
  return iterations.flatMap(({ item, commands }, turn): PrintedMyid[] => {
    const at = outputByIteration
      ? outputByIteration[turn]?.below.find((place) => idAt(place) !== undefined)
      : answers[turn];
    if (at === undefined) return [];
    return [{ line: at + 1, text: idAt(at) as string, host: commandTarget(commands)?.host ?? item }];
  });
}

/** Printed as `zk1: 1`, or with the host name on the line above. */
function readIdsOfSeveralHosts(lines: readonly string[], below: readonly number[]): PrintedMyid[] {
  const shown: PrintedMyid[] = [];
  for (let at = 0; at < below.length; at++) {
    const line = below[at] as number;
    const content = lines[line]?.trim() ?? "";
    const [, host, id] = idWithHost.exec(content) ?? [];
    const nextLine = below[at + 1];
    const next = nextLine === undefined ? undefined : parseId(lines[nextLine]);
    const above = /^==> (?:.*\/)?([^/]+)\/myid <==$/.exec(content)?.[1] ?? commandTarget(content)?.host;
    if (host !== undefined && id !== undefined) shown.push({ line: line + 1, text: id, host });
    else if (above && next !== undefined) shown.push({ line: (below[++at] ?? 0) + 1, text: next, host: above });
    else if (content !== "") break;
  }
  return shown;
}

export function showsMissingMyid(shown: string): boolean {
  return /\bmyid['"’”]?: No such file or directory$/.test(shown);
}
