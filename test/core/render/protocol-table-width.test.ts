/**
 * Tests that the tables of other protocols and of comparisons fit 80 columns, for any cluster and in every language.
 */

import { Chalk } from "chalk";
import { describe, expect } from "vitest";
import { InputError } from "../../../src/core/errors/input-error.ts";
import type { Language } from "../../../src/core/messages/languages.ts";
import type { TableMessages } from "../../../src/core/messages/translations.ts";
import { tableMessagesOf } from "../../../src/core/messages/translations.ts";
import type { Block } from "../../../src/core/render/document.ts";
import { symbolsFor } from "../../../src/core/render/style.ts";
import { blocksToText } from "../../../src/core/render/terminal-text.ts";
import { widthOf } from "../../../src/core/render/text-width.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { ProtocolEvent, ProtocolTrace } from "../../../src/core/trace/format/protocol-events.ts";
import type { Segment } from "../../../src/core/trace/trace-view.ts";
import { buildComparisonBlocks } from "../../../src/other-systems/compare/report.ts";
import { compareMessagesOf } from "../../../src/other-systems/compare/translations.ts";
import type { ProtocolModule } from "../../../src/other-systems/presenter.ts";
import { buildProtocolTableBlocks } from "../../../src/other-systems/print.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { protocolMessagesOf } from "../../../src/other-systems/translations.ts";
import {
  builtin,
  readScenario,
  resolveProtocolOptions,
  switchProtocol,
} from "../../../src/wiring/protocols/parse-scenario.ts";
import { protocols } from "../../../src/wiring/protocols/registry.ts";
import { row } from "../../other-systems/compare/rows.ts";
import { property } from "../../support/property-runs.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { oneListScenarios } from "../scenario/zookeeper-scenarios.ts";

const languages: readonly Language[] = ["en", "zh-CN", "zh-TW"];
const width = 80;
const large = `
servers: 50
leader: 50
kafka-controller: { partitions: 1000 }
znode-race: { partitions: 20 }
steps:
  - write: 1
  - fail: [50, 2, 4, 6, 8, 10, 12, 14, 16, 18, 20, 22, 24]
  - restart: [2, 6, 10, 12, 24]
`;

describe.each(Object.keys(protocols))("tables of %s are no wider than a terminal", (name) => {
  slowTest("for the built-in scenarios", property, async () => {
    const loaded = await protocols[name]?.load();
    // Test the protocol's own scenarios and every second other one. The next protocol gets the remaining half.
    const turn = Object.keys(protocols).indexOf(name) % 2;
    const shown = oneListScenarios.filter((one, at) => at % 2 === turn || builtin(one.name)?.protocol === name);
    for (const scenario of shown) {
      const cluster = builtin(scenario.name);
      if (loaded && cluster) expectTablesFit(scenario.name, loaded, switchProtocol(cluster, name));
    }
  });

  slowTest("for fifty servers", property, async () => {
    const loaded = await protocols[name]?.load();
    if (loaded) expectTablesFit("fifty servers", loaded, switchProtocol(await readScenario(large, "large.yaml"), name));
  });
});

sampleEach(languages)("the tables of a comparison are no wider than a terminal, in %s", async (language) => {
  const header = traceHeader(await readScenario(large, "large.yaml"));
  const odd = Array.from({ length: 25 }, (_, at) => 2 * at + 1);
  const many = {
    leading: odd,
    eligible: odd,
    messages: 2_450_000,
    withoutLeaderMs: 123_456,
    twoLeadersMs: 123_456,
    watches: 49_000,
    attempts: { count: 49_000, unit: "attempt" },
    write: "outside",
  } as const;
  const rows = [...Object.keys(protocols), "zookeeper"].map((protocol) => row(protocol, { ...many, leader: null }));
  const loaded = await Promise.all(
    Object.entries(protocols).map(async ([name, one]) => ({ name, ...(await one.load()) })),
  );
  const decides = new Map(loaded.map(({ name, presenter }) => [name, presenter.decides(language)]));
  const messages = tableMessagesOf(language);
  const context = { tables: messages, compare: compareMessagesOf(language), decides, signs: symbolsFor(false) };
  const blocks = buildComparisonBlocks(
    {
      header,
      rows,
      differences: [],
      count: 1,
      seeds: [1, 1],
      losses: [],
      refusals: [],
      unevenStops: [],
      outageHistograms: new Map(),
    },
    context,
  );
  expect(linesOf(blocks, messages).filter((line) => widthOf(line) > width)).toEqual([]);
});

function expectTablesFit(label: string, loaded: ProtocolModule, cluster: Cluster): void {
  const trace = traceOf(loaded, cluster);
  if (!trace) return;
  for (const language of languages) {
    const wide = tablesOf(trace, loaded, language).filter((line) => widthOf(line) > width);
    expect(wide, `${label} in ${language}`).toEqual([]);
  }
}

/** Runs a protocol on a cluster and returns the trace, or undefined if the protocol rejects the cluster. */
function traceOf({ protocol }: ProtocolModule, cluster: Cluster): ProtocolTrace | undefined {
  const events: ProtocolEvent[] = [];
  try {
    const result = runProtocol(protocol, cluster, resolveProtocolOptions(cluster), (event) =>
      events.push(event as ProtocolEvent),
    );
    return { header: traceHeader(cluster), events, result };
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

function tablesOf(trace: ProtocolTrace, { presenter }: ProtocolModule, language: Language): string[] {
  const messages = tableMessagesOf(language);
  const signs = symbolsFor(false);
  const renderSegment = (segment: Segment<ProtocolEvent>) => presenter.section(segment, trace, language, signs);
  const protocolMessages = protocolMessagesOf(language);
  const blocks = buildProtocolTableBlocks(trace, renderSegment, {
    messages,
    protocolMessages,
    signs,
    leaderTitle: presenter.leaderTitle(language),
  });
  return linesOf(blocks, messages);
}

function linesOf(blocks: readonly Block[], messages: TableMessages): string[] {
  return blocksToText(blocks, { messages, width, ascii: false, chalk: new Chalk({ level: 0 }) }).split("\n");
}
