import { groupBy } from "../../trace/lists.ts";
import { epochOf } from "../../zxid.ts";
import { type ConfigFile, membersOf } from "../evidence/config/zoo-cfg.ts";
import type { HostAddress } from "../evidence/hosts/ip-addr-output.ts";
import type { StatusMode, StatusResponse } from "../evidence/status/status-response-type.ts";

/** Merging more would be too slow. */
const maxResponses = 1000;

const roles: ReadonlySet<StatusMode> = new Set<StatusMode>([
  "leader",
  "follower",
  "observer",
  "standalone",
  "read-only",
]);

const cloudName = /^ip-(\d+)-(\d+)-(\d+)-(\d+)(?:\.|$)/;

/** `zk1.example.com` becomes `zk1`, and `ip-10-0-0-3` becomes `10.0.0.3`. */
function normalizeHost(host: string): string {
  const parts = cloudName.exec(host)?.slice(1);
  if (parts) return parts.join(".");
  return /^[\d.]+$/.test(host) || host.includes(":") ? host : (host.split(".")[0] ?? host);
}

/** How a status command names its host: by name, IP address or container id, or not at all. */
const namingStyles = ["name", "address", "container", "here"] as const;

function namingStyleOf({ host }: StatusResponse): (typeof namingStyles)[number] {
  const name = normalizeHost(host);
  if (name === "") return "here";
  if (/^\d+(?:\.\d+){3}(?::\d+)?$/.test(name) || name.split(":").length > 2) return "address";
  return /^(?=.*\d)[\da-f]{12}$/.test(name) ? "container" : "name";
}

/** The repeated responses of one server, all with the same mode. */
type Server = [StatusResponse, ...StatusResponse[]];

function groupByServer(answers: readonly StatusResponse[]): Server[] {
  return groupBy(answers, ({ host, mode, port, evidence }) =>
    host === "" ? `${mode} ${port ?? evidence.line}` : `${normalizeHost(host)} ${mode}`,
  );
}

/** Merges the responses of one server under two names, such as its host name and its IP address. */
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
  /** Undefined if unknown. */
  const isSame = (one: StatusResponse, other: StatusResponse): boolean | undefined => {
    const [id, otherId] = [listedSidOf(one), listedSidOf(other)];
    if (id !== undefined && otherId !== undefined) return id === otherId;
    const known = addresses.filter(({ name }) => normalizeHost(name) === normalizeHost(one.host));
    return known.length === 0 || other.host === ""
      ? undefined
      : known.some(({ address }) => address === normalizeHost(other.host));
  };
  const aliases = new Map<StatusResponse, StatusResponse>();
  for (const [first, ...repeats] of own) if (first.host !== "") for (const one of repeats) aliases.set(one, first);
  for (const way of others) {
    const hasSameModes = modesOf(way) === modesOf(own);
    const unmatched = new Set(own.map(([first]) => first));
    for (const server of way) {
      const [answer] = server;
      const twin = [...unmatched].find((one) => {
        if (one.mode !== answer.mode || !isSameEpoch(one, answer)) return false;
        // If the hosts cannot be compared, assume that each server was queried twice.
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

function mergeResponses(answer: StatusResponse, other: StatusResponse, sid: number | undefined): StatusResponse {
  const isLater = other.evidence.file === answer.evidence.file && other.evidence.line > answer.evidence.line;
  // The earlier response may be outdated.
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

function isSameEpoch({ zxid }: StatusResponse, other: StatusResponse): boolean {
  return zxid === null || other.zxid === null || epochOf(BigInt(zxid)) === epochOf(BigInt(other.zxid));
}

/** With `leaderServes=no`, a healthy leader answers "not serving". It is the leader if all other voters follow. */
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
  // Nameless responses are assumed to come from different servers.
  const isNameless = answers.every(({ sid, host }) => sid === undefined && host === "");
  const isRest = isNameless && answers.filter(({ mode }) => mode === "follower").length === voters.length - 1;
  if (!isLeft && !(isRest && voters.length > 1)) return answers;
  return answers.map((one) => (one === notServing ? { ...one, mode: "leader", isNonServingLeader: true } : one));
}
