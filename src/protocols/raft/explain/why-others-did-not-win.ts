import type { Statement } from "../../presenter.ts";
import { endOf, isUpToDate } from "../algorithm/log.ts";
import type { RaftFact } from "./explanation-types.ts";
import { eventsOfType, type RaftRun, type RaftTrace, type Step } from "./reconstruct-run-from-trace.ts";

type Labelled = Statement<RaftFact> & { readonly label: string };

export function explainLosses({ result }: RaftTrace, run: RaftRun): Labelled[] {
  const last = run.steps.at(-1);
  const leader = result?.leader;
  if (typeof leader !== "number" || !last) return [];
  const step = run.steps.findLast((one) => eventsOfType(one, "won").some(({ event }) => event.sid === leader));
  return [...run.voters, ...run.learners]
    .filter((sid) => sid !== leader)
    .sort((a, b) => a - b)
    .map((sid) => ({ label: String(sid), ...explainLoss(sid, leader, step, last, run) }));
}

function explainLoss(
  sid: number,
  leader: number,
  step: Step | undefined,
  last: Step,
  run: RaftRun,
): Statement<RaftFact> {
  const statementOf = (fact: RaftFact, lines: readonly number[] = []) => ({ fact, lines });
  const now = last.after.get(sid);
  if (run.learners.includes(sid)) return statementOf({ kind: "observer" });
  if (now?.state === "DOWN") return statementOf({ kind: "down" });
  const term = last.after.get(leader)?.term ?? 0;
  if (now?.state === "LEADING") return statementOf({ kind: "stale", term: now.term, now: term });
  if (!step) return statementOf({ kind: "follows", leader });
  const afterElection = step.after.get(sid);
  if (afterElection?.state === "LEADING") {
    const [termChange] = run.steps.flatMap((one) =>
      eventsOfType(one, "term").filter(({ event }) => event.sid === sid && event.was === afterElection.term),
    );
    return statementOf(
      { kind: "deposed", term: afterElection.term, now: termChange?.event.term ?? term },
      termChange ? [termChange.line] : [],
    );
  }
  if (afterElection?.state === "DOWN") return statementOf({ kind: "not-up", leader });
  const [heard] = eventsOfType(step, "term").filter(({ event }) => event.sid === sid);
  if (heard && step.before.get(sid)?.state === "LEADING")
    return statementOf({ kind: "deposed", term: heard.event.was, now: heard.event.term }, [heard.line]);
  const won = step.candidacies.findLast((one) => one.won?.event.sid === leader);
  if (won && won.event.sid !== sid && !won.ballots.some(({ event }) => event.sid === sid)) {
    const [other] = step.leaders.filter((one) => one.sid !== leader && areOnSameSide(sid, one.sid, step, run));
    if (other) return statementOf({ kind: "heard-another", leader, other: other.sid }, [won.line]);
    return statementOf({ kind: "out-of-reach", leader }, [won.line]);
  }
  const endBefore = (one: number) => endOf(step.before.get(one)?.log ?? []);
  const end = endBefore(sid);
  const up = run.voters.filter((one) => (step.after.get(one)?.state ?? "DOWN") !== "DOWN");
  const newer = up.filter((one) => !isUpToDate(end, endBefore(one)));
  const asked = step.candidacies.filter(({ event }) => event.sid === sid);
  const lines = asked.flatMap(({ line, ballots }) => [line, ...ballots.map((ballot) => ballot.line)]);
  if (up.length - newer.length >= run.majority)
    return statementOf({ kind: "too-late", leader, asked: asked.length > 0 }, lines);
  const [newest] = newer.map(endBefore).sort((a, b) => (isUpToDate(a, b) ? -1 : 1));
  if (!newest) return statementOf({ kind: "no-majority", need: run.majority }, lines);
  return statementOf({ kind: "log-behind", end, newer, newest, need: run.majority }, lines);
}

/** At the end of step `until`. False if there is no partition, or if one of the servers is paused. */
function areOnSameSide(one: number, other: number, until: Step, run: RaftRun): boolean {
  const begins = run.steps.filter(({ from }) => from <= until.from).map(({ events }) => events[0]?.event);
  const actions = begins.flatMap((event) => (event?.type === "step" ? [event.action] : []));
  const paused = new Set<unknown>();
  let groups: readonly (readonly unknown[])[] = [];
  for (const action of actions) {
    const { pause, resume, partition, heal } = action;
    for (const sid of listIn(pause)) paused.add(sid);
    for (const sid of listIn(resume)) paused.delete(sid);
    if (partition || heal) groups = listIn(partition).map(listIn);
  }
  const together = groups.some((group) => group.includes(one) && group.includes(other));
  return together && !paused.has(one) && !paused.has(other);
}

function listIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
