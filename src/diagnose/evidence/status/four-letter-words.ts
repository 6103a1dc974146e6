/** Reads responses to `srvr`, `stat`, `mntr` and `ruok`, and those of the AdminServer, from a file or a terminal session. */

import { areNamesZeroBased, sidFromName } from "../../../logs/identity/id-from-name.ts";
import { translateOsMessages } from "../../../logs/os-messages/chinese.ts";
import { parseServerMode, parseStatusFields, type StatusFields } from "../../../parsers/server-status.ts";
import { splitLines } from "../../../text/lines.ts";
import { hexZxid } from "../../../zxid.ts";
import type { Evidence } from "../../model/finding.ts";
import { stripPort } from "../../parse/socket-address.ts";
import type { ConfigFile } from "../config/zoo-cfg.ts";
import { type CommandTarget, commandPort, commandTarget } from "../pasted-text/host-from-shell-command.ts";
import { assignLoopHosts } from "../pasted-text/shell-loops.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";
import type { ServerLog } from "../server-log/server-log.ts";
import { selectLatestResponses } from "./latest-responses.ts";
import { findMissingResponses, type MissingResponse } from "./missing-responses.ts";
import { isStatusListLine, readStatusList, type Status } from "./solr-and-exhibitor-status.ts";
import { emptyStatusDetails, type StatusMode, type StatusResponse } from "./status-response.ts";

const responseStart = /^(?:Zookeeper version: |zk_version\s|\s*\{)/;

/** Error messages of zkServer.sh, netcat and other tools, each with the server state that it implies. */
const toolMessages: readonly (readonly [StatusMode, RegExp])[] = [
  ["not-serving", /^Error contacting service\. ?It is probably not running/],
  [
    "unreachable",
    /^(?:Ncat|nc|telnet|\(UNKNOWN\)|[\w.-]+ \[[\d.]+\] \d+ ).*(?:Connection refused|timed out|No route to host)/i,
  ],
  // The errors of Docker and Kubernetes for a command in a container that is not running.
  [
    "unreachable",
    /^service "[^"]+" is not running|^(?:ERROR: )?No container found for |^Error response from daemon: [Cc]ontainer \S+ is not running|^error: unable to upgrade connection: container not found|^Error from server \(BadRequest\): pod \S+ does not have a host/,
  ],
];

const isPlain = /^[\t -~]*$/;

function parseMode(line: string): StatusMode | undefined {
  // A response that a user retyped may contain full-width (Chinese) punctuation, so normalize it.
  const normalized = (isPlain.test(line) ? line : translateOsMessages(line.normalize("NFKC"))).trimStart();
  return parseServerMode(normalized) ?? toolMessages.find(([, pattern]) => pattern.test(normalized))?.[0];
}

/**
 * Matches a host name in front of a response, as in `zk1: …` or `zk1 => …`. A space alone separates the two only if the
 * name contains a digit or a dot.
 */
const hostPrefix = /^\s*(?:([\w.-]+) *(?::|=>|->) *|(?=\S*[\d.])(\w[\w.-]+)\s+)(\S.*)$/;

/** Splits off the host that pdsh or a shell loop prints before each line, as in `zk1: Mode: follower`. */
function splitHostPrefix(line: string): { readonly host: string | undefined; readonly text: string } {
  const [, marked, bare, text = ""] = parseMode(line) ? [] : (hostPrefix.exec(line) ?? []);
  const host = marked ?? bare;
  return parseMode(text) || responseStart.test(text) ? { host, text } : { host: undefined, text: line };
}

/** Returns whether any line is part of a status response. */
export function hasStatusResponses(lines: readonly string[]): boolean {
  return lines.some((line) => parseMode(splitHostPrefix(line).text) !== undefined || isStatusListLine(line));
}

/** Matches the errors that a shell or a server prints if the server does not start. */
const startupFailure =
  /\b\w+Exception\b|already running as process|FAILED TO START|main class|加载主类|: line \d+: |: (?:No such file or directory|Permission denied|command not found)/;

/** Returns whether a text consists of status responses. Logs and terminal sessions with startup errors do not count. */
export function looksLikeStatusOutput(text: string): boolean {
  return (
    hasStatusResponses(splitLines(text)) &&
    !/\b(?:INFO|WARN|ERROR)\b/.test(text) &&
    !startupFailure.test(translateOsMessages(text))
  );
}

/** Returns the responses in a document, each with its server if that is known. */
export function readStatusResponses(document: Document): StatusResponse[] {
  const statuses = readStatusList(document.text);
  if (statuses.length > 0) return statuses.map((status) => toListedResponse(document, status));
  const blocks: ResponseBuilder[] = [];
  let asked: CommandTarget = { host: "", isPod: false };
  let port: number | undefined;
  let config = "";
  let block: ResponseBuilder | undefined;
  let above = "";
  const place = new ServerSection();
  const { lines } = document;
  const looped = assignLoopHosts(lines, (line) => parseMode(line) !== undefined);
  for (const [at, whole] of lines.entries()) {
    const { host: shown, text: line } = splitHostPrefix(whole);
    const host = shown ?? looped.get(at);
    const mode = parseMode(line);
    // The host may be on its own line between two lines of dashes.
    const here = mode === undefined ? commandTarget(/^[-=]{3,}$/.test(above) ? `${above} ${line}` : line) : undefined;
    above = line;
    const next = host === undefined ? here : host === asked.host ? undefined : { host, isPod: false };
    if (next) [asked, port, config] = [next, undefined, ""];
    port = commandPort(line) ?? port;
    config = /^Using config: (\S+)/.exec(line)?.[1] ?? config;
    place.note(asked.host, config, at + 1);
    if (next || responseStart.test(line) || (mode && block?.mode)) block = undefined;
    if (!block) {
      block = new ResponseBuilder(asked);
      blocks.push(block);
    }
    if (mode) block.config = config;
    block.add(line, mode, port, place.since, document.evidenceAt(at));
  }
  const answers = [
    ...blocks.flatMap((one) => one.answer ?? []),
    ...findMissingResponses(lines).map((one) => toUnreachableResponse(document, one)),
  ];
  return selectLatestResponses(answers.sort((a, b) => a.evidence.line - b.evidence.line)).filter(
    (one) => !isServedAfter(one, lines),
  );
}

