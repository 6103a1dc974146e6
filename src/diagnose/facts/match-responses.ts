/** Works out which server each status response is from, and what role it has. */

import { groupBy } from "../../trace/lists.ts";
import { epochOf } from "../../zxid.ts";
import { type ConfigFile, membersOf } from "../evidence/config/zoo-cfg.ts";
import type { HostAddress } from "../evidence/hosts/ip-addr-output.ts";
import type { StatusMode, StatusResponse } from "../evidence/status/status-response-type.ts";

/** With more status responses than this, duplicates are not merged, because that would be too slow. */
const maxResponses = 1000;

const roles: ReadonlySet<StatusMode> = new Set<StatusMode>([
  "leader",
  "follower",
  "observer",
  "standalone",
  "read-only",
]);

/** Matches cloud host names such as `ip-10-0-0-3`. */
const cloudName = /^ip-(\d+)-(\d+)-(\d+)-(\d+)(?:\.|$)/;

/** Normalizes a host name: `zk1.example.com` becomes `zk1`, and `ip-10-0-0-3` becomes `10.0.0.3`. */
function normalizeHost(host: string): string {
  const parts = cloudName.exec(host)?.slice(1);
  if (parts) return parts.join(".");
  return /^[\d.]+$/.test(host) || host.includes(":") ? host : (host.split(".")[0] ?? host);
}

/**
 * The ways in which a user can name the host in a status command: by host name, by IP address, by container id, or not
 * at all ("here").
 */
const namingStyles = ["name", "address", "container", "here"] as const;

function namingStyleOf({ host }: StatusResponse): (typeof namingStyles)[number] {
  const name = normalizeHost(host);
  if (name === "") return "here";
  if (/^\d+(?:\.\d+){3}(?::\d+)?$/.test(name) || name.split(":").length > 2) return "address";
  return /^(?=.*\d)[\da-f]{12}$/.test(name) ? "container" : "name";
}

/** Repeated status responses from one server, all with the same mode, such as "follower". */
type Server = [StatusResponse, ...StatusResponse[]];

/** Groups status responses by server, judging by their host, mode and port. */
function groupByServer(answers: readonly StatusResponse[]): Server[] {
  return groupBy(answers, ({ host, mode, port, evidence }) =>
    host === "" ? `${mode} ${port ?? evidence.line}` : `${normalizeHost(host)} ${mode}`,
  );
}

/** Merges status responses that come from one server under two names, such as its host name and its IP address. */
export function mergeHostAliases(
  answers: readonly StatusResponse[],
  configs: readonly ConfigFile[],
  addresses: readonly HostAddress[],
): readonly StatusResponse[] {
  const withRole = answers.filter(({ mode }) => roles.has(mode));
  if (withRole.length > maxResponses) return answers;
  const [own = [], ...others] = namingStyles
    .map((way) => groupByServer(withRole.filter((one) => namingStyleOf(one) === way)))
    .filter(({ length }) => length > 0);
  const lines = configs.flatMap(({ servers }) => [...servers.values()]);
  const listedSidOf = ({ host }: StatusResponse) =>
    lines.find(({ endpoints }) => endpoints.some((one) => one.host === host))?.id;
  /**
   * Returns true if two status responses come from the same host, and false if they do not. Returns undefined if that
   * is unknown.
   */
  const isSame = (one: StatusResponse, other: StatusResponse): boolean | undefined => {
    const [id, otherId] = [listedSidOf(one), listedSidOf(other)];
    if (id !== undefined && otherId !== undefined) return id === otherId;
    const known = addresses.filter(({ name }) => normalizeHost(name) === normalizeHost(one.host));
    return known.length === 0 || other.host === ""
      ? undefined
      : known.some(({ address }) => address === normalizeHost(other.host));
  };
  /** Maps each duplicate status response to the response that is kept for its server. */
  const aliases = new Map<StatusResponse, StatusResponse>();
  for (const [first, ...repeats] of own) if (first.host !== "") for (const one of repeats) aliases.set(one, first);
  for (const way of others) {
    const hasSameModes = modesOf(way) === modesOf(own);
    const unmatched = new Set(own.map(([first]) => first));
    for (const server of way) {
      const [answer] = server;
      const twin = [...unmatched].find((one) => {
        if (one.mode !== answer.mode || !isSameEpoch(one, answer)) return false;
        // The user may have queried each server twice, by name and by IP address. If the hosts cannot be compared,
        // treat two responses as one server in either of these cases:
        // - Both responses say "leader".
        // - Both sets of queries found the same roles, such as one leader and two followers.
        return isSame(one, answer) ?? (hasSameModes || answer.mode === "leader");
      });
      if (!twin) continue;
      unmatched.delete(twin);
      for (const one of server) aliases.set(one, twin);
    }
  }
  return answers.flatMap((answer) => {
    if (aliases.has(answer)) return [];
    const same = [...aliases].flatMap(([one, whose]) => (whose === answer ? [one] : []));
    return same.reduce((whole, other) => mergeResponses(whole, other, listedSidOf(other)), answer);
  });
}

