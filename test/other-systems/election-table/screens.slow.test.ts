/**
 * Tests that the output for Raft and Elasticsearch fits a screen, names servers in the form S3, and ends with the true
 * result.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { symbolsFor } from "../../../src/core/render/style.ts";
import { widthOf } from "../../../src/core/render/text-width.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { ProtocolTrace } from "../../../src/core/trace/format/protocol-events.ts";
import { elasticsearch } from "../../../src/other-systems/elasticsearch/index.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { presenter as raftTelling } from "../../../src/other-systems/raft/index.ts";
import { protocol as raft } from "../../../src/other-systems/raft/protocol.ts";
import { run } from "../../cli/fake-io.ts";
import { property, runs } from "../../support/property-runs.ts";
import { clusters } from "../elasticsearch/arbitrary.ts";
import { run as runElasticsearch } from "../elasticsearch/run.ts";
import { randomRun } from "../raft/arbitrary.ts";
import { readLastRowStates, readResultStates } from "./last-row.ts";

const names = builtinScenarios()
  .filter(({ protocol }) => protocol === "raft" || protocol === "elasticsearch")
  .map(({ name }) => name);
const options = { language: "en", signs: symbolsFor(false), full: false, step: undefined } as const;

test.each(names)("%s: the election table and the explanation fit a screen in every language", async (name) => {
  for (const command of ["simulate", "explain"]) {
    for (const lang of ["en", "zh-CN", "zh-TW"]) {
      const { out } = await run([command, name, "--lang", lang]);
      const lines = out.trimEnd().split("\n");
      expect(lines.length).toBeLessThanOrEqual(40);
      expect(lines.filter((line) => widthOf(line) > 80)).toEqual([]);
    }
  }
});

test.each(names)("%s: all output names servers in the form S3", async (name) => {
  for (const args of [["simulate"], ["simulate", "--messages"], ["explain"], ["explain", "--full"]]) {
    const [command = "", ...more] = args;
    const { out } = await run([command, name, ...more]);
    expect(out).not.toMatch(/\b(server|node|leader|master|candidate|follows?|by) \d/i);
  }
});

test("the last row of Raft's election table matches the result, for any failures", property, async () => {
  await fc.assert(
    fc.property(randomRun(), ({ cluster, options: given }) => {
      const events: ProtocolTrace["events"][number][] = [];
      const emit = (event: unknown) => events.push(event as ProtocolTrace["events"][number]);
      const result = runProtocol(raft, cluster, given, emit);
      const trace = { header: traceHeader(cluster), events, result };
      const blocks = raftTelling.electionTable?.(trace as never, options) ?? [];
      expect(readLastRowStates(blocks, /^LEADS t\d+$/)).toEqual(readResultStates(trace));
    }),
    runs(60),
  );
});

test("the last row of Elasticsearch's election table matches the result, for any failures", property, async () => {
  await fc.assert(
    fc.property(clusters({ minimum: "any", pauses: true }), (cluster) => {
      const trace = runElasticsearch(cluster);
      const blocks = elasticsearch.presenter.electionTable?.(trace, options) ?? [];
      expect(readLastRowStates(blocks, /^MASTER$/)).toEqual(readResultStates(trace as unknown as ProtocolTrace));
    }),
    runs(60),
  );
});