/** Builds an "unreachable" status for a command that got no reply from the server. */
function toUnreachableResponse(document: Document, { host, isPod, port, line }: MissingResponse): StatusResponse {
  const evidence = document.evidenceAt(line - 1);
  return { ...emptyStatusDetails, sid: sidFromName(host, isPod), host, port, mode: "unreachable", evidence };
}

/**
 * Returns whether a failed status check of the local server is outdated, because a later line shows a client session on
 * localhost.
 */
function isServedAfter({ mode, host, evidence }: StatusResponse, lines: readonly string[]): boolean {
  if ((mode !== "not-serving" && mode !== "unreachable") || host !== "") return false;
  const below = lines.slice(evidence.line);
  return below.some((line) => /Session establishment complete on server (?:localhost|127\.0\.0\.1)\b/.test(line));
}

/** Builds the response of a server in a status list of Solr or Exhibitor. */
function toListedResponse(document: Document, { host, mode }: Status): StatusResponse {
  const at = document.lines.findIndex(
    (line) => /"host(?:name)?" ?:/.test(line) && (line.includes(`"${host}"`) || line.includes(`"${host}:`)),
  );
  const evidence = document.evidenceAt(at);
  return { ...emptyStatusDetails, sid: sidFromName(host, false), host, mode, evidence };
}

/**
 * Tracks the line at which a terminal session last switched to another server, judging by the host and the
 * configuration path.
 */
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

/** Collects the lines of one response. */
class ResponseBuilder {
  mode: StatusMode | undefined;
  config = "";
  #port: number | undefined;
  #since = 1;
  readonly #asked: CommandTarget;
  #evidence: Evidence | undefined;
  #nodes: StatusResponse["nodes"] = null;
  readonly #fields: StatusFields = {};

  constructor(asked: CommandTarget) {
    this.#asked = asked;
  }

  add(line: string, mode: StatusMode | undefined, port: number | undefined, since: number, evidence: Evidence): void {
    if (mode) [this.mode, this.#port, this.#since, this.#evidence] = [mode, port, since, evidence];
    const fields = parseStatusFields(line);
    if (fields.nodes !== undefined) this.#nodes = { count: fields.nodes, evidence };
    Object.assign(this.#fields, fields);
  }

  get answer(): StatusResponse | undefined {
    const { host, isPod } = this.#asked;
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

/** Sets the `sid` of each response, from the hosts in configurations and logs, or from a name such as zk1. */
export function assignResponsesToServers(
  answers: readonly StatusResponse[],
  configs: readonly ConfigFile[],
  logs: readonly ServerLog[] = [],
): StatusResponse[] {
  const servers = configs.flatMap((config) => [...config.servers.values()]);
  const places = [
    ...servers.flatMap(({ id, endpoints }) => endpoints.map(({ host }) => ({ id, host }))),
    ...logs.flatMap(({ hosts }) => Array.from(hosts, ([id, place]) => ({ id, host: stripPort(place) }))),
  ];
  /** Returns the id of the server on a host. A pod's short name matches its full DNS name. */
  const listedAt = (host: string) =>
    host === ""
      ? undefined
      : (places.find((one) => one.host === host) ?? places.find((one) => one.host.startsWith(`${host}.`)))?.id;
  const isFromZero = areNamesZeroBased(answers.map(({ evidence }) => evidence.file));
  // Detect names that are numbered from 0, where zk-0 is server 1. Either a name has the number 0, or a log file's
  // number is one less than its server id.
  const isZero =
    (answers.some(({ sid }) => sid === 0) && !servers.some(({ id }) => id === 0)) ||
    logs.some(({ sid, first, logsState }) => logsState && sid > 0 && sidFromName(first.file, false) === sid - 1);
  return answers.map((answer) => {
    const { host, evidence, sid } = answer;
    // Add 1 only to ids that were taken directly from a host name. Ids from a pod list already count from 1.
    const isPlain = sid !== undefined && sid === sidFromName(host, false);
    const asked = host === "" ? hostInName(evidence.file, new Set(places.map((one) => one.host))) : host;
    const own = sid === undefined ? undefined : sid + (isZero && isPlain ? 1 : 0);
    return { ...answer, sid: listedAt(asked) ?? own ?? sidFromName(evidence.file, isFromZero) };
  });
}

/** Returns the only known host in a file name such as 10.0.0.3.txt, or "" if there is not exactly one. */
function hostInName(file: string, hosts: ReadonlySet<string>): string {
  const name = file.split(/[/\\]/).at(-1) ?? "";
  const isPart = (host: string) => {
    const at = host === "" ? -1 : name.indexOf(host);
    return (
      at >= 0 &&
      !/(?:[a-z\d]|\d\.)$/i.test(name.slice(0, at)) &&
      !/^(?:[a-z\d]|\.\d)/i.test(name.slice(at + host.length))
    );
  };
  const [found = "", ...others] = [...hosts].filter(isPart);
  return others.length === 0 ? found : "";
}
