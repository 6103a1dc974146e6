import { sidsOf, sortUnique } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { findConfigOwner } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromLogs, graceMs } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { type FindingOf, includesAll } from "../../model/finding.ts";
import type { Occurrence } from "../../model/occurrence.ts";

export const oldListRule: Rule<"old-list"> = {
  kind: "old-list",
  summary:
    "A server keeps connecting to servers that no zoo.cfg lists any more. Either the server was not restarted after " +
    "the list changed, or it received the old list from another server (ZOOKEEPER-3829).",
  severities: ["error", "warning"],
  needs: ["server logs", "zoo.cfg"],
  basis: "observed",
  tags: ["lasting"],
  check(facts) {
    const listed = new Set(listEnsembleConfigs(facts).flatMap(({ servers }) => [...servers.keys()]));
    const callers = facts.logs.flatMap((log) => findCaller(log, listed, facts) ?? []);
    const neverRestarted = callers.filter(({ log }) => log.start === undefined);
    const restarted = callers.filter(({ log }) => log.start !== undefined && canReceiveListFromPeer(log, facts));
    const isDynamic = facts.configs.some(({ settings }) => settings.get("reconfigEnabled")?.value === "true");
    return [
      ...toFindings("unread", neverRestarted, facts),
      ...toFindings(isDynamic ? "dynamic" : "handed-on", restarted, facts),
    ];
  },
  explains: [
    {
      kinds: ["unreachable", "unresolved"],
      because: "The peers were removed.",
      when: (effect, cause) =>
        "peers" in effect && effect.peers.length > 0 && includesAll(cause.strangers, effect.peers),
    },
    {
      kinds: [
        "one-way",
        "quorum-lost",
        "no-quorum",
        "left-out",
        "cannot-follow",
        "never-synchronised",
        "repeated-elections",
        "leader-lost",
        "not-serving",
      ],
      because: "The servers count on members that are gone for good.",
      when: (_effect, cause) => !cause.isLed,
    },
  ],
};

/** A member that tries to connect to removed servers. */
interface Caller {
  readonly log: ServerLog;
  readonly strangers: readonly number[];
}

function findCaller(log: ServerLog, listed: ReadonlySet<number>, facts: Facts): Caller | undefined {
  if (!listed.has(log.sid)) return undefined;
  const strangers = [...log.peers.unreachable]
    .filter(([peer, { seen }]) => !listed.has(peer) && !wasRecentlyActive(peer, seen.last.ms ?? 0, facts))
    .map(([peer]) => peer);
  return strangers.length > 0 ? { log, strangers } : undefined;
}

function listEnsembleConfigs({ configs }: Facts): Facts["configs"] {
  return configs.filter(({ servers }) => servers.size > 1);
}

/** A server counts as removed if it is in no zoo.cfg and has been silent this long. */
const removedAfterMs = 600_000;

function wasRecentlyActive(peer: number, nowMs: number, { answers, logs }: Facts): boolean {
  if (answers.some(({ sid }) => sid === peer)) return true;
  const lastSignIn = (log: ServerLog) => (log.sid === peer ? log.until : (log.peers.heard.get(peer)?.last ?? 0));
  return logs.some((log) => lastSignIn(log) > nowMs - removedAfterMs);
}

/** These keys reveal ZooKeeper 3.5 or later. Only those versions can receive a server list from a peer. */
const settingsSince35 = /^(?:reconfigEnabled|standaloneEnabled|dynamicConfigFile|4lw\.commands\.whitelist|admin\.\w+)$/;

/** False unless the server's own zoo.cfg is in the input, because the old list could come from that file. */
function canReceiveListFromPeer({ sid, isAtLeast36 }: ServerLog, facts: Facts): boolean {
  const { configs, myids } = facts;
  const lists = listEnsembleConfigs(facts);
  const hasEveryConfig = lists.some(({ servers }) => servers.size === lists.length);
  const hasOwnConfig = hasEveryConfig || lists.some((config) => findConfigOwner(config, myids, configs) === sid);
  const keys = configs.flatMap(({ settings }) => [...settings.keys()]);
  const isAtLeast35 = isAtLeast36 || keys.some((key) => settingsSince35.test(key));
  return hasOwnConfig && isAtLeast35;
}

function toFindings(how: FindingOf<"old-list">["how"], callers: readonly Caller[], facts: Facts) {
  const strangers = sortUnique(callers.flatMap((caller) => caller.strangers));
  const attempts = callers.flatMap(({ log }) => strangers.flatMap((sid) => log.peers.unreachable.get(sid)?.seen ?? []));
  if (attempts.length === 0) return [];
  // A server that is starting may briefly try to connect to members that were removed.
  if (how !== "unread" && isBrief(attempts)) return [];

  const isLed = hasLeader(facts);
  const sids = sidsOf(callers.map(({ log }) => log));
  return [findingFromLogs(isLed ? "warning" : "error", sids, attempts, { kind: "old-list", how, strangers, isLed })];
}

function isBrief(attempts: readonly Occurrence[]): boolean {
  const times = attempts.flatMap(({ first, last }) => [first.ms ?? 0, last.ms ?? 0]);
  return Math.max(...times) - Math.min(...times) < graceMs;
}

function hasLeader(facts: Facts): boolean {
  const { states } = facts;
  return determineLeadership(facts).isSeen || states.sids.some((sid) => states.finalState(sid) === "serving");
}
