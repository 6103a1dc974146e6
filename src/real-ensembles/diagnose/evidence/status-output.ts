/** Reads the responses to `srvr`, `stat`, `mntr`, `ruok` and AdminServer requests. */

import { isLoopback } from "../../../core/formats/hosts.ts";
import { splitLines } from "../../../core/text/line-and-column.ts";
import { hexZxid } from "../../../core/zxid.ts";
import { translateOsMessages } from "../../logs/os-messages.ts";
import { sidFromName } from "../../logs/sid-from-name.ts";
import { parseServerMode, parseStatusFields, type StatusFields } from "../../server-status-response.ts";
import type { Evidence } from "../model/finding.ts";
import { hostNameOf } from "../parse/addresses.ts";
import { findMissingResponses, type MissingResponse } from "./missing-responses.ts";
import { type CommandTarget, commandPort, commandTarget, type Document } from "./pasted-text/document.ts";
import { assignLoopHosts } from "./pasted-text/for-loops.ts";
import { isStatusListLine, readStatusList, type Status } from "./status-lists.ts";
import { emptyStatusDetails, type StatusMode, type StatusResponse, selectLatestResponses } from "./status-responses.ts";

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
  let target: CommandTarget = { host: undefined, isPod: false };
  let port: number | undefined;
  let config: string | undefined;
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
    if (next) {
      target = next;
      port = undefined;
      config = undefined;
    }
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
  if ((mode !== "not-serving" && mode !== "unreachable") || host !== undefined) return false;
  const below = lines.slice(evidence.line);
  const servers = below.flatMap((line) => /Session establishment complete on server ([^\s,]+)/.exec(line)?.[1] ?? []);
  return servers.some((address) => isLoopback(hostNameOf(address)));
}

function toListedResponse(document: Document, { host, mode }: Status): StatusResponse {
  const at = document.lines.findIndex(
    (line) => /"host(?:name)?" ?:/.test(line) && (line.includes(`"${host}"`) || line.includes(`"${host}:`)),
  );
  const evidence = document.evidenceAt(at);
  // The list may have an entry with an empty host.
  return { ...emptyStatusDetails, sid: sidFromName(host, false), host: host || undefined, mode, evidence };
}

/** Where the output of the current server begins. A new host or zoo.cfg path means a new server. */
class ServerSection {
  since = 1;
  #host: string | undefined;
  #config: string | undefined;

  note(host: string | undefined, config: string | undefined, line: number): void {
    const isOtherConfig = config !== undefined && this.#config !== undefined && config !== this.#config;
    if (host !== this.#host || isOtherConfig) {
      this.since = line;
      this.#config = undefined;
    }
    this.#host = host;
    this.#config = config ?? this.#config;
  }
}

class ResponseBuilder {
  mode: StatusMode | undefined;
  config: string | undefined;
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
    if (mode) {
      this.mode = mode;
      this.#port = port;
      this.#since = since;
      this.#evidence = evidence;
    }
    const fields = parseStatusFields(line);
    if (fields.nodes !== undefined) this.#nodes = { count: fields.nodes, evidence };
    Object.assign(this.#fields, fields);
  }

  get answer(): StatusResponse | undefined {
    const { host, isPod } = this.#target;
    if (!this.mode || !this.#evidence) return undefined;
    const { zxid, synced, voters, leader, refusedCommand, release } = this.#fields;
    return {
      sid: host === undefined ? undefined : sidFromName(host, isPod),
      host,
      port: this.#port ?? null,
      config: this.config,
      mode: this.mode,
      zxid: zxid === undefined ? null : hexZxid(zxid),
      nodes: this.#nodes,
      release,
      synced: synced ?? null,
      voters: voters ?? null,
      leader: leader ?? null,
      command: refusedCommand ?? null,
      evidence: this.#evidence,
      since: this.#since,
    };
  }
}