/** Merges two status responses of one server. `other` fills in the fields that `answer` lacks. */
function mergeResponses(answer: StatusResponse, other: StatusResponse, sid: number | undefined): StatusResponse {
  const isLater = other.evidence.file === answer.evidence.file && other.evidence.line > answer.evidence.line;
  // Use the later of the two status responses as evidence, because the earlier one may be outdated.
  const { evidence, since } = isLater ? other : answer;
  return {
    ...answer,
    evidence,
    ...(since !== undefined && { since }),
    sid: sid ?? answer.sid ?? other.sid,
    zxid: answer.zxid ?? other.zxid,
    synced: answer.synced ?? other.synced,
    voters: answer.voters ?? other.voters,
    leader: answer.leader ?? other.leader,
  };
}

function modesOf(servers: readonly Server[]): string {
  return servers
    .map(([{ mode }]) => mode)
    .sort()
    .join();
}

/** Returns whether two status responses have the same epoch in their zxids. A missing zxid matches any epoch. */
function isSameEpoch({ zxid }: StatusResponse, other: StatusResponse): boolean {
  return zxid === null || other.zxid === null || epochOf(BigInt(zxid)) === epochOf(BigInt(other.zxid));
}

/**
 * Finds a leader that hides behind a "not serving" status response, and changes the response to "leader".
 *
 * With `leaderServes=no`, a healthy leader answers "not serving". If all other voters answer "follower", that server
 * must be the leader.
 */
export function identifyNonServingLeader(
  answers: readonly StatusResponse[],
  configs: readonly ConfigFile[],
): readonly StatusResponse[] {
  const config = configs.find(({ settings }) => settings.get("leaderServes")?.value === "no");
  const [notServing, ...others] = answers.filter(({ mode }) => mode === "not-serving");
  if (!config || !notServing || others.length > 0) return answers;
  const following = new Set(
    answers.flatMap(({ sid, mode }) => (mode === "follower" && sid !== undefined ? [sid] : [])),
  );
  const voters = membersOf(config).filter(({ role }) => role === "participant");
  const left = voters.filter(({ sid }) => !following.has(sid));
  const isLeft = following.size > 0 && left.length === 1 && left[0]?.sid === notServing.sid;
  // Status responses with neither a sid nor a host are assumed to come from different servers.
  const isNameless = answers.every(({ sid, host }) => sid === undefined && host === "");
  const isRest = isNameless && answers.filter(({ mode }) => mode === "follower").length === voters.length - 1;
  if (!isLeft && !(isRest && voters.length > 1)) return answers;
  return answers.map((one) => (one === notServing ? { ...one, mode: "leader", isNonServingLeader: true } : one));
}
