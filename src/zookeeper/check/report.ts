import { createMessageLookup } from "../../messages/languages.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import type { Block } from "../../render/document.ts";
import type { ElectionTableRow } from "../../render/election-table/table.ts";
import { type Style, symbolsFor } from "../../render/style.ts";
import { widthOf } from "../../render/text-width.ts";
import { isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { TraceEvent } from "../../trace/format/events.ts";
import { TraceView } from "../../trace/trace-view.ts";
import { sameVote, type Vote } from "../election/vote.ts";
import { describeExampleVote } from "../views/election-table/header.ts";
import { chooseSlideNotation, type ElectionTableOptions, renderElectionTable } from "../views/election-table/render.ts";
import type { CheckResult, Counterexample } from "./check-election.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";
import type { PropertyName } from "./result-types.ts";

export const checkMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });

export interface ScenarioTraits {
  readonly hasSeveralSteps: boolean;
  /** True if the scenario sets a latency or a loss rate, which the check ignores. */
  readonly hasNetworkSettings: boolean;
}

export function renderCheckReport(
  result: CheckResult,
  scenario: ScenarioTraits,
  style: Style,
  isMarkdown: boolean,
): Block[] {
  const { complete, violations, voters, walks, winners } = result;
  const { language } = style.messages;
  const [words, { sentences }] = [checkMessagesOf(language), electionTableMessagesOf(language)];
  const isViolated = (name: PropertyName) => violations.some(({ property }) => property === name);
  const verdictOf = (name: PropertyName) =>
    words.verdicts[isViolated(name) ? "violated" : complete ? "holds" : "unknown"];
  const width = Math.max(...result.properties.map((name) => widthOf(words.properties[name])));
  const nameWidth = Math.max(...result.properties.map((name) => name.length));
  const step = scenario.hasSeveralSteps ? result.step : undefined;
  const headline =
    complete && winners.length === 0
      ? words.noWinner(voters, step)
      : sentences([words.election(voters, step), words.winners(winners, complete)]);
  const network = scenario.hasNetworkSettings ? [words.ignoresNetwork] : [];
  const worst = violations.at(-1);
  const footer = [
    ...(isViolated("best-vote") ? [words.risksData] : []),
    ...(worst ? [words.traceHint(worst.property)] : []),
    ...(!worst && complete && result.bounds.slow !== undefined ? [words.slowHint] : []),
    ...(!worst && !complete && walks === undefined ? [words.incompleteHint] : []),
  ];
  return [
    { kind: "line", text: headline, tone: "strong" },
    { kind: "line", text: sentences([describeCoverage(result, style), ...network]) },
    { kind: "line", text: words.scope },
    ...result.properties.map((name): Block => {
      const meaning = words.properties[name] + " ".repeat(width - widthOf(words.properties[name]));
      const text = `${name.padEnd(nameWidth)}  ${meaning}  ${verdictOf(name)}`;
      return { kind: "line", text, ...(isViolated(name) && { tone: "bad" }) };
    }),
    ...renderViolations(result, style, isMarkdown),
    ...footer.map((text): Block => ({ kind: "line", text })),
  ];
}

export function describeCoverage(result: CheckResult, { messages: { language } }: Style): string {
  const { states = 0, walks, seed = 0, depth, complete, bounds } = result;
  const words = checkMessagesOf(language);
  const search = complete ? words.searched(states) : words.stopped(states, depth);
  return electionTableMessagesOf(language).sentences([
    walks === undefined ? search : words.walked(walks, seed),
    words.bounds(bounds),
  ]);
}

