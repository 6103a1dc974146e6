/** Servers that run stand-alone, and what shows that they are to be of an ensemble. */
import { looksLikeEnsemble } from "../../../deployment/compose-network.ts";
import { sidsOf } from "../../../trace/cluster/sids.ts";
import type { ConnectString } from "../../evidence/clients/connect-strings.ts";
import type { LoadedConfigPath } from "../../evidence/config/loaded-config-paths.ts";
import type { ConfigFile } from "../../evidence/config/zoo-cfg.ts";
import { isZooKeeperWorkload } from "../../evidence/document/workload-names.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import type { ServerLog } from "../../evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { Evidence, Finding } from "../../model/finding.ts";
import { isKnownSid } from "../../model/server-id.ts";

type StandAlone = Extract<Finding, { kind: "stand-alone" }>;

/** Servers without server lines: with a myid file, beside others, or with clients that have a list, they are meant to be an ensemble. */
export function standaloneFindings(about: Facts): Finding[] {
  const { tallies, myids, members, configs, logs, readConfigs } = about;
  const alone = tallies.of("stand-alone");
  if (alone.length === 0) return [];
  const streams = new Set(alone.map(({ stream }) => stream));
  // Images want an id also of a server that is to run alone.
  const hasId = myids.length > 1 || myids.some(({ id, setup }) => !setup || id !== 1);
  const isKnown = streams.size > 1 || hasId || members.sids.length > 1;
  const list = callListIn(about);
  const others = [...(list ? [list.evidence] : []), ...numberedIn(about)];
  const meant = isKnown || others.length > 0;
  const read = readConfigs.find(({ evidence }) => alone.some(({ first }) => first.file === evidence.file));
  const given = configs.find(({ servers }) => servers.size > 1);
  // Beside others it may be theirs.
  const isOwn = logs.every(({ stream }) => streams.has(stream));
  const unread = read && given && isOwn ? { unread: unreadOf(given, read) } : {};
  const bare = configs.filter(({ servers, settings }) => servers.size === 0 && settings.has("dataDir"));
  const unseen = [read?.evidence ?? [], [...(given?.servers.values() ?? [])][0]?.evidence ?? []].flat();
  const lines = "unread" in unread ? unseen : bare.map(({ top }) => top);
  const seen = [...alone, ...[...lines, ...(isKnown ? [] : others)].map(singleOccurrence)];
  // One that runs alone has no id: where the next in the same text takes part in elections, that is another.
  const isOther = ({ sid, last }: FailureCount) =>
    logs.some((log) => log.sid === sid && log.saysState && (log.start?.ms ?? 0) <= (last.ms ?? 0));
  const named = sidsOf(alone.filter((one) => !isOther(one))).filter(isKnownSid);
  const sids = named.length === 0 && streams.size === 1 ? refusing(logs) : named;
  const detail = {
    kind: "stand-alone",
    ...{ meant, hosts: [], ...unread },
    ...(!isKnown && list && { listed: list.servers }),
    ...(meant && read?.image && { image: { id: read.image.id, list: read.image.list } }),
  } as const;
  return [findingFromLogs(meant ? "error" : "note", sids, seen, detail)];
}

/** The one that refuses the others, where there is but one: who runs alone opens no port for them, and logs no id. */
function refusing(logs: readonly ServerLog[]): number[] {
  const refused = logs.flatMap(({ unreachable }) =>
    [...unreachable].flatMap(([peer, { cause }]) => (cause === "refused" ? [peer] : [])),
  );
  const silent = [...new Set(refused)].filter((peer) => !logs.some(({ sid }) => sid === peer));
  return silent.length === 1 ? silent : [];
}

/** The longest list of servers that a client has. */
function callListIn({ callLists }: Facts): ConnectString | undefined {
  return callLists.toSorted((a, b) => b.servers.length - a.servers.length)[0];
}

/** Where a list of pods or containers has several that are numbered, or a set is to have several. */
function numberedIn({ answers, replicas }: Facts): Evidence[] {
  const running = answers.filter(({ mode, sid }) => (mode === "running" || mode === "unready") && sid !== undefined);
  const isSeveral = looksLikeEnsemble([...new Set(running.map(({ host }) => host))], []);
  const sets = replicas.filter(({ set, count }) => count > 1 && (isZooKeeperWorkload(set) || /zoo|zk/i.test(set)));
  return [...(isSeveral ? running : []), ...sets].map(({ evidence }) => evidence);
}

/** Why server lines that are there are not those that a server reads. */
function unreadOf({ file, shown, origin }: ConfigFile, { path }: LoadedConfigPath): NonNullable<StandAlone["unread"]> {
  if (origin !== undefined) return { read: path, file, why: "kept" };
  const given = shown?.path || file;
  const nameOf = (one: string) => one.replace(/^.*[/\\]/, "");
  if (given.startsWith("/") ? given === path : nameOf(given) === nameOf(path))
    return { read: path, file: given, why: "later" };
  return { read: path, file: given, why: "elsewhere" };
}
