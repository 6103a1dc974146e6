/** Decides what the animation says at each row of the election table. */
import { countLeading } from "../core/binary-search.ts";
import { maxOf, minOf, sidsOf } from "../core/lists.ts";
import type { ElectionTableRow } from "../core/render/election-table/table.ts";
import type { ProtocolEvent, ProtocolTrace } from "../core/trace/format/protocol-events.ts";
import { type ParsedStep, parseStep } from "../core/trace/parse-step.ts";
import { lineOf, type Step, type TraceView, viewOf } from "../core/trace/trace-view.ts";
import type { Fact, ProtocolExplanation, Statement } from "./presenter.ts";
import { takeoverWindowMs } from "./step-rows.ts";

/** What a caption says, before it is worded. */
export type Topic =
  | ({ readonly kind: "fact" } & Statement<Fact>)
  | { readonly kind: "step"; readonly step: ParsedStep; readonly heading: Fact }
  /** The servers that lead at first, begin to lead, stop leading, or lead when a step ends. */
  | { readonly kind: "initial" | "elected" | "resigned" | "outcome"; readonly sids: readonly number[] }
  | { readonly kind: "vacancy"; readonly ms: number }
  | { readonly kind: "overlap"; readonly sids: readonly number[]; readonly ms: number };

/** The topic has happened once the trace reaches `line`. */
type TimedTopic = Topic & { readonly line: number };
type TimedFact = TimedTopic & { readonly kind: "fact" };
type View = TraceView<ProtocolEvent>;

/** The explanation's facts, and the changes of leader that they leave out, in the order of the trace. */
export function findTopics(trace: ProtocolTrace, { parts }: ProtocolExplanation<Fact>): TimedTopic[] {
  const view = viewOf(trace);
  const headings: TimedTopic[] = [];
  const facts: TimedFact[] = [];
  for (const [partIndex, { heading, told }] of parts.entries()) {
    const step = view.steps[partIndex];
    if (step) headings.push({ kind: "step", step: parseStep(step.step.action), heading, line: lineOf(step.from) });
    for (const { fact, lines, label } of told) {
      // The closing parts also say why each server lost, which repeats the steps, and compare protocols.
      if (!step && (label !== undefined || lines.length === 0)) continue;
      let line = step ? findLine({ fact, lines }, step, view) : maxOf(lines);
      // The advice on fencing continues the sentence on split brain.
      if (fact.kind === "fence") line = facts.findLast((earlier) => earlier.fact.kind === "two")?.line ?? line;
      facts.push({ kind: "fact", fact, lines, line });
    }
  }
  const topics = [...headings, ...findUntoldChanges(facts, view), ...facts, ...findUntoldPeriods(facts, view)];
  return topics.sort((a, b) => a.line - b.line);
}

/** A fact has happened at the last line that proves it, and at the latest when its step ends. */
function findLine({ fact, lines }: Statement<Fact>, step: Step<ProtocolEvent>, view: View): number {
  // Kafka's roles and Curator's queue are older than the step in which the trace lists them.
  if (fact.kind === "before" || fact.kind === "line") return view.lineBefore(step.from);
  const end = view.lineBefore(step.to);
  if (lines.length === 0) return end;
  // A split brain is in the picture from its start: when the second leader is elected, or the first one continues.
  if (fact.kind === "two") {
    const elections = view
      .ofType("state", step)
      .filter(({ event, line }) => event.to === "LEADING" && lines.includes(line));
    return elections.at(-1)?.line ?? lineOf(step.from);
  }
  // For these, Kafka also cites what follows: later watches, or the old controller's resignation.
  const proof = fact.kind === "woken" || fact.kind === "stale" ? minOf(lines) : maxOf(lines);
  const line = Math.min(end, Math.max(lineOf(step.from), proof));
  // The table shows a server's decision at the change of state that follows it.
  const decision = view.trace.events[line - lineOf(0)];
  const [change] = view.ofType("state", { from: line + 1 - lineOf(0), to: line + 2 - lineOf(0) });
  if (!change || change.event.t !== decision?.t || !isAbout(fact, change.event.sid)) return line;
  return change.event.from === "LEADING" || change.event.to === "LEADING" ? change.line : line;
}

