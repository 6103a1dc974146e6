import type { Comparison } from "../../compare/differences.ts";
import type { Numbers, Row, Runs } from "../../compare/results.ts";
import type { CompareMessages } from "../../messages/compare.en.ts";
import type { Block, Cell } from "../document.ts";
import type { Symbols } from "../style.ts";
import { type ComparisonContext, formatTimeWithoutService, formatTwoLeadersTime, textCell } from "./table-cells.ts";

type WithRuns = Row & { readonly runs: Runs };

export function buildStatisticsBlocks(
  { rows, count, seeds }: Comparison,
  { compare, signs }: ComparisonContext,
): Block[] {
  const all = rows.filter((row): row is WithRuns => row.runs !== undefined);
  const randomized = all.filter(({ runs }) => runs.chance && runs.count > 1);
  const differing = randomized.filter(({ runs }) => !haveSameResult(runs));
  const alike = randomized.filter(({ runs }) => haveSameResult(runs)).map(({ protocol }) => protocol);
  const deterministicProtocols = all.filter(({ runs }) => !runs.chance).map(({ protocol }) => protocol);
  if (all.length === 0) return [];
  return [
    { kind: "heading", text: compare.runs(count, ...seeds), note: compare.medianAndWorst },
    statisticsTable(all, compare),
    ...(deterministicProtocols.length > 0
      ? [{ kind: "line" as const, text: compare.single(deterministicProtocols) }]
      : []),
    ...(alike.length > 0 ? [{ kind: "line" as const, text: compare.alike(alike) }] : []),
    ...differing.flatMap((row) => histogramBlocks(row, compare, signs)),
  ];
}

function haveSameResult({ leaders, writes, histogram: { buckets, none } }: Runs): boolean {
  const [first, ...others] = buckets;
  if (leaders.length > 1 || writes.length > 1 || others.length > 0) return false;
  return first === undefined || (none === 0 && first.toMs - first.fromMs === 1);
}

function statisticsTable(rows: readonly WithRuns[], { columns, ...words }: CompareMessages): Block {
  const head = [columns.protocol, columns.without, columns.service, columns.two, columns.messages, columns.attempts];
  const cells = rows.map(({ protocol, runs }) => [
    textCell(protocol),
    medianAndWorstCell(runs, ({ withoutLeaderMs }) =>
      withoutLeaderMs === null ? words.toTheEnd : String(withoutLeaderMs),
    ),
    medianAndWorstCell(runs, (numbers) => formatTimeWithoutService(numbers, { ...words, never: "0" }, String)),
    medianAndWorstCell(runs, (numbers) => formatTwoLeadersTime(numbers, { ...words, never: "0" }, String)),
    medianAndWorstCell(runs, ({ messages }) => String(messages)),
    medianAndWorstCell(runs, ({ attempts }) => (attempts === null ? words.nothing : String(attempts))),
  ]);
  return { kind: "table", table: { head, rows: cells, flexible: undefined } };
}

function medianAndWorstCell({ median, worst }: Runs, of: (numbers: Numbers) => string): Cell {
  const [middle, most] = [of(median), of(worst)];
  return textCell(middle === most ? middle : `${middle} / ${most}`);
}

const longestBar = 40;

function histogramBlocks({ protocol, runs }: WithRuns, words: CompareMessages, { bar, to }: Symbols): Block[] {
  const { buckets, none } = runs.histogram;
  const lines = buckets.map(({ fromMs, toMs, runs: count }) => ({
    label: toMs - fromMs === 1 ? String(fromMs) : `${fromMs}${to}${toMs - 1}`,
    count,
  }));
  if (none > 0) lines.push({ label: words.toTheEnd, count: none });
  const maxCount = Math.max(...lines.map(({ count }) => count));
  const rows = lines.map(({ label, count }) => [
    textCell(label),
    textCell(String(count)),
    textCell(bar.repeat(count === 0 ? 0 : Math.max(1, Math.round((longestBar * count) / maxCount)))),
  ]);
  return [
    { kind: "subheading", text: protocol },
    { kind: "line", text: words.led(runs.leaders) },
    ...(runs.writes.length > 1 ? [{ kind: "line" as const, text: words.became(runs.writes) }] : []),
    { kind: "table", table: { head: [words.columns.histogram, words.columns.runs, ""], rows, flexible: undefined } },
  ];
}
