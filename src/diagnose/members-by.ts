/** The members of the ensemble, by whatever tells them. */

import type { MemberTracker } from "../logs/membership/member-tracker.ts";
import { type ConfigFile, membersOf, selectActiveConfigs, versionOf } from "./evidence/config/zoo-cfg.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import { type Member, Members } from "./members.ts";
import { isKnownSid } from "./model/server-id.ts";

/** What there is where no configuration lists the members. */
interface Said {
  /** By the server lines that logs repeat. */
  readonly echoed: ReadonlyMap<number, Member>;
  readonly lists: MemberTracker;
  readonly logs: readonly ServerLog[];
  /** Servers whose logs say nothing of elections. */
  readonly quiet: readonly number[];
  readonly isWeighted: boolean;
}

/** Of the latest lists of members the largest. */
export function findLatestMemberList(configs: readonly ConfigFile[]): ConfigFile | undefined {
  const listed = selectActiveConfigs(configs).filter(({ servers }) => servers.size > 0);
  return listed.sort((a, b) => Number(versionOf(b) - versionOf(a)) || b.servers.size - a.servers.size)[0];
}

/** By a configuration, else by the lines that logs repeat of theirs, else whoever appears in logs. */
export function determineMembers(
  list: ConfigFile | undefined,
  { echoed, lists, logs, quiet, isWeighted }: Said,
): Members {
  const { outsiders } = lists;
  // Where members were removed since, the leader has a later list.
  const without = (members: readonly Member[], version: bigint) =>
    members.filter(({ sid }) => !outsiders.some((one) => one.sid === sid && (one.version ?? 0n) > version));
  if (list) return new Members(without(membersOf(list), versionOf(list)));
  const unsaid = isWeighted ? ["weight"] : [];
  if (echoed.size > 0)
    return new Members(without([...echoed.values()], 0n).map((one) => ({ ...one, inferred: unsaid })));
  const named = new Set([...logs.flatMap(({ sid, named: others }) => [sid, ...others]).filter(isKnownSid), ...quiet]);
  const removed = new Set([...outsiders.map(({ sid }) => sid), ...logs.flatMap(({ uncalled }) => uncalled)]);
  // Nobody calls observers.
  const seen = [...named].filter((sid) => !removed.has(sid) || lists.roleOf(sid) === "observer");
  // A piece of a log names some of them, and hardly anybody runs two.
  const isSure = named.size > 2 && logs.some(({ callsAll }) => callsAll);
  const inferred = isSure || isWeighted ? unsaid : ["role"];
  const observes = (sid: number) => logs.some((log) => log.sid === sid && log.observes);
  const roleOf = (sid: number) => (observes(sid) ? "observer" : (lists.roleOf(sid) ?? "participant"));
  return new Members(seen.map((sid) => ({ sid, role: roleOf(sid), inferred })));
}