function isAbout(fact: Fact, sid: number): boolean {
  return "sid" in fact && fact.sid === sid;
}

function findUntoldChanges(facts: readonly TimedFact[], view: View): TimedTopic[] {
  return view.ofType("state").flatMap(({ event: { sid, from, to }, line }): TimedTopic[] => {
    // The caption of a step already tells of a crash.
    const resigns = from === "LEADING" && to !== "DOWN";
    if (to !== "LEADING" && !resigns) return [];
    if (facts.some((told) => told.line === line && isAbout(told.fact, sid))) return [];
    return [{ kind: resigns ? "resigned" : "elected", sids: [sid], line }];
  });
}

/** The periods with no leader or with several. Each is told when it ends. */
function findUntoldPeriods(facts: readonly TimedFact[], view: View): TimedTopic[] {
  const isTold = (line: number, ms: number) =>
    facts.some(({ fact, lines }) => "ms" in fact && fact.ms === ms && lines.includes(line));
  const topics: TimedTopic[] = [];
  for (const { began, ended } of view.vacancies) {
    if (!ended) continue;
    const ms = ended.event.t - (began?.event.t ?? 0);
    if (ms > takeoverWindowMs && !isTold(ended.line, ms)) topics.push({ kind: "vacancy", ms, line: ended.line });
  }
  for (const { began, ended, leaderships } of view.overlaps) {
    if (!ended) continue;
    const ms = ended.event.t - (began?.event.t ?? 0);
    if (ms > 0 && !isTold(ended.line, ms))
      topics.push({ kind: "overlap", sids: sidsOf(leaderships), ms, line: ended.line });
  }
  return topics;
}

/** Returns one list for each row. A topic belongs to the first row that reaches its line. */
export function assignToRows(
  topics: readonly TimedTopic[],
  rows: readonly ElectionTableRow[],
  trace: ProtocolTrace,
): Topic[][] {
  const leadersAfter = (line = 1) => sidsOf(viewOf(trace).leadersAt(line + 1 - lineOf(0)));
  const topicsByRow = rows.map(({ isInitialState, line }): Topic[] =>
    isInitialState ? [{ kind: "initial", sids: leadersAfter(line) }] : [],
  );
  for (const topic of topics) {
    const rowIndex = countLeading(rows, ({ line = 1 }) => line < topic.line);
    const isShownBelow = isOutcomeRow(rows, rowIndex + 1) && followsPicture(topic, rows[rowIndex]);
    topicsByRow[isShownBelow ? rowIndex + 1 : rowIndex]?.push(topic);
  }
  for (const [rowIndex, { line }] of rows.entries()) {
    if (isOutcomeRow(rows, rowIndex)) topicsByRow[rowIndex]?.push({ kind: "outcome", sids: leadersAfter(line) });
  }
  return topicsByRow;
}

/** A row such as "S1 still leads" ends a step, and covers no further line. */
function isOutcomeRow(rows: readonly ElectionTableRow[], rowIndex: number): boolean {
  const row = rows[rowIndex];
  return row?.isIndented === true && !rows[rowIndex + 1]?.isIndented && row.line === rows[rowIndex - 1]?.line;
}

/** A row without votes, such as "S3's session ends", shows one moment and not what follows from it. */
function followsPicture(topic: Topic, row: ElectionTableRow | undefined): boolean {
  if (topic.kind !== "fact" || !row || row.count !== undefined) return false;
  const shownLine = maxOf(row.cells.map(({ line = 1 }) => line));
  return topic.lines.every((line) => line > shownLine + 1);
}
