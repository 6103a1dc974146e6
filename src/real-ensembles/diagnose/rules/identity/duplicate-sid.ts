import { groupBy, sidsOf, sortUnique } from "../../../../core/lists.ts";
import { isInEveryList } from "../../analysis/config-checks.ts";
import { minDropped } from "../../analysis/silent-peers.ts";
import {
  containerSetup,
  findLogsWithTwoProcesses,
  findTwins,
  isCausedByTwin,
  presentIdsOf,
  type Twins,
} from "../../analysis/startup-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import type { MyidFile } from "../../evidence/data-dir.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { type Facts, findingFromFiles, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { selectOneMyidPerServer } from "../../facts/myids.ts";
import type { Finding, FindingOf } from "../../model/finding.ts";
import { msOf } from "../../model/occurrence.ts";

export const duplicateSidRule: Rule<"duplicate-sid"> = {
  kind: "duplicate-sid",
  summary: "Several servers have the same id.",
  severities: ["error"],
  needs: ["server logs", "myid"],
  basis: "observed",
  tags: ["process-down"],
  endsBy: ({ correctedTo }) => [correctedTo ? "restart" : "next-start"],
  check(facts) {
    const twins = findTwins(facts).filter(({ logs }) => !logs.some(({ sid }) => facts.misnamed.has(sid)));
    const inLogs = [...twins.map((one) => describeTwins(one, facts)), ...findInSharedLogs(facts)];
    const known = new Set(inLogs.flatMap(({ sids, correctedTo }) => (correctedTo ? [] : sids)));
    const inFiles = findInMyidFiles(facts, known);
    return [...inLogs, ...inFiles, ...(known.size + inFiles.length > 0 ? [] : findOwnIdConnections(facts, twins))];
  },
  servers: { involved: presentIdsOf, recovered: presentIdsOf },
  causedBy: [
    {
      kind: "ignored-variable",
      because: "Every container gets the default id if the image ignores the id variable.",
      when: (effect) => effect.how === "files",
    },
    {
      anyOf: ["id-twice", "members-differ"],
      because: "The server lines have the same duplicate id.",
      when: (effect, cause) => effect.how !== "connection" && effect.sids.some((sid) => isSharedId(sid, cause)),
      forAll: (effect) => effect.sids,
      covers: (effect, cause) => effect.sids.filter((sid) => isSharedId(sid, cause)),
    },
    {
      kind: "ids-moved",
      because: "One of the servers runs on the host of another.",
      when: (effect, cause) => effect.sids.every((sid) => cause.hosts.some(({ id }) => id === sid)),
    },
  ],
};

type Duplicate = FindingOf<"duplicate-sid">;

function describeTwins(twins: Twins, { tallies }: Facts): Duplicate {
  const { logs, correctedTo, untilMs } = twins;
  const failed = tallies.of("cannot-listen").filter((tally) => isCausedByTwin(tally, twins));
  // The server that keeps the id may have been restarted since the correction.
  const startOf = ({ start, first }: ServerLog) => (start && msOf(start) <= untilMs ? start : first);
  const starts = logs.map((log) => singleOccurrence(startOf(log)));
  const shareOneFile = new Set(logs.map(({ first }) => first.file)).size < logs.length;
  const files = logs.map((log) => {
    const { file, line } = startOf(log);
    return shareOneFile ? (log.name ?? `${file}:${line}`) : file;
  });
  const detail = { kind: "duplicate-sid", how: "logs", files, free: [] } as const;
  const finding = findingFromLogs("error", sidsOf(logs), [...starts, ...failed], detail);
  return correctedTo.length > 0 ? { ...finding, correctedTo } : finding;
}

function findInSharedLogs(facts: Facts): Duplicate[] {
  return findLogsWithTwoProcesses(facts).map(({ sid, stream, overlap }) => {
    const starts = overlap?.starts ?? [];
    const failed = facts.tallies.of("cannot-listen").filter((tally) => tally.stream === stream);
    const files = starts.map(({ file, line }) => `${file}:${line}`);
    const seen = [...starts.map(singleOccurrence), ...failed];
    return findingFromLogs("error", [sid], seen, { kind: "duplicate-sid", how: "logs", files, free: [] });
  });
}

function findInMyidFiles(facts: Facts, known: ReadonlySet<number>): Duplicate[] {
  const myids = selectOneMyidPerServer(facts);
  const given = myids.filter(({ id }) => id !== undefined && !known.has(id));
  const twins = groupBy(given, ({ id }) => String(id)).filter((group) => group.length > 1);
  return twins.length === 0 ? [] : [toDuplicateFilesFinding(twins.flat(), myids, facts)];
}

function findOwnIdConnections({ logs, tallies }: Facts, twins: readonly Twins[]): Duplicate[] {
  // A server that meets its own id may be connecting to itself through 0.0.0.0.
  if (logs.some(({ longestLooking, looking }) => hasRepeatedDrops(longestLooking, looking))) return [];
  const connections = tallies.of("own-id").filter((tally) => !twins.some((one) => isCausedByTwin(tally, one)));
  return groupBy(connections, ({ sid }) => String(sid)).map((group) =>
    findingFromLogs("error", sidsOf(group), group, { kind: "duplicate-sid", how: "connection", files: [], free: [] }),
  );
}

function toDuplicateFilesFinding(twins: readonly MyidFile[], myids: readonly MyidFile[], facts: Facts): Duplicate {
  const ids = sortUnique(twins.flatMap(({ id }) => id ?? []));
  const all = myids.flatMap(({ id }) => id ?? []);
  const count = myids.length;
  const expectedIds = Array.from({ length: count }, (_, at) => at + 1);
  const unused = expectedIds.filter((id) => !all.includes(id) && isInEveryList(id, facts));
  const free = all.every((id) => id > 0 && id <= count) && count > 2 ? unused : [];
  const files = twins.map(({ file }) => file);
  const lines = twins.map(({ evidence }) => evidence);
  const [scaled, ...others] = new Set(twins.map((one) => one.scaled));
  const isOneService = scaled !== undefined && others.length === 0;
  const detail = { kind: "duplicate-sid", how: "files", files, free, ...containerSetup(facts, ids) } as const;
  return findingFromFiles("error", ids, lines, { ...detail, ...(isOneService && { scaled }) });
}

function hasRepeatedDrops(...periods: ServerLog["longestLooking"][]): boolean {
  return periods.some((looking) =>
    [...(looking?.droppedConnections ?? [])].some(([, { count }]) => count >= minDropped),
  );
}

function isSharedId(sid: number, other: Finding): boolean {
  if (other.kind === "id-twice") return other.id === sid;
  return other.kind === "members-differ" && other.how === "id" && other.ids.includes(sid);
}
