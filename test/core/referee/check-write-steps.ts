/** Checks that the short explanation gives the fate of each write that a scenario sends. */

import type { StepStatement } from "../../../src/core/explain/short/statements.ts";
import type { Conditions } from "./conditions.ts";
import type { Numbered, RawTrace } from "./raw-trace.ts";

type Statement<Kind> = Extract<StepStatement, { kind: Kind }>;

function readWriteStep(step: number, raw: RawTrace) {
  const write = raw.all("step")[step - 1]?.action["write"] as number | { n: number; via?: number } | undefined;
  const { n: sent, via } = typeof write === "object" ? write : { n: write ?? 0, via: undefined };
  const proposal = raw.all("propose").find(({ line }) => raw.stepAt(line) === step);
  return { sent, via, proposal };
}

export function checkWriteStep({ step, leader, refusal, events }: Statement<"step">, raw: RawTrace): Conditions {
  const { sent, via, proposal } = readWriteStep(step, raw);
  const [line = 1] = events;
  const receiver = via ?? leader ?? 0;
  const state = raw.stateAt(receiver, line);
  const reasons = {
    down: state === "DOWN",
    paused: raw.isPausedAt(receiver, line),
    looking: state === "LOOKING",
    "not-serving": state === "LEADING" && !raw.hasServed(receiver, line),
    "no-zxids": raw.all("state").some((change) => change.reason === "zxid-rollover" && change.line > line),
    "no-working-leader": via === undefined ? leader === undefined : ["FOLLOWING", "OBSERVING"].includes(state),
  };
  return {
    "the writes that no leader proposed are refused": (refusal?.count ?? 0) === sent - (proposal?.count ?? 0),
    "they are refused for this reason": !refusal || reasons[refusal.why],
    "this leader got the writes": !proposal || proposal.sid === leader,
  };
}

function zxidsOf({ zxid, count }: Numbered<"propose" | "commit">): bigint[] {
  return Array.from({ length: count }, (_, index) => zxid - BigInt(count - 1 - index));
}

export function checkCommit(
  { step, leader, ranges, isWholeStep, events }: Statement<"commits">,
  raw: RawTrace,
): Conditions {
  const [commit] = raw.on("commit", events);
  if (!commit) return { "a commit is cited": false };
  const zxids = zxidsOf(commit);
  const { sent, proposal } = readWriteStep(step, raw);
  const areAllOfStep = proposal?.count === sent && String(zxidsOf(proposal)) === String(zxids);
  return {
    "this leader committed these writes": commit.sid === leader && String(ranges) === `${zxids[0]},${zxids.at(-1)}`,
    "they are all the writes of this step": isWholeStep === areAllOfStep,
  };
}

/** "caught-up": a later leader passes the writes on to its followers. */
const fates = [
  "commits",
  "caught-up",
  "survived",
  "open",
  "lost",
  "deleted",
  "undone",
  "committed-lost",
  "stays-in-tree",
];

export function findUntoldWrites(statements: readonly StepStatement[], raw: RawTrace): string[] {
  return raw.all("propose").flatMap((proposal) => {
    const later = statements.filter(({ kind, step }) => fates.includes(kind) && step >= raw.stepAt(proposal.line));
    const told = later.flatMap((statement) => ("ranges" in statement ? statement.ranges : []));
    const untold = zxidsOf(proposal).filter((zxid) => !told.some(([first, last]) => first <= zxid && zxid <= last));
    return untold.length > 0 ? [`omitted: the fate of the writes on line ${proposal.line}`] : [];
  });
}
