/** In bug reports, people write a heading such as "zk1:" above each server's log. */

import { mapLines } from "./chunks.ts";

/** A server name such as "zk1" or "Server 2". */
const name =
  /(?<![a-z\d])(?:[\w.-]*-)?(?:zookeeper|zoo|zk|server|node|host|myid)[-_. #]{0,2}(\d{1,3})(?![\d]|\.\d)[\w.-]*|(?:节点|服务器|機器|机器) ?(\d{1,3})/gi;
/** Matches the words allowed around the server name in a heading such as "Here are the logs of zk1:". */
const fillerWords =
  /^(?:\b(?:the|an?|my|our|here|is|are|logs?|configs?|configuration|contents?|of|from|for|on|in|at|output|files?|full|container|pod|leader|follower|txt|out)\b|zookeeper|zk|的|日志|日誌|配置|文件|内容|如下|第|台|[^\p{L}\d=;{}"'|])*$/iu;
/** Matches the part of a server name that can be used as a file name. Example: "zk1" in "zk1.log". */
const fileSafeName = /^[a-z][\w.-]*?(?=(?:\.(?:log|out|txt))?[._-]*$)/i;
/** Matches a command such as `kubectl logs zk-0`, or the `root@zk1` of a shell prompt. */
const logCommand = /\b(?:kubectl|oc|docker|podman)\b.*? logs\b.*|^\[?[\w.-]+@[\w.-]+(?=[\s:~\]].*[#$] )/;
/** Matches the options of kubectl and docker that take a value. */
const optionWithValue =
  /^(?:-[ncl]|--(?:namespace|container|selector|context|kubeconfig|tail|since|since-time|until))$/;
const maxHeadingLength = 120;
/** The most empty lines and Markdown fences between a heading and its log. */
const maxLinesAfterHeading = 20;

/** Matches a log line, or the output of zkServer.sh that precedes a log. */
const logLine = /\d:\d\d:\d\d|\b(?:INFO|WARN|ERROR|DEBUG)\b|^(?:ZooKeeper JMX enabled|JMX enabled|Using config: )/;
const blankOrFence = /^\s*(?:```.*|~~~.*|\{(?:code|noformat).*\}|<\/?(?:pre|code|details|summary).*>)?\s*$/;

export function isHeadingDecoration(text: string): boolean {
  return fillerWords.test(text);
}

/** Returns the name of the server whose log follows. `bytes` is UTF-8 in a Latin-1 string. */
type HeadingParser = (bytes: string) => string | undefined;

function decoding(parse: (line: string) => string | undefined): HeadingParser {
  return (bytes) =>
    bytes.length > maxHeadingLength ? undefined : parse(Buffer.from(bytes, "latin1").toString("utf8"));
}

/** "The leader prints:" gives "leader". */
function parseRoleHeading(line: string): string | undefined {
  const [role, ...others] = line.match(/\b(?:leader|follower)/gi) ?? [];
  const isHeading = !logLine.test(line) && (/[:：]\s*$/.test(line) || isHeadingDecoration(line));
  return isHeading && others.length === 0 ? role?.toLowerCase() : undefined;
}

/** "zk1:" gives "zk1", and `kubectl logs zk-0` gives "pod/zk-0". Undefined if the line is not a heading. */
export function parseServerHeading(line: string): string | undefined {
  if (line.length > maxHeadingLength || logLine.test(line) || line.startsWith("[pod/")) return undefined;
  const command = logCommand.exec(line)?.[0];
  // Shell variables such as `$NAMESPACE` are not part of the name.
  const text = command?.replace(/\$(?:\w+|\{\w+\})-?/g, "") ?? line;
  const found = [...text.matchAll(name)];
  const [first] = found;
  if (!first && command !== undefined) return containerOf(command);
  if (!first || found.length > 1) return undefined;
  if (command === undefined && !isHeadingDecoration(text.replace(first[0], ""))) return undefined;
  const safeName = fileSafeName.exec(first[0])?.[0];
  // "Server 2" gives "myid-2".
  return safeName === undefined
    ? `myid-${first[1] ?? first[2]}`
    : `${/^(?:kubectl|oc)\b/.test(text) ? "pod/" : ""}${safeName}`;
}

/** Returns the pod or container named in a `logs` command, even if the name has no server number. */
function containerOf(command: string): string | undefined {
  const [tool = "", ...words] = command.split(/\s+/);
  const args = words.slice(words.indexOf("logs") + 1);
  const nameArgument = args.find((arg, at) => !arg.startsWith("-") && !optionWithValue.test(args[at - 1] ?? ""));
  const [, pod] = /^(?:pods?\/)?([a-z\d][\w.-]*)$/i.exec(nameArgument ?? "") ?? [];
  return pod === undefined || !words.includes("logs")
    ? undefined
    : `${/^(?:kubectl|oc)$/.test(tool) ? "pod/" : ""}${pod}`;
}

/** Undefined if `lines`, which hold raw bytes as Latin-1 strings, have no headings. */
export function detectHeadings(lines: readonly string[]): HeadingParser | undefined {
  const candidates = findLinesAboveLogs(lines);
  const findNames = (parse: HeadingParser) => candidates.flatMap((line) => parse(line) ?? []);
  // One role alone separates nothing, and would hide the id in the file's name.
  const hasBothRoles = new Set(findNames(decoding(parseRoleHeading))).size > 1;
  if (hasBothRoles) return decoding((line) => parseServerHeading(line) ?? parseRoleHeading(line));
  const parse = decoding(parseServerHeading);
  return findNames(parse).length > 0 ? parse : undefined;
}

function findLinesAboveLogs(lines: readonly string[]): string[] {
  const found: string[] = [];
  let isAboveLog = false;
  for (const line of lines.toReversed()) {
    const isLogLine = logLine.test(line);
    if (isAboveLog && !isLogLine) found.push(line);
    if (!blankOrFence.test(line)) isAboveLog = isLogLine;
  }
  return found;
}

/** "myid-2.log" is the name invented for a log below "Server 2". */
export function isGeneratedHeadingName(name: string): boolean {
  return /^myid-\d{1,3}\.log$/.test(name);
}

/** Rewrites "zk1:" as `==> zk1.log <==`, the heading of `tail`, which the log reader understands. */
export function normalizeServerHeadings(
  chunks: AsyncIterable<Uint8Array>,
  parse: HeadingParser,
): AsyncGenerator<Uint8Array> {
  let title: string | undefined;
  let held: string[] = [];
  const take = (line: string): string => {
    if (title !== undefined && held.length <= maxLinesAfterHeading && blankOrFence.test(line)) {
      held.push(line);
      return "";
    }
    const [first, ...others] = held;
    const done = first === undefined ? [] : [logLine.test(line) ? `==> ${title}.log <==` : first, ...others];
    title = parse(line);
    held = title === undefined ? [] : [line];
    return [...done, ...(title === undefined ? [line] : [])].map((one) => `${one}\n`).join("");
  };
  return mapLines(chunks, take, () => held.join("\n"));
}
