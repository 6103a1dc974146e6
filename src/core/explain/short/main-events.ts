/** The list under "What happened" in the short explanation, as data. */

import type { Timeline } from "../../timeline/timeline.ts";
import { supportOf } from "../../trace/cluster/quorum.ts";
import { makeZxid } from "../../zxid.ts";
import { findKeptQuorum } from "./kept-quorum.ts";
import { Narrator } from "./narrator.ts";
import type { StepStatement } from "./statements.ts";
import { findWriteStatements } from "./writes.ts";

/** Returns the statements about all steps, in the order of their events. */
export function describeWhatHappened(timeline: Timeline): StepStatement[] {
  const narrator = new Narrator(timeline);
  const aboutElections = timeline.view.segments.flatMap((step) => narrator.tellStep(step));
  const aboutWrites = findWriteStatements(timeline);
  const keptQuorums = timeline.view.steps.flatMap((step) => findKeptQuorum(timeline, step) ?? []);
  const inOrder = [...aboutElections, ...aboutWrites, ...keptQuorums].sort((a, b) => a.step - b.step || a.t - b.t);
  return addQuorumSize(dropRepetitions(inOrder), timeline);
}

/** Says how many votes are needed, right after the first votes. */
function addQuorumSize(statements: StepStatement[], { view }: Timeline): StepStatement[] {
  const firstVotes = statements.find((one) => one.kind === "looking" && one.votes.length > 0);
  if (!firstVotes) return statements;
  const { t, at, until, step, events } = firstVotes;
  const memberChange = view.ofType("members").findLast(({ line }) => line < Math.min(...events));
  const support = supportOf(view.clusterAt(memberChange ? memberChange.index + 1 : 0), []);
  const proof = memberChange ? [memberChange.line] : [];
  const size: StepStatement = { kind: "quorum-size", support, t, at, until, step, events: proof };
  return statements.toSpliced(statements.indexOf(firstVotes) + 1, 0, size);
}

/** These are told every time, even in a loop. */
const neverDropped: readonly StepStatement["kind"][] = ["two-leaders", "serves", "outage"];

/** In a step that loops forever, a server may keep joining and leaving a leader. That is told only once. */
function dropRepetitions(statements: readonly StepStatement[]): StepStatement[] {
  const loopingSteps = new Set(statements.filter(showsLoop).map(({ step }) => step));
  const told = new Set<string>();
  return statements.filter((statement) => {
    if (!loopingSteps.has(statement.step) || neverDropped.includes(statement.kind)) return true;
    const key = toKeyWithoutTimes(statement);
    if (told.has(key)) return false;
    told.add(key);
    return true;
  });
}

/** Real logs (step 0) have no loops: each attempt in them really happened. */
function showsLoop(statement: StepStatement): boolean {
  if (statement.step === 0) return false;
  return statement.kind === "repeats" || (statement.kind === "looking" && statement.reason === "leader-behind");
}

/** A loop can go on in the next step, so only the statements about a step itself keep its number. */
function toKeyWithoutTimes(statement: StepStatement): string {
  const isAboutStep = statement.kind === "step" || statement.kind === "repeats";
  const changing = { t: 0, until: 0, events: [], ms: 0, decidedBy: [] };
  const timeless = { ...statement, step: isAboutStep ? statement.step : 0, ...changing };
  return JSON.stringify(timeless, (_, value) => (typeof value === "bigint" ? String(value) : value));
}

/** A zxid such as 2:0 that decides one of these elections is reported with that election. */
export function dropDecidingSnapshots(statements: readonly StepStatement[]): StepStatement[] {
  const values = statements.flatMap((statement) => (statement.kind === "elected" ? statement.decidedBy : []));
  const decides = (server: number, zxid: bigint) =>
    values.some(({ field, sid, epoch }) => field === "zxid" && sid === server && makeZxid(epoch) === zxid);
  return statements.filter(
    (statement) => statement.kind !== "snapshot-zxid" || !statement.sids.every((sid) => decides(sid, statement.zxid)),
  );
}

/** A longer list has its earlier steps shortened. */
const maxDetailed = 24;

const detailKinds: ReadonlySet<StepStatement["kind"]> = new Set([
  "quorum-size",
  "vote-changed",
  "votes-changed",
  "wait-broken",
  "waited",
  "follows",
  "serves",
  "outage",
  "caught-up",
  "all-caught-up",
] as const);

/** Drops details from the steps before the last one that elects a leader. Real logs have no steps, so they keep all. */
export function shortenEarlierSteps(statements: readonly StepStatement[]): readonly StepStatement[] {
  // A kept quorum or a commit usually shares the item of its step, so it makes the list no longer.
  const items = statements.filter(({ kind }) => kind !== "keeps-quorum" && kind !== "commits");
  if (items.length <= maxDetailed) return statements;
  const lastElectingStep = statements.findLast(({ kind }) => kind === "elected")?.step ?? 0;
  return statements.filter((statement) => {
    if (statement.step >= lastElectingStep) return true;
    if (statement.kind === "looking") return statement.from === "LEADING";
    return !detailKinds.has(statement.kind);
  });
}
