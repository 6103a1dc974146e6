/** Checks the labels and the votes column of an election table against the raw events. */
import type { ElectionTableRow } from "../../../src/core/render/election-table/table.ts";
import { readServers } from "./printed-table.ts";
import { isSameVote, type RawTrace } from "./raw-trace.ts";

const lineOf = (row: ElectionTableRow | undefined) => row?.cells[0]?.line ?? 1;

/** Checks a step's number, and that "round N" is the round in which the trace has the marked votes. */
export function checkLabel(raw: RawTrace, row: ElectionTableRow, above: ElectionTableRow | undefined): string[] {
  const line = lineOf(row);
  const [, number] = /^(\d+)\. /.exec(row.label) ?? [];
  const isStep = !row.isIndented && raw.stepAt(line) > raw.stepAt(lineOf(above));
  const expected = isStep && raw.all("step").length > 1 ? String(raw.stepAt(line)) : undefined;
  const [, round] = /^round (\d+)/.exec(row.label) ?? [];
  const changed = raw.sids.filter((_, column) => row.cells[column]?.changed);
  // A server that moves to a newer election may cast the same vote again.
  const lastChange = (sid: number) =>
    raw.all("vote", sid).findLast((one, at, all) => one.line <= line && !isSameVote(one.vote, all[at - 1]?.vote));
  const isRound = changed.every((sid) => lastChange(sid)?.round === Number(round));
  return [
    ...(number === expected ? [] : [`the step's number is ${expected}`]),
    ...(round === undefined || isRound ? [] : ["the trace has these votes in another round"]),
  ];
}

/** Counts the cells as a reader would. `sids` are the columns, and `leaders` says whom each server follows. */
export function checkCount(
  raw: RawTrace,
  row: ElectionTableRow,
  sids: readonly number[],
  leaders: ReadonlyMap<number, number | null>,
): string[] {
  const { count, cells } = row;
  if (count === undefined || raw.all("members").length > 0) return [];
  const line = lineOf(row);
  if (row.label.endsWith("is elected")) return checkVoters(raw, row, count);
  const split = raw
    .all("step")
    .findLast((one) => one.line <= line && ("partition" in one.action || "heal" in one.action));
  const sides = split?.action["partition"] as number[][] | undefined;
  const voters = sids.filter((_, column) => /^\(\d/.test(cells[column]?.text ?? ""));
  const isReached = (leader: number) =>
    !sides || sides.some((side) => side.includes(leader) && voters.some((sid) => side.includes(sid)));
  const supporters = new Map<number, number[]>();
  for (const [column, sid] of sids.entries()) {
    const text = cells[column]?.text ?? "";
    let candidate: unknown = /^\((\d+),/.exec(text)?.[1];
    if (text.includes("LEADING")) candidate = sid;
    if (text.startsWith("FOLLOWING")) candidate = leaders.get(sid);
    if (!/^\(\d/.test(text) && !isReached(Number(candidate))) continue;
    if (candidate != null) supporters.set(Number(candidate), [...(supporters.get(Number(candidate)) ?? []), sid]);
  }
  if (count === "1 each")
    return [...supporters.values()].every(({ length }) => length === 1) ? [] : ["a candidate has more than one vote"];
  const amountOf = (candidate: number) => raw.countShown(supporters.get(candidate) ?? [], line).have;
  const shown = [...count.matchAll(/S(\d+): (\d+)(?: groups?)?( ✔)?/g)];
  const [, others] = /rest (\d+)/.exec(count) ?? [];
  const rest = [...supporters.keys()].filter((candidate) => !shown.some(([, sid]) => Number(sid) === candidate));
  const highest = Math.max(...[...supporters.keys()].map(amountOf));
  const conditions = [
    shown.every(([, sid, amount]) => amountOf(Number(sid)) === Number(amount)),
    shown.every(([, sid, , check]) => isMarkRight(raw, supporters.get(Number(sid)) ?? [], line, check !== undefined)),
    rest.every((candidate) =>
      count.endsWith("…") ? amountOf(candidate) < highest : amountOf(candidate) === Number(others),
    ),
    Number(shown[0]?.[2]) === highest,
  ];
  return conditions.every(Boolean)
    ? []
    : [`the count ${count} does not fit ${cells.map(({ text }) => text).join(" ")}`];
}

/** Such as "S1 S4 S5 ✔": the servers whose votes the leader counted. */
function checkVoters(raw: RawTrace, row: ElectionTableRow, count: string): string[] {
  const [leader = 0] = readServers(row.label);
  const counted = raw.last("decide", leader, lineOf(row))?.supporters;
  return String(readServers(count)) === String(counted) ? [] : [`S${leader} counted ${counted}, and not ${count}`];
}

/** A quorum of votes has a check mark, unless the network may keep the voters apart or the quorum's size is a guess. */
function isMarkRight(raw: RawTrace, supporters: readonly number[], line: number, isMarked: boolean): boolean {
  const { servers, steps, network } = raw.header.cluster;
  const isGuessed = servers.some(({ role, inferred = [] }) => {
    return role === "participant" && (inferred.includes("role") || inferred.includes("weight"));
  });
  const isSplit = /"partition"|"cut"|"loss":1\b/.test(JSON.stringify([steps, network]));
  const isQuorum = raw.isQuorum(
    supporters.filter((sid) => raw.stateAt(sid, line) === "LOOKING"),
    line,
  );
  return isMarked ? isQuorum && !isGuessed : !isQuorum || isSplit || isGuessed;
}

/** In a healthy network, a server that starts under a leader with a quorum never changes its vote in the table. */
export function checkJoins(raw: RawTrace, rows: readonly ElectionTableRow[]): string[] {
  if (raw.isLog || /"partition"|"cut"|"pause"/.test(JSON.stringify(raw.header.cluster["steps"]))) return [];
  return raw.all("decide").flatMap(({ sid, leader, line }) => {
    const start = raw.last("state", sid, line);
    if (start?.from !== "DOWN" || raw.stepAt(start.line) !== raw.stepAt(line)) return [];
    const isSitting = (at: number) =>
      raw.hasServed(leader, at) &&
      raw.isQuorum(
        raw.sids.filter((one) => raw.leaderOf(one, at) === leader),
        at,
      );
    const lines = raw
      .all("state")
      .map((one) => one.line)
      .filter((at) => at >= start.line && at < line);
    if (!lines.every(isSitting)) return [];
    const onTheWay = rows.filter((row) => lineOf(row) >= start.line && lineOf(row) < line);
    return onTheWay.some(({ cells }) => cells[raw.sids.indexOf(sid)]?.changed) ? [`S${sid} takes a detour`] : [];
  });
}
