/** Checks what the rows of a table say about the end of each step, against the raw events. */
import type { ElectionTableRow } from "../../../src/core/render/election-table/table.ts";
import type { WrongTurn } from "../../../src/core/timeline/detours.ts";
import type { Conditions } from "./conditions.ts";
import type { Numbered, RawTrace } from "./raw-trace.ts";

/** `rows` may be those of a shortened table. */
export function checkStepOutcomes(raw: RawTrace, rows: readonly ElectionTableRow[]): string[] {
  const steps = raw.all("step");
  const faults = steps.flatMap((step, at) => {
    const end = (steps[at + 1]?.line ?? raw.lastLine) - 1;
    const own = rowsOfStep(rows, at + 1, steps.length);
    if (own.length === 0) return at === steps.length - 1 ? ["the last step has no rows"] : [];
    const conditions = {
      ...checkLeader(raw, step, end, own),
      ...checkRefusal(raw, step, end, own),
      ...checkZxids(raw, step, end, own),
    };
    return Object.entries(conditions).flatMap(([text, holds]) => (holds ? [] : [`step ${at + 1}, expected: ${text}`]));
  });
  return [...faults, ...checkRounds(rows)];
}

function rowsOfStep(all: readonly ElectionTableRow[], number: number, count: number): readonly ElectionTableRow[] {
  const rows = all.filter(({ onlyShort }) => !onlyShort);
  const first = rows.findIndex((row) => (count === 1 ? !row.isInitialState : row.label.startsWith(`${number}. `)));
  if (first < 0) return [];
  const next = rows.findIndex((row, at) => at > first && !row.isIndented);
  return rows.slice(first, next < 0 ? undefined : next);
}

function checkLeader(
  raw: RawTrace,
  step: Numbered<"step">,
  end: number,
  rows: readonly ElectionTableRow[],
): Conditions {
  const settled = raw.all("settled").find(({ line }) => line > step.line && line <= end);
  const label = rows.at(-1)?.label ?? "";
  const saysNoLeader = label.includes("no leader");
  const hasLeader = raw.leadingAt(end).length > 0;
  if (!settled) return { "no leader is denied": !label.startsWith("no leader") || !hasLeader };
  const hadLeader =
    raw.header.cluster.leader != null || raw.all("state").some(({ to, line }) => to === "LEADING" && line <= end);
  const isStarting =
    "start" in step.action || "failed" in step.action || raw.all("state").every(({ line }) => line > end);
  const isColdStart = !hadLeader && isStarting && !label.includes("refused") && end < raw.lastLine - 1;
  const running = raw.sids.filter((sid) => raw.stateAt(sid, end) !== "DOWN" && !raw.isPausedAt(sid, end));
  const { have, of } = raw.countShown(running, end);
  const [, numbers] = /running \((?:weight )?(.*)\)/.exec(label) ?? [];
  const split = raw
    .all("step")
    .findLast(({ line, action }) => line <= end && ("partition" in action || "heal" in action));
  const sides = split?.action["partition"] as number[][] | undefined;
  const hasQuorum = (side: readonly number[]) =>
    raw.isQuorum(
      running.filter((sid) => side.includes(sid)),
      end,
    );
  return {
    "it says whether there is a leader":
      saysNoLeader === (settled.leader === null && !isColdStart && !("wipe" in step.action)),
    "too few run only if so": !label.includes("too few") || !raw.isQuorum(running, end),
    "the running voters are counted": numbers === undefined || numbers === `${have} of ${of}`,
    "no side has a quorum only if so": !label.includes("no side") || (sides !== undefined && !sides.some(hasQuorum)),
  };
}

function checkRefusal(
  raw: RawTrace,
  step: Numbered<"step">,
  end: number,
  [row]: readonly ElectionTableRow[],
): Conditions {
  const isProposed = raw.all("propose").some(({ line }) => line > step.line && line <= end);
  const isRefused = "write" in step.action && !isProposed;
  return { "exactly the writes without a proposal are refused": row?.label.includes("refused") === isRefused };
}

/** The row that ends a step has the zxid that each server next votes with, unless its data changes before that. */
function checkZxids(raw: RawTrace, step: Numbered<"step">, end: number, rows: readonly ElectionTableRow[]): Conditions {
  const last = rows.findLast(({ label }) => !label.startsWith("no leader") && label !== "epoch");
  if (last?.label !== "zxid") return { "a wipe has a row of zxids": !("wipe" in step.action) };
  const isShown = (sid: number, column: number) => {
    if (last.cells[column]?.text === "") return !("wipe" in step.action);
    const [counter, epoch] = (last.cells[column]?.text ?? "").split(":").reverse().map(BigInt);
    const fits = (zxid: bigint) => counter === (zxid & 0xffff_ffffn) && (epoch ?? 0n) === zxid >> 32n;
    return findPossibleZxids(raw, sid, end).some(fits);
  };
  return { "each zxid is that of the trace": raw.sids.every(isShown) };
}

