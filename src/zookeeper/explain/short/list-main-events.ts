import { supportOf } from "../../../trace/cluster/quorum.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import type { StepStatement } from "./item-types.ts";
import { narrateSteps } from "./main-events.ts";

export function describeWhatHappened(timeline: Timeline): StepStatement[] {
  return addQuorumSize(dropRepetitions(narrateSteps(timeline)), timeline);
}

/** A longer list has its earlier steps shortened. */
const maxDetailed = 24;

/** Drops details from the steps before the last one that elects a leader. Real logs have no steps, so they keep all. */
export function shortenEarlierSteps(statements: readonly StepStatement[]): readonly StepStatement[] {
  const last = statements.findLast(({ kind }) => kind === "elected")?.step ?? 0;
  if (statements.length <= maxDetailed) return statements;
  return statements.filter((one) => {
    if (one.step >= last) return true;
    if (one.kind === "looking") return one.from === "LEADING";
    return !detailKinds.has(one.kind);
  });
}

const detailKinds: ReadonlySet<StepStatement["kind"]> = new Set([
  "quorum-size",
  "vote-changed",
  "votes-changed",
  "wait-broken",
  "waited",
  "follows",
  "serves",
  "outage",
] as const);

/** In a step that loops forever, a server may keep joining and leaving a leader. */
function dropRepetitions(statements: readonly StepStatement[]): StepStatement[] {
  const isLoop = (one: StepStatement) =>
    one.kind === "repeats" || (one.kind === "looking" && one.reason === "leader-behind");
  const looping = new Set(statements.flatMap((one) => (one.step > 0 && isLoop(one) ? [one.step] : [])));
  const known = new Set<string>();
  return statements.filter((one) => {
    if (!looping.has(one.step) || one.kind === "two-leaders" || one.kind === "serves" || one.kind === "outage")
      return true;
    const key = JSON.stringify(
      {
        ...one,
        step: one.kind === "step" || one.kind === "repeats" ? one.step : 0,
        t: 0,
        events: [],
        ms: 0,
        newerElection: 0,
      },
      (_, value) => (typeof value === "bigint" ? String(value) : value),
    );
    return !known.has(key) && known.add(key);
  });
}

function addQuorumSize(statements: StepStatement[], { view }: Timeline): StepStatement[] {
  const first = statements.findIndex((one) => one.kind === "looking" && one.votes.length > 0);
  const statement = statements[first];
  if (!statement) return statements;
  const { t, at, step } = statement;
  const changed = view.ofType("members").findLast(({ line }) => line < (statement.events[0] ?? 0));
  const support = supportOf(view.clusterAt((changed?.index ?? -1) + 1), []);
  const size: StepStatement = { kind: "quorum-size", support, t, at, step, events: changed ? [changed.line] : [] };
  return [...statements.slice(0, first + 1), size, ...statements.slice(first + 1)];
}
