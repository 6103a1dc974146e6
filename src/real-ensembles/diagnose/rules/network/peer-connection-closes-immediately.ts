import { groupBy, sortUnique } from "../../../../core/lists.ts";
import { hasWrongAddressFor } from "../../analysis/causes.ts";
import type { Rule } from "../../engine/rule.ts";
import { lookingDurationMs } from "../../evidence/server-log/periods.ts";
import { isFragment, type ServerLog } from "../../evidence/server-log/summary.ts";
import { findingFromLogs, graceMs } from "../../facts/facts.ts";
import { includesAny, peersOf, sidsAndPeers } from "../../model/finding.ts";
import type { Occurrence } from "../../model/occurrence.ts";

export const endsAtOnceRule: Rule<"ends-at-once"> = {
  kind: "ends-at-once",
  summary:
    "A server's election connections to another server open, but then close before any vote arrives. A proxy or a " +
    "sidecar between the servers can cause this.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "inferred",
  needsOwnLog: true,
  rank: "link",
  tags: ["link-broken"],
  endsBy: ["contact"],
  check({ logs, members }) {
    const lost = logs
      .flatMap((log) => closedAtOnce(log).map(([peer, seen]) => ({ log, peer, seen })))
      .filter(({ peer }) => members.has(peer));
    return groupBy(lost, ({ log }) => String(log.sid)).map((group) => {
      const seen = group.map((one) => one.seen);
      const peers = sortUnique(group.map(({ peer }) => peer));
      return findingFromLogs("error", [group[0].log.sid], seen, { kind: "ends-at-once", peers });
    });
  },
  servers: { involved: sidsAndPeers, absent: peersOf },
  causedBy: [
    {
      kind: "members-differ",
      because: "The server connects to the wrong address.",
      when: (effect, cause) => hasWrongAddressFor(effect.sids, effect.peers, cause),
    },
    {
      kind: "bad-greeting",
      because: "The peers log why they close the connection.",
      when: (effect, cause) => includesAny(cause.sids, effect.peers),
    },
    {
      anyOf: ["sasl-refused", "duplicate-sid", "tls-differs", "process-down"],
      because: "The peers reject the connection, or are not running.",
      when: (effect, cause, context) => context.involves(cause, effect.peers),
    },
  ],
};

const minClosed = 3;

function closedAtOnce(log: ServerLog): [number, Occurrence][] {
  const { looking } = log;
  if (!looking) return [];
  const minCount = isFragment(log) && lookingDurationMs(looking) >= graceMs ? 1 : minClosed;
  return [...looking.brokenConnections].filter(
    ([peer, { count }]) => count >= minCount && !looking.firstVoteMs.has(peer),
  );
}
