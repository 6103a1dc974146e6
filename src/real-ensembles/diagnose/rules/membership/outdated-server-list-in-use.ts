import { sidsOf, sortUnique } from "../../../../core/trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { findConfigOwner } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromLogs, graceMs } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { includesAll } from "../../model/finding.ts";

export const oldListRule: Rule<"old-list"> = {
  kind: "old-list",
  summary:
    "Servers connect to others that are no longer in any zoo.cfg. They were not restarted after the change, or " +
    "learned the old list from the rest (ZOOKEEPER-3829).",
  severities: ["error", "warning"],
  needs: ["server logs", "zoo.cfg"],
  basis: "observed",
  check(facts) {
    const calling = findServersContactingUnlistedPeers(facts);
    const isDynamic = facts.configs.some(({ settings }) => settings.get("reconfigEnabled")?.value === "true");
    const isLed =
      determineLeadership(facts).isSeen || facts.states.sids.some((sid) => facts.states.finalState(sid) === "serving");
    const reported = calling.filter(({ log }) => log.start !== undefined && canReceiveListFromPeer(log, facts));
    return [
      { how: "unread", group: calling.filter(({ log }) => log.start === undefined) } as const,
      { how: isDynamic ? "dynamic" : "handed-on", group: reported } as const,
    ].flatMap(({ how, group }) => {
      const strangers = sortUnique(group.flatMap((one) => one.strangers));
      const seen = group.flatMap(({ log }) => strangers.flatMap((sid) => log.peers.unreachable.get(sid)?.seen ?? []));
      const times = seen.flatMap(({ first, last }) => [first.ms ?? 0, last.ms ?? 0]);
      // A server that is starting may briefly try to connect to members that were removed.
      if (seen.length === 0 || (how !== "unread" && Math.max(...times) - Math.min(...times) < graceMs)) return [];
      const sids = sidsOf(group.map(({ log }) => log));
      return [findingFromLogs(isLed ? "warning" : "error", sids, seen, { kind: "old-list", how, strangers, isLed })];
    });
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

/** These keys reveal ZooKeeper 3.5 or later. Only those versions can receive a server list from a peer. */
const settingsSince35 = /^(?:reconfigEnabled|standaloneEnabled|dynamicConfigFile|4lw\.commands\.whitelist|admin\.\w+)$/;

/** A server counts as removed if it is in no zoo.cfg and has been silent this long. */
const removedAfterMs = 600_000;

interface Caller {
  readonly log: ServerLog;
  readonly strangers: readonly number[];
}

function findServersContactingUnlistedPeers({ answers, configs, logs }: Facts): Caller[] {
  const listed = new Set(configs.flatMap(({ servers }) => (servers.size > 1 ? [...servers.keys()] : [])));
  const isRecentlyActive = (peer: number, ms: number) =>
    answers.some(({ sid }) => sid === peer) ||
    logs.some(
      ({ sid, until, peers: { heard } }) => (sid === peer ? until : (heard.get(peer)?.last ?? 0)) > ms - removedAfterMs,
    );
  return logs.flatMap((log) => {
    const unlistedPeers = [...log.peers.unreachable].filter(
      ([peer, { seen }]) => !listed.has(peer) && !isRecentlyActive(peer, seen.last.ms ?? 0),
    );
    return listed.has(log.sid) && unlistedPeers.length > 0
      ? [{ log, strangers: unlistedPeers.map(([peer]) => peer) }]
      : [];
  });
}

function canReceiveListFromPeer({ sid, isAtLeast36 }: ServerLog, { configs, myids }: Facts): boolean {
  const lists = configs.filter(({ servers }) => servers.size > 1);
  const isOwn = lists.some(
    (config) => findConfigOwner(config, myids, configs) === sid || config.servers.size === lists.length,
  );
  return (
    isOwn &&
    (isAtLeast36 || configs.some(({ settings }) => [...settings.keys()].some((key) => settingsSince35.test(key))))
  );
}
