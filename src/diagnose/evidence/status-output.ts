/** Reads the responses to `srvr`, `stat`, `mntr`, `ruok` and AdminServer requests. */

import { parseServerMode, parseStatusFields, type StatusFields } from "../../formats/server-status-response.ts";
import { translateOsMessages } from "../../logs/os-messages.ts";
import { areNamesZeroBased, sidFromName } from "../../logs/sid-from-name.ts";
import { parsePromptCommand } from "../../text/detect-shell-prompt.ts";
import { splitLines } from "../../text/line-and-column.ts";
import { hexZxid } from "../../zxid.ts";
import type { Evidence } from "../model/finding.ts";
import { stripPort } from "../parse/addresses.ts";
import { type CommandTarget, commandPort, commandTarget, type Document } from "./pasted-text/document.ts";
import { assignLoopHosts, parseShellLoop } from "./pasted-text/for-loops.ts";
import type { ServerLog } from "./server-log/summary.ts";
import { emptyStatusDetails, type StatusMode, type StatusResponse, selectLatestResponses } from "./status-responses.ts";
import type { ConfigFile } from "./zoo-cfg.ts";

const responseStart = /^(?:Zookeeper version: |zk_version\s|\s*\{)/;

/** Errors of zkServer.sh, netcat and other tools. */
const toolMessages: readonly (readonly [StatusMode, RegExp])[] = [
  ["not-serving", /^Error contacting service\. ?It is probably not running/],
  [
    "unreachable",
    /^(?:Ncat|nc|telnet|\(UNKNOWN\)|[\w.-]+ \[[\d.]+\] \d+ ).*(?:Connection refused|timed out|No route to host)/i,
  ],
  // From Docker and Kubernetes, for a container that is not running.
  [
    "unreachable",
    /^service "[^"]+" is not running|^(?:ERROR: )?No container found for |^Error response from daemon: [Cc]ontainer \S+ is not running|^error: unable to upgrade connection: container not found|^Error from server \(BadRequest\): pod \S+ does not have a host/,
  ],
];

const asciiOnly = /^[\t -~]*$/;

function parseMode(line: string): StatusMode | undefined {
  // A retyped response may contain full-width (Chinese) punctuation.
  const normalized = (asciiOnly.test(line) ? line : translateOsMessages(line.normalize("NFKC"))).trimStart();
  return parseServerMode(normalized) ?? toolMessages.find(([, pattern]) => pattern.test(normalized))?.[0];
}

/** As in `zk1: …`, `zk1 => …` or `zk1 …`. In the last form, the name must contain a digit or a dot. */
const hostPrefix = /^\s*(?:([\w.-]+) *(?::|=>|->) *|(?=\S*[\d.])(\w[\w.-]+)\s+)(\S.*)$/;

/** pdsh or a shell loop prints the host before each line. */
function splitHostPrefix(line: string): { readonly host: string | undefined; readonly text: string } {
  const [, marked, bare, text = ""] = parseMode(line) ? [] : (hostPrefix.exec(line) ?? []);
  const host = marked ?? bare;
  return parseMode(text) || responseStart.test(text) ? { host, text } : { host: undefined, text: line };
}

export function hasStatusResponses(lines: readonly string[]): boolean {
  return lines.some((line) => parseMode(splitHostPrefix(line).text) !== undefined || isStatusListLine(line));
}

const startupFailure =
  /\b\w+Exception\b|already running as process|FAILED TO START|main class|加载主类|: line \d+: |: (?:No such file or directory|Permission denied|command not found)/;

export function looksLikeStatusOutput(text: string): boolean {
  return (
    hasStatusResponses(splitLines(text)) &&
    !/\b(?:INFO|WARN|ERROR)\b/.test(text) &&
    !startupFailure.test(translateOsMessages(text))
  );
}

