import { createMessageLookup } from "../../messages/languages.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import type { Block } from "../../render/document.ts";
import type { ElectionTableRow } from "../../render/election-table/table.ts";
import { type Style, symbolsFor } from "../../render/style.ts";
import { widthOf } from "../../render/text-width.ts";
import { isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { TraceEvent } from "../../trace/format/events.ts";
import { TraceView } from "../../trace/trace-view.ts";
import { renderElectionTable } from "../views/election-table/render.ts";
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

export function renderCheckReport(result: CheckResult, scenario: ScenarioTraits, style: Style): Block[] {
  const { complete, violations, walks } = result;
  const { language } = style.messages;
  const [words, { sentences }] = [checkMessagesOf(language), electionTableMessagesOf(language)];
  const isViolated = (name: PropertyName) => violations.some(({ property }) => property === name);
  const verdictOf = (name: PropertyName) =>
    words.verdicts[isViolated(name) ? "violated" : complete ? "holds" : "unknown"];
  const width = Math.max(...result.properties.map((name) => widthOf(words.properties[name])));
  const nameWidth = Math.max(...result.properties.map((name) => name.length));
  const election = words.election(result.voters, scenario.hasSeveralSteps ? result.step : undefined);
  const network = scenario.hasNetworkSettings ? [words.ignoresNetwork] : [];
  const worst = violations.at(-1);
  const footer = [
    ...(worst ? [isViolated("best-vote") ? words.risksData : words.costsTime, words.traceHint(worst.property)] : []),
    ...(!worst && complete && result.bounds.slow !== undefined ? [words.slowHint] : []),
    ...(!worst && !complete && walks === undefined ? [words.incompleteHint] : []),
  ];
  return [
    { kind: "line", text: sentences([election, words.winners(result.winners, complete)]), tone: "strong" },
    { kind: "line", text: sentences([describeCoverage(result, style), ...network]) },
    ...result.properties.map((name): Block => {
      const meaning = words.properties[name] + " ".repeat(width - widthOf(words.properties[name]));
      const text = `${name.padEnd(nameWidth)}  ${meaning}  ${verdictOf(name)}`;
      return { kind: "line", text, ...(isViolated(name) && { tone: "bad" }) };
    }),
    ...violations.flatMap((violation) => renderViolation(violation, walks === undefined, style)),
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

/** The election table ends at the violation. */
function renderViolation(violation: Counterexample, isShortest: boolean, style: Style): Block[] {
  const { property, steps, actions, trace } = violation;
  const { language } = style.messages;
  const [words, electionTable] = [checkMessagesOf(language), electionTableMessagesOf(language)];
  const { step = 1, line = 0 } = trace.header.check ?? {};
  const events = trace.events.slice(0, line - 1);
  const early = findEarlyDecision(violation, events);
  const note = electionTable.sentences([
    ...actions.flatMap((action) => (action.kind === "loss" ? [words.lost(action.from, action.sid)] : [])),
    ...(early ? [words.decidesEarly(early.sid, early.better)] : []),
  ]);
  const view = new TraceView({ header: trace.header, events, result: undefined });
  const isOneStep = step > 1 && view.steps.length === step;
  const options = { words: electionTable, signs: symbolsFor(style.ascii), title: undefined, full: true };
  const blocks = renderElectionTable(view, { ...options, step: isOneStep ? step : undefined });
  const isShown = (row: ElectionTableRow, at: number) => at > 0 || row.cells.some(({ text }) => text !== "LOOKING");
  return [
    { kind: "subheading", text: words.run(property, steps, isShortest), note },
    ...blocks.flatMap((block) =>
      block.kind === "election-table"
        ? [{ ...block, electionTable: { ...block.electionTable, rows: block.electionTable.rows.filter(isShown) } }]
        : [],
    ),
  ];
}

/**
 * For example, S1 chooses S2 before any vote for S3 reaches it, while another server chooses S3: `{ sid: 1, better: 3
 * }`.
 */
function findEarlyDecision({ decisions }: Counterexample, events: readonly TraceEvent[]) {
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
    if (better) return { sid, better: better.leader };
  }
  return undefined;
}
