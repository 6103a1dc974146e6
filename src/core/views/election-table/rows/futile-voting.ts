/** Voting that cannot win takes one row, which shows the last votes. */
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/trace-view.ts";
import { countAllRows } from "./collapse-rows.ts";
import { addDataRows } from "./data-rows.ts";
import { endsWithoutLeader, isBeforeFirstLeader, isLastStep } from "./outcomes.ts";
import type { Row, RowCause, StepRows } from "./row.ts";

/** A row such as "S3 fails" or "2 s later", and the rounds of votes below it. */
type Voting = [Row, ...Row[]];

const roundKinds: readonly RowCause["kind"][] = ["round", "next-round", "votes", "first-votes"];

export function mergeFutileVoting(steps: readonly StepRows[], maxRows: number, view: ZooKeeperView): StepRows[] {
  const shorten = (step: StepRows) => (keepsRounds(step.segment, view) ? step : mergeStep(step, view));
  if (!steps.some((step) => passesOnChangedVote(step, view))) return steps.map(shorten);
  const withReasons = steps.map((step) => (passesOnChangedVote(step, view) ? step : shorten(step)));
  // A longer table may fold its earlier steps, which tell more than these rounds.
  return countAllRows(addDataRows(withReasons, view)) <= maxRows ? withReasons : steps.map(shorten);
}

/** The election goes on in a later step. A vote that has changed still counts there, so it needs its reason. */
function passesOnChangedVote({ segment, rows }: StepRows, view: ZooKeeperView): boolean {
  if (keepsRounds(segment, view) || !endsWithoutLeader(segment, view)) return false;
  const changing = splitIntoVotings(rows).filter((voting) => voting.some(({ changes }) => changes.length > 0));
  // If the sides of a split vote at different times, one step would have two sets of rounds.
  return changing.length === 1;
}

function mergeStep(step: StepRows, view: ZooKeeperView): StepRows {
  const { segment } = step;
  // The row "no leader" says that the votes are too few.
  const keepsCount = step.rows.at(-1)?.cause.kind !== "no-leader";
  const rows = splitIntoVotings(step.rows).flatMap((voting) =>
    isFutile(voting, segment, view) ? merge(voting, keepsCount, segment, view) : voting,
  );
  return { ...step, rows };
}

/** In a cold start, and in a run that ends without a leader, the missing quorum is what the table is about. */
function keepsRounds(segment: ZooKeeperSegment, view: ZooKeeperView): boolean {
  if (!segment.settled || isBeforeFirstLeader(segment, view)) return true;
  return isLastStep(segment, view) && endsWithoutLeader(segment, view);
}

function splitIntoVotings(rows: readonly Row[]): Voting[] {
  const votings: Voting[] = [];
  for (const row of rows) {
    const last = votings.at(-1);
    if (last && roundKinds.includes(row.cause.kind)) last.push(row);
    else votings.push([row]);
  }
  return votings;
}

/** No row reaches a quorum, and none of the voters decides in the rest of the step. */
function isFutile(voting: Voting, { to }: ZooKeeperSegment, view: ZooKeeperView): boolean {
  const [{ cause, moment }] = voting;
  if (cause.kind !== "step" && cause.kind !== "looking") return false;
  // A restarted server can adopt the vote that it cast before its crash. In one row, that would look like its first vote.
  if (voting.some(({ changes }) => changes.some(({ sid, vote }) => vote.leader === sid))) return false;
  const counts = voting.flatMap(({ support = [] }) => support);
  if (counts.length === 0 || counts.some(({ isEnough }) => isEnough)) return false;
  const hasVoted = (sid: number) => voting.some(({ cellStates }) => cellStates.get(sid)?.kind === "vote");
  return !view.ofType("decide", { from: moment, to }).some(({ event }) => hasVoted(event.sid));
}

function merge(voting: Voting, keepsCount: boolean, segment: ZooKeeperSegment, view: ZooKeeperView): Row[] {
  const [first] = voting;
  const last = voting.at(-1) ?? first;
  const { partition, write } = parseStep(first.cause.kind === "step" ? first.cause.action : undefined);
  const { support } = last;
  const count = keepsCount && support && { support };
  if (!partition && !write) return [{ ...withoutCounts(last, first.cause), ...count }];
  // The step's own row may have no cells, so the votes get a row with their time.
  const lastVote = view.ofType("vote", { from: segment.from, to: last.moment }).at(-1);
  const afterMs = (lastVote?.event.t ?? segment.start) - segment.start;
  return [
    withoutCounts(first, first.cause),
    { ...withoutCounts(last, { kind: "states", down: [], afterMs }), ...count },
  ];
}

function withoutCounts({ moment, cellStates }: Row, cause: RowCause): Row {
  return { cause, moment, cellStates, counts: [], changes: [] };
}