export function readStatusResponses(document: Document): StatusResponse[] {
  const statuses = readStatusList(document.text);
  if (statuses.length > 0) return statuses.map((status) => toListedResponse(document, status));
  const blocks: ResponseBuilder[] = [];
  let target: CommandTarget = { host: "", isPod: false };
  let port: number | undefined;
  let config = "";
  let block: ResponseBuilder | undefined;
  let previousLine = "";
  const section = new ServerSection();
  const { lines } = document;
  const loopHostByLine = assignLoopHosts(lines, (line) => parseMode(line) !== undefined);
  for (const [at, whole] of lines.entries()) {
    const { host: prefixHost, text: line } = splitHostPrefix(whole);
    const host = prefixHost ?? loopHostByLine.get(at);
    const mode = parseMode(line);
    const targetInLine =
      mode === undefined
        ? commandTarget(/^[-=]{3,}$/.test(previousLine) ? `${previousLine} ${line}` : line)
        : undefined;
    previousLine = line;
    const next = findNewTarget(host, targetInLine, target);
    if (next) [target, port, config] = [next, undefined, ""];
    port = commandPort(line) ?? port;
    config = /^Using config: (\S+)/.exec(line)?.[1] ?? config;
    section.note(target.host, config, at + 1);
    if (next || responseStart.test(line) || (mode && block?.mode)) block = undefined;
    if (!block) {
      block = new ResponseBuilder(target);
      blocks.push(block);
    }
    if (mode) block.config = config;
    block.add(line, mode, port, section.since, document.evidenceAt(at));
  }
  const answers = [
    ...blocks.flatMap((one) => one.answer ?? []),
    ...findMissingResponses(lines).map((one) => toUnreachableResponse(document, one)),
  ];
  return selectLatestResponses(answers.sort((a, b) => a.evidence.line - b.evidence.line)).filter(
    (one) => !isServedAfter(one, lines),
  );
}

/** @param host from the line's prefix or a shell loop, which takes precedence over a command in the line */
function findNewTarget(host: string | undefined, inLine: CommandTarget | undefined, current: CommandTarget) {
  if (host === undefined) return inLine;
  return host === current.host ? undefined : { host, isPod: false };
}

function toUnreachableResponse(document: Document, { host, isPod, port, line }: MissingResponse): StatusResponse {
  const evidence = document.evidenceAt(line - 1);
  return { ...emptyStatusDetails, sid: sidFromName(host, isPod), host, port, mode: "unreachable", evidence };
}

/** A failed check of localhost is outdated if a client connects to localhost later. */
function isServedAfter({ mode, host, evidence }: StatusResponse, lines: readonly string[]): boolean {
  if ((mode !== "not-serving" && mode !== "unreachable") || host !== "") return false;
  const below = lines.slice(evidence.line);
  return below.some((line) => /Session establishment complete on server (?:localhost|127\.0\.0\.1)\b/.test(line));
}

function toListedResponse(document: Document, { host, mode }: Status): StatusResponse {
  const at = document.lines.findIndex(
    (line) => /"host(?:name)?" ?:/.test(line) && (line.includes(`"${host}"`) || line.includes(`"${host}:`)),
  );
  const evidence = document.evidenceAt(at);
  return { ...emptyStatusDetails, sid: sidFromName(host, false), host, mode, evidence };
}

/** Where the output of the current server begins. A new host or zoo.cfg path means a new server. */
class ServerSection {
  since = 1;
  #host = "";
  #config = "";

  note(host: string, config: string, line: number): void {
    const isOther = host !== this.#host || (config !== "" && this.#config !== "" && config !== this.#config);
    if (isOther) [this.since, this.#config] = [line, ""];
    this.#host = host;
    this.#config = config || this.#config;
  }
}

class ResponseBuilder {
  mode: StatusMode | undefined;
  config = "";
  #port: number | undefined;
  #since = 1;
  readonly #target: CommandTarget;
  #evidence: Evidence | undefined;
  #nodes: StatusResponse["nodes"] = null;
  readonly #fields: StatusFields = {};

  constructor(asked: CommandTarget) {
    this.#target = asked;
  }

