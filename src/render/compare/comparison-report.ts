import type { Comparison } from "../../compare/differences.ts";
import { type Difference, needsSentence } from "../../compare/differences.ts";
import type { Row } from "../../compare/results.ts";
import type { CompareMessages } from "../../messages/compare.en.ts";
import { serverCell } from "../../messages/format-server-lists.ts";
import type { TableMessages } from "../../messages/translations.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import type { Header, StepAction } from "../../trace/format/events.ts";
import { sortUnique } from "../../trace/lists.ts";
import type { Block } from "../document.ts";
import { buildTitleBlock } from "../headings.ts";
import { buildStatisticsBlocks } from "./statistics.ts";
import { type ComparisonContext, formatTimeWithoutService, formatTwoLeadersTime, textCell } from "./table-cells.ts";

export function buildComparisonBlocks(comparison: Comparison, words: ComparisonContext): Block[] {
  const { header, rows, differences } = comparison;
  const { compare } = words;
  const hasSeveralRuns = rows.some(({ runs }) => runs !== undefined);
  return [
    buildTitleBlock(header, words.tables, words.signs),
    ...stepTexts(header, words.tables).map((text): Block => ({ kind: "line", text })),
    outcomeTable(rows, compare),
    ...outcomeLegend(rows, compare),
    // The differences come early, so that they appear on the first screen.
    ...differenceBlocks(differences, compare, hasSeveralRuns ? compare.withSeed(comparison.seeds[0]) : undefined),
    ...ruleBlocks(rows, words),
    ...buildRaftTimeoutHint(comparison, compare),
    costTable(rows, words),
    ...costLegend(rows, words),
    ...(hasSeveralRuns
      ? [{ kind: "line" as const, text: compare.ofSeed(comparison.seeds[0]), tone: "quiet" as const }]
      : []),
    ...buildStatisticsBlocks(comparison, words),
  ];
}

function outcomeLegend(rows: readonly Row[], { columns, meaning, ...words }: CompareMessages): Block[] {
  const steps = referencedSteps(rows);
  const believing = rows.some(({ leader, leading }) => leader === null && leading.length > 0);
  const entry = (label: string, text: string): Block => ({ kind: "entry", label, text });
  return [
    ...(rows.some(({ eligible }) => eligible === null) ? [entry(columns.eligible, meaning.eligible)] : []),
    entry(columns.without, meaning.without),
    entry(columns.service, meaning.service),
    ...(rows.some(({ twoLeadersMs }) => twoLeadersMs !== 0) ? [entry(columns.two, meaning.two)] : []),
    ...(believing ? [{ kind: "entry" as const, text: words.believing }] : []),
    ...(steps.length > 0 ? [{ kind: "entry" as const, text: words.ofSteps(steps) }] : []),
  ];
}

function referencedSteps(rows: readonly Row[]): number[] {
  const named = rows.flatMap(({ withoutServiceUntil, twoLeadersUntil }) => [withoutServiceUntil, twoLeadersUntil]);
  return sortUnique(named.filter((step) => typeof step === "number"));
}

const maxSteps = 8;

function stepTexts({ cluster: { steps } }: Header, messages: TableMessages): string[] {
  const actions = (Array.isArray(steps) ? steps : []) as StepAction[];
  const texts = actions.slice(0, maxSteps).map((action, at) => sanitize(messages.step(at + 1, actions.length, action)));
  return actions.length > maxSteps ? [...texts, "…"] : texts;
}

function outcomeTable(rows: readonly Row[], { columns, ...words }: CompareMessages): Block {
  const inMs = (ms: number) => `${ms} ms`;
  const head = [columns.protocol, columns.leader, columns.eligible, columns.without, columns.service, columns.two];
  const cells = rows.map((row) => [
    textCell(row.protocol),
    textCell(leaderText(row, words)),
    textCell(row.eligible === null ? words.nothing : serverCell(row.eligible) || words.nobody),
    textCell(row.withoutLeaderMs === null ? words.toTheEnd : `${row.withoutLeaderMs} ms`),
    textCell(formatTimeWithoutService(row, { ...words, never: inMs(0) }, inMs)),
    textCell(formatTwoLeadersTime(row, words, inMs)),
  ]);
  return { kind: "table", table: { head, rows: cells, flexible: 2 } };
}

