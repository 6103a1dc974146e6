/** One server that was asked by two names: at its own prompt, and by its address. */
import { groupBy } from "../trace/view/group-by.ts";
import { epochOf } from "../zxid.ts";
import type { ConfigFile } from "./evidence/config/zoo-cfg.ts";
import type { HostAddress } from "./evidence/hosts/ip-addr.ts";
import type { StatusMode, StatusResponse } from "./evidence/status/status-response.ts";

/** No ensemble is asked so often; a broken text may have any number. */
const mostAnswers = 1000;

const roles: ReadonlySet<StatusMode> = new Set<StatusMode>([
  "leader",
  "follower",
  "observer",
  "standalone",
  "read-only",
]);

/** `ip-10-0-0-3`, as clouds call machines. */
const cloudName = /^ip-(\d+)-(\d+)-(\d+)-(\d+)(?:\.|$)/;

/** A host of a cloud by its address, and any other without its domain. */
function plain(host: string): string {
  const parts = cloudName.exec(host)?.slice(1);
  if (parts) return parts.join(".");
  return /^[\d.]+$/.test(host) || host.includes(":") ? host : (host.split(".")[0] ?? host);
}

/** Ways to name a host: two names of one way are two servers. `here`: none, as a command asks at its own machine. */
const ways = ["name", "address", "container", "here"] as const;

function wayOf({ host }: StatusResponse): (typeof ways)[number] {
  const name = plain(host);
  if (name === "") return "here";
  if (/^\d+(?:\.\d+){3}(?::\d+)?$/.test(name) || name.split(":").length > 2) return "address";
  return /^(?=.*\d)[\da-f]{12}$/.test(name) ? "container" : "name";
}

/** What one server said of itself, each time alike. */
type Server = [StatusResponse, ...StatusResponse[]];

/** By their names of one way; who has none may be any, unless another port tells it. */
function serversOf(answers: readonly StatusResponse[]): Server[] {
  return groupBy(answers, ({ host, mode, port, evidence }) =>
    host === "" ? `${mode} ${port ?? evidence.line}` : `${plain(host)} ${mode}`,
  );
}

/** The answers, each server under one name. */
export function withOneName(
  answers: readonly StatusResponse[],
  configs: readonly ConfigFile[],
  addresses: readonly HostAddress[],
): readonly StatusResponse[] {
  const telling = answers.filter(({ mode }) => roles.has(mode));
  if (telling.length > mostAnswers) return answers;
  const [own = [], ...others] = ways
    .map((way) => serversOf(telling.filter((one) => wayOf(one) === way)))
    .filter(({ length }) => length > 0);
  const lines = configs.flatMap(({ servers }) => [...servers.values()]);
  const listed = ({ host }: StatusResponse) =>
    lines.find(({ endpoints }) => endpoints.some((one) => one.host === host))?.id;
  /** Whether two hosts are one; undefined where nothing says it. */
  const isSame = (one: StatusResponse, other: StatusResponse): boolean | undefined => {
    const [id, otherId] = [listed(one), listed(other)];
    if (id !== undefined && otherId !== undefined) return id === otherId;
    const known = addresses.filter(({ name }) => plain(name) === plain(one.host));
    return known.length === 0 || other.host === ""
      ? undefined
      : known.some(({ address }) => address === plain(other.host));
  };
  /** Answers that are told with another one. */
  const told = new Map<StatusResponse, StatusResponse>();
  for (const [first, ...again] of own) if (first.host !== "") for (const one of again) told.set(one, first);
  for (const way of others) {
    const isWhole = modesOf(way) === modesOf(own);
    const free = new Set(own.map(([first]) => first));
    for (const server of way) {
      const [answer] = server;
      const twin = [...free].find((one) => {
        if (one.mode !== answer.mode || !isOfOneTime(one, answer)) return false;
        // An ensemble has one leader, but several that follow it.
        return isSame(one, answer) ?? (isWhole || answer.mode === "leader");
      });
      if (!twin) continue;
      free.delete(twin);
      for (const one of server) told.set(one, twin);
    }
  }
  return answers.flatMap((answer) => {
    if (told.has(answer)) return [];
    const same = [...told].flatMap(([one, whose]) => (whose === answer ? [one] : []));
    return same.reduce((whole, other) => joined(whole, other, listed(other)), answer);
  });
}

/** What one of them does not say, the other may. */
function joined(answer: StatusResponse, other: StatusResponse, sid: number | undefined): StatusResponse {
  const isLater = other.evidence.file === answer.evidence.file && other.evidence.line > answer.evidence.line;
  // How a text ends counts: what stood there before may be over.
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

/** Two leaders of two epochs are two, or one before and after an election. */
function isOfOneTime({ zxid }: StatusResponse, other: StatusResponse): boolean {
  return zxid === null || other.zxid === null || epochOf(BigInt(zxid)) === epochOf(BigInt(other.zxid));
}
