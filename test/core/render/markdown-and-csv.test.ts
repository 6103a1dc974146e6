import { expect, test } from "vitest";
import { tableMessagesOf } from "../../../src/core/messages/translations.ts";
import { formatCsvLine } from "../../../src/core/render/csv.ts";
import { blocksToMarkdown } from "../../../src/core/render/markdown.ts";
import { symbolsFor } from "../../../src/core/render/style.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { roundLogToCsv } from "../../../src/core/views/message-tables/csv.ts";
import { renderMessageTables } from "../../../src/core/views/message-tables/render.ts";
import { readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";
import { buildRoundLog, roundLogFromYaml } from "./round-fixtures.ts";

test.each([
  ["=1+1", "'=1+1"],
  ["a;=1+1;b.md", "a;'=1+1;b.md"],
  ["=1;@SUM(A1); +A1*2", "'=1;'@SUM(A1);' +A1*2"],
  ["(2, 8);-A1*2", `"(2, 8);'-A1*2"`],
  ["＝1+1;＠SUM(A1)", "'＝1+1;'＠SUM(A1)"],
  ["＋A1*2;－A1*2", "'＋A1*2;'－A1*2"],
  ["－1", "－1"],
  ["a＝1", "a＝1"],
  ["-1", "-1"],
  ["1;-1", "1;-1"],
  ["a=1; b=2", "a=1; b=2"],
])("the CSV cell %s is written as %s, so that no spreadsheet runs a part of it", (text, written) => {
  expect(formatCsvLine([text])).toBe(written);
});

test("markup in a title is escaped in Markdown", async () => {
  const story = await roundLogFromYaml('title: "<b>*a*</b> | `b` [c](d) & # _e_"\nservers: 1');
  const [title] = blocksToMarkdown(renderMessageTables(story, {}, tableMessagesOf("en"), symbolsFor(false))).split(
    "\n",
  );
  expect(title).toBe("## &lt;b&gt;\\*a\\*&lt;/b&gt; \\| \\`b\\` \\[c\\](d) &amp; \\# \\_e\\_");
});

test("every row of a Markdown table has as many cells as its header", async () => {
  const story = await roundLogFromYaml("{ servers: 5, leader: 5, steps: [{ fail: [5] }] }");
  const tables =
    blocksToMarkdown(renderMessageTables(story, {}, tableMessagesOf("en"), symbolsFor(false))).match(/(^\|.*\n)+/gm) ??
    [];
  expect(tables).toHaveLength(3);
  for (const table of tables) {
    const cells = table
      .trim()
      .split("\n")
      .map((line) => line.split(" | ").length);
    expect(new Set(cells).size).toBe(1);
  }
});

test("CSV has a line for every vote and every notification between LOOKING servers, in any ensemble", async () => {
  const cluster = await readScenario("servers: 12", "test.yaml");
  const events: TraceEvent[] = [];
  simulate(cluster, (event) => events.push(event));
  const rows = roundLogToCsv(buildRoundLog(cluster, false), {})
    .split("\r\n")
    .map((line) => line.split(","));
  const count = (kind: string) => rows.filter(([, , , , , event]) => event === kind).length;
  expect(count("receive")).toBe(events.filter((event) => event.type === "receive" && event.from !== event.sid).length);
  expect(count("decide")).toBe(12);
  expect(count("tally")).toBe(events.filter((event) => event.type === "tally").length);
});

test("CSV of a range of rounds has the votes of the first and the last of them", async () => {
  const log = await roundLogFromYaml("servers: 3");
  const listRounds = (from: number, to: number) => {
    const rows = roundLogToCsv(log, { rounds: { from, to } }).split("\r\n");
    return [...new Set(rows.filter((row) => row.includes(",vote,")).map((row) => row.split(",")[3]))];
  };
  expect(listRounds(1, 2)).toEqual(["1", "2"]);
  expect(listRounds(2, 2)).toEqual(["2"]);
});
