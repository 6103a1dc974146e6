import { groupBy } from "../../../core/lists.ts";
import { sidFromName } from "../../logs/sid-from-name.ts";
import type { ServerMode } from "../../server-status-response.ts";
import type { Evidence } from "../model/finding.ts";

/** "running" and "unready" are states that a tool such as kubectl shows. */
export type StatusMode = ServerMode | "unreachable" | "running" | "unready";

export interface StatusResponse {
  /** Looked up by host in the configurations and logs, or guessed from a name such as zk1. */
  readonly sid: number | undefined;
  /** Set instead of `sid` if the log of the guessed server was pasted from another host, which gave no response. */
  readonly doubtfulSid?: number;
  readonly host: string | undefined;
  readonly port: number | null;
  /** The path in zkServer.sh's "Using config:" line. */
  readonly config: string | undefined;
  readonly mode: StatusMode;
  /** A healthy leader with `leaderServes=no` reports "not serving". */
  readonly isNonServingLeader?: true;
  readonly zxid: string | null;
  readonly nodes: { readonly count: number; readonly evidence: Evidence } | null;
  readonly release?: string | undefined;
  /** The number of synchronized followers, from a leader's mntr. */
  readonly synced: number | null;
  /** From mntr. */
  readonly voters: number | null;
  readonly leader: number | null;
  /** The four-letter word that the server refused to run. */
  readonly command: string | null;
  readonly evidence: Evidence;
  /** The line at which this server's part of a terminal session begins. */
  readonly since?: number;
}

export const emptyStatusDetails = {
  port: null,
  config: undefined,
  zxid: null,
  nodes: null,
  synced: null,
  voters: null,
  leader: null,
  command: null,
};

const modesWithoutRole: ReadonlySet<StatusMode> = new Set(["alive", "refused"]);

/**
 * Drops the responses that a later one contradicts. A terminal session can show a server before and after a restart.
 */
export function selectLatestResponses(answers: readonly StatusResponse[]): StatusResponse[] {
  const received = answers.filter(({ mode }) => mode !== "unreachable");
  const current = new Map(
    groupBy(received, ({ host }) => host)
      .flatMap((group) => latestPerServer(group))
      .map((answer) => [answer.evidence, answer]),
  );
  const promotions = findPromotions(answers);
  const isDeposed = (answer: StatusResponse, at: number) =>
    promotions.some(([server, promotedAt]) => promotedAt > at && server !== serverKeyOf(answer));
  return answers.flatMap((answer, at) => {
    if (answer.mode === "leader" && isDeposed(answer, at)) return [];
    if (answer.mode !== "unreachable") return current.get(answer.evidence) ?? [];
    return answers.slice(at).some((later) => respondsLater(answer, later)) ? [] : [answer];
  });
}

/** For each server that changed from follower to leader, the index of its last response as leader. */
function findPromotions(answers: readonly StatusResponse[]): [server: string, at: number][] {
  const followers = new Set<string>();
  const promotions = new Map<string, number>();
  for (const [at, answer] of answers.entries()) {
    const server = serverKeyOf(answer);
    if (answer.mode === "follower" && isIdentified(answer)) followers.add(server);
    if (answer.mode === "leader" && followers.has(server)) promotions.set(server, at);
  }
  return [...promotions];
}

function serverKeyOf({ host, config }: StatusResponse): string {
  return JSON.stringify([host, config]);
}

/** A configuration path such as zk2/zoo.cfg also identifies the sender. */
function isIdentified(answer: StatusResponse): boolean {
  return answer.host !== undefined || sidFromConfigPath(answer) !== undefined;
}

function sidFromConfigPath({ config }: StatusResponse): number | undefined {
  return config === undefined ? undefined : sidFromName(config, false);
}

function respondsLater({ host, port }: StatusResponse, later: StatusResponse): boolean {
  return host !== undefined && later.host === host && later.port === port && later.mode !== "unreachable";
}

/** Servers on one host are told apart by their configuration path or port. */
function latestPerServer(answers: readonly StatusResponse[]): StatusResponse[] {
  const [keyOf] = [({ config }: StatusResponse) => config, ({ port }: StatusResponse) => port?.toString()].filter(
    (placeOf) => new Set(answers.map(placeOf).filter(Boolean)).size > 1,
  );
  if (!keyOf) return dropOutdated(answers);
  return groupBy(answers, keyOf).flatMap((group) =>
    dropOutdated(group).map((answer) => identifyOnSharedHost(answer, keyOf(answer))),
  );
}

/** Responses with an unknown sender may come from different servers, so all are kept. */
function dropOutdated(answers: readonly StatusResponse[]): StatusResponse[] {
  if (!answers.every(isIdentified)) return [...answers];
  const last = answers.findLast(({ mode }) => !modesWithoutRole.has(mode));
  return answers.filter(({ mode }) => modesWithoutRole.has(mode) || mode === last?.mode);
}

function identifyOnSharedHost(answer: StatusResponse, configOrPort: string | undefined): StatusResponse {
  const sid = sidFromConfigPath(answer);
  if (answer.host === undefined || configOrPort === undefined) return { ...answer, sid };
  return { ...answer, sid, host: `${answer.host}:${answer.port ?? configOrPort}` };
}