type Texts = Omit<CompareMessages, "columns">;

function leaderText({ leader, leading }: Row, { nobody }: Texts): string {
  if (leader !== null) return `S${leader}`;
  return leading.length > 0 ? `(${serverCell(leading)})` : nobody;
}

function costTable(rows: readonly Row[], { compare }: ComparisonContext): Block {
  const { columns, nothing } = compare;
  const parts: readonly { readonly head: string; readonly of: (row: Row) => string; readonly isEmpty?: boolean }[] = [
    { head: columns.protocol, of: ({ protocol }) => protocol },
    { head: columns.write, of: ({ write }) => compare.write[write], isEmpty: !rows.some(hasWrites) },
    { head: columns.messages, of: ({ messages }) => String(messages) },
    {
      head: columns.watches,
      of: ({ watches }) => (watches === null ? nothing : String(watches)),
      isEmpty: rows.every(({ watches }) => watches === null),
    },
    {
      head: columns.attempts,
      of: ({ attempts }) => (attempts === null ? nothing : compare.attempts(attempts.count, attempts.unit)),
    },
  ];
  const shown = parts.filter(({ isEmpty }) => !isEmpty);
  const cells = rows.map((row) => shown.map(({ of }) => textCell(of(row))));
  return { kind: "table", table: { head: shown.map(({ head }) => head), rows: cells, flexible: undefined } };
}

function costLegend(rows: readonly Row[], { compare: { columns, meaning } }: ComparisonContext): Block[] {
  if (!rows.some(hasWrites)) return [];
  const entry = (text: string, label?: string): Block => ({
    kind: "entry",
    text,
    ...(label !== undefined && { label }),
  });
  return [
    entry(meaning.write, columns.write),
    ...(["none", "outside"] as const)
      .filter((fate) => rows.some(({ write }) => write === fate))
      .map((fate) => entry(meaning.writes[fate], "")),
  ];
}

function hasWrites({ write }: Row): boolean {
  return write !== "none" && write !== "outside";
}

function ruleBlocks(rows: readonly Row[], { compare, decides }: ComparisonContext): Block[] {
  const rules = rows.map(({ protocol }): Block => {
    return { kind: "entry", label: protocol, text: decides.get(protocol) ?? compare.nothing };
  });
  return [{ kind: "heading", text: compare.columns.decides }, ...rules];
}

function differenceBlocks(
  differences: readonly Difference[],
  words: CompareMessages,
  note: string | undefined,
): Block[] {
  const texts = differences.map((difference) => formatDifference(difference, words)).filter((text) => text !== "");
  if (texts.length === 0) return [];
  return [
    { kind: "heading", text: words.differences, ...(note !== undefined && { note }) },
    ...texts.map((text): Block => ({ kind: "entry", text })),
  ];
}

/** Returns "" if the tables already show the difference. */
export function formatDifference(difference: Difference, { difference: texts }: CompareMessages): string {
  if (!needsSentence(difference)) return "";
  const text = texts[difference.kind] as (fact: typeof difference) => string;
  return text(difference);
}

function buildRaftTimeoutHint({ header, rows }: Comparison, { paperTimeout }: CompareMessages): Block[] {
  const options = header.cluster["raft"] as { readonly electionTimeout?: unknown } | undefined;
  if (!rows.some(({ protocol }) => protocol === "raft") || options?.electionTimeout !== undefined) return [];
  return [
    { kind: "line", text: paperTimeout },
    { kind: "command", text: '--set "raft.electionTimeout=[1000,2000]"' },
  ];
}
