/** Logs of several servers in one text, each below a line that names its server: as people write issues and mails. */

import { mapLines } from "./map-lines.ts";

/** One name of a server, as `sidOfName` knows them, or as people say it. */
const name =
  /(?<![a-z\d])(?:[\w.-]*-)?(?:zookeeper|zoo|zk|server|node|host|myid)[-_. #]{0,2}(\d{1,3})(?![\d]|\.\d)[\w.-]*|(?:节点|服务器|機器|机器) ?(\d{1,3})/gi;
/** What may stand beside the name in a title; in a sentence there is more. */
const beside =
  /^(?:\b(?:the|an?|my|our|here|is|are|logs?|configs?|configuration|contents?|of|from|for|on|in|at|output|files?|full|container|pod|leader|follower|txt|out)\b|zookeeper|zk|的|日志|日誌|配置|文件|内容|如下|第|台|[^\p{L}\d=;{}"'|])*$/iu;
/** Such a name as it can be that of a file, without what stands at its ends. */
const written = /^[a-z][\w.-]*?(?=(?:\.(?:log|out|txt))?[._-]*$)/i;
/** `$ kubectl logs zk-0`, `[root@zk1 ~]# tail -f zookeeper.out` */
const asked = /\b(?:kubectl|oc|docker|podman)\b.*? logs\b.*|^\[?[\w.-]+@[\w.-]+(?=[\s:~\]].*[#$] )/;
/** Options of these commands that have their value behind them. */
const valued = /^(?:-[ncl]|--(?:namespace|container|selector|context|kubeconfig|tail|since|since-time|until))$/;
/** Longer lines are no titles. */
const maxTitle = 120;
/** Empty lines, and the beginnings of code, between a title and its log. */
const maxBetween = 20;

/** A line of a log, or what zkServer.sh writes before it. */
const logged = /\d:\d\d:\d\d|\b(?:INFO|WARN|ERROR|DEBUG)\b|^(?:ZooKeeper JMX enabled|JMX enabled|Using config: )/;
const between = /^\s*(?:```.*|~~~.*|\{(?:code|noformat).*\}|<\/?(?:pre|code|details|summary).*>)?\s*$/;

/** Whether what stands beside a name leaves it a title. */
export function isHeadingDecoration(text: string): boolean {
  return beside.test(text);
}

/**
 * The same of a line of a log.
 *
 * @param bytes a character a byte
 */
function titleOf(bytes: string): string | undefined {
  return bytes.length > maxTitle ? undefined : parseServerHeading(Buffer.from(bytes, "latin1").toString("utf8"));
}

/** What a line calls a server, and nothing else, with `pod/` before a pod; undefined where it is no title. */
export function parseServerHeading(line: string): string | undefined {
  if (line.length > maxTitle || logged.test(line) || line.startsWith("[pod/")) return undefined;
  const command = asked.exec(line)?.[0];
  // What a shell fills in is no part of a name.
  const text = command?.replace(/\$(?:\w+|\{\w+\})-?/g, "") ?? line;
  const found = [...text.matchAll(name)];
  const [first] = found;
  if (!first && command !== undefined) return containerOf(command);
  if (!first || found.length > 1) return undefined;
  if (command === undefined && !isHeadingDecoration(text.replace(first[0], ""))) return undefined;
  const called = written.exec(first[0])?.[0];
  // "Server 2" is a number, and no name.
  return called === undefined
    ? `myid-${first[1] ?? first[2]}`
    : `${/^(?:kubectl|oc)\b/.test(text) ? "pod/" : ""}${called}`;
}

/** The pod or container whose log a command asks for, however it is called. */
function containerOf(command: string): string | undefined {
  const [tool = "", ...words] = command.split(/\s+/);
  const args = words.slice(words.indexOf("logs") + 1);
  const called = args.find((arg, at) => !arg.startsWith("-") && !valued.test(args[at - 1] ?? ""));
  const [, pod] = /^(?:pods?\/)?([a-z\d][\w.-]*)$/i.exec(called ?? "") ?? [];
  return pod === undefined || !words.includes("logs")
    ? undefined
    : `${/^(?:kubectl|oc)$/.test(tool) ? "pod/" : ""}${pod}`;
}

/** Whether a text has such titles; its lines have a character for each byte. */
export function hasServerHeadings(lines: readonly string[]): boolean {
  return lines.some((line, at) => {
    if (titleOf(line) === undefined) return false;
    const next = lines.slice(at + 1).find((one) => !between.test(one));
    return next !== undefined && logged.test(next);
  });
}

/** Whether it is what a title without a name was given here, and which no file has. */
export function isGeneratedHeadingName(name: string): boolean {
  return /^myid-\d{1,3}\.log$/.test(name);
}

/**
 * The same with each title as `tail` writes those of files, which the reader of logs knows.
 *
 * @param pieces the log; each piece is used before the next is asked for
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
