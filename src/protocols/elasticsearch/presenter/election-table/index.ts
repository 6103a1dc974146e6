import type { Block } from "../../../../render/document.ts";
import { viewOf } from "../../../../trace/trace-view.ts";
import { renderProtocolElectionTable } from "../../../election-table.ts";
import type { ElectionTableOptions } from "../../../presenter.ts";
import type { ZenElectionTableMessages } from "../../election-table.en.ts";
import { ordersByStateVersion } from "../../explain/candidate-ranking.ts";
import type { ZenTrace } from "../../explain/events-to-explanation-entries.ts";
import { countEligibleNodes, explain, minimumMasterNodesOf } from "../../explain/explain-election.ts";
import { mastersWithFollowersAt } from "../../explain/two-masters-at-once.ts";
import { messagesOf } from "../../translations.ts";
import { buildAttemptRows, describeChoice } from "./rows.ts";

export function renderZenElectionTable(trace: ZenTrace, options: ElectionTableOptions): Block[] {
  const words = messagesOf(options.language).electionTable;
  const eligible = countEligibleNodes(trace);
  const view = viewOf(trace);
  const initialCells = trace.header.cluster.servers.map(({ sid }): [number, { looks: string }] => [
    sid,
    { looks: words.pings },
  ]);
  const looking = view.trackPerServer(new Map(initialCells), (event) => {
    if (event.type === "state") return { looks: words.pings };
    return event.type === "pinged" ? { looks: describeChoice(event, words) } : undefined;
  });
  const sidesByIndex = new Map<number, ReturnType<typeof mastersWithFollowersAt>>();
  return renderProtocolElectionTable(trace, options, {
    leaderTitle: "master",
    above: [words.needed(eligible, minimumMasterNodesOf(trace), ordersByStateVersion(trace))],
    counts: words.seen,
    cell(sid, { state }, index) {
      if (state === "LEADING") return { text: words.master, tone: "leads" };
      if (state === "LOOKING") return { text: looking.of(sid, index)?.looks ?? words.pings };
      const sides = sidesByIndex.get(index) ?? mastersWithFollowersAt(trace, index);
      sidesByIndex.set(index, sides);
      const own = sides.find(({ nodes }) => nodes.includes(sid));
      return own && sides.length > 1 ? { text: words.followsWhom(own.master) } : { text: words.follows };
    },
    rows: (segment) => buildAttemptRows(trace, segment, eligible, words, options.signs.check),
    below: (segments) => renderReasons(trace, new Set(segments.map(({ number }) => number)), words),
  });
}

function renderReasons(
  trace: ZenTrace,
  shownSteps: ReadonlySet<number>,
  { reasons: say }: ZenElectionTableMessages,
): Block[] {
  const statedRules = new Set<string>();
  const isNew = (rule: string) => !statedRules.has(rule) && statedRules.add(rule).has(rule);
  const { steps } = viewOf(trace);
  const parts = explain(trace).parts.filter((_, at) => at >= steps.length || shownSteps.has(at + 1));
  const texts = parts.flatMap((part) => part.told.flatMap(({ fact }) => say[fact.kind]?.(fact as never, isNew) ?? []));
  return texts.map((text): Block => ({ kind: "line", text }));
}
