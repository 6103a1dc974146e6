/** Checks the invariants of an Elasticsearch trace from its events alone, without using the protocol's code. */
import type { ZenTrace } from "../../../src/other-systems/elasticsearch/facts.ts";

type Fields = Record<string, unknown>;

/** Returns a description of each violated invariant. The list is empty if the trace is correct. */
export function findViolations(trace: ZenTrace, options: { minimum: number; order: string }): string[] {
  const eligible = trace.header.cluster.servers.filter(({ role }) => role !== "observer").map(({ sid }) => sid);
  const events = trace.events as unknown as Fields[];
  return [
    ...events.filter(({ type }) => type === "pinged").flatMap((event) => checkMasterChoice(event, eligible, options)),
    ...events.flatMap((event, at) =>
      event["to"] === "LEADING" ? checkElection(events, at, eligible, options.minimum) : [],
    ),
    ...events.flatMap((event, at) => (event["to"] === "FOLLOWING" ? checkFollower(events, at) : [])),
  ];
}

/**
 * Checks a node's choice of master (ZenDiscovery.findMaster). A master that others report comes before any candidate,
 * and the best candidate is chosen only if there are enough candidates.
 */
function checkMasterChoice(
  event: Fields,
  eligible: readonly number[],
  { minimum, order }: { minimum: number; order: string },
): string[] {
  const { sid, chosen, why } = event;
  const sees = event["sees"] as number[];
  const versions = event["versions"] as number[];
  const masters = event["masters"] as number[];
  const location = `${sid} at ${event["t"]}`;
  const problems: string[] = [];
  if (!sees.every((one) => eligible.includes(one))) problems.push(`${location} sees one that cannot be master`);
  if (eligible.includes(sid as number) !== sees.includes(sid as number))
    problems.push(`${location} counts itself wrongly`);
  if (masters.length > 0) {
    if (chosen !== Math.min(...masters)) problems.push(`${location} does not choose the lowest named master`);
  } else if (sees.length < minimum) {
    if (chosen !== null || why !== "too-few") problems.push(`${location} chooses of too few`);
  } else {
    const newest = Math.max(...versions);
    const best = order === "id" ? sees : sees.filter((_, at) => versions[at] === newest);
    if (chosen !== Math.min(...best)) problems.push(`${location} does not choose the first`);
  }
  return problems;
}

/** Checks that a new master chose itself, then received enough joins, and that enough nodes have its cluster state. */
function checkElection(
  events: readonly Fields[],
  index: number,
  eligible: readonly number[],
  minimum: number,
): string[] {
  const { sid, t } = events[index] as Fields;
  const before = events.slice(0, index);
  const round = before.findLastIndex((event) => event["type"] === "pinged" && event["sid"] === sid);
  const problems: string[] = [];
  if (events[round]?.["chosen"] !== sid) problems.push(`${sid} at ${t} is master without having chosen itself`);
  const nodes = events.slice(index).find((event) => event["type"] === "nodes" && event["sid"] === sid);
  const votes = (kind: string, fits: (event: Fields) => boolean) => {
    const from = before.filter((event) => event["type"] === "message" && event["kind"] === kind && event["to"] === sid);
    return new Set(from.filter(fits).map((event) => event["from"] as number)).add(sid as number);
  };
  const count = (sids: Set<number>) => [...sids].filter((one) => eligible.includes(one)).length;
  if (count(votes("join", () => true)) < minimum) problems.push(`${sid} at ${t} is master with too few joins`);
  const version = nodes?.["version"];
  const acked = votes("publish-ack", (event) => (event["content"] as Fields)["version"] === version);
  if (count(acked) < minimum) problems.push(`${sid} at ${t} is master with too few acknowledgements`);
  return problems;
}

/** Checks that a node that follows a master has acknowledged a cluster state from that master. */
function checkFollower(events: readonly Fields[], index: number): string[] {
  const { sid, t, master } = events[index] as Fields;
  const acked = events
    .slice(0, index)
    .some(({ type, kind, from, to }) => type === "message" && kind === "publish-ack" && from === sid && to === master);
  return acked ? [] : [`${sid} at ${t} follows ${master}, whose cluster state it never acknowledged`];
}

/** Returns the longest time, in ms, for which two servers were both LEADING and not paused. */
export function longestOverlap(trace: ZenTrace): number {
  const leading = new Set<number>();
  const paused = new Set<number>();
  const { leader } = trace.header.cluster;
  if (leader != null) leading.add(leader);
  let since: number | undefined;
  let longest = 0;
  const events = trace.events as unknown as Fields[];
  for (const event of [...events, { type: "end", t: trace.result?.t }]) {
    const t = event["t"] as number;
    if (since !== undefined) longest = Math.max(longest, t - since);
    const { pause = [], resume = [] } = (event["action"] ?? {}) as { pause?: number[]; resume?: number[] };
    for (const sid of pause) paused.add(sid);
    for (const sid of resume) paused.delete(sid);
    if (event["type"] === "state") {
      const sid = event["sid"] as number;
      if (event["to"] === "LEADING") leading.add(sid);
      else leading.delete(sid);
      if (event["to"] === "DOWN") paused.delete(sid);
    }
    const active = [...leading].filter((sid) => !paused.has(sid));
    since = active.length > 1 ? (since ?? t) : undefined;
  }
  return longest;
}
