import type { Block } from "../../../../render/document.ts";
import { viewOf } from "../../../../trace/trace-view.ts";
import type { ServerStatus } from "../../../../trace/trackers/server-status.ts";
import { renderProtocolElectionTable } from "../../../election-table.ts";
import { defaultLeaderTitle, type ElectionTableOptions } from "../../../presenter.ts";
import type { ElectionTableExtension } from "../../../step-rows.ts";
import type { RaftElectionTableMessages } from "../../election-table.en.ts";
import { explain } from "../../explain/explain-election.ts";
import {
  analyzeRun,
  initialMembers,
  type RaftTrace,
  type TimedRaftEvent,
} from "../../explain/reconstruct-run-from-trace.ts";
import { messagesOf } from "../../translations.ts";
import { buildTermRows } from "./rows.ts";

export function renderRaftElectionTable(trace: RaftTrace, options: ElectionTableOptions): Block[] {
  return renderProtocolElectionTable(
    trace,
    options,
    createElectionTableExtension(trace, messagesOf(options.language).electionTable, options),
  );
}

function createElectionTableExtension(
  trace: RaftTrace,
  words: RaftElectionTableMessages,
  { language, signs }: ElectionTableOptions,
): ElectionTableExtension<TimedRaftEvent> {
  const run = analyzeRun(trace);
  const view = viewOf(trace);
  const before = initialMembers(trace);
  const asking = view.trackPerServer(new Map([...before.keys()].map((sid) => [sid, { pre: false }])), (event) => {
    return event.type === "candidate" ? { pre: event.pre } : undefined;
  });
  const reachesLeader = ({ reaches }: ServerStatus, index: number) =>
    view.leadersAt(index).some(({ sid }) => !reaches || reaches.includes(sid));
  const usesPreVote = run.steps.some(({ candidacies }) => candidacies.some(({ event }) => event.pre));
  const [first] = view.leaderships;
  const firstTerm = first?.term ?? before.get(first?.sid ?? 0)?.term ?? 1;
  return {
    leaderTitle: defaultLeaderTitle(language),
    above: [
      words.needed(run.voters.length, run.majority, firstTerm),
      words.rule,
      ...(usesPreVote ? [words.preVote] : []),
    ],
    counts: words.votes,
    cell(sid, status, index) {
      const { state, term = before.get(sid)?.term ?? 0 } = status;
      if (state === "LEADING") return { text: words.leads(term), tone: "leads" };
      if (state === "LOOKING") return { text: asking.of(sid, index)?.pre ? words.asks : words.stands };
      return status.isCutOff || reachesLeader(status, index) ? undefined : { text: words.waits };
    },
    rows({ from }) {
      const step = run.steps.find((one) => one.from === from);
      return step ? buildTermRows(step, { run, words, check: signs.check }) : [];
    },
    below: (segments) => renderReasons(trace, new Set(segments.map(({ number }) => number)), words),
  };
}

function renderReasons(
  trace: RaftTrace,
  steps: ReadonlySet<number>,
  { reasons: say }: RaftElectionTableMessages,
): Block[] {
  const statedRules = new Set<string>();
  const isNew = (rule: string) => !statedRules.has(rule) && statedRules.add(rule).has(rule);
  const parts = explain(trace).parts.filter((_, at) => steps.has(at + 1));
  const texts = parts.flatMap((part) => part.told.flatMap(({ fact }) => say[fact.kind]?.(fact as never, isNew) ?? []));
  return texts.map((text): Block => ({ kind: "line", text }));
}
