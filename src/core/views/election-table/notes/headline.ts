/** The first line of the output, as subject and outcome: "Leader S3 fails: S2 becomes the leader." */

import { countHeadlineLosses } from "../../../explain/short/writes.ts";
import { commonValueOf, sortUnique } from "../../../lists.ts";
import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import { describeStepInSentence } from "../../../messages/scenario-steps.ts";
import type { Block } from "../../../render/document.ts";
import { buildElectionTableHeading } from "../../../render/headings.ts";
import { timelineOf } from "../../../timeline/timeline.ts";
import type { Leadership } from "../../../trace/leaderships.ts";
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { type Election, findElectedLeader, isJoinOnly } from "../rows/elections.ts";
import type { StepRows } from "../rows/row.ts";
import type { ElectionTableOptions, TracePart } from "../rows/select-steps.ts";
import { findOutcomeStatement, type OutcomeStatement } from "./outcome.ts";

/** The headline, and below it the paragraphs of `legend` that are not empty. */
export function renderHeading(
  { whole, view }: TracePart,
  steps: readonly StepRows[],
  legend: readonly string[],
  { messages, title, step }: ElectionTableOptions,
): Block[] {
  // The title describes all steps, so one of several steps gets its own headline.
  const isOneOfSeveral = step !== undefined && whole.steps.length > 1;
  const subject = title === undefined || isOneOfSeveral ? describeSubject(view, steps, messages) : title;
  const outcome = describeOutcome(view, steps, messages);
  const paragraphs = legend.filter((text) => text !== "");
  return buildElectionTableHeading({ subject, outcome, legend: paragraphs }, view.trace.header, messages);
}

/** "S2 becomes the leader", without a full stop. */
export function describeOutcome(
  view: ZooKeeperView,
  steps: readonly StepRows[],
  messages: ElectionTableMessages,
): string {
  const leader = describeLeader(findOutcomeStatement(view, steps), messages);
  const lost = countHeadlineLosses(view);
  return lost ? messages.clauses(leader, messages.lostWrites(lost)) : leader;
}

function describeLeader(outcome: OutcomeStatement, messages: ElectionTableMessages): string {
  if (outcome.kind === "leader") return messages.leaderOutcome[outcome.how](outcome.leader);
  if (outcome.kind === "in-turn") return messages.leadersInTurn(outcome.leaders);
  if (outcome.kind === "several-leaders") return messages.severalLeaders(outcome.sids);
  return messages.noLeaderOutcome[outcome.kind];
}

/** "Leader S3 fails". It is the only step of a simulation, or what caused the election in real logs. */
export function describeSubject(
  view: ZooKeeperView,
  steps: readonly StepRows[],
  messages: ElectionTableMessages,
): string | undefined {
  const election = view.trace.header.source === "log" ? findHeadlineElection(view, steps) : undefined;
  const cause = election && describeCause(election, view, messages);
  if (cause) return cause;
  const [only, second] = steps.map(({ segment }) => segment).filter(({ step }) => step);
  if (!only?.step || second) return undefined;
  const { action } = only.step;
  const leaders = view.leadersAt(only.from).map(({ sid }) => sid);
  const failed = parseStep(action).fail ?? [];
  const failedLeader = failed.find((sid) => leaders.includes(sid));
  if (failedLeader === undefined) return messages.subject(describeStepInSentence(action, leaders[0], messages));
  const others = failed.filter((sid) => sid !== failedLeader);
  return messages.failsWithLeader(failedLeader, others);
}

/** The election that led to the outcome: the only one with a winner, or the last one if no leader has a quorum. */
function findHeadlineElection(view: ZooKeeperView, steps: readonly StepRows[]): Election | undefined {
  const elections = steps.flatMap((step) => step.elections).filter((election) => !isJoinOnly(election));
  const { outcome } = timelineOf(view);
  if (outcome.kind !== "leader" || outcome.quorum === "missing") return elections.at(-1);
  return commonValueOf(elections.filter((election) => findElectedLeader(election) !== undefined));
}

/** "S1 and S2 start", or "Leader S3 goes down". Undefined if the logs do not show the cause. */
function describeCause(election: Election, view: ZooKeeperView, messages: ElectionTableMessages): string | undefined {
  const { from, looking } = election;
  if (looking.size === 0) return undefined;
  const reasons = [...looking.values()].map(({ event }) => event.reason);
  if (reasons.every((reason) => reason === "start" || reason === "restart")) {
    return messages.startsUp(sortUnique(looking.keys()), reasons.includes("restart"));
  }
  const firstLeader = view.trace.header.cluster.leader;
  // A leadership without `began` is older than the logs. Several can be, if the logs lack their ends.
  const previous = view.leaderships.findLast(({ sid, began }) => (began ? began.index < from : sid === firstLeader));
  if (!previous) return undefined;
  const end = findLeaderEnd(previous, election, view);
  if (end === "quorum-lost") return messages.leaderDeserted(previous.sid);
  return end && messages.leaderLeaves(previous.sid, end);
}

/** The previous leader's fate when the first server decided. Its own change of state is the best evidence. */
function findLeaderEnd({ sid, ended }: Leadership, { from, to }: Election, view: ZooKeeperView) {
  const firstDecision = view.ofType("decide", { from, to })[0]?.index ?? to;
  const change = ended && ended.index < firstDecision ? view.occurrence(ended.index).event : undefined;
  if (change?.type === "state") {
    if (change.to === "DOWN") return change.reason === "exited" ? "exits" : "down";
    return change.reason === "quorum-lost" ? "quorum-lost" : "gives-up";
  }
  const server = view.servers.of(sid, firstDecision);
  if (server?.presence === "failed") return "down";
  return server?.silence === "unheard" ? "silent" : undefined;
}
