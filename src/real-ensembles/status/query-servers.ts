/**
 * Queries running servers for their state, using only read-only commands. No client session is opened, because
 * ZooKeeper treats opening a session as a write.
 */

import { splitLines } from "../../core/text/line-and-column.ts";
import { maskSecrets } from "../../core/text/mask-secrets.ts";
import { sanitize } from "../../core/text/strip-control-characters.ts";
import { hexZxid, maxZxid } from "../../core/zxid.ts";
import { parseServerMode, parseStatusFields, type ServerMode, type StatusFields } from "../server-status-response.ts";
import type { Target } from "./addresses.ts";
import type { ResponseError, StatusState } from "./json-types.ts";
import { type Membership, parseConfMembership, parseOwnSid, parseVotingView } from "./members.ts";
import type { Reply, Send } from "./network.ts";

export interface ServerReport {
  readonly target: Target;
  /** The other addresses that reached the same server. */
  readonly aliases?: readonly Target[];
  readonly isKeeper?: boolean;
  readonly state: StatusState | null;
  readonly error?: ResponseError;
  readonly sid?: number | undefined;
  readonly zxid?: bigint;
  /** The number of znodes. */
  readonly nodes?: number | undefined;
  readonly release?: string | undefined;
  /** A second answer, which is requested only if the znode counts differ. */
  readonly recount?: ServerReport | undefined;
  /** Requests were in progress, or the zxid changed between two responses. */
  readonly isBusy?: boolean;
  readonly isConfRefused?: boolean;
  /** The server's own member list. */
  readonly membership?: Membership | undefined;
  /** The sid of the server's leader. Only the AdminServer reports it. */
  readonly leaderSid?: number | undefined;
  /** The number of synchronized followers that vote. Only a leader reports it. */
  readonly synced?: number | undefined;
  /** The number of voters, from a leader's response to mntr. */
  readonly voters?: number | undefined;
}

const servingStates: Partial<Record<ServerMode, StatusState>> = {
  leader: "LEADING",
  follower: "FOLLOWING",
  observer: "OBSERVING",
  standalone: "STANDALONE",
  "read-only": "READ_ONLY",
};

const failureStates: Partial<Record<ResponseError["kind"], StatusState>> = {
  connect: "UNREACHABLE",
  silent: "NO_ANSWER",
  closed: "NO_ANSWER",
};

export function isServing({ state }: { readonly state: StatusState | null }): boolean {
  return state === "LEADING" || state === "FOLLOWING" || state === "OBSERVING";
}

/** ZooKeeper allows `srvr` by default, unlike `stat` or `mntr`. */
export function queryStates(targets: readonly Target[], send: Send): Promise<ServerReport[]> {
  return Promise.all(targets.map((target) => queryState(target, send)));
}

export function queryDetails(reports: readonly ServerReport[], send: Send): Promise<ServerReport[]> {
  return Promise.all(
    reports.map((report) =>
      !report.isKeeper && (isServing(report) || report.state === "READ_ONLY") ? addDetails(report, send) : report,
    ),
  );
}

async function queryState(target: Target, send: Send): Promise<ServerReport> {
  const reply = await ask(target, "srvr", send);
  const failed = (kind: ResponseError["kind"], detail: string | null = null): ServerReport => ({
    target,
    sid: target.lastSid,
    state: failureStates[kind] ?? null,
    error: { kind, detail },
  });
  if ("failure" in reply) return failed(reply.failure, reply.code);
  const isKeeper = /^(?:ClickHouse Keeper version:|This instance is not currently serving requests)/.test(reply.text);
  const response = parseResponse(isKeeper ? translateKeeper(reply.text) : reply.text);
  const { mode, zxid, nodes, release, outstanding = 0 } = response;
  if (mode === "not-serving") return { target, sid: target.lastSid, isKeeper, state: "NOT_SERVING" };
  if ((reply.httpStatus ?? 200) !== 200) return failed("http", String(reply.httpStatus));
  if (mode === "refused") return failed("refused");
  const state = mode && servingStates[mode];
  if (state && zxid !== undefined && zxid <= maxZxid) {
    return { target, sid: target.lastSid, isKeeper, state, zxid, nodes, release, isBusy: outstanding > 0 };
  }
  // Never quote an HTTP response in the error, because a web server may echo the request's credentials.
  return failed("malformed", target.admin ? null : excerptOf(reply.text));
}

/**
 * Rewrites ClickHouse Keeper's response in ZooKeeper's format. Older versions of Keeper print a decimal zxid, and those
 * before 26.2 print `0x` for zero.
 */
function translateKeeper(text: string): string {
  return text
    .replace("This instance", "This ZooKeeper instance")
    .replace(/^Zxid: 0x$/m, "Zxid: 0x0")
    .replace(/(?<=^Zxid: )\d{1,20}$/m, (digits) => hexZxid(BigInt(digits)));
}

async function addDetails(report: ServerReport, send: Send): Promise<ServerReport> {
  const { target } = report;
  const isLeader = report.state === "LEADING";
  const read = async (command: string) => {
    const reply = await ask(target, command, send);
    return "text" in reply && (reply.httpStatus ?? 200) === 200 ? reply.text : "";
  };
  const [conf, view, leader, mntr, secondReport] = await Promise.all([
    read(target.admin ? "configuration" : "conf"),
    target.admin ? read("voting_view") : "",
    target.admin ? read("leader") : "",
    isLeader ? read("mntr") : "",
    isLeader ? queryState(target, send) : report,
  ]);
  const { synced, voters } = parseResponse(mntr);
  // The leader also counts followers that are not in its member list.
  const nonVoting = Number(/synced_non_voting_followers\W+(\d{1,4})/.exec(mntr)?.[1] ?? 0);
  return {
    ...report,
    sid: parseOwnSid(conf) ?? report.sid,
    isBusy: report.isBusy === true || secondReport.isBusy === true || secondReport.zxid !== report.zxid,
    isConfRefused: parseServerMode(conf) === "refused",
    membership: target.admin ? parseVotingView(view) : parseConfMembership(conf),
    leaderSid: parseResponse(leader).leader,
    synced: synced === undefined ? undefined : Math.max(0, synced - nonVoting),
    voters,
  };
}

function ask(target: Target, command: string, send: Send): Promise<Reply> {
  const { host, port, tls, admin, ips, sharedAddress } = target;
  const request = admin ? { path: `${admin.path}/${command}`, credentials: admin.credentials } : { word: command };
  return send({ host, port, tls, ...(sharedAddress && { ip: ips?.[0] }), ...request });
}

/** Skips all but two of the hundreds of `zk_…` metrics that `mntr` prints. */
const wantedLine = /^(?!zk_)|^zk_(?:synced_followers|quorum_size)/;

function parseResponse(text: string): StatusFields & { mode?: ServerMode | undefined } {
  const response: ReturnType<typeof parseResponse> = {};
  for (const line of splitLines(text)) {
    if (!wantedLine.test(line)) continue;
    response.mode ??= parseServerMode(line);
    Object.assign(response, parseStatusFields(line));
  }
  return response;
}

/** Returns the start of an untrusted response as printable ASCII. */
function excerptOf(text: string): string {
  const [line = ""] = splitLines(text.trimStart().slice(0, 1000));
  return maskSecrets(sanitize(line))
    .replace(/[^ -~]/g, "?")
    .slice(0, 40);
}