/** Each violation gets an election table. One key follows them. */
function renderViolations({ violations, walks }: CheckResult, style: Style, isMarkdown: boolean): Block[] {
  const last = violations.at(-1);
  if (!last) return [];
  const { language } = style.messages;
  const [words, tableWords] = [checkMessagesOf(language), electionTableMessagesOf(language)];
  const view = viewUntilViolation(last);
  const notation = chooseSlideNotation(view, view);
  const options = { words: tableWords, signs: symbolsFor(style.ascii), title: undefined, full: true, notation };
  const key = tableWords.sentences([
    ...describeExampleVote(view.trace.events.findLast((event) => event.type === "decide")?.vote, options),
    words.marks(isMarkdown ? undefined : "*", options.signs.check),
  ]);
  return [
    ...violations.flatMap((violation): Block[] => [
      {
        kind: "subheading",
        text: words.run(violation.property, violation.steps, walks === undefined),
        note: describeCause(violation, style),
      },
      ...renderRun(violation, options),
    ]),
    { kind: "line", text: key },
  ];
}

function viewUntilViolation({ trace: { header, events } }: Counterexample) {
  return new TraceView({ header, events: events.slice(0, (header.check?.line ?? 0) - 1), result: undefined });
}

function describeCause(violation: Counterexample, { messages: { language } }: Style): string {
  const [words, tableWords] = [checkMessagesOf(language), electionTableMessagesOf(language)];
  const { header, events } = viewUntilViolation(violation).trace;
  const early = findEarlyDecision(violation, events);
  const describeEarly = ({ sid, better, lateFrom }: EarlyDecision) =>
    lateFrom.length > 0 ? words.late(lateFrom, sid, better) : words.decidesEarly(sid, better);
  return tableWords.sentences([
    ...violation.actions.flatMap((action) => (action.kind === "loss" ? [words.lost(action.from, action.sid)] : [])),
    ...(early ? [describeEarly(early)] : []),
    ...(header.check?.lateTimers ?? []).map(tableWords.lateTimer),
  ]);
}

function renderRun(violation: Counterexample, options: ElectionTableOptions): Block[] {
  const view = viewUntilViolation(violation);
  const step = view.trace.header.check?.step ?? 1;
  const isOneStep = step > 1 && view.steps.length === step;
  const blocks = renderElectionTable(view, { ...options, step: isOneStep ? step : undefined });
  const isShown = (row: ElectionTableRow, at: number) => at > 0 || row.cells.some(({ text }) => text !== "LOOKING");
  return blocks.flatMap((block) =>
    block.kind === "election-table"
      ? [{ ...block, electionTable: { ...block.electionTable, rows: block.electionTable.rows.filter(isShown) } }]
      : [],
  );
}

/** Server `sid` decides before any vote for `better` reaches it, while another server chooses `better`. */
interface EarlyDecision {
  readonly sid: number;
  readonly better: number;
  /** The senders of the votes for `better` that are on their way to `sid` when it decides. */
  readonly lateFrom: readonly number[];
}

function findEarlyDecision({ decisions }: Counterexample, events: readonly TraceEvent[]): EarlyDecision | undefined {
  const decided = decisions.flatMap(({ sid }) =>
    events.flatMap((event) => (event.type === "decide" && event.sid === sid ? [event] : [])).slice(-1),
  );
  for (const decision of decided) {
    const { sid } = decision;
    const before = events.slice(0, events.indexOf(decision));
    const began = before.findLastIndex((event) => event.type === "state" && event.sid === sid);
    const heard = before
      .slice(began)
      .flatMap((event) => (event.type === "receive" && event.sid === sid ? [event] : []));
    const better = decided.find(
      ({ vote }) => isBetterVote(vote, decision.vote) && !heard.some((event) => event.vote.leader === vote.leader),
    );
    if (better) return { sid, better: better.leader, lateFrom: findSendersInFlight(before, sid, better.vote) };
  }
  return undefined;
}

function findSendersInFlight(events: readonly TraceEvent[], receiver: number, vote: Vote): number[] {
  const senders = new Set<number>();
  for (const event of events) {
    if (event.type === "send" && event.to === receiver && !event.lost && sameVote(event.vote, vote))
      senders.add(event.sid);
    if (event.type === "receive" && event.sid === receiver && sameVote(event.vote, vote)) senders.delete(event.from);
    // A crash drops the messages to and from the server.
    if (event.type !== "state" || event.to !== "DOWN") continue;
    if (event.sid === receiver) senders.clear();
    else senders.delete(event.sid);
  }
  return [...senders].sort((a, b) => a - b);
}