  add(line: string, mode: StatusMode | undefined, port: number | undefined, since: number, evidence: Evidence): void {
    if (mode) [this.mode, this.#port, this.#since, this.#evidence] = [mode, port, since, evidence];
    const fields = parseStatusFields(line);
    if (fields.nodes !== undefined) this.#nodes = { count: fields.nodes, evidence };
    Object.assign(this.#fields, fields);
  }

  get answer(): StatusResponse | undefined {
    const { host, isPod } = this.#target;
    if (!this.mode || !this.#evidence) return undefined;
    const { zxid, synced, voters, leader, refusedCommand } = this.#fields;
    return {
      sid: host === "" ? undefined : sidFromName(host, isPod),
      host,
      port: this.#port ?? null,
      config: this.config,
      mode: this.mode,
      zxid: zxid === undefined ? null : hexZxid(zxid),
      nodes: this.#nodes,
      synced: synced ?? null,
      voters: voters ?? null,
      leader: leader ?? null,
      command: refusedCommand ?? null,
      evidence: this.#evidence,
      since: this.#since,
    };
  }
}

/** Takes each `sid` from the hosts in configurations and logs, or from a name such as zk1. */
export function assignResponsesToServers(
  answers: readonly StatusResponse[],
  configs: readonly ConfigFile[],
  logs: readonly ServerLog[] = [],
): StatusResponse[] {
  const servers = configs.flatMap((config) => [...config.servers.values()]);
  const knownHosts = [
    ...servers.flatMap(({ id, endpoints }) => endpoints.map(({ host }) => ({ id, host }))),
    ...logs.flatMap(({ hosts }) => Array.from(hosts, ([id, place]) => ({ id, host: stripPort(place) }))),
  ];
  /** A short name such as zk-0 also matches zk-0.zk-hs.default.svc. */
  const sidOfHost = (host: string | undefined) =>
    host === undefined
      ? undefined
      : (knownHosts.find((one) => one.host === host) ?? knownHosts.find((one) => one.host.startsWith(`${host}.`)))?.id;
  const isFromZero = areNamesZeroBased(answers.map(({ evidence }) => evidence.file));
  // Host zk-0 then runs server 1.
  const areHostsZeroBased =
    (answers.some(({ sid }) => sid === 0) && !servers.some(({ id }) => id === 0)) ||
    logs.some(({ sid, first, logsState }) => logsState && sid > 0 && sidFromName(first.file, false) === sid - 1);
  return answers.map((answer) => {
    const { host, evidence, sid } = answer;
    const isSidFromHostName = sid !== undefined && sid === sidFromName(host, false);
    const queriedHost = host === "" ? hostInName(evidence.file, new Set(knownHosts.map((one) => one.host))) : host;
    const guessedSid = sid === undefined ? undefined : sid + (areHostsZeroBased && isSidFromHostName ? 1 : 0);
    return { ...answer, sid: sidOfHost(queriedHost) ?? guessedSid ?? sidFromName(evidence.file, isFromZero) };
  });
}

/** As in 10.0.0.3.txt. Undefined unless exactly one of `hosts` matches. */
function hostInName(file: string, hosts: ReadonlySet<string>): string | undefined {
  const name = file.split(/[/\\]/).at(-1) ?? "";
  const isPart = (host: string) => {
    const at = host === "" ? -1 : name.indexOf(host);
    return (
      at >= 0 &&
      !/(?:[a-z\d]|\d\.)$/i.test(name.slice(0, at)) &&
      !/^(?:[a-z\d]|\.\d)/i.test(name.slice(at + host.length))
    );
  };
  const [found, ...others] = [...hosts].filter(isPart);
  return others.length === 0 ? found : undefined;
}

/** The JSON status lists of Solr (`/admin/zookeeper/status`) and Exhibitor (`/exhibitor/v1/cluster/status`). */

export interface Status {
  readonly host: string;
  readonly mode: StatusMode;
}

function isStatusListLine(line: string): boolean {
  return /"(?:isLeader|zk_server_state)" ?:/.test(line);
}

/** Other terminal output may surround the JSON. */
function readStatusList(text: string): Status[] {
  const from = text.search(/^[^\S\n]*[[{]/m);
  const to = Math.max(text.lastIndexOf("}"), text.lastIndexOf("]")) + 1;
  if (from < 0 || !isStatusListLine(text)) return [];
  try {
    return [...statusesOf(JSON.parse(text.slice(from, to)))];
  } catch {
    return [];
  }
}

function* statusesOf(value: unknown): Generator<Status> {
  if (typeof value !== "object" || value === null) return;
  const fields = value as Readonly<Record<string, unknown>>;
  const host = fields["host"] ?? fields["hostname"];
  const mode = modeOf(fields);
  if (typeof host === "string" && mode) yield { host: stripPort(host), mode };
  else for (const each of Object.values(fields)) yield* statusesOf(each);
}

const roles: readonly StatusMode[] = ["leader", "follower", "observer", "standalone", "read-only"];

/** By Exhibitor's `code` (InstanceStateTypes), for a server that is not the leader. */
const exhibitorModes: ReadonlyMap<unknown, StatusMode> = new Map([
  [2, "not-serving"],
  [3, "follower"],
]);

function modeOf({
  zk_server_state: state,
  ok,
  isLeader,
  code,
}: Readonly<Record<string, unknown>>): StatusMode | undefined {
  const role = isLeader === true ? "leader" : roles.find((one) => one === state);
  if (role) return role;
  if (typeof isLeader === "boolean") return exhibitorModes.get(code) ?? "unreachable";
  return ok === false ? "unreachable" : undefined;
}

/** A status command that got no reply, in a terminal session where other servers did reply. */

interface MissingResponse extends CommandTarget {
  readonly port: number | null;
  /** Counted from 1. */
  readonly line: number;
}

const fourLetterCommand = /\b(?:ruok|srvr|stat|mntr|conf|cons|dump|envi|isro|wchs)\b.*\b(?:nc|ncat|netcat)\b/;

function findMissingResponses(lines: readonly string[]): MissingResponse[] {
  const asked = lines.flatMap((line, at) => {
    if (!fourLetterCommand.test(line)) return [];
    const { iterations, outputByIteration } = parseShellLoop(lines, at) ?? {};
    if (iterations && outputByIteration) {
      return outputByIteration.map(({ heading, below }, turn) => ({
        asked: commandTarget(lines[heading] ?? "") ?? commandTarget(iterations[turn]?.commands ?? ""),
        port: commandPort(iterations[turn]?.commands ?? ""),
        line: heading + 1,
        isSilent: below.every((place) => isBlank(lines[place])),
      }));
    }
    const command = iterations ? undefined : parsePromptCommand(line);
    const next = lines.slice(at + 1).find((one) => !isBlank(one));
    if (command === undefined || next === undefined) return [];
    return [
      {
        asked: commandTarget(line),
        port: commandPort(line),
        line: at + 1,
        isSilent: parsePromptCommand(next) !== undefined,
      },
    ];
  });
  if (asked.every(({ isSilent }) => isSilent)) return [];
  return asked.flatMap(({ isSilent, asked: { host = "", isPod = false } = {}, port = null, line }) =>
    isSilent && host !== "" ? [{ host, isPod, port, line }] : [],
  );
}

function isBlank(line = ""): boolean {
  return line.trim() === "";
}

export interface RefusedCommands {
  readonly commands: readonly string[];
  /** "" if the message names none. */
  readonly host: string;
  readonly evidence: Evidence;
}

const fourLetterWord =
  /(?<![\w./-])(?:ruok|mntr|conf|cons|crst|dirs|dump|envi|gtmk|isro|srst|srvr|stat|stmk|wch[cps])(?![\w./-])/g;
const refusal =
  /not executed because|could not execute|n['o]t allowed|not in (?:the )?['"]?(?:4lw\.commands\.)?whitelist|not enabled/i;
/** ZooKeeper's own message, as opposed to a monitoring tool's. */
const serverMessage = /\bCommand \w+ is not executed|^\s*\w{4} is not executed/;

export function readRefusedCommands(document: Document): RefusedCommands[] {
  if (!/whitelist/i.test(document.text)) return [];
  return document.lines.flatMap((line, at): RefusedCommands[] => {
    const commands = [...new Set(line.match(fourLetterWord) ?? [])];
    if (!/whitelist/i.test(line) || !refusal.test(line) || serverMessage.test(line) || commands.length === 0) return [];
    const host = /(?<![\w.-])([\w-]+(?:\.[\w-]+)*):\d{4,5}\b/.exec(line)?.[1] ?? "";
    return [{ commands, host, evidence: document.evidenceAt(at) }];
  });
}
