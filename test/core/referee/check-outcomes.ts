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
      ...checkLastZxids(raw, step, end, own),
    };
    return Object.entries(conditions).flatMap(([text, holds]) => (holds ? [] : [`step ${at + 1}, expected: ${text}`]));
  });
  return [...faults, ...checkRounds(rows)];
}

function rowsOfStep(rows: readonly ElectionTableRow[], number: number, count: number): readonly ElectionTableRow[] {
  const first = rows.findIndex((row) => (count === 1 ? !row.isInitialState : row.label.startsWith(`${number}. `)));
  if (first < 0) return [];
  const next = rows.findIndex((row, at) => at > first && !row.isIndented);
  return rows.slice(first, next < 0 ? undefined : next).filter(({ onlyShort }) => !onlyShort);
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
  const isColdStart = !hadLeader && ("start" in step.action || "failed" in step.action) && end < raw.lastLine - 1;
  const running = raw.sids.filter((sid) => raw.stateAt(sid, end) !== "DOWN" && !raw.isPausedAt(sid, end));
  const { have, of } = raw.count(running, end);
  const [, numbers] = /running \((.*)\)/.exec(label) ?? [];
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

function checkLastZxids(
  raw: RawTrace,
  step: Numbered<"step">,
  end: number,
  rows: readonly ElectionTableRow[],
): Conditions {
  const cells = rows.find(({ label }) => label === "last zxid")?.cells;
  if (!cells) return { "a wipe has a row of zxids": !("wipe" in step.action) };
  const isShown = (sid: number, column: number) => {
    const zxid = findLastWrite(raw, sid, end);
    const [counter, epoch] = (cells[column]?.text ?? "").split(":").reverse().map(BigInt);
    return counter === (zxid & 0xffff_ffffn) && (epoch === undefined || epoch === zxid >> 32n);
  };
  return { "each last zxid is that of the trace": raw.sids.every(isShown) };
}

function findLastWrite(raw: RawTrace, sid: number, end: number): bigint {
  const isEpochStart = (zxid: bigint) => zxid > 0n && (zxid & 0xffff_ffffn) === 0n;
  for (const event of raw.events.filter(({ line }) => line <= end).reverse()) {
    if (event.type === "step" && (event.action["wipe"] as number[] | undefined)?.includes(sid)) return 0n;
    if (!("sid" in event) || event.sid !== sid) continue;
    if (event.type === "propose" || event.type === "logged") return event.zxid;
    // A crash can lose what was not on the disk yet. The server's next vote shows what is left.
    if (event.type === "vote" && event.by === "initial" && event.vote.leader === sid && !isEpochStart(event.vote.zxid))
      return event.vote.zxid;
    if (event.type !== "phase" || event.phase !== "synchronization") continue;
    const { leader, zxid } = event.detail;
    if (leader !== sid && zxid !== undefined) return isEpochStart(zxid) ? findLastWrite(raw, leader, event.line) : zxid;
  }
  return raw.header.cluster.servers.find((one) => one.sid === sid)?.zxid ?? 0n;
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
