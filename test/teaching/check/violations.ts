/** Finds the properties that a counterexample violates, from its NDJSON text only. It uses no code from src/. */

interface Line {
  type: string;
  sid: number;
  to?: string;
  leader?: number;
  by?: string;
  vote?: { zxid: string; peerEpoch: number };
  check: { line: number; step: number };
  cluster: { servers: { sid: number; role: string; zxid: string; epoch: number }[] };
}

/** Returns the properties that are violated just after the trace line that the header names, and just before it. */
export function findViolatedProperties(ndjson: string): { before: string[]; at: string[] } {
  const lines: Line[] = ndjson
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  const { check, cluster } = lines[0] as Line;
  const stepStarts = lines.flatMap(({ type }, at) => (type === "step" ? [at] : []));
  const voters = cluster.servers.filter(({ role }) => role === "participant");
  const rank = (epoch: number, zxid: string) => (BigInt(epoch) << 64n) + BigInt(zxid);

  const violatedAfter = (count: number) => {
    const data = new Map(voters.map(({ sid, epoch, zxid }) => [sid, rank(epoch, zxid)]));
    const chosen = new Map<number, number | undefined>();
    lines.slice(0, count).forEach(({ type, sid, to, leader, by, vote }, at) => {
      if (!data.has(sid)) return;
      if (type === "vote" && by === "initial" && vote) data.set(sid, rank(vote.peerEpoch, vote.zxid));
      if (type === "decide" && at > (stepStarts[check.step - 1] ?? 0)) chosen.set(sid, leader);
      if (type === "state" && (to === "LOOKING" || to === "DOWN")) chosen.delete(sid);
    });
    const leaders = [...chosen].filter(([sid, leader]) => sid === leader).map(([sid]) => data.get(sid) ?? 0n);
    const isStale = (own: bigint) => 2 * [...data.values()].filter((other) => other <= own).length <= voters.length;
    return [
      ...(new Set(chosen.values()).size > 1 ? ["agreement"] : []),
      ...(leaders.length > 1 ? ["one-leader"] : []),
      ...(leaders.some(isStale) ? ["best-vote"] : []),
    ];
  };
  const lastDecision = lines.slice(0, check.line).findLastIndex(({ type }) => type === "decide");
  return { before: violatedAfter(lastDecision), at: violatedAfter(check.line) };
}
