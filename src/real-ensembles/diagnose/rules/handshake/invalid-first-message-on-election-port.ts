import { sidsOf } from "../../../../core/lists.ts";
import { minDropped } from "../../analysis/silent-peers.ts";
import type { Rule } from "../../engine/rule.ts";
import { hasRestartedBetween } from "../../evidence/server-log/failure-counts.ts";
import { findingFromLogs, loggedReleases } from "../../facts/facts.ts";
import { mayHaveDefect } from "../../model/releases.ts";
import { detectProtocol } from "../../parse/foreign-traffic.ts";

export const badGreetingRule: Rule<"bad-greeting"> = {
  kind: "bad-greeting",
  summary:
    "A connection to a server's election port begins with bytes that the server does not understand, such as HTTP, " +
    "TLS or SSH.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "link",
  tags: ["link-broken"],
  endsBy: ["service"],
  onceOver: () => "warning",
  // The log does not name the sender. It may be any server that has no leader.
  servers: { recovered: (_, { logs }) => sidsOf(logs.filter(({ looking }) => looking)) },
  check(facts) {
    const { tallies, logs } = facts;
    const sasl = tallies.of("sasl-refused");
    const rejected = tallies
      .of("turned-away")
      .filter((one) => !sasl.some((refusal) => refusal.stream === one.stream && !hasRestartedBetween(refusal, one)));
    const isMany = rejected.reduce((sum, { count }) => sum + count, 0) >= minDropped;
    // Servers up to 3.4.5 mistake the protocol version for a server id (QuorumCnxManager.receiveConnection).
    const versionsReadAsSid = tallies.of("unknown-sid").filter(({ args }) => protocolVersions.has(args["to"] ?? ""));
    const all = [...tallies.of("bad-greeting"), ...versionsReadAsSid, ...(isMany ? rejected : [])];
    const [first] = all;
    if (!first) return [];
    const version = first.args["version"] ?? /protocol version (\S+)/.exec(first.cause)?.[1] ?? null;
    const isAnyLooking = logs.some((log) => log.looking !== undefined);
    // -65535 is QuorumCnxManager.PROTOCOL_VERSION_V2, which servers with multiAddress.enabled send.
    const sender = version === "-65535" ? "newer" : detectProtocol(version ?? "", 8);
    // Up to 3.5.6, QuorumCnxManager.InitialMessage.parse splits an IPv6 address at its colons.
    const hasIpv6Address = all.some(({ args }) => /:.*:/.test(args["address"] ?? ""));
    const isTooOld = versionsReadAsSid.length > 0 && mayHaveDefect(loggedReleases(facts), "greeting-has-no-version");
    const otherSender = isTooOld ? "much-newer" : (sender ?? null);
    const speaks = hasIpv6Address ? "ipv6" : otherSender;
    return [
      findingFromLogs(isAnyLooking ? "error" : "warning", sidsOf(all), all, { kind: "bad-greeting", version, speaks }),
    ];
  },
  causedBy: [
    {
      anyOf: ["tls-differs", "sasl-refused"],
      because: "The other server starts with TLS, or without the required authentication.",
    },
    { kind: "tls", because: "The bytes are a TLS handshake.", when: (effect) => effect.speaks === "tls" },
  ],
};

/** QuorumCnxManager.PROTOCOL_VERSION_V1 and V2 */
const protocolVersions: ReadonlySet<string> = new Set(["-65536", "-65535"]);
