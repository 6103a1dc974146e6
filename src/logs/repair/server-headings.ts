/** Handles logs of several servers pasted into one text, each under a heading that names its server, as in issues. */

import { mapLines } from "./map-lines.ts";

/** Matches a server name in a heading, such as "zk1" or "Server 2". */
const name =
  /(?<![a-z\d])(?:[\w.-]*-)?(?:zookeeper|zoo|zk|server|node|host|myid)[-_. #]{0,2}(\d{1,3})(?![\d]|\.\d)[\w.-]*|(?:节点|服务器|機器|机器) ?(\d{1,3})/gi;
/** Matches the filler words that a heading may have around the name. A sentence has other words. */
const fillerWords =
  /^(?:\b(?:the|an?|my|our|here|is|are|logs?|configs?|configuration|contents?|of|from|for|on|in|at|output|files?|full|container|pod|leader|follower|txt|out)\b|zookeeper|zk|的|日志|日誌|配置|文件|内容|如下|第|台|[^\p{L}\d=;{}"'|])*$/iu;
/** Matches a name that can be used as a file name, without its extension or trailing punctuation. */
const fileSafeName = /^[a-z][\w.-]*?(?=(?:\.(?:log|out|txt))?[._-]*$)/i;
/** Matches a command that prints a log, such as `$ kubectl logs zk-0` or `[root@zk1 ~]# tail -f zookeeper.out`. */
const logCommand = /\b(?:kubectl|oc|docker|podman)\b.*? logs\b.*|^\[?[\w.-]+@[\w.-]+(?=[\s:~\]].*[#$] )/;
/** Matches the options of kubectl and docker that take a value. */
const optionWithValue =
  /^(?:-[ncl]|--(?:namespace|container|selector|context|kubeconfig|tail|since|since-time|until))$/;
/** The maximum length of a heading. */
const maxTitle = 120;
/** The maximum number of empty lines and code fences between a heading and its log. */
const maxBetween = 20;

/** Matches a log line, or the output of zkServer.sh that precedes a log. */
const logged = /\d:\d\d:\d\d|\b(?:INFO|WARN|ERROR|DEBUG)\b|^(?:ZooKeeper JMX enabled|JMX enabled|Using config: )/;
const between = /^\s*(?:```.*|~~~.*|\{(?:code|noformat).*\}|<\/?(?:pre|code|details|summary).*>)?\s*$/;

/** Checks whether the text around a server name has only the filler words and punctuation of a heading. */
export function isHeadingDecoration(text: string): boolean {
  return fillerWords.test(text);
}

/**
 * Like {@link parseServerHeading}, but for an undecoded log line.
 *
 * @param bytes the line, with one character per byte
 */
function titleOf(bytes: string): string | undefined {
  return bytes.length > maxTitle ? undefined : parseServerHeading(Buffer.from(bytes, "latin1").toString("utf8"));
}

/** Returns the server name in a heading, with `pod/` before a pod's name. Undefined if the line is not a heading. */
export function parseServerHeading(line: string): string | undefined {
  if (line.length > maxTitle || logged.test(line) || line.startsWith("[pod/")) return undefined;
  const command = logCommand.exec(line)?.[0];
  // Shell variables are not part of the name.
  const text = command?.replace(/\$(?:\w+|\{\w+\})-?/g, "") ?? line;
  const found = [...text.matchAll(name)];
  const [first] = found;
  if (!first && command !== undefined) return containerOf(command);
  if (!first || found.length > 1) return undefined;
  if (command === undefined && !isHeadingDecoration(text.replace(first[0], ""))) return undefined;
  const called = fileSafeName.exec(first[0])?.[0];
  // "Server 2" has a number but no usable name, so generate one.
  return called === undefined
    ? `myid-${first[1] ?? first[2]}`
    : `${/^(?:kubectl|oc)\b/.test(text) ? "pod/" : ""}${called}`;
}

/** Returns the pod or container named in a `logs` command, even if the name has no server number. */
function containerOf(command: string): string | undefined {
  const [tool = "", ...words] = command.split(/\s+/);
  const args = words.slice(words.indexOf("logs") + 1);
  const called = args.find((arg, at) => !arg.startsWith("-") && !optionWithValue.test(args[at - 1] ?? ""));
  const [, pod] = /^(?:pods?\/)?([a-z\d][\w.-]*)$/i.exec(called ?? "") ?? [];
  return pod === undefined || !words.includes("logs")
    ? undefined
    : `${/^(?:kubectl|oc)$/.test(tool) ? "pod/" : ""}${pod}`;
}

/** Checks whether any server heading is followed by a log line. The lines have one character per byte. */
export function hasServerHeadings(lines: readonly string[]): boolean {
  return lines.some((line, at) => {
    if (titleOf(line) === undefined) return false;
    const next = lines.slice(at + 1).find((one) => !between.test(one));
    return next !== undefined && logged.test(next);
  });
}

/** Checks whether a name was generated for a heading that had only a number, so it is not a real file name. */
export function isGeneratedHeadingName(name: string): boolean {
  return /^myid-\d{1,3}\.log$/.test(name);
}

/**
 * Rewrites each server heading as `==> name.log <==`, the `tail` format that the log reader recognizes.
 *
 * @param pieces the chunks; each is consumed before the next is requested
 */
export function normalizeServerHeadings(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let title: string | undefined;
  let held: string[] = [];
  const take = (line: string): string => {
    if (title !== undefined && held.length <= maxBetween && between.test(line)) {
      held.push(line);
      return "";
    }
    const [first, ...others] = held;
    const done = first === undefined ? [] : [logged.test(line) ? `==> ${title}.log <==` : first, ...others];
    title = titleOf(line);
    held = title === undefined ? [] : [line];
    return [...done, ...(title === undefined ? [line] : [])].map((one) => `${one}\n`).join("");
  };
  return mapLines(pieces, take, () => held.join("\n"));
}