/** One zxid, unless the server has crashed and does not vote again. It then has any zxid that it ever had. */
function findPossibleZxids(raw: RawTrace, sid: number, end: number): bigint[] {
  const given = raw.header.cluster.servers.find((one) => one.sid === sid)?.zxid ?? 0n;
  const values = raw.events.flatMap((event) => {
    const zxid = readZxid(event, sid);
    if (zxid === undefined) return [];
    const isHidden = event.type === "phase" && isEpochStart(zxid) && !hasEpochStart(raw);
    const shown = isHidden ? findElectedZxid(raw, event.detail.leader, event.line) : zxid;
    return [{ zxid: shown, line: event.line, type: event.type }];
  });
  const past = values.filter(({ line }) => line <= end);
  const next = values.find(({ line }) => line > end);
  const crash = raw.last("state", sid, end);
  const last = past.at(-1);
  if (!last || crash?.to !== "DOWN" || crash.line < last.line || last.type === "step") return [last?.zxid ?? given];
  return next?.type === "vote" ? [next.zxid] : [given, ...past.map(({ zxid }) => zxid)];
}

const isEpochStart = (zxid: bigint) => zxid > 0n && (zxid & 0xffff_ffffn) === 0n;

/** The table shows a zxid such as 2:0 only if the scenario or a vote has one. */
function hasEpochStart(raw: RawTrace): boolean {
  return [...raw.header.cluster.servers, ...raw.all("vote").map(({ vote }) => vote)].some(({ zxid }) =>
    isEpochStart(zxid),
  );
}

/** A leader's last write before its epoch began is the zxid with which it voted for itself. */
function findElectedZxid(raw: RawTrace, leader: number, line: number): bigint {
  const own = raw.all("vote", leader).findLast((one) => one.by === "initial" && one.line < line);
  return own?.vote.zxid ?? raw.header.cluster.servers.find(({ sid }) => sid === leader)?.zxid ?? 0n;
}

function readZxid(event: RawTrace["events"][number], sid: number): bigint | undefined {
  if (event.type === "step") return (event.action["wipe"] as number[] | undefined)?.includes(sid) ? 0n : undefined;
  if (!("sid" in event) || event.sid !== sid) return undefined;
  if (event.type === "propose" || event.type === "logged") return event.zxid;
  if (event.type === "vote") return event.by === "initial" && event.vote.leader === sid ? event.vote.zxid : undefined;
  return event.type === "phase" ? event.detail.zxid : undefined;
}

function checkRounds(rows: readonly ElectionTableRow[]): string[] {
  const rounds = rows.flatMap(({ label }) => /\bround (\d+)/.exec(label)?.[1] ?? []).map(Number);
  return rounds.flatMap((round, at) =>
    round === 1 || round - 1 === rounds[at - 1] ? [] : [`round ${round} follows round ${rounds[at - 1]}`],
  );
}

/** `line` is that of the decision for the real leader. */
export function checkWrongTurn({ sid, tried, ms }: WrongTurn, line: number, raw: RawTrace): Conditions {
  const step = raw.all("step").findLast((one) => one.line < line);
  const inStep = (one: { readonly line: number }) => one.line > (step?.line ?? 0) && one.line < line;
  const [joined] = raw.on("decide", [line]);
  const choices = raw.all("decide", sid).filter(inStep);
  const [first] = raw.all("state", sid).filter(inStep);
  const began = first?.to === "LOOKING" ? first : step;
  const isOld = (voter: number, at: number) => raw.stateAt(voter, at) !== "LOOKING";
  return {
    "it joins a serving leader": joined?.sid === sid && raw.hasServed(joined.leader, line),
    "it chose these first": String(tried) === String([...new Set(choices.map(({ leader }) => leader))]),
    "none of them led": choices.every((one) => raw.stateAt(one.leader, one.line) !== "LEADING"),
    "it counted an old vote": choices.every((one) => one.supporters.some((voter) => isOld(voter, one.line))),
    "the time is right": joined !== undefined && ms === joined.t - (began?.t ?? 0),
  };
}
